//! The headline, the steps, *Step* and *Why?* tell the same result, whatever its kind.

use super::*;
use crate::app::stage::narration::model::hint::Hint;
use crate::raft::{MemberChange, ReplicaSet, StateMachineRequest};
use crate::report::why::focus::inquire;
use crate::report::why::text::question;
use crate::seeds::seeds;
use crate::sim::{ClientOptions, Command, client_id};

/// KRaft: the leader and one follower of three are down, and the pre-vote of node 2 has just timed out.
const EXPIRED_PRE_VOTE: &str = "1.AAEEAAIA3AsKAgADBwIFAwA1AQMAypePAQADAwEAAAEAAQAAAwAAAAADTa5YCD8Avu2DAwG3m9-XAgItu6kA";
/// KRaft: node 1 has just sent its snapshot to node 3.
const SNAPSHOT_CHUNK: &str = "1.AAEEAAIA3AsKAgADBwIFBgA1AQEQAQYAypePAQAAgIl6AAYDAQAAAQADAAwBAAEBAwEIAAEdAQEDAAAAAAZNrrtTwisITgDu0psCAdOD1LgCamWyRg";
/// Only the links to node 3 are blocked, and it has timed out.
const ONE_WAY_LINKS: &str = "1.AR2LsRFAQBREd__yjzFDKGAUogZ60JlIDzejDaECpDpw5yUb7HsUC9wNY29P6AAFKx01E44jzki4CNApuolSsvLCZPz_cRqWdavaHHA_r9c-eD04NQ";
/// KRaft: a new leader has committed the x = 1 that it inherited.
const INHERITED_WRITE: &str = "1.AQ3FMQ5AQBAF0P9nxpC1F1A6hGNInMkFlHottURCp3IChYOoxL7m0SB4yiDQXDJHQyEd1zgQ722AKwFGglQWSMMoAaaMSLytznpfiw5bfwinb174Awgfdlhw";
/// A snapshot has replaced the log of the old leader, which had the only copy of x = 1.
const REPAIR_BY_SNAPSHOT: &str = "1.ASWLMQ6CABRD234NkE_iiIM6eQrPZNxcnFw9gDfQibgKl-AAJByAAUZ2PqFD27R5NG7QOetCfbIDLNHWkXFVRse3vmDV8_WAGwEW8eUEaQpEilGmsPClCXkkj9oH5ofT_9qMafu-39Izqs9EDuWv1AwwNbbQQ";
/// KRaft: the leader and one follower are cut off, and the other three have split the vote.
const TIE_BEHIND_PARTITION: &str =
    "1.AAEEAAIA3AsKAgAFBwIFAwBkAQMAqbqPAQADAwEAAAEEBAEJABcBAgECAAAAAzuhhwiOAQCN4aQCAfTwlokIclKNOg";

const LEADER: ReplicaId = ReplicaId(0);

impl Sandbox {
    /// The sentence about the last notable event, whether or not it stands below the headline.
    fn event_sentence(&self) -> String {
        crate::report::narration::summary::narration(self.session(), false).line().first_sentence().plain(&[])
    }

    pub(super) fn opened(link: &str) -> Self {
        let mut sandbox = Self { visit: Visit::new(link) };
        sandbox.watch();
        sandbox
    }

    pub(super) fn perform(&mut self, command: Command) {
        self.visit.send(Effect::Perform(vec![command]));
    }

    pub(super) fn headline(&self) -> String {
        self.visit.page.source().narration().unwrap().headline.plain(&[])
    }

    /// The sentence below the headline.
    pub(super) fn line(&self) -> String {
        self.visit.page.source().narration().unwrap().line().plain(&[])
    }

    /// The headline and the sentence below it.
    pub(super) fn text(&self) -> String {
        format!("{} {}", self.headline(), self.line()).trim_end().to_owned()
    }

    /// The headline and its reason, even if the line below the headline is about the last event.
    pub(super) fn stated_result(&self) -> String {
        let statement = crate::internal::report::headline(self.session());
        format!("{} {}", statement.text.plain(&[]), statement.reason.plain(&[])).trim_end().to_owned()
    }

    pub(super) fn advice(&self) -> String {
        if let Some(Hint::Advice(advice)) = self.visit.page.hint() { advice.plain(&[]) } else { String::new() }
    }

    fn last_step_name(&self) -> String {
        self.step_names().pop().unwrap()
    }

    pub(super) fn why(&self) -> String {
        let inquiry = inquire(self.session());
        question(&inquiry, inquiry.topics()[0]).plain(&[])
    }

    /// Selects *Step* until a row of the last step has some words.
    pub(super) fn step_until(&mut self, words: &str) {
        for _ in 0..40 {
            self.click("Step");
            let steps = self.visit.page.source().steps().unwrap();
            if steps.iter().any(|step| step.position == self.session().position() && step.name.contains(words)) {
                return;
            }
        }
        panic!("no step has “{words}”: {:#?}", self.step_names());
    }

    pub(super) fn committed(family: Family) -> Self {
        let mut sandbox = Self::elected(family);
        sandbox.click("Write, Deliver all");
        sandbox
    }
}

#[test]
fn step_stops_at_the_heartbeat_that_spreads_a_commit_and_then_says_how_long_nothing_changed() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Step");
    assert_eq!(sandbox.last_step_name(), "Node 4 learned that x = 1 is committed");
    sandbox.click("Step");
    assert_eq!(sandbox.step_names().iter().filter(|name| name.contains("learned that x = 1")).count(), 4);
    let informed_position = sandbox.session().position();

    sandbox.click("Step, Step");
    assert!(sandbox.line().starts_with("Nothing has changed for 6.0"), "{}", sandbox.line());
    assert!(sandbox.last_step_name().starts_with("Nothing changed for 6.0"));
    assert_eq!(sandbox.step_names().iter().filter(|name| name.starts_with("Nothing changed")).count(), 1);
    assert_eq!(sandbox.headline(), "x = 1 is committed.");
    sandbox.click("Back");
    assert_eq!(sandbox.session().position(), informed_position);
}

#[test]
fn step_stops_once_at_the_heartbeat_that_a_new_fault_stops() {
    let block = |from, to| Command::SetCut { from: ReplicaId(from), to: ReplicaId(to), is_cut: true };
    let crash = |node| Command::Crash { replica: ReplicaId(node), keep_unflushed: false };
    for (family, fault, line) in [
        (Family::Classic, block(0, 1), "Node 1’s heartbeat does not reach node 2, because that link is blocked."),
        (
            Family::Classic,
            block(1, 0),
            "Node 2’s heartbeat response does not reach node 1, because that link is blocked.",
        ),
        (Family::Classic, crash(1), "Node 1’s heartbeat gets no answer, because node 2 is down."),
        (Family::KRaft, block(0, 1), "Node 1’s Fetch response does not reach node 2, because that link is blocked."),
        (Family::KRaft, block(1, 0), "Node 2’s Fetch does not reach node 1, because that link is blocked."),
    ] {
        let mut sandbox = Sandbox::elected(family);
        sandbox.perform(fault);
        sandbox.click("Step");
        let name = sandbox.last_step_name();
        assert_eq!(sandbox.event_sentence(), line);
        assert_ne!(sandbox.line(), line, "it is no reason for the headline");
        let position = sandbox.session().position();
        sandbox.click("Step");
        assert_ne!(sandbox.last_step_name(), name);
        sandbox.click("Back");
        assert_eq!(sandbox.session().position(), position, "{line}");
    }
}

#[test]
fn a_read_at_a_follower_is_told_from_its_wait_to_its_answer() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Step, Step, Deliver all");
    sandbox.perform(Command::Ask { replica: ReplicaId(1), request: StateMachineRequest::Read { key: 0 } });
    assert_eq!(sandbox.why(), "Why does the read wait?");
    let mut headlines = vec![sandbox.stated_result()];
    for _ in 0..3 {
        sandbox.click("Step");
        headlines.push(sandbox.stated_result());
    }
    assert_eq!(
        headlines,
        [
            "The read waits. Node 2 must first hear from the leader how much is committed.",
            "The read waits. A majority must first confirm that node 1 is still the leader.",
            "A majority has confirmed that node 1 still leads.",
            "Node 2 answered the read with x = 1. It first asked the leader how much is committed.",
        ]
    );
}

#[test]
fn a_snapshot_stays_in_the_headline_until_the_next_move() {
    for (family, last_entry) in [(Family::Classic, "entry 2"), (Family::KRaft, "record 4")] {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Crash, 4, Write, Deliver all, Write, Deliver all");
        sandbox.perform(Command::TakeSnapshot { replica: LEADER });
        assert_eq!(
            sandbox.text(),
            format!("Node 1 has taken a snapshot. The snapshot replaces the log up to {last_entry}.")
        );
        sandbox.click("Restart, 4");
        sandbox.step_until("installed a snapshot");
        let headline = "Node 4 has caught up by installing a snapshot.";
        assert_eq!(sandbox.headline(), headline);

        let installed_position = sandbox.session().position();
        while sandbox.session().position() < installed_position + 2_000 {
            sandbox.click("Step");
        }
        assert_eq!(sandbox.headline(), headline);
        assert_eq!(sandbox.why(), "Why did node 4 need a snapshot?");
        assert_eq!(Sandbox::linked(&sandbox.session().run()).headline(), headline);
        sandbox.click("Crash, 5");
        assert!(sandbox.headline().starts_with("Node 1 is the leader"));
    }
}

#[test]
fn a_membership_change_states_the_new_majority_and_a_removed_leader_its_reason() {
    for (family, verb) in [(Family::Classic, "stepped down"), (Family::KRaft, "resigned")] {
        let mut sandbox = Sandbox::committed(family);
        let remove = |node| Command::ChangeMembers {
            replica: LEADER,
            change: MemberChange::Remove,
            nodes: ReplicaSet::only(node),
        };
        sandbox.perform(remove(ReplicaId(4)));
        sandbox.step_until("without node 5 was committed");
        assert_eq!(
            sandbox.stated_result(),
            "Node 5 is no longer a voter. The change is committed, and a majority is 3 of 4 voters."
        );
        sandbox.perform(remove(LEADER));
        sandbox.step_until("it is no longer a voter");
        assert_eq!(sandbox.stated_result(), format!("Node 1 {verb}. It has committed its own removal."));
        assert_eq!(sandbox.why(), "Why did node 1 step down?");
    }
}

#[test]
fn the_headline_follows_a_leader_through_its_crash_and_its_return() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Crash, 1");
    assert_eq!(sandbox.text(), "There is no leader. Node 1, the previous leader, is down.");
    sandbox.click("Force timeout, 2, Deliver all");
    assert_eq!(sandbox.text(), "Node 2 is the new leader. A majority voted for it in term 2.");
    sandbox.click("Restart, 1, Step, Deliver all");
    assert_eq!(sandbox.headline(), "Node 2 is the leader in term 2.");
}

#[test]
fn a_pre_vote_that_leaves_the_leader_in_place_is_told_with_its_reason() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    sandbox.click("Force timeout, 3, Deliver all");
    assert_eq!(sandbox.text(), "Node 3 did not win its pre-vote. The others still have a leader.");
    sandbox.click("Partition, 4, 5, Split, Force timeout, 4, Force timeout, 5, Deliver all");
    assert_eq!(sandbox.text(), "Node 5 cannot win its pre-vote. It cannot reach a majority.");
}

#[test]
fn a_commit_names_the_voters_that_it_did_without() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Crash, 4, Crash, 5, Write, Deliver all");
    assert_eq!(sandbox.text(), "x = 1 is committed. A majority has it, although nodes 4 and 5 are down.");
}

#[test]
fn a_retry_whose_first_attempt_was_committed_is_applied_twice() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        sandbox.perform(Command::AddClient { options: ClientOptions::default() });
        sandbox.perform(Command::ClientRequest { client: 0, key: 0, value: 2 });
        sandbox.step_until("committed x = 2");
        let (reply, _) = sandbox.sim().flights().find(|(key, _)| key.to == client_id(0)).unwrap();
        sandbox.perform(Command::Drop { from: reply.from, to: reply.to, number: reply.number, is_copy: false });
        sandbox.step_until("retried");
        assert!(sandbox.headline().starts_with("The client retries x = 2 at node"));
        sandbox.step_until("x = 2 was applied twice");
        assert_eq!(
            sandbox.stated_result(),
            "x = 2 is applied twice. Both the first attempt and the retry were committed."
        );
    }
}

#[test]
fn the_fate_of_a_write_is_told_whichever_mechanism_decides_it() {
    assert_eq!(
        Sandbox::opened(INHERITED_WRITE).stated_result(),
        "x = 1 is committed. Node 3, the new leader, inherited it from epoch 1."
    );
    let sandbox = Sandbox::opened(REPAIR_BY_SNAPSHOT);
    assert_eq!(sandbox.headline(), "x = 1 was lost.");
    assert!(sandbox.last_step_name().ends_with("x = 1 was lost"));
}

#[test]
fn a_sentence_says_what_happened_and_not_what_usually_does() {
    assert_eq!(Sandbox::opened(EXPIRED_PRE_VOTE).event_sentence(), "Node 2 did not win the pre-vote.");
    assert_eq!(Sandbox::opened(SNAPSHOT_CHUNK).last_step_name(), "Node 1 sent node 3 a chunk of its snapshot");
    let result = Sandbox::opened(ONE_WAY_LINKS).stated_result();
    assert_eq!(result, "Node 3 cannot win term 2. Too few votes can get back to it.");
}

#[test]
fn a_tie_behind_a_partition_is_a_split_vote() {
    let sandbox = Sandbox::opened(TIE_BEHIND_PARTITION);
    assert_eq!(sandbox.headline(), "The vote is split, so nobody can win epoch 2.");
    let chain = crate::internal::report::causes(sandbox.session(), None).unwrap().to_string();
    assert!(chain.contains("fetch timeout"), "{chain}");
}

#[test]
fn the_milestones_of_a_run_do_not_depend_on_the_way_to_its_moment() {
    for seed in seeds(60) {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..25 {
            sandbox.click_at_random(random);
            sandbox.click(random.pick(&["Cancel", "Cancel", "Undo", "Back, Back", "Step, Step"]));
            let position = sandbox.session().position();
            let reopened = Session::from_run(sandbox.session().run()).unwrap();
            assert_eq!(sandbox.session().milestones(1..=position), reopened.milestones(1..=position), "seed {seed}");
        }
    }
}

#[test]
fn an_idle_time_that_is_too_long_to_examine_is_not_given_as_a_number() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click(&["Step"; 30].join(", "));
    assert_eq!(sandbox.line(), "Nothing has changed for a long time.");
}
