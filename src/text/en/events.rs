//! English: what happened in a step, and why.

use super::labels::{alarm, timer};
use super::{English, LEADER, LOG, client, count, epoch, joined, node, note, place, who};
use crate::explain::{Explanation, Trigger};
use crate::raft::{AnyNote, AppendError, ChangeError, Fault, ReplicaId, RequestError, Theme};
use crate::says;
use crate::sim::{CallNote, Command, CommandError, WAITING_MAX, Want};
use crate::text::{Events, Labels, Language, Part, Sentence, Thing, Words};

impl Events for English {
    fn step(&self, words: &Words, explanation: &Explanation) -> Sentence {
        if let Some((id, why)) = explanation.fault {
            return self.fault(words, id, why);
        }
        let opening = match &explanation.trigger {
            Trigger::Began => return says!("Nothing has happened yet. Press Step for the next event, or Play."),
            Trigger::Delivery { is_wasted: true, .. } => return alone(explanation),
            Trigger::Command(done) => self.command(done),
            Trigger::Delivery { .. } | Trigger::Timer { .. } | Trigger::Task { .. } | Trigger::Client { .. } => {
                Sentence::default()
            }
        };
        if let (Some((id, why)), []) = (explanation.refused, explanation.calls.as_slice()) {
            return joined([opening, refused(words, id, why)]);
        }
        let why = explanation.why.as_ref().map(|(id, why)| note(*id, why));
        let then = explanation.then.as_ref().map(|(id, then)| note(*id, then));
        let reference = then.as_ref().or(why.as_ref()).map_or("", |sentence| sentence.reference);
        // `calls` says already that a node took a request in, so the note about it would only repeat that.
        let is_only_taken = explanation.why.is_some_and(|(_, note)| note.summary().theme == Theme::Taken);
        let why = why.filter(|_| !is_only_taken || explanation.calls.is_empty());
        let calls = explanation.calls.iter().take(2).map(|&(id, note)| call(words, id, note));
        let mut said = joined([opening].into_iter().chain(why).chain(calls).chain(then));
        if said.is_empty() {
            said = alone(explanation);
        }
        if explanation.is_open {
            said = joined([said, says!("Its executor has more to run at this instant.")]);
        }
        said.by(reference)
    }

    fn note(&self, id: ReplicaId, said: &AnyNote) -> Sentence {
        note(id, said)
    }

    fn command(&self, done: &Command) -> Sentence {
        super::commands::command(done)
    }

    fn fault(&self, words: &Words, id: ReplicaId, fault: Fault) -> Sentence {
        let (me, committed) = (node(id), words.committed.0);
        let said = match fault {
            Fault::ContradictoryLeader { epoch: number } => {
                says!("{} stops: two leaders were named for {}.", me, epoch(words, number))
            }
            Fault::TruncationBelowHighWatermark { offset, high_watermark } => {
                says!(
                    "{} stops: it was told to cut its log to {}, below the {} {}.",
                    me,
                    offset,
                    committed,
                    high_watermark
                )
            }
            Fault::RequestCalledInvalid => says!("{} stops: its own request was called invalid.", me),
            Fault::SnapshotMismatch => {
                says!("{} stops: it got another snapshot than the one it asked for.", me)
            }
            Fault::HighWatermarkBack { from, to } => {
                says!("{} stops: its {} would have fallen from {} to {}.", me, committed, from, to)
            }
            Fault::ExecutorFull => {
                says!("{} stops: its executor had no room for a task without which it would never wake.", me)
            }
            Fault::TaskLoop => says!("{} stops: it had more work at one instant than any correct run has.", me),
        };
        said.capital()
    }

    fn cannot(&self, why: &CommandError) -> Sentence {
        match *why {
            CommandError::NoSuchReplica(id) => says!("there is no {}", node(id)),
            CommandError::IsDown(id) => says!("{} is crashed already", node(id)),
            CommandError::IsUp(id) => says!("{} is running", node(id)),
            CommandError::IsPaused(id) => says!("{} is paused", node(id)),
            CommandError::IsNotPaused(id) => says!("{} is not paused", node(id)),
            // The other errors name no node, and their text for developers is English too.
            other => other.to_string().into(),
        }
    }

    fn too_many_branches(&self, most: usize) -> Sentence {
        says!("there are {} branches, as many as are kept; remove one first", most)
    }
}

/// The sentence for a step without any effect: it says only what caused the step.
fn alone(explanation: &Explanation) -> Sentence {
    let said = match &explanation.trigger {
        Trigger::Delivery { from, to, number, summary, is_wasted } => {
            let what = Part::Thing(Thing::Message((*from, *to, *number, false)), English.message(summary).into());
            let (from, to) = (who(*from), who(*to));
            if *is_wasted {
                says!("“{}” from {} reaches {}, which is down: it is lost.", what, from, to)
            } else if explanation.is_open {
                says!("“{}” from {} has reached {} and waits on its executor.", what, from, to)
            } else {
                says!("“{}” from {} reaches {}; nothing follows from it.", what, from, to)
            }
        }
        Trigger::Timer { replica, timer: which } => says!("{}: {}.", node(*replica), timer(*which)),
        Trigger::Task { replica, kind } => {
            let what = kind.map_or_else(|| says!("a task waits"), |kind| English.task(kind));
            says!("{}: {}; nothing follows from it.", node(*replica), what)
        }
        Trigger::Client { client: which, alarm: what } => says!("{}: {}.", client(*which), alarm(*what)),
        Trigger::Began | Trigger::Command(_) => Sentence::default(),
    };
    said.capital()
}

/// Says what happened to a request of a client. `id` is the client or the node where it happened.
fn call(words: &Words, id: ReplicaId, note: CallNote) -> Sentence {
    let me = who(id);
    let said = match note {
        CallNote::Asked { number, attempt: 0, to } => {
            says!("{} sends request {} to {}, which it believes to lead.", me, number, node(to))
        }
        CallNote::Asked { number, attempt, to } => {
            says!("{} sends request {} again, to {} (attempt {}).", me, number, node(to), u16::from(attempt) + 1)
        }
        CallNote::Taken { client: whose, number, offset } => says!(
            "{} takes request {} of {} in and puts it at {}. It answers once that is committed.",
            me,
            number,
            client(whose),
            place(words, offset)
        ),
        CallNote::Declined { client: whose, number, leader: Some(leader) } => says!(
            "{} does not lead: it takes nothing of {}’s request {} and names {}.",
            me,
            client(whose),
            number,
            node(leader)
        ),
        CallNote::Declined { client: whose, number, leader: None } => says!(
            "{} does not lead and knows nobody who does: it takes nothing of {}’s request {}.",
            me,
            client(whose),
            number
        ),
        CallNote::Full { client: whose, number } => {
            says!("{} has no room for {}’s request {} and takes nothing of it.", me, client(whose), number)
        }
        CallNote::Committed { client: whose, number, offset } => says!(
            "{} is committed: {} tells {} that its request {} is.",
            place(words, offset),
            me,
            client(whose),
            number
        ),
        CallNote::NoLonger { client: whose, number } => says!(
            "{} leads no more: it tells {} that it does not know what becomes of request {}.",
            me,
            client(whose),
            number
        ),
        CallNote::Acknowledged { number, offset } => {
            says!("{} learns that its request {} is committed, at {}.", me, number, place(words, offset))
        }
        CallNote::Heard { want: Want::Register, value, .. } => {
            says!("{} has session {} from now on: there each of its commands runs once.", me, value.unwrap_or(0))
        }
        CallNote::Heard { number, want: Want::Read, value: Some(value) } => {
            says!("{} reads {}: that is the answer to its request {}.", me, value, number)
        }
        CallNote::Heard { number, want: Want::Read, value: None } => {
            says!("{} learns that there is no value: that is the answer to its request {}.", me, number)
        }
        CallNote::Heard { number, value, .. } => {
            says!("{} learns that its request {} is done; the value is {} now.", me, number, value.unwrap_or(0))
        }
        CallNote::SessionEnded { number } => {
            says!("The session of {} has ended. Its request {} did not run; it opens another.", me, number)
        }
        CallNote::AcknowledgedLate { number, offset } => says!(
            "{} had given request {} up and now learns that it is committed, at {}.",
            me,
            number,
            place(words, offset)
        ),
        CallNote::Redirected { number, to } => {
            says!("{} is told to ask {} and sends request {} there.", me, node(to), number)
        }
        CallNote::BacksOff { number, to } => {
            says!("{} waits a little and then sends request {} to {}.", me, number, node(to))
        }
        CallNote::TimedOut { number, by } => {
            says!("{} had no answer of {} to request {} in time: it may have been taken, or not.", me, node(by), number)
        }
        CallNote::GaveUp { number, is_unknown: true } => {
            says!("{} gives request {} up and does not know what became of it.", me, number)
        }
        CallNote::GaveUp { number, .. } => says!("{} gives request {} up: nobody took it.", me, number),
        CallNote::Stale { number } => says!("{} has no use for an answer to request {} any more.", me, number),
        CallNote::Skipped => says!(
            "{} has {} requests waiting and makes no new one: it has more to set than the cluster takes.",
            me,
            WAITING_MAX
        ),
    };
    said.capital()
}

/// Says why a replica refused to change the voters.
pub(super) fn change(why: ChangeError) -> Sentence {
    match why {
        ChangeError::NotLeader => says!("only a {} changes the voters", LEADER),
        ChangeError::ShuttingDown => says!("it is shutting down"),
        ChangeError::Invalid => says!("the request is not valid"),
        ChangeError::Busy => says!("another change of the voters is under way, and there is one at a time"),
        ChangeError::NothingCommitted => {
            says!("it has committed nothing since it was elected; let a client write something first")
        }
        ChangeError::LastNotCommitted => says!("the last change of the voters is not committed yet"),
        ChangeError::Configured => says!("the voters of this cluster are configured, and not in the {}", LOG),
        ChangeError::IsVoter => says!("that node votes already"),
        ChangeError::NoSuchVoter => says!("that node does not vote, or it is the only one that does"),
        ChangeError::Unreachable => says!("the new voter did not answer"),
        ChangeError::DoesNotFlush => crate::tr!(in &English, "change-observer-does-not-flush"),
        ChangeError::Behind => says!("the new voter has not caught up with the {} yet", LOG),
        ChangeError::NotSupported => says!("not every voter has said that it supports kraft.version 1"),
        ChangeError::TimedOut => {
            says!("the change was not committed in time; its record stays, so it may be committed yet")
        }
    }
}

/// Says why a replica refused a request.
pub(super) fn refused(words: &Words, id: ReplicaId, why: RequestError) -> Sentence {
    let of = |number| epoch(words, number);
    let why = match why {
        RequestError::Append(AppendError::NotLeader { epoch }) => {
            says!("it cannot append: it does not lead {}", of(epoch))
        }
        RequestError::Append(AppendError::Ahead { epoch }) => {
            says!("it cannot append: it has not reached {}", of(epoch))
        }
        RequestError::Append(AppendError::Nothing) => says!("it cannot append: there is nothing to append"),
        RequestError::Append(AppendError::TooLarge { count: given }) => {
            says!("it cannot append: {} are more than a batch holds", count(words, given.into()))
        }
        RequestError::Append(AppendError::Full) => says!("it cannot append: too much waits to be written"),
        RequestError::NotLeader { epoch } => says!("it cannot resign from {}: it does not lead it", of(epoch)),
        RequestError::ResignAhead { epoch, current } => {
            says!("it cannot resign from {}: its {} is {}", of(epoch), words.epoch, current)
        }
        RequestError::NoSuchThing => says!("its protocol has no such request"),
        RequestError::Transferring { to } => says!("it hands over to {} and takes nothing new", node(to)),
        RequestError::NotATarget => says!("it can only hand over to another voter"),
        RequestError::NothingNew => says!("nothing was applied since its last snapshot"),
        RequestError::Change(why) => change(why),
    };
    says!("{} refuses: {}.", node(id), why).capital()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_names_the_node_that_it_is_about() {
        let why = English.cannot(&CommandError::IsUp(ReplicaId(1)));
        assert_eq!(why.plain(&[]), "node 2 is running");
        assert_eq!(why.plain(&["S1", "S2"].map(str::to_owned)), "S2 is running");
    }
}
