//! A line of indexes above or below logs that are not in a table, such as `index 10 11 12`.

use super::entries::{Entry, Value};
use super::label::{Split, split};
use super::node::Node;
use super::reader::Reader;
use super::reading::Choice;
use super::records::Record;
use super::token::{Token, word_at};
use super::words::Word;
use crate::raft::REPLICAS_MAX;

#[derive(Clone, Debug, Default)]
pub struct Ruler {
    /// Numbers and ellipses.
    pub marks: Vec<Token>,
    /// The words around them.
    pub words: Vec<Token>,
}

impl Ruler {
    /// Reads a line whose numbers count upwards.
    pub fn read(tokens: &[Token]) -> Option<Self> {
        let tokens = match tokens {
            [words @ .., last] if last.inner().is_some() => &[words, last.inner()?].concat(),
            _ => tokens,
        };
        let content = tokens.iter().filter(|it| !it.is_layout()).cloned();
        let (marks, words): (Vec<Token>, Vec<Token>) = content.partition(|it| it.number().is_some() || it.is_mark("…"));
        let ruler = Self { marks, words };
        let is_step = |pair: &[Token]| match (pair[0].number(), pair[1].number()) {
            (Some(one), Some(next)) => next == one + 1 || next > one && ruler.is_titled(),
            _ => true,
        };
        let is_title = |token: &Token| match token.word() {
            Some(Word::Index | Word::Log | Word::Node | Word::Id | Word::Filler | Word::Letter('i')) => true,
            Some(Word::Other) => ruler.words.len() <= 2,
            _ => false,
        };
        (ruler.marks.windows(2).all(is_step) && ruler.words.iter().all(is_title)).then_some(ruler)
    }

    /// Whether it says that its numbers are indexes.
    pub fn is_titled(&self) -> bool {
        self.words.iter().any(|it| it.is(Word::Index))
    }

    /// The indexes of entries that follow each other from the first mark on.
    pub fn packed(&self, entries: &[Entry]) -> Vec<Option<u64>> {
        let (mut marks, mut previous) = (self.marks.iter().peekable(), None);
        let index = |entry: &Entry| {
            let has_ellipsis = marks.next_if(|it| it.number().is_none()).is_some();
            previous = match entry.value {
                Value::Ellipsis if has_ellipsis => return None,
                // Without an ellipsis of its own, the ruler does not say where the log continues.
                Value::Ellipsis => {
                    marks.by_ref().for_each(drop);
                    None
                }
                Value::Gap | Value::EmptyCell if has_ellipsis => return None,
                _ => marks.next().and_then(Token::number).or(previous.map(|index| index + 1)),
            };
            previous
        };
        entries.iter().map(index).collect()
    }

    /// The indexes above entries that spaces have lined up, if each entry has one.
    pub fn aligned(&self, entries: &[Entry]) -> Option<Vec<Option<u64>>> {
        let mut marks = self.marks.iter();
        let mut above = |entry: &Entry| {
            let first = entry.tokens.first()?;
            marks.find(|mark| first.overlaps(&mark.columns)).map(Token::number)
        };
        entries.iter().map(&mut above).collect()
    }
}

/// Whether a line of ascending numbers before the first log is a ruler, although it does not say so.
fn is_untitled_ruler(ruler: &Ruler, record: &Record, after: &[Record], reader: &mut Reader<'_>) -> bool {
    let numbers = |tokens: &[Token]| tokens.iter().filter_map(Token::number).collect::<Vec<_>>();
    let own = numbers(&ruler.marks);
    let has_values = |it: &Split<'_>| it.body.iter().any(|token| token.word().is_none() && !token.is_layout());
    let logs: Vec<Split<'_>> = after
        .iter()
        .take(usize::from(REPLICAS_MAX) * 2)
        .map(|it| split(&it.tokens, false))
        .filter(has_values)
        .collect();
    let Some(next) = logs.first().filter(|_| own.len() > 1 && !record.is_item) else { return false };
    let line = record.tokens[0].line;
    let options = [Choice::LineIsIndexes(line), Choice::LineIsNode(line)];
    let is_name = |it: &Split<'_>| {
        matches!(word_at(it.label, 0), Some(Word::Identifier(_) | Word::Letter(_) | Word::Role(_)) | None)
            && !it.label.is_empty()
    };
    let choice = match word_at(&ruler.words, 0) {
        None if !next.label.is_empty() => reader.state(options[0]),
        None => {
            let is_longest = logs.iter().all(|it| numbers(it.body).len() <= own.len() + 1);
            let is_apart = own[0] < 2 || logs.iter().flat_map(|it| numbers(it.body)).all(|it| it < own[0]);
            if own.len() < 3 || logs.len() < 2 || !is_longest || !is_apart {
                return false;
            }
            reader.ask(&[options[1], options[0]])
        }
        // "Server 1: 2 3"
        _ if split(&record.tokens, false).label.iter().any(|it| it.number().is_some()) => return false,
        Some(Word::Letter(_)) if !matches!(word_at(next.label, 0), Some(Word::Letter(_))) => reader.state(options[0]),
        Some(word) if word != Word::Other && word_at(next.label, 0) == Some(word) && !next.has_colon => {
            reader.ask(&[options[1], options[0]])
        }
        Some(Word::Node | Word::Id) => reader.state(options[0]),
        Some(Word::Log) if is_name(next) && ruler.words[0].bytes == record.tokens[0].bytes => reader.state(options[0]),
        Some(Word::Other) if is_name(next) || record.tokens.iter().any(Token::is_separator) && !next.has_colon => {
            reader.ask(&options)
        }
        _ => return false,
    };
    choice == options[0]
}

/// Separates the rulers, each with the byte at which it starts, from the other records.
pub fn take_rulers(all: Vec<Record>, reader: &mut Reader<'_>) -> (Vec<(usize, Ruler)>, Vec<Record>) {
    let (mut rulers, mut is_ruler): (Vec<(usize, Ruler)>, _) = (Vec::new(), vec![false; all.len()]);
    let mut is_before_logs = true;
    for (at, record) in all.iter().enumerate() {
        let ruler = Ruler::read(&record.tokens);
        // A table in a PDF is copied with one cell per line.
        if let (Some((_, above)), [cell]) =
            (rulers.last_mut().filter(|_| at > 0 && is_ruler[at - 1]), &record.tokens[..])
            && cell.number().is_some_and(|number| {
                above.marks.last().is_none_or(|last| last.number().map(|it| it + 1) == Some(number))
            })
            && above.marks.first().is_none_or(|first| above.words.first().is_some_and(|word| word.line < first.line))
        {
            above.marks.push(cell.clone());
            is_ruler[at] = true;
        } else if let Some(ruler) =
            ruler.filter(|it| it.is_titled() || is_before_logs && is_untitled_ruler(it, record, &all[at + 1..], reader))
        {
            is_before_logs &= ruler.marks.is_empty();
            rulers.push((record.tokens[0].bytes.start, ruler));
            is_ruler[at] = true;
        } else {
            let line = split(&record.tokens, false);
            let is_text = matches!(word_at(line.label, 0), Some(Word::Caption | Word::Other))
                && line.body.iter().filter(|it| it.number().is_some()).count() < 2;
            is_before_logs &= is_text
                || record.tokens[0].is_mark("#")
                || line.label.is_empty() && word_at(line.body, 0).is_some()
                || line.body.is_empty()
                    && !line.label.iter().any(|it| {
                        matches!(it.word(), Some(Word::Identifier(_) | Word::Letter(_) | Word::Role(_)) | None)
                    });
        }
    }
    rulers.retain(|(_, ruler)| !ruler.marks.is_empty());
    (rulers, all.into_iter().zip(is_ruler).filter(|(_, is_ruler)| !is_ruler).map(|(record, _)| record).collect())
}

/// Gives each entry the index from the last ruler above it, or else from the first ruler.
pub fn apply_rulers(nodes: &mut [Node], rulers: &[(usize, Ruler)], reader: &mut Reader<'_>) {
    let ruler_of = |node: &Node| {
        let start = node.log.entries.iter().find_map(|it| it.tokens.first()).map_or(node.start, |it| it.bytes.start);
        rulers.iter().rfind(|(at, _)| *at < start).or(rulers.first()).map(|(_, ruler)| ruler)
    };
    let is_lined_up = nodes.iter().any(|node| {
        ruler_of(node).is_some_and(|it| {
            !node.log.entries.is_empty() && it.aligned(&node.log.entries) == Some(it.packed(&node.log.entries))
        })
    });
    for node in nodes {
        let Some(ruler) = ruler_of(node) else { continue };
        reader.account(&ruler.marks);
        reader.account(&ruler.words.iter().filter(|it| !it.is(Word::Other)).cloned().collect::<Vec<_>>());
        let mut indexes = ruler.packed(&node.log.entries);
        let has_padding = node.log.entries.iter().any(|it| it.tokens.first().is_some_and(|first| first.spaces > 1));
        if let Some(aligned) =
            ruler.aligned(&node.log.entries).filter(|it| is_lined_up && has_padding && *it != indexes)
            && reader.ask(&[Choice::Aligned, Choice::Packed]) == Choice::Aligned
        {
            indexes = aligned;
        }
        node.log.entries.iter_mut().zip(indexes).for_each(|(entry, index)| entry.index = entry.index.or(index));
    }
}
