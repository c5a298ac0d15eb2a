//! Random states that are printed in random layouts are parsed back unchanged.

use super::examples::{describe_rows, examples};
use crate::seeds::seeds;
use raftwerk::internal::setup::paste::{Answer, Meaning, Scope, read};
use raftwerk::internal::setup::{Column, Role, Row};
use raftwerk::raft::ReplicaId;
use raftwerk::sim::{Stream, scale};

pub struct Random(Stream);

impl Random {
    pub fn new(seed: u64) -> Self {
        Self(Stream::of_link(seed, ReplicaId(0), ReplicaId(1)))
    }

    pub fn below(&mut self, bound: usize) -> usize {
        scale(self.0.draw(), u32::try_from(bound).unwrap()) as usize
    }

    pub fn pick<T: Copy>(&mut self, values: &[T]) -> T {
        values[self.below(values.len())]
    }
}

struct Node {
    name: String,
    role: Role,
    log: Vec<usize>,
    variables: Vec<(Column, &'static str, String)>,
}

impl Node {
    fn row(&self) -> Row {
        let mut row = Row::default();
        row.role = self.role;
        row.set(Column::Name, &self.name);
        row.set(Column::Log, join(&self.log, " "));
        self.variables.iter().for_each(|(column, _, value)| row.set(*column, value));
        row
    }

    fn role(&self) -> String {
        format!("{:?}", self.role).to_lowercase()
    }
}

pub fn join(items: impl IntoIterator<Item = impl ToString>, separator: &str) -> String {
    items.into_iter().map(|it| it.to_string()).collect::<Vec<_>>().join(separator)
}

/// Two to seven nodes, of which the first has entries.
fn state(random: &mut Random, term_step: usize) -> Vec<Node> {
    let style = random.below(8);
    let name = |at: usize| match style {
        0 => format!("Server {}", at + 1),
        1 => format!("node{at}"),
        2 => char::from(b"ABCDEFG"[at]).to_string(),
        3 => format!("节点{}", at + 1),
        4 => ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace"][at].to_owned(),
        5 => format!("kafka-{at}"),
        _ => format!("S{}", at + 1),
    };
    let (count, has_roles, columns) = (2 + random.below(6), random.below(3) == 0, random.below(8) * random.below(2));
    let node = |at: usize| {
        let mut term = 1;
        let length = random.below(8) + usize::from(at == 0);
        let log: Vec<usize> = (0..length).map(|_| (term += random.pick(&[0, 0, term_step]), term).1).collect();
        let variables = [
            (Column::Term, "currentTerm", (term + random.below(2)).to_string()),
            (Column::Vote, "votedFor", name(random.below(count))),
            (Column::Commit, "commitIndex", random.below(length + 1).to_string()),
        ];
        let variables = variables.into_iter().enumerate().filter(|(bit, _)| columns >> bit & 1 == 1).map(|it| it.1);
        let roles = [Role::Follower, Role::Leader, Role::Candidate, Role::Crashed];
        let role = if has_roles { random.pick(&roles) } else { Role::Follower };
        Node { name: name(at), role, log, variables: variables.collect() }
    };
    (0..count).map(node).collect()
}

const ENTRY_FORMS: [&str; 10] =
    ["{t}", "{t}", "{t}", "T{t}", "({i},{t})", "({t}, {i})", "{t}.{i}", "<{i},{t}>", "{t} x←{i}", "{t}(y=7)"];

fn entries(node: &Node, form: &str) -> Vec<String> {
    (1..)
        .zip(&node.log)
        .map(|(index, term)| form.replace("{i}", &format!("{index}")).replace("{t}", &term.to_string()))
        .collect()
}

/// One line per node.
fn list(nodes: &[Node], random: &mut Random, has_lost_spaces: bool) -> String {
    let (form, separator) = if has_lost_spaces {
        ("{t}", "")
    } else {
        (random.pick(&ENTRY_FORMS), random.pick(&[" ", " ", ", ", "\t", "，", " | "]))
    };
    let (open, close) = random.pick(&[("", ""), ("", ""), ("[", "]"), ("【", "】")]);
    let (bullet, colon) = (random.pick(&["", "", "- ", "• "]), random.pick(&[": ", ": ", " = ", "：", "\t", " "]));
    let (is_role_first, empty) = (random.below(2) == 0, random.pick(&["(empty)", "[]", "∅"]));
    let line = |node: &Node| {
        let role = if node.role == Role::Follower { String::new() } else { format!(" ({})", node.role()) };
        let (before, after) = if is_role_first { (role.as_str(), "") } else { ("", role.as_str()) };
        let variables = join(node.variables.iter().map(|(_, key, value)| format!(" {key}={value}")), ",");
        let log = if node.log.is_empty() {
            empty.to_owned()
        } else {
            format!("{open}{}{close}", entries(node, form).join(separator))
        };
        format!("{bullet}{}{before}{colon}{log}{after}{variables}", node.name)
    };
    let ruler = (random.below(4) == 0).then(|| format!("index {}", join(1..=8, " ")));
    join(ruler.into_iter().chain(nodes.iter().map(line)), "\n")
}

/// The header and a row per node. The log has one column, or one for each index.
fn cells(nodes: &[Node], random: &mut Random, is_by_index: bool) -> Vec<Vec<String>> {
    let (form, longest) = (random.pick(&ENTRY_FORMS), nodes.iter().map(|it| it.log.len()).max().unwrap());
    let (is_log_last, first_index) = (random.below(2) == 0, random.pick(&[1, 1, 1, 0]));
    let has_commit = nodes[0].variables.iter().any(|it| it.0 == Column::Commit);
    let first_index = if has_commit { 1 } else { first_index };
    let has_roles = nodes.iter().any(|it| it.role != Role::Follower);
    let line = |name: &str, role: String, variables: Vec<String>, log: Vec<String>| {
        let (left, right) = if is_log_last { (variables, log) } else { (log, variables) };
        [name.to_owned()].into_iter().chain(has_roles.then_some(role)).chain(left).chain(right).collect::<Vec<_>>()
    };
    let row = |node: &Node| {
        let mut log = entries(node, form);
        if is_by_index {
            log.resize(longest, String::new());
        } else {
            log = vec![log.join(" ")];
        }
        line(&node.name, node.role(), node.variables.iter().map(|it| it.2.clone()).collect(), log)
    };
    let log = if is_by_index {
        (first_index..).take(longest).map(|it: usize| it.to_string()).collect()
    } else {
        vec!["log".to_owned()]
    };
    let keys = nodes[0].variables.iter().map(|it| it.1.to_owned()).collect();
    let corner = random.pick(if is_by_index { &["", "index", "Log index"] } else { &["", "node", "Name"] });
    [line(corner, "role".to_owned(), keys, log)].into_iter().chain(nodes.iter().map(row)).collect()
}

fn table(rows: &[Vec<String>], random: &mut Random) -> String {
    let lines = |line: &dyn Fn(&[String]) -> String| rows.iter().map(|row| line(row)).collect::<Vec<_>>();
    let quoted = |cell: &String| if cell.contains(',') { format!("\"{cell}\"") } else { cell.clone() };
    match random.below(5) {
        0 => lines(&|row| row.join("\t")).join("\n"),
        1 => lines(&|row| join(row.iter().map(quoted), ",")).join("\r\n"),
        2 => lines(&|row| row.join(";")).join("\n"),
        3 => format!(
            "\\begin{{tabular}}{{l|ccc}}\n{} \\\\\n\\end{{tabular}}",
            lines(&|row| row.join(" & ")).join(" \\\\ \\hline\n")
        ),
        _ => {
            let mut lines = lines(&|row| format!("| {} |", row.join(" | ")));
            lines.insert(1, "|---".repeat(rows[0].len()) + "|");
            lines.join("\n")
        }
    }
}

fn print(random: &mut Random) -> (Vec<Node>, String) {
    let layout = random.below(8);
    let step = if layout == 0 { 1 } else { random.pick(&[1, 1, 3]) };
    let nodes = state(random, step);
    let body = match layout {
        0..=3 => list(&nodes, random, layout == 0),
        4..=6 => table(&cells(&nodes, random, layout > 4), random),
        _ => {
            let rows = cells(&nodes, random, true);
            let column = |at: usize| rows.iter().map(|row| row[at].clone()).collect();
            table(&(0..rows[0].len()).map(column).collect::<Vec<_>>(), random)
        }
    };
    let above = random.pick(&[
        "",
        "",
        "Consider the following logs:\n",
        "Figure 3: Logs after 2 crashes\n\n",
        "## Exercise 1\n",
        "考虑以下日志：\n",
    ]);
    let below = random.pick(&["", "\n", "\nWhich of the 5 entries are committed?", "\n\nPage 12"]);
    (nodes, format!("{above}{body}{below}"))
}

#[test]
fn a_printed_state_is_parsed_back_unchanged() {
    let mut wrong = Vec::new();
    for seed in seeds(4_000) {
        let (nodes, text) = print(&mut Random::new(seed));
        let (rows, mut found) =
            (nodes.iter().map(Node::row).collect::<Vec<_>>(), read(&text, &[]).rows.unwrap_or_default());
        // Only some layouts print the role of a follower.
        found.iter_mut().filter(|row| row.role == Role::Follower).for_each(|row| row.choose_role(None));
        // If no log has two entries, "(1, 1)" is as likely two terms as one pair.
        let is_open = nodes.iter().all(|it| it.log.len() < 2) && !read(&text, &[]).is_plain;
        if found != rows && !is_open {
            wrong.push(format!(
                "seed {seed}\n{text}\nexpected {}\nfound {}",
                describe_rows(&rows),
                describe_rows(&found)
            ));
        }
    }
    wrong.sort_by_key(String::len);
    assert!(wrong.is_empty(), "{} are wrong:\n{}", wrong.len(), join(wrong.iter().take(12), "\n\n"));
}

#[test]
fn damaged_pastes_and_arbitrary_answers_cause_no_panic() {
    use Meaning::{BareEntry, Digits, Entry, Index, LastTerm, Length, Name, RangeEnd, Repeat, Unused, Variable};
    let meanings =
        [Unused, Name, Entry, BareEntry, Digits, Index, Repeat, RangeEnd, Length, LastTerm, Variable(Column::Vote)];
    let all: Vec<Vec<char>> = examples().iter().map(|it| it.paste.chars().collect()).collect();
    for seed in seeds(4_000) {
        let mut random = Random::new(seed);
        let mut text = all[random.below(all.len())].clone();
        for _ in 0..=random.below(4) {
            let other = &all[random.below(all.len())];
            let (at, from) = (random.below(text.len() + 1), random.below(other.len()));
            let end = text.len().min(at + random.below(8));
            text.splice(at..end, other[from..].iter().copied().take(random.below(12)));
        }
        let text: String = text.into_iter().collect();
        let mut answers = Vec::new();
        for _ in 0..4 {
            let reading = std::panic::catch_unwind(|| read(&text, &answers));
            let reading = reading.unwrap_or_else(|_| panic!("seed {seed}: {text:?} {answers:?}"));
            assert!(reading.rows.iter().all(|rows| (1..=25).contains(&rows.len())), "{text:?}");
            answers.push(match reading.questions.get(random.below(3)) {
                Some(question) => Answer::Choose(random.pick(&question.options)),
                None => Answer::Mark(
                    (1 + random.below(3), random.below(4)),
                    random.pick(&Scope::ALL),
                    random.pick(&meanings),
                ),
            });
        }
    }
}
