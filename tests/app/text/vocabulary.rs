//! The text uses the terms of the Raft paper and of Kafka.

use crate::lessons::all_lessons;
use crate::lessons::challenges::lessons;
use crate::lessons::glossary::reading_order;
use crate::text::locales::{files, messages};
use raftwerk::internal::lesson::Lesson;
use raftwerk::internal::text::LANGUAGES;
use std::collections::BTreeMap;
use std::fs;

fn lessons_by_name(code: &str) -> BTreeMap<String, Lesson> {
    all_lessons(code).into_iter().map(|lesson| (lesson.name.clone(), lesson)).collect()
}

fn visible(lesson: &Lesson) -> Vec<&str> {
    let chapters = lesson
        .chapters
        .iter()
        .map(|it| &it.wording)
        .flat_map(|it| [&it.says, &it.asks, &it.then].into_iter().chain(&it.choices));
    chapters.chain([&lesson.title]).map(String::as_str).collect()
}

/// Whether `text` has `phrase` as whole words. A lower-case phrase also matches capitals; `$arguments` do not count.
fn has(text: &str, phrase: &str) -> bool {
    let is_word = |it: char| it.is_ascii_alphabetic() || it == '$';
    [text, &text.to_lowercase()].iter().any(|text| {
        text.match_indices(phrase)
            .any(|(at, _)| !text[..at].ends_with(is_word) && !text[at + phrase.len()..].starts_with(is_word))
    })
}

#[test]
fn no_text_uses_a_nonstandard_phrase() {
    let mut texts = Vec::new();
    for language in LANGUAGES {
        texts.extend(messages(&format!("locales/{}", language.code)).into_values());
        texts.extend(lessons_by_name(language.code).values().flat_map(visible).map(str::to_owned));
        for lesson in lessons(language.code) {
            texts.extend(reading_order(&lesson));
            // The other phrasings are never shown, and use the words of students.
            texts.extend(lesson.answers.into_iter().flat_map(|mut it| [it.questions.remove(0), it.answer]));
        }
    }
    let title = |file| raftwerk::scenario::Run::from_json(&fs::read_to_string(file).unwrap()).unwrap().title;
    texts.extend(files("scenarios", "json").into_iter().map(title));
    let lines = include_str!("nonstandard.txt").lines().filter(|line| !line.starts_with('#'));
    let mut errors = Vec::new();
    for (phrases, standard) in lines.map(|line| line.split_once(" => ").unwrap()) {
        for phrase in phrases.split("; ") {
            let found = texts.iter().filter(|text| has(text, phrase));
            errors.extend(found.map(|text| format!("use “{standard}”, not “{phrase}”: {text}")));
        }
    }
    assert!(errors.is_empty(), "{errors:#?}");
}

#[test]
fn the_lessons_teach_the_standard_terms() {
    let names = "RequestVote, AppendEntries, Fetch, commitIndex, nextIndex, matchIndex, votedFor, Log Matching, \
        Leader Completeness, Election Safety, Leader Append-Only, State Machine Safety, leaderCommit, lastApplied, \
        InstallSnapshot, lastIncludedIndex, lastIncludedTerm";
    let english = "election timeout, fetch timeout, timer, times out, starts an election, candidate, split vote, \
        steps down, resigns, increments, adopts, committed, entry, index, record, offset, replicates, applies, \
        state machine, more up-to-date, at least as up-to-date, consistency check, conflicts, truncates, partition, \
        side, heal, persists, paused, safety property, holds, violated, configuration, membership change, \
        joint consensus, leadership transfer, stale read, linearizable, request, response, high watermark, Figure 8, \
        observer, active controller, not linearizable, consensus, replicated state machines, Figure 3, Figure 4, \
        fast backtracking, snapshot, learners, redirects, lease, event executor, graceful shutdown, mock time";
    let chinese = "选举超时, 计时器, 发起选举, 候选人, 选票瓜分, 退位, 任期, 已提交, 日志条目, 索引, 复制, 应用到状态机, \
        一样新, 一致性检查, 冲突, 截断, 网络分区, 恢复, 持久化, 暂停, 安全性, 配置, 成员变更, 联合共识, 领导权转移, \
        线性一致性, 请求, 响应, 提交索引, 高水位, 纪元, 至少一样新, 共识, 复制状态机, 快速回退, 快照, 学习者, 重定向, \
        租约, 事件执行器, 优雅关闭, 模拟时间";
    for (code, terms) in [("en", english), ("en", names), ("zh", chinese), ("zh", names)] {
        let text = lessons_by_name(code).values().flat_map(visible).collect::<Vec<_>>().join("\n");
        let missing: Vec<_> = terms.split(", ").filter(|term| !has(&text, term)).collect();
        assert!(missing.is_empty(), "{code}: {missing:?}");
    }
}

#[test]
fn every_lesson_ends_with_its_rule_and_source() {
    for (code, marker) in [("en", "Rule: "), ("zh", "规则：")] {
        for (name, lesson) in lessons_by_name(code) {
            let Some(last) = lesson.chapters.last().map(|it| &it.wording) else { continue };
            let ending = if last.then.is_empty() { &last.says } else { &last.then };
            let rule = ending.split_once(marker).unwrap_or_default().1;
            assert!(rule.contains('§') || rule.contains("KIP-"), "{code}, {name}: {ending}");
        }
    }
}

/// Whether the title, keywords and chapters contain every word of `query`, ignoring case. A number must follow the word
/// before it, as in "figure 2", because most lessons contain most digits.
fn mentions(lesson: &Lesson, query: &str) -> bool {
    let chapter_texts = lesson.chapters.iter().flat_map(|it| [&it.wording.says, &it.wording.asks, &it.wording.then]);
    let texts: Vec<_> =
        [&lesson.title, &lesson.keywords].into_iter().chain(chapter_texts).map(|text| text.to_lowercase()).collect();
    let query = query.to_lowercase();
    let words: Vec<_> = query.split_whitespace().collect();
    let mut phrases = words.chunk_by(|_, next| next.parse::<u32>().is_ok()).map(|phrase| phrase.join(" "));
    phrases.all(|phrase| texts.iter().any(|text| text.contains(&phrase)))
}

#[test]
fn the_lessons_mention_the_names_that_the_paper_and_kafka_use() {
    for language in LANGUAGES {
        let lessons = lessons_by_name(language.code);
        for (query, name) in [
            ("RequestVote", "who-leads"),
            ("appendentries", "write-done"),
            ("votedFor", "vote-on-disk"),
            ("commitIndex", "write-done"),
            ("nextIndex", "late-message"),
            ("Figure 2", "heartbeat"),
            ("figure 8", "old-entry"),
            ("log matching", "late-message"),
            ("election restriction", "longest-log"),
            ("high watermark", "who-asks-whom"),
            ("snapshot", "snapshots"),
            ("InstallSnapshot", "snapshots"),
            ("joint consensus", "joint-consensus"),
            ("executor", "event-executor"),
            ("nextIndex", "log-repair"),
            ("leaderCommit", "why-consensus"),
            ("Figure 3", "safety-properties"),
            ("broadcastTime", "timing"),
            ("lease reads", "redirects-and-leases"),
            ("mock time", "graceful-shutdown"),
            ("KIP-853", "replace-a-controller"),
        ] {
            assert!(mentions(&lessons[name], query), "{}: {query}", language.code);
            assert!(!mentions(&lessons["no-answer"], query), "{}: {query}", language.code);
        }
        assert!(!mentions(&lessons["old-entry"], "figure 2"));
    }
}
