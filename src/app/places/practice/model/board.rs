//! The pictures for one [decision](crate::app::places::practice) of a practice problem: the cluster, the incoming
//! message and the logs. Until the student has answered, they show only what the deciding node knows.

use super::attempt::Attempt;
use super::card::delivery_card;
use super::draft::Edit;
use super::logs::{LogTable, append_logs, deciding_node_logs, election_logs};
use super::replay::session_at;
use super::statement::exhibits;
use crate::app::panels::inspector::view::event::EventView;
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::scene::{Node, Scene, blank_node, local_node, scene};
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::app::stage::viewpoint::view::observations::Observations;
use crate::label;
use crate::practice::{Election, Field, Kind, NodeState, Problem, Question};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::flights::message_of;
use crate::report::narration::summary::narration;
use crate::report::wording;
use crate::session::Session;
use crate::sim::Sim;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct Board {
    pub scene: Scene,
    pub at_us: u64,
    /// The inspector's card for the message.
    pub message_card: Option<EventView>,
    pub logs: LogTable,
    /// The nodes that the student has selected as winners.
    pub selected_winners: ReplicaSet,
    /// What the node did in an event of *Find the bug*, or the last change of a replay.
    pub caption: String,
    /// The link to the run, once that gives nothing away.
    pub link: Option<String>,
}

/// The width for which the table of the whole cluster is laid out. It fits a phone.
const TABLE_REM: f64 = 23.0;

/// What the node did in one event of *Find the bug*: its reply and its resulting variables. They are the last group of
/// values in the figure that a worksheet prints for the event.
fn outcome_text(problem: &Problem, event_index: usize) -> String {
    let variables = exhibits(problem)
        .swap_remove(event_index)
        .variable_groups
        .pop()
        .map(|(_, variables)| variables)
        .unwrap_or_default();
    let variables: Vec<_> = variables.iter().map(|(name, value)| format!("{name} = {value}")).collect();
    label!("practice-outcome", values = variables.join(", "))
}

impl Board {
    pub fn of(attempt: &Attempt) -> Self {
        let mut board = match (&attempt.replay, &attempt.decision().question) {
            (Some(replay), _) => Self::of_cluster(&replay.session(&attempt.problem)),
            (None, Question::Election(election)) => Self::of_election(attempt, election),
            (None, _) => Self::of_delivery(attempt).expect("the next event of a decision is a delivery"),
        };
        // The notice of a disabled rule would cover a node.
        board.scene.changed_rules_notice.clear();
        board.link.take_if(|_| attempt.complete_answer().is_none());
        board
    }

    /// The whole cluster, with nothing hidden.
    fn of_cluster(session: &Session) -> Self {
        let table =
            node_table(session, &TableOptions { width_rem: TABLE_REM, prefers_logs: true, ..TableOptions::default() });
        let (keeps_tally, is_single_step) = (false, false);
        Self {
            scene: Scene { client: None, ..scene(session) }.with_badges(|id| Badges::of(session, id, keeps_tally)),
            at_us: session.playhead_us(),
            message_card: None,
            logs: LogTable { table: Rc::new(table), actions: Vec::new() },
            selected_winners: ReplicaSet::default(),
            caption: wording::plain(session, &narration(session, is_single_step).brief),
            link: Some(session.run().to_link()),
        }
    }

    /// For the question of who can win an election. Roles and terms play no part in it, so the cluster view shows only
    /// which nodes are running.
    fn of_election(attempt: &Attempt, election: &Election) -> Self {
        // Each candidate has a demonstration run. The start of the first shows the cluster before any election.
        let session = session_at(&attempt.problem, 0, None);
        let winners = attempt.draft.value(Field::Winners, &attempt.problem);
        let selected_winners: ReplicaSet =
            session.sim().ids().filter(|id| winners.contains(&(u64::from(id.0) + 1))).collect();
        let to_scene_node = |id: ReplicaId| {
            let node_with_label = |label_id| blank_node(&session, id, label!(label_id, node = id.0 + 1));
            match session.sim().replica(id) {
                None => Node {
                    role: None,
                    state_word: local_node(&session, id, true).state_word,
                    ..node_with_label("practice-node-down")
                },
                Some(_) if selected_winners.contains(id) => {
                    Node { state_word: "✓", ..node_with_label("practice-node-selected") }
                }
                Some(_) => node_with_label("practice-node"),
            }
        };
        let scene = Scene::of_nodes(session.sim().ids().map(to_scene_node).map(Rc::new).collect());
        Self {
            scene,
            at_us: 0,
            message_card: None,
            logs: election_logs(election),
            selected_winners,
            caption: String::new(),
            link: None,
        }
    }

    /// For a question about a message: its receiver just before the delivery, or just after it once the student has
    /// answered.
    fn of_delivery(attempt: &Attempt) -> Option<Self> {
        let (problem, is_unanswered) = (attempt.decision(), attempt.answer().is_none());
        // *Find the bug* has several events. It shows the one that the student has selected, counted from 1, and
        // afterwards the faulty one. Other problems have only one event.
        let event_index = if is_unanswered {
            usize::try_from(attempt.draft.value(Field::Event, problem)[0] - 1).ok()?
        } else {
            problem.deciding_demonstration()
        };
        let mut session = session_at(problem, event_index, None);
        session.set_playhead(session.next_due_us());
        let (event_name, link) = (session.sim().next_event()?.name, Some(session.run().to_link()));
        let message_card = Some(delivery_card(&session, event_name, problem, is_unanswered)?);
        if !is_unanswered {
            session.step();
        }
        let caption = if problem.kind == Kind::Bug { outcome_text(problem, event_index) } else { String::new() };
        if attempt.is_revealed {
            return Some(Self { message_card, caption, link, ..Self::of_cluster(&session) });
        }
        let observations = Observations::new(&session, event_name.place());
        let scene = if is_unanswered {
            Scene::receiving(&session, &observations, message_of(event_name)?)?
        } else {
            Scene::observed(&session, &observations)
        };
        let logs = log_table(attempt, event_index, session.sim())?;
        let at_us = session.playhead_us();
        Some(Self { scene, at_us, message_card, logs, selected_winners: ReplicaSet::default(), caption, link })
    }
}

/// The receiver's log: with the student's edits while they are answering, and with the correct result afterwards.
/// [`append_logs`] handles an AppendEntries request, and [`deciding_node_logs`] any other message. Their last argument
/// makes entries clickable.
fn log_table(attempt: &Attempt, event_index: usize, sim: &Sim) -> Option<LogTable> {
    let (problem, draft) = (attempt.decision(), attempt.answer().is_none().then_some(&attempt.draft));
    Some(match (&problem.question, draft) {
        (Question::Response(response), _) => deciding_node_logs(sim, &response.before, None),
        (Question::Bug { events, .. }, _) => {
            let delivery = events.get(event_index)?;
            append_logs(delivery, Some(&delivery.actual.state), None)
                .unwrap_or_else(|| deciding_node_logs(sim, &delivery.before, None))
        }
        (Question::Delivery(delivery), None) => append_logs(delivery, Some(&delivery.correct.state), None)
            .unwrap_or_else(|| deciding_node_logs(sim, &delivery.correct.state, None)),
        (Question::Delivery(delivery), Some(draft)) => {
            let field = draft.current_field(problem);
            let commit_index = draft.value(Field::CommitIndex, problem).pop().unwrap_or(delivery.before.commit_index);
            let edited_state = NodeState { log: draft.edited_log(problem), commit_index, ..delivery.before.clone() };
            let is_editing_result = matches!(field, Field::Log | Field::CommitIndex);
            append_logs(
                delivery,
                is_editing_result.then_some(&edited_state),
                is_editing_result.then_some((draft, field)),
            )
            .unwrap_or_else(|| {
                deciding_node_logs(sim, &edited_state, (problem.kind == Kind::Commit).then_some(Edit::Commit))
            })
        }
        (Question::Election(_) | Question::Run { .. }, _) => return None,
    })
}
