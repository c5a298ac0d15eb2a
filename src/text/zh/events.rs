//! Simplified Chinese: what happened in a step, and why.

use super::labels::{alarm, timer};
use super::{Chinese, LEADER, LOG, client, count, epoch, joined, node, note, place, who};
use crate::explain::{Explanation, Trigger};
use crate::raft::{AnyNote, AppendError, ChangeError, Fault, ReplicaId, RequestError, Theme};
use crate::says;
use crate::sim::{CLIENTS_MAX, CallNote, Command, CommandError, WAITING_MAX, Want};
use crate::text::{Events, Labels, Language, PageTexts, Part, Sentence, Thing, Words};

impl Events for Chinese {
    fn step(&self, words: &Words, explanation: &Explanation) -> Sentence {
        if let Some((id, why)) = explanation.fault {
            return self.fault(words, id, why);
        }
        let opening = match &explanation.trigger {
            Trigger::Began => {
                let buttons = self.page();
                return says!("还什么都没发生。按“{}”看下一个事件，或按“{}”。", buttons.step, buttons.play);
            }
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
            said = joined([said, says!("它的执行器此刻还有任务要运行。")]);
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
        match fault {
            Fault::ContradictoryLeader { epoch: number } => {
                says!("{} 停止：{} 冒出了两个领导者。", me, epoch(words, number))
            }
            Fault::TruncationBelowHighWatermark { offset, high_watermark } => {
                says!("{} 停止：{} = {}，却要它把日志截到 {}。", me, committed, high_watermark, offset)
            }
            Fault::RequestCalledInvalid => says!("{} 停止：它自己的请求被判为无效。", me),
            Fault::SnapshotMismatch => says!("{} 停止：收到的快照不是它要的那份。", me),
            Fault::HighWatermarkBack { from, to } => {
                says!("{} 停止：已提交的位置将会后退（{}：{} → {}）。", me, committed, from, to)
            }
            Fault::ExecutorFull => {
                says!("{} 停止：执行器放不下一个任务，而没有这个任务它就再也醒不来。", me)
            }
            Fault::TaskLoop => says!("{} 停止：同一时刻的任务太多，正确的运行不会这样。", me),
        }
    }

    fn cannot(&self, why: &CommandError) -> Sentence {
        match *why {
            CommandError::NoSuchReplica(id) => says!("没有{}", node(id)),
            CommandError::IsDown(id) => says!("{} 已经崩溃", node(id)),
            CommandError::IsUp(id) => says!("{} 正在运行", node(id)),
            CommandError::NoSuchEvent => says!("那个事件不会再发生"),
            CommandError::IsHeld => says!("那条消息被扣住了"),
            CommandError::IsNotHeld => says!("那条消息没有被扣住"),
            CommandError::CannotSwap => says!("只有两条在途的消息才能互换"),
            CommandError::IsPaused(id) => says!("{} 已暂停", node(id)),
            CommandError::IsNotPaused(id) => says!("{} 没有暂停", node(id)),
            CommandError::NoSuchClient => says!("没有这个客户端"),
            CommandError::TooManyClients => says!("已有 {} 个客户端，不能再多", CLIENTS_MAX),
            CommandError::ClientIsFull(number) => {
                says!("客户端 {} 已有 {} 个请求在等，不能再多", number, WAITING_MAX)
            }
            CommandError::NothingToSpace => says!("等着超时参选的节点不到两个"),
            CommandError::NotInThisProtocol => says!("这里只有论文版 Raft 有读取和会话"),
            CommandError::NothingToHeal => says!("没有什么要修复"),
            CommandError::HasCopy => says!("那条消息已有副本"),
            CommandError::WrongTime { at_us, now_us, next_us } => {
                says!("时钟不能设为 {} µs：现在是 {} µs，下一个事件在 {} µs", at_us, now_us, next_us)
            }
        }
    }

    fn too_many_branches(&self, most: usize) -> Sentence {
        says!("已有 {} 个分支，不能再多；请先删掉一个", most)
    }
}

/// The sentence for a step without any effect: it says only what caused the step.
fn alone(explanation: &Explanation) -> Sentence {
    match &explanation.trigger {
        Trigger::Delivery { from, to, number, summary, is_wasted } => {
            let what = Part::Thing(Thing::Message((*from, *to, *number, false)), Chinese.message(summary).into());
            let (from, to) = (who(*from), who(*to));
            if *is_wasted {
                says!("{} 发给{} 的“{}”丢了：对方没有运行。", from, to, what)
            } else if explanation.is_open {
                says!("{} 发给{} 的“{}”已到达，在执行器上等着。", from, to, what)
            } else {
                says!("{} 发给{} 的“{}”到达，没有引起什么。", from, to, what)
            }
        }
        Trigger::Timer { replica, timer: which } => says!("{}：{}。", node(*replica), timer(*which)),
        Trigger::Task { replica, kind } => {
            let what = kind.map_or_else(|| says!("一个任务在等着"), |kind| Chinese.task(kind));
            says!("{}：{}；没有引起什么。", node(*replica), what)
        }
        Trigger::Client { client: which, alarm: what } => says!("{}：{}。", client(*which), alarm(*what)),
        Trigger::Began | Trigger::Command(_) => Sentence::default(),
    }
}

/// Says what happened to a request of a client. `id` is the client or the node where it happened.
fn call(words: &Words, id: ReplicaId, note: CallNote) -> Sentence {
    let me = who(id);
    match note {
        CallNote::Asked { number, attempt: 0, to } => {
            says!("{} 把请求 {} 发给{}，以为它在领导。", me, number, node(to))
        }
        CallNote::Asked { number, attempt, to } => {
            says!("{} 把请求 {} 再发给{}（第 {} 次）。", me, number, node(to), u16::from(attempt) + 1)
        }
        CallNote::Taken { client: whose, number, offset } => {
            says!("{} 接下{} 的请求 {}（{}），等提交了再答复。", me, client(whose), number, place(words, offset))
        }
        CallNote::Declined { client: whose, number, leader: Some(leader) } => {
            says!("{} 不是领导者：不接{} 的请求 {}，让它去找{}。", me, client(whose), number, node(leader))
        }
        CallNote::Declined { client: whose, number, leader: None } => {
            says!("{} 不是领导者，也不知道谁是：不接{} 的请求 {}。", me, client(whose), number)
        }
        CallNote::Full { client: whose, number } => {
            says!("{} 放不下了，不接{} 的请求 {}。", me, client(whose), number)
        }
        CallNote::Committed { client: whose, number, offset } => {
            says!("{} 已提交：{} 告诉{}，请求 {} 完成了。", place(words, offset), me, client(whose), number)
        }
        CallNote::NoLonger { client: whose, number } => {
            says!("{} 不再领导：它告诉{}，不知道请求 {} 会怎样。", me, client(whose), number)
        }
        CallNote::Acknowledged { number, offset } => {
            says!("{} 得知请求 {} 已提交（{}）。", me, number, place(words, offset))
        }
        CallNote::Heard { want: Want::Register, value, .. } => {
            says!("{} 从现在起有了会话 {}：其中每条命令只执行一次。", me, value.unwrap_or(0))
        }
        CallNote::Heard { number, want: Want::Read, value: Some(value) } => {
            says!("{} 读到 {}：这是对请求 {} 的答复。", me, value, number)
        }
        CallNote::Heard { number, want: Want::Read, value: None } => {
            says!("{} 得知没有值：这是对请求 {} 的答复。", me, number)
        }
        CallNote::Heard { number, value, .. } => {
            says!("{} 得知请求 {} 完成了；现在的值是 {}。", me, number, value.unwrap_or(0))
        }
        CallNote::SessionEnded { number } => {
            says!("{} 的会话已结束。请求 {} 没有执行；它另开一个会话。", me, number)
        }
        CallNote::AcknowledgedLate { number, offset } => {
            says!("{} 早已放弃请求 {}，现在得知它已提交（{}）。", me, number, place(words, offset))
        }
        CallNote::Redirected { number, to } => says!("{} 得知该找{}，把请求 {} 发过去。", me, node(to), number),
        CallNote::BacksOff { number, to } => says!("{} 稍等一下，再把请求 {} 发给{}。", me, number, node(to)),
        CallNote::TimedOut { number, by } => {
            says!("{} 没有及时等到{} 对请求 {} 的答复：它也许接下了，也许没有。", me, node(by), number)
        }
        CallNote::GaveUp { number, is_unknown: true } => says!("{} 放弃请求 {}，不知道它结果如何。", me, number),
        CallNote::GaveUp { number, .. } => says!("{} 放弃请求 {}：没有节点接下它。", me, number),
        CallNote::Stale { number } => says!("{} 已经用不上对请求 {} 的答复。", me, number),
        CallNote::Skipped => {
            says!("{} 已有 {} 个请求在等，不再发新的：它要写的比集群接得下的多。", me, WAITING_MAX)
        }
    }
}

/// Says why a replica refused to change the voters.
pub(super) fn change(why: ChangeError) -> Sentence {
    match why {
        ChangeError::NotLeader => says!("只有{}能更改投票者", LEADER),
        ChangeError::ShuttingDown => says!("它正在关闭"),
        ChangeError::Invalid => says!("请求无效"),
        ChangeError::Busy => says!("投票者的另一次更改正在进行，一次只能有一个"),
        ChangeError::NothingCommitted => says!("它当选后还没有提交过什么；先让客户端写点东西"),
        ChangeError::LastNotCommitted => says!("投票者的上一次更改还没有提交"),
        ChangeError::Configured => says!("这个集群的投票者写在配置里，不在{}里", LOG),
        ChangeError::IsVoter => says!("那个节点已经是投票者"),
        ChangeError::NoSuchVoter => says!("那个节点不是投票者，或者是唯一的投票者"),
        ChangeError::Unreachable => says!("新投票者没有答复"),
        ChangeError::DoesNotFlush => crate::tr!(in &Chinese, "change-observer-does-not-flush"),
        ChangeError::Behind => says!("新投票者还没有追上{}", LOG),
        ChangeError::NotSupported => says!("不是每个投票者都说过支持 kraft.version 1"),
        ChangeError::TimedOut => says!("更改没有及时提交；它的记录还在，所以仍可能提交"),
    }
}

/// Says why a replica refused a request.
pub(super) fn refused(words: &Words, id: ReplicaId, why: RequestError) -> Sentence {
    let of = |number| epoch(words, number);
    let why = match why {
        RequestError::Append(AppendError::NotLeader { epoch }) => says!("不能追加：{} 不由它领导", of(epoch)),
        RequestError::Append(AppendError::Ahead { epoch }) => says!("不能追加：{} 它还没到", of(epoch)),
        RequestError::Append(AppendError::Nothing) => says!("不能追加：没有内容"),
        RequestError::Append(AppendError::TooLarge { count: given }) => {
            says!("不能追加：{}超出了一批的上限", count(words, given.into()))
        }
        RequestError::Append(AppendError::Full) => says!("不能追加：等着写盘的太多"),
        RequestError::NotLeader { epoch } => says!("不能辞任：{} 不由它领导", of(epoch)),
        RequestError::ResignAhead { epoch, current } => {
            says!("不能辞任：{} 它还没到，现在是 {}", of(epoch), current)
        }
        RequestError::NoSuchThing => says!("它的协议没有这种请求"),
        RequestError::Transferring { to } => says!("它正把领导权移交给{}，不接新请求", node(to)),
        RequestError::NotATarget => says!("只能移交给另一个投票者"),
        RequestError::NothingNew => says!("上次快照之后没有应用过新内容"),
        RequestError::Change(why) => change(why),
    };
    says!("{} 拒绝：{}。", node(id), why)
}
