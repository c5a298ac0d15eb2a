//! Divides lines that describe several nodes, so that each record describes at most one.

use super::node::open_objects;
use super::token::{Kind, Line, Token, mark_at, number_at, word_at};
use super::words::Word;

pub struct Record {
    /// Never empty.
    pub tokens: Vec<Token>,
    /// Whether punctuation set it apart, so that it cannot be a wrapped line or a heading.
    pub is_item: bool,
}

/// The items of `[[1, 1], [1]]` or `{"S1": [1, 1], "S2": [1]}`, perhaps after `logs =`.
fn collection(tokens: &[Token], is_only_line: bool) -> Option<(&[Token], Vec<&[Token]>)> {
    let at = tokens.iter().position(|it| it.inner().is_some())?;
    let Kind::Group(bracket @ ('[' | '{'), inner) = &tokens[at].kind else { return None };
    let is_title =
        |token: &Token| token.is_layout() || matches!(token.word(), Some(Word::Log | Word::Node | Word::Other));
    if !tokens[..at].iter().all(is_title) || !tokens[at + 1..].iter().all(Token::is_layout) {
        return None;
    }
    let items: Vec<&[Token]> = inner.split(Token::is_separator).filter(|it| !it.is_empty()).collect();
    if let [item] = items[..]
        && matches!(word_at(item, 0), Some(Word::Node | Word::Log))
        && let Some(nested) = collection(item, is_only_line)
    {
        return Some(nested);
    }
    let is_node = |item: &&[Token]| match item {
        [only] if open_objects(item).len() > 1 => only.inner().is_some(),
        [Token { kind: Kind::Group('[', _), .. }] => is_only_line,
        [first, .., last] => *bracket == '{' && last.inner().is_some() && !first.is(Word::Log),
        _ => false,
    };
    (!items.is_empty() && items.iter().all(is_node)).then_some((&tokens[..at], items))
}

/// The number of tokens in the name at the start, if it is one that cannot be an entry.
fn name_length(tokens: &[Token]) -> Option<usize> {
    let has_suffix =
        number_at(tokens, 1).is_some() || matches!(word_at(tokens, 1), Some(Word::Letter(_) | Word::Identifier(_)));
    match tokens[0].word()? {
        Word::Node if has_suffix => Some(2),
        Word::Role(_) if has_suffix && mark_at(tokens, 2, ":") => Some(2),
        Word::Identifier(_) | Word::Letter(_) | Word::Role(_) | Word::Other => Some(1),
        _ => None,
    }
}

/// Divides `S1: 1 1 S2: 1` or `S1 has [1, 1] and S2 has [1]` before each name.
fn at_names(tokens: &[Token]) -> Vec<&[Token]> {
    let last_value = tokens.iter().rposition(|it| it.number().is_some() || it.inner().is_some() || it.is_mark(":"));
    let (mut parts, mut start, mut at) = (Vec::new(), 0, 0);
    let (mut first_name, mut has_values, mut has_colon) = (None, false, false);
    while at < tokens.len() {
        let is_value = at > 0
            && (tokens[at - 1].is_mark("←=")
                || word_at(tokens, at - 1).is_some_and(Word::is_key)
                || at > 1
                    && tokens[at - 1].is_mark(":")
                    && tokens[at - 2]
                        .word()
                        .is_some_and(|it| it.is_key() || matches!(it, Word::Id | Word::Node | Word::State)));
        let Some(length) = name_length(&tokens[at..]).filter(|_| !is_value) else {
            has_values |= tokens[at].number().is_some() || tokens[at].inner().is_some() || tokens[at].is(Word::Empty);
            has_colon |= tokens[at].is_mark(":");
            at += 1;
            continue;
        };
        let word = tokens[at].word();
        let after = at + length + usize::from(tokens.get(at + length).is_some_and(|it| it.inner().is_some()));
        let is_label = has_colon && mark_at(tokens, after, ":")
            || mark_at(tokens, after, "=") && tokens.get(after + 1).is_some_and(|it| it.inner().is_some());
        let is_sibling = word == first_name
            && matches!(word, Some(Word::Identifier(_) | Word::Node))
            && last_value >= Some(at + length);
        let is_sure = matches!(word, Some(Word::Identifier(_) | Word::Node));
        let is_alike = word != Some(Word::Other) || first_name == word && at > 0 && tokens[at - 1].is_separator();
        if is_label && is_alike && (has_values || is_sure && has_colon) || is_sibling && has_values {
            parts.push(&tokens[start..at]);
            (start, has_values, has_colon, first_name) = (at, false, false, None);
        }
        if first_name.is_none_or(|it| it == Word::Other) {
            first_name = word;
        }
        at += length;
    }
    parts.push(&tokens[start..]);
    parts
}

pub fn records(lines: &[&Line]) -> Vec<Record> {
    let mut all = Vec::new();
    let mut push = |tokens: &[Token], is_item| {
        let end = tokens.iter().rposition(|it| !it.is_mark("/")).map_or(0, |at| at + 1);
        if !tokens[..end].iter().all(Token::is_separator) {
            all.push(Record { tokens: open_objects(&tokens[..end]), is_item });
        }
    };
    let has_values = |line: &Line| line.tokens.iter().any(|it| it.number().is_some() || it.inner().is_some());
    let is_only_line = lines.iter().filter(|line| has_values(line)).count() == 1;
    for Line { tokens, .. } in lines {
        if let Some((title, items)) = collection(tokens, is_only_line) {
            push(title, false);
            items.into_iter().for_each(|item| push(item, true));
            continue;
        }
        let is_end = |token: &Token| token.is_mark(";") || token.is_mark("/") && token.spaces > 0;
        let is_list = is_only_line && tokens.iter().any(is_end);
        for item in tokens.split(|token| is_list && is_end(token)) {
            at_names(item).into_iter().for_each(|part| push(part, is_list));
        }
    }
    all
}
