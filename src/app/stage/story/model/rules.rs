//! Lists the rules of the protocol that the student has built so far in the [story](crate::app::stage::story), *Invent
//! Raft*. A chapter adds at most one rule, usually when the student chooses the correct repair for a failure.

use crate::app::stage::run::model::context::RunContext;
use crate::lesson::StoryPlace;

#[derive(Debug)]
pub struct InventedRule<'a> {
    pub text: &'a str,
    /// Whether the current chapter has added it.
    pub is_new: bool,
    /// Whether it is struck out. A chapter can suspend the rule just before its own, until a further rule is added.
    pub is_suspended: bool,
}

/// Whether the current chapter's rule is listed yet. A chapter's text is a *passage* of sentences, called
/// [beats](crate::lesson::beat::Beat), which appear as its run plays. The rule is listed once the chapter is complete,
/// or once the run of the correct repair has reached the `deciding` beat, at which the rule takes effect.
fn is_current_rule_revealed(run: RunContext<'_>, story_place: StoryPlace<'_>) -> bool {
    let Some(passage) = run.lesson_player.unfinished_passage() else { return story_place.is_complete };
    // `trial` is the repair that the student has chosen, and `clip` is the run that tests it. The repair is correct if
    // that run has no flaw.
    let is_correct_repair = story_place.trial_index.is_some() && story_place.clip.flaw.is_none();
    let has_reached_deciding_beat = passage.index > story_place.clip.deciding
        || passage.index == story_place.clip.deciding && run.reached_beat().is_some();
    is_correct_repair && has_reached_deciding_beat
}

/// The rules of the earlier chapters in order, and then that of the current chapter if it is revealed.
pub fn invented_rules<'a>(run: RunContext<'_>, story_place: StoryPlace<'a>) -> Vec<InventedRule<'a>> {
    let chapter_count = story_place.chapter_index + usize::from(is_current_rule_revealed(run, story_place));
    let chapters = story_place.story.chapters.iter().take(chapter_count);
    let rules: Vec<_> =
        chapters.filter_map(|chapter| Some((chapter, story_place.story.text_of(chapter).rule.as_deref()?))).collect();
    let last_suspends_previous = rules.last().is_some_and(|(chapter, _)| chapter.suspends_rule);
    (rules.iter().enumerate())
        .map(|(index, &(chapter, text))| InventedRule {
            text,
            is_new: chapter.id == story_place.chapter.id,
            is_suspended: last_suspends_previous && index + 2 == rules.len(),
        })
        .collect()
}
