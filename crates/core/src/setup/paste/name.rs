//! Finds the name of a node at the start of a line or a cell of [pasted logs](super).
//!
//! The *label* is the text that introduces the log, such as `Leader S1` in `Leader S1: 1 1 2`. The *name* is the part
//! of it that identifies the node, here `S1`. Its tokens are marked with [`Meaning::Name`].
//!
//! A string of symbols, such as `":="`, matches any one of its characters.

use super::answers::Meaning;
use super::token::{
    Kind, Token, Tokens, end_of, has_word, is_adjacent_at, is_number_at, is_symbol_at, mark_unmarked, word_at,
};
use super::words::Word;

/// The most tokens in a label. Longer labels are sentences, whose exact end does not matter.
const LABEL_TOKENS_MAX: usize = 24;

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
fn colon_position(tokens: Tokens<'_>, position: usize) -> Option<usize> {
    let is_remark = is_symbol_at(tokens, position, "([")
        && (!is_number_at(tokens, position + 1) || is_adjacent_at(tokens, end_of(tokens, position)));
    let position = if is_remark { end_of(tokens, position) } else { position };
    let is_only_colon =
        || tokens.len() > position + 2 && !tokens[position + 1..].iter().any(|token| token.is_symbol(":←"));
    let joins_pair = || {
        position > 0
            && is_number_at(tokens, position - 1)
            && is_adjacent_at(tokens, position + 1)
            && is_number_at(tokens, position + 1)
    };
    // `Server 1:1` and `1:1 1 2` have a label, although they start like a pair.
    let ends_label = || !joins_pair() || position > 1 && tokens[position - 2].is(Word::Node) || is_only_colon();
    (is_symbol_at(tokens, position, ":=") && ends_label()).then_some(position)
}

/// Whether the token at a position continues the label before it. For `is_numbered`, see [`mark_name`].
fn continues_label(tokens: Tokens<'_>, position: usize, is_numbered: bool) -> bool {
    let (previous_word, has_colon) =
        (word_at(tokens, position.wrapping_sub(1)), || colon_position(tokens, position + 1).is_some());
    let is_identifier = |position: usize| matches!(word_at(tokens, position), Some(Word::Identifier(_)));
    match tokens[position].kind {
        // `T1` is a name in `T1: 1 1`, and a term elsewhere.
        Kind::Word(Word::PrefixedTerm) => position == 0 && has_colon() && !is_adjacent_at(tokens, 2),
        // A command ends the label, as in `S1 x=3`. An assigned list is the log, as in `a ← [1, 1]`.
        Kind::Word(Word::Letter(_) | Word::Other) => {
            let is_variable = position > 0 && !matches!(previous_word, Some(Word::Node | Word::Role(_) | Word::Log));
            let is_assignment =
                is_symbol_at(tokens, position + 1, "←") || is_variable && is_symbol_at(tokens, position + 1, "=");
            !is_assignment || is_symbol_at(tokens, position + 2, "[{")
        }
        Kind::Word(Word::Log) => position == 0 || has_colon(),
        Kind::Word(
            Word::Empty | Word::State | Word::Command | Word::Snapshot | Word::PrefixedIndex | Word::Invalid,
        ) => false,
        Kind::Word(word) => word.value_meaning().is_none(),
        Kind::Number if position == 0 => is_numbered,
        Kind::Number => match previous_word {
            _ if is_adjacent_at(tokens, position) => true,
            Some(Word::Node) => true,
            None | Some(Word::Identifier(_) | Word::Filler) => false,
            Some(Word::Log) if tokens[position - 1].text.eq_ignore_ascii_case("entry") => false,
            _ => is_numbered || has_colon(),
        },
        Kind::Symbol('#') => is_number_at(tokens, position + 1),
        // "S1, S2: 1 1"
        Kind::Symbol(',' | '、' | '&' | '…') => {
            position > 0 && is_identifier(position - 1) && is_identifier(position + 1)
        }
        // One token in brackets, as in `log[1]:` or `Leader (S1)`.
        Kind::Symbol('[' | '(') => {
            let takes_id =
                matches!(previous_word, Some(Word::Log | Word::Node)) && colon_position(tokens, position).is_some();
            tokens[position].bracket_span == 3
                && (takes_id || matches!(previous_word, Some(Word::Role(_))) && is_identifier(position + 1))
        }
        // "host:8001: 1 1"
        Kind::Symbol(':') => {
            is_adjacent_at(tokens, position + 1)
                && is_number_at(tokens, position + 1)
                && is_symbol_at(tokens, position + 2, ":")
                && !is_adjacent_at(tokens, position + 3)
        }
        // Punctuation inside a name, as in `db.east/1`.
        Kind::Symbol(symbol) => {
            "-_./".contains(symbol)
                && position > 0
                && is_adjacent_at(tokens, position)
                && is_adjacent_at(tokens, position + 1)
        }
    }
}

/// Marks the value of `id: 1` or `node=S1`, wherever it is.
fn mark_name_after_key(tokens: Tokens<'_>) -> Option<Label> {
    // The position of the name's last token. It follows the key, the colon, and perhaps a word such as "Server".
    let last_of_name =
        |key_position: usize| if tokens[key_position + 2].is(Word::Node) { key_position + 3 } else { key_position + 2 };
    // `node: 1 1 2` is a log, `client id: 1` is not about a node, and a deeply nested id belongs to an entry.
    let is_key = |&position: &usize| {
        (tokens[position].is(Word::Id) || tokens[position].is(Word::Node))
            && is_symbol_at(tokens, position + 1, ":=")
            && tokens.get(position + 2).is_some_and(|token| !token.is_punctuation())
            && !is_number_at(tokens, last_of_name(position) + 1)
            && tokens[position].bracket_depth <= tokens[0].bracket_depth + 1
            && word_at(tokens, position.wrapping_sub(1)).is_none()
    };
    let position = (0..tokens.len()).find(is_key)?;
    // A name at the start of the line takes precedence, as in `S1: id=7`.
    if position > 0 && matches!(tokens[0].word(), Some(Word::Identifier(_) | Word::Letter(_) | Word::Node)) {
        return None;
    }
    tokens[position].mark(Meaning::Label);
    mark_unmarked(&tokens[position + 2..end_of(tokens, last_of_name(position))], Meaning::Name);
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
            &label[..label.iter().position(describes_role).filter(|&position| position > 0).unwrap_or(label.len())]
        };
    &name[..name.len() - name.iter().rev().take_while(is_padding).count()]
}

/// Marks the name in a line, and describes its label. If `is_numbered`, the first number belongs to the name even
/// without a colon, as in `Follower 2 1 1`.
pub fn mark_name(line: Tokens<'_>, is_numbered: bool) -> Label {
    if let Some(label) = mark_name_after_key(line) {
        return label;
    }
    let is_bullet = |token: &&Token<'_>| token.is_punctuation() && !token.is_symbol("_") || token.is_symbol("*!");
    let mut start = line.iter().take_while(is_bullet).count();
    // Skip a list number such as `1.`, or the role in "Leader: S1". Either is two tokens, and a tab may follow.
    let after_prefix = start + 2 + usize::from(is_symbol_at(line, start + 2, "\t"));
    let has_name_after_prefix = matches!(word_at(line, after_prefix), Some(Word::Identifier(_) | Word::Node));
    if is_number_at(line, start) && is_symbol_at(line, start + 1, ".)、") && word_at(line, after_prefix).is_some() {
        if continues_label(&line[after_prefix..], 0, false) {
            line[start].mark(Meaning::Label);
            start = after_prefix;
        }
    } else if has_name_after_prefix && line[start].is_role() && line[start + 1].is_symbol(":") {
        start = after_prefix;
    }
    let tokens = &line[start..];
    let mut label_length = (0..tokens.len().min(LABEL_TOKENS_MAX))
        .take_while(|&position| continues_label(tokens, position, is_numbered))
        .count();
    if label_length == 0 && !tokens.is_empty() && tokens[0].word().is_none() {
        // "1:", "1)", an address or a symbol.
        let unspaced_length = 1
            + (1..)
                .take_while(|&position| is_adjacent_at(tokens, position) && !tokens[position].is_symbol(":=()["))
                .count();
        if is_symbol_at(tokens, 1, ").")
            && tokens.get(2).is_some_and(|token| token.spaces_before > 0 && !token.is_symbol("("))
        {
            label_length = 1;
        } else if colon_position(tokens, unspaced_length).is_some()
            && (tokens[0].bracket_depth == 0
                || is_symbol_at(tokens, 2, "[{")
                || word_at(tokens, 2) == Some(Word::Empty))
        {
            label_length = unspaced_length;
        }
    }
    let (label, name) = (&tokens[..label_length], name_in_label(&tokens[..label_length]));
    // In `(x, 1)` or `[t=1]`, the first word is part of an entry.
    let is_tuple = start > 0 && line[start - 1].is_symbol("([") && is_symbol_at(tokens, label_length, "=,");
    if name.is_empty() || is_tuple {
        // The log starts after the bullet, if there is one.
        let end = usize::from(is_symbol_at(line, 0, "-•*#>") && !is_adjacent_at(line, 1));
        return Label { kind: LabelKind::Absent, end, has_colon: false };
    }
    // Include a closing mark, as in `(a)` or `a.`.
    let label_end = label_length + usize::from(is_symbol_at(tokens, label_length, ")]>."));
    let colon_index = colon_position(tokens, label_end);
    let is_identifying =
        |token: &Token<'_>| !matches!(token.word(), Some(Word::Other | Word::Node | Word::Id | Word::Filler));
    let kind = match label[0].word() {
        Some(Word::Caption) => LabelKind::Caption,
        Some(Word::Identifier(_)) if colon_index.is_some() => LabelKind::Node,
        _ if has_word(label, Word::Other) || !name.iter().any(is_identifying) => LabelKind::Words,
        _ => LabelKind::Node,
    };
    name.iter()
        .filter(|token| token.is_unmarked() && token.bracket_span == 1)
        .for_each(|token| token.mark(Meaning::Name));
    Label {
        kind,
        end: start + colon_index.map_or(label_end, |position| position + 1),
        has_colon: colon_index.is_some(),
    }
}
