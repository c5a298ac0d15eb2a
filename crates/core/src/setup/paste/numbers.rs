//! Resolves numbers in [pasted logs](super) that are ambiguous within one line, by comparing all logs.
//!
//! For example, `(2, 1)` may have its index or its term first, and `112` may be one term or three. Earlier stages have
//! guessed a [`Meaning`] for each token, and this stage revises those guesses.

use super::answers::{Choice, Meaning, Questions};
use super::heading::Heading;
use super::records::Record;
use super::token::{Token, Tokens, is_symbol_at};
use super::words::Word;
use crate::setup::table::Column;

/// In the lines of one node, finds the numbers after the word "term" that may be the terms of entries, instead of the
/// node's current term. Also returns whether they clearly are.
fn possible_entry_terms<'a>(all_tokens: Tokens<'a>, node_records: &[Record<'a>]) -> (Vec<&'a Token<'a>>, bool) {
    let fields = node_records.iter().flat_map(|record| &record.fields).filter(|field| field.heading != Heading::Name);
    let tokens: Vec<&Token<'_>> = fields.flat_map(|field| field.tokens).collect();
    let log_key = tokens.iter().find(|token| {
        token.is(Word::Log) && token.means(Meaning::Label) && is_symbol_at(all_tokens, token.id + 1, ":=")
    });
    let may_be_entry = |token: &&Token<'_>| {
        // Look back six tokens for the key and the token before it, because punctuation and words such as "in" can
        // stand between them and the number.
        let mut preceding_tokens = all_tokens[..token.id]
            .iter()
            .rev()
            .take(6)
            .filter(|earlier_token| !earlier_token.is_symbol(":=,") && !earlier_token.is(Word::Filler));
        let is_in_log = |log_key: &&Token<'_>| {
            log_key.id < token.id
                && (token.bracket_depth > log_key.bracket_depth || !is_symbol_at(all_tokens, log_key.id + 2, "["))
        };
        // In "leader, term 2" and `S1 (term 2):`, and outside an explicit `log: […]`, it is the node's current term.
        token.means(Meaning::Variable(Column::Term))
            && preceding_tokens.next().is_some_and(|key| key.is(Word::Term) || key.is(Word::Letter('t')))
            && !preceding_tokens.next().is_some_and(Token::is_role)
            && !(is_symbol_at(all_tokens, token.id + 1, ")") && is_symbol_at(all_tokens, token.id + 2, ":"))
            && log_key.is_none_or(is_in_log)
    };
    let has_meaning = |meaning| tokens.iter().any(|token| token.means(meaning));
    let terms: Vec<_> =
        if has_meaning(Meaning::Entry) { Vec::new() } else { tokens.iter().copied().filter(may_be_entry).collect() };
    let describes_entries = log_key.is_some() || has_meaning(Meaning::Index) || has_meaning(Meaning::Command);
    let are_clearly_entries = terms.len() > 1 || !terms.is_empty() && describes_entries;
    (terms, are_clearly_entries)
}

/// The word "term" introduces entries if a node repeats it, or has it in its log or beside an index.
fn resolve_terms(tokens: Tokens<'_>, records: &[Record<'_>]) {
    let blocks = records.chunk_by(|_, next| !next.is_separate && !next.has_meaning(Meaning::Name));
    let blocks: Vec<_> = blocks.map(|node_records| possible_entry_terms(tokens, node_records)).collect();
    if blocks.iter().any(|&(_, are_clearly_entries)| are_clearly_entries) {
        blocks.iter().flat_map(|(terms, _)| terms).for_each(|token| token.mark(Meaning::Entry));
    }
}

/// In pairs, the number that counts upwards is the index, unless a legend such as "(term, index)" gives the order.
fn resolve_pairs(tokens: Tokens<'_>, records: &[Record<'_>], questions: &mut Questions<'_>) {
    let logs: Vec<&Record<'_>> = records.iter().filter(|record| record.has_meaning(Meaning::Entry)).collect();
    // For each log, the first (slot 1) or the second (slot 2) number of each pair.
    let slot = |slot| -> Vec<Vec<&Token<'_>>> {
        logs.iter().map(|log| log.tokens().filter(|token| token.tuple_slot.get() == slot).collect()).collect()
    };
    let (first_numbers, second_numbers) = (slot(1), slot(2));
    let mark_all = |logs: &[Vec<&Token<'_>>], meaning| logs.iter().flatten().for_each(|token| token.mark(meaning));
    // `1.0` is a whole number, not a pair.
    if second_numbers.iter().flatten().all(|token| token.text == "0" && tokens[token.id - 1].is_symbol(".")) {
        return mark_all(&second_numbers, Meaning::Label);
    }
    // If no log has more than one `1-2` or `1/2`, those are two entries.
    if second_numbers.iter().all(|log| log.len() < 2 && log.iter().all(|token| tokens[token.id - 1].is_symbol("-/"))) {
        first_numbers.iter().chain(&second_numbers).flatten().for_each(|token| token.tuple_slot.set(0));
        return mark_all(&second_numbers, Meaning::Entry);
    }
    // How much numbers resemble indexes: whether they increase, are consecutive, and start at 0 or 1.
    let rate_as_indexes = |log: &Vec<&Token<'_>>| {
        let values = || log.iter().filter_map(|token| token.value());
        let is_consecutive = values().is_sorted_by(|previous, next| previous + 1 == *next);
        (
            values().is_sorted_by(|previous, next| previous < next),
            is_consecutive,
            values().next().is_none_or(|start| start < 2),
        )
    };
    // The log that fits worst decides.
    let [first_fit, second_fit] =
        [&first_numbers, &second_numbers].map(|logs| logs.iter().map(rate_as_indexes).min().unwrap_or_default());
    let legend_order = tokens.windows(3).find_map(|triple| match (triple[0].word()?, triple[2].word()?) {
        _ if !triple[1].is_symbol(",.:/@、") => None,
        (Word::Index, Word::Term) => Some(Choice::IndexFirst),
        (Word::Term, Word::Index) => Some(Choice::TermFirst),
        _ => None,
    });
    let mixes_pairs_and_terms = logs.iter().zip(&first_numbers).any(|(log, pairs)| {
        let entry_count = log.tokens_marked(Meaning::Entry).iter().filter(|token| token.is_number()).count();
        !pairs.is_empty() && pairs.len() < entry_count
    });
    let ((first_increases, ..), (second_increases, ..)) = (first_fit, second_fit);
    if (first_increases || second_increases) && !mixes_pairs_and_terms {
        // Terms start at 1, so if only second numbers are 0, those are indexes.
        let only_second_has_zero = second_numbers.iter().flatten().any(|token| token.text == "0")
            && first_numbers.iter().flatten().all(|token| token.text != "0");
        let guessed_order =
            if first_fit >= second_fit && !only_second_has_zero { Choice::IndexFirst } else { Choice::TermFirst };
        let order = questions.ask(&[Choice::IndexFirst, Choice::TermFirst], legend_order.unwrap_or(guessed_order));
        let (indexes, terms) =
            if order == Choice::IndexFirst { (first_numbers, second_numbers) } else { (second_numbers, first_numbers) };
        mark_all(&indexes, Meaning::Index);
        mark_all(&terms, Meaning::Entry);
    }
}

/// Handles lines such as `S1 | 2 | 1 1 2`, which delimiters or wide gaps divide into sections without headings. Each
/// entry's section is stored in [`Token::field`]. If the terms would decrease across sections, only the first section
/// with several numbers is kept as the log.
fn resolve_sections(tokens: Tokens<'_>, logs: &[Vec<&Token<'_>>]) {
    let are_in_same_section = |previous: &&Token<'_>, next: &&Token<'_>| {
        let is_break = |token: &Token<'_>| token.is_symbol("\t|;&→[]/") || token.spaces_before > 2;
        !tokens[previous.id + 1..=next.id].iter().any(is_break)
    };
    let is_outside_table = |log: &&Vec<&Token<'_>>| log.iter().all(|token| token.table_column.get().is_none());
    let sections =
        || logs.iter().filter(is_outside_table).flat_map(|log| log.chunk_by(are_in_same_section).enumerate());
    let Some((log_section_index, _)) =
        sections().filter(|(_, section)| section.len() > 1).min_by_key(|&(section_index, _)| section_index)
    else {
        return;
    };
    let is_one_log = logs.iter().all(|log| log.iter().filter_map(|token| token.value()).is_sorted());
    for (section_index, section) in sections() {
        for token in section {
            token.field.set(section_index);
            if !is_one_log && section_index != log_section_index {
                token.mark(Meaning::Unused);
            }
        }
    }
}

/// Applies all revisions. `tokens` is the whole text, and `records` are its lines or table rows.
pub fn resolve(tokens: Tokens<'_>, records: &[Record<'_>], questions: &mut Questions<'_>) {
    resolve_terms(tokens, records);
    resolve_pairs(tokens, records, questions);
    let logs: Vec<_> =
        records.iter().map(|record| record.tokens_marked(Meaning::Entry)).filter(|log| !log.is_empty()).collect();
    let longest_log_length = logs.iter().map(Vec::len).max().unwrap_or(0);
    let numbers = || logs.iter().flatten().filter(|token| token.is_number());
    let has_indexes =
        records.iter().any(|record| record.has_meaning(Meaning::Index) && record.has_meaning(Meaning::Entry));
    let equals_its_index =
        |(index, token): (u64, &&Token<'_>)| token.value() == Some(index) && is_symbol_at(tokens, token.id + 1, ":");
    if !has_indexes && longest_log_length > 2 && logs.iter().all(|log| (1..).zip(log).all(equals_its_index)) {
        // In `1:x=3 2:y=7 3:z=1`, the numbers before the colons are indexes.
        numbers().for_each(|token| token.mark(Meaning::Index));
    } else if !has_indexes
        && longest_log_length == 1
        && numbers().any(|token| token.text.len() > 1 && token.text.as_bytes().is_sorted())
    {
        // Each log is a single number such as `1123`, so its terms have probably lost their spaces.
        numbers().for_each(|token| token.mark(Meaning::Digits));
    } else {
        resolve_sections(tokens, &logs);
    }
}
