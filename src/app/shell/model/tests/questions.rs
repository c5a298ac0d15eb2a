//! The question in a link, and the end of its answer.

use super::tab::{BrowserTab, Random};
use crate::app::common::view::milestone::{Campaign, Milestone};
use crate::app::panels::share::model::targets::ENDING_FIELD;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::stage::narration::model::narrate;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::course::LessonMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::{Overlay, QuestionDraft, ViewMsg};
use crate::raft::{Family, ReplicaId, RoleKind};
use crate::scenario::Run;
use crate::seeds::seeds;
use crate::session::Session;
use crate::sim::{Command, Sim};

/// From version 1.5: nodes 1 and 3 have timed out, and the link asks who wins.
const TWO_CANDIDATES: &str = "#1.AAEDAQQA3AsBuBcC6AcPAAAFBwMFAgABAgAAAgMBAAABAwMAAAEAAAACNT4HAQUgV2hpY2ggbm9kZSB3aW5zIHRlcm0gMSwgYW5kIHdoeT8ACAUAs4oFAbn-u9IKHnLoKA";
const SEE_WHAT_HAPPENS: Effect = Effect::Lesson(LessonMsg::Answer(None));

fn position(tab: &BrowserTab) -> u64 {
    tab.page().session().unwrap().position()
}

fn headline(tab: &BrowserTab) -> String {
    narrate(tab.page().context()).unwrap().headline.plain(&[])
}

fn ask(tab: &mut BrowserTab) {
    tab.send(Effect::Show(Overlay::Share));
    tab.send(Effect::Look(ViewMsg::Ask(QuestionDraft { text: "What happens?".into(), ..QuestionDraft::default() })));
}

#[test]
fn a_released_question_stops_at_the_win_and_can_be_asked_again_or_continued() {
    let mut tab = BrowserTab::open(TWO_CANDIDATES);
    let (question, mut plain) = (tab.moment(), tab.page().session().unwrap().clone());
    while plain.leader().is_none() && plain.step() {}
    for _ in 0..2 {
        tab.play(SEE_WHAT_HAPPENS);
        assert_eq!(tab.page().session().unwrap().digests(), plain.digests());
        assert_eq!(headline(&tab), format!("Node {} won term 1.", plain.leader().unwrap().0));
        for link in [tab.address(), &tab.shared()] {
            assert!(BrowserTab::open(link).page().context().is_at_ending(), "{link}");
        }
        tab.send(Effect::BackToQuestion);
        assert!(tab.page().context().question().is_some());
        assert_eq!(tab.moment(), question);
    }
    tab.send(SEE_WHAT_HAPPENS);
    tab.send(Effect::Time(TimeMsg::PlayPause));
    tab.play(Effect::Time(TimeMsg::PlayPause));
    assert!(tab.page().context().is_at_ending());
    tab.send(Effect::Time(TimeMsg::PlayPause));
    assert!(tab.page().time.is_playing());
}

#[test]
fn a_host_still_plays_past_the_answer() {
    let mut tab = BrowserTab::open(&format!("?embed{TWO_CANDIDATES}"));
    tab.send(PageMsg::Host(r#"[1, "\"play\""]"#.to_owned()));
    assert!(tab.page().time.is_playing());
}

#[test]
fn the_answer_stops_where_the_senders_run_ended_or_where_the_sender_chose() {
    let mut sender = BrowserTab::sandbox();
    for _ in 0..30 {
        sender.send(Effect::Time(TimeMsg::Step { is_event: true }));
    }
    sender.send(Effect::Time(TimeMsg::GoToStep(2)));
    ask(&mut sender);
    let offered = sender.page().sharing().unwrap();
    assert!(offered.endings.len() > 1);
    assert_eq!(offered.endings[offered.ending].position, 30);
    for ending in offered.endings {
        sender.send(PageMsg::Field(ENDING_FIELD.into(), ending.position.to_string()));
        let mut recipient = BrowserTab::open(&sender.shared());
        recipient.follow("?lesson=timing");
        recipient.go(Place::Sandbox);
        recipient.reload();
        recipient.play(SEE_WHAT_HAPPENS);
        assert_eq!(position(&recipient), ending.position);
        assert!(ending.text.ends_with(&headline(&recipient)), "{}", ending.text);
    }
}

#[test]
fn a_question_about_an_idle_cluster_or_between_two_tasks_also_ends() {
    for (family, seek) in [(Family::PAPER, 200), (Family::KAFKA, 3)] {
        let mut session = Session::from_run(Run::of(family).into_new_run()).unwrap();
        session.seek(seek);
        session.step_task();
        let mut sender = BrowserTab::open(&format!("#{}", session.run().to_link()));
        ask(&mut sender);
        let mut recipient = BrowserTab::open(&sender.shared());
        assert!(recipient.page().context().question().is_some());
        recipient.play(SEE_WHAT_HAPPENS);
        assert!(recipient.page().context().is_at_ending() && position(&recipient) > seek);
    }
}

fn leaders(sim: &Sim) -> Vec<(ReplicaId, u32)> {
    let running = sim.ids().filter(|&id| sim.replica(id).is_some()).map(|id| (id, sim.status(id).unwrap()));
    running.filter(|(_, status)| status.role == RoleKind::Leader).map(|(id, status)| (id, status.epoch)).collect()
}

/// A run in which several nodes time out together, some with an outdated log.
fn contested_run(seed: u64) -> Session {
    let random = &mut Random::new(seed);
    let mut session = Session::from_run(Run::of(random.pick(&Family::ALL)).at_start(seed).into_new_run()).unwrap();
    for _ in 0..12 {
        let replica = ReplicaId(random.pick(&[0, 1, 2, 3, 4]));
        let timeout = session.sim().campaign(replica).map(|event| Command::RunNow { event });
        let write = session.leader().map(|(replica, _)| Command::Append { replica, key: 0, value: seed, count: 1 });
        let (crash, restart) =
            (Command::Crash { replica, keep_unflushed: false }, Command::Restart { replica, is_wiped: false });
        if let Some(command) = random.pick(&[timeout, timeout, timeout, write, Some(crash), Some(restart)]) {
            // Some are impossible at this moment.
            _ = session.act(command);
        }
        session.seek(session.position() + random.pick(&[0, 0, 4, 40]));
    }
    session.seek(session.position() + 400);
    session
}

#[test]
fn every_win_and_commit_is_a_milestone_and_a_defeated_node_never_leads_that_term() {
    let mut defeats = 0;
    for seed in seeds(200) {
        let mut session = contested_run(seed);
        let (end, mut lost, mut all_leaders) = (session.position(), Vec::new(), Vec::new());
        session.seek(0);
        while session.position() < end {
            let (before, committed) = (leaders(session.sim()), session.sim().committed_log().end_offset());
            session.step();
            let winner = leaders(session.sim()).into_iter().find(|leader| !before.contains(leader));
            all_leaders.extend(winner);
            match (Milestone::last(&session), winner) {
                (found, Some((node, term))) => assert_eq!(found, Some(Milestone::Win { node, term }), "seed {seed}"),
                (Some(Milestone::Defeat(Campaign { node, term, is_pre_vote: false })), _) => lost.push((node, term)),
                (found, None) => assert_eq!(
                    found == Some(Milestone::Commit),
                    session.sim().committed_log().end_offset() > committed,
                    "seed {seed}: {found:?}"
                ),
            }
        }
        assert!(lost.iter().all(|defeat| !all_leaders.contains(defeat)), "seed {seed}");
        defeats += lost.len();
    }
    assert!(defeats > 0);
}
