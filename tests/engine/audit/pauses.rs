//! A paused node is called paused, and a verdict that a resume overturns says that it holds only during the pause.

use super::facts::{Nodes, advice, headline, id, log, named_nodes, newest_leader, status, those};
use super::report::Report;
use super::{disks, forecasts, headlines, moments, outcomes, stalls};
use crate::outcomes::time_out;
use crate::properties::random::{Random, try_apply};
use crate::properties::script::{Script, kraft, raft};
use crate::seeds::seeds;
use crate::slow_disks::stall;
use crate::unsynced::HOUR_US;
use raftwerk::internal::explain::Question;
use raftwerk::internal::outcome::candidate_status::candidate_status;
use raftwerk::internal::report;
use raftwerk::internal::report::{describe_defeat, wording};
use raftwerk::raft::RoleKind;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim};
use regex::Regex;
use serde_json::json;
use std::sync::LazyLock;

pub fn paused(sim: &Sim) -> Nodes {
    those(sim, |node| sim.is_paused(id(node)))
}

/// Separates a final "while node 3 is paused" from a verdict.
pub fn split_condition(text: &str) -> (&str, Nodes) {
    let parts = text.rsplit_once(" while ").filter(|(_, it)| it.trim_end_matches('.').ends_with(" paused"));
    parts.map_or_else(|| (text, Nodes::new()), |(verdict, condition)| (verdict, named_nodes(condition)))
}

/// The cluster after all nodes except `kept` have resumed. `None` if there is none to resume.
pub fn resume_others(sim: &Sim, kept: &Nodes) -> Option<Sim> {
    let others = &paused(sim) - kept;
    let mut sim = (!others.is_empty()).then(|| sim.clone())?;
    assert!(others.into_iter().all(|node| try_apply(&mut sim, Command::Resume { replica: id(node) })));
    Some(sim)
}

/// Checks what a text says about the state of the nodes that it names, and about their disks.
pub fn audit_text(session: &Session, text: &str, report: &mut Report) {
    static STATE: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new("[Nn]odes? ([0-9]+(?:(?:, | and )[0-9]+)*),? (?:is|are) (paused|down|unreachable|isolated)").unwrap()
    });
    for parts in STATE.captures_iter(text) {
        if named_nodes(&parts[1]).into_iter().any(|node| session.sim().is_paused(id(node)) != (&parts[2] == "paused")) {
            report.fault(session, format!("a node is wrongly called {}", &parts[2]), || text.to_owned());
        }
    }
    for sentence in text.trim_end_matches('.').split(". ").filter(|it| it.ends_with("stalled")) {
        disks::audit_clause(session, sentence, report);
    }
}

fn pause(session: &mut Session, node: u8) {
    session.act(Command::Pause { replica: id(node) }).expect("the node is running");
}

fn node_reason(session: &Session, node: u8) -> String {
    wording::node_reason(session, id(node)).plain(&[])
}

fn answer(session: &Session, node: u8) -> String {
    wording::answer(session, Question::WhyNotElected { replica: id(node) }).plain(&[])
}

const OVERTURNED: [&str; 4] = ["an answer", "a node's reason", "the summary of the answers", "a stall"];

/// Compares the verdicts before and after a resume.
fn audit_resume(session: &Session, report: &mut Report) {
    let (sim, mut resumed) = (session.sim(), session.clone());
    for node in paused(sim) {
        resumed.act(Command::Resume { replica: id(node) }).expect("the node is paused");
    }
    let mut check = |kind: usize, text: &str, is_overturned: bool| {
        if is_overturned {
            report.reach(OVERTURNED[kind], || text.to_owned());
            if text.replace(", because", ":").split(['.', ':']).all(|clause| split_condition(clause).1.is_empty()) {
                report.fault(session, format!("a resume overturns {}", OVERTURNED[kind]), || text.to_owned());
            }
        }
    };
    let can_win = |session, node| answer(session, node).starts_with("This node can win");
    for node in those(sim, |node| status(sim, node).is_some() && !sim.is_paused(id(node))) {
        let (wins_later, reason) = (can_win(&resumed, node), node_reason(session, node));
        check(0, &answer(session, node), wins_later && !can_win(session, node));
        let is_negative = reason.contains("cannot") || reason.contains("make up only");
        check(1, &reason, is_negative && (wins_later || node_reason(&resumed, node).contains("can contact")));
    }
    let summary = wording::answer(session, Question::WhyNobodyElected).plain(&[]);
    let has_winner = !those(sim, |node| can_win(&resumed, node)).is_empty();
    check(2, summary.split('.').next().unwrap_or_default(), summary.starts_with("No node") && has_winner);
    let text = headline(session);
    check(3, &text, text.starts_with(stalls::SYMPTOMS[0]) && stalls::new_write_commits(&resumed));
}

/// The leader's last entry, if it waits for copies, names the paused voters that lack it.
fn audit_last_entry(session: &Session, report: &mut Report) -> Option<()> {
    let (sim, leader) = (session.sim(), newest_leader(session.sim())?);
    let offset = log(sim, leader).end_offset().checked_sub(1)?;
    let text = wording::entry(session, id(leader), offset)?.plain(&[]);
    audit_text(session, &text, report);
    let named: Nodes = text.split('.').filter(|it| it.ends_with("paused")).flat_map(named_nodes).collect();
    let is_awaited = |&node: &u8| sim.is_voter(id(node)) && log(sim, node).end_offset() <= offset;
    if text.contains("must be stored on") && !sim.has_lost_a_disk() && (&paused(sim) - &named).iter().any(is_awaited) {
        report.fault(session, "an entry does not say that it waits for a paused node".into(), || text);
    }
    Some(())
}

#[test]
fn verdicts_are_true_during_a_pause_and_say_if_they_depend_on_it() {
    let mut report = Report::default();
    for seed in seeds(200) {
        let mut random = Random::new(seed);
        let mut session = moments::moment(seed, &mut random);
        for replica in session.sim().ids().filter(|_| random.below(3) == 0).collect::<Vec<_>>() {
            let _ = session.act(Command::Pause { replica });
        }
        (0..random.pick(&[0, 4, 30])).for_each(|_| _ = session.step());
        if session.sim().violations().is_empty() {
            headlines::audit(&session, &super::results::Results::replayed(&session), &mut report);
        }
        audit_resume(&session, &mut report);
        audit_last_entry(&session, &mut report);
        forecasts::audit(&session, &mut random, &mut report);
        outcomes::audit(&session, &mut random, &mut report);
    }
    report.finish(OVERTURNED.into_iter().map(str::to_owned));
}

#[test]
fn two_candidates_cannot_win_while_the_deciding_voter_is_paused() {
    let mut session = raft(3, json!({}));
    pause(&mut session, 3);
    time_out(&mut session, 1);
    time_out(&mut session, 2);
    assert_eq!(headline(&session), "Nodes 1 and 2 are candidates. Each needs 2 votes in all.");
    let outcome = report::outcomes(&session, 0)["excluded"][0]["text"].to_string();
    let card = report::foregone_defeat(&session, id(1)).expect("a verdict").plain(&[]);
    for text in [answer(&session, 1), card, outcome] {
        assert!(text.contains("while node 3 is paused"), "{text}");
    }
}

/// Three nodes of each protocol, led by node 2.
fn led_clusters() -> [Session; 2] {
    let mut session = raft(3, json!({}));
    assert!(session.elect(id(2)));
    session.run_ms(1_000);
    [session, kraft(3, 3, json!({}))]
}

#[test]
fn a_write_waits_for_paused_followers_and_stalled_disks() {
    for mut session in led_clusters() {
        session.act(stall(0, HOUR_US)).unwrap();
        pause(&mut session, 3);
        session.append(2, 1);
        session.run_ms(100);
        let entry = wording::entry(&session, id(2), session.status(2).end_offset - 1).unwrap().plain(&[]);
        assert!(entry.contains("Node 3 is paused. The disk of node 1 is stalled."), "{entry}");
        pause(&mut session, 1);
        assert_eq!(node_reason(&session, 2), "This leader cannot commit a new write while nodes 1 and 3 are paused.");
        assert_eq!(
            headline(&session),
            "New writes cannot commit while nodes 1 and 3 are paused. Only 1 voter is running, and 2 are needed."
        );
        assert_eq!(advice(&session), "Resume nodes 1 and 3.");
    }
}

#[test]
fn a_follower_names_its_paused_leader() {
    for mut session in led_clusters() {
        pause(&mut session, 2);
        assert!(node_reason(&session, 1).starts_with("This node’s leader, node 2, is paused."));
        session.crash(3);
        assert_eq!(answer(&session, 1), "This node cannot get enough votes while node 2 is paused.");
    }
}

/// The leader is paused during a write, and the followers' timeouts are far off.
pub fn leader_without_successor() -> Session {
    let [mut session, _] = led_clusters();
    session.append(2, 1);
    pause(&mut session, 2);
    session.run_ms(500);
    session.act_all(&[1, 3].map(|node| Command::SetTimeout { replica: id(node), after_us: 50_000_000 })).unwrap();
    session
}

#[test]
fn a_paused_leader_is_not_called_isolated() {
    let mut session = leader_without_successor();
    session.set_playhead(session.playhead_us() + 20_000_000);
    assert_eq!(
        headline(&session),
        "Writes are not committing while node 2 is paused. No other node has taken over as the leader."
    );
    assert_eq!(advice(&session), "Resume node 2.");
}

/// Two of five nodes compete. The rival of node 1 is paused, and so is one of two voters that node 1 does not hear.
pub fn paused_rival() -> Session {
    let mut session = raft(5, json!({}));
    time_out(&mut session, 1);
    time_out(&mut session, 2);
    session.act_all(&[3, 4].map(|node| Command::SetCut { from: id(node), to: id(1), is_cut: true })).unwrap();
    session.act_all(&[2, 3].map(|node| Command::Pause { replica: id(node) })).unwrap();
    session
}

#[test]
fn a_defeat_that_outlasts_a_pause_has_no_condition() {
    let session = paused_rival();
    let reason = describe_defeat(&session, RoleKind::Candidate, id(1), &candidate_status(&session, id(1))).plain(&[]);
    assert!(reason.starts_with("Node 1 cannot win term 1:") && !reason.contains(" while "), "{reason}");
}
