//! The question in a link, and the end of its answer.

use super::faulty_runs::{ROUNDS, faulty_run};
use super::tab::{BrowserTab, Random};
use crate::app::panels::share::model::answers::{AnswerPreview, Answers};
use crate::app::panels::share::model::note::SHOWS_ANSWER_FIELD;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::stage::narration::model::caption::CaptionKind;
use crate::app::stage::narration::model::{answer_evidence, narrate};
use crate::app::stage::narration::view::answer_lines::Evidence;
use crate::app::stage::playback::model::player::{Pace, PlaybackMsg};
use crate::app::stage::run::model::effect::{Effect, NoteEdit};
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::Overlay;
use crate::explain::Campaign;
use crate::milestone::Milestone;
use crate::raft::{Family, Log, Payload, ReplicaId, RoleKind};
use crate::report::outcomes::next_leader::{NextLeaderText, NodeRow};
use crate::scenario::{ChosenEnding, Run};
use crate::seeds::{is_quick, seeds};
use crate::session::Session;
use crate::sim::{ClientOptions, Command, EventName, Groups, Sim};
use std::collections::BTreeSet;

/// From version 1.5: nodes 1 and 3 have timed out, and the link asks who wins.
const TWO_CANDIDATES: &str = "#1.AAEDAQQA3AsBuBcC6AcPAAAFBwMFAgABAgAAAgMBAAABAwMAAAEAAAACNT4HAQUgV2hpY2ggbm9kZSB3aW5zIHRlcm0gMSwgYW5kIHdoeT8ACAUAs4oFAbn-u9IKHnLoKA";
/// Raft: nodes 1 and 2 hold x = 1, the others hold x = 2, and the partition has healed.
pub(super) const RIVAL_WRITES: &str = "#1.AAEDAQQA3AsBuBcC6AcPAAAFBwMFBA0PARIE28ty-oB8ANvNQQQXAQIBAgwBAAEBDAQAAgEYAAAABDUbP10HATAVV2hpY2ggd3JpdGUgc3Vydml2ZXM_AAgwALCasAIBmpzr6gslgJ9kg";
/// The same in KRaft, where node 1 loses a pre-vote before it deletes x = 1.
const RIVAL_RECORDS: &str = "#1.AAEEAAIA3AsKAgAFBwMFBagBAQFJIQWFn5cBAADy16oCh6ZEBRcBAgECAwQBAAMMAQABAQwFAAIBGAAAAAXrxXZ3OQcBlQITRG9lcyB4ID0gMSBzdXJ2aXZlPwAIlQIA_pyGBAHglrbqBA47z6og";
pub(super) const SEE_WHAT_HAPPENS: Effect = Effect::Lesson(LessonMsg::Answer(None));

fn position(tab: &BrowserTab) -> u64 {
    tab.page().session().unwrap().position()
}

fn headline(tab: &BrowserTab) -> String {
    narrate(tab.page().context()).unwrap().headline.plain(&[])
}

fn explanation(tab: &BrowserTab) -> String {
    narrate(tab.page().context()).unwrap().brief.plain(&[])
}

/// The answer that a reader has on screen. `None` if they have none.
pub(super) fn shown_answer(tab: &BrowserTab) -> Option<AnswerPreview> {
    let (page, session) = (tab.page(), tab.page().session()?);
    let (headline, explanation, evidence) = if let Some(leaders) = page.panels.why.next_leaders() {
        let NextLeaderText { headline, rows, .. } = NextLeaderText::of(session, leaders);
        let evidence = Evidence { steps: rows.iter().map(NodeRow::line).collect(), undecided: Vec::new() };
        (headline, String::new(), evidence)
    } else if page.context().is_at_question_ending() {
        let narration = narrate(page.context())?;
        let [headline, explanation] = [narration.headline, narration.brief].map(|text| text.plain(session.names()));
        (headline, explanation, answer_evidence(page.context()))
    } else {
        return None;
    };
    Some(match page.source().caption().filter(|caption| caption.kind == CaptionKind::Answer) {
        Some(caption) => AnswerPreview { headline: caption.text, explanation, is_written: true, evidence },
        None => AnswerPreview { headline, explanation, is_written: false, evidence },
    })
}

/// What *Share* offers once the answer is unfolded.
pub(super) fn offered_answers(tab: &BrowserTab) -> Answers {
    let mut page = tab.page().clone();
    page.panels.fields.set(SHOWS_ANSWER_FIELD.into(), "true".into());
    page.sharing().unwrap().note.answers.unwrap()
}

fn selected_ending(answers: &Answers) -> ChosenEnding {
    answers.options[answers.selected_index].ending
}

pub(super) fn ask(tab: &mut BrowserTab) {
    tab.send(Effect::Show(Overlay::Share));
    tab.send(Effect::EditNote(NoteEdit::Text("What happens?".into())));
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
        assert!(BrowserTab::open(tab.address()).page().context().is_at_question_ending());
        assert!(BrowserTab::open(&tab.shared()).page().context().question().is_some());
        tab.send(Effect::BackToQuestion);
        assert!(tab.page().context().question().is_some());
        assert_eq!(tab.moment(), question);
    }
    tab.send(SEE_WHAT_HAPPENS);
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    tab.play(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(tab.page().context().is_at_question_ending());
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(tab.page().playback.is_playing());
}

#[test]
fn in_an_embed_the_controls_wait_until_the_user_continues_or_pauses_and_then_stay() {
    let mut tab = BrowserTab::open(&format!("?embed{RIVAL_WRITES}"));
    let are_withheld = |tab: &BrowserTab| tab.page().context().withholds_controls();
    assert!(are_withheld(&tab));
    tab.play(SEE_WHAT_HAPPENS);
    assert!(are_withheld(&tab));

    let answer = position(&tab);
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(!are_withheld(&tab));
    tab.send(Effect::Playback(PlaybackMsg::GoToStep(answer)));
    assert!(!are_withheld(&tab));

    tab.send(Effect::BackToQuestion);
    let question = position(&tab);
    tab.send(SEE_WHAT_HAPPENS);
    while position(&tab) == question {
        tab.send(PageMsg::Tick(50.0));
    }
    assert!(are_withheld(&tab));
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(!are_withheld(&tab));
}

#[test]
fn a_host_still_plays_past_the_answer() {
    let mut tab = BrowserTab::open(&format!("?embed{TWO_CANDIDATES}"));
    tab.send(PageMsg::HostRequest(r#"[1, "\"play\""]"#.to_owned()));
    assert!(tab.page().playback.is_playing());
}

#[test]
fn the_answer_stops_at_the_win_or_where_the_sender_chose() {
    let mut sender = BrowserTab::sandbox();
    for _ in 0..30 {
        sender.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
    }
    sender.send(Effect::Playback(PlaybackMsg::GoToStep(2)));
    ask(&mut sender);
    let offered = offered_answers(&sender);
    assert!(offered.options[offered.selected_index].text.ends_with(offered.preview.evidence.steps.last().unwrap()));
    assert!(offered.preview.headline.ends_with("won term 1."));
    let answers: Vec<_> = offered.options.iter().map(|option| option.ending).collect();
    assert_eq!(
        answers,
        [ChosenEnding::Until(2), ChosenEnding::NextLeader, selected_ending(&offered), ChosenEnding::Until(30)]
    );
    for &answer in &answers[2..] {
        sender.send(Effect::EditNote(NoteEdit::Ending(answer)));
        let mut recipient = BrowserTab::open(&sender.shared());
        recipient.follow("?lesson=timing");
        recipient.go(Place::Sandbox);
        recipient.reload();
        recipient.play(SEE_WHAT_HAPPENS);
        assert_eq!(ChosenEnding::Until(position(&recipient)), answer);
        assert_eq!(offered_answers(&sender).preview, shown_answer(&recipient).unwrap(), "{answer:?}");
    }
}

#[test]
fn a_question_about_an_idle_cluster_or_between_two_tasks_also_ends() {
    for (family, seek) in [(Family::Classic, 200), (Family::KRaft, 3)] {
        let mut session = Session::from_run(Run::of(family)).unwrap();
        session.seek(seek);
        session.step_task();
        let mut sender = BrowserTab::open(&format!("#{}", session.run().to_link()));
        ask(&mut sender);
        let mut recipient = BrowserTab::open(&sender.shared());
        assert!(recipient.page().context().question().is_some());
        recipient.play(SEE_WHAT_HAPPENS);
        assert!(recipient.page().context().is_at_question_ending() && position(&recipient) > seek);
    }
}

fn leaders(sim: &Sim) -> Vec<(ReplicaId, u32)> {
    let running = sim.ids().filter(|&id| sim.replica(id).is_some()).map(|id| (id, sim.status(id).unwrap()));
    running.filter(|(_, status)| status.role == RoleKind::Leader).map(|(id, status)| (id, status.epoch)).collect()
}

/// A run in which several nodes time out together, some with an outdated log.
fn contested_run(seed: u64) -> Session {
    let random = &mut Random::new(seed);
    let mut session = Session::from_run(Run::of(random.pick(&Family::ALL)).at_start(seed)).unwrap();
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
            let (mut wins, mut has_commit) = (Vec::new(), false);
            for milestone in session.milestones_at(session.position()) {
                match milestone {
                    Milestone::Won { node, term, .. } => wins.push((node, term)),
                    Milestone::Defeated { nodes, campaign: Campaign { term, is_pre_vote: false }, .. } => {
                        lost.extend(nodes.iter().map(|node| (node, term)));
                    }
                    Milestone::Committed { .. } => has_commit = true,
                    _ => {}
                }
            }
            assert_eq!(wins, Vec::from_iter(winner), "seed {seed}");
            assert_eq!(has_commit, session.sim().committed_log().end_offset() > committed, "seed {seed}");
        }
        assert!(lost.iter().all(|defeat| !all_leaders.contains(defeat)), "seed {seed}");
        defeats += lost.len();
    }
    assert!(defeats > 0);
}

fn has_write(log: &Log, value: u64) -> bool {
    (0..log.end_offset())
        .filter_map(|offset| log.get(offset))
        .any(|entry| entry.payload == Payload::Set { key: 0, value })
}

fn is_stored(sim: &Sim, value: u64) -> bool {
    sim.ids().filter_map(|id| sim.log(id).or_else(|| sim.disk_log(id))).any(|log| has_write(log, value))
}

#[test]
fn a_question_about_a_lost_write_ends_when_its_last_copy_is_deleted() {
    for link in [RIVAL_WRITES, RIVAL_RECORDS] {
        let mut tab = BrowserTab::open(link);
        let offered = offered_answers(&tab);
        tab.play(SEE_WHAT_HAPPENS);
        assert_eq!(headline(&tab), "x = 1 was lost.");
        assert!(explanation(&tab).starts_with("The cluster has committed"), "{}", explanation(&tab));
        let session = tab.page().session().unwrap();
        assert!(is_stored(session.before().unwrap(), 1) && !is_stored(session.sim(), 1));
        assert_eq!(selected_ending(&offered), ChosenEnding::Until(position(&tab)));
    }
}

#[test]
fn a_chosen_ending_at_a_defeat_does_not_explain_a_write() {
    let mut session = BrowserTab::open(RIVAL_RECORDS).page().session().unwrap().clone();
    let is_defeat = |milestone: &Milestone| matches!(milestone, Milestone::Defeated { .. });
    while session.step() && !session.milestones_at(session.position()).iter().any(is_defeat) {}
    let defeat = session.position();
    let mut tab = BrowserTab::open(&format!("?until={defeat}{RIVAL_RECORDS}"));
    tab.play(SEE_WHAT_HAPPENS);
    assert_eq!((position(&tab), headline(&tab).as_str()), (defeat, "Node 1 did not win its pre-vote."));
    assert!(explanation(&tab).starts_with("Node 1 "), "{}", explanation(&tab));
}

/// The tab of a recipient who has been asked about this moment, at the answer.
fn answered(session: &Session) -> BrowserTab {
    let mut sender = BrowserTab::open(&format!("#{}", session.run().to_link()));
    ask(&mut sender);
    let offered = offered_answers(&sender);
    assert_eq!(sender.page().session().unwrap().note_chapter().unwrap().ending, None);
    let mut recipient = BrowserTab::open(&sender.shared());
    recipient.send(Effect::Playback(PlaybackMsg::Pace(Pace::Fast)));
    recipient.play(SEE_WHAT_HAPPENS);
    assert_eq!(offered.preview, shown_answer(&recipient).unwrap());
    recipient
}

#[test]
fn a_write_that_is_in_no_log_yet_ends_at_its_commit() {
    for (family, has_client) in Family::ALL.into_iter().flat_map(|family| [(family, false), (family, true)]) {
        let mut session = Session::from_run(Run::of(family)).unwrap();
        assert!(session.elect(ReplicaId(0)));
        if has_client {
            session.act(Command::AddClient { options: ClientOptions::default() }).unwrap();
            session.act(Command::ClientRequest { client: 0, key: 0, value: 7 }).unwrap();
        } else {
            session.act(Command::Append { replica: ReplicaId(0), key: 0, value: 7, count: 1 }).unwrap();
        }
        for asked in [session.position(), 0] {
            session.seek(asked);
            assert_eq!(headline(&answered(&session)), "x = 7 is committed.", "{family:?} {has_client} {asked}");
        }
    }
}

#[test]
fn an_answer_reports_the_fate_that_a_write_has_in_the_rest_of_the_run() {
    let mut fates = BTreeSet::new();
    let cut_off_candidate_seed = 66;
    for seed in seeds(300).chain([cut_off_candidate_seed]) {
        let mut session = faulty_run(seed);
        let is_open = |sim: &Sim, value| is_stored(sim, value) && !has_write(sim.committed_log(), value);
        let open: Vec<u64> = (0..ROUNDS).filter(|&value| is_open(session.sim(), value)).collect();
        let tab = answered(&session);
        let (headline, explanation, end) = (headline(&tab), explanation(&tab), tab.page().session().unwrap().sim());
        let case = format!("seed {seed}: {headline} {explanation}");

        let soon_us = session.playhead_us() + 5 * session.base().protocol.longest_timeout_us();
        while session.next_due_us() <= soon_us && session.step() {}
        assert!(open.iter().all(|&value| is_open(session.sim(), value) || !is_open(end, value)), "{case}");
        let verdict = headline.rsplit(". ").next().unwrap();
        if let Some((node, _)) = verdict.split_once(" won ").or_else(|| verdict.split_once(" did not win ")) {
            let event =
                tab.page().session().unwrap().after_step(end.steps() - 1).and_then(|before| before.next_event());
            if explanation.starts_with("It timed out") {
                assert!(!matches!(event.unwrap().name, EventName::Delivery { .. }), "{case}");
            } else if explanation.starts_with("The others still") {
                let knows_leader = |id| end.status(id).is_some_and(|status| status.leader.is_some());
                assert!(verdict.ends_with("pre-vote.") && end.ids().any(knows_leader), "{case}");
            } else if explanation.starts_with("It cannot reach a majority") {
                let candidate = end.ids().find(|id| node == format!("Node {}", id.0 + 1)).unwrap();
                let is_near = |&id: &ReplicaId| end.replica(id).is_some() && !end.groups().are_apart(candidate, id);
                assert!(end.ids().filter(is_near).count() * 2 <= end.ids().count(), "{case}");
            } else {
                assert!(explanation.starts_with(node), "{case}");
            }
        }

        let Some((value, fate)) = headline.strip_prefix("x = ").and_then(|rest| rest.split_once(' ')) else { continue };
        let value = value.parse().unwrap();
        if fate == "is committed." {
            assert!(has_write(end.committed_log(), value), "{case}");
            if let Some((_, copies)) = explanation.split_once("is now in ") {
                let logs = end.ids().filter_map(|id| end.log(id).or_else(|| end.disk_log(id)));
                assert_eq!(copies, format!("{} logs.", logs.filter(|log| has_write(log, value)).count()), "{case}");
            }
        } else if fate.contains("lost") {
            assert_eq!(is_stored(end, value), fate != "was lost.", "{case}");
            assert!(["never committed", "has committed"].iter().any(|words| explanation.contains(words)), "{case}");
            session.seek(end.steps());
            _ = session.act(Command::Heal);
            session.seek(end.steps() + 1_000);
            assert!(!has_write(session.sim().committed_log(), value), "{case}");
        }
        fates.insert(fate.to_owned());
    }
    let expected = ["is committed.", "was lost.", "will be lost when the partition heals."];
    assert!(is_quick() || expected.iter().all(|&fate| fates.contains(fate)), "{fates:?}");
}

fn act(session: &mut Session, command: Command) {
    session.act(command).unwrap();
}

/// Node 1 leads, and one node is cut off.
fn with_node_cut_off(node: ReplicaId) -> Session {
    let mut session = Session::newcomer();
    assert!(session.elect(ReplicaId(0)));
    session.seek(session.position() + 30);
    let mut groups = Groups::default();
    groups.put(node, 1);
    act(&mut session, Command::Partition { groups });
    session
}

#[test]
fn an_answer_lists_the_results_that_its_headline_leaves_out() {
    let mut session = with_node_cut_off(ReplicaId(3));
    for _ in 0..2 {
        let event = session.sim().campaign(ReplicaId(3)).unwrap();
        act(&mut session, Command::RunNow { event });
    }
    act(&mut session, Command::Heal);
    let AnswerPreview { headline, evidence, .. } = shown_answer(&answered(&session)).unwrap();
    assert!(headline.ends_with(" won term 4."), "{headline}");
    assert_eq!(evidence.steps[..2], ["Node 1 stepped down: it saw term 3", "Node 4 timed out without winning term 3"]);
}

#[test]
fn an_answer_lists_a_write_that_is_still_undecided() {
    let mut session = with_node_cut_off(ReplicaId(0));
    act(&mut session, Command::Append { replica: ReplicaId(0), key: 0, value: 1, count: 1 });
    let AnswerPreview { evidence, .. } = shown_answer(&answered(&session)).unwrap();
    assert!(evidence.steps.iter().any(|line| line.ends_with("won term 2")), "{evidence:?}");
    assert_eq!(evidence.undecided.last().unwrap(), "x = 1 is on node 1, and still undecided");
}

#[test]
fn a_question_without_a_write_or_an_election_ends_at_its_most_important_result() {
    let mut session = Session::newcomer();
    assert!(session.elect(ReplicaId(0)));
    act(&mut session, Command::Crash { replica: ReplicaId(3), keep_unflushed: false });
    act(&mut session, Command::Append { replica: ReplicaId(0), key: 0, value: 1, count: 1 });
    session.seek(session.position() + 200);
    act(&mut session, Command::Restart { replica: ReplicaId(3), is_wiped: false });
    let AnswerPreview { headline, evidence, .. } = shown_answer(&answered(&session)).unwrap();
    assert_eq!(headline, "Node 4 has caught up with the leader.");
    assert_eq!(evidence.steps, ["Node 4 caught up"]);
}

/// Four nodes. Node 1 has led and has written x = 1, and nodes 1 and 2 are cut off from the others.
fn split_in_half() -> Session {
    let mut session = Session::from_run(Run::newcomer().resized(4)).unwrap();
    assert!(session.elect(ReplicaId(0)));
    session.seek(session.position() + 30);
    let mut groups = Groups::default();
    [0, 1].into_iter().for_each(|node| groups.put(ReplicaId(node), 1));
    act(&mut session, Command::Partition { groups });
    act(&mut session, Command::Append { replica: ReplicaId(0), key: 0, value: 1, count: 1 });
    session
}

#[test]
fn an_answer_runs_past_failed_elections_and_lists_the_moves_of_its_author() {
    let mut session = split_in_half();
    let (question, end_us) = (session.position(), session.playhead_us() + 9_000_000);
    while session.next_due_us() <= end_us && session.step() {}
    act(&mut session, Command::Heal);
    session.seek(question);
    let AnswerPreview { headline, evidence, .. } = shown_answer(&answered(&session)).unwrap();
    assert!(headline.contains(" won term "), "{headline}");
    assert_eq!(evidence.steps[..2], ["Several elections failed", "The network was healed"], "{evidence:?}");
    assert!(evidence.undecided.last().unwrap().starts_with("x = 1 is on nodes 1"), "{evidence:?}");
}

#[test]
fn an_answer_without_a_possible_leader_names_the_obstacle_and_the_pending_write() {
    let AnswerPreview { headline, explanation, evidence, .. } = shown_answer(&answered(&split_in_half())).unwrap();
    assert_eq!(headline, "No new leader can be elected.");
    assert_eq!(explanation, "No side of the partition can form a majority.");
    assert_eq!(evidence.undecided.last().unwrap(), "x = 1 is on nodes 1 and 2, and still undecided");
}

#[test]
fn a_failed_election_is_the_answer_if_the_leader_stays() {
    let mut session = with_node_cut_off(ReplicaId(3));
    let event = session.sim().campaign(ReplicaId(3)).unwrap();
    act(&mut session, Command::RunNow { event });
    assert_eq!(headline(&answered(&session)), "Node 4 did not win term 2.");
}

#[test]
fn the_sentence_under_a_headline_about_a_write_tells_of_no_election() {
    let mut tab = BrowserTab::open(&format!("#{}", split_in_half().run().to_link()));
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    let mut checked_count = 0;
    while tab.page().session().unwrap().sim().status(ReplicaId(2)).unwrap().epoch < 4 {
        tab.send(PageMsg::Tick(100.0));
        let session = tab.page().session().unwrap();
        if headline(&tab).starts_with("x = 1") && session.sim().status(ReplicaId(2)).unwrap().epoch > 1 {
            let sentence = explanation(&tab);
            assert!(!["vote", "election", "term"].iter().any(|word| sentence.contains(word)), "{sentence}");
            checked_count += 1;
        }
    }
    assert!(checked_count > 0);
}
