//! A node as the paste describes it, before it becomes a row.

use super::entries::{Entry, Log};
use super::facts::Facts;
use super::label::{Name, Split};
use super::reader::Reader;
use super::reading::Choice;
use super::token::{Token, leaves, mark_at, number_at};
use super::words::Word;

#[derive(Clone, Debug, Default)]
pub struct Node {
    /// The byte at which its description starts.
    pub start: usize,
    pub line: usize,
    pub name: Name,
    pub has_colon: bool,
    pub facts: Facts,
    pub log: Log,
    /// Whether the word "log" introduces its entries.
    pub has_log_key: bool,
    /// The tokens that only introduce something else, such as a list number.
    pub keys: Vec<Token>,
}

/// Whether a node's text has the word "term" for each entry.
pub fn repeats_term(body: &[Token]) -> bool {
    !body.iter().any(|it| it.is(Word::Log)) && leaves(body).iter().filter(|it| it.is(Word::Term)).count() > 1
}

/// Replaces an object such as `{term: 2, log: [1, 2]}` by its content.
pub fn open_objects(tokens: &[Token]) -> Vec<Token> {
    fn object(token: &Token) -> Option<&[Token]> {
        token.inner().filter(|inner| (0..inner.len()).any(|at| inner[at].is(Word::Log) && mark_at(inner, at + 1, ":=")))
    }
    tokens.iter().flat_map(|token| object(token).unwrap_or(std::slice::from_ref(token))).cloned().collect()
}

impl Node {
    pub fn at(first: &Token) -> Self {
        Self { start: first.bytes.start, line: first.line, ..Self::default() }
    }

    pub fn terms(&self) -> usize {
        self.log.entries.iter().filter(|it| it.has_term()).count()
    }

    /// Whether it has entries, or says that it has none.
    pub fn has_log(&self) -> bool {
        self.terms() > 0
            || self.log.is_enclosed
            || self.log.entries.iter().any(|it| it.is_blank() && !it.tokens.is_empty())
    }

    /// Reads a line. If `entries_have_term`, the word "term" introduces an entry instead of the node's term.
    pub fn read(first: &Token, split: &Split<'_>, entries_have_term: bool, reader: &mut Reader<'_>) -> Self {
        let mut node = Self { has_colon: split.has_colon, keys: split.marker.to_vec(), ..Self::at(first) };
        node.name = Name::read(split.label, split.has_colon, &mut node.facts);
        let mut body = split.body;
        // "id: 1" or "node: S1"
        if let ([key], [value, rest @ ..]) = (split.label, body)
            && split.has_colon
            && (key.is(Word::Id)
                || key.is(Word::Node) && (value.word().is_some() || rest.iter().any(|it| it.is(Word::Log))))
        {
            let length = 1 + rest
                .iter()
                .take_while(|it| !it.is_separator() && it.word().is_none_or(|word| !word.is_key() && word != Word::Log))
                .count();
            node.keys.push(key.clone());
            node.name = Name::read(&body[..length], true, &mut node.facts);
            body = &body[length..];
        }
        node.read_body(body, entries_have_term, reader);
        node
    }

    fn read_body(&mut self, body: &[Token], entries_have_term: bool, reader: &mut Reader<'_>) {
        let is_filler = |token: &&Token| token.is(Word::Filler);
        let starts_with_terms = body.first().is_some_and(|it| it.is(Word::Term)) && {
            let values = &body[1 + usize::from(mark_at(body, 1, ":\t|,"))..];
            let is_list = number_at(values, 0).is_some()
                && number_at(values, 1 + usize::from(mark_at(values, 1, ",\t|"))).is_some();
            let options = [Choice::TermIsCurrent, Choice::TermStartsLog];
            is_list && (self.name.tokens.is_empty() || reader.ask(&options) == Choice::TermStartsLog)
        };
        // The key comes before the entries, unlike the word in "1 1 2 longest log".
        let key_at = body.iter().position(|it| it.is(Word::Log)).filter(|&at| {
            mark_at(body, at + 1, ":=")
                || !Facts::default()
                    .extract(&body[..at], true)
                    .iter()
                    .any(|it| it.number().is_some() || it.inner().is_some())
        });
        let rest = match if starts_with_terms { Some(0) } else { key_at } {
            Some(at) => {
                self.has_log_key = true;
                self.keys.push(body[at].clone());
                let before = self.facts.extract(&body[..at], true);
                self.keys.extend(before.iter().filter(is_filler).cloned());
                let skipped = body[at + 1..].iter().take_while(|it| it.is_mark(":=") || is_filler(it)).count();
                let (padding, after) = body[at + 1..].split_at(skipped);
                self.keys.extend_from_slice(padding);
                let after = &after[usize::from(after.first().is_some_and(Token::is_separator))..];
                match after {
                    [list, rest @ ..]
                        if list.inner().is_some()
                            && !rest.iter().any(|it| it.inner().is_some())
                            && number_at(rest, 0).is_none() =>
                    {
                        self.facts.extract(rest, true);
                        vec![list.clone()]
                    }
                    _ => self.facts.extract(after, !repeats_term(after)),
                }
            }
            None => self.facts.extract(body, !entries_have_term),
        };
        let padding = rest.iter().take_while(is_filler).count();
        self.keys.extend_from_slice(&rest[..padding]);
        self.log = Log::read(&rest[padding..]);
    }

    /// Adds what another line says about the same node.
    pub fn absorb(&mut self, mut other: Self) {
        self.facts.append(other.facts);
        self.keys.extend(other.keys.into_iter().chain(other.name.tokens).chain(other.name.padding));
        if self.log.entries.iter().all(Entry::is_blank) && !other.log.entries.is_empty() {
            self.log.pairing = other.log.pairing;
        } else if !other.log.entries.is_empty() {
            self.log.pairing = Default::default();
        }
        self.log.is_enclosed |= other.log.is_enclosed;
        self.log.entries.append(&mut other.log.entries);
        self.log.commands.append(&mut other.log.commands);
    }
}
