//! Parses and formats the decimal numbers of input fields.
//!
//! A field holds text until it is used. The text is then converted to an integer in the base unit, such as
//! microseconds, or to an error that names the field.

use super::validate::{Code, InputError};

/// Formats `value / unit` as a decimal, where `unit` is a power of ten. For example, 1500 with a unit of 1000 is `1.5`.
#[must_use]
pub fn format_decimal(value: u32, unit: u32) -> String {
    let (whole, fraction) = (value / unit, value % unit);
    if fraction == 0 {
        return whole.to_string();
    }
    let decimal_places = unit.ilog10() as usize;
    format!("{whole}.{fraction:0decimal_places$}").trim_end_matches('0').to_owned()
}

/// Converts the digits and decimal points of East Asian and Arabic keyboards to ASCII.
pub fn ascii_number(text: &str) -> String {
    let ascii_digit =
        |character: char, zero: char| char::from_digit(u32::from(character).checked_sub(zero.into())?, 10);
    let to_ascii = |character| match character {
        // The full-width and ideographic full stops, and the Arabic decimal separator.
        '．' | '。' | '\u{66b}' => '.',
        // The full-width, Arabic and Persian zeros. In Unicode, each is followed by its digits 1 to 9.
        _ => {
            ['０', '\u{660}', '\u{6f0}'].into_iter().find_map(|zero| ascii_digit(character, zero)).unwrap_or(character)
        }
    };
    let text: String = text.chars().map(to_ascii).collect();
    // Many phone keypads offer only a decimal comma. "1,000" is ambiguous and stays an error.
    match text.split_once(',') {
        Some((whole, fraction)) if fraction.len() != 3 || whole == "0" => format!("{whole}.{fraction}"),
        _ => text,
    }
}

/// Parses a decimal and multiplies it by `unit`, which is a power of ten.
///
/// # Errors
/// [`InputError`] for the field at `path`.
pub fn parse_decimal(path: &str, text: &str, unit: u32) -> Result<u32, InputError> {
    let invalid_number_error =
        || InputError::new(Code::Shape, path, format!("“{}” is not a valid number for this field", text.trim()));
    let text = ascii_number(text.trim());
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, "0"));
    let decimal_places = unit.ilog10() as usize;
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    // One decimal place always passes here, so that a field for integers accepts "7.0".
    if !is_digits(whole) || !is_digits(fraction) || fraction.len() > decimal_places.max(1) {
        return Err(invalid_number_error());
    }
    // Pad on the right: with a unit of 1000, the fraction of "1.5" is 500.
    let fraction: u32 = format!("{fraction:0<decimal_places$}").parse().map_err(|_| invalid_number_error())?;
    if unit == 1 && fraction != 0 {
        return Err(invalid_number_error());
    }
    whole
        .parse::<u32>()
        .ok()
        .and_then(|whole| whole.checked_mul(unit)?.checked_add(fraction))
        .ok_or_else(invalid_number_error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_from_other_keyboards_are_accepted() {
        for text in ["１．５", "1。5", "1,5", "\u{661}\u{66b}\u{665}", "\u{3000}１.５"] {
            assert_eq!(parse_decimal("x", text, 1_000), Ok(1_500), "{text}");
        }
        assert!(parse_decimal("x", "1,500", 1_000).is_err());
    }

    #[test]
    fn numbers_come_back_as_they_went() {
        for (value, unit, text) in
            [(1_500, 1_000, "1.5"), (60_000, 1_000, "60"), (7, 1, "7"), (1, 1_000_000, "0.000001")]
        {
            assert_eq!(format_decimal(value, unit), text);
            assert_eq!(parse_decimal("x", text, unit), Ok(value));
        }
    }

    #[test]
    fn what_is_no_number_names_its_field() {
        for text in ["", "-1", "1.", ".5", "1.2345", "1e3", "4294967296", "x"] {
            assert_eq!(parse_decimal("delay", text, 1_000).map_err(|error| error.path), Err("delay".into()), "{text}");
        }
    }
}
