use super::super::terms::{sentences, terms};
use super::*;
use crate::seeds::sample;

fn search(code: &str) -> (Search, Vec<Lesson>) {
    let read = |path: &str| std::fs::read_to_string(path).unwrap();
    let mut lessons = Lesson::read_all(&read("lessons/all.json"), &read(&format!("lessons/{code}.json"))).unwrap();
    lessons.extend(
        Story::read("invent-raft", &read("lessons/story.json"), &read(&format!("lessons/{code}-story.json")))
            .map(Lesson::from),
    );
    (Search::new(&lessons), lessons)
}

/// The name of a result in `queries.txt`.
fn name(hit: &Hit, lessons: &[Lesson]) -> String {
    match hit.destination {
        Destination::Lesson(index, _) => lessons[index].name.clone(),
        Destination::Page(Target::RuleChange(change)) => change.name().into(),
        Destination::Page(Target::Rule(_, rule)) => rule.id.into(),
        Destination::Page(Target::Term(_)) => hit.title.replace(' ', "_"),
        STATE_EDITOR => "tool-state".into(),
        Destination::Page(target) => TOOLS.iter().find(|it| it.2 == target).unwrap().1.into(),
        Destination::None => NOT_MODELLED.iter().find(|it| label!(it.0) == hit.title).unwrap().0.into(),
        Destination::Practice(_) => "practice".into(),
    }
}

/// The limits leave room for edits of the lessons. `--nocapture` prints the rates.
#[test]
fn most_questions_have_an_answer_first_or_in_the_first_three_results() {
    let (english, chinese) = (search("en"), search("zh"));
    for file in ["queries", "queries-tuning"] {
        let text = std::fs::read_to_string(format!("tests/app/lessons/{file}.txt")).unwrap();
        let place = |(query, expected): (&str, &str)| {
            let (search, lessons) = if query.is_ascii() { &english } else { &chinese };
            search.find(query).iter().position(|hit| expected.split(' ').any(|it| it == name(hit, lessons)))
        };
        let places: Vec<_> = text.lines().filter_map(|line| line.split_once(" => ")).map(place).collect();
        let [first, three] = [1, 3].map(|limit| places.iter().flatten().filter(|&&it| it < limit).count());
        println!("{file}: {first} first and {three} in the first three, of {}", places.len());
        assert!(
            places.len() >= 40 && 100 * first >= 85 * places.len() && 100 * three >= 92 * places.len(),
            "{places:?}"
        );
    }
}

/// Judges the displayed answer, not only its lesson. `--nocapture` prints the rate.
#[test]
fn most_new_questions_show_their_answer_first() {
    let (english, chinese) = (search("en").0, search("zh").0);
    let text = std::fs::read_to_string("tests/app/lessons/queries-held-out.txt").unwrap();
    let place = |(query, titles): (&str, &str)| {
        let hits = if query.is_ascii() { &english } else { &chinese }.find(query);
        hits.iter().position(|hit| titles.split(" | ").any(|it| it == hit.title))
    };
    let places: Vec<_> = text.lines().filter_map(|line| line.split_once(" => ")).map(place).collect();
    let [first, three] = [1, 3].map(|limit| places.iter().flatten().filter(|&&it| it < limit).count());
    println!("queries-held-out: {first} first and {three} in the first three, of {}", places.len());
    assert!(places.len() >= 60 && 100 * first >= 85 * places.len(), "{places:?}");
}

#[test]
fn the_first_result_gives_every_step_of_an_answer() {
    let (english, chinese) = (search("en").0, search("zh").0);
    for (query, steps) in [
        ("What if AppendEntries overtakes a snapshot in transit?", "consistency check fails; installed; retry"),
        ("What does a follower do on timing out?", "increments its term; votes for itself; resets; RequestVote"),
        ("Can the logs 1 1 1, 1 1 2 2 2, 1 1 3 arise?", "Custom initial state"),
        ("Can prevLogIndex be below the follower's lastApplied?", "can be lower; delayed"),
        ("Is it unsafe if a candidate omits its own vote?", "stays safe; progress"),
        ("如果 AppendEntries 比快照先到达怎么办？", "一致性检查失败; 安装; 重试"),
        ("跟随者超时的时候会做什么？", "任期加一; 投票给自己; 重置; RequestVote"),
    ] {
        let first = if query.is_ascii() { &english } else { &chinese }.find(query).remove(0);
        let answer = first.sentence.unwrap_or(first.title);
        assert!(steps.split("; ").all(|step| answer.contains(step)), "{query}: {answer}");
    }
}

#[test]
fn a_quoted_sentence_opens_its_chapter() {
    for code in ["en", "zh"] {
        let (search, lessons) = search(code);
        let is_found = |(index, lesson): (usize, &Lesson)| {
            let quote = sentences(&lesson.chapters.get(1)?.wording.says).into_iter().max_by_key(|text| text.len())?;
            let hit = search.find(quote).into_iter().find(|hit| hit.destination == Destination::Lesson(index, 1));
            // An answer that opens the same chapter takes the sentence's place.
            let is_answer = |text: &str| lesson.answers.iter().any(|response| response.answer == text);
            Some(hit.and_then(|it| it.sentence).is_some_and(|text| text.ends_with(quote) || is_answer(&text)))
        };
        let listed = lessons.iter().enumerate().filter(|(_, lesson)| lesson.is_listed());
        let all: Vec<_> = sample(listed).filter_map(is_found).collect();
        assert!(10 * all.iter().filter(|&&it| it).count() > 8 * all.len(), "{code}: {all:?}");
    }
}

#[test]
fn a_sentence_keeps_its_citation_and_its_closing_quote() {
    assert_eq!(sentences("See §5.2. Say “yes.” 好。\n对"), ["See §5.2.", "Say “yes.”", "好。", "对"]);
}

#[test]
fn the_papers_rules_come_first_unless_kafka_is_named() {
    let (search, _) = search("en");
    for (query, is_paper) in [("voter grants a pre-vote", true), ("Kafka voter grants a pre-vote", false)] {
        let family = search.find(query).iter().find_map(|hit| match hit.destination {
            Destination::Page(Target::Rule(family, _)) => Some(family),
            _ => None,
        });
        assert_eq!(family.unwrap() == Family::Classic, is_paper, "{query}");
    }
}

#[test]
fn each_question_finds_its_answer_first_and_opens_its_chapter() {
    let mut lost = Vec::new();
    for code in ["en", "zh"] {
        let (search, lessons) = search(code);
        for (index, lesson) in sample(lessons.iter().enumerate()) {
            for Answer { chapter, questions, answer } in &lesson.answers {
                let first = search.find(&questions[0]).remove(0);
                if first.sentence.as_ref() == Some(answer) {
                    assert_eq!(first.destination, Destination::Lesson(index, chapter - 1));
                    assert!(first.title == questions[0] && first.detail.ends_with(&lesson.title));
                } else {
                    lost.push((questions[0].clone(), first.title));
                }
            }
        }
    }
    assert!(lost.is_empty(), "{lost:?}");
}

#[test]
fn a_sentence_that_may_not_apply_to_raft_names_its_source() {
    let (search, _) = search("en");
    let changed = "From a run with a disabled or changed rule";
    for (sentence, origin) in [
        ("This time, the followers never run the consistency check.", changed),
        ("Controller 1 cannot commit new records, but it still acts as the leader of epoch 1.", changed),
        (
            "The primary has crashed, but Alice’s $50 is safe on the backup.",
            "From an unfinished design that is not yet Raft",
        ),
        ("Now the delayed request approaches node 2, carrying only x = 2.", "From an example run"),
    ] {
        let shown =
            search.find(sentence).into_iter().filter_map(|hit| hit.sentence).find(|text| text.contains(sentence));
        assert_eq!(shown, Some(format!("{origin}: {sentence}")));
    }
}

#[test]
fn a_variant_is_shown_as_a_change_of_raft() {
    let hits = search("en").0.find("votedFor is not persisted");
    let variant =
        hits.iter().find(|hit| hit.destination == Destination::Page(Target::RuleChange(Variant::VolatileVote.into())));
    assert_eq!(variant.unwrap().title, "Not Raft, but a change to try: votedFor is not persisted");
}

#[test]
fn a_chapter_that_gives_the_answer_is_not_also_quoted() {
    let (search, lessons) = search("en");
    let hits = search.find("split brain");
    let lesson_index = lessons.iter().position(|lesson| lesson.name == "two-leaders").unwrap();
    assert_eq!(hits[0].destination, Destination::Lesson(lesson_index, 1));
    assert!(hits.iter().filter_map(|hit| hit.sentence.as_ref()).all(|text| !text.contains("known as split brain")));
}

#[test]
fn asking_what_a_term_is_shows_its_definition_first() {
    let (search, _) = search("en");
    for term in ["candidate", "follower", "leader", "log", "term", "state machine"] {
        assert_eq!(search.find(&format!("What is a {term}?"))[0].title, term);
    }
}

#[test]
fn english_terms_find_chinese_answers() {
    let (search, lessons) = search("zh");
    for (query, lesson_name) in [
        ("split brain", "two-leaders"),
        ("reset election timer", "who-leads"),
        ("log compaction", "snapshots"),
        ("follower read", "leader-reads"),
    ] {
        let first = search.find(query).remove(0);
        let lesson = lessons.iter().find(|lesson| lesson.name == lesson_name).unwrap();
        assert!(
            lesson.answers.iter().any(|response| first.sentence.as_ref() == Some(&response.answer)),
            "{query}: {first:?}"
        );
    }
}

#[test]
fn everything_is_found_by_its_title() {
    let (search, _) = search("en");
    // A lesson's answer stands in for the lesson.
    let shows =
        |it: &Hit, hit: &Hit| (&it.title, &it.detail) == (&hit.title, &hit.detail) || it.detail.ends_with(&hit.title);
    let is_found = |hit: &&Hit| hit.sentence.is_some() || search.find(&hit.title).iter().any(|it| shows(it, hit));
    let lost: Vec<_> = sample(&search.hits).filter(|hit| !is_found(hit)).map(|hit| &hit.title).collect();
    assert!(lost.is_empty(), "{lost:#?}");
}

#[test]
fn inflections_synonyms_typos_and_unfinished_words_match() {
    assert_eq!(terms("apply reply commit"), terms("applied replies committed"));
    let (search, lessons) = search("en");
    for (query, expected) in [
        ("primary dies", "old-entry"),
        ("votedFor", "vote-on-disk"),
        ("split brain", "two-leaders"),
        ("Figure 16", "timing"),
        ("byzatnine", "limit-byzantine"),
        ("bizantine", "limit-byzantine"),
        ("byzan", "limit-byzantine"),
        ("repairing logs", "log-repair"),
        ("选票瓜分", "split_vote"),
    ] {
        let found: Vec<_> = search.find(query).iter().take(3).map(|hit| name(hit, &lessons)).collect();
        assert!(found.iter().any(|name| name == expected), "{query}: {found:?}");
    }
    for query in ["", "  ", "what is the", "xylophone", "\u{0}é😀"] {
        assert!(search.find(query).is_empty(), "{query}");
    }
}
