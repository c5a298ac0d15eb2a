//! The text of a chapter fits its beats.

use super::challenges::lessons;
use raftwerk::internal::lesson::beat::Beat;
use raftwerk::internal::lesson::story::Activity;
use raftwerk::internal::lesson::{Chapter, Lesson, Question, Timing};
use raftwerk::internal::text::{LANGUAGES, Language};

const WORDS_MAX: usize = 25;

#[test]
fn every_beat_has_a_short_text_that_names_what_is_marked() {
    for language @ Language { code, .. } in LANGUAGES {
        let mut checked = 0;
        for lesson in lessons(code) {
            let chapters = lesson.chapters.iter().enumerate();
            for (index, chapter, Timing { beats, .. }) in
                chapters.flat_map(|(index, chapter)| chapter.timings.iter().map(move |it| (index, chapter, it)))
            {
                let (context, words) = (format!("{} {} {code}", lesson.name, index + 1), &chapter.beat_wording);
                if beats.opening.is_empty() {
                    assert!(words.marked.is_empty() && words.shows.is_empty(), "{context}");
                    continue;
                }
                let prose = chapter.wording.says.split(language.phrases().label("lessons-rule")).next().unwrap();
                let [opening, answer] = [prose, &words.shows].map(|text| text.trim().lines().collect::<Vec<_>>());
                assert_eq!([opening.len(), answer.len()], [beats.opening.len(), beats.answer.len()], "{context}");
                assert_eq!(words.marked.len(), opening.len() + answer.len(), "{context}");
                let texts = opening.iter().chain(&answer).zip(&words.marked);
                for (beat, (sentence, marked)) in beats.opening.iter().chain(&beats.answer).zip(texts) {
                    assert!(
                        sentence.split(' ').count() <= WORDS_MAX && sentence.contains(marked),
                        "{context}: {sentence}"
                    );
                    assert_eq!(
                        marked.is_empty(),
                        beat.nodes.is_empty() && beat.client.is_none(),
                        "{context}: {sentence}"
                    );
                    checked += 1;
                }
                let is_given_away = !answer.is_empty() && beats.opening.last().is_some_and(|beat| beat.is_decision);
                assert!(!is_given_away, "{context}: a callout stands beside the question");
                assert!(
                    words.marked.iter().skip(opening.len()).all(|it| !it.is_empty()),
                    "{context}: an answer is marked"
                );
            }
        }
        assert!(checked > 0);
    }
}

#[test]
fn every_chapter_of_a_listed_lesson_plays_in_beats_unless_it_is_a_task() {
    for lesson in lessons("en").into_iter().filter(Lesson::is_listed) {
        assert!(lesson.has_beats(), "{} has no beats", lesson.name);
        for (number, chapter) in (1..).zip(&lesson.chapters) {
            let (has_opening, has_answer) = match chapter.question {
                None => (true, false),
                Some(Question::Task(_) | Question::Majority(_)) => (false, false),
                Some(_) => (true, true),
            };
            for Timing { beats, .. } in &chapter.timings {
                let found = (!beats.opening.is_empty(), !beats.answer.is_empty());
                assert_eq!(found, (has_opening, has_answer), "{} {number}", lesson.name);
            }
        }
    }
}

#[test]
fn a_beat_that_introduces_a_term_gets_more_time() {
    let mut passages: Vec<(Vec<String>, Vec<Beat>)> = Vec::new();
    let split = |text: &str| text.lines().map(str::to_owned).collect();
    for lesson in lessons("en") {
        for Chapter { wording, beat_wording, timings, .. } in &lesson.chapters {
            let beats = &timings[0].beats;
            passages.push((split(&wording.says), beats.opening.clone()));
            passages.push((split(&beat_wording.shows), beats.answer.clone()));
        }
    }
    let story = super::story::story("en");
    for chapter in &story.chapters {
        let text = story.text_of(chapter);
        passages.push((text.says.clone(), chapter.clip.beats.clone()));
        if let Activity::Repair { trials, .. } = &chapter.activity {
            passages
                .extend(text.trials.iter().zip(trials).map(|(text, clip)| (text.shows.clone(), clip.beats.clone())));
        }
    }
    let mut count = 0;
    for (sentences, beats) in passages {
        // The last beat always stays on display.
        for (sentence, beat) in sentences.iter().zip(&beats).take(beats.len().saturating_sub(1)) {
            let defines =
                [" called ", "Raft calls ", " known as ", "Raft’s words"].iter().any(|it| sentence.contains(it));
            assert!(beat.stops || !defines, "{sentence}");
            count += usize::from(defines);
        }
    }
    assert!(count > 20);
}
