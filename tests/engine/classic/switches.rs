//! Why each rule of Raft is needed. The same events are played with the rule and without it, or with a fault and
//! without it: with the rule nothing breaks.

use raftwerk::raft::classic::{ClassicSettings, Reads, Rule};
use raftwerk::raft::{Form, ProtocolSettings, RoleKind};
use raftwerk::sim::Property;
use raftwerk_course::demos::raft::{BREAKING, Given, HINDERING, LEASES, THREE, members, settings};
use raftwerk_course::play::Play;

fn play(given: &Given, form: Form, off: Option<Rule>, events: &str) -> Play {
    let mut play = Play::of(given.servers, form, ProtocolSettings::Classic(settings(given, off)));
    play.play(events);
    play
}

const FORMS: [Form; 2] = [Form::SeparateEvents, Form::OnePoll];

/// Without the rule the property is broken; with it none is.
fn breaks(rule: Rule) {
    let (_, given, events, property) = BREAKING.iter().find(|script| script.0 == rule).expect("the rule has a script");
    for form in FORMS {
        let with = play(given, form, None, events);
        assert_eq!((with.broken(), &with.faults), (vec![], &vec![]), "with {rule:?}\n#{}", with.link());
        let without = play(given, form, Some(rule), events);
        assert!(without.broken().contains(property), "{:?} without {rule:?}\n#{}", without.broken(), without.link());
    }
}

/// What differs without the rule, where it is progress and no property.
fn hinders(rule: Rule, given: &Given, events: &str, is_well: impl Fn(&Play) -> bool) {
    for form in FORMS {
        for off in [None, Some(rule)] {
            let play = play(given, form, off, events);
            assert_eq!(play.broken(), []);
            assert_eq!(is_well(&play), off.is_none(), "without {off:?}\n#{}", play.link());
        }
    }
}

macro_rules! switches {
    ($($name:ident: $rule:ident;)*) => {
        $(#[test] fn $name() { breaks(Rule::$rule); })*
    };
}

switches! {
    raft_f01_one_vote: OneVote;
    raft_f02_vote_on_disk: VoteOnDisk;
    raft_f03_entries_on_disk: EntriesOnDisk;
    raft_f04_compare_logs: CompareLogs;
    raft_f05_count_own_term: CountOwnTerm;
    raft_f06_check_prev: CheckPrev;
    raft_f07_cut_at_conflict: CutAtConflict;
    raft_f08_refuse_old_term: RefuseOldTerm;
    raft_f09_keep_known: KeepKnown;
    raft_f10_sessions_in_snapshot: SessionsInSnapshot;
    raft_f11_config_from_log: ConfigFromLog;
    raft_f12_config_rolls_back: ConfigRollsBack;
    raft_f13_one_change: OneChange;
    raft_f14_change_after_own_entry: ChangeAfterOwnEntry;
    raft_f15_joint: Joint;
    raft_f16_both_majorities: BothMajorities;
    raft_f17_removed_does_not_count: RemovedDoesNotCount;
    raft_f18_round_for_reads: RoundForReads;
    raft_f19_own_entry_for_reads: OwnEntryForReads;
    raft_f20_lease_needs_votes: LeaseNeedsVotes;
    raft_f21_lease_and_restart: LeaseAndRestart;
    raft_f22_lease_and_terms: LeaseAndTerms;
    raft_f23_lease_and_transfer: LeaseAndTransfer;
    raft_f25_run_once: RunOnce;
}

#[test]
fn raft_f24_pre_vote_lease() {
    let (rule, given, events) = &HINDERING[0];
    hinders(*rule, given, events, |it| it.leads(1, 1));
}

#[test]
fn raft_f26_catch_up() {
    let (rule, given, events) = &HINDERING[1];
    hinders(*rule, given, events, |it| it.commit(1) == it.at(1).last_index());
}

#[test]
fn raft_f27_transfer_when_caught_up() {
    let (rule, given, events) = &HINDERING[2];
    hinders(*rule, given, events, |it| it.leads(3, 2));
}

/// A setting and what differs without it.
fn needs(setting: fn(&mut ClassicSettings, bool), events: &str, is_well: impl Fn(&mut Play) -> bool) {
    for form in FORMS {
        for is_on in [true, false] {
            let mut it = Play::new(3, form, |raft| setting(raft, is_on));
            it.play(events);
            assert_eq!(is_well(&mut it), is_on, "{is_on}\n#{}", it.link());
        }
    }
}

#[test]
fn raft_f28_pre_vote_keeps_a_leader_that_works() {
    let setting = |raft: &mut ClassicSettings, is_on| raft.rules.pre_vote = is_on;
    needs(setting, "T1 * cut3 T3 T3 T3 heal H1 *", |it| it.leads(1, 1));
}

#[test]
fn raft_f29_check_quorum_keeps_a_removed_server_off() {
    let setting = |raft: &mut ClassicSettings, is_on| raft.rules.check_quorum = is_on;
    needs(setting, "T1 * rm3@1 *12 H1 *12 T3 *", |it| it.leads(1, 1));
}

#[test]
fn raft_f30_check_quorum_ends_a_leader_without_a_majority() {
    let setting = |raft: &mut ClassicSettings, is_on| raft.rules.check_quorum = is_on;
    needs(setting, "T1 * cut1 P1 +1000 +1000", |it| it.role(1).0 == RoleKind::Follower);
}

#[test]
fn raft_f31_a_no_op_commits_older_entries() {
    let setting = |raft: &mut ClassicSettings, is_on| raft.rules.no_op = is_on;
    needs(setting, "T1 * P1 * K1 T2 *23", |it| it.commit(2) == it.at(2).last_index());
}

#[test]
fn raft_f32_equal_timeouts_elect_nobody() {
    for form in FORMS {
        let mut it = Play::new(3, form, |_| ());
        it.play("T1 T2 T3 * T1 T2 T3 * T1 T2 T3 *");
        assert_eq!((it.leaders(), it.role(1).1), (vec![], 3));
    }
}

#[test]
fn raft_f33_a_slow_clock_breaks_leases() {
    for (slow, broken) in [("", vec![]), ("clock1x50 ", vec![Property::LinearizableReads])] {
        for form in FORMS {
            let it = play(&LEASES, form, None, &format!("{slow}T1 * P1 * H1 * cut1 +1000 T2 *23 P2 *23 R1"));
            assert_eq!(it.broken(), broken, "\n#{}", it.link());
        }
    }
}

#[test]
fn raft_f34_local_reads_may_be_old() {
    for (reads, broken) in [(Reads::Index, vec![]), (Reads::Local, vec![Property::LinearizableReads])] {
        for form in FORMS {
            let mut it = Play::new(3, form, |raft| raft.reads = reads);
            it.play("T1 * P1 * cut1 T2 *23 P2 *23 R1");
            assert_eq!(it.broken(), broken, "\n#{}", it.link());
        }
    }
}

/// A restart from the disk, and one from an empty disk instead.
fn needs_its_disk(given: &Given, before: &str, server: u8, after: &str, property: Property) {
    for form in FORMS {
        let kept = play(given, form, None, &format!("{before} K{server} U{server} {after}"));
        assert_eq!(kept.broken(), [], "\n#{}", kept.link());
        let lost = play(given, form, None, &format!("{before} W{server} {after}"));
        assert!(lost.broken().contains(&property), "{:?}\n#{}", lost.broken(), lost.link());
    }
}

#[test]
fn raft_f35_a_vote_is_lost_with_its_disk() {
    needs_its_disk(&THREE, "T1 1>3", 3, "T2 2>3 *", Property::ElectionSafety);
}

#[test]
fn raft_f36_an_acknowledged_entry_is_lost_with_its_disk() {
    needs_its_disk(&THREE, "T1 * P1 *12 K1", 2, "T3 *23", Property::LeaderCompleteness);
}

#[test]
fn raft_f37_a_founder_without_its_disk_founds_again() {
    needs_its_disk(&members(1, 3), "T1 add2@1 * add3@1 *", 1, "T1 P1", Property::StateMachineSafety);
}
