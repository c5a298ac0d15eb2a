//! Lists the rules of the protocol that the student has built so far in the [story](crate::app::stage::story), *Invent
//! Raft*. A chapter adds at most one rule, usually when the student chooses the correct repair for a failure.

use crate::app::stage::run::model::context::RunContext;
use crate::lesson::StoryPlace;

#[derive(Debug)]
pub struct InventedRule<'a> {
    pub text: &'a str,
    /// Whether the current chapter has added it.
    pub is_new: bool,
    /// Whether the latest rule has set this one aside, which lasts until another is added.
    pub is_suspended: bool,
}

/// Whether the current chapter's rule is listed yet. It is once the chapter is complete, or once the run of the correct
/// repair has reached the [beat](crate::lesson::beat::Beat) at which the rule takes effect.
fn has_own_rule(run: RunContext<'_>, place: StoryPlace<'_>) -> bool {
    let Some(passage) = run.school.unfinished_passage() else { return place.is_complete };
    let is_sound_trial = place.trial.is_some() && place.clip.flaw.is_none();
    let is_reached =
        passage.index > place.clip.deciding || passage.index == place.clip.deciding && run.reached_beat().is_some();
    is_sound_trial && is_reached
}

pub fn invented_rules<'a>(run: RunContext<'_>, place: StoryPlace<'a>) -> Vec<InventedRule<'a>> {
    let past = place.story.chapters.iter().take(place.index + usize::from(has_own_rule(run, place)));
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
