//! Splits English and Chinese text into the terms that the search compares.
//!
//! English words are stemmed by a few suffix rules, and Chinese text is split into pairs of characters. A stemming crate
//! would add the tables of all its languages to the download.

use std::sync::LazyLock;

const STOP_WORDS: &str = " a an and are as at be by can could do does for from happen happens how i if in is it its may \
    mean means must my of on or raft should than that the their there this to versus vs what when which why will with \
    work would about also been did difference different doesn don explain get gets has have just me really s so t them then they too was we \
    were where whether whose you your ";
const CHINESE_STOP_WORDS: &str = "怎么处理 如何处理 怎么解决 如何解决 的作用 区别 需要 为什么 怎么办 怎么样 怎么 怎样 什么时候 有什么用 什么 哪些 一个 一条 一般 会不会 能不能 如何 是否 可以 的 了 吗 呢 就 还 是 会";

const KAFKA_WORDS: &str =
    "kafka kraft kip controller broker observer epoch fetch offset watermark 控制器 观察者 纪元 偏移量 水位";

/// Each line starts with the word that replaces the others.
const SYNONYMS: &str = "node server peer machine 节点 服务器
leader primary master 领导者 主节点 领导人
follower secondary 跟随者
candidate 候选人
crash die died dead dies kill fail failure 崩溃 宕机 故障
majority quorum half 多数派 过半
term epoch 任期 纪元
entry record 条目
log 日志
commit 提交
elect 选举
vote 投票 选票
partition netsplit 网络分区 分区
snapshot 快照
heartbeat 心跳
timeout 超时
persist persistent durable durability 持久化
sync fsync flush 刷盘
lose lost loss 丢失
overwrite overwritten 覆盖
random randomize randomness 随机
membership reconfiguration 成员变更
earlier previous prior older 之前 更早
reset clear
unavailable outage downtime
probability likely often 概率
receive 收到
repair fix inconsistency 修复";

fn stem(word: &str) -> &str {
    let suffixes = [
        "ations", "ation", "ating", "ated", "ates", "ate", "ions", "ion", "ment", "ies", "ied", "ing", "ed", "es", "s",
        "ly", "y", "e",
    ];
    let strip = |suffix: &&str| word.strip_suffix(suffix).filter(|stem| stem.len() >= 3 && !word.ends_with("ss"));
    let stem = suffixes.iter().find_map(strip).unwrap_or(word);
    // "committed" and "commit" must agree.
    match stem.as_bytes() {
        [.., before, last] if before == last && last.is_ascii_lowercase() => &stem[..stem.len() - 1],
        _ => stem,
    }
}

/// Each stemmed synonym with its replacement.
static REPLACEMENTS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let lines = SYNONYMS.lines().filter_map(|line| line.split_once(' '));
    lines.flat_map(|(word, others)| others.split(' ').map(move |other| (stem(other), word))).collect()
});

pub const fn is_chinese(letter: char) -> bool {
    matches!(letter, '\u{3400}'..='\u{9fff}')
}

/// The terms of a text, each with a space before and after it.
pub fn terms(text: &str) -> String {
    let mut text = text.to_lowercase();
    if text.contains(is_chinese) {
        let words = REPLACEMENTS.iter().copied().filter(|(word, _)| !word.is_ascii());
        for (word, replacement) in words.chain(CHINESE_STOP_WORDS.split(' ').map(|word| (word, ""))) {
            if text.contains(word) {
                text = text.replace(word, &format!(" {replacement} "));
            }
        }
    }
    let mut terms = String::from(" ");
    let letters: Vec<char> = text.chars().collect();
    let class = |letter: char| (is_chinese(letter), letter.is_alphanumeric());
    for run in letters.chunk_by(|&one, &next| class(one) == class(next)) {
        if is_chinese(run[0]) {
            run.windows(run.len().min(2)).for_each(|pair| terms.extend(pair.iter().chain(&[' '])));
        } else if run[0].is_alphanumeric() {
            let word: String = run.iter().collect();
            if !STOP_WORDS.contains(&format!(" {word} ")) {
                let word = stem(&word);
                terms += REPLACEMENTS.iter().find(|it| it.0 == word).map_or(word, |it| stem(it.1));
                terms.push(' ');
            }
        }
    }
    terms
}

/// Whether a text has a word that belongs to Kafka, and not to the paper.
pub fn names_kafka(text: &str) -> bool {
    let text = text.to_lowercase();
    let mut found = KAFKA_WORDS.split(' ').flat_map(|word| text.match_indices(word));
    found.any(|(at, _)| !text[..at].ends_with(|it: char| it.is_ascii_alphabetic()))
}

/// Whether two words differ by one missing, extra or wrong letter, or by two swapped ones.
pub fn is_typo(one: &str, other: &str) -> bool {
    let same = one.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count();
    match (&one.as_bytes()[same..], &other.as_bytes()[same..]) {
        _ if same == 0 => false,
        ([a, b, one @ ..], [c, d, other @ ..]) if (a, b, one) == (d, c, other) => true,
        (one, other) => one.get(1..) == Some(other) || other.get(1..) == Some(one) || one.get(1..) == other.get(1..),
    }
}

/// The sentences of a text. A full stop within "§5.2" ends none.
pub fn sentences(text: &str) -> Vec<&str> {
    let (mut all, mut start) = (Vec::new(), 0);
    for (at, mark) in text.match_indices(['.', '?', '!', '。', '？', '！', '\n']) {
        let rest = text[at + mark.len()..].trim_start_matches(['”', ')', '）']);
        if !matches!(mark, "." | "?" | "!") || rest.starts_with(' ') {
            let end = text.len() - rest.len();
            all.push(text[start..end].trim());
            start = end;
        }
    }
    all.push(text[start..].trim());
    all.retain(|it| !it.is_empty());
    all
}
