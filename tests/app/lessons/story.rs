//! The runs of the story end as its text says.

use raftwerk::internal::lesson::beat::sentences;
use raftwerk::internal::lesson::challenge::Outcome;
use raftwerk::internal::lesson::story::{Activity, Chapter, Clip, Flaw, Status, Story, receipts, values_in_log};
use raftwerk::raft::{Replica, ReplicaId, RoleKind};
use raftwerk::session::Session;
use raftwerk::sim::Command;
use raftwerk_course::files;
use std::collections::BTreeSet;

pub fn story(code: &str) -> Story {
    Story::read("invent-raft", &files::read("lessons/story.json"), &files::read(format!("lessons/{code}-story.json")))
        .unwrap()
}

fn tour(code: &str) -> Story {
    Story::read("tour", &files::read("lessons/tour.json"), &files::read(format!("lessons/{code}-tour.json"))).unwrap()
}

fn end(clip: &Clip) -> Session {
    clip.at(clip.end).unwrap()
}

fn ever_holds(flaw: Flaw, clip: &Clip) -> bool {
    (clip.start..=clip.end).any(|position| flaw.holds(&clip.at(position).unwrap()))
}

#[test]
fn the_committed_runs_match_their_scripts() {
    for (name, content) in raftwerk_course::story::generate() {
        files::check(name, &content);
    }
}

#[test]
fn each_attack_breaks_its_design_and_waiting_does_not() {
    let mut parts = Vec::new();
    for Chapter { id, part, activity, .. } in story("en").chapters {
        let Activity::Attack { challenge, solution } = activity else { continue };
        for &seed in &challenge.seeds {
            let (session, outcome) = challenge.solve(seed).unwrap();
            assert!(outcome == Outcome::Solved && solution.flaw.unwrap().holds(&session), "{id}");
            assert_eq!(challenge.play_to_end(&mut challenge.start(0, seed).unwrap()), Outcome::OutOfTime, "{id}");
        }
        parts.push(part);
    }
    assert_eq!(parts, Vec::from_iter(0..10));
}

#[test]
fn one_repair_stops_each_attack_and_the_other_two_fail() {
    let mut places = [0; 3];
    for Chapter { id, clip, activity, .. } in story("en").chapters {
        let Activity::Repair { trials, .. } = activity else { continue };
        assert_eq!((trials.len(), trials.iter().filter(|it| it.flaw.is_some()).count()), (3, 2), "{id}");
        for (index, trial) in trials.iter().enumerate() {
            if let Some(flaw) = trial.flaw {
                assert!(flaw.holds(&end(trial)), "{id} {index}");
            } else {
                assert!(!Flaw::UNSAFE.into_iter().chain(clip.flaw).any(|flaw| ever_holds(flaw, trial)), "{id}");
                places[index] += 1;
            }
        }
    }
    assert_eq!(places, [3, 3, 3]);
}

#[test]
fn the_last_design_is_raft_and_survives_every_earlier_attack() {
    let chapter = story("en").chapters.into_iter().find(|it| matches!(it.activity, Activity::Rematch(_))).unwrap();
    for trial in chapter.trials() {
        let session = end(trial);
        assert!(
            matches!(&session.base().protocol, raftwerk::raft::ProtocolSettings::Classic(it) if it.options.is_empty())
        );
        assert!(session.sim().violations().is_empty() && !Flaw::UNSAFE.into_iter().any(|it| ever_holds(it, trial)));
    }
}

fn describe(session: &Session) -> String {
    let sim = session.sim();
    let node = |id| {
        let role =
            sim.replica(id).map_or("Down".to_owned(), |it| format!("{:?} t{}", it.status().role, it.status().epoch));
        format!("{role} {:?}", values_in_log(sim, id).collect::<Vec<_>>())
    };
    let writes: Vec<_> =
        receipts(session).iter().map(|it| format!("{:?} {} {:?}", it.bid.bidder, it.bid.value, it.status)).collect();
    format!("{} | {}", sim.ids().map(node).collect::<Vec<_>>().join(", "), writes.join(", "))
}

/// `story.txt` has the facts on which the text relies, and is edited together with it.
#[test]
fn every_run_ends_with_the_roles_logs_and_answers_that_its_text_names() {
    let lines = |chapter: &Chapter| -> Vec<String> {
        let first = if let Activity::Attack { solution, .. } = &chapter.activity { solution } else { &chapter.clip };
        let clips = std::iter::once(first).chain(chapter.trials()).enumerate();
        let own = clips.skip(usize::from(!chapter.trials().is_empty()));
        own.map(|(number, clip)| format!("{} {number}: {}", chapter.id, describe(&end(clip))).trim_end().to_owned())
            .collect()
    };
    let found = story("en").chapters.iter().flat_map(lines).collect::<Vec<_>>().join("\n");
    assert!(found == files::read("tests/app/lessons/story.txt").trim_end(), "the runs now end like this:\n{found}");
}

/// A random action of the kinds that the story offers.
fn random_command(session: &Session, draw: u64) -> Command {
    let sim = session.sim();
    let replica = ReplicaId(u8::try_from(draw / 8 % u64::from(sim.replicas())).unwrap());
    let mut groups = raftwerk::sim::Groups::default();
    groups.put(replica, 1);
    match (draw % 8, sim.replica(replica).map(|it| it.status().role)) {
        (_, None) => Command::Restart { replica, is_wiped: false },
        (0, _) => Command::Crash { replica, keep_unflushed: false },
        (1 | 2, _) => Command::Partition { groups },
        (3, _) => Command::Heal,
        (_, Some(RoleKind::Leader)) => {
            Command::Append { replica, key: 0, value: receipts(session).len() as u64 + 1, count: 1 }
        }
        _ => Command::SetTimeout { replica, after_us: 0 },
    }
}

#[test]
fn in_random_attacks_a_write_is_saved_exactly_if_a_leader_has_applied_it_and_only_raft_stays_safe() {
    let mut broken = BTreeSet::new();
    for Chapter { id, activity, .. } in story("en").chapters {
        let Activity::Attack { challenge, .. } = activity else { continue };
        for seed in 0..40_u64 {
            let (mut session, mut state, mut applied) = (challenge.start(0, seed).unwrap(), seed, BTreeSet::new());
            for turn in 0..300 {
                let sim = session.sim();
                let running = sim.ids().filter_map(|node| Some((node, sim.replica(node)?)));
                for (node, replica) in running.filter(|(_, it)| it.status().role == RoleKind::Leader) {
                    applied.extend(values_in_log(sim, node).take(replica.listener().next_offset().try_into().unwrap()));
                }
                let saved = receipts(&session)
                    .into_iter()
                    .filter(|it| !matches!(it.status, Status::Waiting | Status::Unanswered));
                assert_eq!(saved.map(|it| it.bid.value).collect::<BTreeSet<_>>(), applied, "{id} {seed}");
                if Flaw::UNSAFE.iter().any(|flaw| flaw.holds(&session)) {
                    // The engine does not check a leader against entries that are committed after its election.
                    assert!(!sim.violations().is_empty() || Flaw::Erased.holds(&session), "{id} {seed}");
                    broken.insert(id.clone());
                    break;
                }
                state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
                if turn % 10 > 0 || session.act(random_command(&session, state >> 33)).is_err() {
                    session.step();
                }
            }
        }
    }
    assert!(broken.len() >= 5 && !broken.contains("limits"), "{broken:?}");
}

#[test]
fn a_translation_has_the_same_parts_and_every_rule_links_to_a_chapter() {
    let shape = |story: &Story| -> Vec<_> {
        let chapters = story.text.chapters.values();
        chapters
            .map(|it| {
                let lists = [&it.says, &it.shows, &it.hints, &it.failures, &it.choices, &it.retest.failures];
                let texts = [&it.asks, &it.retest.asks, &it.retest.then];
                (lists.map(Vec::len), texts.map(String::is_empty), it.rule.is_some())
            })
            .collect()
    };
    for story_in in raftwerk::internal::text::LANGUAGES.iter().map(|language| story(language.code)) {
        assert_eq!(shape(&story_in), shape(&story("en")));
        let mut rules = story_in.text.figure.iter().flat_map(|it| &it.rules);
        assert!(rules.all(|rule| story_in.chapters.iter().any(|it| it.id == rule.chapter)));
    }
}

/// Each clip that is told in beats, with their sentences.
fn told_clips(story: &Story) -> Vec<(&str, &Clip, &[String])> {
    let mut all = Vec::new();
    for chapter in &story.chapters {
        let (id, text) = (chapter.id.as_str(), story.text_of(chapter));
        all.push((id, &chapter.clip, &text.says[..]));
        if let Activity::Attack { solution, .. } = &chapter.activity {
            all.push((id, solution, &text.shows));
        }
        all.extend(chapter.trials().iter().zip(&text.trials).map(|(clip, text)| (id, clip, &text.shows[..])));
    }
    all
}

#[test]
fn each_beat_has_one_or_two_sentences_of_at_most_25_words_and_marks_what_it_highlights() {
    for language in raftwerk::internal::text::LANGUAGES {
        for (id, clip, texts) in [story(language.code), tour(language.code)].iter().flat_map(told_clips) {
            assert_eq!(clip.beats.len(), texts.len(), "{id}");
            for (beat, text) in clip.beats.iter().zip(texts) {
                assert!(matches!(sentences(&format!("{text} {text}")).len(), 2 | 4), "{text}");
                assert!(text.split_whitespace().count() <= 25, "{text}");
                let has_marks = !beat.nodes.is_empty() || beat.client.is_some() || beat.is_decision;
                assert!(matches!((text.matches('*').count(), has_marks), (0, _) | (2, true)), "{text}");
            }
        }
    }
}

/// The phrases that introduce a term without the word "called".
const DEFINITIONS: &[&str] = &[
    "The dashed line is a partition",
    "A majority is more than half of the servers",
    "taking over needs two votes",
    "A server that times out becomes a candidate",
    "The servers are nodes",
    "the backups are followers, and the primary they elect is the leader",
    "steps down and becomes a follower",
    "The entry is now committed",
    "has the later term is more up-to-date",
    "RequestVote asks for a vote, and AppendEntries carries",
    "commitIndex marks",
    "虚线是网络分区",
    "接管需要两张选票",
    "超时的服务器成为候选人",
    "退位，也就是",
    "这时称该条目已提交",
    "节点只投给日志至少和自己一样新",
    "RequestVote 请求投票，AppendEntries 携带",
    "commitIndex 标记",
];

/// The text as a student reads it who tries every wrong repair first, or none.
fn reading_order(story: &Story, errs: bool) -> Vec<String> {
    let mut texts = Vec::new();
    for chapter in &story.chapters {
        let text = story.text_of(chapter);
        let choices = text.choices.iter().chain(text.trials.iter().map(|it| &it.choice));
        texts.extend(text.says.iter().chain([&text.asks]).chain(choices));
        texts.extend(text.hints.iter().chain(&text.failures).filter(|_| errs));
        let (wrong, sound): (Vec<_>, Vec<_>) =
            chapter.trials().iter().zip(&text.trials).partition(|(clip, _)| clip.flaw.is_some());
        texts.extend(wrong.into_iter().filter(|_| errs).chain(sound).flat_map(|(_, it)| &it.shows));
        texts.extend(text.shows.iter().chain(&text.rule));
        texts.extend([&text.retest.asks, &text.retest.then].into_iter().chain(&text.retest.failures).filter(|_| errs));
    }
    texts.extend(story.text.figure.iter().flat_map(|it| &it.rules).map(|rule| &rule.text));
    texts.into_iter().map(|text| text.replace('*', "")).collect()
}

#[test]
fn no_term_is_used_before_it_is_introduced() {
    for (code, errs) in raftwerk::internal::text::LANGUAGES.iter().flat_map(|it| [(it.code, false), (it.code, true)]) {
        let errors = super::glossary::used_too_early(code, &reading_order(&story(code), errs), DEFINITIONS);
        assert!(errors.is_empty(), "{errors:#?}");
    }
}

#[test]
fn at_every_beat_a_saved_bid_has_as_many_copies_as_its_design_demands() {
    let mut checked = 0;
    for (id, clip, _) in [story("en"), tour("en")].iter().flat_map(told_clips) {
        for session in clip.beats.iter().map(|beat| clip.at(beat.position).unwrap()) {
            let (sim, protocol) = (session.sim(), &session.base().protocol);
            let needed = protocol.committers(protocol.voters(sim.replicas())).majority();
            for receipt in receipts(&session).into_iter().filter(|receipt| receipt.status == Status::Saved) {
                let copies = sim.ids().filter(|&node| values_in_log(sim, node).any(|value| value == receipt.bid.value));
                assert!(copies.count() >= needed as usize, "{id}: {}", describe(&session));
                checked += 1;
            }
        }
    }
    assert!(checked > 100);
}

#[test]
fn the_tour_explains_each_term_where_it_first_uses_it() {
    let definitions = [
        "They start as followers, waiting for a leader",
        "becomes a candidate and starts an election",
        "Raft divides time into terms",
        "Node 1 votes for itself",
        "a majority: two votes out of three",
        "adds an entry to its ordered list of bids",
        "the leader’s new entry, so it is committed",
        "whose log is less up-to-date than its own",
        "起初都是跟随者，等待领导者",
        "最先超时，成为候选人",
        "把时间分成一个个任期",
        "投票给自己",
        "两个就构成多数派",
        "多数节点上，于是提交成功",
    ];
    for code in raftwerk::internal::text::LANGUAGES.iter().map(|language| language.code) {
        let errors = super::glossary::used_too_early(code, &reading_order(&tour(code), false), &definitions);
        assert!(errors.is_empty(), "{errors:#?}");
    }
}
