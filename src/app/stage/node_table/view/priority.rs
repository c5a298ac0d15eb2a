//! Chooses the variables that stay in view when the [node table](crate::app::stage::node_table) has to scroll sideways.

use super::columns::text_rem;
use super::variables::{Variable, fits_change};
use crate::order::Order;

/// Without a reason to prefer others, these variables stay in view, the most important first.
const USUAL_KEYS: [&str; 9] = [
    "commitIndex",
    "highWatermark",
    "currentTerm",
    "leaderEpoch",
    "nextIndex",
    "matchIndex",
    "fetchOffset",
    "votedFor",
    "votedId",
];

/// The width of the widest change that a column spells out, such as `none → 1`.
fn change_rem(variable: &Variable) -> f64 {
    let changes = variable.cells.iter().filter_map(|cell| {
        let old_value = cell.old.as_ref().filter(|old_value| fits_change(old_value) && fits_change(&cell.value))?;
        Some(text_rem(&format!("{old_value} → {}", cell.value)))
    });
    changes.fold(0.0, f64::max)
}

/// Moves the most important variables that fit into `room_rem` to the front, and returns their width. The discussed
/// variables rank highest, followed by those that the last event changed. Both the chosen variables and the others keep
/// their order, so that columns move only when they must.
pub fn bring_into_view(
    variables: &mut Vec<(&'static str, Variable)>,
    discussed_keys: &[String],
    room_rem: f64,
    column_rem: &dyn Fn(&(&str, Variable)) -> f64,
) -> f64 {
    let mut ranking: Vec<usize> = (0..variables.len()).collect();
    ranking.order_by_key(|&index| {
        let (key, variable) = &variables[index];
        // A key occurs again for each stale leader.
        let is_repeated = variables[..index].iter().any(|(earlier_key, _)| earlier_key == key);
        let is_discussed = !is_repeated && discussed_keys.iter().any(|discussed_key| discussed_key == key);
        let is_unchanged = variable.cells.iter().all(|cell| cell.old.is_none());
        let usual_rank = USUAL_KEYS.iter().position(|usual_key| usual_key == key).unwrap_or(USUAL_KEYS.len());
        (!is_discussed, is_unchanged, is_repeated, usual_rank)
    });
    let mut is_chosen = vec![false; variables.len()];
    let mut used_rem = 0.0;
    for index in ranking {
        let column @ (_, variable) = &variables[index];
        let width_rem = column_rem(column).max(change_rem(variable));
        if used_rem + width_rem <= room_rem {
            used_rem += width_rem;
            is_chosen[index] = true;
        }
    }
    let mut choices = is_chosen.into_iter();
    let others: Vec<_> = variables.extract_if(.., |_| choices.next() == Some(false)).collect();
    variables.extend(others);
    used_rem
}
