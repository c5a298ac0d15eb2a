//! English: the words of the page itself, and the short sentences on its stage.

use super::{LEADER, LOG, MAJORITY, VOTE, VOTES, art, epoch as epoch_of, message_short, who};
use crate::explain::{Change, Headline, Reason, Write};
use crate::lesson::Guess;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, ReplicaSet, RoleKind};
use crate::says;
use crate::scenario::link::LinkError;
use crate::scenario::{InputError, Record};
use crate::session::{Difference, Fork};
use crate::sim::{CallFate, ClientState, Command, CommandError, EventName, Outcome, Plan, Property};
use crate::text::keys::key_name;
use crate::text::{
    ActLabels, Around, Art, CostLabels, DetailLabels, English, HuntLabels, Notice, PageLabels, PageTexts, PanelLabels,
    Part, Phrases, SchoolLabels, Sentence, Thing, TraceLabels, Words,
};
use crate::text::{Events, Labels, Language};

/// A number as a word, or in digits if it is above twelve.
fn counted(count: u32) -> String {
    const NAMES: [&str; 13] =
        ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"];
    usize::try_from(count)
        .ok()
        .and_then(|place| NAMES.get(place))
        .map_or_else(|| count.to_string(), |name| (*name).to_owned())
}

/// A number that may be large, in digits and millions.
fn many(count: f64) -> String {
    if count < 1e6 { format!("{count:.0}") } else { format!("{:.1} million", count / 1e6) }
}

/// A write: `x = 3`.
fn write(name: u16, value: u64) -> String {
    format!("{} = {value}", key_name(name))
}

/// The name of a node or a client at the beginning of a sentence.
fn capital(id: ReplicaId) -> Sentence {
    who(id).capital()
}

/// Several nodes: "node 2", "nodes 4, 5 and 1".
fn nodes(set: ReplicaSet) -> Sentence {
    let ids: Vec<String> = set.iter().map(|id| id.to_string()).collect();
    let says = match ids.as_slice() {
        [] => return "nobody".into(),
        [one] => format!("node {one}"),
        [first @ .., last] => format!("nodes {} and {last}", first.join(", ")),
    };
    Part::Thing(Thing::Nodes(set), says.into()).into()
}

/// A write that leads to its entry in the log when it is pressed.
fn written(write_of: Write) -> Sentence {
    Part::Thing(Thing::Entry(write_of.offset), write(write_of.key, write_of.value).into()).into()
}

/// Says how a safety property was broken.
fn broken(words: &Words, property: Property, epoch: u32, lacks: Option<Write>) -> Sentence {
    if let Some(write) = lacks {
        return says!("{} was done, but the new leader lacks it.", written(write));
    }
    match property {
        Property::ElectionSafety => says!("{} has two leaders.", epoch_of(words, epoch).capital()),
        Property::LeaderAppendOnly => says!("A leader changed its own log."),
        Property::LogMatching => says!("Two logs differ before an entry that they share."),
        Property::LeaderCompleteness => says!("A new leader lacks a finished {}.", words.entry),
        Property::StateMachineSafety => says!("Two nodes finished different writes in one place."),
        Property::MonotonicEpoch => says!("The {} of a node went back.", words.epoch),
        Property::MonotonicCommit => says!("A node took back what was done."),
        Property::HighWatermarkOnMajority => says!("A leader calls done what too few nodes have."),
        Property::LeaderHighWatermark => says!("A leader knows less than the one before it."),
        Property::LinearizableReads => says!("A client reads an old value."),
        Property::ExactlyOnce => says!("A command that was sent twice ran twice."),
    }
}

impl PageTexts for English {
    fn page(&self) -> &'static PageLabels {
        &LABELS
    }

    fn first_lesson(&self) -> &'static str {
        include_str!("first.json")
    }

    fn wrong_input(&self, error: &InputError) -> String {
        error.says.clone()
    }

    fn write(&self, key: u16, value: u64) -> String {
        write(key, value)
    }

    fn message_short(&self, summary: &MessageSummary<AnyKind>) -> &'static str {
        message_short(summary)
    }

    fn headline(&self, words: &Words, headline: &Headline) -> Sentence {
        let members = if words.pulls { "controller" } else { "node" };
        match *headline {
            Headline::Broken { property, epoch, lacks, .. } => {
                says!("{} That must never happen.", broken(words, property, epoch, lacks))
            }
            Headline::Done(write) => says!("{} is done.", written(write)),
            Headline::Leaders(ref leaders) => {
                let mut all =
                    says!("{} leaders: ", Sentence::from(counted(u32::try_from(leaders.len()).unwrap_or(0))).capital());
                for (place, &(id, epoch)) in leaders.iter().enumerate() {
                    let before = if place == 0 { "" } else { ", " };
                    all = all.and(says!("{}{} in {}", before, who(id), epoch_of(words, epoch)));
                }
                all.and(".".into())
            }
            Headline::TooFew { left, need } => {
                let left = if left == 0 { "Nobody is".into() } else { Sentence::from(counted(left)).capital() };
                says!("{} left, {} {} needed.", left, counted(need), if need == 1 { "vote" } else { "votes" })
            }
            Headline::Asks { candidate, votes, need } if votes >= need => {
                says!("{} has {} votes.", capital(candidate), counted(votes))
            }
            Headline::Asks { candidate, votes, need } => {
                says!("{} asks for votes. It has {}, and needs {}.", capital(candidate), counted(votes), counted(need))
            }
            Headline::Rivals { candidates, need } => {
                says!("{} ask for votes. Each needs {}.", nodes(candidates).capital(), counted(need))
            }
            Headline::PreVote { candidates, votes, need } => Phrases(self, words).pre_vote(candidates, votes, need),
            Headline::SplitVote { epoch, .. } => Phrases(self, words).split_vote(epoch),
            Headline::Nobody => says!("Nobody leads."),
            Headline::Waits { write, on, need, is_old } => {
                let members = if on == 1 { members.to_owned() } else { format!("{members}s") };
                let is_on = says!("{} is on {} {}", written(write), counted(on), members);
                if on < need {
                    says!("{}. It needs {}.", is_on, counted(need))
                } else if is_old {
                    says!("{}, but of an old {}.", is_on, words.epoch)
                } else {
                    says!("{}. That is enough.", is_on)
                }
            }
            Headline::Leads { leader, epoch, is_alone: true } => {
                says!("{} is alone, and leads {}.", capital(leader), epoch_of(words, epoch))
            }
            Headline::Leads { leader, epoch, .. } => says!("{} leads {}.", capital(leader), epoch_of(words, epoch)),
        }
    }

    fn brief(&self, words: &Words, change: Change, around: &Around) -> Sentence {
        let Around { need, of, left, role, epoch, leader, write, is_whole, .. } = *around;
        match change {
            Change::Elected { .. } if of == 1 => says!("Its own vote is enough."),
            Change::Elected { leader: id, .. } => {
                says!("{} of {} voted for {}.", Sentence::from(counted(need)).capital(), counted(of), who(id))
            }
            Change::Campaigns(id) if around.is_by_hand => {
                says!("You made {} time out, so it asks for votes.", who(id))
            }
            Change::Campaigns(id) => {
                says!("{} heard no leader, and its {} ran out.", capital(id), art(Art::Patience, "patience"))
            }
            Change::Counted { candidate, from, is_yes } => {
                says!("{} said {} to {}.", capital(from), if is_yes { "yes" } else { "no" }, who(candidate))
            }
            Change::Vote { by, to, is_yes: true } => {
                says!("{} votes for {}, its only {} in {}.", capital(by), who(to), VOTE, epoch_of(words, epoch))
            }
            Change::Vote { by, to, .. } => says!("{} does not vote for {}.", capital(by), who(to)),
            Change::Stopped(id) if left < need => {
                says!(
                    "{} is down. A leader needs {} votes, and {} {} left.",
                    capital(id),
                    counted(need),
                    counted(left),
                    if left == 1 { "is" } else { "are" }
                )
            }
            Change::Stopped(id) => {
                let enough = if left == need { ", just enough to elect a leader" } else { "" };
                let are = if left == 1 { "is" } else { "are" };
                says!("{} is down. {} {} left{}.", capital(id), Sentence::from(counted(left)).capital(), are, enough)
            }
            Change::Started(id) => says!("{} is back. It still knows {}.", capital(id), epoch_of(words, epoch)),
            Change::Network if is_whole => says!("Everybody can reach everybody again."),
            Change::Network => says!("The water is the cut: nothing gets across."),
            Change::Deposed(id) => match leader {
                Some(leader) => {
                    says!("{} leads no more. It follows {} in {}.", capital(id), who(leader), epoch_of(words, epoch))
                }
                None => says!("{} leads no more. It is in {} now.", capital(id), epoch_of(words, epoch)),
            },
            Change::Role(id) => match (role, leader) {
                (Some(RoleKind::Follower), Some(leader)) => {
                    says!("{} hears {} and follows {}.", capital(id), epoch_of(words, epoch), who(leader))
                }
                _ if let Some(leader) = around.late => {
                    says!("{} has just heard from {}, which is down by now.", capital(id), who(leader))
                }
                _ => says!("{} hears of {}.", capital(id), epoch_of(words, epoch)),
            },
            Change::Committed { .. } => {
                says!(
                    "{} of {} have it: that is a {}. Its square turns solid.",
                    Sentence::from(counted(need)).capital(),
                    counted(of),
                    MAJORITY
                )
            }
            Change::Log(id) => match write {
                Some(write) if around.is_in_vain => {
                    says!(
                        "{} wrote {} into its {}, but will lose it: a {} has something else in that place.",
                        capital(id),
                        written(write),
                        LOG,
                        MAJORITY
                    )
                }
                Some(write) => says!("{} wrote {} into its {}.", capital(id), written(write), LOG),
                None if around.has_new_voters => says!("{} has the new list of voters.", capital(id)),
                None => says!("The {} of {} has changed.", LOG, who(id)),
            },
            Change::Cut(id) => match leader {
                Some(leader) => {
                    says!("{} throws away what {}, its {}, does not have.", capital(id), who(leader), LEADER)
                }
                None => says!("{} throws away what its {} does not have.", capital(id), LEADER),
            },
            Change::Noted { by, note } => super::note(by, &note),
            Change::Refused { by, why } => super::events::refused(words, by, why),
        }
    }

    fn start(&self, words: &Words, of: u32) -> Sentence {
        if of == 1 {
            return says!(
                "One server keeps a list of writes. When its {} has burnt down, it elects itself.",
                art(Art::Patience, "fuse")
            );
        }
        says!(
            "{} servers keep the same list of writes. One {} has to lead. Whose {} burns down first asks the others for their {}.",
            Sentence::from(counted(of)).capital(),
            if words.pulls { "controller" } else { "of them" },
            art(Art::Patience, "fuse"),
            VOTES
        )
    }

    fn reason(&self, words: &Words, reason: Reason) -> Sentence {
        match reason {
            Reason::Down { epoch, entries: 0 } => says!("It is down. Its disk still knows {}.", epoch_of(words, epoch)),
            Reason::Down { epoch, entries } => {
                let entries = format!("{entries} {}", if entries == 1 { words.entry } else { words.entries });
                says!("It is down. Its disk still has {} and knows {}.", entries, epoch_of(words, epoch))
            }
            Reason::Paused => says!("It stands still. Messages wait at its door."),
            Reason::Leads { of: 1, .. } => says!("It leads, and there is only one voter."),
            Reason::Leads { need, of } => {
                says!("It leads, and can reach a majority: at least {} of {}.", counted(need), counted(of))
            }
            Reason::LeadsInVain { with, of } if with.is_empty() => {
                says!("It leads, but nobody hears it. It is one of {}.", counted(of))
            }
            Reason::LeadsInVain { with, of } => {
                says!("It leads, but with {} it is only {} of {}.", nodes(with), counted(with.len() + 1), counted(of))
            }
            Reason::LeftBehind { epoch } => says!("It still leads: it has not heard of {}.", epoch_of(words, epoch)),
            Reason::Asks { votes, need } => {
                says!("It heard no leader, so it asks for votes: {} of {}.", counted(votes), counted(need))
            }
            Reason::CannotWin => {
                says!("It asks for votes, but cannot win this {}: too many have voted for others.", words.epoch)
            }
            Reason::Follows(leader) => {
                says!("It follows {}. Each time it hears from there, it gets a new fuse.", who(leader))
            }
            Reason::Observes { voters } if voters.len() > 5 => {
                says!(
                    "It copies the log and has no vote. {} others have one.",
                    Sentence::from(counted(voters.len())).capital()
                )
            }
            Reason::Observes { voters } => {
                says!(
                    "It copies the log and has no vote. {} {} one.",
                    nodes(voters).capital(),
                    if voters.len() == 1 { "has" } else { "have" }
                )
            }
            Reason::Waits => {
                says!("It hears no leader now. When the fuse around it has burnt down, it asks for votes.")
            }
            Reason::WouldLose { is_apart: true } => says!("It hears no leader, and too few to become one."),
            Reason::WouldLose { .. } => {
                says!("It hears no leader, and too many logs are more up-to-date than its own.")
            }
            Reason::AsksPreVotes { votes, need } => crate::tr!(in self, "reason-pre-votes", votes = votes, need = need),
            Reason::LogBehind { own, ahead, theirs } => Phrases(self, words).log_behind(own, ahead, theirs),
            Reason::NewDisk => crate::tr!(in self, "reason-new-disk").by("KIP-853"),
            Reason::LacksMajorityOf(voters) => Phrases(self, words).about("reason-lacks-majority", voters),
            Reason::Resigned => says!("It led, and asks the others to elect another."),
        }
    }

    fn client_knows(&self, last: Option<(String, Outcome)>) -> String {
        let Some((write, outcome)) = last else { return "Client, has written nothing yet".to_owned() };
        let knows = match outcome {
            Outcome::Waits | Outcome::Asked => "waits for an answer to",
            Outcome::Acknowledged { .. } => "knows that this is done:",
            Outcome::Refused => "knows that nobody took",
            Outcome::Unknown => "does not know what became of",
        };
        format!("Client, {knows} {write}")
    }

    fn water(&self, groups: &[ReplicaSet]) -> Sentence {
        match *groups {
            [one, other] => says!("{} cannot reach {}, nor the other way.", nodes(one).capital(), nodes(other)),
            _ => says!(
                "Nothing gets across the water: there are {} islands.",
                counted(u32::try_from(groups.len()).unwrap_or(0))
            ),
        }
    }

    fn sender_and_receiver(&self, from: ReplicaId, to: ReplicaId) -> Sentence {
        says!("From {} to {}.", who(from), who(to))
    }

    fn to(&self, id: ReplicaId) -> Sentence {
        says!("To {}", who(id))
    }

    fn join(&self, with: ReplicaId) -> Sentence {
        says!("Connect to {}", who(with))
    }

    fn undo(&self, done: &Command) -> &'static str {
        match done {
            Command::Crash { .. } => "Undo the crash",
            Command::Restart { .. } => "Undo the start",
            Command::Append { .. } | Command::ClientRequest { .. } => "Undo the write",
            Command::SetRate { .. } => "Undo the writes",
            Command::Partition { .. } | Command::SetCut { is_cut: true, .. } => "Undo the cut",
            Command::Heal | Command::SetCut { .. } => "Undo the mending",
            Command::RunNow { event: EventName::Timer { .. } } => "Undo the timeout",
            Command::RunNow { event: EventName::Delivery { .. } } => "Undo the delivery",
            Command::Drop { .. } => "Undo the loss",
            Command::SetHeld { is_held: true, .. } => "Undo the hold",
            _ => "Undo",
        }
    }

    fn behind(&self, count: u64) -> String {
        format!("{count} behind")
    }

    fn must_agree(&self, is_new: bool, need: u32, of: u32) -> String {
        format!("{} voters: {need} of {of}", if is_new { "new" } else { "old" })
    }

    fn patience(&self, us: u64) -> Sentence {
        says!("patience until {}", self.time(us))
    }

    fn island(&self, with: ReplicaSet) -> Sentence {
        says!("on an island: {}", nodes(with))
    }

    fn flight_name(&self, from: ReplicaId, to: ReplicaId, is_answer: bool, says: &str, entries: usize) -> Sentence {
        let what = match (says, entries) {
            ("", 0) if is_answer => "answer".to_owned(),
            ("", 0) => "heartbeat".to_owned(),
            ("", 1) => "1 entry".to_owned(),
            ("", _) => format!("{entries} entries"),
            _ => format!("“{says}”"),
        };
        says!("{}, from {} to {}", what, who(from), who(to))
    }

    fn reign(&self, words: &Words, leader: ReplicaId, epoch: u32) -> [Sentence; 3] {
        [says!("{}, {}", who(leader), epoch_of(words, epoch)), epoch_of(words, epoch), epoch.into()]
    }

    fn link_is_long(&self, letters: usize) -> String {
        format!(
            "This link has {letters} characters. Some chats and mails cut such long links off; then share the run as a file."
        )
    }

    fn bad_link(&self, error: &LinkError) -> (&'static str, String) {
        match error {
            LinkError::Damaged => (
                "This link is incomplete or damaged",
                "Some of its characters are missing or changed, so nothing of it was opened. The link is still in the address bar: perhaps its end was cut off where you copied it.".to_owned(),
            ),
            LinkError::Unknown(version) => (
                "This link is of an unknown version",
                format!("It is whole, but was made by version {version} of this page, which is not known here. Try a newer page."),
            ),
            LinkError::Invalid(error) => (
                "This link says something that cannot be",
                format!("It is whole, but {} cannot be opened: {}.", error.path, error.says),
            ),
        }
    }

    fn link(&self, from: ReplicaId, to: ReplicaId) -> Sentence {
        says!("link from {} to {}", who(from), who(to))
    }

    fn swap(&self, other: &str) -> String {
        format!("Swap with {other}")
    }

    fn client_fields(&self, state: &ClientState) -> Vec<(&'static str, String)> {
        let (tally, options) = (state.tally(), state.options());
        vec![
            ("asks", format!("node {}", state.believes())),
            ("done", tally.acknowledged.to_string()),
            ("refused", tally.refused.to_string()),
            ("unknown", tally.unknown.to_string()),
            ("waits for", format!("{} ms", options.timeout_ms)),
            ("tries", format!("{} times", options.attempts)),
        ]
    }

    fn outcome(&self, words: &Words, outcome: Outcome) -> String {
        match outcome {
            Outcome::Waits => "waits its turn".to_owned(),
            Outcome::Asked => "no answer yet".to_owned(),
            Outcome::Acknowledged { offset } => format!("done, at {} {}", words.place, words.number(offset)),
            Outcome::Refused => "refused".to_owned(),
            Outcome::Unknown => "unknown".to_owned(),
        }
    }

    fn truth(&self, words: &Words, fate: CallFate, offset: u64) -> String {
        let fate = match fate {
            CallFate::Committed => "done",
            CallFate::Overwritten => "overwritten",
            CallFate::Lost => "lost",
            CallFate::Open => "not decided",
        };
        format!("{fate} at {}", words.number(offset))
    }

    fn on_nodes(&self, count: u32) -> String {
        format!("On {} {}", counted(count), if count == 1 { "node" } else { "nodes" })
    }

    fn setting(&self, path: &str) -> (&'static str, &'static str) {
        match path {
            "replicas" => ("Nodes", "1 to 25"),
            "seed" => ("Seed", "of all chance"),
            "links.latency_min_us" => ("Shortest flight", "ms"),
            "links.latency_max_us" => ("Longest flight", "ms"),
            "links.loss_ppm" => ("Messages lost", "%"),
            "raft_client.poll_state_max_age_ms" => ("Oldest look before a message", "ms"),
            "raft_client.form" => ("Work on executors", ""),
            "protocol.kraft.observers" => ("Observers among them", "the last ones"),
            "protocol.kraft.election_timeout_ms" => ("Election timeout", "ms, up to twice that"),
            "protocol.kraft.fetch_timeout_ms" => ("Fetch timeout", "ms"),
            "protocol.kraft.linger_ms" => ("Append linger", "ms"),
            "protocol.kraft.bootstrap" => ("Ask voters for the leader", "while none is known"),
            "protocol.kraft.voters_from" => ("Who says who votes", ""),
            "protocol.kraft.auto_join" => ("Observers ask to vote", "once they hold the log"),
            "protocol.kraft.snapshot_every" => ("A snapshot every", "records; 0: only when asked"),
            "protocol.classic.election_min_ms" => ("Shortest election timeout", "ms"),
            "protocol.classic.election_max_ms" => ("Longest election timeout", "ms"),
            "protocol.classic.heartbeat_ms" => ("Heartbeat every", "ms"),
            "protocol.classic.batch" => ("Entries in one AppendEntries", "at most"),
            "protocol.classic.backtracking" => ("nextIndex goes back", ""),
            "protocol.classic.refused" => ("A candidate refused by a majority", ""),
            "protocol.classic.newcomers" => ("Newcomers among them", "the last ones; add them to let them vote"),
            "protocol.classic.snapshot_every" => ("A snapshot every", "entries; 0: only when asked"),
            "protocol.classic.reads" => ("A read is answered", ""),
            "protocol.classic.rules.no_op" => ("No-op entry", "at the start of a term"),
            "protocol.classic.rules.pre_vote" => ("PreVote", "ask before raising the term"),
            "protocol.classic.rules.check_quorum" => ("CheckQuorum", "a leader without a majority steps down"),
            _ => ("", ""),
        }
    }

    fn replaced_by(&self, id: ReplicaId) -> Sentence {
        says!("Let {} vote instead", who(id))
    }

    fn switch(&self, name: &str) -> &'static str {
        match name {
            "one_vote" => "A node votes once in a term",
            "vote_on_disk" => "A vote is on disk before it is sent",
            "entries_on_disk" => "Entries are on disk before a node says that it has them",
            "compare_logs" => "Nobody votes for a log that is behind",
            "count_own_term" => "A leader counts only entries of its own term",
            "check_prev" => "New entries must fit the one before them",
            "cut_at_conflict" => "Only a contradiction cuts a log",
            "refuse_old_term" => "Nobody takes entries from an old leader",
            "keep_known" => "A snapshot that brings nothing new is left alone",
            "sessions_in_snapshot" => "Snapshots hold the sessions of clients",
            "config_from_log" => "The newest list of voters in the log counts",
            "config_rolls_back" => "A list of voters goes with its entry",
            "one_change" => "One change of the voters at a time",
            "change_after_own_entry" => "A new leader first commits something, then changes voters",
            "joint" => "Several voters change in two steps",
            "both_majorities" => "In between, old and new voters must both agree",
            "removed_does_not_count" => "A leader that has left does not count itself",
            "round_for_reads" => "A leader asks the others before it answers a read",
            "own_entry_for_reads" => "A new leader first commits something, then answers reads",
            "lease_needs_votes" => "Whoever has just heard a leader votes for nobody else",
            "lease_and_restart" => "Nor does a node that has just started",
            "lease_and_terms" => "Nor does one whose term has just risen",
            "lease_and_transfer" => "A leader that has handed over trusts no lease",
            "pre_vote_lease" => "Whoever has just heard a leader says no to a PreVote",
            "run_once" => "A command that is sent twice runs once",
            "catch_up" => "A new voter gets the log first",
            "transfer_when_caught_up" => "A leader hands over only to a full log",
            "own_epoch" => "The high watermark waits for a record of the leader’s own epoch",
            "only_voters" => "What observers have does not count",
            _ => "",
        }
    }

    fn altered(&self, words: &Words, rules: &[&str]) -> (String, String) {
        let protocol = words.protocol;
        let names: Vec<String> = rules.iter().map(|rule| format!("“{}”", self.switch(rule))).collect();
        match names.len() {
            0 => (String::new(), String::new()),
            1 => (
                format!("not {protocol}: a rule is off"),
                format!("This is not {protocol}. Switched off: {}.", names[0]),
            ),
            off => (
                format!("not {protocol}: {off} rules are off"),
                format!("This is not {protocol}. Switched off: {}.", names.join(", ")),
            ),
        }
    }

    fn setting_choices(&self, path: &str) -> &'static [&'static str] {
        match path {
            "raft_client.form" => &["separate events", "one poll event"],
            "protocol.classic.backtracking" => &["one by one", "by the term’s first index", "by a hint of both sides"],
            "protocol.kraft.voters_from" => {
                &["the configuration", "the configuration, until an upgrade", "the log, so that voters can change"]
            }
            "protocol.classic.reads" => &["through the log", "after a heartbeat", "with a lease", "by anybody"],
            "protocol.classic.refused" => &["keeps waiting", "becomes follower"],
            _ => &[],
        }
    }

    fn planned(&self, plan: &Plan, why_not: Option<&CommandError>) -> Sentence {
        let says = says!("{}: {}", self.time(plan.at_us), self.command(&plan.command));
        match why_not {
            None => says,
            Some(why) => says!("{} It could not be done: {}.", says, self.cannot(why)),
        }
    }

    fn future(&self, id: u32) -> String {
        if id == 0 { "The first".to_owned() } else { format!("Future {}", id + 1) }
    }

    fn future_left(&self, from: &str, fork: &Fork, length: u64) -> Sentence {
        says!(
            "It branched off from “{}” at {}: {} It is {} events long.",
            from.to_owned(),
            self.time(fork.at_us),
            self.command(&fork.command),
            length
        )
    }

    fn run(&self, record: &Record) -> String {
        let done = match record.commands.len() {
            0 => String::new(),
            done => format!(", {done} done by hand"),
        };
        format!("{}, event {}{done}", self.words(record.protocol.family()).protocol, record.position)
    }

    fn guessed(&self, said: Option<Option<ReplicaId>>, was: Option<ReplicaId>, is_right: bool) -> Sentence {
        let name = |id: Option<ReplicaId>| id.map_or_else(|| "none of them".into(), who);
        match said {
            Some(said) if is_right => says!("You said {}, and so it was.", name(said)),
            Some(said) => says!("You said {}. It was {}.", name(said), name(was)),
            None => says!("It was {}.", name(was)),
        }
    }

    fn guess(&self, guess: Guess, choices: &[String]) -> Sentence {
        match guess {
            Guess::Node(id) => who(id),
            Guess::Choice(place) => choices.get(place).cloned().unwrap_or_default().into(),
            Guess::ShowMe => "shown".into(),
            Guess::Did => "done by hand".into(),
        }
    }

    fn result(&self, title: &str, variant: usize, given: &[(usize, String)]) -> String {
        let all: Vec<String> = given.iter().map(|(chapter, said)| format!("chapter {chapter}: {said}")).collect();
        format!("{title} Variant {variant}. {}.", all.join(", "))
    }

    fn answers(&self, variant: usize) -> String {
        format!("Answers for variant {variant}")
    }

    fn you_said(&self, answer: &str) -> String {
        format!("You said “{answer}”.")
    }

    fn right_is(&self, said: Option<&str>, right: &str) -> String {
        match said {
            Some(said) if said == right => format!("You said “{right}”. That is right."),
            Some(said) => format!("You said “{said}”. Right is “{right}”."),
            None => format!("The answer is “{right}”."),
        }
    }

    fn hunted(&self, events: u64, runs: u64, a_second: f64) -> String {
        format!(
            "Nothing yet in {} runs with {} events, {} a second.",
            many(runs as f64),
            many(events as f64),
            many(a_second)
        )
    }

    fn made_small(&self, acts: usize, events: u64, is_done: bool) -> String {
        let acts = if acts == 1 { "one act".to_owned() } else { format!("{acts} acts") };
        let events = many(events as f64);
        if is_done {
            format!("It takes {acts} and {events} events.")
        } else {
            format!("What it does not need is left out. Still there: {acts} and {events} events.")
        }
    }

    fn without(&self, says: &str) -> String {
        format!("Without it that does not happen: {says}")
    }

    fn minutes(&self, minutes: u8) -> String {
        format!("{minutes} min")
    }

    fn notice(&self, notice: &Notice) -> (String, Option<&'static str>) {
        let plain = |says: &str| (says.to_owned(), None);
        match notice {
            Notice::CannotOpen(LinkError::Invalid(error)) => {
                (format!("That cannot be opened: {error}. Nothing has changed."), None)
            }
            Notice::CannotOpen(error) => (format!("That cannot be opened: {error}. Nothing has changed."), None),
            Notice::CannotRead(why) => (format!("That cannot be opened: {why}. Nothing has changed."), None),
            Notice::Failed(failure) => (failure.text("en"), failure.offers_download().then_some("Download")),
            Notice::LostRun => {
                plain("This version cannot open your last run. It remains among your earlier runs; this is a new one.")
            }
            Notice::Differs(first, commands) => {
                let before = |index: usize| {
                    if index == 0 { "the start".to_owned() } else { format!("command {index}") }
                };
                let between = match *first {
                    Difference::Command(index) => format!("{} and command {}", before(index), index + 1),
                    Difference::Moment => format!("{} and the moment that was shared", before(*commands)),
                };
                (
                    format!(
                        "This is not the run that was shared: it differs between {between}. What you see is another run."
                    ),
                    None,
                )
            }
            Notice::NotOpened => plain("Not opened. Nothing has changed."),
            Notice::Replaced => ("Your run is kept.".to_owned(), Some("Go back to it")),
            Notice::NoLesson => (
                "There is no such lesson, or it could not be loaded. Nothing has changed.".to_owned(),
                Some("All lessons"),
            ),
            Notice::LeftLesson => plain("You play freely now. The lesson waits."),
            Notice::LessonOver => (
                "That was the lesson. This cluster is yours now: press a node, or let the client write something."
                    .to_owned(),
                Some("Another lesson"),
            ),
            Notice::NotKept => {
                ("Your run could not be saved: browser storage is full or disabled.".to_owned(), Some("Download"))
            }
            Notice::Cannot(error) => (format!("That cannot be done: {error}."), None),
            Notice::OtherFuture(_) => ("Your other future is kept.".to_owned(), Some("Go there")),
            Notice::Planned(at_us) => (format!("That will happen at {}.", self.time(*at_us)), None),
            Notice::NotYet(us) => {
                (format!("It has not come within {} s of the run.", us / 1_000_000), Some("Go on waiting"))
            }
            Notice::Never => plain("Nothing here can bring that about: do something first."),
            Notice::NothingLeft => plain("Nothing is left to happen."),
            Notice::Full => plain("This run is as long as a link can hold. Go back, or start another one."),
            Notice::Filming => plain("This is being filmed. If you pause, the video ends there."),
            Notice::Newer => ("A newer version of this page is there.".to_owned(), Some("Load it")),
            Notice::WasHidden => plain("Time stood still while you were away."),
        }
    }
}

static LABELS: PageLabels = PageLabels {
    name: "Raftwerk",
    stage: "The cluster",
    client: "client",
    play: "Play",
    pause: "Pause",
    step: "Step",
    step_back: "Step back",
    share: "Share",
    menu: "Menu",
    messages_and_logs: "Messages and logs",
    mend: ["Mend the cut", "Mend"],
    more: "Why?",
    go_there: "Go there",
    first: "See who will",
    time: "Who led when",
    clock: "Time. Speed, and where to go",
    paces: ["As it is", "With time to read", "Fast forward"],
    one_event: "Next event",
    to_start: "To the start",
    replaying: "The run is being replayed.",
    long_replay: "This run is long, and replaying it takes a while.",
    go_on: "Go on",
    cancel: "Do not open it",
    own_run_back: "Back to your own run",
    first_election: "Open the first election instead",
    undo: "Undo",
    back_to_run: "Back to the run",
    new_cluster: "New cluster",
    same_run_in: "The same run in",
    all_settings: "All settings",
    theme: "Light or dark",
    themes: ["as the system", "dark", "light"],
    motion: "Motion",
    motions: ["as the system", "off", "on"],
    share_heading: "This moment, as a link",
    link: "Link to this moment",
    copy_link: "Copy link",
    copied: "Copied",
    close: "Close messages and logs",
    acts: ActLabels {
        crash: ("Crash", 'C'),
        start: ("Start", 'S'),
        start_empty: ("Start with an empty disk", 'E'),
        resume: ("Go on", 'G'),
        time_out: ("Let its time run out", 'T'),
        hand_over: ("Let it lead", 'O'),
        read: ("Read", 'R'),
        replace: ("Let another vote instead", 'N'),
        add_voter: ("Let it vote", 'V'),
        remove_voter: ("Let it vote no longer", 'V'),
        cut_off: ("Cut off", 'X'),
        join: ("To", 'I'),
        write_here: ("Write here", 'W'),
        details: ("All details", 'A'),
        deliver: ("Deliver now", 'N'),
        hold: ("Hold", 'H'),
        let_go: ("Let go", 'L'),
        drop: ("Drop", 'D'),
        write: ("Write", 'W'),
        write_steadily: ("Write steadily", 'Y'),
        stop_writing: ("Stop writing", 'Y'),
        mend: ("Mend the cut", 'M'),
    },
    details: DetailLabels {
        node: "node",
        others: "What it knows of the others",
        crash_complete: "Crash, with everything written",
        pause: "Pause",
        shut_down: "Shut down",
        resign: "Resign",
        snapshot: "Write a snapshot",
        upgrade: "Write the voters into the log",
        one_task: "Run one task",
        executor: "Next in its event loop: press to run it now",
        last_vote: "Why it voted so",
        because: "It was sent because",
        cut_link: "Cut this way",
        mend_link: "Mend this way",
        cut_both: "Cut both ways",
        mend_both: "Mend both ways",
        requests_caption: "What it wrote, the newest first",
        requests: ["write", "the client knows", "in truth"],
        nobody_took: "nobody took it",
        nothing: "nothing",
        says: "says",
        acts: "What can be done",
        links: "Its links",
        numbers: [
            ("Arrives later by", "ms"),
            ("Arrives again after", "ms"),
            ("Speed of its clock", "%"),
            ("Writes every", "ms"),
            ("Timeouts end apart by", "ms"),
            ("Goes off later by", "ms"),
        ],
        conditions: [
            ("Shortest flight", "ms"),
            ("Longest flight", "ms"),
            ("Lost", "%"),
            ("Arrive twice", "%"),
            ("May overtake", "%"),
        ],
        set_conditions: ["Set this way", "Set both ways", "Set all links"],
        set: "Set",
    },
    panels: PanelLabels {
        cluster: "A new cluster",
        protocol: "Protocol",
        nodes: "Nodes",
        other_nodes: "1 to 25",
        network: "Network",
        networks: ["good", "slow", "loses messages"],
        start: "Start",
        all_settings: "All settings",
        situation: "A situation of your own",
        situation_note: "Type the term of each entry, one after the other: 1 1 2. Whoever leads is elected first, in a new term.",
        situation_fields: ["Log", "Term", "Voted for", "What it does"],
        parts: ["runs", "leads", "is down", "is cut off"],
        rules: ("Switch a rule off", "Each keeps a promise. See what breaks without it."),
        show_broken: "Show me what breaks",
        keeps_going: "Progress",
        start_here: "Start from here",
        connections: "Connections and clients",
        how_to_cut: "To cut the network in two, draw a line on the picture: between nodes, or around some of them.",
        all_links: "All links",
        clients: "Clients",
        client_options: [("Waits for an answer", "ms"), ("Pauses before it asks again", "ms"), ("Tries", "times")],
        add_client: ["Add a client", "Add one that counts", "Add one that counts in a session"],
        timeouts: "Timeouts before asking for votes",
        align: "Align: all at once",
        why_nobody: "Why can nobody be elected?",
        plans: "Planned",
        later: ("What you do next happens at", "s"),
        take_back: "Take back",
        futures: "Other futures",
        futures_note: "Whatever you do in the past begins another future. The one before is kept.",
        here: "You are here.",
        future_acts: ["Go there", "Compare", "Close", "Remove"],
        future_name: "Name",
        first_difference: "To the first difference",
        other_protocol: "Compare with the other protocol",
        catching_up: "catching up …",
        earlier: "Your earlier runs",
        redo: "Redo",
        safety: "Safety",
        promises: ["kept", "broken"],
        event_before: "To the event before",
        title: "Title",
        question: ("What should they look at?", "What happens next?"),
        answers: ("Answers to choose from", "quiz"),
        answer_fields: ["The right answer, if there is one", "Up to three others, one on each line"],
        opens_at: ("It opens at", ["this moment", "the start"]),
        takes: [("For a slide", "picture, video"), ("For a web page", "figure"), ("For your disk", "file")],
        files: ["Scenario", "Events as text", "Events as JSON lines", "Events as a sequence diagram"],
        pictures: ["Drawing (SVG)", "Picture (PNG)", "Moving picture (video)"],
        copy_code: "Copy the code for your page",
        open_file: "Open a file",
        span: ["From second", "To second"],
        tabs: ["Next", "Events"],
        next_acts: ["Now", "Hold", "Let go", "Drop", "Later"],
        more: "more",
        search: "Find events",
        none_found: "No event here has these words.",
        any_node: "any node",
        kinds: "Kind of event",
        logs: "Logs",
        zoom: ["Show less time", "Show more time"],
        chapters: ["Next", "Back"],
        marks: "Words, marks and keys",
        projector: "For a projector (Esc: back)",
        on_off: ["on", "off"],
        open_full: "Open in full",
        jumps: (["Last", "Next"], ["election", "role change", "commit", "fault", "message", "timer"]),
        untils: ["Until two nodes lead at once", "Until only heartbeats remain"],
    },
    hunt: HuntLabels {
        hunt: "Hunt",
        heading: "Find a run that breaks it",
        note: "Random runs with crashes, cuts and lost messages are played until one shows what you choose. Then whatever it does not need is left out.",
        aim: (
            "Until",
            [
                "a promise is broken",
                "two nodes lead at once",
                "nobody has led for 10 s",
                "a write is lost",
                "nobody can be elected",
            ],
        ),
        off: ("Switched off", "no rule"),
        place: ("In", ["clusters of every kind", "this cluster"]),
        go: "Hunt",
        stop: "Stop",
        small: "Make it small",
        show: "Show me",
        broke: "The hunt broke off. Try it again.",
    },
    costs: CostLabels {
        numbers: "Numbers",
        sent: ("Messages sent", "in all"),
        led: ("Who led, and how long", "nobody"),
        count_from: ["Count from here", "Count from the start"],
    },
    trace: TraceLabels {
        open: "Import logs",
        about: "See it on the stage, step by step, with each line that proves a mistake. The files stay in your browser.",
        kinds: [
            "etcd: its log, of one node or of all",
            "Kafka: the logs of its controllers",
            "Your own Raft: whatever it prints. You say what a line means",
        ],
        choose: "Choose files",
        example: "Show me an example",
        title: "What your cluster has printed",
        wrong: "Where it went wrong",
        nothing: "Nothing in it is certainly wrong.",
        take_over: "Take over from here",
        patterns: (
            "What do the lines mean?",
            "Copy a line of each kind here. Write {node}, {term} or {to} where it differs, and after => what it means: follower, candidate, leader, grants, refuses, got vote, start, stop or applies. For example: S{node} Granting Vote to S{to} at T{term} => grants",
        ),
        unknown: "Not understood yet",
    },
    school: SchoolLabels {
        lessons: "Lessons",
        question: "What do you want to know?",
        paths: [
            ("First hour", "For everybody. Starts at zero."),
            ("Under faults", "When messages are late and leaders are voted out."),
            ("Why each rule is there", "Take a rule away, and see what breaks."),
            ("Kafka’s KRaft", "For people who run Kafka, or read its logs."),
            ("Clients", "What somebody sees who only calls the cluster."),
            ("Situations", "No questions: runs to look into and to play on."),
        ],
        finished: "done",
        none_found: "No lesson has these words. Try fewer, or what you see on the stage.",
        press_node: "Press that node.",
        show_me: "Just show me",
        next: "Next",
        back: "Back",
        it_was: "it was",
        sent: "Somebody sent you this moment.",
        see: "See what happens",
        class: ("For a class", "lesson"),
        class_acts: [
            "Copy the link to this chapter",
            "The same, for a vote first",
            "Copy my result",
            "Print questions and answers",
        ],
        next_lesson: "Next lesson",
        show_answer: "Show the answer",
        did_it: "You did it.",
        not_yet: "Not done yet.",
        you: "you",
        resume: "Back to the lesson",
        why: "The lesson on this",
        leave: "Play freely",
    },
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Family;
    use crate::text::Language;

    fn says(headline_of: &Headline) -> String {
        English.headline(English.words(Family::Classic), headline_of).plain(&[])
    }

    #[test]
    fn headlines_are_short_and_in_the_words_of_the_design() {
        let id = ReplicaId;
        let write = Write { key: 0, value: 3, offset: 2 };
        for (headline_of, wanted) in [
            (Headline::Leads { leader: id(2), epoch: 2, is_alone: false }, "Node 3 leads term 2."),
            (Headline::Leads { leader: id(0), epoch: 1, is_alone: true }, "Node 1 is alone, and leads term 1."),
            (Headline::Done(write), "x = 3 is done."),
            (Headline::Leaders(vec![(id(3), 3), (id(2), 2)]), "Two leaders: node 4 in term 3, node 3 in term 2."),
            (Headline::TooFew { left: 2, need: 3 }, "Two left, three votes needed."),
            (
                Headline::Asks { candidate: id(0), votes: 1, need: 3 },
                "Node 1 asks for votes. It has one, and needs three.",
            ),
            (Headline::Asks { candidate: id(0), votes: 3, need: 3 }, "Node 1 has three votes."),
            (Headline::Waits { write, on: 2, need: 3, is_old: false }, "x = 3 is on two nodes. It needs three."),
            (
                Headline::Broken { property: Property::ElectionSafety, epoch: 1, step: 9, lacks: None },
                "Term 1 has two leaders. That must never happen.",
            ),
        ] {
            assert_eq!(says(&headline_of), wanted);
            assert!(wanted.split(' ').count() <= 14, "{wanted}");
        }
        let kraft =
            English.headline(English.words(Family::KRaft), &Headline::Waits { write, on: 1, need: 2, is_old: false });
        assert_eq!(kraft.plain(&[]), "x = 3 is on one controller. It needs two.");
    }
}
