//! Decides whether a line is the header of a table, and what its columns hold.

use super::entries::Log;
use super::heading::{Cell, Heading, delimited, delimiter, is_list, is_node, spaced, split_at_colon};
use super::label::split;
use super::reader::Reader;
use super::reading::Choice;
use super::token::{Line, Token, leaves, word_at};
use super::words::Word;

pub struct Header {
    /// `None` if spaces separate the cells.
    pub delimiter: Option<char>,
    pub cells: Vec<Cell>,
    pub headings: Vec<Heading>,
    /// Whether each column is a node. The first column then holds the headings.
    pub is_transposed: bool,
    /// The number of lines that it takes.
    pub height: usize,
    /// The column of the paste that is moved to the front, because it holds the indexes.
    moved: usize,
}

fn counts_up(mut numbers: impl Iterator<Item = Option<u64>>) -> bool {
    let Some(Some(first)) = numbers.next() else { return false };
    numbers.zip(first + 1..).all(|(number, expected)| number == Some(expected))
}

fn number(cell: &[Token]) -> Option<u64> {
    if let Some(Heading::Entry(number)) = Heading::read(cell) { Some(number) } else { None }
}

impl Header {
    pub fn row(&self, line: &Line) -> Vec<Cell> {
        let Some(mut cells) = self.delimiter.and_then(|it| delimited(&line.tokens, it)) else {
            return spaced(&line.tokens, true);
        };
        cells.resize(cells.len().max(self.moved + 1), Cell::new());
        cells[..=self.moved].rotate_right(1);
        cells
    }

    pub fn position(&self, heading: Heading) -> Option<usize> {
        self.headings.iter().position(|it| *it == heading)
    }

    fn insert_first(&mut self, heading: Heading) {
        self.cells.insert(0, Cell::new());
        self.headings.insert(0, heading);
    }

    fn new(line: &Line, has_names: bool) -> Option<Self> {
        let delimiter = delimiter(&line.tokens);
        let mut cells =
            delimiter.and_then(|it| delimited(&line.tokens, it)).unwrap_or_else(|| spaced(&line.tokens, has_names));
        while cells.pop_if(|it| it.is_empty()).is_some() {}
        let headings: Vec<Heading> = cells.iter().map(|it| Heading::read(it)).collect::<Option<_>>()?;
        (cells.len() > 1).then_some(Self { delimiter, cells, headings, is_transposed: false, height: 1, moved: 0 })
    }

    /// Reads the first line as a header, given the lines below it.
    pub fn read(lines: &[Line], reader: &mut Reader<'_>) -> Option<Self> {
        let (line, below) = lines.split_first().filter(|(_, below)| !below.is_empty())?;
        Self::of_nodes(line, below).or_else(|| Self::of_fields(line, below, reader))
    }

    /// A header that names the nodes.
    fn of_nodes(line: &Line, below: &[Line]) -> Option<Self> {
        let mut header = Self { is_transposed: true, ..Self::new(line, true)? };
        if let Some(at) = header.position(Heading::Index).filter(|_| header.delimiter.is_some()) {
            header.moved = at;
            header.cells[..=at].rotate_right(1);
            header.headings[..=at].rotate_right(1);
        }
        let rows: Vec<Vec<Cell>> = below.iter().take(8).map(|it| header.row(it)).collect();
        let first = &rows[0];
        let count = |heading| header.headings.iter().filter(|it| **it == heading).count();
        let corner = header.headings[0];
        let has_corner =
            corner.is_keyword() || corner == Heading::Blank || corner == Heading::Unknown && count(Heading::Node) > 1;
        let names = &header.headings[usize::from(has_corner)..];
        let is_single = |cell: &Cell| Log::read(cell).entries.len() <= 1 || cell.len() == 1;
        let starts_with_value = Heading::read(&first[0])
            .is_none_or(|it| !matches!(it, Heading::Node | Heading::Unknown))
            && split(&first[0], false).label.iter().all(|it| it.number().is_some() || it.is_mark("#"));
        let has_cells = header.delimiter.is_some_and(|it| "\t|&".contains(it));
        let has_plain_names = (corner == Heading::Index || has_cells || header.delimiter.is_some() && first.len() > 2)
            && first.len() == header.cells.len()
            && corner != Heading::Name;
        let is_header = names.iter().all(|it| matches!(it, Heading::Node | Heading::Unknown | Heading::Unused))
            && (count(Heading::Node) > 1 && count(Heading::Node) > count(Heading::Unknown)
                || has_plain_names && count(Heading::Unused) == 0 && (names.len() > 1 || count(Heading::Node) == 1))
            && !line.tokens.iter().any(|it| it.is_mark(":=") && header.delimiter.is_none())
            && starts_with_value
            && (matches!(Heading::read(&first[0]), Some(Heading::Variable(_)))
                || first.iter().all(is_single)
                || has_cells && count(Heading::Node) > 1);
        if !is_header {
            return None;
        }
        let has_names = count(Heading::Node) > 1;
        for heading in &mut header.headings[usize::from(has_corner)..] {
            if *heading == Heading::Unknown && !has_names {
                *heading = Heading::Node;
            }
        }
        if !has_corner && rows.iter().any(|row| row.iter().rposition(|it| !it.is_empty()) >= Some(header.cells.len())) {
            header.insert_first(Heading::Index);
        } else if has_corner {
            header.headings[0] = Heading::Index;
        }
        Some(header)
    }

    /// A header that names variables, the log or indexes.
    fn of_fields(line: &Line, below: &[Line], reader: &mut Reader<'_>) -> Option<Self> {
        let mut header = Self::new(line, false)?;
        let first = header.row(&below[0]);
        if !header.is_plausible(line, &below[0], &first) {
            return None;
        }
        header.merge_second_line(first);
        let rows: Vec<Vec<Cell>> = below[header.height - 1..].iter().take(30).map(|it| header.row(it)).collect();
        let is_all_numbers = header.headings[1..].iter().all(|it| it.is_entry())
            && rows.len() > 1
            && counts_up(rows.iter().map(|row| number(&row[0])));
        let options = [Choice::RowsAreNodes, Choice::ColumnsAreNodes];
        let choice = match header.headings[0] {
            Heading::Index if is_all_numbers => reader.ask(&options),
            Heading::Blank if is_all_numbers => reader.assume(&options),
            _ => options[0],
        };
        if choice == Choice::ColumnsAreNodes {
            header.headings.fill(Heading::Node);
            (header.headings[0], header.is_transposed) = (Heading::Index, true);
        } else {
            header.assign_columns(rows.first()?, reader);
        }
        Some(header)
    }

    fn is_plausible(&self, line: &Line, next: &Line, first: &[Cell]) -> bool {
        let headings = &self.headings;
        let count = |test: fn(&Heading) -> bool| headings.iter().filter(|it| test(it)).count();
        let indexes: Vec<u64> =
            headings.iter().filter_map(|it| if let Heading::Entry(index) = it { Some(*index) } else { None }).collect();
        let has_variables = count(|it| matches!(it, Heading::Variable(_) | Heading::State | Heading::Unused)) > 0;
        let corner = headings.iter().position(|it| *it != Heading::Blank).unwrap_or(0);
        // "Node 1 2 3" is data if the next line starts with "Node" too.
        let is_repeated =
            headings[0].is_keyword() && Heading::read(&first[0]) == Some(headings[0]) && !indexes.is_empty();
        let is_data = headings[corner] == Heading::Node
            || is_repeated
            || line.tokens.iter().any(|it| it.is_mark("="))
            || !indexes.is_sorted_by(|one, next| one < next);
        if is_data
            || indexes.len() == 1
                && (indexes[0] > 1 || !matches!(headings[0], Heading::Name | Heading::Index | Heading::Blank))
                && self.delimiter.is_none_or(|it| it == ',')
        {
            return false;
        }
        let is_shared = self.delimiter.is_some_and(|it| delimited(&next.tokens, it).is_some());
        if !is_shared {
            let is_sentence = line.tokens.iter().any(|it| it.is(Word::Filler) || it.is_mark(":.?"));
            let keywords = count(|it| it.is_keyword() || *it == Heading::Unused) + usize::from(indexes.len() > 1);
            let has_extra_column = has_variables
                || headings[0] == Heading::Name && headings.len() > 2 && count(|it| *it == Heading::Unknown) > 0;
            let has_log =
                count(|it| matches!(it, Heading::Log | Heading::Entry(_) | Heading::Variable(Word::Term))) > 0;
            return has_extra_column
                && has_log
                && !is_sentence
                && keywords > 1
                && keywords > count(|it| *it == Heading::Unknown)
                && count(|it| *it == Heading::Node) == 0
                && (indexes.is_empty() || !matches!(headings[0], Heading::Variable(_)) || is_node(&first[0]));
        }
        let is_counting = counts_up(indexes.iter().copied().map(Some));
        match headings[corner] {
            // Without a corner or variables, the line is a ruler or a log.
            Heading::Entry(_) => {
                has_variables || corner > 0 && is_counting && first.get(corner - 1).is_some_and(|it| !it.is_empty())
            }
            Heading::Variable(_) | Heading::Log | Heading::Unused if !indexes.is_empty() => {
                is_counting
                    && indexes.len() > 1
                    && (corner > 0 || is_node(&first[0]))
                    && (line.is_underlined || headings[corner] != Heading::Unused)
            }
            _ => {
                count(|it| it.is_keyword()) > 0
                    || line.is_underlined && (indexes.is_empty() || is_counting)
                    || indexes.is_empty() && headings.len() > 2 && is_node(&first[0])
            }
        }
    }

    /// Takes the indexes from a second line, as under a merged cell "Log".
    fn merge_second_line(&mut self, second: Vec<Cell>) {
        let Some(headings) = second.iter().map(|it| Heading::read(it)).collect::<Option<Vec<_>>>() else { return };
        let numbers = || second.iter().filter_map(|it| number(it));
        let is_header = self.delimiter.is_some()
            && !self.headings.iter().any(|it| it.is_entry())
            && headings.iter().all(|it| it.is_entry() || it.is_keyword() || *it == Heading::Blank)
            && !headings[0].is_entry()
            && numbers().count() > 1
            && counts_up(numbers().map(Some));
        if is_header {
            self.height = 2;
            self.cells.resize(self.cells.len().max(second.len()), Cell::new());
            self.headings.resize(self.cells.len(), Heading::Blank);
            for (at, (cell, heading)) in second.into_iter().zip(headings).enumerate() {
                if heading.is_entry() || self.headings[at] == Heading::Blank {
                    self.headings[at] = heading;
                }
                self.cells[at].extend(cell);
            }
        }
    }

    /// Finds the columns of the names and of the log, if the headings do not name them.
    fn assign_columns(&mut self, first: &[Cell], reader: &mut Reader<'_>) {
        let first_entry = self.headings.iter().position(|it| it.is_entry());
        // Between spaces, "log index" before the indexes is their title and has no column.
        if let Some(at) = first_entry.filter(|&at| {
            at > 1 && self.delimiter.is_none() && matches!(self.headings[at - 1], Heading::Log | Heading::Index)
        }) {
            self.headings.remove(at - 1);
            reader.account(&self.cells.remove(at - 1));
        }
        if self.position(Heading::Name).is_none() {
            let at = first.iter().take_while(|it| it.is_empty()).count().min(self.headings.len() - 1);
            let has_name = first.get(at).is_some_and(|it| is_node(it) || word_at(it, 0) == Some(Word::Other));
            match self.headings[at] {
                Heading::Blank | Heading::Unknown => self.headings[at] = Heading::Name,
                Heading::Index | Heading::Log if first_entry.is_some() => self.headings[at] = Heading::Name,
                Heading::Variable(Word::Term) if first_entry == Some(at + 1) && first.len() <= self.cells.len() => {
                    self.headings[at] = Heading::Name;
                }
                _ if let Some(at) = first
                    .iter()
                    .position(|it| is_node(it))
                    .filter(|&at| at > 0 && self.headings.get(at) == Some(&Heading::Unknown)) =>
                {
                    self.headings[at] = Heading::Name;
                }
                Heading::Index if self.position(Heading::Log).is_some() => self.headings[at] = Heading::Name,
                _ if has_name => self.insert_first(Heading::Name),
                _ => {}
            }
        }
        // In "# | node | log", only the last such column has the names.
        if let Some(last) = self.headings.iter().rposition(|it| *it == Heading::Name) {
            self.headings[..last].iter_mut().filter(|it| **it == Heading::Name).for_each(|it| *it = Heading::Unused);
        }
        let is_unknown = |heading: &Heading| matches!(heading, Heading::Unknown | Heading::Node);
        if first_entry.is_none() && self.position(Heading::Log).is_none() {
            let unknown = self.headings.iter().filter(|it| is_unknown(it)).count();
            match (self.position(Heading::Variable(Word::Term)), self.position(Heading::Index)) {
                // One row per entry.
                (Some(_), Some(_)) => {}
                (Some(at), None) | (None, Some(at)) if unknown == 0 => self.headings[at] = Heading::Log,
                _ if unknown == 1
                    || unknown > 1
                        && reader.ask(&[Choice::ColumnsAreEntries, Choice::ColumnsAreText])
                            == Choice::ColumnsAreEntries =>
                {
                    self.headings.iter_mut().filter(|it| is_unknown(it)).for_each(|it| *it = Heading::Log);
                }
                _ => {}
            }
        }
        // A merged cell is copied as its text and empty cells.
        for at in 1..self.headings.len() {
            if self.headings[at] == Heading::Blank && self.headings[at - 1] == Heading::Log {
                self.headings[at] = Heading::Log;
            }
        }
    }

    /// The header of rows such as `S1 | 2 | 1 1 2`, if only the cell with several entries is the log.
    pub fn implied(lines: &[Line], reader: &mut Reader<'_>) -> Option<Self> {
        let has_numbers =
            |cell: &Cell| leaves(cell).iter().any(|it| it.number().is_some()) && word_at(cell, 0).is_none();

        let (delimiter, cells) = lines.iter().take(30).find_map(|line| {
            // In a single line, semicolons separate the nodes.
            let delimiter = delimiter(&line.tokens).filter(|&it| it != ';' || lines.len() > 1)?;
            let mut cells = delimited(&line.tokens, delimiter)?;
            split_at_colon(&mut cells);
            // Commas also occur within a log, so there only brackets set it apart.
            let lists = cells.iter().filter(|it| is_list(it) && (delimiter != ',' || it.len() == 1)).count();
            let has_pairs = cells
                .iter()
                .filter(|it| it.first().is_some_and(|first| first.inner().is_some()) && has_numbers(it))
                .count()
                > 1;
            let has_name = word_at(&cells[0], 0).is_some() && split(&cells[0], true).body.is_empty();
            (has_name && !has_pairs && lists == 1 && cells[1..].iter().filter(|it| has_numbers(it)).count() > 1)
                .then_some((delimiter, cells))
        })?;
        if reader.ask(&[Choice::ColumnsAreText, Choice::ColumnsAreEntries]) == Choice::ColumnsAreEntries {
            return None;
        }
        let mut headings: Vec<Heading> =
            cells.iter().map(|it| if is_list(it) { Heading::Log } else { Heading::Unknown }).collect();
        headings[0] = Heading::Name;
        Some(Self {
            delimiter: Some(delimiter),
            cells: vec![Cell::new(); cells.len()],
            headings,
            is_transposed: false,
            height: 0,
            moved: 0,
        })
    }
}
