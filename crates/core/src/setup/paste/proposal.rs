//! Guesses the [`Meaning`] of every token in [pasted logs](super). The user can correct these proposals afterwards.
//!
//! Each line or table row (a [`Record`]) is first marked on its own: its name, its roles and variables, and its
//! entries. That also yields its [`Label`], which says how much its start resembles a node's name. The labels are then
//! compared to recognise lines of indexes, and to discard the text that describes no node.

use super::answers::{Meaning, Questions};
use super::entries::{Notation, mark_entry};
use super::heading::Heading;
use super::name::{Form, Label};
use super::records::{Field, Record};
use super::token::{Token, Tokens, has_word, mark_at, mark_rest, outer};
use super::words::Word;
use super::{facts, name, numbers};
use crate::setup::table::Column;

/// This many lines are compared to find out how names are written.
const SAMPLE_LINES: usize = 50;

/// Strips the ".0" with which data tools write whole numbers, and marks the zero so that it is not taken for a value.
fn without_decimals(cell: Tokens<'_>) -> Tokens<'_> {
    match cell {
        [_, dot, zero] if dot.is_mark(".") && zero.text == "0" => {
            zero.mark(Meaning::Label);
            &cell[..1]
        }
        _ => cell,
    }
}

fn mark_title(&Field { title, heading, .. }: &Field<'_>) {
    for token in without_decimals(title).iter().filter(|it| !it.is_layout()) {
        let is_index = heading == Heading::Entry && (token.value().is_some() || token.is_mark("…"));
        token.mark(if is_index { Meaning::Index } else { Meaning::Label });
    }
}

/// Marks each cell of a table row according to its heading. The first row also marks the headings.
fn mark_row(record: &Record<'_>, notation: Notation) -> Label {
    let mut label = Label { form: Form::Absent, end: 0, has_colon: true };
    // A cell such as "value" says what the rest of its row holds.
    let mut content = None;
    for (at, field @ &Field { tokens, heading, title }) in (1..).zip(&record.fields) {
        if title.first().is_some_and(|it| it.field.get() == 0) {
            mark_title(field);
            title.iter().for_each(|it| it.field.set(at));
        }
        tokens.iter().for_each(|it| it.field.set(at));
        let mark_all = |meaning| {
            without_decimals(tokens).iter().filter(|it| it.is_unmarked()).for_each(|it| it.mark(meaning));
        };
        match (heading, tokens) {
            (Heading::Name | Heading::Unknown | Heading::Blank, [key])
                if let Some(word @ (Word::Command | Word::Term | Word::Index | Word::Key(_))) = key.word() =>
            {
                key.mark(Meaning::Label);
                content = (word != Word::Term).then(|| word.key().unwrap_or(Meaning::Command));
            }
            _ if let Some(meaning) = content.filter(|_| heading.holds_entries()) => mark_rest(tokens, meaning),
            (Heading::Name, _) => {
                label.form = name::mark(without_decimals(tokens), true).form;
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
            (Heading::Index, _) => mark_rest(without_decimals(tokens), Meaning::Index),
            (Heading::Term, _) => mark_all(Meaning::Variable(Column::Term)),
            (Heading::Value(Meaning::Role), [only]) if only.word().and_then(Word::role).is_some() => {
                mark_all(Meaning::Role);
            }
            (Heading::Value(meaning), _) if meaning != Meaning::Role => mark_all(meaning),
            _ => facts::mark(tokens),
        }
    }
    label
}

/// The first word of a line and the number after it.
fn opening<'a>(record: &Record<'a>) -> Option<(&'a str, u64)> {
    let line = record.line()?;
    let at = line.iter().position(|it| !it.is_layout()).filter(|&at| line[at].word().is_some())?;
    Some((line[at].text, line.get(at + 1).filter(|it| it.is_number())?.value()?))
}

/// Marks a line outside a table. If `is_numbered`, its first number is part of the name.
fn mark_line(line: Tokens<'_>, is_numbered: bool, notation: Notation) -> Label {
    let label = name::mark(line, is_numbered);
    facts::mark(line);
    let body = &line[label.end..];
    let has_dash = label.form != Form::Absent && !label.has_colon && body.len() > 1 && mark_at(body, 0, "-");
    notation.mark_log(&body[usize::from(has_dash)..]);
    label
}

/// Marks the *rulers*: lines such as `1 2 3 4` that give the indexes of the logs. Without the word "index", a ruler
/// must count upwards, and be above the named logs.
fn mark_rulers(records: &[Record<'_>], labels: &mut [Label]) {
    let has_names = |form| records.iter().zip(&*labels).any(|(it, label)| label.form == form && it.has(Meaning::Entry));
    let (has_nodes, has_words) = (has_names(Form::Node), has_names(Form::Words));
    let (mut is_above, mut follows_title) = (true, false);
    for (record, label) in records.iter().zip(labels) {
        let Some(line) = record.line() else { break };
        let values: Vec<u64> = line.iter().filter(|it| it.is_number()).filter_map(Token::value).collect();
        let counts = values.len() > 1 && values.is_sorted_by(|one, next| one + 1 == *next);
        let is_title = line[0].is(Word::Letter('i')) || line[0].is(Word::Node) && !label.has_colon && values.len() > 2;
        let is_unique =
            || records.iter().filter(|it| it.tokens().next().is_some_and(|it| it.kind == line[0].kind)).count() == 1;
        let is_titled = has_word(line, Word::Index) && !has_word(line, Word::Term) && !record.has(Meaning::Index);
        let is_ruler = match label.form {
            Form::Absent if is_titled || follows_title && line.len() == 1 => true,
            _ if !is_above || !counts || record.has(Meaning::Role) => false,
            Form::Absent => has_nodes || has_words,
            Form::Words => has_nodes,
            _ => is_title && label.form == Form::Node && records.len() > 1 && is_unique(),
        };
        follows_title = is_ruler && is_above && line.len() == 1;
        if is_ruler {
            for token in line.iter().filter(|it| !it.is_layout()) {
                token.mark(if token.word().is_some() { Meaning::Label } else { Meaning::Index });
            }
            label.form = Form::Absent;
        }
        is_above &= follows_title || label.form != Form::Node && (!counts || label.form == Form::Caption);
    }
}

/// Discards captions, sentences, and variables that belong to no node. A *block* is a line with a name but no entries,
/// together with the unnamed lines that follow it.
fn discard_text(records: &[Record<'_>], labels: &[Label]) {
    let is_log = |at: usize, form| labels.get(at).is_some_and(|it| it.form == form) && records[at].has(Meaning::Entry);
    let has_content = |at: usize| records[at].tokens().any(|it| it.meaning().is_used() && !it.means(Meaning::Name));
    let heads_block = |at: usize| {
        !has_content(at) && labels.get(at + 1).is_some_and(|it| it.form == Form::Absent) && !records[at + 1].is_item
    };
    let count = |test: &dyn Fn(usize) -> bool| (0..records.len()).filter(|&at| test(at)).count();
    let nodes = count(&|at| labels[at].form == Form::Node && (has_content(at) || heads_block(at)));
    let word_blocks = count(&|at| labels[at].form == Form::Words && heads_block(at));
    let (mut is_in_block, mut follows_words, mut indent) = (false, false, None);
    for (at, (record, label)) in records.iter().zip(labels).enumerate() {
        let Some(line) = record.line() else {
            if label.form == Form::Words && !has_content(at) && nodes > 0 {
                record.discard();
            }
            continue;
        };
        let entries = record.marked(Meaning::Entry).len();
        let is_stray = |&at: &usize| line[at].is_unmarked() && line[at].is(Word::Other);
        let strays = outer(line).filter(is_stray).count();
        let is_sentence = strays > 0 && (entries < 2 || strays > entries) && !line.iter().any(|it| it.is_mark("["));
        let is_kept = match label.form {
            Form::Caption => false,
            Form::Node => label.has_colon || !is_sentence,
            Form::Words if is_sentence && !(label.has_colon && follows_words) => false,
            // Beside clear names, numbers that decrease are more likely a date.
            Form::Words if entries > 1 => {
                nodes < 2 || record.marked(Meaning::Entry).iter().filter_map(|it| it.value()).is_sorted()
            }
            Form::Words if follows_words && label.has_colon => true,
            Form::Words if nodes > 1 || record.marked(Meaning::Name).len() > 2 => false,
            Form::Words => has_content(at) || word_blocks > 1 && heads_block(at),
            Form::Absent if is_sentence && !is_in_block => false,
            Form::Absent => {
                let is_indented = indent.is_some_and(|indent| line[0].columns.start > indent);
                entries > 0 || is_in_block || is_indented || record.is_item || record.has(Meaning::Index)
            }
        };
        if !is_kept {
            record.discard();
        } else if label.form != Form::Absent {
            (is_in_block, indent) = (entries == 0, Some(line[0].columns.start));
            follows_words |= is_log(at, Form::Words);
        }
    }
}

/// Marks the `tokens` of the whole text, which has been divided into `records`.
pub fn mark(tokens: Tokens<'_>, records: &[Record<'_>], questions: &mut Questions<'_>) {
    let notation = Notation::of(tokens);
    let openings: Vec<_> = records.iter().take(SAMPLE_LINES).filter_map(opening).collect();
    let label = |record| {
        // In "Follower 1 1 2" and "Follower 2 1 1", only the numbers tell the names apart.
        let word = opening(record).map(|(word, _)| word);
        let numbers = || openings.iter().filter(|&&(other, _)| Some(other) == word).map(|&(_, number)| number);
        let is_numbered = numbers().count() > 1 && numbers().is_sorted_by(|one, next| one < next);
        record.line().map_or_else(|| mark_row(record, notation), |line| mark_line(line, is_numbered, notation))
    };
    let mut labels: Vec<Label> = records.iter().map(label).collect();
    mark_rulers(records, &mut labels);
    discard_text(records, &labels);
    numbers::resolve(tokens, records, questions);
}
