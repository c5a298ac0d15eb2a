//! Finds the name of a node at the start of a line or a cell of [pasted logs](super).
//!
//! The *label* is the text that introduces the log, such as `Leader S1` in `Leader S1: 1 1 2`. The *name* is the part
//! of it that identifies the node, here `S1`. Its tokens are marked with [`Meaning::Name`].
//!
//! A string of symbols, such as `":="`, matches any one of its characters.

use super::answers::Meaning;
use super::token::{Kind, Token, Tokens, adjacent_at, end_of, has_word, mark_unmarked, number_at, symbol_at, word_at};
use super::words::Word;

/// The most tokens in a label. Longer labels are sentences, whose exact end does not matter.
const LENGTH_MAX: usize = 24;

/// How much a label looks like the name of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelKind {
    Absent,
    /// It starts with a word such as "Figure".
    Caption,
    /// Ordinary words, such as "Alice" or "Midterm".
    Words,
    /// "S1", "Server 1", "Leader", "a" or "1".
    Node,
}

pub struct Label {
    pub kind: LabelKind,
    /// The position after the label and its colon.
    pub end: usize,
    pub has_colon: bool,
}

/// The position of the colon or `=` after a label that ends at `position`. A remark in brackets may come between them.
/// In `1:1 1:2`, the colons join pairs and do not count.
fn colon_position(tokens: Tokens<'_>, at: usize) -> Option<usize> {
    let is_remark =
        symbol_at(tokens, at, "([") && (!number_at(tokens, at + 1) || adjacent_at(tokens, end_of(tokens, at)));
    let at = if is_remark { end_of(tokens, at) } else { at };
    let is_only_colon = || tokens.len() > at + 2 && !tokens[at + 1..].iter().any(|token| token.is_symbol(":←"));
    let joins_pair = || at > 0 && number_at(tokens, at - 1) && adjacent_at(tokens, at + 1) && number_at(tokens, at + 1);
    // `Server 1:1` and `1:1 1 2` have a label, although they start like a pair.
    let ends_label = || !joins_pair() || at > 1 && tokens[at - 2].is(Word::Node) || is_only_colon();
    (symbol_at(tokens, at, ":=") && ends_label()).then_some(at)
}

/// Whether the token at a position continues the label before it. For `is_numbered`, see [`mark_name`].
fn continues_label(tokens: Tokens<'_>, at: usize, is_numbered: bool) -> bool {
    let (previous, has_colon) = (word_at(tokens, at.wrapping_sub(1)), || colon_position(tokens, at + 1).is_some());
    let is_identifier = |at: usize| matches!(word_at(tokens, at), Some(Word::Identifier(_)));
    match tokens[at].kind {
        // `T1` is a name in `T1: 1 1`, and a term elsewhere.
        Kind::Word(Word::PrefixedTerm) => at == 0 && has_colon() && !adjacent_at(tokens, 2),
        // A command ends the label, as in `S1 x=3`. An assigned list is the log, as in `a ← [1, 1]`.
        Kind::Word(Word::Letter(_) | Word::Other) => {
            let is_variable = at > 0 && !matches!(previous, Some(Word::Node | Word::Role(_) | Word::Log));
            let assigns = symbol_at(tokens, at + 1, "←") || is_variable && symbol_at(tokens, at + 1, "=");
            !assigns || symbol_at(tokens, at + 2, "[{")
        }
        Kind::Word(Word::Log) => at == 0 || has_colon(),
        Kind::Word(
            Word::Empty | Word::State | Word::Command | Word::Snapshot | Word::PrefixedIndex | Word::Invalid,
        ) => false,
        Kind::Word(word) => word.value_meaning().is_none(),
        Kind::Number if at == 0 => is_numbered,
        Kind::Number => match previous {
            _ if adjacent_at(tokens, at) => true,
            Some(Word::Node) => true,
            None | Some(Word::Identifier(_) | Word::Filler) => false,
            Some(Word::Log) if tokens[at - 1].text.eq_ignore_ascii_case("entry") => false,
            _ => is_numbered || has_colon(),
        },
        Kind::Symbol('#') => number_at(tokens, at + 1),
        // "S1, S2: 1 1"
        Kind::Symbol(',' | '、' | '&' | '…') => at > 0 && is_identifier(at - 1) && is_identifier(at + 1),
        // One token in brackets, as in `log[1]:` or `Leader (S1)`.
        Kind::Symbol('[' | '(') => {
            let takes_id = matches!(previous, Some(Word::Log | Word::Node)) && colon_position(tokens, at).is_some();
            tokens[at].span == 3 && (takes_id || matches!(previous, Some(Word::Role(_))) && is_identifier(at + 1))
        }
        // "host:8001: 1 1"
        Kind::Symbol(':') => {
            adjacent_at(tokens, at + 1)
                && number_at(tokens, at + 1)
                && symbol_at(tokens, at + 2, ":")
                && !adjacent_at(tokens, at + 3)
        }
        // Punctuation inside a name, as in `db.east/1`.
        Kind::Symbol(mark) => "-_./".contains(mark) && at > 0 && adjacent_at(tokens, at) && adjacent_at(tokens, at + 1),
    }
}

/// Marks the value of `id: 1` or `node=S1`, wherever it is.
fn mark_name_after_key(tokens: Tokens<'_>) -> Option<Label> {
    // The position of the name's last token. It follows the key, the colon, and perhaps a word such as "Server".
    let last_of_name = |key: usize| if tokens[key + 2].is(Word::Node) { key + 3 } else { key + 2 };
    // `node: 1 1 2` is a log, `client id: 1` is not about a node, and a deeply nested id belongs to an entry.
    let is_key = |&at: &usize| {
        (tokens[at].is(Word::Id) || tokens[at].is(Word::Node))
            && symbol_at(tokens, at + 1, ":=")
            && tokens.get(at + 2).is_some_and(|token| !token.is_punctuation())
            && !number_at(tokens, last_of_name(at) + 1)
            && tokens[at].depth <= tokens[0].depth + 1
            && word_at(tokens, at.wrapping_sub(1)).is_none()
    };
    let at = (0..tokens.len()).find(is_key)?;
    // A name at the start of the line takes precedence, as in `S1: id=7`.
    if at > 0 && matches!(tokens[0].word(), Some(Word::Identifier(_) | Word::Letter(_) | Word::Node)) {
        return None;
    }
    tokens[at].mark(Meaning::Label);
    mark_unmarked(&tokens[at + 2..end_of(tokens, last_of_name(at))], Meaning::Name);
    Some(Label { kind: LabelKind::Node, end: 0, has_colon: true })
}

/// The part of a label that identifies the node: "S1" in "Leader S1", and "Server 2" in "Server 2 is down".
fn name_in_label(label: Tokens<'_>) -> Tokens<'_> {
    let is_identifier = |token: &Token<'_>| matches!(token.word(), Some(Word::Identifier(_)));
    let is_padding = |token: &&Token<'_>| token.is(Word::Filler) || token.is(Word::Log) || token.is_punctuation();
    let name =
        if let Some((first, last)) = label.iter().position(is_identifier).zip(label.iter().rposition(is_identifier)) {
            // Take the identifiers with a word such as "Server" before them and any attached text, as in `n1.local`.
            let unspaced_length =
                label[last + 1..].iter().take_while(|token| token.spaces_before == 0 && !token.is_role()).count();
            &label[first - usize::from(first > 0 && label[first - 1].is(Word::Node))..=last + unspaced_length]
        } else {
            // Without an identifier, take the words before a role: "Alice" in "Alice is leader".
            let label = &label[label.iter().take_while(is_padding).count()..];
            let describes_role = |token: &Token<'_>| token.is_role() || token.is(Word::Negation);
            &label[..label.iter().position(describes_role).filter(|&at| at > 0).unwrap_or(label.len())]
        };
    &name[..name.len() - name.iter().rev().take_while(is_padding).count()]
}

/// Marks the name in a line, and describes its label. If `is_numbered`, the first number belongs to the name even
/// without a colon, as in `Follower 2 1 1`.
pub fn mark(line: Tokens<'_>, is_numbered: bool) -> Label {
    if let Some(label) = mark_name_after_key(line) {
        return label;
    }
    let is_bullet = |token: &&Token<'_>| token.is_punctuation() && !token.is_symbol("_") || token.is_symbol("*!");
    let mut start = line.iter().take_while(is_bullet).count();
    // Skip a list number such as `1.`, or the role in "Leader: S1". Either is two tokens, and a tab may follow.
    let after_prefix = start + 2 + usize::from(symbol_at(line, start + 2, "\t"));
    let is_name = matches!(word_at(line, after_prefix), Some(Word::Identifier(_) | Word::Node));
    if number_at(line, start) && symbol_at(line, start + 1, ".)、") && word_at(line, after_prefix).is_some() {
        if continues_label(&line[after_prefix..], 0, false) {
            line[start].mark(Meaning::Label);
            start = after_prefix;
        }
    } else if is_name && line[start].is_role() && line[start + 1].is_symbol(":") {
        start = after_prefix;
    }
    let tokens = &line[start..];
    let mut length =
        (0..tokens.len().min(LENGTH_MAX)).take_while(|&at| continues_label(tokens, at, is_numbered)).count();
    if length == 0 && !tokens.is_empty() && tokens[0].word().is_none() {
        // "1:", "1)", an address or a symbol.
        let unspaced_length =
            1 + (1..).take_while(|&at| adjacent_at(tokens, at) && !tokens[at].is_symbol(":=()[")).count();
        if symbol_at(tokens, 1, ").")
            && tokens.get(2).is_some_and(|token| token.spaces_before > 0 && !token.is_symbol("("))
        {
            length = 1;
        } else if colon_position(tokens, unspaced_length).is_some()
            && (tokens[0].depth == 0 || symbol_at(tokens, 2, "[{") || word_at(tokens, 2) == Some(Word::Empty))
        {
            length = unspaced_length;
        }
    }
    let (label, name) = (&tokens[..length], name_in_label(&tokens[..length]));
    // In `(x, 1)` or `[t=1]`, the first word is part of an entry.
    let is_tuple = start > 0 && line[start - 1].is_symbol("([") && symbol_at(tokens, length, "=,");
    if name.is_empty() || is_tuple {
        // The log starts after the bullet, if there is one.
        let end = usize::from(symbol_at(line, 0, "-•*#>") && !adjacent_at(line, 1));
        return Label { kind: LabelKind::Absent, end, has_colon: false };
    }
    // Include a closing mark, as in `(a)` or `a.`.
    let label_end = length + usize::from(symbol_at(tokens, length, ")]>."));
    let colon = colon_position(tokens, label_end);
    let is_identifying =
        |token: &Token<'_>| !matches!(token.word(), Some(Word::Other | Word::Node | Word::Id | Word::Filler));
    let kind = match label[0].word() {
        Some(Word::Caption) => LabelKind::Caption,
        Some(Word::Identifier(_)) if colon.is_some() => LabelKind::Node,
        _ if has_word(label, Word::Other) || !name.iter().any(is_identifying) => LabelKind::Words,
        _ => LabelKind::Node,
    };
    name.iter().filter(|token| token.is_unmarked() && token.span == 1).for_each(|token| token.mark(Meaning::Name));
    Label { kind, end: start + colon.map_or(label_end, |at| at + 1), has_colon: colon.is_some() }
}
