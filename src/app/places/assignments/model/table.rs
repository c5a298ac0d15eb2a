//! A table of the lecturer's [report](super::report), and its export as CSV. Students choose their own ids, so the
//! export must keep a spreadsheet from running an id as a formula.

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cell {
    Number(usize),
    /// Our own wording, which may quote a file name but never starts with one.
    Text(String),
    /// Text from a student.
    Id(String),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    pub column_names: Vec<String>,
    pub rows: Vec<Vec<Cell>>,
}

fn quoted(text: &str) -> String {
    let mut escaped = vec![0; 2 * text.len()];
    let (_, _, length) = csv_core::quote(text.as_bytes(), &mut escaped, b'"', b'"', /* double_quote */ true);
    format!("\"{}\"", String::from_utf8_lossy(&escaped[..length]))
}

impl Cell {
    pub fn text(&self) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            Self::Text(text) | Self::Id(text) => text.clone(),
        }
    }

    /// The cell as a CSV field. An id is written as the formula `="007"`, or with `has_plain_ids` simply as `007`.
    fn csv(&self, has_plain_ids: bool) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            // Where the semicolon is the separator, a spreadsheet would start a new cell, and possibly a formula,
            // there.
            Self::Text(text) => quoted(&text.replace(';', ",")),
            // An id that could start a formula, in its cell or after a semicolon, is never plain.
            Self::Id(id) if has_plain_ids && id.starts_with(char::is_alphanumeric) && !id.contains(';') => quoted(id),
            // Spreadsheets convert even quoted fields to numbers, dates and formulas, but leave a string constant
            // alone.
            Self::Id(id) => quoted(&format!("={}", quoted(id))),
        }
    }
}

impl Table {
    /// RFC 4180, with the byte order mark that Excel needs to recognise UTF-8.
    /// Plain ids suit programs, but a spreadsheet may drop their leading zeros.
    pub fn to_csv(&self, has_plain_ids: bool) -> String {
        let csv_line =
            |row: &Vec<Cell>| row.iter().map(|cell| cell.csv(has_plain_ids)).collect::<Vec<_>>().join(",") + "\r\n";
        let header_row = self.column_names.iter().cloned().map(Cell::Text).collect();
        self.rows.iter().fold(format!("\u{feff}{}", csv_line(&header_row)), |text, row| text + &csv_line(row))
    }
}
