//! English: answers to questions about a moment, the safety properties, and the technical words.

use super::{COMMITTED, English, LEADER, MAJORITY, VOTE, VOTES, entry, node, nodes, note, place};
use crate::explain::{Because, Question};
use crate::raft::ReplicaSet;
use crate::says;
use crate::sim::{Property, Violation};
use crate::text::{Answers, Art, Part, Phrases, Sentence, Thing, Words};

impl Answers for English {
    fn because(&self, words: &Words, question: Question, because: &Because) -> Sentence {
        let offset = match question {
            Question::WhyNotCommitted { offset } => offset,
            Question::WhyNotElected { .. } | Question::WhyNobodyElected | Question::WhyRefused { .. } => 0,
        };
        let this = entry(words, offset);
        let is_pull = words.pulls;
        let by_counting = if is_pull { "KIP-595 · Raft §5.3" } else { "Raft §5.3" };
        let answer = match *because {
        Because::IsCommitted { holders } => {
            says!("{} is {}; {} {} it.", this, COMMITTED, nodes(holders), fits(holders, "holds", "hold"))
                .by(words.source)
        }
        Because::NoSuchEntry => says!("No running node has {}.", this),
        Because::NoLeader { holders } => {
            says!("{} is on {}, but nobody leads, and only a {} commits.", this, nodes(holders), LEADER)
                .by(words.source)
        }
        Because::NotInTheLeadersLog { leader } => says!(
            "The {}, {}, does not have {}; nodes that do may delete it when they {}.",
            LEADER,
            node(leader),
            this,
            if is_pull { "fetch" } else { "hear from it" }
        )
        .by(by_counting),
        Because::WasCommitted { leader, epoch_start } => says!(
            "{} was committed and is safe. {} does not know that yet: it leads since {} and learns it with the first of the {} of its own {}.",
            this,
            node(leader).capital(),
            place(words, epoch_start),
            words.entries,
            words.epoch
        )
        .by(if is_pull { "KAFKA-12619 · Raft §5.4.2" } else { "Raft §5.4.2" }),
        Because::OfAnOlderEpoch { leader, epoch_start } => says!(
            "A {} has {}, but it is of an older {}: {} leads since {} and commits older {} only together with one of its own {}. Counting copies does not rule out that a leader of a later {} overwrites it.",
            MAJORITY,
            this,
            words.epoch,
            node(leader),
            place(words, epoch_start),
            words.entries,
            words.epoch,
            words.epoch
        )
        .by(if is_pull { "KAFKA-12619 · Raft §5.4.2" } else { "Raft §5.4.2 · figure 8" }),
        Because::TooFewHaveIt { told, need } => says!(
            "It takes {} {} to commit {}. The {} knows of {}: {}.",
            need,
            if need == 1 { "voter" } else { "voters" },
            this,
            LEADER,
            nodes(told),
            if is_pull {
                "a follower tells how far it is by the offset it fetches from"
            } else {
                "it knows how far a follower is by its answers, as matchIndex"
            }
        )
        .by(by_counting),
        Because::Leads => says!("It leads already."),
        Because::IsPaused => says!("It is paused and does nothing."),
        Because::Standings { .. } => standings(because),
        Because::IsDown => says!("It does not run."),
        Because::IsObserver => {
            says!("It has no {}; only voters campaign.", VOTE).by(if is_pull { "KIP-595" } else { "D §4.2.2" })
        }
        Because::TooFewInReach { reach, need } => {
            says!("It takes {} {}, and it can hear from, and be heard by, only {}.", need, VOTES, nodes(reach))
                .by("Raft §5.2")
        }
        Because::LogBehind { ahead, rest, need } => says!(
            "It takes {} {}. {} would refuse, because {} more up-to-date; only {} would grant.",
            need,
            VOTES,
            nodes(ahead).capital(),
            fits(ahead, "that node’s log is", "their logs are"),
            nodes(rest)
        )
        .by("Raft §5.4.1"),
        Because::OthersFollow { refusing, leader } => says!(
            "{} would refuse to let it campaign: {} {} {} recently.",
            nodes(refusing),
            fits(refusing, "that node has", "they have"),
            if is_pull { "fetched from" } else { "heard from" },
            node(leader)
        )
        .by(if is_pull { "KIP-996 · KAFKA-17641" } else { "D §9.6" }),
        Because::VotesAreGone { gone, need } => says!(
            "Not in this {}: it needs {} votes, and {} {} voted for others. It can win a later {}.",
            words.epoch,
            need,
            nodes(gone),
            fits(gone, "has", "have"),
            words.epoch
        )
        .by("Raft §5.2"),
        Because::Refused { by, note: why } => note(by, &why),
        Because::DisksReplaced { wiped, need } => Phrases(self, words).disks_replaced(wiped, need),
        Because::LeaseActive { refusing } => Phrases(self, words).about("answer-lease-active", refusing).by("D §4.2.3"),
        Because::TooSlow { round_trip_us, timeout_us } => Phrases(self, words).too_slow(round_trip_us, timeout_us),
        Because::Unknown => crate::tr!(in self, "answer-unknown"),
        Because::NotRefused => says!("It was not refused."),
        Because::Forgotten => says!("That was too long ago: go back to it and ask there."),
        Because::Nothing => says!("It can win if it times out first and the votes arrive in time."),
    };
        answer.capital()
    }

    fn property(&self, words: &Words, property: Property) -> (&'static str, String) {
        let Words { epoch, entry, entries, place, committed: (committed, _), .. } = *words;
        match property {
            Property::ElectionSafety => ("Election Safety", format!("At most one leader per {epoch}.")),
            Property::LeaderAppendOnly => {
                ("Leader Append-Only", format!("A leader never deletes or overwrites {entries} of its own log."))
            }
            Property::LogMatching => (
                "Log Matching",
                format!("Two logs that have the same {epoch} at one {place} have the same {entries} up to there."),
            ),
            Property::LeaderCompleteness => {
                ("Leader Completeness", format!("A new leader’s log holds every committed {entry}."))
            }
            Property::StateMachineSafety => {
                ("State Machine Safety", format!("No two nodes commit different {entries} at one {place}."))
            }
            Property::MonotonicEpoch => ("No way back", format!("The {epoch} of a node never falls.")),
            Property::MonotonicCommit => ("Commits stay", format!("The {committed} of a running node never falls.")),
            Property::HighWatermarkOnMajority => (
                "Commits on a majority",
                format!("A majority of the voters has come as far as the leader’s {committed}."),
            ),
            Property::LeaderHighWatermark => {
                ("Leaders go on", format!("No leader moves its {committed} to below what a leader before had."))
            }
            Property::LinearizableReads => (
                "Linearizable Reads",
                "Who reads sees at least what anybody was told before: no old value comes back.".to_owned(),
            ),
            Property::ExactlyOnce => (
                "Exactly Once",
                "A command that a client numbers changes a state machine at most once, however often it is sent."
                    .to_owned(),
            ),
        }
    }

    fn art(&self, words: &Words, art: Art) -> (&'static str, String) {
        let Words { epoch, entry, entries, place, first, committed: (committed, _), .. } = *words;
        let (name, meaning) = match art {
            Art::Node => ("node", "A member of the cluster. Each keeps a log of its own and can fail on its own."),
            Art::Leader => ("leader", "The one node that takes writes. The others copy them from its log."),
            Art::Follower => ("follower", "A node that copies the leader’s log, and waits to hear from it."),
            Art::Candidate => ("candidate", "A node that wants to lead and asks the others for their votes."),
            Art::Log => ("log", "What a node has written down, in order. All logs are to become the same."),
            Art::Majority => (
                "majority",
                "More than half of the voters. Any two majorities share a node, so nothing is decided twice.",
            ),
            Art::Patience => (
                "election timeout",
                "How long a node waits to hear of a leader before it asks for votes itself. It is random, so that mostly one is first.",
            ),
            Art::Committed => {
                ("committed", "On a majority and safe: whoever leads later has it too, so it is never lost.")
            }
            Art::Vote => {
                let meaning =
                    format!("A node votes once in each {epoch}, and only for one whose log is not behind its own.");
                return ("vote", meaning);
            }
            Art::Term => {
                let meaning =
                    format!("The number of an election. It only rises, and at most one node leads in each {epoch}.");
                return (epoch, meaning);
            }
            Art::Entry => {
                let meaning =
                    format!("One line of a log: what a client wants to be set, and in which {epoch} a leader took it.");
                return (entry, meaning);
            }
            Art::Offset => return (place, format!("The place of a {entry} in its log. The first is {first}.")),
            Art::HighWatermark => return (committed, format!("Up to where the {entries} of a log are committed.")),
        };
        (name, meaning.to_owned())
    }

    fn with_arts(&self, words: &Words, before: &[&str], text: &str) -> Sentence {
        let forms: [(Art, &[&str]); 10] = [
            (Art::Leader, &["leader", "leaders"]),
            (Art::Follower, &["follower", "followers"]),
            (Art::Candidate, &["candidate", "candidates"]),
            (Art::Term, &[words.epoch, "terms", "epochs"]),
            (Art::Vote, &["vote", "votes"]),
            (Art::Log, &["log", "logs"]),
            (Art::Entry, &[words.entry, words.entries]),
            (Art::Committed, &["committed"]),
            (Art::Majority, &["majority", "majorities"]),
            (Art::Patience, &["patience", "election timeout"]),
        ];
        let mut found: Vec<(usize, &str, Art)> = Vec::new();
        for (art, forms) in forms {
            let first = |text: &str| forms.iter().filter_map(|form| Some((word(text, form)?, form.len()))).min();
            if let Some((at, len)) = first(text).filter(|_| !before.iter().any(|text| first(text).is_some())) {
                found.push((at, &text[at..at + len], art));
            }
        }
        let (mut parts, mut told) = (Vec::new(), 0);
        // Split the text at the technical words, from the first to the last.
        while let Some(next) = (0..found.len()).min_by_key(|&place| found[place].0) {
            let (at, name, art) = found.swap_remove(next);
            parts.push(Part::Words(text[told..at].to_owned().into()));
            parts.push(Part::Thing(Thing::Art(art), name.to_owned().into()));
            told = at + name.len();
        }
        parts.push(Part::Words(text[told..].to_owned().into()));
        Sentence { parts, reference: "" }
    }

    fn violation(&self, words: &Words, violation: &Violation) -> Sentence {
        let (name, meaning) = self.property(words, violation.property);
        let with = violation.other.map_or_else(Sentence::default, |other| says!(" and {}", node(other)));
        let at = violation.offset.map_or_else(Sentence::default, |offset| says!(", {}", entry(words, offset)));
        says!(
            "{} was broken at event {}: {}{}, {}{}. It says: {}",
            name,
            violation.step,
            node(violation.replica),
            with,
            super::epoch(words, violation.epoch),
            at,
            meaning
        )
    }
}

/// Chooses between the words for one node and those for several.
fn fits(set: ReplicaSet, one: &'static str, several: &'static str) -> &'static str {
    if set.len() > 1 { several } else { one }
}

/// Says which voters lead, which could be elected, and what prevents the others.
fn standings(because: &Because) -> Sentence {
    let Because::Standings { leading, free, stopped, apart, behind, refused, need } = *because else {
        return Sentence::default();
    };
    let leads = if leading.is_empty() {
        Sentence::default()
    } else {
        says!("{} {}.", nodes(leading).capital(), fits(leading, "leads", "lead"))
    };
    let can = if free.is_empty() {
        let nobody = if leading.is_empty() { "Nobody" } else { "Nobody else" };
        says!("{} can be elected: it takes {} {}.", nobody, need, VOTES)
    } else {
        says!("It takes {} {}, and nothing but time and messages stands in the way of {}.", need, VOTES, nodes(free))
    };
    let others = [
        (apart, "can hear from, and be heard by, too few"),
        (behind, "would be refused, because too many in reach have a more up-to-date log"),
        (refused, "would be refused by those who know that their leader is alive"),
        (stopped, fits(stopped, "does not run, or stands still", "do not run, or stand still")),
    ];
    let others = others.into_iter().filter(|(set, _)| !set.is_empty());
    let others = others.map(|(set, why)| says!("{}: {}.", nodes(set).capital(), why));
    super::joined([leads, can].into_iter().chain(others)).by("Raft §5.2 · §5.4.1")
}

/// Finds the first place where a text has `word` as a whole word.
fn word(text: &str, word: &str) -> Option<usize> {
    let is_letter = |letter: Option<char>| letter.is_some_and(char::is_alphabetic);
    let is_whole =
        |at: usize| !is_letter(text[..at].chars().next_back()) && !is_letter(text[at + word.len()..].chars().next());
    text.match_indices(word).map(|(at, _)| at).find(|&at| is_whole(at))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Family, ReplicaId};
    use crate::text::Language;

    #[test]
    fn d67_a_sentence_fits_one_node_and_several() {
        let says = |because| {
            let question = Question::WhyNotCommitted { offset: 1 };
            English.because(English.words(Family::Classic), question, &because).plain(&[])
        };
        let (one, two, none) = (ReplicaSet(0b1), ReplicaSet(0b11), ReplicaSet::default());
        assert_eq!(says(Because::IsCommitted { holders: one }), "Entry 2 is committed; node 1 holds it.");
        assert_eq!(says(Because::IsCommitted { holders: two }), "Entry 2 is committed; nodes 1, 2 hold it.");
        let standings = |set| Because::Standings {
            leading: set,
            free: none,
            stopped: set,
            apart: none,
            behind: none,
            refused: none,
            need: 2,
        };
        let nobody = "Nobody else can be elected: it takes 2 votes.";
        let wanted = format!("Node 1 leads. {nobody} Node 1: does not run, or stands still.");
        assert_eq!(says(standings(one)), wanted);
        let wanted = format!("Nodes 1, 2 lead. {nobody} Nodes 1, 2: do not run, or stand still.");
        assert_eq!(says(standings(two)), wanted);
        for (refusing, who) in [
            (one, "Node 1 would refuse to let it campaign: that node has"),
            (two, "Nodes 1, 2 would refuse to let it campaign: they have"),
        ] {
            let leader = ReplicaId(2);
            let wanted = format!("{who} heard from node 3 recently.");
            assert_eq!(says(Because::OthersFollow { refusing, leader }), wanted);
        }
        for (ahead, why) in [
            (one, "Node 1 would refuse, because that node’s log is"),
            (two, "Nodes 1, 2 would refuse, because their logs are"),
        ] {
            let wanted = format!("It takes 2 votes. {why} more up-to-date; only node 1 would grant.");
            assert_eq!(says(Because::LogBehind { ahead, rest: one, need: 2 }), wanted);
        }
    }

    #[test]
    fn words_of_the_field_are_explained_where_they_are_used_first() {
        let words = English.words(Family::Classic);
        let told = English.with_arts(words, &["A leader talks."], "The leader’s votes: a vote, a catalog, a log.");
        let arts = told.parts.iter().filter_map(|part| match part {
            Part::Thing(Thing::Art(art), name) => Some((*art, name.as_ref())),
            Part::Thing(..) | Part::Words(_) => None,
        });
        assert_eq!(arts.collect::<Vec<_>>(), [(Art::Vote, "votes"), (Art::Log, "log")]);
        assert_eq!(told.plain(&[]), "The leader’s votes: a vote, a catalog, a log.");
    }
}
