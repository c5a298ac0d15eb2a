//! Builds the [`Card`] beside the cluster: a chapter's text, its question, the feedback on an answer, and its buttons.
//!
//! The chapter comes from a lesson or a [walkthrough](crate::lesson::walkthrough::Walkthrough), from the captions of a
//! scenario file, or from a question that the sender of a link has attached to it. A lesson's chapter may ask a
//! question, or set a task that the student solves by acting on the run. In the chapter's wording (`Course::words`),
//! `says` is the opening text, `asks` the question, and `then` the explanation that follows the answer. Its [`Stage`]
//! goes from `Told` (unanswered) through `Guessed` to `Shown` (the answer is revealed).

use super::beats::with_beats;
use super::challenge;
use super::content::{Button, ButtonStyle, Card, Choice, Verdict};
use super::majorities::{add_majority_feedback, remaining_majority};
use crate::app::common::model::next_step::NextStep;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::playback::model::speed::word_count;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::goal::goal_text;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, LessonMsg, missing_lesson_text};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::steps::view::recap::recap;
use crate::label;
use crate::lesson::challenge::{Attempt, Outcome, is_student_action};
use crate::lesson::walkthrough::Step;
use crate::lesson::{Course, Stage, StudentResponse, path};
use crate::raft::{Family, RuleChange};
use crate::report::changes::last_notable_change;
use crate::report::counterexample::counterexample_link;
use crate::report::narration::summary::{Narration, headline_with_reason};
use crate::report::wording::{self, language};
use crate::scenario::{Chapter, plain};
use crate::session::{Condition, Session};
use crate::text::Sentence;

/// The most characters shown of a title or a choice that a user wrote.
const LINE_CHARS_MAX: usize = 80;
/// The most characters shown of a longer text that a user wrote.
const TEXT_CHARS_MAX: usize = 2_000;

const fn button(style: ButtonStyle, text: String, msg: LessonMsg) -> Button {
    Button { style, text, effect: Effect::Lesson(msg) }
}

/// The card to show in place of the narration, the running commentary on the run. `None` if there is no chapter or
/// question.
pub fn card(run: RunContext<'_>, narration: &Narration) -> Option<Card> {
    let session = run.session?;
    if let Some(course) = run.lesson_player.course() {
        let is_playing = run.playback.is_active() && !course.has_task();
        let is_resumed = course.has_task() && run.is_resumed_attempt;
        let has_changed_setting = run.challenge_attempt().is_some_and(|attempt| attempt.setting_index > 0);
        let has_tried = is_resumed || course.has_task() && (run.to_undo().is_some() || has_changed_setting);
        let awaits_result = has_tried && run.awaits_result();
        let chapter = LessonChapter { session, course, narration, is_playing, has_tried, is_resumed, awaits_result };
        let mut card = chapter.card();
        let awaits_success = run.success_position_ahead().is_some();
        if awaits_success {
            card = challenge::before_success(card, course);
        }
        if awaits_result || awaits_success {
            // The task can no longer be given up, and *Continue* skips to its result.
            card.buttons
                .retain(|button| !matches!(button.effect, Effect::Lesson(LessonMsg::Next | LessonMsg::Guess(_))));
            if !run.playback.is_active() {
                let play_effect = Effect::Playback(PlaybackMsg::PlayPause);
                card.buttons
                    .insert(0, Button::new(ButtonStyle::Secondary, label!("lessons-see-what-happens"), play_effect));
            }
            card.buttons.insert(0, button(ButtonStyle::Forward, label!("page-continue"), LessonMsg::Next));
            // A key that plays the result must not also press the button that comes next.
            card.button_group_key = "result";
        }
        let rule = run.references().and_then(|references| references.rule);
        card.counterexample_link =
            rule.and_then(RuleChange::named).map(|change| counterexample_link(Family::Classic, change));
        // The comparison of executor modes replaces the cluster, so there is no node to select.
        if run.references().and_then(|references| references.pane) == Some(Pane::Modes) {
            card.instruction = None;
        }
        if !is_playing {
            add_majority_feedback(&mut card, course, session);
        }
        return Some(match run.lesson_player.passage() {
            Some(passage) => with_beats(card, passage, run),
            None => card,
        });
    }
    match run.shown_question() {
        Some(question) if run.question().is_none() => Some(watching_card(run, session, question)),
        Some(question) => Some(link_question_card(run, session, question)),
        None => scenario_chapter_card(run, session, narration),
    }
}

/// The line above the narration: the run's title, or the feedback on the question in its link.
pub fn title(run: RunContext<'_>, session: &Session) -> String {
    let Some(question) = run.asked_question().filter(|_| !run.has_note()) else {
        return plain(&session.base().title, LINE_CHARS_MAX);
    };
    let choice_text = |index: usize| question.choices.get(index).map(|text| plain(text, LINE_CHARS_MAX));
    let chosen_text = run.lesson_player.answer().and_then(choice_text);
    let is_answer_revealed = chosen_text.is_some() || session.begun() > question.position;
    match (chosen_text, question.right.filter(|_| is_answer_revealed).and_then(|index| choice_text(index.into()))) {
        (chosen_text, Some(correct_text)) => language().answer_feedback(chosen_text.as_deref(), &correct_text),
        (Some(chosen_text), None) => language().your_answer(&chosen_text),
        (None, None) => plain(&question.text, TEXT_CHARS_MAX),
    }
}

/// The card for the unanswered question in a shared link.
fn link_question_card(run: RunContext<'_>, session: &Session, question: &Chapter) -> Card {
    let choice = |(index, text): (usize, &String)| Choice {
        text: plain(text, LINE_CHARS_MAX),
        is_selected: false,
        is_correct: false,
        effect: Effect::Lesson(LessonMsg::Answer(Some(index))),
    };
    let skip_button = if run.answers_with_next_leader() {
        button(ButtonStyle::Primary, label!("question-show-answer"), LessonMsg::Answer(None))
    } else if question.choices.is_empty() {
        button(ButtonStyle::Primary, label!("lessons-see-what-happens"), LessonMsg::Answer(None))
    } else {
        button(ButtonStyle::Secondary, label!("lessons-just-show-me"), LessonMsg::Answer(None))
    };
    let mut buttons = vec![skip_button];
    if run.can_watch() {
        buttons.push(Button::new(ButtonStyle::Secondary, label!("page-watch"), Effect::WatchFromStart));
    }
    if run.live_route().is_some() {
        buttons.push(Button::new(ButtonStyle::Secondary, label!("qr-show"), Effect::ShowLiveCode(true)));
        buttons.push(Button::new(ButtonStyle::Secondary, label!("qr-close"), Effect::CloseLiveQuestion));
    }
    Card {
        title: label!("lessons-shared"),
        recap: recap(session),
        question: Some(plain(&question.text, TEXT_CHARS_MAX)),
        choices: question.choices.iter().enumerate().map(choice).collect(),
        buttons,
        ..Card::default()
    }
}

/// The same card while the run plays towards the question, which cannot be answered yet.
fn watching_card(run: RunContext<'_>, session: &Session, question: &Chapter) -> Card {
    let play_text = if run.playback.is_active() { label!("page-pause") } else { label!("page-continue") };
    let buttons = vec![
        Button::new(ButtonStyle::Secondary, label!("page-back-to-the-question"), Effect::BackToQuestion),
        Button::new(ButtonStyle::Playback, play_text, Effect::Playback(PlaybackMsg::PlayPause)),
    ];
    Card { choices: Vec::new(), buttons, ..link_question_card(run, session, question) }
}

/// The card for the current caption of a scenario that has several chapters.
fn scenario_chapter_card(run: RunContext<'_>, session: &Session, narration: &Narration) -> Option<Card> {
    let (index, chapters) = (run.scenario_chapter_index()?, &session.base().chapters);
    let chapter_button = |is_next, style, text| {
        Some(Button { style, text, effect: Effect::Playback(run.adjacent_chapter_msg(is_next)?) })
    };
    let buttons = [
        chapter_button(true, ButtonStyle::Forward, label!("page-continue")),
        chapter_button(false, ButtonStyle::Back, label!("control-back")),
    ];
    Some(Card {
        title: title(run, session),
        progress: Some((index, chapters.len())),
        headline: narration.headline.plain(session.names()),
        text: plain(&chapters[index].text, TEXT_CHARS_MAX).into(),
        buttons: buttons.into_iter().flatten().collect(),
        ..Card::default()
    })
}

/// Whether a sentence says no more than an answer, as in "Still none" or "The value is 5". A second clause adds something,
/// and so does a number, such as that of a node.
fn only_restates(sentence: &str, answer: &str) -> bool {
    const OTHER_WORDS_MAX: usize = 4;
    let sentence = sentence.to_lowercase();
    let Some((before, after)) = sentence.split_once(&answer.to_lowercase()) else { return false };
    let other_words = format!("{before} {after}");
    word_count(&other_words) <= OTHER_WORDS_MAX
        && !other_words.contains(|letter: char| letter.is_ascii_digit() || [',', '，'].contains(&letter))
}

/// The current chapter of a lesson or a walkthrough.
struct LessonChapter<'a> {
    session: &'a Session,
    course: &'a Course,
    narration: &'a Narration,
    /// Whether the run is still playing towards the moment that the text describes.
    is_playing: bool,
    /// Whether the user has acted on a task without solving it.
    has_tried: bool,
    /// Whether some of those actions precede a reload, and so cannot be undone.
    is_resumed: bool,
    /// Whether the result of those actions is still to come.
    awaits_result: bool,
}

impl LessonChapter<'_> {
    fn card(&self) -> Card {
        let (course, (index, count)) = (self.course, self.course.place());
        let awaits_answer = (course.is_open() || course.waits_for_class()) && !self.is_playing;
        let next_lesson = NextStep::after(course).filter(|_| course.is_over() && !self.is_playing);
        let (verdict, headline) = self.verdict().unzip();
        let (text, rule) = self.text_and_rule();
        let question_text =
            course.goal().map_or_else(|| course.words().asks.clone(), |goal| goal_text(goal, self.session));
        let mut card = Card {
            title: course.part_title().to_owned(),
            lesson_number: path::step_number(course.name()),
            // A walkthrough numbers its steps as its editor and its links do.
            progress: Some(if course.is_lesson() { course.section() } else { (index, count) }),
            is_walkthrough: course.walkthrough().is_some(),
            note: match self.session.base().chapters.as_slice() {
                [note] if course.is_standalone_goal() => Some(plain(&note.text, TEXT_CHARS_MAX)),
                _ if course.goal().is_some() => Some(course.words().says.clone()).filter(|text| !text.is_empty()),
                _ => missing_lesson_text(course.origin()),
            },
            headline: if self.is_playing {
                self.narration.headline.plain(self.session.names())
            } else if self.is_title_screen() {
                course.title().to_owned()
            } else {
                headline.unwrap_or_default()
            },
            premise: (self.has_tried && course.chapter().is_some()).then(|| course.words().says.clone()),
            text,
            verdict,
            rule,
            question: awaits_answer.then(|| question_text.clone()),
            answered_question: Some(question_text)
                .filter(|text| !text.is_empty() && !awaits_answer && course.stage() != Stage::Told),
            short_answer: self.missed_choice().map(|answer| language().answer_feedback(None, answer)),
            instruction: match course.selectable_choices() {
                Some([Condition::Committed { .. }, ..]) => Some(label!("lessons-select-entry")),
                Some(_) => Some(label!("lessons-select-node-or-choice")),
                None => course.is_about_nodes().then(|| label!("lessons-select-that-node")),
            },
            choices: if awaits_answer || course.stage() != Stage::Told { self.choices() } else { Vec::new() },
            correct_order: self.correct_order(),
            has_long_choices: course.is_at_follow_up(),
            buttons: self.buttons(next_lesson.is_some()),
            next_lesson,
            correction: if self.is_playing { None } else { self.correction() },
            skipped_note: Some(course.skipped_chapters())
                .filter(|&count| count > 0)
                .map(|count| label!("lessons-skipped", count = count)),
            lesson_id: course.is_lesson().then(|| course.name().to_owned()),
            successor: course.notes().successor.clone().filter(|_| course.is_lesson() && index == 0),
            source_link: match course.notes().source.as_slice() {
                [name, url] if course.words().asks.is_empty() || course.closing_note().is_some() => {
                    Some((name.clone(), url.clone()))
                }
                _ => None,
            },
            ..Card::default()
        };
        if let Some(attempt) = course.attempt().filter(|_| !self.is_playing) {
            self.add_challenge(&mut card, attempt);
        }
        if let Some((note, rule)) = course.closing_note().and_then(|text| text.split_once(&label!("lessons-rule")))
            && !self.is_playing
        {
            card.rule = Some(language().link_glossary_terms(&course.said_before(), rule));
            card.footnote = Some(note.trim_end().to_owned());
        }
        card.needs_text = course.has_task() && card.verdict.is_some();
        card
    }

    /// Whether this is the title slide of a lecture: a first step with only text, in a walkthrough that includes
    /// lessons.
    fn is_title_screen(&self) -> bool {
        let course = self.course;
        let is_lecture = course.walkthrough().is_some_and(|walkthrough| walkthrough.steps.iter().any(Step::is_lesson));
        let is_note = course.walkthrough_step().is_some() && course.words().asks.is_empty() && course.goal().is_none();
        is_lecture && is_note && matches!(course.place(), (0, _count))
    }

    /// The correct choice, once it has been revealed to a reader who did not select it.
    fn missed_choice(&self) -> Option<&str> {
        let (Some(StudentResponse::Choice(index)), was_correct) = self.course.outcome() else { return None };
        let is_revealed =
            matches!(self.course.stage(), Stage::Shown(StudentResponse::ShowMe | StudentResponse::Choice(_)));
        if is_revealed && !was_correct { self.course.words().choices.get(index).map(String::as_str) } else { None }
    }

    /// The student's choice, once the answer has been revealed.
    fn chosen_text(&self) -> Option<&str> {
        let Stage::Shown(StudentResponse::Choice(index)) = self.course.stage() else { return None };
        self.course.words().choices.get(index).map(String::as_str)
    }

    /// The student's wrong answer, and what speaks against it.
    fn correction(&self) -> Option<String> {
        let remark = self.course.correction()?;
        let Some(id) = self.course.flag() else {
            // A statement that was put in the wrong order is not quoted.
            let guess = self.chosen_text().map(|guess| language().your_answer(guess));
            return Some(guess.map_or_else(|| remark.to_owned(), |guess| language().join_texts(&guess, remark)));
        };
        let node = wording::plain(self.session, &language().who(id));
        Some(language().join_texts(&label!("quiz-node-guess", guess = node.as_str()), &remark.replace("{node}", &node)))
    }

    /// The explanation of the answer. After a wrong choice, the headline gives the answer, so a first sentence
    /// that only repeats it is left out.
    fn explanation(&self) -> &str {
        let text = &self.course.words().then;
        match (self.chosen_text().and(self.missed_choice()), text.split_once(". ").or_else(|| text.split_once('。'))) {
            (Some(answer), Some((opening, rest))) if self.is_restatement(opening, answer) && !rest.is_empty() => {
                rest.trim_start()
            }
            _ => text,
        }
    }

    /// A few words of a walkthrough's author may well add something, so only the answer itself is left out there.
    fn is_restatement(&self, sentence: &str, answer: &str) -> bool {
        if self.course.chapter().is_some() {
            only_restates(sentence, answer)
        } else {
            sentence.to_lowercase() == answer.to_lowercase()
        }
    }

    /// Whether the explanation opens with the answer, as that of every lesson does.
    fn text_starts_with_answer(&self, answer: &str) -> bool {
        let first_clause = self.course.words().then.split(['.', ',', '!', ':', '。', '，', '！', '：']).next();
        self.course.chapter().is_some() || first_clause.is_some_and(|text| text.to_lowercase() == answer.to_lowercase())
    }

    /// Adds the state of a [challenge](crate::lesson::challenge::Challenge): its settings, its limits, and a hint or
    /// the reason why the attempt has failed.
    fn add_challenge(&self, card: &mut Card, attempt: &Attempt) {
        let challenge_text = &self.course.notes().challenge;
        let button = |style, text, msg| Button { style, text, effect: Effect::Challenge(msg) };
        let retry_button = |style| button(style, label!("challenge-retry"), ChallengeMsg::Retry);
        let is_graded = self.course.is_lesson() && self.course.graded_attempt().is_some();
        if !self.course.is_open() {
            card.has_ended_challenge = is_graded;
            return card.buttons.push(retry_button(ButtonStyle::Secondary));
        }
        let setting_option = |(index, text): (usize, &String)| {
            (text.clone(), index == attempt.setting_index, Effect::Challenge(ChallengeMsg::ChooseSetting(index)))
        };
        card.setting_choices = challenge_text.settings.iter().enumerate().map(setting_option).collect();
        let unmet_goal = challenge::unmet_goal_text(attempt, challenge_text, self.session);
        if self.has_tried || attempt.hint_number > 0 || attempt.failure().is_some() {
            card.premise = Some(challenge_text.says.clone()).filter(|text| !text.is_empty());
        }
        if let Some(outcome) = attempt.failure() {
            let mut reason = challenge::failure_text(outcome, challenge_text, self.session);
            if matches!(outcome, Outcome::OutOfTime | Outcome::OutOfActions) {
                reason = language().join_texts(
                    &reason,
                    &unmet_goal.unwrap_or_else(|| headline_with_reason(self.session).plain(self.session.names())),
                );
            }
            // Once the student has also acted on the cluster, the setting alone no longer explains the result.
            let has_acted = self.session.commands().iter().any(is_student_action);
            match challenge_text.wrong_settings.get(attempt.setting_index) {
                Some(remark) if !remark.is_empty() && !has_acted => reason.clone_from(remark),
                _ if attempt.obstacle_position() == Some(self.session.position()) => {
                    reason = language().join_texts(&reason, &label!("challenge-obstacle"));
                }
                _ => {}
            }
            (card.verdict, card.text) = (Some(Verdict::Incorrect), reason.into());
            return card.buttons.insert(0, retry_button(ButtonStyle::Primary));
        }
        card.limits_text = self.course.graded_attempt().map(|attempt| challenge::limits_text(attempt, self.session));
        let unmet_goal = if self.has_tried && !self.awaits_result { unmet_goal } else { None };
        // Hints are numbered from 1, and 0 means that none is shown.
        if let Some(hint) = attempt.hint_number.checked_sub(1).and_then(|index| challenge_text.hints.get(index)) {
            let text = unmet_goal.map_or_else(|| hint.clone(), |unmet_goal| language().join_texts(&unmet_goal, hint));
            (card.verdict, card.text) = (Some(Verdict::Neutral), text.into());
        } else if let Some(unmet_goal) = unmet_goal {
            card.text = challenge::progress_text(self.session, &unmet_goal).into();
        }
        let hint_label_id = match attempt.hint_number {
            0 => "challenge-hint",
            hint_number if hint_number < challenge_text.hints.len() => "challenge-next-hint",
            _ => "challenge-hide-hint",
        };
        card.buttons.insert(0, button(ButtonStyle::Secondary, label!(hint_label_id), ChallengeMsg::Hint));
    }

    /// The response to the user's answer or attempt, and its headline.
    fn verdict(&self) -> Option<(Verdict, String)> {
        let course = self.course;
        let response = match course.stage() {
            _ if self.is_playing => return None,
            // The task remains the headline.
            _ if self.has_tried => return Some((Verdict::Neutral, String::new())),
            Stage::Shown(response) => response,
            Stage::Told if course.correction().is_some() => return Some((Verdict::Incorrect, String::new())),
            Stage::Told | Stage::Guessed(_) => return None,
        };
        let ((correct_response, is_correct), challenge_verdict) = (course.outcome(), &course.notes().challenge.verdict);
        // The student's answer is quoted with its correction. Without one, the headline quotes it.
        let has_correction = course.correction().is_some();
        let graded_verdict = if is_correct { Verdict::Correct } else { Verdict::Incorrect };
        Some(match (response, correct_response) {
            _ if course.attempt().is_some() && !challenge_verdict.is_empty() => {
                (Verdict::Neutral, challenge_verdict.clone())
            }
            (StudentResponse::Did, _) => (Verdict::Correct, label!("lessons-you-did-it")),
            // Several nodes would have been right, so the text names one as an example.
            (_, Some(answer)) if course.has_other_answers() && !is_correct => {
                let [guess, answer] = [response, answer]
                    .map(|node| wording::plain(self.session, &language().student_response(node, &[])));
                match response {
                    StudentResponse::Node(_) if !has_correction => {
                        (graded_verdict, label!("quiz-nodes-wrong", guess = guess, answer = answer))
                    }
                    StudentResponse::ShowMe => (Verdict::Neutral, label!("quiz-nodes-answer", answer = answer)),
                    StudentResponse::Node(_) | StudentResponse::Choice(_) | StudentResponse::Did => {
                        (graded_verdict, label!("quiz-nodes-answer", answer = answer))
                    }
                }
            }
            _ if course.is_about_nodes() => {
                let node = |response| if let StudentResponse::Node(id) = response { Some(id) } else { None };
                // `None` if the student skipped the question, and `Some(None)` if their answer was not a node.
                let guess = (response != StudentResponse::ShowMe).then(|| node(response));
                let quoted_guess = if has_correction { None } else { guess };
                let sentence = language().node_feedback(quoted_guess, correct_response.and_then(node), is_correct);
                (
                    if guess.is_some() { graded_verdict } else { Verdict::Neutral },
                    wording::plain(self.session, &sentence),
                )
            }
            (StudentResponse::Choice(_), Some(_)) if is_correct => (graded_verdict, label!("lessons-correct")),
            (_, Some(_)) => {
                let answer = self.missed_choice()?;
                match self.chosen_text() {
                    Some(_) if has_correction => (graded_verdict, language().answer_feedback(None, answer)),
                    Some(guess) => (graded_verdict, language().answer_feedback(Some(guess), answer)),
                    None if self.text_starts_with_answer(answer) => (Verdict::Neutral, String::new()),
                    None => (Verdict::Neutral, language().answer_feedback(None, answer)),
                }
            }
            // There is no single correct answer. Only a lesson's task on the run gets a headline, which presents what
            // is shown as one solution.
            _ if course.chapter().is_none() || course.majorities().is_some() || course.ordering().is_some() => {
                (Verdict::Neutral, String::new())
            }
            _ => (Verdict::Neutral, label!("lessons-one-solution")),
        })
    }

    /// The body text of the card, and separately the rule with which it may end.
    fn text_and_rule(&self) -> (Sentence, Option<Sentence>) {
        let Self { session, course, narration, .. } = *self;
        if self.is_playing {
            let has_changed = last_notable_change(session).is_some_and(|(step, ..)| step > course.begins());
            return (if has_changed { narration.brief.clone() } else { Sentence::default() }, None);
        }
        let full_text = match course.stage() {
            _ if self.awaits_result => label!("lessons-watch"),
            _ if self.has_tried => {
                // "There is no leader" would read as success if the task is to prevent elections.
                let situation = || {
                    if session.leader().is_none() {
                        narration.brief.clone()
                    } else {
                        headline_with_reason(self.session)
                    }
                };
                let feedback = remaining_majority(course, session).unwrap_or_else(situation);
                challenge::progress_text(session, &feedback.plain(session.names()))
            }
            Stage::Shown(_) => self.explanation().to_owned(),
            _ if course.goal().is_some() || course.correction().is_some() => String::new(),
            Stage::Told | Stage::Guessed(_) => course.words().says.clone(),
        };
        if course.walkthrough_step().is_some() {
            return (full_text.into(), None);
        }
        let (text, rule) = full_text
            .split_once(&label!("lessons-rule"))
            .map_or((&*full_text, None), |(text, rule)| (text, Some(rule)));
        // `with_arts` links each glossary term that the earlier text has not used yet.
        let mut earlier_text = course.said_before();
        let linked_text = language().link_glossary_terms(&earlier_text, text.trim_end());
        earlier_text.push(text);
        (linked_text, rule.map(|rule| language().link_glossary_terms(&earlier_text, rule)))
    }

    /// The choices of a multiple-choice question. If they are to be put in order, those already placed are omitted.
    fn choices(&self) -> Vec<Choice> {
        let (answer, _) = self.course.outcome();
        let (student_response, revealed_answer) = match self.course.stage() {
            Stage::Told => (None, None),
            Stage::Guessed(response) => (Some(response), None),
            Stage::Shown(response) => (Some(response), answer),
        };
        let choice = |(response, text): (StudentResponse, &String)| Choice {
            text: text.clone(),
            is_selected: student_response == Some(response),
            is_correct: revealed_answer == Some(response),
            effect: Effect::Lesson(LessonMsg::Guess(response)),
        };
        let placed_indexes = self.course.ordering().unwrap_or_default().placed;
        let unplaced_choices =
            self.course.words().choices.iter().enumerate().filter(|(index, _)| !placed_indexes.contains(index));
        unplaced_choices.map(|(index, text)| choice((StudentResponse::Choice(index), text))).collect()
    }

    fn correct_order(&self) -> Vec<String> {
        let ordering = self.course.ordering().filter(|_| !self.course.is_open()).unwrap_or_default();
        ordering.placed.into_iter().map(|index| self.course.words().choices[index].clone()).collect()
    }

    /// The button that continues the lesson, followed by those that undo, retry and go back, where they apply.
    fn buttons(&self, has_next_lesson: bool) -> Vec<Button> {
        let (course, (chapter_index, chapter_count)) = (self.course, self.course.place());
        let next_button = |style, text| Some(button(style, text, LessonMsg::Next));
        let forward_button = if self.is_playing {
            course.walkthrough().and(next_button(ButtonStyle::Pass, label!("walkthrough-skip")))
        } else if course.is_standalone_goal() {
            next_button(ButtonStyle::Secondary, label!("lessons-explore"))
        } else if course.waits_for_class() {
            next_button(ButtonStyle::Forward, label!("lessons-show-the-answer"))
        } else if course.withholds_solution() {
            None
        } else if course.can_reveal() {
            let reveal_msg = LessonMsg::Guess(StudentResponse::ShowMe);
            Some(button(ButtonStyle::Secondary, label!("lessons-just-show-me"), reveal_msg))
        } else if course.is_open() && chapter_index + 1 < chapter_count {
            next_button(ButtonStyle::Pass, label!("page-continue"))
        } else if has_next_lesson || course.is_open() {
            next_button(ButtonStyle::Secondary, label!("lessons-explore"))
        } else if course.precedes_challenge() {
            next_button(ButtonStyle::Forward, label!("challenge-start"))
        } else if chapter_index + 1 == chapter_count && !course.precedes_follow_up() {
            next_button(ButtonStyle::Primary, label!("lessons-explore"))
        } else {
            next_button(ButtonStyle::Forward, label!("page-continue"))
        };
        let undo_button = Button::new(ButtonStyle::Secondary, label!("page-undo"), Effect::Branches(BranchMsg::Undo));
        // Actions from before a reload cannot be undone, so offer to start again. A failed challenge already does.
        let can_retry = self.is_resumed
            && !self.awaits_result
            && course.attempt().is_none_or(|attempt| attempt.failure().is_none());
        let retry_button =
            Button::new(ButtonStyle::Secondary, label!("challenge-retry"), Effect::Challenge(ChallengeMsg::Retry));
        let back_button = button(ButtonStyle::Back, label!("control-back"), LessonMsg::Back);
        let can_undo = self.has_tried && self.session.to_undo().is_some();
        let can_go_back = chapter_index > 0 || course.is_at_follow_up() || course.stage() != Stage::Told;
        let buttons = [
            forward_button,
            can_undo.then_some(undo_button),
            can_retry.then_some(retry_button),
            can_go_back.then_some(back_button),
        ];
        buttons.into_iter().flatten().collect()
    }
}
