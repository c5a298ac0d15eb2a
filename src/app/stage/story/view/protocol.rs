//! The rules that the student has invented so far.

use crate::lesson::StoryPlace;

#[derive(Debug)]
pub struct InventedRule<'a> {
    pub text: &'a str,
    /// Whether the current chapter has added it.
    pub is_new: bool,
    pub is_suspended: bool,
}

pub fn invented_rules(place: StoryPlace<'_>) -> Vec<InventedRule<'_>> {
    let past = place.story.chapters.iter().take(place.index + usize::from(place.is_complete));
    let rules: Vec<_> =
        past.filter_map(|chapter| Some((chapter, place.story.text_of(chapter).rule.as_deref()?))).collect();
    let suspends = rules.last().is_some_and(|(chapter, _)| chapter.suspends_rule);
    (rules.iter().enumerate())
        .map(|(index, &(chapter, text))| InventedRule {
            text,
            is_new: chapter.id == place.chapter.id,
            is_suspended: suspends && index + 2 == rules.len(),
        })
        .collect()
}
