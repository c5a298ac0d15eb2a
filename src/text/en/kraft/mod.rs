//! English: KRaft's section of the catalogue.

mod rules;

pub(super) use rules::rule;

use super::{
    CANDIDATE, COMMITTED, FOLLOWER, HIGH_WATERMARK, LEADER, LOG, MAJORITY, PATIENCE, VOTE, VOTES, node, nodes,
};
use crate::raft::kraft::{Cause, ChangeKind, MessageKind, Note, Refusal};
use crate::raft::{Ended, LogEnd, MessageSummary, ReplicaId, RoleKind, Verdict};
use crate::says;
use crate::text::{Sentence, Words};

/// Kafka's words.
pub(super) const WORDS: Words = Words {
    protocol: "KRaft",
    epoch: "epoch",
    entry: "record",
    entries: "records",
    place: "offset",
    first: 0,
    pulls: true,
    source: "KIP-595",
    fields: ["role", "epoch", "leader", "voted for", "end offset", "high watermark"],
    committed: ("high watermark", "HW"),
    peers: ["fetch offset", "", "last fetch", "check-quorum"],
    role_names: ["unattached", "prospective", "candidate", "leader", "follower", "resigned"],
    observer: "observer",
    traffic: ["votes", "BeginQuorumEpoch", "EndQuorumEpoch", "records", "fetches without records", "client requests"],
};

fn records(count: u64) -> String {
    super::count(&WORDS, count)
}

/// The short name of a message.
pub(super) fn message(summary: &MessageSummary<MessageKind>) -> String {
    let epoch = summary.epoch;
    match (summary.kind, summary.verdict) {
        (MessageKind::PreVote, _) => format!("PreVote e{epoch}"),
        (MessageKind::Vote, _) => format!("Vote e{epoch}"),
        (MessageKind::BeginQuorumEpoch, _) => format!("BeginQuorumEpoch e{epoch}"),
        (MessageKind::EndQuorumEpoch, _) => format!("EndQuorumEpoch e{epoch}"),
        (MessageKind::Fetch, _) => format!("Fetch e{epoch}"),
        (MessageKind::VoteAnswer, Verdict::Granted) => "granted".to_owned(),
        (MessageKind::VoteAnswer, _) => "refused".to_owned(),
        (MessageKind::FetchAnswer, Verdict::Refused) => "fetch refused".to_owned(),
        (MessageKind::FetchAnswer, _) if summary.entries == 0 => "nothing new".to_owned(),
        (MessageKind::FetchAnswer, _) if summary.entries == 1 => "1 record".to_owned(),
        (MessageKind::FetchAnswer, _) => format!("{} records", summary.entries),
        (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer, Verdict::Refused) => {
            "refused".to_owned()
        }
        (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer, _) => "acknowledged".to_owned(),
        (MessageKind::FetchSnapshot, _) => format!("FetchSnapshot e{epoch}"),
        (MessageKind::FetchSnapshotAnswer, Verdict::Refused) => "no such snapshot".to_owned(),
        (MessageKind::FetchSnapshotAnswer, _) => "piece of a snapshot".to_owned(),
        (MessageKind::ChangeVoters(ChangeKind::Add), _) => "AddVoter".to_owned(),
        (MessageKind::ChangeVoters(ChangeKind::Remove), _) => "RemoveVoter".to_owned(),
        (MessageKind::ChangeVoters(ChangeKind::Update), _) => "UpdateVoter".to_owned(),
        (MessageKind::ChangeVotersAnswer(_), Verdict::Refused) => "not changed".to_owned(),
        (MessageKind::ChangeVotersAnswer(_), _) => "changed".to_owned(),
        (MessageKind::ApiVersions, _) => "ApiVersions".to_owned(),
        (MessageKind::ApiVersionsAnswer, _) => "its versions".to_owned(),
        (MessageKind::Client, _) => super::client_message(summary.verdict).to_owned(),
    }
}

const fn vote(pre_vote: bool) -> &'static str {
    if pre_vote { "PreVote" } else { "vote" }
}

/// `epoch 5`.
fn epoch(number: u32) -> Sentence {
    super::epoch(&WORDS, number)
}

/// `offset 5`.
fn offset(offset: u64) -> Sentence {
    super::place(&WORDS, offset)
}

fn log(LogEnd { epoch: last, end }: LogEnd) -> Sentence {
    says!("{}, end {}", epoch(last), end)
}

fn became(
    id: ReplicaId,
    from: Option<RoleKind>,
    to: RoleKind,
    number: u32,
    cause: Cause,
    leader: Option<ReplicaId>,
) -> Sentence {
    let (me, epoch) = (node(id), epoch(number));
    let led_by = leader.map_or_else(Sentence::default, node);
    match (to, cause) {
        (RoleKind::Prospective, Cause::FetchTimeout) => says!(
            "{} has not fetched from {} for the fetch timeout. It becomes prospective and asks, without raising {}, whether it could win.",
            me,
            led_by,
            epoch
        )
        .by("KIP-996"),
        (RoleKind::Prospective, Cause::NamedSuccessor) => says!(
            "{} has waited its turn after its leader resigned. It becomes prospective and asks, without raising {}, whether it could win.",
            me,
            epoch
        )
        .by("KIP-595 · KIP-996"),
        (RoleKind::Prospective, _) if from == Some(RoleKind::Candidate) => {
            says!("{} was not elected in time. It is prospective again and first asks whether it could win.", me)
                .by("KIP-996")
        }
        (RoleKind::Prospective, _) => says!(
            "{} has waited for its whole {} and not heard from a {}. It becomes prospective and asks, without raising {}, whether it could win.",
            me,
            PATIENCE,
            LEADER,
            epoch
        )
        .by("KIP-996"),
        (RoleKind::Candidate, Cause::NoPreVote) => says!(
            "PreVote is switched off: {} raises the epoch to {} at once, votes for itself and asks for {}.",
            me,
            number,
            VOTES
        )
        .by("KIP-595 · Raft §5.2"),
        (RoleKind::Candidate, _) => says!(
            "With a {} behind it, {} becomes {}: it raises the epoch to {}, votes for itself and asks for {}.",
            MAJORITY,
            me,
            CANDIDATE,
            number,
            VOTES
        )
        .by("KIP-996 · Raft §5.2"),
        (RoleKind::Leader, Cause::OnlyVoter) => {
            says!("{} is the only voter and leads {} at once.", me, epoch).by("KIP-595")
        }
        (RoleKind::Leader, _) => says!(
            "A {} voted for {}: it is the {} of {} and tells the others with BeginQuorumEpoch.",
            MAJORITY,
            me,
            LEADER,
            epoch
        )
        .by("KIP-595 · Raft §5.2"),
        (RoleKind::Resigned, Cause::Restart) => says!(
            "{} led {} before it stopped. It starts resigned: records it had not flushed may be lost, so it must not go on in that epoch.",
            me,
            epoch
        )
        .by("KAFKA-10527"),
        (RoleKind::Resigned, Cause::ResignAsked) => {
            says!("{} resigns from {}, as it was asked to, and tells the others who should follow.", me, epoch)
                .by("KIP-595")
        }
        (RoleKind::Resigned, Cause::ShuttingDown) => {
            says!("{} is shutting down: it resigns from {} and tells the others who should follow.", me, epoch)
                .by("KIP-595")
        }
        (RoleKind::Resigned, Cause::Removed) => says!(
            "{} has removed itself from the voters. That is committed now, so it resigns from {} and tells the others who should follow.",
            me,
            epoch
        )
        .by("KIP-853"),
        (RoleKind::Resigned, _) => says!(
            "A {} has not fetched from {} for 1.5 fetch timeouts. It resigns from {} and tells the others.",
            MAJORITY,
            me,
            epoch
        )
        .by("KAFKA-15489"),
        (RoleKind::Follower, Cause::Restart) => {
            says!("{} starts as a {} of {}, the leader of {} it knew.", me, FOLLOWER, led_by, epoch).by("KIP-595")
        }
        (RoleKind::Follower, Cause::MajorityRefused | Cause::ElectionTimeout) => {
            says!("{} cannot win now. It goes back to following {} in {}.", me, led_by, epoch).by("KIP-996")
        }
        (RoleKind::Follower, _) => {
            says!("{} learns that {} leads {}, follows it and fetches from it.", me, led_by, epoch).by("KIP-595")
        }
        (RoleKind::Unattached, Cause::HigherEpoch) => {
            says!("{} learns of {}, which is above its own, and takes it over.", me, epoch).by("KIP-595 · Raft §5.1")
        }
        (RoleKind::Unattached, Cause::MajorityRefused) => {
            says!("{} cannot win now and waits; the epoch stays {}.", me, number).by("KIP-996")
        }
        (RoleKind::Unattached, Cause::ElectionTimeout) if from == Some(RoleKind::Resigned) => {
            says!("{} has told the others for long enough and moves to {}.", me, epoch).by("KIP-595")
        }
        (RoleKind::Unattached, Cause::ElectionTimeout) => says!(
            "{} did not get a {} of PreVotes in time and starts over; the epoch stays {}.",
            me,
            MAJORITY,
            number
        )
        .by("KIP-996"),
        (RoleKind::Unattached, _) => {
            says!("{} starts unattached in {}: it knows no {} and waits.", me, epoch, LEADER).by("KIP-595")
        }
    }
}

fn refusal(why: Refusal, theirs: LogEnd, ours: LogEnd, number: u32) -> Sentence {
    let epoch = epoch(number);
    match why {
        Refusal::LogBehind => {
            says!("the asker's {} ({}) is behind its own ({})", LOG, log(theirs), log(ours)).by("KIP-595 · Raft §5.4.1")
        }
        Refusal::VotedFor(other) => says!("it has voted for {} in {}", node(other), epoch).by("KIP-595 · Raft §5.2"),
        Refusal::KnowsLeader(leader) => says!("{} leads {}", node(leader), epoch).by("KIP-595"),
        Refusal::Fetched(leader) => {
            says!("it has fetched from {} in {}, so that leader is alive", node(leader), epoch).by("KAFKA-17641")
        }
        Refusal::OwnCandidate => {
            says!("it is a {} itself and votes for itself in {}", CANDIDATE, epoch).by("Raft §5.2")
        }
        Refusal::Leads => says!("it leads {}", epoch).by("KIP-595"),
        Refusal::HasResigned => says!("it led {} itself", epoch).by("KIP-595"),
        Refusal::OldEpoch => says!("the request's epoch is over; it is in {}", epoch).by("KIP-595 · Raft §5.1"),
        Refusal::NotMeant => says!("the request was meant for another voter").by("KIP-853"),
        Refusal::Invalid => says!("the request contradicts itself").by("KIP-595"),
    }
}

/// The sentence for a note.
pub(super) fn note(id: ReplicaId, note: &Note) -> Sentence {
    let me = node(id);
    let said = match *note {
        Note::Became { from, to, epoch, cause, leader } => became(id, from, to, epoch, cause, leader),
        Note::Granted { to, theirs, ours, .. } if theirs.is_behind(ours) => {
            super::voted_for_older(me, to, log(theirs), log(ours)).by("KIP-595 · Raft §5.4.1")
        }
        Note::VotedAgain { to, before, epoch: number } => super::voted_again(me, to, before, epoch(number)).by("KIP-595"),
        Note::Granted { to, epoch: number, pre_vote: true, theirs, .. } => says!(
            "{} would vote for {} in an epoch after {}: {}’s {} ({}) is at least as complete as its own. It promises nothing.",
            me,
            node(to),
            number,
            node(to),
            LOG,
            log(theirs)
        )
        .by("KIP-996"),
        Note::Granted { to, epoch: number, theirs, .. } => says!(
            "{} grants its {} to {}: it has not voted for another in {}, and {}’s {} ({}) is at least as complete as its own.",
            me,
            VOTE,
            node(to),
            epoch(number),
            node(to),
            LOG,
            log(theirs)
        )
        .by("KIP-595 · Raft §5.4.1"),
        Note::Refused { to, epoch, pre_vote, why, theirs, ours } => {
            says!("{} refuses {} its {}: {}.", me, node(to), vote(pre_vote), refusal(why, theirs, ours, epoch))
        }
        Note::Counted { from, granted, pre_vote, have, need } => says!(
            "{} counts a {} from {}’s {} answer: it has {} of the {} it needs.",
            me,
            if granted { "yes" } else { "no" },
            node(from),
            vote(pre_vote),
            have,
            need
        )
        .by(if pre_vote { "KIP-996" } else { "KIP-595 · Raft §5.4.1" }),
        Note::Lost { epoch: number } => says!(
            "A {} refused {}: it cannot win {} any more and waits for the rest of its {}.",
            MAJORITY,
            me,
            epoch(number),
            PATIENCE
        )
        .by("KAFKA-18345"),
        Note::LateAnswer { from } => {
            says!("{} has no use for this answer of {} any more and ignores it.", me, node(from)).by("KAFKA-10842")
        }
        Note::OldAnswer { from, epoch: number } => {
            says!("{} answers from {}, which is over; {} ignores it.", node(from), epoch(number), me)
        }
        Note::Fenced { from, epoch: number } => {
            says!("{} refuses {}’s request: its {} is over.", me, node(from), epoch(number)).by("KIP-595 · Raft §5.1")
        }
        Note::NotLeader { from, .. } if from == id => crate::tr!(in &super::English, "note-fetch-to-self", node = me).by("KIP-595"),
        Note::NotLeader { from, leader: Some(leader) } => {
            says!("{} learns from {}, or tells it, that the {} is {}.", me, node(from), LEADER, node(leader))
        }
        Note::NotLeader { from, leader: None } => {
            says!("The request between {} and {} fails with NOT_LEADER_OR_FOLLOWER: its receiver knows no {}.", me, node(from), LEADER)
        }
        Note::Served { to, offset: from, records: count } => says!(
            "{} sends {} to {}, from {} on; the fetch tells it that {} has all before.",
            me,
            records(count.into()),
            node(to),
            offset(from),
            node(to)
        ),
        Note::Parked { from, offset } => says!(
            "{} has everything up to offset {}. {} has nothing new and keeps the fetch until it has.",
            node(from),
            offset,
            me.capital()
        ),
        Note::ToldDiverging { to, epoch: number, end_offset } => says!(
            "{}’s {} differs from {}’s: in {} {}’s ends at {}. It says so, and {} will cut its own back.",
            node(to),
            LOG,
            me,
            epoch(number),
            node(id),
            end_offset,
            node(to)
        ),
        Note::WaitOver { to } => {
            says!("Nothing new came in time; {} answers {}’s fetch with nothing.", me, node(to))
        }
        Note::Appended { count, end_offset } => says!(
            "{} appends {} fetched {}; its {} now ends at {}.",
            me,
            count,
            if count == 1 { "record" } else { "records" },
            LOG,
            end_offset
        ),
        Note::Truncated { end_offset } => says!(
            "{} cuts its {} back to offset {}, where it agrees with the leader’s, and fetches on from there.",
            me,
            LOG,
            end_offset
        )
        .by("KIP-595 · Raft §5.3"),
        Note::UpToDate { end_offset } => says!(
            "{} learns that it has everything: its {} ends at {} like the leader’s.",
            me,
            LOG,
            end_offset
        ),
        Note::LeaderChangeAppended { offset: at } => says!(
            "{} appends a LeaderChange record at {}: it commits nothing before a {} has that.",
            me,
            offset(at),
            MAJORITY
        )
        .by("KIP-595 · Raft §5.4.2"),
        Note::HighWatermark { to } => says!(
            "The {} on {} moves to {}: a {} has everything before it, so it is {}.",
            HIGH_WATERMARK,
            me,
            to,
            MAJORITY,
            COMMITTED
        )
        .by("KIP-595 · Raft §5.3"),
        Note::HighWatermarkWaits { majority, epoch_start } => says!(
            "A {} has everything before offset {}, but {} leads since {} and commits only with a record of its own epoch.",
            MAJORITY,
            majority,
            me,
            offset(epoch_start)
        )
        .by("KAFKA-12619 · Raft §5.4.2"),
        Note::FellBack { from, before, now } => says!(
            "{} fetches from offset {} again, though it had everything before {}: it has lost a part of its log.",
            node(from).capital(),
            now,
            before
        ),
        Note::HighWatermarkStays { at, have, need } => says!(
            "The {} of {} stays at {}: {} of the {} voters that it takes {} come further.",
            HIGH_WATERMARK,
            me,
            at,
            have,
            need,
            if have == 1 { "has" } else { "have" }
        )
        .by("KIP-595 · Raft §5.3"),
        Note::RequestTimedOut { peer } => {
            says!("{} did not answer {} in time; {} may ask again.", node(peer), me, node(id))
        }
        Note::BackoffOver { peer } => says!("{} may ask {} again.", me, node(peer)),
        Note::BeginQuorumRound { told: 0 } => {
            says!("All voters have fetched from {} lately: nobody needs to be told that it leads.", me)
        }
        Note::BeginQuorumRound { told: 1 } => {
            says!("{} tells 1 voter that has not fetched lately that it leads.", me)
        }
        Note::BeginQuorumRound { told } => {
            says!("{} tells {} voters that have not fetched lately that it leads.", me, told)
        }
        Note::HeardLeader { leader, epoch: number } => {
            says!("{} hears again that {} leads {}.", me, node(leader), epoch(number))
        }
        Note::Acknowledged { by } => says!("{} has heard {}.", node(by), me),
        Note::AppendTaken { offset: last, count } => says!(
            "{} takes {} of a client, up to {}; {} a little for more to share a batch.",
            me,
            records(count.into()),
            offset(last),
            if count == 1 { "it waits" } else { "they wait" }
        ),
        Note::Drained { count, end_offset } => says!(
            "{} writes {} that clients appended: its end offset is {}. {} committed once a {} has fetched {}.",
            me,
            records(count.into()),
            end_offset,
            if count == 1 { "It is" } else { "They are" },
            MAJORITY,
            if count == 1 { "it" } else { "them" }
        ),
        Note::VotersChanged { added, removed } => {
            let (who, does) = match (added.len(), removed.len()) {
                (0, 1) => (removed, "no longer votes"),
                (0, _) => (removed, "no longer vote"),
                (1, _) => (added, "votes now"),
                _ => (added, "vote now"),
            };
            says!("The {} of {} says that {} {}. That counts at once, committed or not.", LOG, me, nodes(who), does)
                .by("KIP-853")
        }
        Note::ChangeRefused { why } => {
            says!("{} leaves the voters as they are: {}.", me, super::events::change(why)).by("KIP-853")
        }
        Note::ChangeUncommitted { .. } => crate::tr!(in &super::English, "note-change-uncommitted", node = me).by("KIP-853"),
        Note::ChangeCommitted { voter } => says!(
            "A {} of the new voters has the record: what {} asked for about {} is done.",
            MAJORITY,
            me,
            node(voter)
        )
        .by("KIP-853"),
        Note::ChangeAnswered { is_done: true, .. } => says!("The leader has done what {} asked for.", me).by("KIP-853"),
        Note::ChangeAnswered { .. } => {
            says!("The leader cannot do now what {} asked for; it will ask again.", me).by("KIP-853")
        }
        Note::SnapshotTaken { end_offset, log_start } => says!(
            "{} writes a snapshot of all before {}; its {} now begins at {}.",
            me,
            offset(end_offset),
            LOG,
            offset(log_start)
        )
        .by("KIP-630"),
        Note::SnapshotNeeded { end_offset } => says!(
            "The leader no longer has the records that {} lacks. It fetches a snapshot of all before {}.",
            me,
            offset(end_offset)
        )
        .by("KIP-630"),
        Note::ToldSnapshot { to, end_offset } => says!(
            "{} no longer has the records that {} lacks, and names a snapshot of all before {}.",
            me,
            node(to),
            offset(end_offset)
        )
        .by("KIP-630"),
        Note::SnapshotServed { to, end_offset } => {
            says!("{} sends {} a piece of its snapshot of all before {}.", me, node(to), offset(end_offset))
                .by("KIP-630")
        }
        Note::SnapshotPiece { have, size } => {
            says!("{} has {} of the {} records of the snapshot and asks for more.", me, have, size).by("KIP-630")
        }
        Note::SnapshotGone => {
            says!("The leader has a newer snapshot by now; {} asks anew.", me).by("KIP-630")
        }
        Note::SnapshotLoaded { end_offset } => says!(
            "{} has the whole snapshot. Its {} begins anew at {}, and it fetches on from there.",
            me,
            LOG,
            offset(end_offset)
        )
        .by("KIP-630"),
        Note::Told { leader, epoch: number } => says!(
            "The state machine of {} hears that {} leads {}.",
            me,
            leader.map_or_else(|| "nobody".into(), node),
            epoch(number)
        )
        .by("KAFKA-17333"),
        Note::ResignAsked { epoch: number, current } if number < current => says!(
            "{} is over for {}, which is in {}: nothing to resign from.",
            epoch(number),
            me,
            epoch(current)
        ),
        Note::ResignAsked { epoch: number, .. } => says!("{} will resign from {}.", me, epoch(number)),
        Note::ShutdownAsked { timeout_ms } => {
            says!("{} has {} ms to finish: it stops as soon as another node leads.", me, timeout_ms)
        }
        Note::ShutdownEnded { ended: Ended::TimedOut, .. } => {
            says!("{} stops: the time for its graceful shutdown is over.", me)
        }
        Note::ShutdownEnded { leader: Some(leader), .. } if leader != id => {
            says!("{} stops: {} leads, so it is not needed.", me, node(leader))
        }
        Note::ShutdownEnded { .. } => says!("{} stops: nobody else is there to lead.", me),
        Note::SuccessorWait { leader, wait_ms: 0 } => {
            says!("{} resigned and named {} first: it may seek {} at once.", node(leader), me, VOTES)
        }
        Note::SuccessorWait { leader, wait_ms } => says!(
            "{} resigned; {} lets better successors go first and waits {} ms.",
            node(leader),
            me,
            wait_ms
        ),
    };
    // A sentence without a reference of its own gets the first proposal for KRaft.
    if said.reference.is_empty() { said.by("KIP-595") } else { said }
}

/// The words on a message that flies over the stage.
pub(super) const fn short(summary: &MessageSummary<MessageKind>) -> &'static str {
    match (summary.kind, summary.verdict) {
        (MessageKind::PreVote, _) => "would you?",
        (MessageKind::Vote, _) => "vote?",
        (MessageKind::VoteAnswer, Verdict::Granted) => "yes",
        (MessageKind::VoteAnswer, _) => "no",
        (MessageKind::BeginQuorumEpoch, _) => "I lead",
        (MessageKind::EndQuorumEpoch, _) => "I stop",
        (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer, _) => "",
        (MessageKind::Fetch, _) => "anything new?",
        (MessageKind::FetchAnswer, Verdict::Refused) => "missing",
        (MessageKind::FetchAnswer, _) => "",
        (MessageKind::FetchSnapshot, _) => "snapshot?",
        (MessageKind::FetchSnapshotAnswer, Verdict::Refused) => "gone",
        (MessageKind::FetchSnapshotAnswer, _) => "snapshot",
        (MessageKind::ChangeVoters(ChangeKind::Add), _) => "let me vote",
        (MessageKind::ChangeVoters(_), _) => "I have changed",
        (MessageKind::ChangeVotersAnswer(_), Verdict::Refused) => "not now",
        (MessageKind::ChangeVotersAnswer(_), _) => "done",
        (MessageKind::ApiVersions, _) => "can you?",
        (MessageKind::ApiVersionsAnswer, _) => "yes",
        (MessageKind::Client, verdict) => super::client_short(verdict),
    }
}
