//! Classifies the words in [pasted logs](super), in English and Chinese. A word is looked up among the keywords, such
//! as "leader" or "commitIndex", or else classified by its shape, such as `S1` or `T3`.

use super::answers::Meaning;
use crate::setup::table::{Column, Role};
use std::collections::BTreeMap;
use std::sync::LazyLock;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    /// "node", "server"
    Node,
    /// "name", "id"
    Id,
    Log,
    Index,
    /// The term of a node or of an entry.
    Term,
    /// The name of a variable.
    Key(Meaning),
    Command,
    /// "snapshot", which stands for entries whose terms are unknown.
    Snapshot,
    /// "role", "state"
    State,
    Role(Role),
    /// "old" or "not", before a role that the node does not have.
    Negation,
    /// A word that changes nothing, such as "the".
    Filler,
    /// "empty", "none", `[]`
    Empty,
    /// The first word of a caption, such as "Figure".
    Caption,
    /// An entry that is written as its term, such as `T3`.
    PrefixedTerm,
    /// An index that is written like `I3`.
    PrefixedIndex,
    /// A value that cannot be a term, such as `?` or `-1`.
    Invalid,
    /// Letters with digits, such as `S1`. It holds the first letter.
    Identifier(char),
    Letter(char),
    Other,
}

impl Word {
    /// If this word names a value, as in "term 3", the meaning of that value.
    pub const fn value_meaning(self) -> Option<Meaning> {
        match self {
            Self::Term => Some(Meaning::Variable(Column::Term)),
            Self::Index => Some(Meaning::Index),
            Self::Key(meaning) => Some(meaning),
            _ => None,
        }
    }

    /// The role that this word can stand for. The caller decides whether a letter is an abbreviation, as in `S1 (L)`.
    pub const fn role(self) -> Option<Role> {
        match self {
            Self::Role(role) => Some(role),
            Self::Letter('l') => Some(Role::Leader),
            Self::Letter('f') => Some(Role::Follower),
            Self::Letter('c') => Some(Role::Candidate),
            _ => None,
        }
    }
}

const fn variable(column: Column) -> Word {
    Word::Key(Meaning::Variable(column))
}

/// The spellings of each keyword, separated by spaces. Each is in lower case, without its own spaces, hyphens or
/// underscores.
const KEYWORDS: &[(Word, &str)] = &[
    (
        Word::Node,
        "node nodes server servers replica replicas peer machine host broker process member \
         节点 结点 服务器 副本",
    ),
    (Word::Id, "name id nodeid serverid 名称 编号"),
    (Word::Log, "log logs entry entries terms epochs logentries logterms 日志 条目 日志条目"),
    (
        Word::Index,
        "index indexes indices idx logindex offset offsets slot position pos \
         索引 日志索引 下标 位置 偏移量 序号",
    ),
    (Word::Term, "term epoch 任期 任期号 纪元"),
    (variable(Column::Term), "currentterm curterm currterm leaderepoch currentepoch 当前任期"),
    (variable(Column::Vote), "votedfor votefor voted vote votedid 投票 投票给 投给"),
    (variable(Column::Commit), "commitindex commitidx commit committedindex 提交索引 已提交索引"),
    (variable(Column::Next), "nextindex nextidx"),
    (variable(Column::Match), "matchindex matchidx"),
    (variable(Column::Timeout), "timeout electiontimeout 超时 选举超时"),
    (variable(Column::Side), "partition 分区"),
    (Word::Key(Meaning::HighWatermark), "highwatermark hwm hw 高水位"),
    (
        Word::Key(Meaning::Length),
        "lastindex lastidx lastlogindex length len loglength loglen logsize logendoffset 长度 日志长度 最后索引",
    ),
    (Word::Key(Meaning::LastTerm), "lastterm lastlogterm lastepoch 最后任期"),
    // The state table has no column for these. They are recognised so that their values are not taken for entries.
    (Word::Key(Meaning::Unused), "lastapplied applied committed 已提交"),
    (Word::Command, "command commands cmd cmds value values op data 命令 指令"),
    (Word::Snapshot, "snapshot snap 快照"),
    (Word::State, "role state status 角色 状态"),
    (Word::Role(Role::Leader), "leader 领导者 领导人 领导 主节点"),
    (Word::Role(Role::Follower), "follower 跟随者 追随者 从节点"),
    (Word::Role(Role::Candidate), "candidate 候选人 候选者"),
    (Word::Role(Role::Crashed), "crashed down dead offline failed stopped 崩溃 宕机 故障 离线"),
    (Word::Role(Role::Spare), "spare learner observer nonvoter 备用 学习者 观察者"),
    (Word::Negation, "old former previous ex stale deposed was not non no never 旧 前 前任 原 非 不是 未"),
    (
        Word::Filler,
        "the is has have of for in at and with per each by contains holds new current now \
         和 的 是 为 已 新 当前 现任",
    ),
    (Word::Empty, "empty emptylog noentries none null nil nan ø 空 无 空日志"),
    (
        Word::Caption,
        "figure fig table question exercise problem homework quiz exam example slide page lecture chapter section step \
         case scenario note hint answer total majority quorum 图 表 题 问题 习题 练习 例 第 注 答案",
    ),
];

/// The meaning of a keyword, whatever its case, spaces, hyphens and underscores.
pub fn keyword(text: &str) -> Option<Word> {
    static WORDS_BY_SPELLING: LazyLock<BTreeMap<&str, Word>> = LazyLock::new(|| {
        KEYWORDS.iter().flat_map(|&(word, spellings)| spellings.split(' ').map(move |text| (text, word))).collect()
    });
    let spelling: String =
        text.chars().filter(|character| !" -_".contains(*character)).flat_map(char::to_lowercase).collect();
    WORDS_BY_SPELLING.get(spelling.as_str()).copied()
}

/// The meaning of a word that is not a keyword.
pub fn classify_by_shape(text: &str) -> Word {
    let mut letters = text.chars();
    let first_letter = letters.next().unwrap_or_default().to_ascii_lowercase();
    match letters.as_str() {
        "" if first_letter.is_ascii() => Word::Letter(first_letter),
        rest if first_letter == 't' && rest.parse::<u32>().is_ok() => Word::PrefixedTerm,
        rest if first_letter == 'i' && rest.parse::<u32>().is_ok() => Word::PrefixedIndex,
        _ if text.contains(char::is_numeric) => Word::Identifier(first_letter),
        _ => Word::Other,
    }
}
