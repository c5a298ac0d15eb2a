//! At a lost election, *Why?* opens with the loss. A voter's reason is its real one, also under the standard rules.

use super::{explained, text};
use crate::audit::incidents::incident;
use crate::common::new_run;
use crate::properties::script::{Script, id};
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report::{causes, stable_causes};
use raftwerk::raft::{Family, RoleKind};
use raftwerk::session::Session;
use raftwerk::sim::Command;

const PAUSED_VOTER: &str = "1.AAEDAQQA3AsBuBcC6AcPAAADBwIFAwABAQMAAAADFAMDAQAAAQMCAAABAAAAA7eGLwgDAAABtvGd_wIGhc_eg";
const FORGOTTEN_LEASE: &str = "1.AU2MsQkCYRSDkzxEwdN7oCCChQs4griEE4hT2ImCpZXaC4Ir2N0WFg5gp8W1Fv7v4ODC4-MFktCorvocihStrZZjNmZTjttzx2I_Ry2mcwtmBDli1c0hKgcMNJgAl1JIpoTE-IRMEZNZWMOUMeiT32Z1vB_Wi8vgczpfy84S71dBbh_lt_cHLIQ57g";
const RESTARTED_VOTER: &str = "1.AU2MMQrCUBBEZ2YRDEL8vbWlrY0XsfMYXsDW3mPY24gX0EJIZWtygBBIl50uszC8fbDLoFZaQyCZvCiGWbYF8xDt812VYKJyoLyCgllyUbKTney8KuzCLuzCjxAwAKU-PPrTeNwMzX_3-t3Oyz2un2_F7t5c6gkqTC83A";
const LOST_PRE_VOTE: &str = "1.AV2OuwkCYRCE56FgpPBXYQ-mtiCY2YpgYA92YAUGJiZmtmJmoGBwO3fJcbswy37LDEuTKxA0NW_gtBrGxUhzDaoaKhtUEZAilMIUprCscpjDHGbUAsvqvbNcS-Qhfbm5fw6__fl12a2Pt9P_8V3kr_fzuu0A1EL5hw";
const OUTDATED_CANDIDATE: &str = "1.AAEDAQQA3AsBuBcC6AcPAAAFBwIFBQcBARgBBf3YawAAnsJDAAUABAAZ3Av6AQUAGmUAAQEEAAMEAAADAAAABZ1FZs6-CC4Aree8AQGh4Oe9BQWy55lQ";

#[track_caller]
fn check(text: &str, phrases: &[&str]) {
    phrases.iter().for_each(|phrase| assert!(text.contains(phrase), "{phrase}\n{text}"));
}

fn time_out(session: &mut Session, node: u8) {
    session.act(Command::RunNow { event: session.sim().campaign(id(node)).unwrap() }).unwrap();
}

#[test]
fn a_rejected_candidate_is_traced_to_the_entry_that_it_missed() {
    check(
        &explained(OUTDATED_CANDIDATE, None),
        &[
            "Why was node 4 not elected?\nNode 4 crashes.\nNode 1 appends x = 1",
            "Node 1 rejects node 4’s vote request",
            "Node 4 cannot win term 2",
        ],
    );
}

#[test]
fn a_lost_pre_vote_gives_each_voter_its_own_reason() {
    check(
        &explained(LOST_PRE_VOTE, None),
        &[
            "Why did node 3 not win the pre-vote?",
            "Node 2 rejects node 3’s PreVote request because a leader was active",
            "Node 1 rejects the PreVote request because it is the leader.",
        ],
    );
}

#[test]
fn a_kraft_pre_vote_is_explained_after_the_node_has_given_up() {
    let mut session =
        Session::from_run(new_run(Family::ALL.into_iter().find(|&it| it != Family::Classic).unwrap(), 3, 1)).unwrap();
    assert!(session.elect(id(1)));
    session.run_ms(2_000);
    time_out(&mut session, 3);
    while session.status(3).role == RoleKind::Prospective && session.step() {}
    check(
        &text(&causes(&session, None).unwrap()),
        &["Why did node 3 not win the pre-vote?", "rejects node 3’s PreVote request"],
    );
    assert_eq!(stable_causes(&session, None).unwrap()["about"], "leader", "scripts keep their default topic");
    session.run_ms(5_000);
    assert_eq!(causes(&session, Some(Topic::Defeat)), None);
}

#[test]
fn a_split_vote_shows_the_rivals_and_the_missing_voter() {
    for family in Family::ALL {
        let mut run = new_run(family, 3, 1);
        run.links.latency_min_us = run.links.latency_max_us;
        let mut session = Session::from_run(run).unwrap();
        session.crash(3);
        (1..=2).for_each(|node| time_out(&mut session, node));
        while (1..=2).any(|node| session.status(node).role == RoleKind::Prospective) && session.step() {}
        let text = text(&causes(&session, None).unwrap());
        check(&text, &["not elected?\nNode 3 crashes.", "Node 1 is forced", "Node 2 is forced", "The vote is split"]);
    }
}

#[test]
fn a_split_vote_names_the_slow_disks_behind_it() {
    check(&text(&causes(&incident(9084).0, None).unwrap()), &["a disk sync takes 2", "The vote is split"]);
}

#[test]
fn a_paused_voter_is_called_paused() {
    check(&explained(PAUSED_VOTER, None), &["Node 3 is paused"]);
}

#[test]
fn a_restart_is_shown_where_it_is_the_reason_to_refuse_a_vote() {
    let reason = ["Node 3 restarts", "because it has just restarted"];
    check(&explained(FORGOTTEN_LEASE, None), &reason);
    check(&explained(RESTARTED_VOTER, Some(Topic::Event)), &reason);
}
