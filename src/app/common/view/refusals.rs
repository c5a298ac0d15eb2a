//! Says why a value in a form is refused, in the unit in which the user has typed it.

use crate::label;
use crate::report::wording::language;
use crate::scenario::InputError;
use crate::scenario::number::format_decimal;

/// Says why a typed value is refused. A range is given as the field shows its values: divided by `unit`, and followed by
/// `symbol`.
pub fn refusal_in_unit(error: &InputError, symbol: &str, unit: u32) -> String {
    let Some(allowed) = &error.allowed else { return language().invalid_input(error) };
    let [min, max] =
        [allowed.start(), allowed.end()].map(|&limit| format_decimal(u32::try_from(limit).unwrap_or(u32::MAX), unit));
    if symbol.is_empty() {
        label!("field-range", min = min, max = max)
    } else {
        label!("field-range-with-unit", min = min, max = max, unit = symbol.to_owned())
    }
}

/// The same for a setting, whose path ends with its stored unit. Settings are typed in milliseconds and percent.
pub fn refusal(error: &InputError) -> String {
    let (symbol, unit) = match error.path.rsplit(['_', '.']).next() {
        Some("us") => ("ms", 1_000),
        Some("ms") => ("ms", 1),
        Some("ppm") => ("%", 10_000),
        Some("percent") => ("%", 1),
        _ => ("", 1),
    };
    refusal_in_unit(error, symbol, unit)
}
