//! Groups the tokens of [pasted logs](super) by the node that they describe, once each token has its [`Meaning`].
//!
//! A node can be spread over several lines or table rows ([`Record`]s). Each gives a *mention*, which is a partial
//! [`Node`]. Mentions without a name, or with a repeated one, are then merged, and the user is asked where that is
//! ambiguous. From here on, a token that cannot be used is marked as unused.

use super::answers::{Choice, Meaning, Questions};
use super::reading::PasteError;
use super::records::Record;
use super::token::{Token, text};
use super::words::Word;
use crate::raft::REPLICAS_MAX;
use std::rc::Rc;

/// A text can show the same nodes at several times. The user can choose among at most this many of those states.
const STATES_MAX: usize = 12;

pub struct Entry<'a> {
    pub token: &'a Token<'a>,
    /// The index in the heading of its cell.
    pub heading: Option<&'a Token<'a>>,
}

#[derive(Default)]
pub struct Node<'a> {
    pub name: Vec<&'a Token<'a>>,
    pub entries: Vec<Entry<'a>>,
    /// Its other values.
    pub values: Vec<&'a Token<'a>>,
    /// The line of indexes, such as `1 2 3 4`, that numbers its entries.
    pub ruler: Rc<Vec<&'a Token<'a>>>,
    /// See [`Record::is_separate`].
    is_item: bool,
}

impl<'a> Node<'a> {
    pub fn marked(&self, meaning: Meaning) -> Vec<&'a Token<'a>> {
        self.values.iter().copied().filter(|it| it.means(meaning)).collect()
    }

    fn is_bare(&self) -> bool {
        self.entries.is_empty() && self.values.is_empty()
    }

    fn has_log(&self) -> bool {
        !self.entries.is_empty() || self.values.iter().any(|it| it.means(Meaning::Length))
    }

    fn absorb(&mut self, mut other: Self) {
        if self.entries.is_empty() {
            self.ruler = other.ruler;
        }
        self.entries.append(&mut other.entries);
        self.values.append(&mut other.values);
    }

    fn discard(&self) {
        let entries = self.entries.iter().map(|entry| &entry.token);
        self.name.iter().chain(&self.values).chain(entries).for_each(|it| it.mark(Meaning::Unused));
    }
}

/// The nodes that one record describes. A name after a name and its values starts another node.
fn mentions<'a>(record: &Record<'a>) -> Vec<Node<'a>> {
    let (mut all, mut node) = (Vec::new(), Node { is_item: record.is_item, ..Node::default() });
    for field in &record.fields {
        let mut index = field.title.iter().take(4).find(|it| it.means(Meaning::Index));
        for token in field.tokens {
            match token.meaning() {
                Meaning::Name if token.is_layout() && node.name.is_empty() => {}
                Meaning::Name => {
                    if !node.name.is_empty() && node.has_log() {
                        all.push(std::mem::take(&mut node));
                    }
                    node.name.push(token);
                }
                meaning if meaning.is_entry() => node.entries.push(Entry { token, heading: index.take() }),
                meaning if meaning.is_used() => node.values.push(token),
                _ => {}
            }
        }
        // An empty cell under an ellipsis is part of that ellipsis.
        let ellipsis = index.filter(|it| it.is_mark("…") && field.tokens.is_empty());
        node.entries.extend(ellipsis.map(|token| Entry { token, heading: None }));
    }
    all.extend(Some(node).filter(|it| !it.name.is_empty() || !it.is_bare()));
    all
}

/// Gives each mention the last line of indexes above it, or else the first one.
fn with_rulers<'a>(records: &[Record<'a>]) -> Vec<Node<'a>> {
    let (mut all, mut ruler) = (Vec::<Node<'a>>::new(), Rc::<Vec<_>>::default());
    for node in records.iter().flat_map(mentions) {
        let is_ruler =
            node.name.is_empty() && node.entries.is_empty() && node.values.iter().all(|it| it.means(Meaning::Index));
        if is_ruler && all.is_empty() {
            Rc::make_mut(&mut ruler).extend(node.values);
        } else if is_ruler && node.values.len() > 1 {
            if std::mem::replace(&mut ruler, Rc::new(node.values)).is_empty() {
                all.iter_mut().for_each(|it| it.ruler = ruler.clone());
            }
        } else {
            all.push(Node { ruler: ruler.clone(), ..node });
        }
    }
    all
}

/// Adds the lines without a name to the node above them.
fn join_unnamed<'a>(mut all: Vec<Node<'a>>, questions: &mut Questions<'_>) -> Vec<Node<'a>> {
    // A slide with the names in one text box and the logs in another is copied as all names, then all logs.
    let names = all.iter().take_while(|it| !it.name.is_empty() && !it.has_log()).count();
    if all.len() == 2 * names && all[names..].iter().all(|it| it.name.is_empty()) {
        let logs = all.split_off(names);
        all.iter_mut().zip(logs).for_each(|(node, log)| node.absorb(log));
    }
    let mut nodes: Vec<Node<'a>> = Vec::new();
    for node in all {
        let mut continues = |above: &Node<'_>| {
            let is_entry = node.entries.len() == 1 && node.marked(Meaning::Index).iter().any(|it| it.value() > Some(1));
            let options = [Choice::UnnamedContinue, Choice::UnnamedAreNodes];
            let is_own = above.name.is_empty() && !is_entry || !node.marked(Meaning::Role).is_empty();
            !above.name.is_empty() && (node.entries.is_empty() || above.entries.is_empty())
                || questions.ask(&options, options[usize::from(is_own)]) == Choice::UnnamedContinue
        };
        match nodes.last_mut() {
            Some(above) if node.name.is_empty() && !node.is_item && continues(above) => above.absorb(node),
            _ => nodes.push(node),
        }
    }
    nodes
}

/// Resolves repeated names, which can describe several states, one entry at a time, or different nodes.
fn join_repeats<'a>(all: Vec<Node<'a>>, questions: &mut Questions<'_>) -> Result<Vec<Node<'a>>, PasteError> {
    let mut named: Vec<(String, Vec<Node<'a>>)> = Vec::new();
    for node in all {
        let name = text(&node.name).to_lowercase();
        let is_unique = !node.name.iter().all(|it| it.is_role() || it.is(Word::Negation));
        match named.iter_mut().find(|(other, _)| is_unique && *other == name) {
            Some((_, same)) => match same.last_mut() {
                Some(last)
                    if [&*last, &node].iter().any(|it| it.entries.is_empty() && !it.is_bare() && !it.has_log()) =>
                {
                    last.absorb(node);
                }
                _ => same.push(node),
            },
            None => named.push((name, vec![node])),
        }
        if named.len() > REPLICAS_MAX.into() {
            return Err(PasteError::TooManyNodes);
        }
    }
    let states = named.iter().map(|(_, same)| same.len()).max().ok_or(PasteError::NoLogs)?;
    let mentions = || named.iter().flat_map(|(_, same)| same);
    let is_by_entry = mentions().all(|it| it.entries.len() < 2 && it.marked(Meaning::Length).is_empty());
    let proposed = match named.iter().filter(|(_, same)| same.len() > 1).count() {
        _ if is_by_entry && (named.len() > 1 || mentions().any(|it| !it.values.is_empty())) => Choice::RepeatsContinue,
        0 | 1 => Choice::RepeatsAreNodes,
        _ => Choice::State(1),
    };
    let options = (1..=states.min(STATES_MAX)).map(Choice::State);
    let options: Vec<Choice> = options.chain([Choice::RepeatsContinue, Choice::RepeatsAreNodes]).collect();
    let choice = if states > 1 { questions.ask(&options, proposed) } else { Choice::RepeatsAreNodes };
    let mut nodes: Vec<Node<'a>> = Vec::new();
    for (_, same) in named {
        let count = same.len();
        for (state, node) in (1..).zip(same) {
            match (choice, nodes.last_mut()) {
                // A node that a later state omits is unchanged.
                (Choice::State(wanted), _) if state != wanted.min(count) => node.discard(),
                (Choice::RepeatsContinue, Some(last)) if state > 1 => last.absorb(node),
                _ => nodes.push(node),
            }
        }
    }
    Ok(nodes)
}

/// The nodes that the text describes. It fails if there are too many, or if nothing looks like a log.
pub fn nodes<'a>(records: &[Record<'a>], questions: &mut Questions<'_>) -> Result<Vec<Node<'a>>, PasteError> {
    let nodes = join_repeats(join_unnamed(with_rulers(records), questions), questions)?;
    let is_empty_log = |record: &Record<'_>| {
        record.has(Meaning::Name) && record.line().is_none_or(|line| line[line.len() - 1].is_mark(":"))
    };
    if nodes.iter().all(Node::is_bare) && !records.iter().any(is_empty_log) {
        return Err(PasteError::NoLogs);
    }
    if nodes.len() > REPLICAS_MAX.into() { Err(PasteError::TooManyNodes) } else { Ok(nodes) }
}
