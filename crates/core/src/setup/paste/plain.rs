//! Decides whether [pasted logs](super) are *plain*: so unambiguous that the user need not confirm how they were
//! interpreted. Every token must have a place in one of these forms:
//!
//! - lines such as `S1: 1 1 2` or `S1 (leader, term 2): [1, 1, 2] commitIndex=1`;
//! - a table with delimiters, in which each heading is one keyword or an index, and each cell is one value or a log.
//!
//! Add a form only if it has no second meaning. Any other text costs the user just one confirmation.
//!
//! A test such as `is_symbol(":=")` accepts any one of the listed characters.

use super::answers::{Choice, Meaning, Question};
use super::heading::Heading;
use super::records::{Field, Record};
use super::token::{Token, Tokens, end_of, is_symbol_at, split};
use super::words::Word;
use crate::setup::parse::parse_log;
use crate::setup::table::{Column, Role, Row};

/// After a larger step between terms, a number such as 12 may be two terms that have lost their space.
const TERM_STEP_MAX: u32 = 8;

/// Whether the tokens clearly name a node, as `S1`, `a` and `Server 2` do. Names such as `e1`, `t` or "Alice" could
/// also label entries or variables.
fn is_plain_name(tokens: Tokens<'_>) -> bool {
    let is_id = |token: &Token<'_>| match token.word() {
        // The initials of server, node, peer and follower, with a number.
        Some(Word::Identifier(initial)) => "snpf".contains(initial) && token.text[1..].parse::<u8>().is_ok(),
        // Later letters are often variables, such as `i`, `t` and `x`.
        Some(Word::Letter(letter)) => letter <= 'h',
        _ => false,
    };
    tokens.iter().all(|token| token.means(Meaning::Name))
        && match tokens {
            [sole_token] => is_id(sole_token) || sole_token.is_role(),
            [noun, id] => (noun.is(Word::Node) || noun.is_role()) && (id.is_number() || is_id(id)),
            _ => false,
        }
}

fn is_term(token: &Token<'_>) -> bool {
    token.means(Meaning::Entry) && (token.is_number() || token.is(Word::PrefixedTerm)) && !token.text.starts_with('0')
}

/// Whether the tokens are terms with one space or a comma between them, perhaps in square brackets.
fn is_plain_log(tokens: Tokens<'_>) -> bool {
    match tokens {
        [] => true,
        [sole_token] if sole_token.is_blank() => true,
        // One word in brackets, such as `(empty)`.
        [open_bracket, sole_token, _] if open_bracket.bracket_span == 3 && sole_token.is(Word::Empty) => true,
        [open_bracket, inner @ .., _] if open_bracket.is_symbol("[") && open_bracket.bracket_span == tokens.len() => {
            !is_symbol_at(inner, 0, "[") && is_plain_log(inner)
        }
        [first, rest @ ..] => {
            let is_similar_term = |token: &Token<'_>| is_term(token) && token.kind == first.kind;
            let is_comma_and_term = |pair: Tokens<'_>| {
                pair[0].is_symbol(",、")
                    && pair
                        .get(1)
                        .is_some_and(|token| is_similar_term(token) && token.spaces_before == rest[1].spaces_before)
            };
            is_term(first)
                && (rest.iter().all(|token| is_similar_term(token) && token.spaces_before == 1)
                    || rest.chunks(2).all(is_comma_and_term))
        }
    }
}

/// Whether it is a variable's full name. For example, "vote" could also count votes. The Chinese words are "vote" and
/// "partition".
fn is_plain_key(token: &Token<'_>) -> bool {
    matches!(token.word(), Some(Word::Key(Meaning::Variable(_))))
        && !["vote", "voted", "commit", "partition", "投票", "分区"].contains(&token.text.to_lowercase().as_str())
}

/// Whether the tokens are at most one value of a variable: a number, or a node's name for a vote.
fn is_plain_value(tokens: Tokens<'_>) -> bool {
    // A vote must be a name, because a number depends on whether the nodes count from 0. Other values must be numbers.
    let is_vote = tokens.iter().all(|token| token.means(Meaning::Variable(Column::Vote)));
    match tokens {
        [sole_token] => {
            matches!(sole_token.meaning(), Meaning::Variable(_))
                && (sole_token.is_blank() || sole_token.is_number() != is_vote)
        }
        [noun, _] => is_vote && noun.is(Word::Node),
        _ => tokens.is_empty(),
    }
}

/// Whether the tokens are only roles and variables, as in `(leader, term 2)`. The word "term" is clear only beside the
/// name.
fn are_roles_and_variables(mut tokens: Tokens<'_>, is_beside_name: bool) -> bool {
    while let [first, rest @ ..] = tokens {
        let value_index = usize::from(is_symbol_at(rest, 0, ":="));
        tokens = if first.is_symbol("(),") || first.is_role() && first.means(Meaning::Role) {
            rest
        } else if (is_plain_key(first) || is_beside_name && first.is(Word::Term))
            && rest.get(value_index..=value_index).is_some_and(is_plain_value)
        {
            &rest[value_index + 1..]
        } else {
            return false;
        };
    }
    true
}

/// Whether a line has the form `name (facts): log facts`, where the facts are optional roles and variables.
fn is_plain_line(line: Tokens<'_>) -> bool {
    let (name, rest) = line.split_at(line.iter().take_while(|token| token.means(Meaning::Name)).count());
    let (facts_after_name, rest) = rest.split_at(if is_symbol_at(rest, 0, "(") { end_of(rest, 0) } else { 0 });
    let [colon, body @ ..] = rest else { return false };
    let last_entry_index = body.iter().rposition(|token| token.means(Meaning::Entry));
    // The log ends after its last entry or its closing bracket.
    let (log, facts_after_log) = body.split_at(last_entry_index.map_or(0, |index| end_of(body, 0).max(index + 1)));
    is_plain_name(name)
        && are_roles_and_variables(facts_after_name, true)
        && colon.is_symbol(":=")
        && is_plain_log(log)
        && are_roles_and_variables(facts_after_log, false)
        && (facts_after_log.is_empty() || !log.is_empty())
}

/// Whether a table cell is unambiguous. `title` is the text of its heading, which may have at most one token.
fn is_plain_cell(&Field { tokens, heading, title }: &Field<'_>, has_log_column: bool) -> bool {
    match (heading, title) {
        (Heading::Name, []) => is_plain_name(tokens),
        (Heading::Name, [sole_token]) => {
            matches!(sole_token.word(), Some(Word::Node | Word::Id | Word::Index)) && is_plain_name(tokens)
        }
        (_, []) => tokens.is_empty(),
        // Unquoted commas could also separate columns that have no heading.
        (Heading::Log, [sole_token]) => {
            ["log", "logs", "日志"].contains(&sole_token.text.to_lowercase().as_str())
                && is_plain_log(tokens)
                && (split(tokens, ',').len() == 1 || tokens.get(2).is_some_and(|token| token.spaces_before > 0))
        }
        (Heading::Entry, [sole_token]) => sole_token.is_number() && tokens.len() < 2 && is_plain_log(tokens),
        // Without a column "Log", "Term" could also mean the terms of entries.
        (Heading::Term, [_]) => has_log_column && is_plain_value(tokens),
        (Heading::Value(Meaning::Role), [_]) => tokens.iter().all(Token::is_role),
        (Heading::Value(_), [sole_token]) => is_plain_key(sole_token) && is_plain_value(tokens),
        _ => false,
    }
}

/// Whether a table row has a name, exactly one log, and only unambiguous cells.
fn is_plain_row(record: &Record<'_>) -> bool {
    let count_columns =
        |heading| record.fields.iter().filter(|field| field.heading == heading && !field.title.is_empty()).count();
    let log_column_count = count_columns(Heading::Log);
    record.has_meaning(Meaning::Name)
        // The columns of single entries together count as one log.
        && log_column_count + count_columns(Heading::Entry).min(1) == 1
        && record.fields.iter().all(|field| is_plain_cell(field, log_column_count == 1))
}

/// Whether no log is indented against the others. An indented one may start at a later index.
fn are_aligned(tokens: Tokens<'_>, records: &[Record<'_>]) -> bool {
    let indent_and_column = |record: &Record<'_>| {
        let first_term = record.tokens().find(|token| is_term(token))?;
        let bracket = tokens[..first_term.id].last().filter(|token| token.is_symbol("["));
        Some((first_term.spaces_before + bracket.map_or(0, |token| token.spaces_before), first_term.text_columns.start))
    };
    let (indents, columns): (Vec<usize>, Vec<usize>) = records.iter().filter_map(indent_and_column).unzip();
    // All logs have the same gap before them (no space counts as one), or all start in the same column. Here and below,
    // `is_sorted_by` tests each pair of neighbours.
    indents.is_sorted_by(|&previous, &next| previous.max(1) == next.max(1))
        || columns.is_sorted_by(|previous, next| previous == next)
}

/// Whether no line of dashes, blank line or empty column divides the nodes into groups, such as the sides of a
/// partition.
fn are_evenly_spaced(tokens: Tokens<'_>, records: &[Record<'_>]) -> bool {
    let first_tokens: Vec<&Token<'_>> = records.iter().filter_map(|record| record.tokens().next()).collect();
    let neighbours = || first_tokens.iter().zip(first_tokens.iter().skip(1));
    let column = |token: &Token<'_>| token.table_column.get().unwrap_or(0);
    let distances = neighbours()
        .map(|(previous, next)| (previous.line.abs_diff(next.line), column(previous).abs_diff(column(next))));
    let has_dividing_line = neighbours().any(|(previous, next)| {
        let mut tokens_between = tokens[previous.id..].iter().take_while(|token| token.line < next.line);
        tokens_between.any(|token| token.line > previous.line && !token.is_symbol("\n"))
    });
    distances.is_sorted_by(|previous, next| previous == next) && !has_dividing_line
}

/// Whether a leader's row has a nextIndex or matchIndex. Such a value must belong to some other node.
fn has_own_progress(row: &Row) -> bool {
    row.role == Role::Leader && [Column::Next, Column::Match].into_iter().any(|column| !row.get(column).is_empty())
}

/// Whether the `rows` that were built from the text can be used without confirmation.
pub fn is_plain(tokens: Tokens<'_>, records: &[Record<'_>], rows: &[Row], questions: &[Question]) -> bool {
    let Ok(logs) = rows.iter().map(|row| parse_log(row.get(Column::Log))).collect::<Result<Vec<_>, _>>() else {
        return false;
    };
    let has_small_steps =
        |log: &Vec<u32>| [0].iter().chain(log).zip(log).all(|(previous, next)| next - previous <= TERM_STEP_MAX);
    // One number per node could be its term or its length, and two could be its last term and index.
    let may_be_summary = logs.len() > 1
        && [1, 2].iter().any(|&length| logs.iter().all(|log| log.len() == length || log.is_empty()))
        && logs.iter().flatten().any(|&term| term > 1);
    let may_be_indexes = logs.iter().any(|log| log.len() > 2)
        && logs.iter().all(|log| (1..).zip(log).all(|(index, &term)| index == term));
    // A name of another kind, such as "P1" below "S1" and "S2", may be a heading.
    let name_words = records.iter().filter_map(|record| record.tokens_marked(Meaning::Name).first()?.word());
    let non_role_words = name_words.filter(|word| !matches!(word, Word::Role(_)));
    let are_names_alike = non_role_words.is_sorted_by(|previous, next| {
        previous == next || matches!((previous, next), (Word::Letter(_), Word::Letter(_)))
    });
    let titles = records.iter().take(1).flat_map(|record| &record.fields).flat_map(|field| field.title);
    let record_tokens = records.iter().flat_map(Record::tokens).chain(titles).filter(|token| !token.is_punctuation());
    let has_delimiters = tokens.iter().any(|token| token.is_symbol("\t|,;") && token.table_column.get().is_none());
    let line_numbers = || records.iter().filter_map(|record| record.tokens().next()).map(|token| token.line);
    let is_list = records.iter().all(|record| record.as_line().is_some_and(is_plain_line))
        && line_numbers().is_sorted_by(|previous, next| previous < next);
    let uses_every_token = record_tokens.filter(|token| token.meaning() != Meaning::Unused).count()
        == tokens.iter().filter(|token| !token.is_punctuation()).count();
    (is_list || has_delimiters && records.iter().all(is_plain_row))
        && uses_every_token
        && records.len() == rows.len()
        && rows.iter().all(|row| !row.get(Column::Name).is_empty())
        // The only question allowed is whether the text is a table, which almost any text raises.
        && questions.iter().all(|question| question.options.contains(&Choice::NoHeadings))
        && logs.iter().all(has_small_steps)
        && are_names_alike
        && are_aligned(tokens, records)
        && are_evenly_spaced(tokens, records)
        && !rows.iter().any(has_own_progress)
        && !may_be_summary
        && !may_be_indexes
}
