//! A design of the story as the settings of a cluster, and the chapters that can be made from it.

use crate::challenges::design::{Design, live, on};
use crate::plain::plain;
use crate::script::Script;
use crate::steps::{Step, latency};
use raftwerk::lesson::story::{Activity, Chapter, Clip, Flaw, Vocabulary};
use raftwerk::raft::ProtocolSettings;
use raftwerk::raft::classic::{ClassicSettings, Quorum, Rule, Variant};
use raftwerk::scenario::Run;

const LATENCY_MS: u32 = 50;
/// A timeout that never expires during a chapter.
const NEVER_MS: u32 = 3_600_000;
/// Separates two actions, and is long enough for a request and its response.
pub const PAUSE: Step = Step::Wait(170);
/// Node 1 is elected, and all nodes know that x = 1 is saved.
pub const FIRST_BID: &[Step] = &[Step::Timeout(1), Step::Wait(300), Step::Write(1, 1), Step::Wait(1_000)];

#[derive(Clone)]
pub struct Protocol {
    run: Run,
    vocabulary: Vocabulary,
}

impl Protocol {
    /// A design with none of the rules that the story invents, so that no hidden rule decides a result.
    pub fn naive(nodes: u8, vocabulary: Vocabulary) -> Self {
        let rules = [Rule::OneVote, Rule::CompareLogs, Rule::CheckPrev, Rule::CountOwnTerm];
        let mut run = live(nodes, |raft| rules.into_iter().for_each(|rule| raft.off.set(rule, true)));
        run.links = latency(LATENCY_MS, LATENCY_MS);
        Self { run, vocabulary }.timeout(NEVER_MS)
    }

    pub fn change(&self, change: impl FnOnce(&mut ClassicSettings)) -> Self {
        let mut changed = self.clone();
        let ProtocolSettings::Classic(raft) = &mut changed.run.protocol else { unreachable!("all designs are Raft") };
        change(raft);
        changed
    }

    pub fn told_with(&self, vocabulary: Vocabulary) -> Self {
        Self { vocabulary, ..self.clone() }
    }

    pub fn with(&self, rule: Rule) -> Self {
        self.change(|raft| raft.off.set(rule, false))
    }

    pub fn variant(&self, variant: Variant) -> Self {
        self.change(|raft| raft.off.set_variant(variant, true))
    }

    pub fn quorums(&self, election: u8, commit: u8) -> Self {
        self.change(|raft| raft.off.set_quorum(Some(Quorum::new(election, commit))))
    }

    pub fn timeout(&self, ms: u32) -> Self {
        self.change(|raft| (raft.election_min_ms, raft.election_max_ms) = (ms, ms))
    }

    /// With a seed at which node 2 is clearly the first to time out after [`FIRST_BID`], as the text says.
    pub fn random_timeouts(&self) -> Self {
        let mut design = self.change(|raft| (raft.election_min_ms, raft.election_max_ms) = (1_500, 3_000));
        loop {
            let mut run = design.start(FIRST_BID);
            run.crash(1);
            run.on(1_700);
            if run.leaders() == [2] {
                return design;
            }
            design.run.seed += 1;
        }
    }

    fn start(&self, setup: &[Step]) -> Script {
        let mut run = Script::of(self.run.clone());
        run.take(setup).expect("a possible setup");
        run
    }

    /// A clip of `steps` that ends well.
    pub fn clip(&self, setup: &[Step], steps: &[Step]) -> Clip {
        let mut run = self.start(setup);
        let start = run.here();
        run.take(steps).expect("possible steps");
        Clip { run: run.link(), start, end: run.here(), vocabulary: self.vocabulary, flaw: None }
    }

    /// A clip of `steps` that continues until the flaw shows.
    pub fn failure(&self, setup: &[Step], steps: &[Step], flaw: Flaw) -> Clip {
        let clip = self.clip(setup, steps);
        let mut run = Script { session: clip.at(clip.end).expect("a valid run") };
        run.until("the flaw", |run| flaw.holds(&run.session)).unwrap_or_else(|error| panic!("{steps:?}: {error}"));
        Clip { end: run.here(), flaw: Some(flaw), ..clip }
    }

    /// The defaults of an attack on this design.
    pub fn target(&self) -> Design {
        Design { setup: FIRST_BID, is_unsafe: true, turn_ms: 170, limit_ms: 120_000, ..on(self.run.clone()) }
    }

    pub fn attack(&self, id: &str, flaw: Flaw, mut design: Design) -> Chapter {
        design.goal.push(raftwerk::lesson::challenge::Check::Flaw(flaw));
        let challenge = design.build().unwrap_or_else(|error| panic!("{id}: {error}"));
        let seed = challenge.seeds[0];
        let (start, (end, _)) = challenge.start(0, seed).zip(challenge.solve(seed)).expect("it was solved before");
        let run = plain(&end.run().rewound().to_link());
        let clip =
            Clip { run, start: start.position(), end: end.position(), vocabulary: self.vocabulary, flaw: Some(flaw) };
        chapter(id, clip, Activity::Attack(Box::new(challenge)))
    }
}

pub fn chapter(id: &str, clip: Clip, activity: Activity) -> Chapter {
    Chapter { id: id.to_owned(), part: 0, clip, activity, is_optional: false, suspends_rule: false }
}

pub fn watch(id: &str, clip: Clip) -> Chapter {
    chapter(id, clip, Activity::Watch)
}

/// It opens on the result of the attack.
pub fn repair(id: &str, attack: &Chapter, trials: [Clip; 3]) -> Chapter {
    chapter(id, attack.clip.clone(), Activity::Repair(trials.into()))
}
