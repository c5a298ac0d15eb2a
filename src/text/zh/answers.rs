//! Simplified Chinese: answers to questions about a moment, the safety properties, and the technical words.

use super::{COMMITTED, Chinese, LEADER, MAJORITY, VOTE, entry, node, nodes, note, place};
use crate::explain::{Because, Question};
use crate::says;
use crate::sim::{Property, Violation};
use crate::text::{Answers, Art, Part, Phrases, Sentence, Thing, Words};

impl Answers for Chinese {
    fn because(&self, words: &Words, question: Question, because: &Because) -> Sentence {
        let offset = match question {
            Question::WhyNotCommitted { offset } => offset,
            Question::WhyNotElected { .. } | Question::WhyNobodyElected | Question::WhyRefused { .. } => 0,
        };
        let (this, epoch) = (entry(words, offset), within(words.epoch));
        let is_pull = words.pulls;
        let by_counting = if is_pull { "KIP-595 · Raft §5.3" } else { "Raft §5.3" };
        match *because {
            Because::IsCommitted { holders } => {
                says!("{} {}；{} 有它。", this, COMMITTED, nodes(holders)).by(words.source)
            }
            Because::NoSuchEntry => says!("运行中的节点都没有{}。", this),
            Because::NoLeader { holders } => {
                says!("{} 在{} 上，但没有节点领导，而只有{}能提交。", this, nodes(holders), LEADER).by(words.source)
            }
            Because::NotInTheLeadersLog { leader } => says!(
                "{}（{}）没有{}；有它的节点{}时可能把它截掉。",
                LEADER,
                node(leader),
                this,
                if is_pull { "拉取" } else { "收到领导者消息" }
            )
            .by(by_counting),
            Because::WasCommitted { leader, epoch_start } => says!(
                "{} 早已提交，不会丢。{} 还不知道：{} 起由它领导，等自己{}里有{}提交才会知道。",
                this,
                node(leader),
                place(words, epoch_start),
                epoch,
                words.entry
            )
            .by(if is_pull { "KAFKA-12619 · Raft §5.4.2" } else { "Raft §5.4.2" }),
            Because::OfAnOlderEpoch { leader, epoch_start } => says!(
                "{}已有{}，但那是旧{}的{}：{} 起由{} 领导，它只能把旧{}和自己{}的{}一起提交。旧{}仍可能被后来的领导者覆盖。",
                MAJORITY,
                this,
                epoch.clone(),
                words.entry,
                place(words, epoch_start),
                node(leader),
                words.entry,
                epoch,
                words.entry,
                words.entry
            )
            .by(if is_pull { "KAFKA-12619 · Raft §5.4.2" } else { "Raft §5.4.2 · figure 8" }),
            Because::TooFewHaveIt { told, need } => says!(
                "提交{} 需要 {} 个投票者有它。{}只知道{} 有：{}。",
                this,
                need,
                LEADER,
                nodes(told),
                if is_pull {
                    "跟随者从哪个 offset 拉取，就说明它到了哪里"
                } else {
                    "它从跟随者的答复得知进度，记为 matchIndex"
                }
            )
            .by(by_counting),
            Because::Leads => says!("它已经在领导。"),
            Because::IsPaused => says!("它已暂停，什么也不做。"),
            Because::Standings { .. } => standings(because),
            Because::IsDown => says!("它没有运行。"),
            Because::IsObserver => {
                says!("它没有{}；只有投票者能参选。", VOTE).by(if is_pull { "KIP-595" } else { "D §4.2.2" })
            }
            Because::TooFewInReach { reach, need } => {
                says!("需要 {} 张{}，而彼此连得通的只有{}。", need, VOTE, nodes(reach)).by("Raft §5.2")
            }
            Because::LogBehind { ahead, rest, need } => says!(
                "需要 {} 张{}。{} 的日志比它的新，会拒绝；只有{} 会同意。",
                need,
                VOTE,
                nodes(ahead),
                nodes(rest)
            )
            .by("Raft §5.4.1"),
            Because::OthersFollow { refusing, leader } => says!(
                "{} 会拒绝它参选：刚收到过{} 的消息。",
                nodes(refusing),
                node(leader)
            )
            .by(if is_pull { "KIP-996 · KAFKA-17641" } else { "D §9.6" }),
            Because::VotesAreGone { gone, need } => says!(
                "这个{}里不行：需要 {} 票，而{} 已投给别人。下个{}里它可能获胜。",
                epoch.clone(),
                need,
                nodes(gone),
                epoch
            )
            .by("Raft §5.2"),
            Because::Refused { by, note: why } => note(by, &why),
            Because::DisksReplaced { wiped, need } => Phrases(self, words).disks_replaced(wiped, need),
            Because::LeaseActive { refusing } => Phrases(self, words).about("answer-lease-active", refusing).by("D §4.2.3"),
            Because::TooSlow { round_trip_us, timeout_us } => Phrases(self, words).too_slow(round_trip_us, timeout_us),
            Because::Unknown => crate::tr!(in self, "answer-unknown"),
            Because::NotRefused => says!("它没有被拒绝。"),
            Because::Forgotten => says!("那太久以前了：回到那一刻再问。"),
            Because::Nothing => says!("只要它最先超时，且选票及时到达，它就能当选。"),
        }
    }

    fn property(&self, words: &Words, property: Property) -> (&'static str, String) {
        let (epoch, place, committed) = (within(words.epoch), within(words.place), within(words.committed.0));
        let entry = words.entry;
        match property {
            Property::ElectionSafety => ("选举安全（Election Safety）", format!("每个{epoch}最多有一个领导者。")),
            Property::LeaderAppendOnly => {
                ("领导者只追加（Leader Append-Only）", format!("领导者从不删除或覆盖自己日志里的{entry}。"))
            }
            Property::LogMatching => (
                "日志匹配（Log Matching）",
                format!("两份日志若在同一{place}处的{epoch}相同，到那里为止的{entry}就都相同。"),
            ),
            Property::LeaderCompleteness => {
                ("领导者完整（Leader Completeness）", format!("新领导者的日志里有每个已提交的{entry}。"))
            }
            Property::StateMachineSafety => {
                ("状态机安全（State Machine Safety）", format!("没有两个节点在同一{place}处提交不同的{entry}。"))
            }
            Property::MonotonicEpoch => ("不走回头路", format!("节点的{epoch}从不变小。")),
            Property::MonotonicCommit => ("提交不收回", format!("运行中节点的{committed}从不变小。")),
            Property::HighWatermarkOnMajority => {
                ("提交须过半", format!("领导者的{committed}所到之处，过半投票者也已到达。"))
            }
            Property::LeaderHighWatermark => ("领导者不后退", format!("领导者的{committed}从不低于前任到过的位置。")),
            Property::LinearizableReads => {
                ("线性一致读（Linearizable Reads）", "别人此前得知的，读取时都能看到：不会读回旧值。".to_owned())
            }
            Property::ExactlyOnce => {
                ("恰好一次（Exactly Once）", "客户端编了号的命令，不管发送多少次，最多改变状态机一次。".to_owned())
            }
        }
    }

    fn art(&self, words: &Words, art: Art) -> (&'static str, String) {
        let Words { entry, place, first, pulls, .. } = *words;
        let epoch = within(words.epoch);
        // The page shows only the meaning, so the word and its English stand there.
        let told = |name: &'static str, english: &str, meaning: &str| (name, format!("{name}{english}：{meaning}"));
        match art {
            Art::Node => told("节点", "（node）", "集群的一员。各有自己的日志，也各自会出故障。"),
            Art::Leader => told("领导者", "（leader）", "唯一接受写入的节点。其他节点复制它的日志。"),
            Art::Follower => told("跟随者", "（follower）", "复制领导者的日志，并等待它的消息的节点。"),
            Art::Candidate => told("候选人", "（candidate）", "想当领导者、正在向其他节点拉票的节点。"),
            Art::Log => told("日志", "（log）", "节点按顺序写下的内容。所有日志最终应当相同。"),
            Art::Majority => told(
                "多数派",
                "（majority）",
                "超过半数的投票者。任意两个多数派都有共同的节点，所以同一件事不会决定两次。",
            ),
            Art::Patience => told(
                "选举超时",
                "（election timeout）",
                "节点听不到领导者时，等多久就自己拉票。时长是随机的，所以多半有一个节点最先。",
            ),
            Art::Committed => told("已提交", "（committed）", "多数派都有它，很安全：以后谁领导都会有它，所以不会丢。"),
            Art::Vote => {
                told("选票", "（vote）", &format!("节点在每个{epoch}里只投一票，而且只投给日志不比自己旧的节点。"))
            }
            Art::Term => told(
                words.epoch,
                if pulls { "" } else { "（term）" },
                &format!("选举的编号。只增不减，每个{epoch}最多有一个节点领导。"),
            ),
            Art::Entry => told(
                entry,
                if pulls { "（record）" } else { "（entry）" },
                &format!("日志里的一行：客户端要写什么，以及领导者在哪个{epoch}里接下了它。"),
            ),
            Art::Offset => {
                told(place, if pulls { "" } else { "（index）" }, &format!("{entry}在日志里的位置，从 {first} 开始。"))
            }
            Art::HighWatermark => told("高水位", "（high watermark）", &format!("日志里的{entry}到这里为止都已提交。")),
        }
    }

    fn with_arts(&self, words: &Words, before: &[&str], text: &str) -> Sentence {
        // No form is a part of another one, and none begins as another one ends: found places never overlap.
        let forms: [(Art, &[&str]); 10] = [
            (Art::Leader, &["领导者"]),
            (Art::Follower, &["跟随者"]),
            (Art::Candidate, &["候选人"]),
            (Art::Term, &[words.epoch]),
            (Art::Vote, &["选票", "投票"]),
            (Art::Log, &["日志"]),
            (Art::Entry, &[words.entry]),
            (Art::Committed, &["已提交"]),
            (Art::Majority, &["多数派", "过半"]),
            (Art::Patience, &["选举超时", "耐心"]),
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
        let with = violation.other.map_or_else(Sentence::default, |other| says!("、{}", node(other)));
        let at = violation.offset.map_or_else(Sentence::default, |offset| says!("，{}", entry(words, offset)));
        says!(
            "{}在事件 {} 被打破：{}{}，{}{}。它的意思是：{}",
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

/// A word of the protocol between Chinese ones: a Latin word has spaces around it.
fn within(word: &str) -> String {
    if word.is_ascii() { format!(" {word} ") } else { word.to_owned() }
}

/// Says which voters lead, which could be elected, and what prevents the others.
fn standings(because: &Because) -> Sentence {
    let Because::Standings { leading, free, stopped, apart, behind, refused, need } = *because else {
        return Sentence::default();
    };
    let leads = if leading.is_empty() { Sentence::default() } else { says!("{} 在领导。", nodes(leading)) };
    let can = if free.is_empty() {
        let nobody = if leading.is_empty() { "没有节点" } else { "没有别的节点" };
        says!("{}能当选：需要 {} 张{}。", nobody, need, VOTE)
    } else {
        says!("需要 {} 张{}；{} 能当选，只差时间和消息。", need, VOTE, nodes(free))
    };
    let others = [
        (apart, "连得通的节点太少"),
        (behind, "会被拒绝，因为连得通的节点里，日志比它新的太多"),
        (refused, "会被拒绝，因为别的节点知道领导者还在"),
        (stopped, "没有运行，或已暂停"),
    ];
    let others = others.into_iter().filter(|(set, _)| !set.is_empty());
    let others = others.map(|(set, why)| says!("{}：{}。", nodes(set), why));
    super::joined([leads, can].into_iter().chain(others)).by("Raft §5.2 · §5.4.1")
}

/// Finds the first place where a text has `word`, but not as a part of 投票者.
fn word(text: &str, word: &str) -> Option<usize> {
    text.match_indices(word).map(|(at, _)| at).find(|at| !text[at + word.len()..].starts_with('者'))
}
