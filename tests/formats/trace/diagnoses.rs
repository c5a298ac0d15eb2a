//! The hints and the responsible code for the usual bugs of the lab.

use crate::trace::script::{Fate, OK, REJECTED, Script};
use raftwerk::internal::report::{Finding, SectionReport};

fn hints(report: &SectionReport) -> Vec<(&str, &str)> {
    assert_eq!(report.faults, []);
    report.hints.iter().map(|hint| (hint.code, hint.node.as_str())).collect()
}

fn cited(finding: &Finding) -> Vec<u32> {
    finding.evidence.iter().map(|at| at.line).collect()
}

#[test]
fn votes_without_a_result_leave_the_majority_unchecked() {
    let mut script = Script::led(&[1]);
    for line in script.lines.iter_mut().filter(|line| line.contains("vote_answer")) {
        *line = line.replace(",\"ok\":true", "");
    }
    let report = script.passed();
    let unchecked: Vec<_> = report.unchecked.iter().map(|it| it.code).collect();
    assert_eq!(
        (report.violations, unchecked),
        (0, vec!["majority", "one_vote", "up_to_date", "apply", "follower_commit"])
    );
}

#[test]
fn rejected_heartbeats_are_a_hint_unless_others_are_accepted() {
    let mut script = Script::led(&[1]);
    for _ in 0..30 {
        script.wait(100);
        script.append([0, 1], 1, (1, 1), &[], 0, REJECTED);
    }
    assert_eq!(hints(&script.passed()), [("rejected_heartbeats", "1")]);
    script.append([0, 2], 1, (1, 1), &[], 0, OK);
    assert_eq!(script.passed().faults[0].code, "lost_entries");
}

#[test]
fn a_follower_may_remove_a_conflict_reject_and_accept_the_retry() {
    let mut script = Script::led(&[1]);
    script.append([0, 1], 1, (1, 1), &[1], 0, Fate::Handled(true));
    script.event(0, "stop", "");
    script.event(0, "start", "");
    script.vote([2, 0], 2, (1, 1), OK);
    script.append([2, 1], 2, (1, 1), &[], 0, OK);
    script.append([2, 1], 2, (1, 1), &[2], 0, REJECTED);
    script.append([2, 1], 2, (1, 1), &[2], 0, OK);
    assert_eq!(hints(&script.passed()), [("rejected_conflict", "1")]);
}

#[test]
fn leaders_that_wait_for_an_unreachable_peer_are_named() {
    let run = |sends_heartbeats: bool| {
        let mut script = Script::new();
        for (term, [leader, follower]) in (1..).zip([[0, 1], [1, 0], [0, 1], [1, 0]]) {
            script.vote([leader, follower], term, (0, 0), OK);
            script.append([leader, follower], term, (0, 0), &[], 0, OK);
            script.append([leader, 2], term, (0, 0), &[], 0, Fate::Cut);
            script.wait(500);
            if sends_heartbeats {
                script.append([leader, follower], term, (0, 0), &[], 0, Fate::Cut);
            }
        }
        script.failed()
    };
    let report = run(false);
    assert_eq!((hints(&report), report.hints[0].count), (vec![("silent_leader", "0")], Some(3)));
    assert!(report.hints[0].advice.contains("unreachable peer"));
    assert_eq!(hints(&run(true)), []);
}

#[test]
fn a_commit_index_that_does_not_follow_a_majority_is_named() {
    let run = |commit| {
        let mut script = Script::led(&[1]);
        for _ in 0..15 {
            script.wait(100);
            script.append([0, 1], 1, (1, 1), &[], commit, OK);
        }
        script
    };
    assert_eq!(hints(&run(0).failed()), [("commit_stalls", "0")]);
    assert_eq!((hints(&run(1).failed()), hints(&run(0).passed())), (vec![], vec![]));
}

#[test]
fn elections_without_a_leader_say_whether_the_votes_were_granted() {
    for (fate, advice) in [(OK, "sends heartbeats"), (REJECTED, "votedFor")] {
        let mut script = Script::new();
        for (term, candidate) in (1..).zip([0, 1, 2, 0, 1, 2]) {
            script.wait(500);
            script.vote([candidate, (candidate + 1) % 3], term, (0, 0), fate);
        }
        let report = script.failed();
        let expected = [("no_leader", "2")].into_iter().chain((fate == REJECTED).then_some(("strict_voter", "0")));
        assert_eq!((hints(&report), report.hints[0].terms), (expected.collect(), Some(6)));
        assert!(report.hints[0].advice.contains(advice), "{}", report.hints[0].advice);
    }
}

#[test]
fn a_handler_that_never_returns_is_named() {
    let mut script = Script::led(&[]);
    script.append([0, 2], 1, (0, 0), &[], 0, Fate::Blocked);
    script.wait(3_000);
    script.append([0, 1], 1, (0, 0), &[], 0, OK);
    assert_eq!(hints(&script.failed()), [("blocked_handler", "2")]);
}

#[test]
fn a_vote_after_a_shorter_append_names_both_handlers() {
    let run = |is_shortened: bool| {
        let mut script = Script::led(&[1]);
        script.append([0, 1], 1, (0, 0), &[1, 1], 0, OK);
        if is_shortened {
            script.append([0, 1], 1, (0, 0), &[1], 0, OK);
        }
        script.vote([2, 1], 2, (1, 1), OK);
        script.failed().faults.remove(0)
    };
    let (truncated, plain) = (run(true), run(false));
    assert_eq!((truncated.code, cited(&truncated)), ("vote_for_older_log", vec![19, 22, 23, 26, 27]));
    assert!(truncated.handler.starts_with("The AppendEntries handler") && truncated.handler.contains("RequestVote"));
    assert!(!plain.handler.contains("AppendEntries"));
}

#[test]
fn a_late_grant_is_cited() {
    let mut script = Script::new();
    let late = script.vote([0, 1], 1, (0, 0), Fate::Handled(true));
    script.vote([0, 1], 2, (0, 0), Fate::Handled(true));
    script.deliver(late, true);
    script.append([0, 2], 2, (0, 0), &[], 0, OK);
    let finding = script.failed().faults.remove(0);
    assert_eq!((finding.code, cited(&finding)), ("no_majority", vec![8, 11, 12]));
    assert!(finding.handler.contains("earlier terms") && finding.evidence_text[1].ends_with("term=1"));
}

#[test]
fn a_deposed_leader_is_blamed_whichever_leader_sends_first() {
    for senders in [[1, 0], [0, 1]] {
        let mut script = Script::led(&[]);
        script.vote([1, 0], 2, (0, 0), OK);
        for sender in senders {
            script.append([sender, 2], 2, (0, 0), &[], 0, OK);
        }
        let faults = script.failed().faults;
        assert_eq!(faults.len(), 2);
        for finding in faults {
            assert!(finding.text.contains("never campaigned") && cited(&finding).contains(&18), "{finding:?}");
            assert!(finding.handler.starts_with("The code that sends AppendEntries"));
        }
    }
}

#[test]
fn a_commit_index_from_before_the_election_names_the_followers_handler() {
    let mut script = Script::led(&[1]);
    script.vote([2, 1], 2, (1, 1), OK);
    script.append([2, 1], 2, (1, 1), &[], 1, OK);
    let finding = script.failed().faults.remove(0);
    assert_eq!((finding.code, cited(&finding)), ("commit_without_majority", vec![14, 15, 21]));
    assert!(finding.handler.contains("where a follower sets commitIndex"));
}

#[test]
fn an_unset_last_entry_names_the_fields_unless_the_log_was_truncated() {
    let run = |is_shortened: bool| {
        let mut script = Script::led(&[1]);
        if is_shortened {
            script.append([0, 1], 1, (0, 0), &[], 0, OK);
        }
        script.vote([1, 2], 2, (0, 0), REJECTED);
        script.failed().faults.remove(0).handler
    };
    assert!(run(false).contains("lastLogIndex"));
    assert_eq!(run(true), "The AppendEntries handler");
}

#[test]
fn a_cited_vote_shows_the_term_of_its_request() {
    let mut script = Script::new();
    script.vote([0, 1], 2, (0, 0), OK);
    script.vote([2, 1], 2, (0, 0), OK);
    for line in script.lines.iter_mut().filter(|line| line.contains("vote_answer")) {
        *line = line.replace("\"term\":2", "\"term\":1");
    }
    let cited = script.failed().faults.remove(0).evidence_text;
    assert_eq!(cited, ["Node 1 votes for node 0. term=2", "Node 1 votes for node 2. term=2"]);
}

/// The report of a script whose replies leave the term at zero, or else do not print it.
fn without_reply_terms(script: &Script, is_printed: bool) -> SectionReport {
    let mut script = script.clone();
    for line in script.lines.iter_mut().filter(|line| line.contains("_answer")) {
        let (start, end) = (line.find("\"term\"").expect("a term"), line.find("\"ok\"").expect("a result"));
        line.replace_range(start..end, if is_printed { "\"term\":0," } else { "" });
    }
    script.passed()
}

#[test]
fn a_rejection_without_a_term_shows_lost_entries_if_the_node_had_no_higher_term() {
    fn reject(script: &mut Script) {
        script.append([0, 1], 1, (1, 2), &[1], 0, REJECTED);
    }
    let endings: [fn(&mut Script); 3] = [
        reject,
        |script| {
            script.event(1, "stop", "");
            script.event(1, "start", "");
            reject(script);
            script.append([0, 1], 1, (0, 0), &[1, 1, 1], 0, OK);
            script.vote([1, 2], 2, (1, 3), OK);
        },
        |script| {
            script.vote([2, 0], 2, (1, 2), OK);
            (0..2).for_each(|_| script.append([2, 1], 2, (1, 2), &[2], 0, REJECTED));
        },
    ];
    for (number, ending) in endings.into_iter().enumerate() {
        let mut script = Script::led(&[1, 1]);
        ending(&mut script);
        let expected = script.passed().faults;
        assert_eq!(expected.iter().map(|it| it.code).collect::<Vec<_>>(), ["lost_entries"], "ending {number}");
        for is_printed in [true, false] {
            let found = without_reply_terms(&script, is_printed).faults;
            assert_eq!(found.iter().map(cited).collect::<Vec<_>>(), [cited(&expected[0])], "ending {number}");
        }
    }
}

#[test]
fn a_rejection_without_a_term_that_may_be_stale_names_the_unset_field() {
    let mut campaigning = Script::led(&[1]);
    campaigning.append([0, 1], 1, (1, 1), &[1], 0, REJECTED);
    campaigning.vote([1, 2], 2, (1, 1), OK);
    let mut informed = Script::led(&[1]);
    informed.vote([2, 1], 2, (1, 1), REJECTED);
    informed.append([0, 1], 1, (1, 1), &[1], 0, REJECTED);
    // The reply to its earlier vote request may have had the term of node 2.
    let mut answered = Script::new();
    let call = answered.vote([1, 2], 1, (0, 0), Fate::Handled(false));
    answered.vote([0, 2], 2, (0, 0), OK);
    answered.append([0, 1], 2, (0, 0), &[2], 0, OK);
    answered.vote([2, 0], 3, (0, 0), Fate::Cut);
    answered.deliver(call, false);
    answered.append([0, 1], 2, (2, 1), &[2], 0, REJECTED);
    for script in [campaigning, informed, answered] {
        assert_eq!(hints(&without_reply_terms(&script, true)), [("unset_term", "1")]);
    }
}
