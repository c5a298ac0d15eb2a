//! Groups the tokens of [pasted logs](super) by the node that they describe, once each token has its [`Meaning`].
//!
//! A node can be spread over several lines or table rows ([`Record`]s). Each gives a *mention*, which is a partial
//! [`Node`]. Mentions without a name, or with a repeated one, are then merged, and the user is asked where that is
//! ambiguous. From here on, a token that cannot be used is marked as unused.

use super::answers::{Choice, Meaning, Questions};
use super::reading::PasteError;
use super::records::Record;
use super::token::{Token, joined_text};
use super::words::Word;
use crate::raft::REPLICAS_MAX;
use std::rc::Rc;

/// A text can show the same nodes at several times. The user can choose among at most this many of those states.
const STATES_MAX: usize = 12;

pub struct Entry<'a> {
    pub token: &'a Token<'a>,
    /// In a table with one column per log index, the index above this entry.
    pub index_heading: Option<&'a Token<'a>>,
}

#[derive(Default)]
pub struct Node<'a> {
    pub name: Vec<&'a Token<'a>>,
    pub entries: Vec<Entry<'a>>,
    /// Everything else that is used, such as its role, its current term and the indexes beside its entries.
    pub values: Vec<&'a Token<'a>>,
    /// The line of indexes, such as `1 2 3 4`, that numbers its entries.
    pub ruler: Rc<Vec<&'a Token<'a>>>,
    /// Whether it is a node of its own even without a name, like each item of `[[1, 1], [1]]`.
    is_separate: bool,
}

impl<'a> Node<'a> {
    pub fn values_marked(&self, meaning: Meaning) -> Vec<&'a Token<'a>> {
        self.values.iter().copied().filter(|token| token.means(meaning)).collect()
    }

    fn has_value(&self, meaning: Meaning) -> bool {
        self.values.iter().any(|token| token.means(meaning))
    }

    fn has_no_data(&self) -> bool {
        self.entries.is_empty() && self.values.is_empty()
    }

    fn has_log(&self) -> bool {
        !self.entries.is_empty() || self.has_value(Meaning::Length)
    }

    fn merge(&mut self, mut other: Self) {
        if self.entries.is_empty() {
            self.ruler = other.ruler;
        }
        self.entries.append(&mut other.entries);
        self.values.append(&mut other.values);
    }

    fn discard(&self) {
        let entries = self.entries.iter().map(|entry| &entry.token);
        self.name.iter().chain(&self.values).chain(entries).for_each(|token| token.mark(Meaning::Unused));
    }
}

/// The nodes that one record describes. In `S1 1 1 S2 1`, the name after the first log starts another node.
fn mentions<'a>(record: &Record<'a>) -> Vec<Node<'a>> {
    let (mut nodes, mut node) = (Vec::new(), Node { is_separate: record.is_separate, ..Node::default() });
    for field in &record.fields {
        // A heading such as "Index 3" numbers the first entry of its cell. Such headings are short, so only the first
        // four tokens are searched.
        let mut index_heading = field.title.iter().take(4).find(|token| token.means(Meaning::Index));
        for token in field.tokens {
            match token.meaning() {
                Meaning::Name if token.is_punctuation() && node.name.is_empty() => {}
                Meaning::Name => {
                    if !node.name.is_empty() && node.has_log() {
                        nodes.push(std::mem::take(&mut node));
                    }
                    node.name.push(token);
                }
                meaning if meaning.is_entry() => {
                    node.entries.push(Entry { token, index_heading: index_heading.take() });
                }
                meaning if meaning.is_used() => node.values.push(token),
                _ => {}
            }
        }
        // Under the headings `1 | … | 9`, an empty middle cell stands for omitted entries, as if it held the ellipsis.
        let ellipsis = index_heading.filter(|token| token.is_symbol("…") && field.tokens.is_empty());
        node.entries.extend(ellipsis.map(|token| Entry { token, index_heading: None }));
    }
    if !node.name.is_empty() || !node.has_no_data() {
        nodes.push(node);
    }
    nodes
}

/// The mentions in all records, each with the nearest [ruler](Node::ruler) above it.
fn mentions_with_rulers<'a>(records: &[Record<'a>]) -> Vec<Node<'a>> {
    let (mut nodes, mut ruler) = (Vec::<Node<'a>>::new(), Rc::<Vec<_>>::default());
    for node in records.iter().flat_map(mentions) {
        let is_ruler = node.name.is_empty()
            && node.entries.is_empty()
            && node.values.iter().all(|token| token.means(Meaning::Index));
        if is_ruler && nodes.is_empty() {
            // Above the first node, a ruler may be spread over several lines.
            Rc::make_mut(&mut ruler).extend(node.values);
        } else if is_ruler && node.values.len() > 1 {
            // If there was no ruler before, this one also numbers the logs above it.
            if std::mem::replace(&mut ruler, Rc::new(node.values)).is_empty() {
                nodes.iter_mut().for_each(|earlier_node| earlier_node.ruler = ruler.clone());
            }
        } else {
            nodes.push(Node { ruler: ruler.clone(), ..node });
        }
    }
    nodes
}

/// Merges each mention without a name into the node above it, unless it is a node of its own.
fn join_unnamed<'a>(mut mentions: Vec<Node<'a>>, questions: &mut Questions<'_>) -> Vec<Node<'a>> {
    // A slide with the names in one text box and the logs in another is copied as all names, then all logs.
    let name_count = mentions.iter().take_while(|node| !node.name.is_empty() && !node.has_log()).count();
    if mentions.len() == 2 * name_count && mentions[name_count..].iter().all(|node| node.name.is_empty()) {
        let logs = mentions.split_off(name_count);
        mentions.iter_mut().zip(logs).for_each(|(node, log)| node.merge(log));
    }
    let mut nodes: Vec<Node<'a>> = Vec::new();
    for node in mentions {
        let mut continues = |node_above: &Node<'_>| {
            // If only one of the two lines has entries, the named node still gets just one log.
            if !node_above.name.is_empty() && (node.entries.is_empty() || node_above.entries.is_empty()) {
                return true;
            }
            // A line such as `index 2, term 1` cannot be the start of a log.
            let is_later_entry = node.entries.len() == 1
                && node.values_marked(Meaning::Index).iter().any(|token| token.value() > Some(1));
            let is_new_node = node_above.name.is_empty() && !is_later_entry || node.has_value(Meaning::Role);
            let proposed_choice = if is_new_node { Choice::UnnamedAreNodes } else { Choice::UnnamedContinue };
            questions.ask(&[Choice::UnnamedContinue, Choice::UnnamedAreNodes], proposed_choice)
                == Choice::UnnamedContinue
        };
        match nodes.last_mut() {
            Some(node_above) if node.name.is_empty() && !node.is_separate && continues(node_above) => {
                node_above.merge(node);
            }
            _ => nodes.push(node),
        }
    }
    nodes
}

/// Resolves repeated names. Two lines that start with `S1` can show that node at two times, list one of its entries
/// each, or describe different nodes.
fn join_repeats<'a>(
    unmerged_mentions: Vec<Node<'a>>,
    questions: &mut Questions<'_>,
) -> Result<Vec<Node<'a>>, PasteError> {
    let mut mentions_by_name: Vec<(String, Vec<Node<'a>>)> = Vec::new();
    // A line such as `S1: commitIndex=2` adds to the line with S1's log, and does not count as a repetition.
    let has_only_variables = |node: &Node<'_>| !node.values.is_empty() && !node.has_log();
    for node in unmerged_mentions {
        let name = joined_text(&node.name).to_lowercase();
        // Several nodes can be called "Follower" or "old leader", or have no name.
        let identifies_one_node = !node.name.iter().all(|token| token.is_role() || token.is(Word::Negation));
        match mentions_by_name.iter_mut().find(|(other_name, _)| identifies_one_node && *other_name == name) {
            Some((_, namesakes)) => match namesakes.last_mut() {
                Some(last_mention) if has_only_variables(last_mention) || has_only_variables(&node) => {
                    last_mention.merge(node);
                }
                _ => namesakes.push(node),
            },
            None => mentions_by_name.push((name, vec![node])),
        }
        if mentions_by_name.len() > REPLICAS_MAX.into() {
            return Err(PasteError::TooManyNodes);
        }
    }
    let state_count = mentions_by_name.iter().map(|(_, namesakes)| namesakes.len()).max().ok_or(PasteError::NoLogs)?;
    let mentions = || mentions_by_name.iter().flat_map(|(_, namesakes)| namesakes);
    let has_one_entry_per_line = mentions().all(|node| node.entries.len() < 2 && !node.has_value(Meaning::Length));
    let repeated_name_count = mentions_by_name.iter().filter(|(_, namesakes)| namesakes.len() > 1).count();
    let proposed_choice =
        if has_one_entry_per_line && (mentions_by_name.len() > 1 || mentions().any(|node| !node.values.is_empty())) {
            Choice::RepeatsContinue
        } else if repeated_name_count > 1 {
            Choice::State(1)
        } else {
            Choice::RepeatsAreNodes
        };
    let options = (1..=state_count.min(STATES_MAX)).map(Choice::State);
    let options: Vec<Choice> = options.chain([Choice::RepeatsContinue, Choice::RepeatsAreNodes]).collect();
    let choice = if state_count > 1 { questions.ask(&options, proposed_choice) } else { Choice::RepeatsAreNodes };
    let mut nodes: Vec<Node<'a>> = Vec::new();
    for (_, namesakes) in mentions_by_name {
        let mention_count = namesakes.len();
        for (state_number, node) in (1..).zip(namesakes) {
            match (choice, nodes.last_mut()) {
                // A node that a later state omits is unchanged.
                (Choice::State(chosen_state), _) if state_number != chosen_state.min(mention_count) => node.discard(),
                (Choice::RepeatsContinue, Some(last_mention)) if state_number > 1 => last_mention.merge(node),
                _ => nodes.push(node),
            }
        }
    }
    Ok(nodes)
}

/// The nodes that the text describes. It fails if there are too many, or if nothing looks like a log.
pub fn collect<'a>(records: &[Record<'a>], questions: &mut Questions<'_>) -> Result<Vec<Node<'a>>, PasteError> {
    let nodes = join_repeats(join_unnamed(mentions_with_rulers(records), questions), questions)?;
    // A name alone is an empty log only in a table, or with a colon as in `S1:`.
    let is_empty_log = |record: &Record<'_>| {
        record.has_meaning(Meaning::Name) && record.as_line().is_none_or(|line| line[line.len() - 1].is_symbol(":"))
    };
    if nodes.iter().all(Node::has_no_data) && !records.iter().any(is_empty_log) {
        return Err(PasteError::NoLogs);
    }
    if nodes.len() > REPLICAS_MAX.into() { Err(PasteError::TooManyNodes) } else { Ok(nodes) }
}
