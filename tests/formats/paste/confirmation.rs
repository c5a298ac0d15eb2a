//! Only the plain forms start a run without confirmation, and they are never misread.

use super::layouts::{Random, join};
use crate::seeds::seeds;
use raftwerk::internal::setup::paste::{Answer, Meaning, Scope, read};
use raftwerk::internal::setup::{Column, Role, Row};

const PLAIN: [&str; 9] = [
    "S1: 1 1 2\nS2: 1\nS3:",
    "a = [1, 1, 2]\nb = []",
    "Leader: T1 T1 T3\nFollower 1: (empty)",
    "S1 (leader, term 3): 1 1 3\nS2: 1 1 (crashed) commitIndex=1",
    "节点1：1，1，2\n节点2：1",
    "node,currentTerm,log\nS1,2,\"1,1,2\"\nS2,2,1",
    "| Server | Role | Term | votedFor | Log |\n|--|--|--|--|--|\n| S1 | leader | 2 | S1 | 1 1 2 |",
    "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t",
    "index\tS1\tS2\n1\t1\t1\n2\t3\t",
];

#[test]
fn a_plain_form_starts_at_once_unless_anything_is_added() {
    for text in PLAIN {
        assert!(read(text, &[]).is_plain, "{text}");
        for (at, _) in text.match_indices([' ', '\t', '\n', ',']).chain([(0, ""), (text.len(), "")]) {
            for extra in ["zebra", "98", "(2)", "old leader", "*", "…", "x=1", "\nlength\n", "\"", "**", "`", "<br>"]
            {
                let text = format!("{} {extra} {}", &text[..at], &text[at..]);
                assert!(!read(&text, &[]).is_plain, "{text}");
            }
        }
    }
}

#[test]
fn formatting_and_alignment_that_may_carry_a_meaning_need_confirmation() {
    for text in [
        "S1: 1 1 2\nS2: \"\nS3: 1 1",
        "S1: 1 1 2\nS2: “\nS3: ”",
        "node,log\nS1,1 1 2\nS2,\"\"\"\"\nS3,1 1",
        "node\tlog\nS1\t1 1 2\nS2\t\"\nS3\t\"",
        "S1: **1 1** 2\nS2: **1** 1",
        "S1: 1 1 1 1 1\nS2:       1 1\nS3: 1 1 1",
        "S1: [1, 1, 1]\nS2:    [1, 1]",
        "| node | log |\n|--|--|\n| S1 | 1 1 1 |\n| S2 |   1 1 |",
        "S1 (leader, term 3): [1, 1, 3] nextIndex=3\nS2: [1, 1]",
    ] {
        assert!(!read(text, &[]).is_plain, "{text}");
    }
    for text in ["Leader: 1 1 2\nS2:     1 1", "S1:   1 1 2\nS10:   1", "```\nS1: 1 1 2\nS2: 1\n```"] {
        assert!(read(text, &[]).is_plain, "{text}");
    }
}

#[test]
fn a_gap_between_groups_of_nodes_needs_confirmation() {
    let lines = ["S1: 1 1 2", "S2: 1 1 2", "S3: 1 1", "S4: 1 1 3"].map(String::from);
    let rows = lines.clone().map(|line| line.replace(": ", ","));
    for (header, nodes) in [("", lines), ("node,log\n", rows)] {
        for spacing in ["\n", "\n\n"] {
            assert!(read(&format!("{header}{spacing}{}{spacing}", nodes.join(spacing)), &[]).is_plain, "{spacing:?}");
            for gap in ["", "-----", "=====", "|", ",", "- - - -"] {
                for (one, other) in (1..nodes.len()).map(|at| nodes.split_at(at)) {
                    let text = format!("{header}{}{spacing}{gap}\n{}", one.join(spacing), other.join(spacing));
                    assert!(!read(&text, &[]).is_plain, "{text}");
                }
            }
        }
    }
    for (form, without, gap) in [
        ("S1: 1 1 2\n\nS2: 1 1\n{gap}\nS3: 1 1 3", "", "-----"),
        ("S1: 1 1 2\n{gap}S2: 1 1", "", "-----\n"),
        ("index\tS1\tS2{gap}S3\n1\t1\t1{gap}1\n2\t3\t1{gap}1\n3\t3\t1{gap}1", "\t", "\t\t"),
    ] {
        assert!(read(&form.replace("{gap}", without), &[]).is_plain, "{form}");
        assert!(!read(&form.replace("{gap}", gap), &[]).is_plain, "{form}");
    }
}

#[test]
fn a_correction_applies_to_the_values_of_one_key_in_lines_that_were_not_understood() {
    let text = "2024/03/01 10:22:01 [0] commit=2 log=[{Term:1 Command:101} {Term:1 Command:102} {Term:3 Command:103}]\n\
                2024/03/01 10:22:01 [1] commit=1 log=[{Term:1 Command:101}]";
    let reading = read(text, &[]);
    let first = reading.parts.iter().find(|it| reading.text[..it.bytes.start].ends_with("Term:")).unwrap();
    let rows = read(text, &[Answer::Mark(first.line_and_position, Scope::Similar, Meaning::Entry)]).rows.unwrap();
    assert_eq!(rows.iter().map(|row| row.get(Column::Log)).collect::<Vec<_>>(), ["1 1 3", "1"]);
}

struct Node {
    log: Vec<usize>,
    term: usize,
    commit: usize,
    is_leader: bool,
}

/// `{i}` is an index, `{t}` a term, and `{v}` a command's value.
const ENTRIES: &str = "{t}¦{t}¦{t}¦{t}¦{t}¦{i}¦T{t}¦{i}:{t}¦{t}:{v}¦({t},{v})¦{v}@{t}¦[{i}:x={v}]¦e{i}t{t}¦{t}_{i}¦\
                       {t}^{i}¦#{i}={t}¦{{t} {v}}¦E({v},{t})¦{v}/{t}¦r{t}¦{t}'{v}'¦{i}→{t}¦{t}~{v}¦{v}${t}¦{t}.{v}";
/// The entries of one term: `{k}` is their number, and `{i}` to `{j}` their indexes.
const RUNS: &str = "{k}×{t}¦{t}*{k}¦{i}-{j}:{t}¦{t}({k})¦{k} of {t}¦{t}..{j}¦{k}T{t}";
/// `{n}` is the length, `{l}` the last term, `{T}` the currentTerm and `{c}` the commitIndex.
const LINES: &str = "{log}¦{log}¦{log}¦[{log}]¦{T} | {log}¦{log} | {c}¦{log} ({T})¦{log} / {T}¦{log}; {T}¦{log}   {T}¦\
                     [{log}] {T}¦<{T}> {log}¦{log} @{T}¦{log} ct={T}¦{n}¦{n} {l}¦{l}, {n}¦1-{n}¦1..{n}¦{n} items¦\
                     {log} #{c}¦{log}\t{T}¦{log} → {T}¦{log}\n{T}¦({l},{n})¦{log} - {T}¦{log}: {T}¦\
                     \"¦{log}<br>{T}¦{log} **{T}**";
const COLUMNS: &str = "log={log}¦log={log}¦log={log}¦Entries={n}¦Log={n}¦size={n}¦Term={T}¦currentTerm={T}¦round={T}¦\
                       Index={n}¦tail={l}¦done={c}¦commitIndex={c}¦Terms={l}¦history={log}¦={T}¦log term={l}";

fn pick(random: &mut Random, forms: &'static str) -> &'static str {
    random.pick(&forms.split('¦').collect::<Vec<_>>())
}

fn filled(form: &str, values: &[(&str, usize)]) -> String {
    values.iter().fold(form.to_owned(), |text, (key, value)| text.replace(&format!("{{{key}}}"), &value.to_string()))
}

fn state(random: &mut Random) -> Vec<Node> {
    let (count, leader) = (2 + random.below(4), random.below(12));
    let node = |at| {
        let mut term = 1;
        let log: Vec<usize> = (0..2 + random.below(5)).map(|_| (term += random.below(2), term).1).collect();
        Node { term: term + random.below(2), commit: random.below(log.len()), log, is_leader: at == leader }
    };
    (0..count).map(node).collect()
}

/// The text, and the template of one node in it.
fn print(nodes: &[Node], random: &mut Random) -> (String, String) {
    let has_runs = random.below(6) == 0;
    let (entry, separator) = (pick(random, if has_runs { RUNS } else { ENTRIES }), pick(random, " ¦ ¦ ¦, ¦,¦¦-"));
    let name = pick(random, "S{id}¦S{id}¦S{id}¦Node {id}¦{id}¦db{id}");
    let leader = pick(random, " (leader)¦*¦ (primary)¦ 👑¦ [L]¦+¦'¦ (was follower, now leads)");
    let (header, form) = if random.below(3) == 0 {
        let columns = (0..=random.below(3)).map(|_| pick(random, COLUMNS).split_once('=').unwrap());
        let (titles, cells): (Vec<&str>, Vec<&str>) = [("node", "")].into_iter().chain(columns).unzip();
        let delimiter = pick(random, "\t¦,¦;¦ | ¦  ¦ ");
        (titles.join(delimiter) + "\n", cells.join(delimiter))
    } else {
        (String::new(), [pick(random, ": ¦: ¦: ¦ = ¦ ¦\n"), pick(random, LINES)].concat())
    };
    let line = |(id, node): (usize, &Node)| {
        let mut end = 0;
        let entries = node.log.chunk_by(|one, next| has_runs && one == next).map(|run| {
            end += run.len();
            filled(
                entry,
                &[("t", run[0]), ("k", run.len()), ("i", end + 1 - run.len()), ("j", end), ("v", end / 2 + 1)],
            )
        });
        let text = [name, if node.is_leader { leader } else { "" }, &form.replace("{log}", &join(entries, separator))];
        let last = node.log[node.log.len() - 1];
        filled(&text.concat(), &[("id", id), ("n", node.log.len()), ("l", last), ("T", node.term), ("c", node.commit)])
    };
    let other = pick(random, "¦¦¦¦¦¦\nvalues: 1 2 3¦\nS1: 1¦\nv: 1 2 2¦\nQ1: 2");
    (header + &join((1..).zip(nodes).map(line), "\n") + other, form)
}

fn is_right(rows: &[Row], nodes: &[Node], form: &str) -> bool {
    let printed = |key, value: usize| if form.contains(key) { value.to_string() } else { String::new() };
    rows.len() == nodes.len()
        && rows.iter().zip(nodes).all(|(row, node)| {
            row.get(Column::Log) == join(&node.log, " ")
                && (row.role == Role::Leader) == node.is_leader
                && row.get(Column::Term) == printed("{T}", node.term)
                && row.get(Column::Commit) == printed("{c}", node.commit)
        })
}

#[test]
fn no_unknown_layout_is_misread_without_asking_for_confirmation() {
    let (mut count, mut plain, mut misread, mut started) = (0, 0, 0, Vec::new());
    for seed in seeds(30_000) {
        let mut random = Random::new(seed);
        let nodes = state(&mut random);
        let (text, form) = print(&nodes, &mut random);
        let reading = read(&text, &[]);
        let is_wrong = reading.rows.is_ok_and(|rows| !is_right(&rows, &nodes, &form));
        (count, plain, misread) = (count + 1, plain + u32::from(reading.is_plain), misread + u32::from(is_wrong));
        started.extend((is_wrong && reading.is_plain).then_some((seed, text)));
    }
    println!("{count} pastes: {plain} plain, {misread} misread");
    assert!(started.is_empty(), "{} start, such as {:#?}", started.len(), &started[..started.len().min(12)]);
    // The test would fail without the confirmation, and a reader that always asks does not pass either.
    assert!(misread > count / 4 && plain > count / 1_000);
}
