//! The columns of the [node table](crate::app::stage::node_table) other than the log: each node's role, state machine
//! and protocol variables. They have the names that Figure 2 of the Raft paper or Kafka uses.

use crate::app::common::view::table_parts::{TERM_KEYS, VOTE_KEYS};
use crate::app::stage::cluster::view::captions::{Caption, membership_caption};
use crate::label;
use crate::raft::{Family, Payload, PeerView, Replica, ReplicaId, ReplicaSet, RoleKind, Rule, Value};
use crate::report::values::format_value;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::Sim;

/// Shown for a variable that does not exist, such as volatile state after a crash.
pub const ABSENT: &str = "–";

/// Whether a change from or to this value is written out, as in `1 → 2`. Longer values, and the contents of a state
/// machine, would make their columns too wide.
pub fn fits_change(value: &str) -> bool {
    value.len() <= "none".len() && !value.contains('=')
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateCell {
    pub value: String,
    /// The value before the last event, if that changed it.
    pub old: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    pub name: String,
    /// One cell for each node.
    pub cells: Vec<StateCell>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StateTable {
    pub nodes: Vec<(ReplicaId, String)>,
    pub variables: Vec<Variable>,
}

/// Reads variables from the current state, and compares them with the state before the last event.
#[derive(Clone, Copy)]
pub struct VariableReader<'a> {
    pub session: &'a Session,
    pub sim_before: Option<&'a Sim>,
}

/// The first `keys_max` keys of a state machine: `x=3 y=4`.
pub(super) fn format_contents(key_values: &[(u16, u64)], keys_max: usize) -> String {
    let format_pair = |&(key, value): &(u16, u64)| language().short_payload(Payload::Set { key, value });
    let overflow_note = (key_values.len() > keys_max).then(|| format!("+{}", key_values.len() - keys_max));
    let texts: Vec<String> = key_values.iter().take(keys_max).map(format_pair).chain(overflow_note).collect();
    if texts.is_empty() { label!("table-empty") } else { texts.join(" ") }
}

impl VariableReader<'_> {
    /// Builds a column by calling `read` for each node, before and after the last event.
    fn column(self, name: String, read: impl Fn(&Sim, ReplicaId) -> Option<String>) -> Variable {
        let cell = |id: ReplicaId| {
            let text = |sim: &Sim| read(sim, id).unwrap_or_else(|| ABSENT.to_owned());
            let value = text(self.session.sim());
            StateCell { old: self.sim_before.map(text).filter(|old| *old != value), value }
        };
        Variable { name, cells: self.session.sim().ids().map(cell).collect() }
    }

    pub fn nodes(self) -> Vec<(ReplicaId, String)> {
        self.session.sim().ids().map(|id| (id, wording::short_node_name(self.session, id))).collect()
    }

    /// The role of each running node, or a word such as "crashed".
    pub fn roles(self) -> Variable {
        self.column(label!("state-role"), |sim, id| {
            let role = sim.replica(id).map(|replica| replica.status().role);
            Some(wording::phrases(self.session).node_state(role, sim.ended(id)).to_owned())
        })
    }

    /// The contents of each node's state machine, limited to `keys_max` keys.
    pub fn state_machine(self, name: String, keys_max: usize) -> Variable {
        self.column(name, |sim, id| Some(format_contents(sim.replica(id)?.listener().map(), keys_max)))
    }

    /// The last index, the term and the content of each node's snapshot; `None` if no node has one.
    pub fn snapshots(self, keys_max: usize) -> Option<Variable> {
        let (current_sim, terminology) = (self.session.sim(), wording::words(self.session));
        current_sim.ids().find_map(|id| current_sim.latest_snapshot(id))?;
        Some(self.column(label!("table-snapshot"), |sim, id| {
            let (snapshot_id, key_values) = sim.latest_snapshot(id)?;
            let last_index = terminology.number(snapshot_id.end_offset.saturating_sub(1));
            let term_text = format!("{}{}", wording::term_prefix(terminology), snapshot_id.epoch);
            Some(label!(
                "table-snapshot-content",
                content = format_contents(key_values, keys_max),
                place = terminology.place,
                last = last_index,
                term = term_text
            ))
        }))
    }

    /// Each node's part in the cluster's configuration; `None` if all nodes are plain voters.
    pub fn membership(self) -> Option<Variable> {
        let (current_sim, terminology) = (self.session.sim(), wording::words(self.session));
        if current_sim.voters().both().is_none() && current_sim.ids().all(|id| current_sim.is_voter(id)) {
            return None;
        }
        let membership_text = |sim: &Sim, id| {
            Some(membership_caption(sim, terminology, id).map_or_else(|| label!("table-voter"), Caption::text))
        };
        Some(self.column(label!("table-membership"), membership_text))
    }

    /// The voters according to each node's own log.
    pub fn voters(self) -> Variable {
        let format_set = |set: ReplicaSet| {
            set.iter().map(|id| wording::short_node_name(self.session, id)).collect::<Vec<_>>().join(",")
        };
        self.column(label!("table-configuration"), |sim, id| {
            let voters = sim.votes(id)?.voters;
            let text = voters.both().map_or_else(|| format_set(voters.all()), |sets| sets.map(format_set).join(" + "));
            Some(text).filter(|text| !text.is_empty())
        })
    }

    /// The id of each node's disk in KRaft.
    pub fn directories(self) -> Variable {
        self.column("directoryId".to_owned(), |sim, id| Some(sim.directory(id).to_string()))
    }

    /// The term and the vote, with headings for beginners, such as "term" instead of `currentTerm`. A change is not
    /// marked, because that would widen their columns.
    pub fn term_and_vote(self) -> Vec<(&'static str, Variable)> {
        let mut variables = Self { sim_before: None, ..self }
            .protocol_variables(&|key| TERM_KEYS.contains(&key) || VOTE_KEYS.contains(&key));
        let headings = [wording::words(self.session).epoch.to_owned(), label!("table-voted-for")];
        for ((_, variable), name) in variables.iter_mut().zip(headings) {
            variable.name = name;
        }
        variables
    }

    /// The protocol's own variables whose key is `is_wanted`.
    pub fn protocol_variables(self, is_wanted: &dyn Fn(&str) -> bool) -> Vec<(&'static str, Variable)> {
        let session = self.session;
        let (current_sim, terminology, settings) = (session.sim(), wording::words(session), &session.base().protocol);
        let is_raft = settings.family() == Family::Classic;
        let mut variables = Vec::new();
        // Adds a column if it is wanted. The heading defaults to the key.
        let mut add_column =
            |key: &'static str, heading: Option<String>, read_cell: &dyn Fn(&Sim, ReplicaId) -> Option<String>| {
                if is_wanted(key) {
                    variables.push((key, self.column(heading.unwrap_or_else(|| key.to_owned()), read_cell)));
                }
            };
        let format_node = |id: Option<ReplicaId>| format_value(session, Value::Node(id));
        let status_if_running = |sim: &Sim, id: ReplicaId| sim.replica(id).map(Replica::status);
        // A node that is down still shows its vote, unless the user has disabled the rule that writes it to disk.
        let persists_vote = !settings.has(Rule::VoteOnDisk);

        add_column(if is_raft { "currentTerm" } else { "leaderEpoch" }, None, &|sim, id| {
            Some(sim.status(id)?.epoch.to_string())
        });
        add_column(if is_raft { "votedFor" } else { "votedId" }, None, &|sim, id| {
            Some(format_node(if persists_vote { sim.status(id) } else { status_if_running(sim, id) }?.voted))
        });
        let commit_index_text = |sim: &Sim, id: ReplicaId| Some(status_if_running(sim, id)?.committed?.to_string());
        if is_raft {
            add_column("commitIndex", None, &commit_index_text);
            add_column("lastApplied", None, &|sim, id| Some(sim.replica(id)?.listener().next_offset().to_string()));
        } else {
            add_column("leaderId", None, &|sim, id| Some(format_node(sim.status(id)?.leader)));
            add_column("logEndOffset", None, &|sim, id| {
                Some(crate::explain::stored_log(sim, id)?.end_offset().to_string())
            });
            add_column("highWatermark", None, &commit_index_text);
        }
        if settings.has_leases() {
            add_column("lease", Some(label!("state-lease")), &|sim, id| {
                Some(language().time(sim.clock(id).global_us(sim.replica(id)?.lease_end_us(settings)?)))
            });
        }

        let is_leader =
            |id: &ReplicaId| status_if_running(current_sim, *id).is_some_and(|status| status.role == RoleKind::Leader);
        let mut leaders: Vec<ReplicaId> = current_sim.ids().filter(is_leader).collect();
        // The current leader precedes the stale ones.
        if let Some(index) = current_sim.leader().and_then(|(current, _)| leaders.iter().position(|&id| id == current))
        {
            leaders[..=index].rotate_right(1);
        }
        // Each leader gets columns for its view of the followers. Without a leader there is one empty set of them, so
        // that the table does not move at an election.
        for leader in leaders.iter().copied().map(Some).chain(leaders.is_empty().then_some(None)) {
            let peers = |sim: &Sim| leader.and_then(|id| sim.replica(id)?.peers()).unwrap_or_default();
            let (current_peers, previous_peers) = (peers(current_sim), self.sim_before.map(peers).unwrap_or_default());
            let peer = |sim: &Sim, id: ReplicaId| -> Option<PeerView> {
                // `sim` is either the current state or the one before the last event.
                let peers = if std::ptr::eq(sim, current_sim) { &current_peers } else { &previous_peers };
                peers.iter().copied().find(|peer| peer.id == id && Some(id) != leader)
            };
            let heading = |key: &str| {
                let leader = leader.filter(|_| leaders.len() > 1)?;
                Some(label!("state-of-leader", variable = key, leader = wording::short_node_name(session, leader)))
            };
            if is_raft {
                add_column("nextIndex", heading("nextIndex"), &|sim, id| {
                    Some(terminology.number(peer(sim, id)?.next?).to_string())
                });
            }
            let key = if is_raft { "matchIndex" } else { "fetchOffset" };
            add_column(key, heading(key), &|sim, id| Some(peer(sim, id)?.matched?.to_string()));
        }
        variables
    }
}
