//! Simplified Chinese: KRaft's section of the catalogue.

mod rules;

pub(super) use rules::rule;

use super::{CANDIDATE, COMMITTED, FOLLOWER, HIGH_WATERMARK, LEADER, LOG, MAJORITY, PATIENCE, VOTE, node, nodes};
use crate::raft::kraft::{Cause, ChangeKind, MessageKind, Note, Refusal};
use crate::raft::{Ended, LogEnd, MessageSummary, ReplicaId, RoleKind, Verdict};
use crate::says;
use crate::text::{Sentence, Words};

/// Kafka's words.
pub(super) const WORDS: Words = Words {
    protocol: "KRaft",
    epoch: "epoch",
    entry: "记录",
    entries: "记录",
    place: "offset",
    first: 0,
    pulls: true,
    source: "KIP-595",
    fields: ["角色", "epoch", "领导者", "投票给", "end offset", "高水位"],
    committed: ("高水位", "HW"),
    peers: ["fetch offset", "", "上次拉取", "check-quorum"],
    role_names: ["unattached", "prospective", "候选人", "领导者", "跟随者", "resigned"],
    observer: "观察者",
    traffic: ["选票", "BeginQuorumEpoch", "EndQuorumEpoch", "记录", "不带记录的拉取", "客户端请求"],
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
        (MessageKind::VoteAnswer, Verdict::Granted) => "同意".to_owned(),
        (MessageKind::VoteAnswer, _)
        | (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer, Verdict::Refused) => {
            "拒绝".to_owned()
        }
        (MessageKind::FetchAnswer, Verdict::Refused) => "拒绝拉取".to_owned(),
        (MessageKind::FetchAnswer, _) if summary.entries == 0 => "没有新记录".to_owned(),
        (MessageKind::FetchAnswer, _) => format!("{} 条记录", summary.entries),
        (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer, _) => "已确认".to_owned(),
        (MessageKind::FetchSnapshot, _) => format!("FetchSnapshot e{epoch}"),
        (MessageKind::FetchSnapshotAnswer, Verdict::Refused) => "没有这个快照".to_owned(),
        (MessageKind::FetchSnapshotAnswer, _) => "一段快照".to_owned(),
        (MessageKind::ChangeVoters(ChangeKind::Add), _) => "AddVoter".to_owned(),
        (MessageKind::ChangeVoters(ChangeKind::Remove), _) => "RemoveVoter".to_owned(),
        (MessageKind::ChangeVoters(ChangeKind::Update), _) => "UpdateVoter".to_owned(),
        (MessageKind::ChangeVotersAnswer(_), Verdict::Refused) => "未变更".to_owned(),
        (MessageKind::ChangeVotersAnswer(_), _) => "已变更".to_owned(),
        (MessageKind::ApiVersions, _) => "ApiVersions".to_owned(),
        (MessageKind::ApiVersionsAnswer, _) => "支持的版本".to_owned(),
        (MessageKind::Client, _) => super::client_message(summary.verdict).to_owned(),
    }
}

/// What a candidate sends. It stands after Chinese words, hence the space.
const fn request(pre_vote: bool) -> &'static str {
    if pre_vote { " PreVote 请求" } else { "投票请求" }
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
    says!("{}，止于 {}", epoch(last), end)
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
            "{} 在整个 Fetch 超时内没能从{} 拉取。它成为 prospective，先询问自己能否当选，{} 不变。",
            me,
            led_by,
            epoch
        )
        .by("KIP-996"),
        (RoleKind::Prospective, Cause::NamedSuccessor) => {
            says!("领导者卸任后，轮到{} 了。它成为 prospective，先询问自己能否当选，{} 不变。", me, epoch)
                .by("KIP-595 · KIP-996")
        }
        (RoleKind::Prospective, _) if from == Some(RoleKind::Candidate) => {
            says!("{} 没有及时当选。它变回 prospective，先询问自己能否当选。", me).by("KIP-996")
        }
        (RoleKind::Prospective, _) => says!(
            "{} 在整个{}内没收到{}的消息。它成为 prospective，先询问自己能否当选，{} 不变。",
            me,
            PATIENCE,
            LEADER,
            epoch
        )
        .by("KIP-996"),
        (RoleKind::Candidate, Cause::NoPreVote) => {
            says!("PreVote 已关闭：{} 直接把 epoch 提高到 {}，投自己一票并争取{}。", me, number, VOTE)
                .by("KIP-595 · Raft §5.2")
        }
        (RoleKind::Candidate, _) => says!(
            "有{}支持，{} 成为{}：把 epoch 提高到 {}，投自己一票并争取{}。",
            MAJORITY,
            me,
            CANDIDATE,
            number,
            VOTE
        )
        .by("KIP-996 · Raft §5.2"),
        (RoleKind::Leader, Cause::OnlyVoter) => says!("{} 是唯一的投票者，立刻领导 {}。", me, epoch).by("KIP-595"),
        (RoleKind::Leader, _) => {
            says!("{}投票给了{}：它是 {} 的{}，并用 BeginQuorumEpoch 告知其他节点。", MAJORITY, me, epoch, LEADER)
                .by("KIP-595 · Raft §5.2")
        }
        (RoleKind::Resigned, Cause::Restart) => says!(
            "{} 停止前领导 {}。它启动时是 resigned：没刷盘的记录可能已丢失，所以不能在该 epoch 继续领导。",
            me,
            epoch
        )
        .by("KAFKA-10527"),
        (RoleKind::Resigned, Cause::ResignAsked) => {
            says!("{} 应要求从 {} 卸任，并告诉其他节点该由谁接任。", me, epoch).by("KIP-595")
        }
        (RoleKind::Resigned, Cause::ShuttingDown) => {
            says!("{} 正在关闭：它从 {} 卸任，并告诉其他节点该由谁接任。", me, epoch).by("KIP-595")
        }
        (RoleKind::Resigned, Cause::Removed) => {
            says!("{} 把自己移出了投票者。这一变更已提交，于是它从 {} 卸任，并告诉其他节点该由谁接任。", me, epoch)
                .by("KIP-853")
        }
        (RoleKind::Resigned, _) => {
            says!("{}已有 1.5 个 Fetch 超时没从{} 拉取。它从 {} 卸任，并告知其他节点。", MAJORITY, me, epoch)
                .by("KAFKA-15489")
        }
        (RoleKind::Follower, Cause::Restart) => {
            says!("{} 启动后是{}：据它所知，{} 的领导者是{}。", me, FOLLOWER, epoch, led_by).by("KIP-595")
        }
        (RoleKind::Follower, Cause::MajorityRefused | Cause::ElectionTimeout) => {
            says!("{} 现在无法当选，在 {} 中继续跟随{}。", me, epoch, led_by).by("KIP-996")
        }
        (RoleKind::Follower, _) => {
            says!("{} 得知{} 领导 {}，于是跟随它，从它那里拉取。", me, led_by, epoch).by("KIP-595")
        }
        (RoleKind::Unattached, Cause::HigherEpoch) => {
            says!("{} 得知有更高的 {}，便进入这个 epoch。", me, epoch).by("KIP-595 · Raft §5.1")
        }
        (RoleKind::Unattached, Cause::MajorityRefused) => {
            says!("{} 现在无法当选，先等待；epoch 仍是 {}。", me, number).by("KIP-996")
        }
        (RoleKind::Unattached, Cause::ElectionTimeout) if from == Some(RoleKind::Resigned) => {
            says!("{} 通知其他节点已经够久，进入 {}。", me, epoch).by("KIP-595")
        }
        (RoleKind::Unattached, Cause::ElectionTimeout) => {
            says!("{} 没有及时得到{}的 PreVote，重新开始；epoch 仍是 {}。", me, MAJORITY, number).by("KIP-996")
        }
        (RoleKind::Unattached, _) => {
            says!("{} 启动后在 {} 中是 unattached：还不知道{}是谁，先等待。", me, epoch, LEADER).by("KIP-595")
        }
    }
}

fn refusal(why: Refusal, theirs: LogEnd, ours: LogEnd, number: u32) -> Sentence {
    let epoch = epoch(number);
    match why {
        Refusal::LogBehind => {
            says!("对方的{}（{}）落后于自己的（{}）", LOG, log(theirs), log(ours)).by("KIP-595 · Raft §5.4.1")
        }
        Refusal::VotedFor(other) => says!("已在 {} 投票给{}", epoch, node(other)).by("KIP-595 · Raft §5.2"),
        Refusal::KnowsLeader(leader) => says!("{} 已在领导 {}", node(leader), epoch).by("KIP-595"),
        Refusal::Fetched(leader) => says!("在 {} 从{} 拉取过，说明领导者还在", epoch, node(leader)).by("KAFKA-17641"),
        Refusal::OwnCandidate => says!("自己也是{}，已在 {} 投票给自己", CANDIDATE, epoch).by("Raft §5.2"),
        Refusal::Leads => says!("自己正领导 {}", epoch).by("KIP-595"),
        Refusal::HasResigned => says!("自己领导过 {}", epoch).by("KIP-595"),
        Refusal::OldEpoch => says!("请求的 epoch 已过，现在是 {}", epoch).by("KIP-595 · Raft §5.1"),
        Refusal::NotMeant => says!("请求是给另一个投票者的").by("KIP-853"),
        Refusal::Invalid => says!("请求自相矛盾").by("KIP-595"),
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
        Note::VotedAgain { to, before, epoch: number } => {
            super::voted_again(me, to, before, epoch(number)).by("KIP-595")
        }
        Note::Granted { to, epoch: number, pre_vote: true, theirs, .. } => says!(
            "{} 愿意在 epoch {} 之后投票给{}：对方的{}（{}）至少和自己的一样完整。这不是承诺。",
            me,
            number,
            node(to),
            LOG,
            log(theirs)
        )
        .by("KIP-996"),
        Note::Granted { to, epoch: number, theirs, .. } => says!(
            "{} 把{}投给{}：自己在 {} 没投过别人，对方的{}（{}）也至少和自己的一样完整。",
            me,
            VOTE,
            node(to),
            epoch(number),
            LOG,
            log(theirs)
        )
        .by("KIP-595 · Raft §5.4.1"),
        Note::Refused { to, epoch, pre_vote, why, theirs, ours } => {
            says!("{} 拒绝{} 的{}：{}。", me, node(to), request(pre_vote), refusal(why, theirs, ours, epoch))
        }
        Note::Counted { from, granted, pre_vote, have, need } => says!(
            "{} 的{}得到{} 的“{}”：需要 {} 票，已有 {} 票。",
            me,
            request(pre_vote),
            node(from),
            if granted { "同意" } else { "拒绝" },
            need,
            have
        )
        .by(if pre_vote { "KIP-996" } else { "KIP-595 · Raft §5.4.1" }),
        Note::Lost { epoch: number } => {
            says!("{}拒绝了{}：它在 {} 已无法当选，等待{}到期。", MAJORITY, me, epoch(number), PATIENCE)
                .by("KAFKA-18345")
        }
        Note::LateAnswer { from } => says!("{} 已用不上{} 的这个答复，不予理会。", me, node(from)).by("KAFKA-10842"),
        Note::OldAnswer { from, epoch: number } => {
            says!("{} 的答复来自已结束的 {}，{} 不予理会。", node(from), epoch(number), me)
        }
        Note::Fenced { from, epoch: number } => {
            says!("{} 拒绝{} 的请求：它的 {} 已经结束。", me, node(from), epoch(number)).by("KIP-595 · Raft §5.1")
        }
        Note::NotLeader { from, .. } if from == id => {
            crate::tr!(in &super::Chinese, "note-fetch-to-self", node = me).by("KIP-595")
        }
        Note::NotLeader { from, leader: Some(leader) } => {
            says!("{} 从{} 得知（或告诉它）：{}是{}。", me, node(from), LEADER, node(leader))
        }
        Note::NotLeader { from, leader: None } => {
            says!("{} 和{} 之间的请求以 NOT_LEADER_OR_FOLLOWER 失败：接收方不知道谁是{}。", me, node(from), LEADER)
        }
        Note::Served { to, offset: from, records: count } => says!(
            "{} 把 {} 起的 {}发给{}；这次拉取说明对方已有之前的全部记录。",
            me,
            offset(from),
            records(count.into()),
            node(to)
        ),
        Note::Parked { from, offset } => says!(
            "{} 已有 offset {} 之前的全部记录。{} 没有新记录，先留着这次拉取，有了再答复。",
            node(from),
            offset,
            me
        ),
        Note::ToldDiverging { to, epoch: number, end_offset } => says!(
            "{} 的{}与{} 的不同：后者的 {} 止于 {}。得知后，{} 会截短自己的日志。",
            node(to),
            LOG,
            me,
            epoch(number),
            end_offset,
            node(to)
        ),
        Note::WaitOver { to } => says!("没有及时等到新记录；{} 对{} 的拉取给出空答复。", me, node(to)),
        Note::Appended { count, end_offset } => {
            says!("{} 追加拉取到的 {}；{}现在止于 {}。", me, records(count.into()), LOG, end_offset)
        }
        Note::Truncated { end_offset } => {
            says!("{} 把{}截短到 offset {}，到那里为止与领导者的一致，再从那里继续拉取。", me, LOG, end_offset)
                .by("KIP-595 · Raft §5.3")
        }
        Note::UpToDate { end_offset } => {
            says!("{} 得知自己什么都不缺：{}和领导者的一样，止于 {}。", me, LOG, end_offset)
        }
        Note::LeaderChangeAppended { offset: at } => {
            says!("{} 在 {} 追加一条 LeaderChange 记录：{}有了它，才能提交。", me, offset(at), MAJORITY)
                .by("KIP-595 · Raft §5.4.2")
        }
        Note::HighWatermark { to } => {
            says!("{} 的{}移到 {}：{}已有之前的全部记录，所以它们{}。", me, HIGH_WATERMARK, to, MAJORITY, COMMITTED)
                .by("KIP-595 · Raft §5.3")
        }
        Note::HighWatermarkWaits { majority, epoch_start } => says!(
            "{}已有 offset {} 之前的全部记录，但{} 从 {} 起才领导，只能连同本 epoch 的记录一起提交。",
            MAJORITY,
            majority,
            me,
            offset(epoch_start)
        )
        .by("KAFKA-12619 · Raft §5.4.2"),
        Note::FellBack { from, before, now } => says!(
            "{} 又从 offset {} 开始拉取，而它本来已有 {} 之前的全部记录：它丢了一部分日志。",
            node(from),
            now,
            before
        ),
        Note::HighWatermarkStays { at, have, need } => {
            says!("{} 的{}停在 {}：需要 {} 个投票者超过那里，已有 {} 个。", me, HIGH_WATERMARK, at, need, have)
                .by("KIP-595 · Raft §5.3")
        }
        Note::RequestTimedOut { peer } => says!("{} 没有及时答复{}，后者可以再问。", node(peer), me),
        Note::BackoffOver { peer } => says!("{} 可以再问{} 了。", me, node(peer)),
        Note::BeginQuorumRound { told: 0 } => {
            says!("所有投票者最近都从{} 拉取过：不必再告诉谁它在领导。", me)
        }
        Note::BeginQuorumRound { told } => {
            says!("{} 告诉 {} 个最近没来拉取的投票者：自己是领导者。", me, told)
        }
        Note::HeardLeader { leader, epoch: number } => {
            says!("{} 再次得知{} 领导 {}。", me, node(leader), epoch(number))
        }
        Note::Acknowledged { by } => says!("{} 已收到{} 的通知。", node(by), me),
        Note::AppendTaken { offset: last, count } => says!(
            "{} 收下客户端的 {}，直到 {}；稍等片刻，好与更多记录凑成一批。",
            me,
            records(count.into()),
            offset(last)
        ),
        Note::Drained { count, end_offset } => says!(
            "{} 写入客户端追加的 {}：end offset 是 {}。{}拉取之后就算提交。",
            me,
            records(count.into()),
            end_offset,
            MAJORITY
        ),
        Note::VotersChanged { added, removed } => {
            let (who, does) = if added.is_empty() { (removed, "失去投票权") } else { (added, "获得投票权") };
            says!("{} 的{}写明：{} {}。无论是否已提交，立刻生效。", me, LOG, nodes(who), does).by("KIP-853")
        }
        Note::ChangeRefused { why } => says!("{} 不变更投票者：{}。", me, super::events::change(why)).by("KIP-853"),
        Note::ChangeUncommitted { .. } => {
            crate::tr!(in &super::Chinese, "note-change-uncommitted", node = me).by("KIP-853")
        }
        Note::ChangeCommitted { voter } => {
            says!("新投票者的{}已有这条记录：{} 要求对{} 做的变更已完成。", MAJORITY, me, node(voter)).by("KIP-853")
        }
        Note::ChangeAnswered { is_done: true, .. } => says!("领导者已完成{} 的请求。", me).by("KIP-853"),
        Note::ChangeAnswered { .. } => says!("领导者现在无法满足{} 的请求；它会再问。", me).by("KIP-853"),
        Note::SnapshotTaken { end_offset, log_start } => {
            says!("{} 为 {} 之前的全部记录写下快照；{}现在从 {} 开始。", me, offset(end_offset), LOG, offset(log_start))
                .by("KIP-630")
        }
        Note::SnapshotNeeded { end_offset } => {
            says!("领导者已没有{} 缺的记录。它改为拉取 {} 之前全部记录的快照。", me, offset(end_offset)).by("KIP-630")
        }
        Note::ToldSnapshot { to, end_offset } => {
            says!("{} 已没有{} 缺的记录，让它改取 {} 之前全部记录的快照。", me, node(to), offset(end_offset))
                .by("KIP-630")
        }
        Note::SnapshotServed { to, end_offset } => {
            says!("{} 发给{} 一段快照，它涵盖 {} 之前的全部记录。", me, node(to), offset(end_offset)).by("KIP-630")
        }
        Note::SnapshotPiece { have, size } => {
            says!("快照共 {} 条记录，{} 已有 {} 条，继续索取。", size, me, have).by("KIP-630")
        }
        Note::SnapshotGone => says!("领导者已换成新的快照；{} 重新请求。", me).by("KIP-630"),
        Note::SnapshotLoaded { end_offset } => {
            says!("{} 已有完整的快照。{}从 {} 重新开始，它从那里继续拉取。", me, LOG, offset(end_offset)).by("KIP-630")
        }
        Note::Told { leader: Some(leader), epoch: number } => {
            says!("{} 的状态机得知{} 领导 {}。", me, node(leader), epoch(number)).by("KAFKA-17333")
        }
        Note::Told { leader: None, epoch: number } => {
            says!("{} 的状态机得知 {} 没有领导者。", me, epoch(number)).by("KAFKA-17333")
        }
        Note::ResignAsked { epoch: number, current } if number < current => {
            says!("对{} 来说，{} 已经结束，现在是 {}：无需卸任。", me, epoch(number), epoch(current))
        }
        Note::ResignAsked { epoch: number, .. } => says!("{} 将从 {} 卸任。", me, epoch(number)),
        Note::ShutdownAsked { timeout_ms } => {
            says!("{} 有 {} ms 用来收尾：一有别的节点领导，它就停止。", me, timeout_ms)
        }
        Note::ShutdownEnded { ended: Ended::TimedOut, .. } => says!("{} 停止：正常关闭的时限已到。", me),
        Note::ShutdownEnded { leader: Some(leader), .. } if leader != id => {
            says!("{} 停止：已有{} 领导，不再需要它。", me, node(leader))
        }
        Note::ShutdownEnded { .. } => says!("{} 停止：没有别的节点可以领导。", me),
        Note::SuccessorWait { leader, wait_ms: 0 } => {
            says!("{} 卸任，首选{} 接任：它可以立刻争取{}。", node(leader), me, VOTE)
        }
        Note::SuccessorWait { leader, wait_ms } => {
            says!("{} 卸任；{} 让更合适的继任者先来，等待 {} ms。", node(leader), me, wait_ms)
        }
    };
    // A sentence without a reference of its own gets the first proposal for KRaft.
    if said.reference.is_empty() { said.by("KIP-595") } else { said }
}

/// The words on a message that flies over the stage.
pub(super) const fn short(summary: &MessageSummary<MessageKind>) -> &'static str {
    match (summary.kind, summary.verdict) {
        (MessageKind::PreVote, _) => "会投我吗？",
        (MessageKind::Vote, _) => "请投我",
        (MessageKind::VoteAnswer, Verdict::Granted) => "同意",
        (MessageKind::VoteAnswer, _) => "拒绝",
        (MessageKind::BeginQuorumEpoch, _) => "我是领导者",
        (MessageKind::EndQuorumEpoch, _) => "我卸任",
        (MessageKind::Fetch, _) => "有新的吗？",
        (MessageKind::FetchAnswer, Verdict::Refused) => "接不上",
        (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer, _) => "",
        (MessageKind::FetchAnswer, _) => "",
        (MessageKind::FetchSnapshot, _) => "快照？",
        (MessageKind::FetchSnapshotAnswer, Verdict::Refused) => "没有了",
        (MessageKind::FetchSnapshotAnswer, _) => "快照",
        (MessageKind::ChangeVoters(ChangeKind::Add), _) => "让我投票",
        (MessageKind::ChangeVoters(_), _) => "我有变化",
        (MessageKind::ChangeVotersAnswer(_), Verdict::Refused) => "现在不行",
        (MessageKind::ChangeVotersAnswer(_), _) => "完成",
        (MessageKind::ApiVersions, _) => "你支持吗？",
        (MessageKind::ApiVersionsAnswer, _) => "支持",
        (MessageKind::Client, verdict) => super::client_short(verdict),
    }
}
