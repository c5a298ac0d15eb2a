//! The text of a chapter fits its beats.

use super::challenges::units;
use raftwerk::lesson::Question;
use raftwerk::lesson::beat::Beat;
use raftwerk::lesson::story::Activity;
use raftwerk::lesson::unit::Unit;
use raftwerk::text::TONGUES;
use raftwerk::text::fluent::constant;

const WORDS_MAX: usize = 25;

#[test]
fn every_beat_has_a_short_text_that_names_what_is_marked() {
    for code in TONGUES.iter().map(|language| language.code) {
        let mut checked = 0;
        for unit in units(code) {
            for (index, beats) in unit.beats.iter().flat_map(|variant| variant.iter().enumerate()) {
                let (context, words) =
                    (format!("{} {} {code}", unit.lesson.name, index + 1), &unit.beat_wordings[index]);
                if beats.opening.is_empty() {
                    assert!(words.marked.is_empty() && words.shows.is_empty(), "{context}");
                    continue;
                }
                let prose = unit.wording.chapters[index].says.split(constant(code, "lessons-rule")).next().unwrap();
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
    for unit in units("en").into_iter().filter(Unit::is_listed) {
        assert_eq!(unit.beats.len(), unit.lesson.variants.len(), "{} has no beats", unit.lesson.name);
        for (number, (chapter, beats)) in (1..).zip(unit.lesson.chapters.iter().zip(&unit.beats[0])) {
            let (has_opening, has_answer) = match chapter.asks {
                None => (true, false),
                Some(Question::Task(_)) => (false, false),
                Some(_) => (true, true),
            };
            let found = (!beats.opening.is_empty(), !beats.answer.is_empty());
            assert_eq!(found, (has_opening, has_answer), "{} {number}", unit.lesson.name);
        }
    }
}

#[test]
fn a_beat_that_introduces_a_term_gets_more_time() {
    let mut passages: Vec<(Vec<String>, Vec<Beat>)> = Vec::new();
    let split = |text: &str| text.lines().map(str::to_owned).collect();
    for unit in units("en") {
        for (index, beats) in unit.beats.iter().take(1).flatten().enumerate() {
            passages.push((split(&unit.wording.chapters[index].says), beats.opening.clone()));
            passages.push((split(&unit.beat_wordings[index].shows), beats.answer.clone()));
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
