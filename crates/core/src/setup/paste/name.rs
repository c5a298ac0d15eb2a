//! Finds the name of a node at the start of a line or a cell of [pasted logs](super).
//!
//! The *label* is the text that introduces the log, such as `Leader S1` in `Leader S1: 1 1 2`. The *name* is the part
//! of it that identifies the node, here `S1`. Its tokens are marked with [`Meaning::Name`].

use super::answers::Meaning;
use super::token::{Kind, Token, Tokens, adjacent_at, after, has_word, mark_at, mark_rest, number_at, word_at};
use super::words::Word;

/// Longer labels are sentences, whose exact end does not matter.
const LENGTH_MAX: usize = 24;

/// How much a label looks like the name of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Absent,
    /// It starts with a word such as "Figure".
    Caption,
    /// Ordinary words, such as "Alice" or "Midterm".
    Words,
    /// "S1", "Server 1", "Leader", "a" or "1".
    Node,
}

pub struct Label {
    pub form: Form,
    /// The position after the label and its colon.
    pub end: usize,
    pub has_colon: bool,
}

/// The position of the colon or `=` after a label that ends at `at`. A remark in brackets may come between them. In
/// `1:1 1:2`, the colons join pairs and do not count.
fn colon(tokens: Tokens<'_>, at: usize) -> Option<usize> {
    let is_remark = mark_at(tokens, at, "([") && (!number_at(tokens, at + 1) || adjacent_at(tokens, after(tokens, at)));
    let at = if is_remark { after(tokens, at) } else { at };
    let is_only = || tokens.len() > at + 2 && !tokens[at + 1..].iter().any(|it| it.is_mark(":←"));
    let joins = || at > 0 && number_at(tokens, at - 1) && adjacent_at(tokens, at + 1) && number_at(tokens, at + 1);
    (mark_at(tokens, at, ":=") && (!joins() || at > 1 && tokens[at - 2].is(Word::Node) || is_only())).then_some(at)
}

/// Whether the token at a position continues the label before it. For `is_numbered`, see [`mark`].
fn continues(tokens: Tokens<'_>, at: usize, is_numbered: bool) -> bool {
    let (previous, has_colon) = (word_at(tokens, at.wrapping_sub(1)), || colon(tokens, at + 1).is_some());
    let is_identifier = |at: usize| matches!(word_at(tokens, at), Some(Word::Identifier(_)));
    match tokens[at].kind {
        Kind::Word(Word::Entry) => at == 0 && has_colon() && !adjacent_at(tokens, 2),
        Kind::Word(Word::Letter(_) | Word::Other) => {
            let is_variable = at > 0 && !matches!(previous, Some(Word::Node | Word::Role(_) | Word::Log));
            let assigns = mark_at(tokens, at + 1, "←") || is_variable && mark_at(tokens, at + 1, "=");
            !assigns || mark_at(tokens, at + 2, "[{")
        }
        Kind::Word(Word::Log) => at == 0 || has_colon(),
        Kind::Word(Word::Empty | Word::State | Word::Command | Word::Snapshot | Word::Position | Word::Invalid) => {
            false
        }
        Kind::Word(word) => word.key().is_none(),
        Kind::Number if at == 0 => is_numbered,
        Kind::Number => match previous {
            _ if adjacent_at(tokens, at) => true,
            Some(Word::Node) => true,
            None | Some(Word::Identifier(_) | Word::Filler) => false,
            Some(Word::Log) if tokens[at - 1].text.eq_ignore_ascii_case("entry") => false,
            _ => is_numbered || has_colon(),
        },
        Kind::Mark('#') => number_at(tokens, at + 1),
        // "S1, S2: 1 1"
        Kind::Mark(',' | '、' | '&' | '…') => at > 0 && is_identifier(at - 1) && is_identifier(at + 1),
        Kind::Mark('[' | '(') => {
            let takes_id = matches!(previous, Some(Word::Log | Word::Node)) && colon(tokens, at).is_some();
            tokens[at].span == 3 && (takes_id || matches!(previous, Some(Word::Role(_))) && is_identifier(at + 1))
        }
        // "host:8001: 1 1"
        Kind::Mark(':') => {
            adjacent_at(tokens, at + 1)
                && number_at(tokens, at + 1)
                && mark_at(tokens, at + 2, ":")
                && !adjacent_at(tokens, at + 3)
        }
        Kind::Mark(mark) => "-_./".contains(mark) && at > 0 && adjacent_at(tokens, at) && adjacent_at(tokens, at + 1),
    }
}

/// Marks the value of `id: 1` or `node=S1`, wherever it is.
fn mark_keyed(tokens: Tokens<'_>) -> Option<Label> {
    let is_key = |&at: &usize| {
        (tokens[at].is(Word::Id) || tokens[at].is(Word::Node))
            && mark_at(tokens, at + 1, ":=")
            && tokens.get(at + 2).is_some_and(|it| !it.is_layout())
            && !number_at(tokens, at + 3 + usize::from(tokens[at + 2].is(Word::Node)))
            && tokens[at].depth <= tokens[0].depth + 1
            && word_at(tokens, at.wrapping_sub(1)).is_none()
    };
    let at = (0..tokens.len()).find(is_key)?;
    if at > 0 && matches!(tokens[0].word(), Some(Word::Identifier(_) | Word::Letter(_) | Word::Node)) {
        return None;
    }
    tokens[at].mark(Meaning::Label);
    mark_rest(&tokens[at + 2..after(tokens, at + 2 + usize::from(tokens[at + 2].is(Word::Node)))], Meaning::Name);
    Some(Label { form: Form::Node, end: 0, has_colon: true })
}

/// The part of a label that identifies the node: "S1" in "Leader S1", and "Server 2" in "Server 2 is down".
fn core(label: Tokens<'_>) -> Tokens<'_> {
    let is_identifier = |it: &Token<'_>| matches!(it.word(), Some(Word::Identifier(_)));
    let is_padding = |it: &&Token<'_>| it.is(Word::Filler) || it.is(Word::Log) || it.is_layout();
    let name =
        if let Some((first, last)) = label.iter().position(is_identifier).zip(label.iter().rposition(is_identifier)) {
            let glued = label[last + 1..].iter().take_while(|it| it.spaces == 0 && !it.is_role()).count();
            &label[first - usize::from(first > 0 && label[first - 1].is(Word::Node))..=last + glued]
        } else {
            let label = &label[label.iter().take_while(is_padding).count()..];
            let is_extra = |it: &Token<'_>| it.is_role() || it.is(Word::Negation);
            &label[..label.iter().position(is_extra).filter(|&at| at > 0).unwrap_or(label.len())]
        };
    &name[..name.len() - name.iter().rev().take_while(is_padding).count()]
}

/// Marks the name in a line, and describes its label. If `is_numbered`, the first number belongs to the name even
/// without a colon, as in `Follower 2 1 1`.
pub fn mark(line: Tokens<'_>, is_numbered: bool) -> Label {
    if let Some(label) = mark_keyed(line) {
        return label;
    }
    let is_bullet = |it: &&Token<'_>| it.is_layout() && !it.is_mark("_") || it.is_mark("*!");
    let mut start = line.iter().take_while(is_bullet).count();
    // A list number, or the role in "Leader: S1".
    let second = start + 2 + usize::from(mark_at(line, start + 2, "\t"));
    let is_name = matches!(word_at(line, second), Some(Word::Identifier(_) | Word::Node));
    if number_at(line, start) && mark_at(line, start + 1, ".)、") && word_at(line, second).is_some() {
        if continues(&line[second..], 0, false) {
            line[start].mark(Meaning::Label);
            start = second;
        }
    } else if is_name && line[start].is_role() && line[start + 1].is_mark(":") {
        start = second;
    }
    let tokens = &line[start..];
    let mut length = (0..tokens.len().min(LENGTH_MAX)).take_while(|&at| continues(tokens, at, is_numbered)).count();
    if length == 0 && !tokens.is_empty() && tokens[0].word().is_none() {
        // "1:", "1)", an address or a symbol.
        let glued = 1 + (1..).take_while(|&at| adjacent_at(tokens, at) && !tokens[at].is_mark(":=()[")).count();
        if mark_at(tokens, 1, ").") && tokens.get(2).is_some_and(|it| it.spaces > 0 && !it.is_mark("(")) {
            length = 1;
        } else if colon(tokens, glued).is_some()
            && (tokens[0].depth == 0 || mark_at(tokens, 2, "[{") || word_at(tokens, 2) == Some(Word::Empty))
        {
            length = glued;
        }
    }
    let (label, name) = (&tokens[..length], core(&tokens[..length]));
    let is_tuple = start > 0 && line[start - 1].is_mark("([") && mark_at(tokens, length, "=,");
    if name.is_empty() || is_tuple {
        let end = usize::from(mark_at(line, 0, "-•*#>") && !adjacent_at(line, 1));
        return Label { form: Form::Absent, end, has_colon: false };
    }
    let closed = length + usize::from(mark_at(tokens, length, ")]>."));
    let colon = colon(tokens, closed);
    let is_typical = |it: &Token<'_>| !matches!(it.word(), Some(Word::Other | Word::Node | Word::Id | Word::Filler));
    let form = match label[0].word() {
        Some(Word::Caption) => Form::Caption,
        Some(Word::Identifier(_)) if colon.is_some() => Form::Node,
        _ if has_word(label, Word::Other) || !name.iter().any(is_typical) => Form::Words,
        _ => Form::Node,
    };
    name.iter().filter(|it| it.is_unmarked() && it.span == 1).for_each(|it| it.mark(Meaning::Name));
    Label { form, end: start + colon.map_or(closed, |at| at + 1), has_colon: colon.is_some() }
}
