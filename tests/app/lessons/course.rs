//! The path and the lessons by section can each be read in order.

use super::challenges::{is_written_in, lessons};
use super::glossary::{reading_order, used_too_early};
use raftwerk::internal::lesson::Lesson;
use raftwerk::internal::lesson::path;
use raftwerk::internal::text::LANGUAGES;

pub fn course(code: &str) -> Vec<Lesson> {
    lessons(code).into_iter().filter(|lesson| lesson.topic == 0).collect()
}

#[test]
fn the_next_lesson_follows_the_course_and_then_the_electives() {
    let all: Vec<_> = lessons("en").into_iter().filter(Lesson::is_listed).collect();
    assert!(all.windows(2).all(|pair| pair[0].next == pair[1].name));
    assert!(
        all.iter()
            .map(|lesson| &lesson.name)
            .skip_while(|&name| name != path::KRAFT_LESSONS[0])
            .take(path::KRAFT_LESSONS.len())
            .eq(path::KRAFT_LESSONS)
    );
    let mut paths: Vec<_> = all.iter().map(|lesson| lesson.topic).collect();
    paths.dedup();
    assert_eq!(paths, [0, 1, 2, 4, 3, 5]);
}

#[test]
fn every_unlisted_lesson_leads_to_a_listed_successor() {
    let (listed, unlisted): (Vec<_>, Vec<_>) = lessons("en").into_iter().partition(Lesson::is_listed);
    for lesson in unlisted {
        let successor = lesson.notes.successor.unwrap();
        assert!(listed.iter().any(|other| other.name == successor.name), "{}", lesson.name);
        assert_eq!(lesson.next, successor.name);
        assert!(lesson.answers.is_empty(), "the search omits {}, so its answers belong to another lesson", lesson.name);
    }
}

#[test]
fn every_lesson_of_the_path_has_an_exercise_and_every_core_lesson_has_a_section() {
    for lesson in lessons("en") {
        let name = &lesson.name;
        assert!(
            path::step_number(name).is_none() || lesson.chapters.iter().any(|chapter| chapter.exercise.is_some()),
            "{name}"
        );
        assert!(lesson.topic != 0 || !lesson.notes.section.is_empty(), "{name}");
    }
}

#[test]
fn the_course_uses_no_term_before_it_introduces_it() {
    // Readers of the story know these terms, so the lessons of the path explain them without introducing them again.
    let explained = [
        "an election timeout, after which",
        "a RequestVote with its new term",
        "选举超时的倒计时",
        "带有新任期的 RequestVote",
    ];
    let texts = |code| course(code).iter().flat_map(reading_order).collect::<Vec<_>>();
    let check = |code| used_too_early(code, &texts(code), &explained);
    let errors: Vec<_> = LANGUAGES.iter().flat_map(|language| check(language.code)).collect();
    assert!(errors.is_empty(), "{errors:#?}");
}

#[test]
fn every_lesson_asks_why_and_neither_length_nor_position_reveals_the_answer() {
    let [english, chinese] = [("en", "Why"), ("zh", "为什么")].map(|(code, why)| {
        let (mut places, mut longest) = (Vec::new(), 0);
        for lesson in course(code) {
            let follow_ups: Vec<_> = lesson.chapters.into_iter().map(|chapter| chapter.follow_up).collect();
            assert!(follow_ups.iter().any(Option::is_some), "{}", lesson.name);
            assert_eq!(follow_ups.last(), Some(&None), "the rule comes last");
            let why = if is_written_in(code, &lesson.name) { why } else { "Why" };
            for it in follow_ups.into_iter().flatten() {
                let lengths: Vec<_> = it.wording.choices.iter().map(|choice| choice.chars().count()).collect();
                assert!(
                    it.wording.asks.starts_with(why) && lengths.len() == 3 && it.wording.corrections.len() == 3,
                    "{it:?}"
                );
                assert!(lengths.iter().all(|one| lengths.iter().all(|other| 2 * one <= 3 * other)), "{it:?}");
                assert!(
                    (0..3).all(|index| it.wording.corrections[index] != it.wording.corrections[(index + 1) % 3]),
                    "{it:?}"
                );
                let place = it.wording.corrections.iter().position(String::is_empty).unwrap();
                longest += usize::from((0..3).all(|other| other == place || lengths[other] < lengths[place]));
                places.push(place);
            }
        }
        assert!(2 * longest < places.len(), "{code}: the correct choice is the longest {longest} times");
        places
    });
    assert_eq!(english, chinese);
    assert!((0..3).all(|place| 4 * english.iter().filter(|&&it| it == place).count() >= english.len()));
}
