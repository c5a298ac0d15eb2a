//! Simplified Chinese: the rules of KRaft.

use crate::raft::kraft::{Cause, Note, Refusal};

/// The rule behind a note.
pub(in crate::text::zh) const fn rule(note: &Note) -> &'static str {
    match note {
        Note::Became { cause, .. } => of_cause(*cause),
        Note::Refused { why: Refusal::LogBehind, .. } | Note::Granted { .. } => {
            "只有对方的日志至少和自己的一样完整，才投票给它：先比最后的 epoch，再比 end offset。投票者在一个 epoch 只投一票；已知该 epoch 的领导者时，一票也不投。"
        }
        Note::Refused { why: Refusal::Fetched(_), .. } => {
            "从领导者拉取过的跟随者，在 Fetch 超时到期前拒绝一切 PreVote。这样，单个收不到领导者消息的节点不会终结正常工作的 epoch。"
        }
        Note::Refused {
            why:
                Refusal::VotedFor(_)
                | Refusal::KnowsLeader(_)
                | Refusal::OwnCandidate
                | Refusal::Leads
                | Refusal::HasResigned
                | Refusal::OldEpoch
                | Refusal::Invalid
                | Refusal::NotMeant,
            ..
        }
        | Note::VotedAgain { .. } => {
            "投票者在一个 epoch 最多投一票，候选人已把它投给自己。投票者先把选票写入磁盘再答复，所以重启也不会反悔。"
        }
        Note::Counted { .. } | Note::Lost { .. } => {
            "得到全部投票者中多数派的同意（含自己）就当选；拒绝者多到凑不出多数派，就落选。"
        }
        Note::LateAnswer { .. } | Note::OldAnswer { .. } => {
            "答复靠 correlation id 与请求对应。来得太晚或来自旧 epoch 的答复不起作用。"
        }
        Note::Fenced { .. } => "旧 epoch 的请求会被拒绝，答复里带着新的 epoch：发送者随之进入新 epoch。",
        Note::NotLeader { .. } => "只有领导者处理拉取和追加。其他节点只说出自己所知的领导者，请求者再去找它。",
        Note::Served { .. } | Note::Parked { .. } | Note::WaitOver { .. } | Note::UpToDate { .. } => {
            "有内容可答时，领导者立刻答复拉取；否则先留着，直到有内容或等到最长时限。从某个 offset 开始拉取，就等于告诉领导者：之前的都已存好。"
        }
        Note::ToldDiverging { .. } | Note::Truncated { .. } => {
            "拉取时，跟随者报出自己日志最后的 epoch 和 offset。若领导者的日志在那里不同，就说明自己的日志中该 epoch 止于何处；跟随者把日志截短到那里，再次拉取。"
        }
        Note::Appended { .. } | Note::FellBack { .. } => "跟随者按顺序复制领导者的记录，并用下一次拉取来确认。",
        Note::LeaderChangeAppended { .. } | Note::HighWatermarkWaits { .. } => {
            "领导者以一条自己的记录开始 epoch，在多数派拥有它之前什么都不提交；之前的全部记录随它一起提交。"
        }
        Note::HighWatermark { .. } | Note::HighWatermarkStays { .. } => {
            "高水位是多数派已达到的最大 offset，并且要越过领导者在本 epoch 的第一条记录。低于它的记录绝不会丢失。"
        }
        Note::RequestTimedOut { .. } | Note::BackoffOver { .. } => {
            "对每个节点，同一时间只有一个请求在途。没有及时得到答复就放弃，稍停之后再问。"
        }
        Note::BeginQuorumRound { .. } | Note::HeardLeader { .. } | Note::Acknowledged { .. } => {
            "新领导者告诉每个投票者自己在领导，一再重复，直到对方答复。"
        }
        Note::SuccessorWait { .. }
        | Note::ResignAsked { .. }
        | Note::ShutdownAsked { .. }
        | Note::ShutdownEnded { .. } => {
            "要离开的领导者先卸任，并列出继任者，日志最完整的排在最前。第一个立刻参选，其余的依次等待。"
        }
        Note::VotersChanged { .. }
        | Note::ChangeRefused { .. }
        | Note::ChangeUncommitted { .. }
        | Note::ChangeCommitted { .. }
        | Note::ChangeAnswered { .. } => {
            "谁能投票写在日志里。节点以自己最新的这种记录为准，无论是否已提交；领导者一次只变更一个投票者：所以变更前后的两个多数派总有共同的节点。"
        }
        Note::SnapshotTaken { .. }
        | Note::SnapshotNeeded { .. }
        | Note::ToldSnapshot { .. }
        | Note::SnapshotServed { .. }
        | Note::SnapshotPiece { .. }
        | Note::SnapshotGone
        | Note::SnapshotLoaded { .. } => {
            "快照保存其末尾之前已提交记录的结果，这些记录便不必保留。缺这些记录的跟随者改为分段拉取快照，再从快照末尾继续拉取。"
        }
        Note::AppendTaken { .. } | Note::Drained { .. } => "客户端的记录先攒一小会儿，再作为一批写入，由跟随者拉取。",
        Note::Told { .. } => "状态机会得知谁在领导；记录提交后才交给它。",
    }
}

const fn of_cause(cause: Cause) -> &'static str {
    match cause {
        Cause::ElectionTimeout | Cause::FetchTimeout | Cause::NoPreVote => {
            "投票者在整个超时内没有领导者的消息，就会参选。有了 PreVote，它先作为 prospective 询问自己能否当选，多数派同意才提高 epoch。"
        }
        Cause::Removed => {
            "把自己移出投票者的领导者会继续领导，直到其余投票者的多数派拥有这条记录（不算自己），然后卸任。"
        }
        Cause::NamedSuccessor | Cause::ResignAsked | Cause::ShuttingDown => {
            "卸任的领导者会列出继任者，日志最完整的排在最前。第一个立刻参选，其余的依次等待。"
        }
        Cause::HigherEpoch => {
            "epoch 只增不减。遇到更高的 epoch，就进入它，忘掉旧 epoch 的领导者和选票，并放弃在那里的角色。"
        }
        Cause::LeaderNamed => "一个 epoch 最多一个领导者。谁从该 epoch 的请求或答复中得知它是谁，就跟随它。",
        Cause::MajorityRefused => {
            "拒绝者多到凑不出多数派，就落选。prospective 随即退回等待；它的 epoch 没有提高，所以没有打扰任何节点。"
        }
        Cause::MajorityGranted => {
            "得到多数派后，prospective 提高 epoch，成为候选人；候选人则成为领导者。任意两个多数派总有共同的投票者，而每个投票者只投一票：所以一个 epoch 最多一个领导者。"
        }
        Cause::QuorumLost => {
            "若多数派在一个半 Fetch 超时内都没来拉取，领导者就卸任：它可能被隔离了，不该让客户端干等。"
        }
        Cause::Restart => {
            "epoch、领导者和选票总是先写入磁盘，再据此行动，所以重启的节点不会食言。领导过某个 epoch 的节点，重启后不再领导它。"
        }
        Cause::OnlyVoter => "只有一个投票者的集群，立刻就有多数派。",
    }
}
