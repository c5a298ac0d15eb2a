//! Lets the user correct how [pasted logs](super) were interpreted.
//!
//! The page shows each word and number of the text as a selectable [`Part`], with the [`Meaning`] that the parser has
//! proposed. A correction usually applies to many parts, such as the first number of every line. This module groups
//! similar parts, and finds those within a correction's [`Scope`].

use super::answers::{Answer, Meaning, Scope};
use super::heading::Heading;
use super::records::Record;
use super::token::{Token, Tokens};
use super::words::Word;
use std::collections::BTreeMap;
use std::ops::Range;

/// A word, a number or a symbol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    pub bytes: Range<usize>,
    /// Its line, and its position among the parts of that line.
    pub place: (usize, usize),
    /// Its column, if it is in a table.
    pub column: Option<usize>,
    pub meaning: Meaning,
    /// Whether it is a number or a placeholder for one.
    pub is_value: bool,
    pub is_role: bool,
    pub(super) token: usize,
    /// The index of its [`Record`], the line or row about one node. `None` in a table's header.
    record: Option<usize>,
    /// The number of its table heading, from 1, or of its section in a line such as `S1 | 2 | 1 1 2`.
    field: usize,
    /// Similar parts have the same group.
    group: usize,
    /// Whether the parser took it for a word that introduces a value, such as "term" in `term=3`.
    is_key: bool,
    /// Whether the parser took it for part of a node's name. The user's corrections do not change this.
    is_name: bool,
}

impl Part {
    const fn line(&self) -> usize {
        self.place.0
    }

    #[must_use]
    pub fn can_mean(&self, meaning: Meaning) -> bool {
        if meaning == Meaning::Role { self.is_role } else { self.is_value || meaning.fits_words() }
    }
}

/// The word or mark that introduces an unused value, such as "ct" in `ct=3`.
fn preceding_key<'a>(tokens: Tokens<'a>, token: &Token<'a>) -> &'a str {
    // Skip at most two `:` or `=` signs.
    let previous = tokens[..token.id].iter().rev().take(3).find(|earlier| !earlier.is_symbol(":="));
    previous
        .filter(|earlier| !earlier.means(Meaning::Name) && !earlier.is_separator() && earlier.value().is_none())
        .map_or("", |earlier| earlier.text)
}

/// Lists the parts, and groups them by their proposed meaning and their surroundings.
pub(super) fn collect(tokens: Tokens<'_>, records: &[Record<'_>]) -> Vec<Part> {
    // For each token: its record, whether that has a name, and whether the token is in a cell for a single entry.
    let mut owners = vec![(None, false, false); tokens.len()];
    for (at, record) in records.iter().enumerate() {
        // Whether the record looks like `S1: 1 1`. Its parts are not grouped with those of a title or a numbered line.
        let is_named = record.tokens_marked(Meaning::Name).iter().any(|token| token.word().is_some())
            && record
                .tokens()
                .any(|token| !token.means(Meaning::Name) && (token.value().is_some() || token.is_symbol(":")));
        for field in &record.fields {
            let is_entry_cell =
                field.heading == Heading::Entry || field.heading == Heading::Log && field.title.is_empty();
            field.tokens.iter().for_each(|token| owners[token.id] = (Some(at), is_named, is_entry_cell));
        }
    }
    let (mut parts, mut groups) = (Vec::<Part>::new(), BTreeMap::new());
    let mut last_key = "";
    let is_placeholder =
        |token: &Token<'_>| token.means(Meaning::Entry) || token.is_blank() && token.meaning().is_variable();
    for token in tokens.iter().filter(|token| !token.is_punctuation() || is_placeholder(token)) {
        let ((record, is_named, is_entry_cell), meaning) = (owners[token.id], token.meaning());
        let is_number = token.is_number() || token.is(Word::PrefixedTerm);
        let previous = parts.last().filter(|part| part.line() == token.line);
        let place = (token.line, previous.map_or(0, |&Part { place: (_, position), .. }| position + 1));
        let follows_sign = tokens[..token.id].last().is_some_and(|earlier| earlier.is_symbol(":="));
        // Unused values are grouped by their key, so that correcting `ct=3` changes every `ct` but no `ci`. An empty
        // string means no key.
        last_key = match preceding_key(tokens, token) {
            _ if meaning.is_used() || token.tuple_slot.get() > 0 => "",
            // Without a recognised name, `ct:3` has a key, but the word in `Alice: 3` may be the name.
            key if !is_named && follows_sign && token.spaces_before == 0 => key,
            _ if !is_named => "",
            // The numbers of a list share the key of the first one.
            "" if previous.is_some_and(|part| part.meaning == meaning && part.is_value) && is_number => last_key,
            key if is_number || follows_sign => key,
            _ => "",
        };
        // The cells of a log are similar across columns, and so are the headings.
        let field = if is_entry_cell || record.is_none() { 0 } else { token.field.get() };
        let follows_name = previous.is_some_and(|part| part.meaning == Meaning::Name) && meaning == Meaning::Name;
        // Parts are similar if they agree in these traits, and in their field, place in a tuple, meaning and key.
        let traits = (is_number && !follows_name, token.is_role() && meaning != Meaning::Name, is_named && field == 0);
        let next_group = groups.len();
        parts.push(Part {
            bytes: token.start..token.start + token.text.len(),
            place,
            column: token.table_column.get(),
            meaning,
            is_value: is_number || token.value().is_some() || is_placeholder(token) || token.is_blank(),
            is_role: token.word().and_then(Word::role).is_some(),
            is_key: meaning == Meaning::Label && token.word().is_some(),
            is_name: meaning == Meaning::Name,
            token: token.id,
            record,
            field: token.field.get(),
            group: *groups.entry((field, token.tuple_slot.get(), traits, meaning, last_key)).or_insert(next_group),
        });
    }
    parts
}

/// The positions of the parts that change together with the selected one. A heading or a key stands for its values.
#[must_use]
pub fn targets(parts: &[Part], selected: usize, scope: Scope) -> Vec<usize> {
    let selected_part = &parts[selected];
    let parts_where =
        |test: &dyn Fn(&Part) -> bool| (0..parts.len()).filter(|&at| test(&parts[at])).collect::<Vec<_>>();
    match scope {
        Scope::Single => return vec![selected],
        Scope::Numbers => return parts_where(&|part| part.is_value && part.record.is_some() && !part.is_name),
        Scope::Line => return parts_where(&|part| part.line() == selected_part.line()),
        // A heading selects the cells below it.
        _ if selected_part.record.is_none() && selected_part.field > 0 => {
            return parts_where(&|part| part.record.is_some() && part.field == selected_part.field);
        }
        _ if selected_part.is_key
            && parts.get(selected + 1).is_some_and(|part| part.is_value && part.line() == selected_part.line()) =>
        {
            return targets(parts, selected + 1, scope);
        }
        _ => {}
    }
    // Number the similar parts within each record, so that those at corresponding positions can be selected.
    let row = |part: &Part| part.record.map_or(0, |at| at + 1);
    let mut counts = vec![0; parts.iter().map(row).max().unwrap_or(0) + 1];
    let mut ranked = Vec::new();
    for at in parts_where(&|part| part.group == selected_part.group) {
        ranked.push((at, counts[row(&parts[at])]));
        counts[row(&parts[at])] += 1;
    }
    let position = |&(at, rank): &(usize, usize)| match scope {
        Scope::FromStart => rank,
        Scope::FromEnd => counts[row(&parts[at])] - rank,
        Scope::Alternate => rank % 2,
        _ => 0,
    };
    let wanted = ranked.iter().find(|&&(at, _)| at == selected).map(position);
    ranked.iter().filter(|ranked_part| Some(position(ranked_part)) == wanted).map(|&(at, _)| at).collect()
}

/// Narrows the scope of a correction if necessary. A node has one name and one value of each variable, so those
/// meanings apply to only one number of each list.
#[must_use]
pub fn fitting_scope(parts: &[Part], selected: usize, scope: Scope, meaning: Meaning) -> Scope {
    let selected_part = &parts[selected];
    let has_sibling = |side: &[Part]| {
        side.iter().any(|part| (part.group, part.record) == (selected_part.group, selected_part.record))
    };
    let is_last = has_sibling(&parts[..selected]) && !has_sibling(&parts[selected + 1..]);
    let narrow = if is_last { Scope::FromEnd } else { Scope::FromStart };
    // For example, marking the 3 in `S1: 3 1 1` as the current term changes only the first number of each line.
    let needs_one_per_node = scope == Scope::Similar && (meaning.is_variable() || meaning == Meaning::Name);
    if needs_one_per_node && targets(parts, selected, narrow) != targets(parts, selected, scope) {
        narrow
    } else {
        scope
    }
}

/// Gives the tokens the meanings that the user chose.
pub(super) fn apply_corrections(parts: &[Part], tokens: Tokens<'_>, answers: &[Answer]) {
    for answer in answers {
        let Answer::Mark(place, scope, meaning) = *answer else { continue };
        let Ok(selected) = parts.binary_search_by_key(&place, |part| part.place) else { continue };
        let scope = fitting_scope(parts, selected, scope, meaning);
        for part in targets(parts, selected, scope).into_iter().map(|at| &parts[at]) {
            let token = &tokens[part.token];
            let keeps_name = scope == Scope::Line && meaning.is_used() && token.means(Meaning::Name);
            if !keeps_name && part.can_mean(meaning) {
                token.mark(meaning);
            }
        }
    }
}
