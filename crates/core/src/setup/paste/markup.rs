//! The first stage of reading [pasted logs](super): removes HTML, LaTeX, Markdown and CSV quoting, and gives each
//! punctuation mark one spelling, such as `←` for `<-` and `:=`.
//!
//! This is the only stage that drops text, so it drops nothing but the markup that it knows.

use crate::scenario::number::ascii_number;

/// A comma that does not end a cell.
const SOFT_COMMA: char = '、';

fn is_latex(text: &str) -> bool {
    text.contains(['\\', '$', '＼', '＄'])
}

fn is_html(text: &str) -> bool {
    text.contains("</")
}

/// Whether [`strip`] removes anything that may carry a meaning, such as bold type, a merged cell or a ditto mark.
pub fn has_formatting(text: &str) -> bool {
    let text = normalize(text);
    strip_formatting(&text) != text || !quotes_only_cells(&text)
}

/// Whether each quotation mark starts or ends a whole cell that has content.
fn quotes_only_cells(text: &str) -> bool {
    const DELIMITERS: [char; 4] = ['\t', ',', ';', '\n'];
    let text = format!("\n{text}\n");
    let pieces: Vec<&str> = text.split('"').collect();
    // The pieces alternate: even ones are outside the quotation marks, and odd ones inside.
    let fits_cell_quoting = |(at, piece): (usize, &&str)| match at % 2 {
        0 => piece.starts_with(DELIMITERS) && piece.ends_with(DELIMITERS),
        _ => piece.contains(char::is_alphanumeric) && !piece.contains('\n'),
    };
    pieces.iter().enumerate().all(fits_cell_quoting)
}

pub fn strip(text: &str) -> String {
    strip_quotes(&strip_formatting(&normalize(text)))
}

/// Unifies the characters, and blanks the fences of a code block and a spreadsheet's `sep=` line.
fn normalize(text: &str) -> String {
    let text: String = text.replace("\r\n", "\n").chars().filter_map(plain_char).collect();
    let is_markup = |line: &str| {
        line.trim_start().starts_with("```") && !line.contains(char::is_numeric) || line.starts_with("sep=")
    };
    text.split('\n').map(|line| if is_markup(line) { "" } else { line }).collect::<Vec<_>>().join("\n")
}

fn strip_formatting(text: &str) -> String {
    let mut text = plain_numbers(text);
    if is_html(&text) {
        text = strip_html(&text);
    }
    if is_latex(&text) {
        text = strip_latex(&text);
    }
    for (from, to) in [
        ("**", ""),
        ("`", ""),
        ("<br>", " "),
        ("<br/>", " "),
        ("&nbsp;", " "),
        ("'s ", " "),
        ("'", " "),
        (". . .", "…"),
        ("...", "…"),
        ("<--", "←"),
        ("<-", "←"),
        (":=", "←"),
        ("-->", "→"),
        ("->", "→"),
        ("=>", "→"),
        ("//", "#"),
        ("log[]", "log"),
        ("[]int", ""),
        ("<<", "["),
        (">>", "]"),
        ("&lt;", "<"),
        ("&gt;", ">"),
    ] {
        if text.contains(from) {
            text = text.replace(from, to);
        }
    }
    text
}

/// The standard spelling of a character. `None` for an invisible one.
fn plain_char(letter: char) -> Option<char> {
    Some(match letter {
        '\t' | '\n' => letter,
        '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => '\n',
        // The soft hyphen, joiners and direction marks; then the byte order mark and the emoji selector.
        '\u{ad}' | '\u{200c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' => {
            return None;
        }
        '\u{feff}' | '\u{fe0f}' => return None,
        // The two codes are the zero-width space and the keycap around an emoji digit.
        _ if letter.is_whitespace() || letter.is_control() || matches!(letter, '\u{200b}' | '\u{20e3}') => ' ',
        // Full-width forms lie at a fixed distance from their ASCII equivalents.
        '！'..='～' => char::from_u32(u32::from(letter) - 0xfee0)?,
        // Arabic and Persian digits.
        '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}' => ascii_number(&letter.to_string()).chars().next()?,
        '。' => '.',
        '∶' => ':',
        '【' | '〔' | '〖' | '「' | '『' | '⟦' => '[',
        '】' | '〕' | '〗' | '」' | '』' | '⟧' => ']',
        '〈' | '《' | '⟨' => '<',
        '〉' | '》' | '⟩' => '>',
        '“' | '”' | '„' => '"',
        '‘' | '’' => '\'',
        '│' | '┃' | '║' | '¦' | '∣' => '|',
        // Dashes and box-drawing characters.
        '\u{2010}'..='\u{2015}' | '−' | '\u{2500}'..='\u{257f}' => '-',
        '⟵' | '⇐' | '⬅' => '←',
        '⟶' | '⇒' | '➔' | '➜' => '→',
        '⋯' | '⋮' => '…',
        '∅' | '·' | '□' | '⊥' => '_',
        // Word and PowerPoint copy their bullets as private-use characters.
        '◦' | '▪' | '■' | '●' | '○' | '‣' | '➢' | '►' | '\u{f000}'..='\u{f0ff}' => '•',
        _ => letter,
    })
}

fn circled_number(letter: char) -> Option<usize> {
    ['①'..='⑳', '❶'..='❿', '➀'..='➉']
        .into_iter()
        .find_map(|mut range| Some(range.position(|character| character == letter)? + 1))
}

/// Writes `①②` as `1 2`, `1³` as `1^3`, and `1₃` as `1_3`.
fn plain_numbers(text: &str) -> String {
    let (mut plain, mut previous) = (String::new(), ' ');
    for letter in text.chars() {
        let super_or_subscript = || "⁰¹²³⁴⁵⁶⁷⁸⁹₀₁₂₃₄₅₆₇₈₉".chars().position(|character| character == letter);
        if letter.is_ascii() || !letter.is_numeric() {
            // Keep the last two numbers of `1³2` apart.
            plain.extend((letter.is_ascii_digit() && previous.is_numeric() && !previous.is_ascii()).then_some(' '));
            plain.push(letter);
        } else if let Some(number) = circled_number(letter) {
            plain.extend([" ", &number.to_string()]);
        } else if let Some(at) = super_or_subscript() {
            plain.extend(previous.is_ascii_digit().then_some(if at < 10 { '^' } else { '_' }));
            plain.push_str(&(at % 10).to_string());
        } else {
            plain.push(letter);
        }
        previous = letter;
    }
    plain
}

/// Turns the cells of an HTML table into tab-separated lines. Unknown tags stay as text.
fn strip_html(text: &str) -> String {
    let mut pieces = text.split('<');
    // `cells_in_row` counts the cells of the current row so far, and is `None` outside a table.
    let (mut plain, mut cells_in_row) = (pieces.next().unwrap_or_default().to_owned(), None);
    for piece in pieces {
        let (tag, mut rest) = piece.split_once('>').unwrap_or_default();
        match tag.split(' ').next().unwrap_or_default().trim_matches('/').to_ascii_lowercase().as_str() {
            "tr" if !tag.starts_with('/') => {
                cells_in_row = Some(0);
                plain.push('\n');
            }
            "td" | "th" if !tag.starts_with('/') => {
                plain.extend((cells_in_row > Some(0)).then_some('\t'));
                cells_in_row = cells_in_row.map(|count| count + 1);
            }
            "table" => {
                cells_in_row = None;
                plain.push('\n');
            }
            "br" | "p" | "li" | "div" | "caption" => plain.push(if cells_in_row.is_some() { ' ' } else { '\n' }),
            "tr" | "td" | "th" | "thead" | "tbody" | "ul" | "ol" | "pre" | "code" | "span" | "b" | "strong" | "em" => {}
            _ => {
                plain.push('<');
                rest = piece;
            }
        }
        let is_in_row = cells_in_row.is_some();
        plain.extend(rest.chars().map(|letter| if is_in_row && letter.is_whitespace() { ' ' } else { letter }));
    }
    plain
}

/// The replacement for a LaTeX command, and how many of its arguments only describe the layout.
fn latex_command(name: &str) -> Option<(&'static str, usize)> {
    Some(match name {
        "leftarrow" | "gets" => ("←", 0),
        "rightarrow" | "to" => ("→", 0),
        "dots" | "ldots" | "cdots" | "vdots" => ("…", 0),
        "emptyset" | "varnothing" | "bot" => ("_", 0),
        "times" => ("×", 0),
        "langle" => ("<", 0),
        "rangle" => (">", 0),
        "caption" => ("\nTable: ", 0),
        "item" | "newline" | "tabularnewline" => ("\n", 0),
        "quad" | "qquad" => (" ", 0),
        "hline" | "toprule" | "midrule" | "bottomrule" | "centering" | "small" | "left" | "right" | "bf" | "tt"
        | "textbf" | "textit" | "texttt" | "textsf" | "textsc" | "text" | "emph" | "underline" | "mathbf"
        | "mathit" | "mathrm" | "mathtt" | "mathsf" | "fbox" | "boxed" => ("", 0),
        "end" | "label" | "cline" | "cmidrule" | "cellcolor" | "rowcolor" | "color" | "textcolor" | "hspace" => ("", 1),
        "begin" | "multicolumn" | "multirow" => ("", 2),
        _ => return None,
    })
}

/// The text after one LaTeX argument and its options, such as `[gray]{0.9}`. The search is limited to 20 bytes for `]`
/// and 200 for `}`, so that unclosed brackets cannot make it slow.
fn skip_argument(text: &str) -> &str {
    let start =
        text.strip_prefix('[').and_then(|rest| rest.get(rest.bytes().take(20).position(|byte| byte == b']')? + 1..));
    let start = start.unwrap_or(text);
    let mut depth = 0;
    for (at, byte) in start.bytes().enumerate().take(200).take_while(|&(_, byte)| byte != b'\n') {
        depth += i32::from(byte == b'{') - i32::from(byte == b'}');
        if depth <= 0 {
            return if at == 0 { start } else { &start[at + 1..] };
        }
    }
    start
}

fn strip_latex(mut text: &str) -> String {
    let mut plain = String::new();
    while let Some(letter) = text.chars().next() {
        text = &text[letter.len_utf8()..];
        match letter {
            '$' | '{' | '}' => {}
            // `S_1` becomes `S1`.
            '_' if plain.ends_with(char::is_alphabetic) => {}
            '~' => plain.push(' '),
            '\\' => {
                let (name, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_alphabetic).count());
                if let Some((replacement, arguments)) = latex_command(name) {
                    plain.push_str(replacement);
                    text = (0..arguments).fold(rest, |rest, _| skip_argument(rest));
                } else if let Some(escaped) =
                    text.chars().next().filter(|character| "\\{}_&%#,;! ()[]".contains(*character))
                {
                    plain.push(match escaped {
                        '\\' => '\n',
                        '{' | '}' | '_' | '&' | '%' | '#' => escaped,
                        // Markdown escapes brackets, and LaTeX encloses formulas in them.
                        _ => ' ',
                    });
                    text = &text[1..];
                } else {
                    plain.push(letter);
                }
            }
            _ => plain.push(letter),
        }
    }
    plain
}

/// Removes double quotes. The commas and line breaks between them are replaced, so that they do not end a CSV cell.
fn strip_quotes(text: &str) -> String {
    let (mut plain, mut rest) = (String::new(), text);
    while let Some((outside, after)) = rest.split_once('"') {
        plain.push_str(outside);
        let is_cell = plain.ends_with(['\t', ',', ';']);
        plain.push(' ');
        rest = after;
        // A quoted cell may contain one line break. Any other quotation must end on its own line.
        if let Some((inside, after)) = after.split_once('"')
            && inside.matches('\n').count() <= usize::from(is_cell)
        {
            plain.extend(inside.chars().map(|letter| match letter {
                ',' | ';' => SOFT_COMMA,
                '\n' => ' ',
                _ => letter,
            }));
            plain.push(' ');
            rest = after;
        }
    }
    plain + rest
}
