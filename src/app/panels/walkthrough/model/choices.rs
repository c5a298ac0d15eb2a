//! Edits the answers of a multiple-choice question in a [walkthrough](crate::app::panels::walkthrough). Each choice has
//! its own field, so the correct one stays marked whatever its text becomes.

use crate::lesson::walkthrough::{CHOICES_MAX, Step};

/// An edit to the list of choices. Each number is the index of a choice.
#[derive(Clone, Debug)]
pub enum ChoiceEdit {
    Write(usize, String),
    /// Adds one choice per line: in place of this choice if it is blank, and otherwise after it.
    Paste(usize, String),
    Remove(usize),
    Swap(usize, usize),
    /// Marks the correct choice, or none.
    Mark(Option<usize>),
}

/// How many fields the editor shows: at least two, and an empty one for the next choice unless the limit is reached.
#[must_use]
pub fn field_count(step: &Step) -> usize {
    (step.choices.len() + 1).clamp(2, CHOICES_MAX).max(step.choices.len())
}

impl ChoiceEdit {
    /// The step after this edit. `None` if it would have too many choices.
    #[must_use]
    pub fn apply(self, step: &Step) -> Option<Step> {
        let text = |index: usize| step.choices.get(index).cloned().unwrap_or_default();
        // The text of each choice, and whether it is the correct one, whose index the step stores in `right`.
        let mut choices: Vec<_> =
            (0..field_count(step)).map(|index| (text(index), step.right == Some(index))).collect();
        match self {
            Self::Write(index, text) => choices.get_mut(index)?.0 = text,
            Self::Paste(index, text) => {
                let lines = text.split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty());
                // One line beyond the limit is enough to reject the paste.
                let mut lines = lines.map(str::to_owned).take(CHOICES_MAX + 1);
                if choices.get(index)?.0.trim().is_empty() {
                    choices[index].0 = lines.next().unwrap_or_default();
                }
                let later_choices = choices
                    .split_off(index + 1)
                    .into_iter()
                    .filter(|(text, is_correct)| *is_correct || !text.is_empty());
                choices.extend(lines.map(|line| (line, false)).chain(later_choices));
                if choices.len() > CHOICES_MAX {
                    return None;
                }
            }
            Self::Remove(index) if index < choices.len() => drop(choices.remove(index)),
            Self::Swap(from, to) if from.max(to) < choices.len() => choices.swap(from, to),
            Self::Mark(correct_index) => choices
                .iter_mut()
                .enumerate()
                .for_each(|(index, (_, is_correct))| *is_correct = correct_index == Some(index)),
            Self::Remove(_) | Self::Swap(..) => {}
        }
        // Empty fields at the end are not stored as choices.
        while choices.pop_if(|(text, is_correct)| text.is_empty() && !*is_correct).is_some() {}
        let correct_index = choices.iter().position(|(_, is_correct)| *is_correct);
        Some(Step {
            choices: choices.into_iter().map(|(text, _)| text).collect(),
            right: correct_index,
            ..step.clone()
        })
    }
}
