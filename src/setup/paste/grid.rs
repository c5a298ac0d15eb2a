//! Reads a table with a header. It can have a row per node, a column per node, or a row per entry.

use super::entries::{Entry, Log, Value};
use super::facts::Variable;
use super::header::Header;
use super::heading::{Cell, Heading, aligned, delimited, is_list, spaced, split_at_colon};
use super::label::{Form, Name, split};
use super::node::Node;
use super::reader::Reader;
use super::reading::{Choice, Note, PasteError};
use super::token::{Kind, Line, Token, leaves, word_at};
use super::words::Word;
use crate::raft::REPLICAS_MAX;

/// A header is looked for in this many lines.
const HEADER_LINES: usize = 20;

/// Describes a node by cells and their headings.
fn node<'c>(first: &Token, cells: impl Iterator<Item = (Heading, &'c Cell)>) -> Node {
    let (mut node, mut log) = (Node::at(first), Vec::<Token>::new());
    for (heading, cell) in cells {
        match heading {
            Heading::Name => {
                let parts = split(cell, true);
                node.name = Name::read(parts.label, false, &mut node.facts);
                node.keys.extend_from_slice(parts.marker);
                node.facts.add_remark(parts.body);
            }
            Heading::Log => {
                log.extend(node.facts.extract(cell, false));
                log.push(Token { kind: Kind::Mark('\t'), ..first.clone() });
            }
            Heading::Entry(index) => {
                let entry = node.log.entry(cell).unwrap_or_else(|| Entry::new(Value::Unreadable, cell));
                node.log.entries.push(Entry { index: entry.index.or(Some(index)), ..entry });
            }
            Heading::Ellipsis if cell.iter().all(|it| it.is_mark("…")) => {
                node.log.entries.push(Entry::new(Value::Ellipsis, cell));
            }
            Heading::Variable(word) if !cell.is_empty() => {
                node.facts.variables.push(Variable { word, key: Vec::new(), value: cell.clone() });
            }
            Heading::State
                if let [letter] = &cell[..]
                    && let Some(role) = letter.word().and_then(Word::abbreviated_role) =>
            {
                node.facts.add_roles(&[Token { kind: Kind::Word(role), ..letter.clone() }]);
            }
            Heading::State | Heading::Unknown | Heading::Blank => node.facts.add_remark(cell),
            _ => {}
        }
    }
    if node.log.entries.is_empty() {
        node.log = Log::read(&log);
    }
    node
}

/// One cell per heading. Where the count differs, the columns of the log take up the difference.
fn fit(header: &Header, line: &Line, reader: &mut Reader<'_>) -> Vec<Cell> {
    let (headings, is_log) = (&header.headings, |it: &Heading| it.is_entry() || *it == Heading::Log);
    let between_delimiters = header.delimiter.and_then(|it| delimited(&line.tokens, it));
    let is_spaced = between_delimiters.is_none();
    let mut cells = between_delimiters.unwrap_or_else(|| spaced(&line.tokens, true));
    if headings[0] == Heading::Name {
        split_at_colon(&mut cells);
    }
    while cells.len() > headings.len() && cells.pop_if(|it| it.is_empty()).is_some() {}
    let lined_up = aligned(&cells, &header.cells, header.position(Heading::Log)).filter(|_| is_spaced);
    if let Some(last) = headings.iter().rposition(is_log) {
        let (first, after) = (headings.iter().position(is_log).unwrap_or(last), headings.len() - last - 1);
        if cells.len() > headings.len() && headings[last] == Heading::Log {
            let surplus: Vec<Cell> = cells.drain(last + 1..cells.len() - after).collect();
            let delimiter = Token { kind: Kind::Mark('\t'), ..line.tokens[0].clone() };
            cells[last].extend(
                surplus
                    .into_iter()
                    .flat_map(|cell| std::iter::once(delimiter.clone()).filter(|_| !is_spaced).chain(cell)),
            );
        } else if is_spaced && cells.len() >= first + after && cells.len() < headings.len() {
            let at = cells.len() - after;
            cells.splice(at..at, vec![Cell::new(); headings.len() - cells.len()]);
        }
    }
    cells.resize(cells.len().max(headings.len()), Cell::new());
    match lined_up {
        Some(other) if other != cells && reader.ask(&[Choice::Aligned, Choice::Packed]) == Choice::Aligned => other,
        _ => cells,
    }
}

/// A table that is being read.
struct Grid<'a> {
    header: Header,
    nodes: Vec<Node>,
    /// The lines that are not part of the table.
    rest: Vec<&'a Line>,
    /// The cells of each column that is not used.
    unused: Vec<Vec<Token>>,
}

impl<'a> Grid<'a> {
    fn set_aside(&mut self, cells: &[Cell]) {
        for ((heading, cell), unused) in self.header.headings.iter().zip(cells).zip(&mut self.unused) {
            let has_role = cell.iter().any(|it| matches!(it.word(), Some(Word::Role(_))));
            if matches!(heading, Heading::Unused | Heading::Unknown) && !has_role {
                unused.extend_from_slice(cell);
            }
        }
    }

    fn read_rows(&mut self, lines: &'a [Line], reader: &mut Reader<'_>) -> Result<(), PasteError> {
        let mut headings = self.header.headings.clone();
        let has_log = headings.iter().any(|it| it.is_entry() || *it == Heading::Log);
        let index_column = self.header.position(Heading::Index).filter(|_| !has_log);
        let term_column = self.header.position(Heading::Variable(Word::Term));
        let name_column = self.header.position(Heading::Name);
        for line in lines {
            let is_delimited = self.header.delimiter.is_some_and(|it| delimited(&line.tokens, it).is_some());
            let is_sentence = matches!(word_at(&line.tokens, 1), Some(Word::Filler))
                || line.tokens.iter().filter(|it| it.is(Word::Other)).count() > 2;
            if !is_delimited && (is_sentence || self.header.height == 0) {
                self.rest.push(line);
                continue;
            }
            let cells = fit(&self.header, line, reader);
            if let Some((index, term)) = index_column.zip(term_column) {
                let Some(Heading::Entry(index)) = Heading::read(&cells[index]) else {
                    self.rest.push(line);
                    continue;
                };
                headings[term] = Heading::Entry(index);
            }
            // A row can be longer than the indexes above it.
            let more = std::iter::successors(headings.last().copied(), |it| {
                if let Heading::Entry(index) = it { Some(Heading::Entry(index + 1)) } else { None }
            });
            let extra = cells[headings.len()..]
                .iter()
                .take_while(|cell| word_at(cell, 0).is_none() && index_column.is_none())
                .count();
            let all = headings.iter().copied().chain(more.skip(1).take(extra)).chain(std::iter::repeat(Heading::Blank));
            let node = node(&line.tokens[0], all.zip(&cells));
            let is_row = match node.name.form {
                Form::Prose => false,
                Form::Absent => {
                    node.has_log()
                        && name_column.is_none_or(|at| is_delimited && cells[at].iter().all(Token::is_layout))
                }
                Form::Words => node.has_log() || is_delimited && !node.facts.is_empty(),
                _ => {
                    is_delimited
                        || self.header.delimiter.is_none() && line.tokens.len() > 1
                        || node.has_log() && word_at(&line.tokens, 0).is_some()
                }
            };
            if !is_row {
                self.rest.push(line);
                continue;
            }
            self.set_aside(&cells);
            index_column.into_iter().for_each(|at| reader.account(&cells[at]));
            let same = match (index_column, node.name.form) {
                (None, _) => None,
                (_, Form::Absent) => self.nodes.last_mut(),
                _ => self.nodes.iter_mut().find(|it| reader.text(&it.name.tokens) == reader.text(&node.name.tokens)),
            };
            match same {
                Some(same) => same.absorb(node),
                None => self.nodes.push(node),
            }
            if self.nodes.len() > REPLICAS_MAX.into() {
                return Err(PasteError::TooManyNodes);
            }
        }
        Ok(())
    }

    fn read_columns(&mut self, lines: &'a [Line], reader: &mut Reader<'_>) -> Result<(), PasteError> {
        let (width, has_index) = (self.header.cells.len(), self.header.headings[0] == Heading::Index);
        if self.header.headings.iter().filter(|it| **it == Heading::Node).count() > REPLICAS_MAX.into() {
            return Err(PasteError::TooManyNodes);
        }
        reader.state(Choice::ColumnsAreNodes);
        let mut rows: Vec<(Heading, Vec<Cell>)> = Vec::new();
        for line in lines {
            let mut cells = self.header.row(line);
            let is_spaced = self.header.delimiter.is_none_or(|it| delimited(&line.tokens, it).is_none());
            let is_text = cells.iter().all(|it| word_at(it, 0) == Some(Word::Other) || it.is_empty())
                || is_spaced && word_at(&line.tokens, 0).is_some_and(|it| !matches!(it, Word::Entry(_)) && !has_index);
            let heading = if has_index {
                Heading::read(&cells[0])
            } else if rows.is_empty()
                && cells.iter().any(|it| is_list(it) && (it.len() > 1 || matches!(it[0].kind, Kind::Group('[', _))))
            {
                Some(Heading::Log)
            } else {
                Some(Heading::Entry(rows.len() as u64 + 1))
            };
            let Some(heading) = heading.filter(|it| {
                !is_text
                    && matches!(
                        it,
                        Heading::Entry(_) | Heading::Ellipsis | Heading::Variable(_) | Heading::State | Heading::Log
                    )
            }) else {
                self.rest.push(line);
                continue;
            };
            if is_spaced && self.header.delimiter.is_none() && cells.len() < width {
                // Without alignment, nothing says which nodes the values belong to.
                let unknown = vec![Token { kind: Kind::Mark('?'), bytes: 0..0, ..line.tokens[0].clone() }];
                let skipped = usize::from(has_index);
                cells = aligned(&cells, &self.header.cells, None).unwrap_or_else(|| {
                    let is_open =
                        |at: usize| rows.last().is_none_or(|(above, cells)| !above.is_entry() || !cells[at].is_empty());
                    let is_clear = (skipped..width).filter(|&at| is_open(at)).count() == cells.len() - skipped;
                    let mut values = cells.iter().cloned();
                    let cell = |at| match at < skipped || is_clear && is_open(at) {
                        true => values.next().unwrap_or_default(),
                        false if is_open(at) && cells.len() > skipped => unknown.clone(),
                        false => Cell::new(),
                    };
                    (0..width).map(cell).collect()
                });
            }
            cells.resize(width, Cell::new());
            if has_index {
                reader.account(&cells[0]);
            }
            self.set_aside(&cells);
            rows.push((heading, cells));
        }
        for (at, name) in
            self.header.cells.iter().enumerate().filter(|(at, _)| self.header.headings[*at] == Heading::Node)
        {
            let cells = rows.iter().map(|(heading, cells)| (*heading, &cells[at]));
            self.nodes.push(node(&name[0], std::iter::once((Heading::Name, name)).chain(cells)));
        }
        Ok(())
    }

    fn report_columns(&self, reader: &mut Reader<'_>) {
        for (at, (heading, cell)) in self.header.headings.iter().zip(&self.header.cells).enumerate() {
            if !self.unused[at].is_empty() {
                let heading = if cell.is_empty() { (at + 1).to_string() } else { reader.text(cell) };
                reader.notes.push(Note::UnusedColumn { heading, text: reader.text(&self.unused[at]) });
                reader.account(&self.unused[at]);
                reader.account(cell);
            } else if !matches!(heading, Heading::Node | Heading::Unknown | Heading::Unused) {
                // Other words in a heading could change its meaning.
                let known: Vec<Token> = leaves(cell).into_iter().filter(|it| !it.is(Word::Other)).cloned().collect();
                reader.account(&known);
            }
        }
    }
}

/// The nodes of the table, if there is one, and the lines that are not part of it.
pub fn read<'a>(lines: &'a [Line], reader: &mut Reader<'_>) -> Result<(Vec<Node>, Vec<&'a Line>), PasteError> {
    let found = (0..lines.len().min(HEADER_LINES)).find_map(|at| Some((at, Header::read(&lines[at..], reader)?)));
    let Some((at, header)) = found.or_else(|| Some((0, Header::implied(lines, reader)?))) else {
        return Ok((Vec::new(), lines.iter().collect()));
    };
    let (body, unused) = (&lines[at + header.height..], vec![Vec::new(); header.cells.len()]);
    let mut grid = Grid { header, nodes: Vec::new(), rest: lines[..at].iter().collect(), unused };
    if grid.header.is_transposed {
        grid.read_columns(body, reader)?;
    } else {
        grid.read_rows(body, reader)?;
    }
    if !grid.nodes.is_empty() {
        grid.report_columns(reader);
    }
    Ok((grid.nodes, grid.rest))
}
