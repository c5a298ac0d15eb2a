//! Guesses the [`Meaning`] of every token in [pasted logs](super). The user can correct these proposals afterwards.
//!
//! Each line or table row (a [`Record`]) is first marked on its own: its name, its roles and variables, and its
//! entries. That also yields its [`Label`], which says how much its start resembles a node's name. The labels are then
//! compared to recognise lines of indexes, and to discard the text that describes no node.

use super::answers::{Meaning, Questions};
use super::entries::{Notation, mark_entry};
use super::heading::Heading;
use super::name::{Label, LabelKind};
use super::records::{Field, Record};
use super::token::{Token, Tokens, has_word, is_symbol_at, mark_unmarked, top_level_positions};
use super::words::Word;
use super::{facts, name, numbers};
use crate::setup::table::Column;

/// This many lines are compared to find out how names are written.
const SAMPLE_LINES: usize = 50;

/// Strips the ".0" with which data tools write whole numbers, and marks the zero so that it is not taken for a value.
fn strip_decimals(cell: Tokens<'_>) -> Tokens<'_> {
    match cell {
        [_, dot, zero] if dot.is_symbol(".") && zero.text == "0" => {
            zero.mark(Meaning::Label);
            &cell[..1]
        }
        _ => cell,
    }
}

/// Marks the text of a column's heading. Above a single entry, a number is that entry's index.
fn mark_title(&Field { title, heading, .. }: &Field<'_>) {
    for token in strip_decimals(title).iter().filter(|token| !token.is_punctuation()) {
        let is_index = heading == Heading::Entry && (token.value().is_some() || token.is_symbol("…"));
        token.mark(if is_index { Meaning::Index } else { Meaning::Label });
    }
}

/// Marks each cell of a table row according to its heading. The first row also marks the headings.
fn mark_row(record: &Record<'_>, notation: Notation) -> Label {
    let mut label = Label { kind: LabelKind::Absent, end: 0, has_colon: true };
    // A cell such as "value" says what the rest of its row holds.
    let mut row_meaning = None;
    for (field_number, field @ &Field { tokens, heading, title }) in (1..).zip(&record.fields) {
        // Fields are numbered from 1, so 0 means that no earlier row has marked this heading.
        if title.first().is_some_and(|token| token.field.get() == 0) {
            mark_title(field);
            title.iter().for_each(|token| token.field.set(field_number));
        }
        tokens.iter().for_each(|token| token.field.set(field_number));
        let mark_all = |meaning| {
            strip_decimals(tokens).iter().filter(|token| token.is_unmarked()).for_each(|token| token.mark(meaning));
        };
        match (heading, tokens) {
            (Heading::Name | Heading::Unknown | Heading::Blank, [key])
                if let Some(word @ (Word::Command | Word::Term | Word::Index | Word::Key(_))) = key.word() =>
            {
                key.mark(Meaning::Label);
                // A row labelled "term" holds ordinary entries.
                row_meaning = (word != Word::Term).then(|| word.value_meaning().unwrap_or(Meaning::Command));
            }
            _ if let Some(meaning) = row_meaning.filter(|_| heading.holds_entries()) => mark_unmarked(tokens, meaning),
            (Heading::Name, _) => {
                // In a column of names, a number is always part of the name.
                label.kind = name::mark_name(strip_decimals(tokens), true).kind;
                facts::mark(tokens);
            }
            (Heading::Log, _) => {
                facts::mark(tokens);
                notation.mark_log(tokens);
            }
            (Heading::Entry, _) => {
                facts::mark(tokens);
                mark_entry(tokens);
            }
            (Heading::Index, _) => mark_unmarked(strip_decimals(tokens), Meaning::Index),
            (Heading::Term, _) => mark_all(Meaning::Variable(Column::Term)),
            (Heading::Value(Meaning::Role), [sole_token]) if sole_token.word().and_then(Word::role).is_some() => {
                mark_all(Meaning::Role);
            }
            (Heading::Value(meaning), _) if meaning != Meaning::Role => mark_all(meaning),
            _ => facts::mark(tokens),
        }
    }
    label
}

/// The first word of a line and the number after it.
fn leading_word_and_number<'a>(record: &Record<'a>) -> Option<(&'a str, u64)> {
    let line = record.as_line()?;
    let word_index = line
        .iter()
        .position(|token| !token.is_punctuation())
        .filter(|&word_index| line[word_index].word().is_some())?;
    Some((line[word_index].text, line.get(word_index + 1).filter(|token| token.is_number())?.value()?))
}

/// Marks a line outside a table. If `is_numbered`, its first number is part of the name.
fn mark_line(line: Tokens<'_>, is_numbered: bool, notation: Notation) -> Label {
    let label = name::mark_name(line, is_numbered);
    facts::mark(line);
    let body = &line[label.end..];
    // In `S1 - 1 1 2`, the dash replaces the colon and is not a missing entry.
    let has_dash = label.kind != LabelKind::Absent && !label.has_colon && body.len() > 1 && is_symbol_at(body, 0, "-");
    notation.mark_log(if has_dash { &body[1..] } else { body });
    label
}

/// Marks the *rulers*: lines such as `1 2 3 4` that give the indexes of the logs. Without the word "index", a ruler
/// must count upwards, and be above the named logs.
fn mark_rulers(records: &[Record<'_>], labels: &mut [Label]) {
    let has_names = |kind| {
        records.iter().zip(&*labels).any(|(record, label)| label.kind == kind && record.has_meaning(Meaning::Entry))
    };
    // Whether some log has a clear name such as `S1`, and whether some log is named by ordinary words, such as "Alice".
    let (has_clear_names, has_word_names) = (has_names(LabelKind::Node), has_names(LabelKind::Words));
    let (mut is_above_logs, mut is_in_vertical_ruler) = (true, false);
    for (record, label) in records.iter().zip(labels) {
        let Some(line) = record.as_line() else { break };
        let values: Vec<u64> = line.iter().filter(|token| token.is_number()).filter_map(Token::value).collect();
        let is_consecutive = values.len() > 1 && values.is_sorted_by(|previous, next| previous + 1 == *next);
        // `i 1 2 3` and `Server 1 2 3` look like named logs, but are rulers if no other line starts in that way.
        let starts_like_heading =
            line[0].is(Word::Letter('i')) || line[0].is(Word::Node) && !label.has_colon && values.len() > 2;
        let has_unique_start = || {
            records
                .iter()
                .filter(|other_record| other_record.tokens().next().is_some_and(|token| token.kind == line[0].kind))
                .count()
                == 1
        };
        let has_index_word =
            has_word(line, Word::Index) && !has_word(line, Word::Term) && !record.has_meaning(Meaning::Index);
        let is_ruler = match label.kind {
            LabelKind::Absent if has_index_word || is_in_vertical_ruler && line.len() == 1 => true,
            _ if !is_above_logs || !is_consecutive || record.has_meaning(Meaning::Role) => false,
            LabelKind::Absent => has_clear_names || has_word_names,
            LabelKind::Words => has_clear_names,
            _ => starts_like_heading && label.kind == LabelKind::Node && records.len() > 1 && has_unique_start(),
        };
        // A ruler can be copied with one token per line: "index", `1`, `2` and so on.
        is_in_vertical_ruler = is_ruler && is_above_logs && line.len() == 1;
        if is_ruler {
            for token in line.iter().filter(|token| !token.is_punctuation()) {
                token.mark(if token.word().is_some() { Meaning::Label } else { Meaning::Index });
            }
            label.kind = LabelKind::Absent;
        }
        // The area above the logs ends at the first clear name, or after the first line of consecutive numbers.
        is_above_logs &= is_in_vertical_ruler
            || label.kind != LabelKind::Node && (!is_consecutive || label.kind == LabelKind::Caption);
    }
}

/// Discards captions, sentences, and variables that belong to no node. A *block* is a line with a name but no entries,
/// together with the unnamed lines that follow it.
fn discard_prose(records: &[Record<'_>], labels: &[Label]) {
    let has_content =
        |index: usize| records[index].tokens().any(|token| token.meaning().is_used() && !token.means(Meaning::Name));
    let heads_block = |index: usize| {
        !has_content(index)
            && labels.get(index + 1).is_some_and(|label| label.kind == LabelKind::Absent)
            && !records[index + 1].is_separate
    };
    let count_records =
        |predicate: &dyn Fn(usize) -> bool| (0..records.len()).filter(|&index| predicate(index)).count();
    let node_count =
        count_records(&|index| labels[index].kind == LabelKind::Node && (has_content(index) || heads_block(index)));
    let word_block_count = count_records(&|index| labels[index].kind == LabelKind::Words && heads_block(index));
    // `is_in_block` and `indent` describe the last named line that was kept.
    let (mut is_in_block, mut follows_log_named_by_words, mut indent) = (false, false, None);
    for (index, (record, label)) in records.iter().zip(labels).enumerate() {
        let Some(line) = record.as_line() else {
            if label.kind == LabelKind::Words && !has_content(index) && node_count > 0 {
                record.discard();
            }
            continue;
        };
        let entry_count = record.tokens_marked(Meaning::Entry).len();
        let is_unknown_word = |&index: &usize| line[index].is_unmarked() && line[index].is(Word::Other);
        let unknown_word_count = top_level_positions(line).filter(is_unknown_word).count();
        let is_sentence = unknown_word_count > 0
            && (entry_count < 2 || unknown_word_count > entry_count)
            && !line.iter().any(|token| token.is_symbol("["));
        // The less a label resembles a name, the more evidence its line needs. `Node` is a clear name such as `S1`,
        // while `Words` could be a name ("Alice") or a title ("Midterm").
        let is_kept = match label.kind {
            LabelKind::Caption => false,
            LabelKind::Node => label.has_colon || !is_sentence,
            LabelKind::Words if is_sentence && !(label.has_colon && follows_log_named_by_words) => false,
            // Beside clear names, numbers that decrease are more likely a date.
            LabelKind::Words if entry_count > 1 => {
                node_count < 2
                    || record.tokens_marked(Meaning::Entry).iter().filter_map(|token| token.value()).is_sorted()
            }
            // After `Alice: 1 1`, `Bob:` is a node too.
            LabelKind::Words if follows_log_named_by_words && label.has_colon => true,
            // Beside clear names, or with more than two words, it is a title.
            LabelKind::Words if node_count > 1 || record.tokens_marked(Meaning::Name).len() > 2 => false,
            LabelKind::Words => has_content(index) || word_block_count > 1 && heads_block(index),
            LabelKind::Absent if is_sentence && !is_in_block => false,
            LabelKind::Absent => {
                let is_indented = indent.is_some_and(|indent| line[0].text_columns.start > indent);
                entry_count > 0
                    || is_in_block
                    || is_indented
                    || record.is_separate
                    || record.has_meaning(Meaning::Index)
            }
        };
        if !is_kept {
            record.discard();
        } else if label.kind != LabelKind::Absent {
            (is_in_block, indent) = (entry_count == 0, Some(line[0].text_columns.start));
            follows_log_named_by_words |= label.kind == LabelKind::Words && entry_count > 0;
        }
    }
}

/// Marks the `tokens` of the whole text, which has been divided into `records`.
pub fn mark_meanings(tokens: Tokens<'_>, records: &[Record<'_>], questions: &mut Questions<'_>) {
    let notation = Notation::detect(tokens);
    let line_starts: Vec<_> = records.iter().take(SAMPLE_LINES).filter_map(leading_word_and_number).collect();
    let mark_record = |record| {
        // In "Follower 1 1 2" and "Follower 2 1 1", only the numbers tell the names apart.
        let word = leading_word_and_number(record).map(|(word, _)| word);
        let numbers =
            || line_starts.iter().filter(|&&(other_word, _)| Some(other_word) == word).map(|&(_, number)| number);
        let is_numbered = numbers().count() > 1 && numbers().is_sorted_by(|previous, next| previous < next);
        record.as_line().map_or_else(|| mark_row(record, notation), |line| mark_line(line, is_numbered, notation))
    };
    let mut labels: Vec<Label> = records.iter().map(mark_record).collect();
    mark_rulers(records, &mut labels);
    discard_prose(records, &labels);
    numbers::resolve(tokens, records, questions);
}
