//! Detects a table in [pasted logs](super), and divides the text into [`Record`]s, which each describe at most one
//! node.
//!
//! A table starts with a [`Header`], such as `Server | Term | Log`, and has either a row or a column for each node. A
//! *title* is the text of a header cell, and its [`Heading`] is what that text means. The *corner* is the header cell
//! above the labels of the rows; copied tables often lack it. The user can override the detected layout.
//!
//! A test for a symbol, such as `is_symbol(":.?")`, accepts any one of the listed characters.

use super::answers::{Choice, Meaning, Questions};
use super::heading::Heading;
use super::records::{Field, Record, push_line_records};
use super::token::{Token, Tokens, has_word, is_symbol_at, mark_unmarked, split, top_level_positions, word_at};
use super::words::Word;
use crate::raft::REPLICAS_MAX;

/// The symbols that can separate cells, strongest first.
const DELIMITERS: [char; 6] = ['\t', '|', '&', ';', ',', '→'];
/// A header is looked for in this many lines.
const HEADER_LINES: usize = 20;
/// Rows are padded to the width of the header, so this bounds the work.
const CELLS_MAX: usize = 1_000_000;

type Cells<'a> = Vec<Tokens<'a>>;

/// Whether a line has several spaces in a row, which suggests aligned columns.
fn is_padded(line: Tokens<'_>) -> bool {
    line.iter().skip(1).any(|token| token.spaces_before > 1)
}

/// The cells between spaces. A remark, a command or the number in "Server 1" stays with the cell before it.
fn split_at_spaces(line: Tokens<'_>, is_header: bool) -> Cells<'_> {
    // Where wide gaps separate the titles, a single space is inside one, as in "Last seen".
    let has_long_titles = is_header && is_padded(line);
    // In a header, a single "Server" is a title, while `Server 1 Server 2` are names.
    let has_names = !is_header || line.iter().filter(|token| token.is(Word::Node)).count() > 1;
    let joins_previous = |token_index: usize| {
        let (previous, token) = (&line[token_index - 1], &line[token_index]);
        token.spaces_before == 0 && !previous.is_symbol(":")
            || token.is_symbol(":(")
                && line.get(token_index + 1).is_none_or(|next| next.value().is_none() && !next.is_blank())
            || is_symbol_at(line, token_index + 1, "←")
            || has_names && previous.is(Word::Node)
            || has_long_titles && token.spaces_before == 1 && (previous.is(Word::Other) || token.is(Word::Other))
    };
    let cell_starts: Vec<usize> = top_level_positions(line)
        .filter(|&token_index| token_index == 0 || !joins_previous(token_index))
        .chain([line.len()])
        .collect();
    cell_starts.windows(2).map(|bounds| &line[bounds[0]..bounds[1]]).collect()
}

/// The tokens of a line from the first of these cells through the last.
fn tokens_spanning<'a>(line: Tokens<'a>, cells: &[Tokens<'a>]) -> Tokens<'a> {
    let end_tokens = cells.iter().find_map(|cell| cell.first()).zip(cells.iter().rev().find_map(|cell| cell.last()));
    end_tokens.map_or(&[], |(first, last)| &line[first.id - line[0].id..=last.id - line[0].id])
}

/// A line that may be the header of a table, split into cells.
struct Header<'a> {
    /// `None` if spaces separate the cells.
    delimiter: Option<char>,
    titles: Cells<'a>,
    headings: Vec<Heading>,
}

impl<'a> Header<'a> {
    fn new(line: Tokens<'a>) -> Self {
        let delimiter = DELIMITERS.into_iter().find(|&character| split(line, character).len() > 1);
        let mut titles = delimiter.map_or_else(|| split_at_spaces(line, true), |character| split(line, character));
        while titles.pop_if(|title| title.is_empty()).is_some() {}
        Self { delimiter, headings: titles.iter().map(|title| Heading::classify(title)).collect(), titles }
    }

    fn count(&self, heading: Heading) -> usize {
        self.headings.iter().filter(|other| **other == heading).count()
    }

    fn position(&self, heading: Heading) -> Option<usize> {
        self.headings.iter().position(|other| *other == heading)
    }

    /// Splits a line into cells in the same way as the header. `None` if the line is not a row of this table.
    fn cells(&self, line: Tokens<'a>) -> Option<Cells<'a>> {
        let mut cells = self.delimiter.map_or_else(|| split_at_spaces(line, false), |character| split(line, character));
        let first_cell = *cells.iter().find(|cell| !cell.is_empty())?;
        let words = if self.delimiter.is_some() { first_cell } else { line };
        // A caption or a sentence, such as "Figure 7" or "S1 is the leader".
        let is_text = first_cell[0].is(Word::Caption)
            || word_at(words, 1) == Some(Word::Filler)
            || top_level_positions(words).filter(|&token_index| words[token_index].is(Word::Other)).count() > 2;
        let is_row = cells.len() > 1 || self.delimiter.is_none() && first_cell[0].is_number();
        // In `S1: 1 | 1 | 2`, the colon also separates two cells.
        if let [name, rest @ [_, ..]] = split(cells[0], ':')[..]
            && word_at(name, 0).is_some()
        {
            cells.splice(..1, [name, rest]);
        }
        (is_row && !is_text).then_some(cells)
    }

    /// Whether the rows or the columns are nodes, judging by the header's own line and the next one. `None` if they
    /// do not look like the start of a table.
    fn detect_layout(&self, line: Tokens<'a>, next: Tokens<'a>) -> Option<Choice> {
        let (row, first_title_column) =
            (self.cells(next)?, self.headings.iter().position(|heading| *heading != Heading::Blank)?);
        let first_cell_column = row.iter().position(|cell| !cell.is_empty())?;
        let (first_heading, first_cell_kind) =
            (self.headings[first_title_column], Heading::classify(row[first_cell_column]));
        let keyword_count = self.headings.iter().filter(|heading| heading.is_keyword()).count();
        let [node_count, unknown_count, entry_count] =
            [Heading::Node, Heading::Unknown, Heading::Entry].map(|heading| self.count(heading));
        // Commas also occur in sentences, so they count only if the next line has enough cells.
        let is_grid = self.delimiter.is_some_and(|character| character != ',' || row.len() >= self.titles.len())
            || is_padded(line);
        let is_sentence =
            line.iter().any(|token| token.is_symbol(":.?") || token.is(Word::Filler) || token.is(Word::Caption));
        let has_blank_corner = first_cell_column < first_title_column;
        let titles_min = if has_blank_corner { 1 } else { 2 };
        if self.count(Heading::Data) > 0 || keyword_count + node_count + unknown_count + entry_count < titles_min {
            return None;
        }
        // The next line is the header, and this one groups its columns.
        if first_cell_kind == Heading::Name && first_heading != Heading::Name {
            return None;
        }
        // A header of indexes, such as `Server | 1 | 2 | 3`. Its corner distinguishes it from a log.
        if entry_count > 0 {
            let indexes = self.titles.iter().filter_map(|cell| cell.iter().find_map(Token::value));
            let has_corner = matches!(first_heading, Heading::Name | Heading::Index)
                && first_cell_kind != first_heading
                || has_blank_corner
                || (first_heading.is_keyword() || keyword_count > 0) && first_cell_kind == Heading::Node;
            let is_header = node_count == 0
                && has_corner
                && indexes.is_sorted_by(|index, next| index < next)
                && (self.delimiter.is_some()
                    || keyword_count > 1 && entry_count > 1 && !is_sentence && first_heading != Heading::Entry);
            return is_header.then_some(Choice::RowsAreNodes);
        }
        // A header of names, such as `S1 | S2 | S3` or `Index | Alice | Bob`.
        let has_plain_names =
            is_grid && keyword_count == self.count(Heading::Index) && first_cell_kind != Heading::Unknown;
        if first_cell_kind != Heading::Node
            && (node_count > unknown_count.max(1) && (is_grid || !is_sentence) || has_plain_names)
        {
            return Some(Choice::ColumnsAreNodes);
        }
        // A header of keywords, such as `Server | Term | Log`. Colons suggest a sentence above lines like `S1: 1 1`.
        let is_header = first_heading != Heading::Node
            && (keyword_count > 2 || !is_symbol_at(next, row[0].len().saturating_sub(1), ":"))
            && (is_grid && !is_symbol_at(line, line.len() - 1, ":.")
                || keyword_count > unknown_count.max(1) && !is_sentence);
        is_header.then_some(Choice::RowsAreNodes)
    }

    /// Takes the indexes from a second line, as under a merged cell "Log". Returns whether it did.
    fn merge_second_line(&mut self, second_header: &Self) -> bool {
        let fits_header =
            |heading: &Heading| heading.is_keyword() || matches!(heading, Heading::Entry | Heading::Blank);
        let is_header = self.delimiter.is_some()
            && self.count(Heading::Entry) == 0
            && second_header.count(Heading::Entry) > 1
            && second_header.position(Heading::Entry) > self.position(Heading::Name).or(Some(0))
            && second_header
                .titles
                .iter()
                .filter_map(|title| title.first()?.value())
                .is_sorted_by(|index, next| index + 1 == *next)
            && second_header.headings.iter().all(fits_header);
        if is_header {
            self.titles.resize(self.titles.len().max(second_header.titles.len()), &[]);
            for (title, lower_title) in
                self.titles.iter_mut().zip(&second_header.titles).filter(|(_, lower_title)| !lower_title.is_empty())
            {
                mark_unmarked(std::mem::replace(title, lower_title), Meaning::Label);
            }
            self.headings = self.titles.iter().map(|title| Heading::classify(title)).collect();
        }
        is_header
    }

    fn add_corner(&mut self, heading: Heading) {
        self.titles.insert(0, &[]);
        self.headings.insert(0, heading);
    }

    /// Proposes the columns of the names and of the log, if the headings do not name them.
    fn infer_headings(&mut self, rows: &[Cells<'a>]) {
        let has_entries = self.headings.iter().any(|heading| heading.holds_entries());
        // Between spaces, "log index" before the indexes is their title and has no column.
        if let Some(column) = self.position(Heading::Entry).filter(|&column| column > 1 && self.delimiter.is_none())
            && matches!(self.headings[column - 1], Heading::Log | Heading::Index)
        {
            self.headings.remove(column - 1);
            mark_unmarked(self.titles.remove(column - 1), Meaning::Label);
        }
        // No heading says "Server". The names are then in an unknown column that starts with one, or else in the first.
        if let Some(row) = rows.first().filter(|_| self.count(Heading::Name) == 0) {
            let name_column = row.iter().zip(&self.headings).position(|(cell, heading)| {
                *heading == Heading::Unknown && Heading::classify(cell) == Heading::Node && !cell[0].is_role()
            });
            let column =
                name_column.or(row.iter().position(|cell| !cell.is_empty())).unwrap_or(0).min(self.titles.len() - 1);
            let is_corner = self.count(Heading::Entry) > 0 && row.len() <= self.titles.len();
            match self.headings[column] {
                Heading::Blank | Heading::Unknown => self.headings[column] = Heading::Name,
                Heading::Index if has_entries => self.headings[column] = Heading::Name,
                Heading::Log | Heading::Term if is_corner => self.headings[column] = Heading::Name,
                Heading::Value(Meaning::Role) => {}
                _ if word_at(row[column], 0).is_some() => self.add_corner(Heading::Name),
                _ => {}
            }
        }
        // The rest finds the log. With "Index" and "Term", each row is one entry. Otherwise, columns with lists such as
        // `1 1 2` are preferred.
        let has_log = has_entries || self.count(Heading::Value(Meaning::Length)) > 0;
        let has_row_per_entry = self.count(Heading::Index) > 0 && self.count(Heading::Term) > 0;
        let has_unknown = self.count(Heading::Unknown) + self.count(Heading::Node) > 0;
        let is_list = |cell: &Tokens<'_>| cell.iter().filter(|token| token.value().is_some()).count() > 1;
        let has_lists = rows.iter().flatten().any(is_list);
        let has_wider_row = rows.iter().any(|row| row.iter().skip(self.titles.len()).any(|cell| !cell.is_empty()));
        let last_name_column = self.headings.iter().rposition(|heading| *heading == Heading::Name);
        for column in 0..self.headings.len() {
            let fits_log = !has_log && (!has_lists || rows.iter().any(|row| row.get(column).is_some_and(is_list)));
            let is_titled_entries = self.titles[column].iter().any(|token| token.text.eq_ignore_ascii_case("entries"));
            let is_merged = self.headings.get(column + 1) == Some(&Heading::Blank);
            self.headings[column] = match self.headings[column] {
                Heading::Name if Some(column) != last_name_column => Heading::Unknown,
                // "Entries" above single numbers counts the entries.
                Heading::Log if is_titled_entries && !(has_lists || has_wider_row || is_merged) => {
                    Heading::Value(Meaning::Length)
                }
                Heading::Term if has_row_per_entry && !has_log => Heading::Log,
                Heading::Term | Heading::Index if fits_log && !has_row_per_entry && (has_lists || !has_unknown) => {
                    Heading::Log
                }
                Heading::Unknown | Heading::Node | Heading::Data if fits_log && !has_row_per_entry => Heading::Log,
                // A merged cell is copied as its text and empty cells.
                Heading::Blank if column > 0 && self.headings[column - 1] == Heading::Log => Heading::Log,
                Heading::Data => Heading::Unknown,
                other => other,
            };
        }
    }

    /// Puts each cell under the heading that spaces have lined it up with. Only a log takes several cells.
    fn aligned_cells(&self, line: Tokens<'a>, cells: &[Tokens<'a>]) -> Option<Cells<'a>> {
        let mut columns: Cells<'a> = vec![&[]; self.titles.len()];
        for &cell in cells {
            let extent = cell.first()?.text_columns.start..cell.last()?.text_columns.end;
            let starts_before =
                |title: &Tokens<'_>| title.first().is_none_or(|token| token.text_columns.start < extent.end);
            let column = self.titles.partition_point(starts_before).checked_sub(1)?;
            let is_under_title = self.titles[column].last().is_none_or(|token| extent.start < token.text_columns.end);
            if self.headings[column] != Heading::Log && !(is_under_title && columns[column].is_empty()) {
                return None;
            }
            columns[column] = tokens_spanning(line, &[columns[column], cell]);
        }
        Some(columns)
    }

    /// Splits a line into at least one cell per heading. Where the count differs, the columns of the log take up the
    /// difference. `None` if the line is not a row.
    fn fit_to_headings(&self, line: Tokens<'a>, questions: &mut Questions<'_>) -> Option<Cells<'a>> {
        let (mut cells, column_count) = (self.cells(line)?, self.titles.len());
        while cells.len() > column_count && cells.pop_if(|cell| cell.is_empty()).is_some() {}
        let is_space_separated = self.delimiter.is_none();
        let may_be_aligned = is_space_separated && line.iter().any(|token| token.spaces_before > 1);
        let aligned_cells = if may_be_aligned { self.aligned_cells(line, &cells) } else { None };
        if let Some(last_log_column) = self.headings.iter().rposition(|heading| heading.holds_entries()) {
            // The log's cells end where one cell is left for each later heading.
            let log_end = (cells.len() + last_log_column + 1).saturating_sub(column_count);
            if cells.len() > column_count && self.headings[last_log_column] == Heading::Log {
                let log = tokens_spanning(line, &cells[last_log_column..log_end]);
                cells.splice(last_log_column..log_end, [log]);
            } else if is_space_separated && cells.len() < column_count && self.headings[log_end].holds_entries() {
                cells.splice(log_end..log_end, vec![&line[..0]; column_count - cells.len()]);
            }
        }
        cells.resize(cells.len().max(column_count), &[]);
        let differs = |other: &Cells<'_>| !other.iter().map(|cell| cell.len()).eq(cells.iter().map(|cell| cell.len()));
        let cells =
            aligned_cells.filter(|aligned_cells| differs(aligned_cells) && questions.ask_if_aligned()).unwrap_or(cells);
        number_columns(&cells);
        Some(cells)
    }

    /// Appends the records of a table with one row per node. `lines` are those below the header.
    fn push_row_records(
        mut self,
        mut lines: &[Tokens<'a>],
        questions: &mut Questions<'_>,
        records: &mut Vec<Record<'a>>,
    ) {
        if lines.len() > 1 && self.merge_second_line(&Self::new(lines[0])) {
            lines = &lines[1..];
        }
        let first_rows: Vec<_> = lines.iter().take(REPLICAS_MAX.into()).filter_map(|line| self.cells(line)).collect();
        self.infer_headings(&first_rows);
        number_columns(&self.titles);
        // The heading of cells beyond the header's end. After a row of indexes, they continue the log.
        let extra_heading = if self.headings.last() == Some(&Heading::Entry) { Heading::Log } else { Heading::Unknown };
        for line in lines {
            let Some(cells) = self.fit_to_headings(line, questions) else {
                push_line_records(line, false, records);
                continue;
            };
            let repeats_title = |(cell, title): (&Tokens<'_>, &Tokens<'_>)| {
                cell.iter().map(|token| token.text).eq(title.iter().map(|token| token.text))
            };
            // A repeated header is not a node.
            if cells.iter().zip(&self.titles).all(repeats_title) && line.iter().any(|token| token.word().is_some()) {
                mark_unmarked(line, Meaning::Label);
                continue;
            }
            let field = |(column, tokens)| Field {
                tokens,
                heading: self.headings.get(column).copied().unwrap_or(extra_heading),
                title: self.titles.get(column).copied().unwrap_or_default(),
            };
            records.push(Record { fields: cells.into_iter().enumerate().map(field).collect(), is_separate: false });
        }
    }

    /// Appends the records of a table with one column per node. The labels of its rows serve as the headings.
    fn push_column_records(
        mut self,
        lines: &[Tokens<'a>],
        questions: &mut Questions<'_>,
        records: &mut Vec<Record<'a>>,
    ) {
        let first_row = lines.iter().find_map(|line| self.cells(line)).unwrap_or_default();
        let first_column = first_row.iter().position(|cell| !cell.is_empty()).unwrap_or(0).min(self.titles.len() - 1);
        let has_names = self.count(Heading::Node) > 1;
        // The column that labels the rows, if there is one.
        let mut label_column = self.position(Heading::Index).or(match self.headings[first_column] {
            Heading::Node | Heading::Entry | Heading::Data => None,
            Heading::Unknown if !has_names => None,
            _ => Some(first_column),
        });
        // If the first row is wider than the header, the header has lost its corner.
        if label_column.is_none() && first_row.iter().rposition(|cell| !cell.is_empty()) >= Some(self.titles.len()) {
            self.add_corner(Heading::Index);
            label_column = Some(0);
        }
        number_columns(&self.titles);
        // A header that holds values instead of names is the first entry of each log.
        let is_unnamed = label_column.is_none() && self.count(Heading::Entry) + self.count(Heading::Data) > 0;
        let mut rows = vec![(if is_unnamed { Heading::Log } else { Heading::Name }, self.titles.clone())];
        let mut non_table_records = Vec::new();
        for line in lines {
            let Some(mut cells) = self.fit_to_headings(line, questions) else {
                push_line_records(line, false, &mut non_table_records);
                continue;
            };
            let (heading, cells_above) = &rows[rows.len() - 1];
            // Single spaces cannot show an empty cell. So a log that was empty in the row above has ended, and the
            // values go to the other columns.
            if self.delimiter.is_none() && heading.holds_entries() && line.iter().all(|token| token.spaces_before < 2) {
                let mut values = cells.into_iter();
                cells = cells_above
                    .iter()
                    .map(|cell| if cell.is_empty() { cell } else { values.next().unwrap_or(&[]) })
                    .collect();
                number_columns(&cells);
            }
            rows.push((label_column.map_or(Heading::Log, |column| Heading::classify(cells[column])), cells));
        }
        for column in
            (0..self.titles.len()).filter(|&column| Some(column) != label_column && !self.titles[column].is_empty())
        {
            let field = |(heading, cells): &(Heading, Cells<'a>)| Field {
                tokens: cells[column],
                heading: *heading,
                title: label_column.map_or(&[], |label_column| cells[label_column]),
            };
            let record = Record { fields: rows.iter().map(field).collect(), is_separate: true };
            // A column such as "Command" or "Remarks" is not a node.
            if self.headings[column].is_keyword() || has_names && self.headings[column] == Heading::Unknown {
                record.discard();
            }
            records.push(record);
        }
        records.append(&mut non_table_records);
    }
}

fn number_columns(cells: &[Tokens<'_>]) {
    for (column, cell) in cells.iter().enumerate() {
        cell.iter().for_each(|token| token.table_column.set(Some(column)));
    }
}

/// Divides all lines into records. If no header is recognised but a table is possible, the user is still offered that
/// choice.
pub fn records<'a>(lines: &[Tokens<'a>], questions: &mut Questions<'_>) -> Vec<Record<'a>> {
    let headers = || {
        let candidates = (0..lines.len().saturating_sub(1).min(HEADER_LINES))
            .map(|line_index| (line_index, Header::new(lines[line_index])));
        candidates.filter(|(_, header)| (2..=CELLS_MAX / lines.len()).contains(&header.titles.len()))
    };
    let detected_table = headers().find_map(|(line_index, header)| {
        Some((line_index, header.detect_layout(lines[line_index], lines[line_index + 1])?, header))
    });
    let possible_table = || {
        let is_row = |(line_index, header): &(usize, Header<'a>)| {
            header.cells(lines[*line_index]).and(header.cells(lines[line_index + 1])).is_some()
        };
        headers().find(is_row).map(|(line_index, header)| (line_index, Choice::NoHeadings, header))
    };
    let options = [Choice::NoHeadings, Choice::RowsAreNodes, Choice::ColumnsAreNodes];
    let table = detected_table
        .or_else(possible_table)
        .map(|(line_index, proposed_layout, header)| (line_index, questions.ask(&options, proposed_layout), header));
    let table = table.filter(|&(_, layout, _)| layout != Choice::NoHeadings);
    let has_values = |line: &&Tokens<'_>| line.iter().any(Token::is_number) && !has_word(line, Word::Caption);
    // If only one line has numbers, it may hold all logs, as in `1 1 2; 1 1`.
    let (is_only_line, mut records) = (lines.iter().filter(has_values).count() == 1, Vec::new());
    for line in &lines[..table.as_ref().map_or(lines.len(), |&(header_line, ..)| header_line)] {
        push_line_records(line, is_only_line, &mut records);
    }
    match table {
        Some((line_index, Choice::RowsAreNodes, header)) => {
            header.push_row_records(&lines[line_index + 1..], questions, &mut records);
        }
        Some((line_index, _, header)) => header.push_column_records(&lines[line_index + 1..], questions, &mut records),
        None => {}
    }
    records
}
