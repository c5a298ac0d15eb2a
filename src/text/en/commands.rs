//! English: what a command did.

use super::{English, client, node, who};
use crate::raft::{Ask, MemberChange};
use crate::says;
use crate::sim::{Command, EventName, Writes};
use crate::text::keys::key_name;
use crate::text::{Labels, Part, Sentence, Thing};

/// The name of an event, such as `link 2>3 #17`.
fn named(event: EventName) -> Sentence {
    let name = event.to_string();
    match event {
        EventName::Delivery { from, to, number, is_copy } => {
            Part::Thing(Thing::Message((from, to, number, is_copy)), name.into()).into()
        }
        EventName::Timer { .. } | EventName::Task { .. } | EventName::Client { .. } => name.into(),
    }
}

/// Says what a command did.
pub(super) fn command(command: &Command) -> Sentence {
    // A message in flight, with its sender and its receiver.
    let message = |from, to, number, is_copy| {
        let what = Part::Thing(Thing::Message((from, to, number, is_copy)), "message".into());
        says!("A {} from {} to {}", what, who(from), who(to))
    };
    let link = |from, to| says!("The link from {} to {}", who(from), who(to));
    let done = match *command {
        Command::Crash { replica, keep_unflushed: true } => {
            says!("{} crashes. Everything it had written stays on its disk, flushed or not.", node(replica))
        }
        Command::Crash { replica, .. } => says!("{} crashes. What it had flushed to its disk stays.", node(replica)),
        Command::Restart { replica, is_wiped: true } => says!(
            "{} starts with an empty disk: what it had promised and its log are lost. Raft survives this only where a node with a new disk has to join anew.",
            node(replica)
        ),
        Command::Restart { replica, .. } => says!("{} starts again from what is on its disk.", node(replica)),
        Command::Resign { replica } => says!("{} is asked to resign.", node(replica)),
        Command::ChangeMembers { replica, how, who } => {
            let who = super::nodes(who);
            match how {
                MemberChange::Add => says!("{} is asked to let {} vote.", node(replica), who),
                MemberChange::Remove => says!("{} is asked to let {} vote no longer.", node(replica), who),
                MemberChange::Learn => says!("{} is asked to let {} get the log without a vote.", node(replica), who),
                MemberChange::Replace => {
                    says!("{} is asked to make {} the voters, and nobody else.", node(replica), who)
                }
            }
        }
        Command::Transfer { replica, to: Some(to) } => {
            says!("{} is asked to hand leadership over to {}.", node(replica), node(to))
        }
        Command::Transfer { replica, to: None } => says!("{} is asked to hand leadership over.", node(replica)),
        Command::Ask { replica, ask } => match ask {
            Ask::Read { key } => says!("A client asks {} for the value of {}.", node(replica), key_name(key)),
            Ask::Register => says!("A client asks {} for a session.", node(replica)),
            Ask::Add { session: 0, key, by, .. } => {
                says!("A client has {} add {} to {}.", node(replica), by, key_name(key))
            }
            Ask::Add { session, number, key, by } => says!(
                "The client of session {} has {} add {} to {}: that is its command {}.",
                session,
                node(replica),
                by,
                key_name(key),
                number
            ),
        },
        Command::TakeSnapshot { replica } => says!("{} is asked to write a snapshot.", node(replica)),
        Command::Upgrade { replica } => {
            says!("{} is asked to write the voters into the log, where they can be changed.", node(replica))
        }
        Command::Append { replica, count: 1, .. } => says!("A client appends 1 command at {}.", node(replica)),
        Command::Append { replica, count, .. } => says!("A client appends {} commands at {}.", count, node(replica)),
        Command::Shutdown { replica, .. } => says!("{} is asked to shut down gracefully.", node(replica)),
        Command::Cancel { replica, number } => {
            says!("Task #{} is taken from {}'s executor, by hand; the node is not told.", number, node(replica))
        }
        Command::RunNow { event: EventName::Timer { replica, .. } } => says!("{} is made to time out.", node(replica)),
        Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } } => {
            says!("{} arrives at once, by hand.", message(from, to, number, is_copy))
        }
        Command::RunNow { event } => says!("Made to happen now: {}.", named(event)),
        Command::Drop { from, to, number, is_copy } => {
            says!("{} is lost, by hand.", message(from, to, number, is_copy))
        }
        Command::SetHeld { from, to, number, is_copy, is_held: true } => {
            says!("{} is held, by hand: it arrives only once it is released.", message(from, to, number, is_copy))
        }
        Command::SetHeld { from, to, number, is_copy, .. } => {
            says!("{} that was held flies on.", message(from, to, number, is_copy))
        }
        Command::Duplicate { from, to, number, .. } => {
            says!("{} will arrive twice, by hand.", message(from, to, number, false))
        }
        Command::Delay { from, to, number, is_copy, by_us } => {
            says!("{} is delayed by {}.", message(from, to, number, is_copy), English.span(by_us))
        }
        Command::Swap { one, other } => says!(
            "Two messages will arrive each when the other would have: {} and {}.",
            named(one.into()),
            named(other.into())
        ),
        Command::PushBack { event, by_us } => {
            says!("Pushed back by {}, by hand: {}.", English.span(by_us), named(event))
        }
        Command::SpaceTimers { apart_us: 0 } => says!(
            "The timeouts on which nodes would seek votes will run out all at once: nobody is ahead of the others."
        ),
        Command::SpaceTimers { apart_us } => says!(
            "The timeouts on which nodes would seek votes will run out one after the other, {} apart.",
            English.span(apart_us)
        ),
        Command::Pause { replica } => {
            says!("{} stands still: it does nothing, and messages wait at its door. Its clock goes on.", node(replica))
        }
        Command::Resume { replica } => says!("{} goes on, first with what has waited for it.", node(replica)),
        Command::SetClock { replica, rate_ppm } => {
            says!("The clock of {} goes at {} % from now on.", node(replica), English.percent(rate_ppm))
        }
        Command::Partition { groups } if groups.last() == 0 => says!("All are in one group again."),
        Command::Partition { groups } => says!(
            "The cluster is parted into {} groups: what is sent from one to another from now on is lost.",
            groups.last() + 1
        ),
        Command::Heal => says!("Everything is healed: no link is cut, and all are in one group."),
        Command::AddClient { options } => says!(
            "A client joins{}. It waits {} ms for an answer and sends a request at most {} {}.",
            match options.writes {
                Writes::Set => "",
                Writes::Add => ", which counts",
                Writes::AddOnce => ", which counts in a session",
            },
            options.timeout_ms,
            options.attempts,
            if options.attempts == 1 { "time" } else { "times" }
        ),
        Command::ClientRequest { client: which, key, value } => {
            says!("{} wants to set {} = {}.", client(which), key_name(key), value)
        }
        Command::ClientRead { client: which, key } => {
            says!("{} wants to know the value of {}.", client(which), key_name(key))
        }
        Command::SetRate { client: which, every_us: 0 } => {
            says!("{} has nothing more to set by itself.", client(which))
        }
        Command::SetRate { client: which, every_us } => {
            says!("{} has something to set every {} from now on.", client(which), English.span(every_us))
        }
        Command::SetCut { from, to, is_cut: true } => {
            says!("{} is cut: what is sent on it from now on is lost.", link(from, to))
        }
        Command::SetCut { from, to, .. } => says!("{} works again.", link(from, to)),
        Command::SetLink { link: Some((from, to)), .. } => {
            says!("{} behaves differently from now on.", link(from, to))
        }
        Command::SetLink { link: None, .. } => says!("All links behave differently from now on."),
    };
    done.capital()
}
