//! The building blocks of the [story](super), in which the student breaks and repairs ever better protocols for an
//! auction.
//!
//! Each protocol is a [`ProtocolDesign`]. From it come [`Clip`]s, which are narrated parts of a run with a [`Cue`] for
//! each sentence, and the chapters that use them.

use super::cues::{Cue, figure_index, resolve_cues};
use crate::challenges::clusters::raft_with_timeouts;
use crate::challenges::spec::{ChallengeSpec, defaults_for};
use crate::plain::uncompressed_link;
use crate::script::Script;
use crate::steps::{Step, link_with_latency};
use raftwerk::internal::lesson::challenge::{Challenge, Check};
use raftwerk::internal::lesson::story::{Activity, Chapter, Clip, Flaw, Vocabulary};
use raftwerk::raft::classic::{ClassicSettings, Quorum, Variant};
use raftwerk::raft::{ProtocolSettings, Rule};
use raftwerk::scenario::Run;
use raftwerk::session::Session;

const LATENCY_MS: u32 = 50;
/// A timeout that never expires during a chapter.
const NEVER_MS: u32 = 3_600_000;
/// Separates two actions, and is long enough for a request and its response.
pub const SHORT_WAIT: Step = Step::WaitMs(170);
/// Node 1 is elected, and all nodes know that the first bid is saved.
pub const FIRST_BID: &[Step] = &[Step::ForceTimeout(1), Step::WaitMs(300), Step::Write(1, 1), Step::WaitMs(1_000)];

/// One stage of the protocol: Raft with some rules disabled or changed.
#[derive(Clone)]
pub struct ProtocolDesign {
    run: Run,
    /// The technical words that the story has introduced so far, and that the picture may use.
    vocabulary: Vocabulary,
}

impl ProtocolDesign {
    /// A design with none of the rules that the story invents, so that no hidden rule decides a result.
    pub fn naive(node_count: u8, vocabulary: Vocabulary) -> Self {
        let invented_rules = [Rule::OneVote, Rule::CompareLogs, Rule::CheckPrev, Rule::CountOwnTerm];
        let mut run = raft_with_timeouts(node_count, |raft| {
            invented_rules.into_iter().for_each(|rule| raft.options.set(rule, true));
        });
        run.links = link_with_latency(LATENCY_MS, LATENCY_MS);
        Self { run, vocabulary }.with_timeout_ms(NEVER_MS)
    }

    pub fn configure(&self, change: impl FnOnce(&mut ClassicSettings)) -> Self {
        let mut design = self.clone();
        let ProtocolSettings::Classic(raft) = &mut design.run.protocol else { unreachable!("all designs are Raft") };
        change(raft);
        design
    }

    pub fn with_vocabulary(&self, vocabulary: Vocabulary) -> Self {
        Self { vocabulary, ..self.clone() }
    }

    /// Enables a rule, by removing it from the set of those that are `off`.
    pub fn with_rule(&self, rule: Rule) -> Self {
        self.configure(|raft| raft.options.set(rule, false))
    }

    /// Uses a faulty variant of a rule, such as “the longest log wins”.
    pub fn with_variant(&self, variant: Variant) -> Self {
        self.configure(|raft| raft.options.set_variant(variant, true))
    }

    /// Sets how many nodes it takes to elect a leader, and to commit an entry.
    pub fn with_quorums(&self, election_quorum: u8, commit_quorum: u8) -> Self {
        self.configure(|raft| raft.options.set_quorum(Some(Quorum::new(election_quorum, commit_quorum))))
    }

    pub fn with_timeout_ms(&self, ms: u32) -> Self {
        self.configure(|raft| (raft.election_min_ms, raft.election_max_ms) = (ms, ms))
    }

    /// Makes the election timeouts random. Tries seeds until one fits the text: if the leader crashes after
    /// [`FIRST_BID`], node 2 replaces it within 1.7 s.
    pub fn with_random_timeouts(&self) -> Self {
        let mut design = self.configure(|raft| (raft.election_min_ms, raft.election_max_ms) = (1_500, 3_000));
        loop {
            let mut script = design.script_after(FIRST_BID);
            script.crash(1);
            script.wait_ms(1_700);
            if script.leaders() == [2] {
                return design;
            }
            design.run.seed += 1;
        }
    }

    pub fn script(&self, seed: u64) -> Script {
        let mut run = self.run.clone();
        run.seed = seed;
        Script::from_run(run)
    }

    fn script_after(&self, setup: &[Step]) -> Script {
        let mut script = Script::from_run(self.run.clone());
        script.perform_steps(setup).expect("a possible setup");
        script
    }

    /// The clip that starts at the current position of a run.
    pub fn clip_from(&self, session: &Session, cues: &[Cue]) -> Clip {
        let (run_link, start) = (uncompressed_link(&session.run().rewound().to_link()), session.position());
        let vocabulary = self.vocabulary;
        // The cues are found by replaying the clip, so its end, its beats and the `deciding` beat, which the article
        // shows as a figure, are filled in afterwards.
        let clip = Clip { run: run_link, start, end: start, vocabulary, flaw: None, beats: Vec::new(), deciding: 0 };
        let beats = resolve_cues(&mut clip.at(start).expect("a valid run"), cues);
        Clip { end: beats[beats.len() - 1].position, beats, deciding: figure_index(cues), ..clip }
    }

    /// A clip that starts after `setup`, shows `steps`, and plays on to its last cue. It counts as a success unless a
    /// flaw is [declared](EndingWith::ending_with).
    pub fn clip(&self, setup: &[Step], steps: &[Step], cues: &[Cue]) -> Clip {
        let mut script = self.script_after(setup);
        let start = script.bookmark_position();
        script.perform_steps(steps).expect("possible steps");
        script.session.seek(start);
        self.clip_from(&script.session, cues)
    }

    /// The defaults of a challenge on this design.
    pub fn challenge_defaults(&self) -> ChallengeSpec {
        let defaults = defaults_for(self.run.clone());
        ChallengeSpec {
            setup: FIRST_BID,
            allows_violation: true,
            awaits_messages: true,
            play_after_action_ms: 170,
            time_limit_ms: 120_000,
            ..defaults
        }
    }

    /// A chapter in which the student must cause `flaw`. The cues narrate the task and its solution.
    pub fn attack_chapter(
        &self,
        id: &str,
        flaw: Flaw,
        mut spec: ChallengeSpec,
        opening_cues: &[Cue],
        solution_cues: &[Cue],
    ) -> Chapter {
        spec.goal.push(Check::Flaw(flaw));
        let challenge = build_challenge(id, spec);
        let seed = challenge.seeds[0];
        // The run as the student gets it, with its initial setting (0), and the same run after the author's solution.
        let (initial_session, (mut solved_session, _)) =
            challenge.start(0, seed).zip(challenge.solve(seed)).expect("it was solved");
        let end_position = solved_session.position();
        solved_session.seek(initial_session.position());
        let solution = self.clip_from(&solved_session, solution_cues).ending_with(flaw);
        assert_eq!(solution.end, end_position, "{id}: the last beat is where the attack succeeds");
        chapter(id, self.clip_from(&solved_session, opening_cues), Activity::Attack { challenge, solution })
    }
}

pub trait EndingWith {
    /// States the flaw with which a clip ends.
    fn ending_with(self, flaw: Flaw) -> Self;
}

impl EndingWith for Clip {
    fn ending_with(self, flaw: Flaw) -> Self {
        assert!(
            self.at(self.end).is_some_and(|session| flaw.holds(&session)),
            "{:?} ends without {flaw:?}",
            self.beats
        );
        Self { flaw: Some(flaw), ..self }
    }
}

/// Builds a challenge with a single seed, because the narration of its solution is tied to positions in one run.
pub fn build_challenge(id: &str, spec: ChallengeSpec) -> Box<Challenge> {
    let first_seed = spec.clusters[0].seed;
    Box::new(spec.build_with_seeds(first_seed, 1).unwrap_or_else(|error| panic!("{id}: {error}")))
}

/// The chapter's `part` is filled in when the story is assembled.
pub fn chapter(id: &str, clip: Clip, activity: Activity) -> Chapter {
    Chapter { id: id.to_owned(), part: 0, clip, activity, suspends_rule: false }
}

pub fn watch_chapter(id: &str, clip: Clip) -> Chapter {
    chapter(id, clip, Activity::Watch)
}

/// A clip that starts where the solution of an attack ends.
pub fn clip_after_attack(attack: &Chapter, cues: &[Cue]) -> Clip {
    let Activity::Attack { solution, .. } = &attack.activity else { unreachable!("{} is an attack", attack.id) };
    let beats = resolve_cues(&mut solution.at(solution.end).expect("a valid run"), cues);
    Clip { start: solution.end, deciding: beats.len() - 1, beats, ..solution.clone() }
}

/// A chapter in which the student chooses among three repairs. Each has a clip in `trials`, and the one without a flaw
/// is right. In `retest`, the student then attacks the repaired design.
pub fn repair_chapter(id: &str, opening_clip: Clip, trials: [Clip; 3], retest: ChallengeSpec) -> Chapter {
    chapter(id, opening_clip, Activity::Repair { trials: trials.into(), retest: build_challenge(id, retest) })
}
