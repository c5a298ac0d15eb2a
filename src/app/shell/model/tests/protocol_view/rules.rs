use crate::app::common::view::replay::Transition;
use crate::app::panels::rules::view::applied_rules;
use crate::app::shell::model::tests::protocol_view::runs::{cluster, deliver, random_schedules, time_out};
use crate::app::stage::cluster::view::scene::scene;
use crate::app::stage::playback::model::player::{PlaybackMsg, PlaybackState};
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, ProtocolSettings, Traffic, Verdict};
use crate::seeds::is_quick;
use crate::session::Session;
use crate::sim::TraceEventKind;

pub fn all_rules(family: Family) -> impl Iterator<Item = &'static ProtocolRule> {
    family.rulebook().iter().flat_map(|(_, rules)| rules.iter().copied())
}

fn applied(session: &Session) -> Vec<String> {
    let rules = applied_rules(session, &Transition::last(session).unwrap().checks);
    rules.iter().map(|it| format!("{} {:?}: {}", it.rule.id, it.passed, it.values.join("; "))).collect()
}

#[test]
fn a_vote_lists_its_checks_in_order_with_their_values() {
    let mut session = cluster(Family::Classic, 4);
    time_out(&mut session, 1);
    time_out(&mut session, 3);
    deliver(&mut session, 3, 2);
    assert_eq!(
        applied(&session),
        [
            "raft-higher-term None: term 1 > currentTerm 0",
            "raft-current-term Some(true): term 1 = currentTerm 1",
            "raft-one-vote Some(true): votedFor none, candidateId 3",
            "raft-up-to-date Some(true): lastLogTerm 0 = own 0, lastLogIndex 0 = own 0",
            "raft-grant-vote None: votedFor 3",
        ]
    );
    deliver(&mut session, 1, 2);
    assert_eq!(
        applied(&session),
        [
            "raft-current-term Some(true): term 1 = currentTerm 1",
            "raft-one-vote Some(false): votedFor 3, candidateId 1"
        ]
    );
}

#[test]
fn a_vote_is_rejected_exactly_if_a_check_fails() {
    let mut verdicts = [0, 0];
    random_schedules(|session, context| {
        for event in session.last_step() {
            if let TraceEventKind::Sent { summary, .. } = event.kind
                && summary.traffic() == Traffic::Votes
                && summary.verdict != Verdict::Request
            {
                let has_failed = Transition::last(session).unwrap().checks.iter().any(|it| it.passed == Some(false));
                assert_eq!(has_failed, summary.verdict == Verdict::Refused, "{context}: {:?}", applied(session));
                verdicts[usize::from(has_failed)] += 1;
            }
        }
    });
    assert!(is_quick() || verdicts.iter().all(|&count| count > 20), "{verdicts:?}");
}

#[test]
fn every_switch_exists() {
    for family in Family::ALL {
        for switch in all_rules(family).filter_map(|rule| rule.switch) {
            assert!(ProtocolSettings::rules(family).contains(&switch), "{switch:?}");
        }
    }
}

#[test]
fn a_breakpoint_stops_at_the_first_event_that_applies_its_rule() {
    let (mut session, mut playback) = (cluster(Family::Classic, 5), PlaybackState::default());
    let rule = all_rules(Family::Classic).find(|rule| rule.id == "raft-become-leader").unwrap();
    let drawn = scene(&session);
    playback.update(PlaybackMsg::UntilRule(rule), &mut session);
    playback.tick(16.0, &mut session, &drawn, 0);
    assert!(!playback.is_active() && session.leader().is_some());
    assert_eq!(session.before().unwrap().leader(), None);
}

#[test]
fn every_rule_has_its_wording() {
    let mut expected: Vec<_> = Family::ALL.into_iter().flat_map(all_rules).map(|it| it.id).collect();
    let lines = include_str!("../../../../../../locales/en/rules.ftl").lines();
    let mut found: Vec<_> = lines.filter_map(|line| line.strip_prefix("rule-")?.split(' ').next()).collect();
    expected.sort_unstable();
    expected.dedup();
    found.sort_unstable();
    assert_eq!(found, expected);
}
