//! Edits the answers of a multiple-choice question in a [walkthrough](crate::app::panels::walkthrough). Each choice has
//! its own field, so the correct one stays marked whatever its text becomes.

use crate::lesson::walkthrough::{CHOICES_MAX, Step};

/// An edit to the list of choices. Each number is the index of a choice.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum ChoiceEdit {
    Write(usize, String),
    /// Adds one choice per line: in place of this choice if it is blank, and otherwise after it.
    Paste(usize, String),
    Remove(usize),
    Swap(usize, usize),
    /// Marks the correct choice, or none.
    Mark(Option<usize>),
}

/// How many fields the editor shows. There is an empty one for the next choice.
#[must_use]
pub fn field_count(step: &Step) -> usize {
    (step.choices.len() + 1).clamp(2, CHOICES_MAX).max(step.choices.len())
}

impl ChoiceEdit {
    /// The step after this edit. `None` if it would have too many choices.
    #[must_use]
    pub fn apply(self, step: &Step) -> Option<Step> {
        let text = |at: usize| step.choices.get(at).cloned().unwrap_or_default();
        // The text of each choice, and whether it is the correct one.
        let mut all: Vec<_> = (0..field_count(step)).map(|at| (text(at), step.right == Some(at))).collect();
        match self {
            Self::Write(at, text) => all.get_mut(at)?.0 = text,
            Self::Paste(at, text) => {
                let lines = text.split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty());
                let mut lines = lines.map(str::to_owned).take(CHOICES_MAX + 1);
                if all.get(at)?.0.trim().is_empty() {
                    all[at].0 = lines.next().unwrap_or_default();
                }
                let rest = all.split_off(at + 1).into_iter().filter(|(text, is_right)| *is_right || !text.is_empty());
                all.extend(lines.map(|line| (line, false)).chain(rest));
                if all.len() > CHOICES_MAX {
                    return None;
                }
            }
            Self::Remove(at) if at < all.len() => drop(all.remove(at)),
            Self::Swap(from, to) if from.max(to) < all.len() => all.swap(from, to),
            Self::Mark(right) => all.iter_mut().enumerate().for_each(|(at, (_, is_right))| *is_right = right == Some(at)),
            Self::Remove(_) | Self::Swap(..) => {}
        }
        while all.pop_if(|(text, is_right)| text.is_empty() && !*is_right).is_some() {}
        let right = all.iter().position(|(_, is_right)| *is_right);
        Some(Step { choices: all.into_iter().map(|(text, _)| text).collect(), right, ..step.clone() })
    }
}
