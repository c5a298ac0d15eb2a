//! A remark on the headline says what was unusual since the last move, and an ordinary run has none.

use super::*;
use crate::raft::{MemberChange, ReplicaSet, RoleKind, Verdict};
use crate::seeds::seeds;
use crate::sim::{Command, FlightName};

const LEADER: ReplicaId = ReplicaId(0);

impl Sandbox {
    /// The first message between two nodes, which count from 1.
    fn message(&self, from: u8, to: u8) -> FlightName {
        let mut keys = self.sim().flights().map(|(key, _)| key);
        let key = keys.find(|key| (key.from.0 + 1, key.to.0 + 1) == (from, to)).expect("a message");
        (key.from, key.to, key.number, key.is_copy)
    }

    fn deliver(&mut self, from: u8, to: u8) {
        self.perform(Command::RunNow { event: self.message(from, to).into() });
    }

    fn duplicate(&mut self, from: u8, to: u8) {
        let (from, to, number, _) = self.message(from, to);
        self.perform(Command::Duplicate { from, to, number, after_us: 1 });
    }

    fn drop_messages(&mut self, is_dropped: impl Fn(Verdict) -> bool) {
        let flights = self.sim().flights().filter(|(_, flight)| is_dropped(flight.message.summary().verdict));
        for key in flights.map(|(key, _)| key).collect::<Vec<_>>() {
            self.perform(Command::Drop { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy });
        }
    }
}

#[test]
fn an_ordinary_election_has_no_remark_on_a_single_message() {
    for seed in seeds(20) {
        for run in [Run::newcomer(), Run::of(Family::KAFKA)] {
            let mut sandbox = Sandbox::linked(&run.at_start(seed));
            for _ in 0..40 {
                sandbox.click("Step");
                let headline = sandbox.headline();
                assert!(
                    !["ignored", "rejected", "already", "twice"].iter().any(|word| headline.contains(word)),
                    "{headline}"
                );
            }
        }
    }
}

#[test]
fn the_buttons_get_their_remarks() {
    let mut differences = Vec::new();
    for (family, clicks, headline) in [
        (Family::PAPER, "Crash, 5", "Node 1 is the leader in term 1. It still has a majority without node 5."),
        (
            Family::PAPER,
            "Partition, 4, 5, Split",
            "Node 1 is the leader in term 1. It still has a majority without nodes 4 and 5.",
        ),
        (Family::PAPER, "Partition, 1, Split", "Node 1 is the leader in term 1. It can no longer reach a majority."),
        (Family::PAPER, "Write, Write, Deliver all", "x = 2 is committed. So is x = 1, earlier in the log."),
        (
            Family::PAPER,
            "Crash, 1, Restart, 1",
            "Node 1 restarted, but did not resume leading term 1. There is no leader.",
        ),
        (
            Family::KAFKA,
            "Crash, 1, Restart, 1",
            "Node 1 restarted, but did not resume leading epoch 1. There is no leader.",
        ),
        (
            Family::PAPER,
            "Write, Deliver all, Crash, 3, Restart, 3",
            "Node 3 restarted with the term, vote and log on its disk, but has yet to learn what is committed. Node 1 is the leader in term 1.",
        ),
        (
            Family::PAPER,
            "Write, Deliver all, Crash, 3, Restart, 3, Step, Step, Step, Step",
            "Node 1 is the leader in term 1. Node 3 has learned what is committed, and has rebuilt its state machine from its own log.",
        ),
        (
            Family::PAPER,
            "Partition, 4, Split, Force timeout, 2, Deliver all, Heal, Step",
            "Node 2 is the leader in term 2. Node 4 has found the leader without an election.",
        ),
        (
            Family::PAPER,
            "Force timeout, 2, Force timeout, 3, Deliver all",
            "Node 3 is the leader in term 2. Node 2 lost that election, and now follows it.",
        ),
        (
            Family::PAPER,
            "Force timeout, 2, Drop all, Force timeout, 2, Deliver all",
            "Node 2 is the leader in term 3. Its later term has deposed node 1.",
        ),
        (
            Family::PAPER,
            "Partition, 1, Split, Write, Crash, 1, Force timeout, 2, Deliver all, Write, Deliver all",
            "x = 2 is committed. A majority has it, although node 1 is down. x = 1 can no longer commit.",
        ),
        (
            Family::KAFKA,
            "Write, Deliver all",
            "x = 1 is committed. A majority has fetched it, and all followers have learned the new high watermark.",
        ),
    ] {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click(clicks);
        if sandbox.headline() != headline {
            differences.push((clicks, sandbox.headline()));
        }
    }
    assert_eq!(differences, []);
}

#[test]
fn a_vote_survives_a_restart() {
    let mut sandbox = Sandbox::new(Family::PAPER);
    sandbox.click("Force timeout, 1");
    sandbox.deliver(1, 2);
    sandbox.click("Drop all, Crash, 2, Restart, 2, Force timeout, 3");
    sandbox.deliver(3, 2);
    let remark = "Node 2 refused to vote for node 3: it has kept its vote for node 1 across its restart.";
    assert!(sandbox.headline().ends_with(remark), "{}", sandbox.headline());
}

#[test]
fn a_sole_voter_that_lost_its_term_and_won_it_again_is_not_said_to_have_left_it() {
    let link = "1.AAEDAQYDAQQCBxQJBAsCDQICAAEBAQFVBALoB9ihB6CNBgDQhgMFBw4CAQECAQEH99ihApChDwAA2NJKAAAHKAGAyM60DQABACwBAQEAAAEALQECAQEAAAAAByfXB1rsUqwIGAC_h9sDAdTYrtgICgMBl-oCAlUD0DwUyDBcQ";
    let headline = Sandbox::opened(link).headline();
    assert!(headline.contains("is the leader in term 2") && !headline.contains("did not resume"), "{headline}");
}

#[test]
fn a_repeated_message_changes_nothing() {
    let mut sandbox = Sandbox::new(Family::PAPER);
    sandbox.click("Force timeout, 1");
    sandbox.deliver(1, 2);
    sandbox.duplicate(2, 1);
    sandbox.deliver(2, 1);
    sandbox.deliver(2, 1);
    assert_eq!(
        sandbox.headline(),
        "Node 1 is a candidate with 2 votes. It needs 3. Node 1 received node 2’s vote twice, but counts it only once."
    );

    sandbox.click("Deliver all, Write");
    sandbox.duplicate(1, 2);
    sandbox.click("Deliver all");
    assert_eq!(
        sandbox.headline(),
        "x = 1 is committed. Node 2 received entries that it already had, and left its log unchanged."
    );
}

#[test]
fn a_leader_cannot_commit_without_the_acknowledgements() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.click("Write");
    (2..=5).for_each(|follower| sandbox.deliver(1, follower));
    assert_eq!(sandbox.headline(), "x = 1 has reached a majority (5 nodes).");
    sandbox.drop_messages(|verdict| verdict != Verdict::REQUEST);
    assert_eq!(
        sandbox.headline(),
        "x = 1 has reached a majority (5 nodes). The leader has not heard that, so it cannot commit it yet."
    );
}

#[test]
fn a_dropped_entry_is_sent_again() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.click("Write, Drop all");
    sandbox.step_until("committed");
    assert!(
        sandbox.headline().ends_with("received it in a later message, after one was dropped."),
        "{}",
        sandbox.headline()
    );
}

#[test]
fn an_election_under_a_running_leader_names_its_cause() {
    for (family, remark) in [
        (Family::PAPER, "Node 2 timed out without a heartbeat, although node 1 had not crashed."),
        (Family::KAFKA, "Node 2 could not fetch from node 1 within the fetch timeout."),
    ] {
        let mut sandbox = Sandbox::elected(family);
        sandbox.perform(Command::SetCut { from: LEADER, to: ReplicaId(1), is_cut: true });
        sandbox.step_until("timed out");
        assert!(sandbox.headline().starts_with(remark), "{}", sandbox.headline());
    }
}

#[test]
fn the_cause_of_an_election_is_not_repeated_when_the_old_leader_wins_again() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    for (from, to) in [(LEADER, ReplicaId(1)), (ReplicaId(1), LEADER)] {
        sandbox.perform(Command::SetCut { from, to, is_cut: true });
    }
    let has_won_again = (0..200).any(|_| {
        sandbox.click("Step");
        sandbox.sim().status(LEADER).is_some_and(|status| status.role == RoleKind::Leader && status.epoch > 1)
    });
    assert!(has_won_again);
    assert!(!sandbox.headline().contains("although node 1 had not crashed"), "{}", sandbox.headline());
}

#[test]
fn a_refused_request_is_told_with_its_reason() {
    let remove = |node| Command::ChangeMembers {
        replica: LEADER,
        how: MemberChange::Remove,
        who: ReplicaSet::only(ReplicaId(node)),
    };
    let write = |node| Command::Append { replica: ReplicaId(node), key: 0, value: 7, count: 1 };
    let transfer = Command::Transfer { replica: LEADER, to: Some(ReplicaId(1)) };
    for (commands, remark) in [
        (
            vec![remove(4), remove(3)],
            "Node 1 refused a membership change, because the previous one was not committed yet.",
        ),
        (vec![write(1)], "Node 2 refused a client’s request, because only the leader may handle it."),
        (vec![transfer, write(0)], "Node 1 refused a request while it was transferring its leadership to node 2."),
    ] {
        let mut sandbox = Sandbox::committed(Family::PAPER);
        commands.into_iter().for_each(|command| sandbox.perform(command));
        assert!(sandbox.headline().contains(remark), "{}", sandbox.headline());
    }

    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.perform(remove(4));
    assert!(sandbox.headline().contains("because it had committed nothing in its term yet."), "{}", sandbox.headline());
}

#[test]
fn the_fault_behind_a_headline_is_named() {
    let mut sandbox = Sandbox::committed(Family::PAPER);
    sandbox.perform(Command::Pause { replica: LEADER });
    assert_eq!(sandbox.headline(), "Node 1 is paused, and handles no messages. Node 1 is the leader in term 1.");
    sandbox.click("Force timeout, 2, Deliver all");
    sandbox.perform(Command::Resume { replica: LEADER });
    assert!(sandbox.headline().starts_with("Node 1 has resumed after a pause. Two leaders"), "{}", sandbox.headline());

    let mut sandbox = Sandbox::committed(Family::PAPER);
    sandbox.click("Crash, 3");
    sandbox.perform(Command::Restart { replica: ReplicaId(2), is_wiped: true });
    sandbox.step_until("caught up");
    assert!(sandbox.headline().starts_with("Node 3 restarted with an empty disk"), "{}", sandbox.headline());

    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.perform(Command::SetClock { replica: ReplicaId(2), rate_ppm: 4_000_000 });
    sandbox.step_until("timed out");
    assert!(sandbox.headline().starts_with("Node 3 timed out on a faster clock"), "{}", sandbox.headline());
}

#[test]
fn a_timeout_is_no_longer_told_once_its_node_follows_the_same_leader_again() {
    let mut sandbox = Sandbox::elected(Family::KAFKA);
    sandbox.click("Write");
    let (from, to, number, is_copy) = sandbox.message(1, 2);
    sandbox.perform(Command::Drop { from, to, number, is_copy });
    sandbox.step_until("Node 2 caught up");
    assert_eq!(sandbox.headline(), "x = 1 is committed. Node 2 received it in a later message, after one was dropped.");
}

#[test]
fn a_term_without_a_leader_is_named() {
    let mut sandbox = Sandbox::new(Family::PAPER);
    sandbox.click("Force timeout, 2, Drop all, Force timeout, 2, Deliver all");
    assert_eq!(sandbox.headline(), "Node 2 is the leader in term 2. Term 1 passed without a leader.");
}
