//! Splits English and Chinese text into the terms that the search compares.
//!
//! English words are stemmed by a few suffix rules, and Chinese text is split into pairs of characters. A stemming
//! crate would add the tables of all its languages to the download.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// The words that the search ignores. "Why" and "when" are not among them, because they tell questions about one
/// subject apart.
const STOP_WORDS: &str = "a an and are as at be by can could do does for from happen happens how i if in is it its may \
    mean means meaning must my of on or raft should than that the their there this to what which will with work works \
    would about also been did explain explained get gets has have just me really s so t them then they too \
    was we were where whether whose you your between define definition actually ok okay need needs needed purpose \
    algorithm protocol handle handled use used uses using into some something anything right away deal ever still \
    always now please thing things so but us our am being got \
    怎么处理 如何处理 怎么解决 如何解决 作用 需要 怎么办 怎么样 怎么 怎样 有什么用 什么意思 干什么 有什么 什么 有哪些 哪些 \
    一个 一条 一般 会不会 能不能 是不是 要不要 如何 是否 可以 应该 必须 发生 出现 问题 原理 机制 含义 算法 协议 进行 \
    的 了 吗 呢 就 还 是 会 和 与 要 能 被 在 里 啥 一定 到底 已经 具体 一下 情况 时候 干嘛 叫 合适 工作 也 都";

const KAFKA_WORDS: &str = "kafka kraft kip controller broker observer epoch fetch offset watermark \
    控制器 观察者 纪元 偏移量 水位 zookeeper zk isr";

/// Each line starts with the word that replaces the others. The Chinese words also divide a sentence into terms, and
/// let English terms find Chinese text.
const SYNONYMS: &str = include_str!("synonyms.txt");

/// Phrases that mean something other than their words.
const PHRASES: [(&str, &str); 13] = [
    ("pre vot", "prevot"),
    ("no op", "noop"),
    ("can't", "cannot"),
    ("can’t", "cannot"),
    ("state machine", "statemachine"),
    ("install snapshot", "installsnapshot"),
    ("up to date", "uptodate"),
    ("time out", "timeout"),
    ("times out", "timeout"),
    ("timed out", "timeout"),
    ("at the same time", "simultaneous"),
    ("find out", "know"),
    ("out of date", "old"),
];

/// Removes the first suffix that leaves at least three letters: "elections" and "elected" both become "elect". A word
/// such as "loss" is not a plural.
fn stem(word: &str) -> &str {
    let suffixes = [
        "ations", "ation", "ating", "ated", "ates", "ate", "ions", "ion", "ment", "ies", "ied", "ing", "ed", "es", "s",
        "ly", "y", "e",
    ];
    let strip = |suffix: &&str| word.strip_suffix(suffix).filter(|stem| stem.len() >= 3 && !word.ends_with("ss"));
    // "apply" and "reply" are not adverbs.
    let stem = if word.ends_with("ply") { strip(&"y") } else { suffixes.iter().find_map(strip) }.unwrap_or(word);
    // A doubled last letter is dropped, so that "committed" and "commit" agree.
    match stem.as_bytes() {
        [.., previous_letter, last_letter] if previous_letter == last_letter && last_letter.is_ascii_lowercase() => {
            &stem[..stem.len() - 1]
        }
        _ => stem,
    }
}

static TERM_BY_SYNONYM: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
    let lines = SYNONYMS.lines().filter_map(|line| line.split_once(' '));
    lines.flat_map(|(word, synonyms)| synonyms.split(' ').map(move |other| (stem(other), stem(word)))).collect()
});
static STOP_WORD_SET: LazyLock<BTreeSet<&str>> = LazyLock::new(|| STOP_WORDS.split(' ').collect());
/// The length of the longest synonym or stop word.
const CHINESE_WORD_CHARS_MAX: usize = 5;

pub const fn is_chinese(letter: char) -> bool {
    matches!(letter, '\u{3400}'..='\u{9fff}')
}

/// Appends the terms of Chinese characters: the longest known words, and the pairs of characters between them.
fn push_chinese(terms: &mut String, chunk: &[char]) {
    let push_pairs = |terms: &mut String, unknown_characters: &[char]| {
        unknown_characters
            .windows(unknown_characters.len().clamp(1, 2))
            .for_each(|pair| terms.extend(pair.iter().chain(&[' '])));
    };
    let (mut unknown_start, mut index) = (0, 0);
    while index < chunk.len() {
        let mut word: String = chunk[index..].iter().take(CHINESE_WORD_CHARS_MAX).collect();
        while !word.is_empty() && !TERM_BY_SYNONYM.contains_key(&*word) && !STOP_WORD_SET.contains(&*word) {
            word.pop();
        }
        if word.is_empty() {
            index += 1;
            continue;
        }
        push_pairs(terms, &chunk[unknown_start..index]);
        terms.extend(TERM_BY_SYNONYM.get(&*word).into_iter().flat_map(|&term| [term, " "]));
        index += word.chars().count();
        unknown_start = index;
    }
    push_pairs(terms, &chunk[unknown_start..]);
}

/// The terms of a text, each with a space before and after it.
pub fn terms(text: &str) -> String {
    let mut text = text.to_lowercase().replace('-', " ");
    for (phrase, word) in PHRASES {
        if text.contains(phrase) {
            text = text.replace(phrase, word);
        }
    }
    let mut terms = String::from(" ");
    let letters: Vec<char> = text.chars().collect();
    // A word ends where the kind of character changes, so "figure8" is two terms.
    let character_class = |letter: char| (is_chinese(letter), letter.is_alphabetic(), letter.is_numeric());
    for chunk in letters.chunk_by(|&previous, &next| character_class(previous) == character_class(next)) {
        if is_chinese(chunk[0]) {
            push_chinese(&mut terms, chunk);
        } else if chunk[0].is_alphanumeric() {
            let word: String = chunk.iter().collect();
            if !STOP_WORD_SET.contains(&*word) {
                let word = stem(&word);
                terms.extend([TERM_BY_SYNONYM.get(word).unwrap_or(&word), " "]);
            }
        }
    }
    // "raft" is a stop word because every lesson would match it, but it is kept if the text has no other term.
    if terms == " " && text.contains("raft") { " raft ".into() } else { terms }
}

/// Whether a text has a word that belongs to Kafka, and not to the paper.
pub fn mentions_kafka(text: &str) -> bool {
    let text = text.to_lowercase();
    let mut matches = KAFKA_WORDS.split(' ').flat_map(|word| text.match_indices(word));
    // The match must begin a word, so that "kip" is not found in "skip".
    matches.any(|(offset, _)| !text[..offset].ends_with(|character: char| character.is_ascii_alphabetic()))
}

/// Whether two words differ by one missing, extra or wrong letter, or by two swapped ones. Their first letters
/// must agree.
pub fn is_typo(left: &str, right: &str) -> bool {
    let prefix_length = left.bytes().zip(right.bytes()).take_while(|(a, b)| a == b).count();
    match (&left.as_bytes()[prefix_length..], &right.as_bytes()[prefix_length..]) {
        _ if prefix_length == 0 => false,
        // The two letters after the common prefix are swapped.
        ([a, b, left @ ..], [c, d, right @ ..]) if (a, b, left) == (d, c, right) => true,
        // The rest agrees after skipping a letter in one word, in the other, or in both.
        (left, right) => {
            left.get(1..) == Some(right) || right.get(1..) == Some(left) || left.get(1..) == right.get(1..)
        }
    }
}

/// The sentences of a text. A full stop within "§5.2" ends none.
pub fn sentences(text: &str) -> Vec<&str> {
    let (mut sentences, mut start) = (Vec::new(), 0);
    for (offset, punctuation) in text.match_indices(['.', '?', '!', '。', '？', '！', '\n']) {
        let rest = text[offset + punctuation.len()..].trim_start_matches(['”', ')', '）']);
        if !matches!(punctuation, "." | "?" | "!") || rest.starts_with(' ') {
            let end = text.len() - rest.len();
            sentences.push(text[start..end].trim());
            start = end;
        }
    }
    sentences.push(text[start..].trim());
    sentences.retain(|sentence| !sentence.is_empty());
    sentences
}
