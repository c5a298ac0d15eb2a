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
    let fits_cell_quoting = |(index, piece): (usize, &&str)| match index % 2 {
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
    for (spelling, replacement) in [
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
        if text.contains(spelling) {
            text = text.replace(spelling, replacement);
        }
    }
    text
}

/// The standard spelling of a character. `None` for an invisible one.
fn plain_char(character: char) -> Option<char> {
    Some(match character {
        '\t' | '\n' => character,
        '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => '\n',
        // The soft hyphen, joiners and direction marks; then the byte order mark and the emoji selector.
        '\u{ad}' | '\u{200c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' => {
            return None;
        }
        '\u{feff}' | '\u{fe0f}' => return None,
        // The two codes are the zero-width space and the keycap around an emoji digit.
        _ if character.is_whitespace() || character.is_control() || matches!(character, '\u{200b}' | '\u{20e3}') => ' ',
        // Full-width forms lie at a fixed distance from their ASCII equivalents.
        '！'..='～' => char::from_u32(u32::from(character) - 0xfee0)?,
        // Arabic and Persian digits.
        '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}' => ascii_number(&character.to_string()).chars().next()?,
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
        _ => character,
    })
}

fn circled_number(symbol: char) -> Option<usize> {
    ['①'..='⑳', '❶'..='❿', '➀'..='➉']
        .into_iter()
        .find_map(|mut range| Some(range.position(|character| character == symbol)? + 1))
}

/// Writes `①②` as `1 2`, `1³` as `1^3`, and `1₃` as `1_3`.
fn plain_numbers(text: &str) -> String {
    let (mut plain_text, mut previous_symbol) = (String::new(), ' ');
    for symbol in text.chars() {
        let super_or_subscript = || "⁰¹²³⁴⁵⁶⁷⁸⁹₀₁₂₃₄₅₆₇₈₉".chars().position(|character| character == symbol);
        if symbol.is_ascii() || !symbol.is_numeric() {
            // Keep the last two numbers of `1³2` apart.
            plain_text.extend(
                (symbol.is_ascii_digit() && previous_symbol.is_numeric() && !previous_symbol.is_ascii()).then_some(' '),
            );
            plain_text.push(symbol);
        } else if let Some(number) = circled_number(symbol) {
            plain_text.extend([" ", &number.to_string()]);
        } else if let Some(index) = super_or_subscript() {
            plain_text.extend(previous_symbol.is_ascii_digit().then_some(if index < 10 { '^' } else { '_' }));
            plain_text.push_str(&(index % 10).to_string());
        } else {
            plain_text.push(symbol);
        }
        previous_symbol = symbol;
    }
    plain_text
}

/// Turns the cells of an HTML table into tab-separated lines. Unknown tags stay as text.
fn strip_html(text: &str) -> String {
    let mut pieces = text.split('<');
    // `cells_in_row` counts the cells of the current row so far, and is `None` outside a table.
    let (mut plain_text, mut cells_in_row) = (pieces.next().unwrap_or_default().to_owned(), None);
    for piece in pieces {
        let (tag, mut rest) = piece.split_once('>').unwrap_or_default();
        match tag.split(' ').next().unwrap_or_default().trim_matches('/').to_ascii_lowercase().as_str() {
            "tr" if !tag.starts_with('/') => {
                cells_in_row = Some(0);
                plain_text.push('\n');
            }
            "td" | "th" if !tag.starts_with('/') => {
                plain_text.extend((cells_in_row > Some(0)).then_some('\t'));
                cells_in_row = cells_in_row.map(|count| count + 1);
            }
            "table" => {
                cells_in_row = None;
                plain_text.push('\n');
            }
            "br" | "p" | "li" | "div" | "caption" => plain_text.push(if cells_in_row.is_some() { ' ' } else { '\n' }),
            "tr" | "td" | "th" | "thead" | "tbody" | "ul" | "ol" | "pre" | "code" | "span" | "b" | "strong" | "em" => {}
            _ => {
                plain_text.push('<');
                rest = piece;
            }
        }
        let is_in_row = cells_in_row.is_some();
        plain_text
            .extend(rest.chars().map(|character| if is_in_row && character.is_whitespace() { ' ' } else { character }));
    }
    plain_text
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
    let after_options =
        text.strip_prefix('[').and_then(|rest| rest.get(rest.bytes().take(20).position(|byte| byte == b']')? + 1..));
    let after_options = after_options.unwrap_or(text);
    let mut depth = 0;
    for (index, byte) in after_options.bytes().enumerate().take(200).take_while(|&(_, byte)| byte != b'\n') {
        depth += i32::from(byte == b'{') - i32::from(byte == b'}');
        if depth <= 0 {
            return if index == 0 { after_options } else { &after_options[index + 1..] };
        }
    }
    after_options
}

fn strip_latex(mut text: &str) -> String {
    let mut plain_text = String::new();
    while let Some(symbol) = text.chars().next() {
        text = &text[symbol.len_utf8()..];
        match symbol {
            '$' | '{' | '}' => {}
            // `S_1` becomes `S1`.
            '_' if plain_text.ends_with(char::is_alphabetic) => {}
            '~' => plain_text.push(' '),
            '\\' => {
                let (name, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_alphabetic).count());
                if let Some((replacement, layout_argument_count)) = latex_command(name) {
                    plain_text.push_str(replacement);
                    text = (0..layout_argument_count).fold(rest, |rest, _| skip_argument(rest));
                } else if let Some(escaped) =
                    text.chars().next().filter(|character| "\\{}_&%#,;! ()[]".contains(*character))
                {
                    plain_text.push(match escaped {
                        '\\' => '\n',
                        '{' | '}' | '_' | '&' | '%' | '#' => escaped,
                        // Markdown escapes brackets, and LaTeX encloses formulas in them.
                        _ => ' ',
                    });
                    text = &text[1..];
                } else {
                    plain_text.push(symbol);
                }
            }
            _ => plain_text.push(symbol),
        }
    }
    plain_text
}

/// Removes double quotes. The commas and line breaks between them are replaced, so that they do not end a CSV cell.
fn strip_quotes(text: &str) -> String {
    let (mut plain_text, mut rest) = (String::new(), text);
    while let Some((unquoted_text, after_quote)) = rest.split_once('"') {
        plain_text.push_str(unquoted_text);
        let is_cell = plain_text.ends_with(['\t', ',', ';']);
        plain_text.push(' ');
        rest = after_quote;
        // A quoted cell may contain one line break. Any other quotation must end on its own line.
        if let Some((quoted_text, after_quote)) = after_quote.split_once('"')
            && quoted_text.matches('\n').count() <= usize::from(is_cell)
        {
            plain_text.extend(quoted_text.chars().map(|character| match character {
                ',' | ';' => SOFT_COMMA,
                '\n' => ' ',
                _ => character,
            }));
            plain_text.push(' ');
            rest = after_quote;
        }
    }
    plain_text + rest
}
