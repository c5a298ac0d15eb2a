//! The story, *Invent Raft*: a lesson in which the student starts with one server, and arrives at Raft by repeatedly
//! breaking the system and repairing it.
//!
//! The servers host an auction. Its two clients are the [bidders](Bidder), and their writes are [bids](Bid).
//!
//! - A *design* is the protocol as far as it has been invented. It is simulated as Raft with some rules disabled or
//!   changed.
//! - An *attack* is a series of commands, such as bids, crashes and partitions, that is meant to expose a design's
//!   [`Flaw`].
//! - A [`Clip`] is a narrated excerpt of a recorded run. Every chapter opens with one.
//! - A *trial* is the clip that plays when the student picks an answer, such as a repair, and shows whether it works.
//! - A *retest* is the student's own, optional attack on the repaired design.
//! - A *part* is a group of consecutive chapters under one title.
//!
//! `crates/course/src/story` generates the runs in `lessons/story.json`, and the text is in
//! `lessons/<language>-story.json`.
//!
//! The tour, *Raft in three minutes*, is a second [`Story`] with the same pictures. It plays by itself.

mod bidder;
mod flaw;
mod receipt;
mod text;

pub use bidder::Bidder;
pub use flaw::Flaw;
pub use receipt::{
    BID_LATENCY_US, Bid, Receipt, Status, arriving_bid, bids, committed_values, is_saved, next_bid, offset_of,
    receipts, values_in_log,
};
pub(super) use text::plain_narration;
pub use text::{ChapterText, FigureBox, FigureRule, RetestText, Text, TrialText};

use super::beat::Beat;
use super::challenge::Challenge;
use crate::session::Session;
use serde::{Deserialize, Serialize};

/// The id of the story among the lessons.
pub const NAME: &str = "invent-raft";
/// The id of the tour.
pub const TOUR: &str = "tour";

/// The latest concept that the story has introduced. The page hides all later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Vocabulary {
    Server,
    Backups,
    Confirmations,
    Heartbeats,
    Votes,
    /// Nodes, leaders and followers replace servers, primaries and backups.
    Roles,
    Terms,
    Logs,
    Rpcs,
}

/// An excerpt of a recorded run, from the position `start` to `end`, that is narrated with one sentence per [`Beat`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clip {
    /// The run, encoded as the fragment of a link.
    pub run: String,
    pub start: u64,
    /// The position of the last beat.
    pub end: u64,
    pub vocabulary: Vocabulary,
    /// The failure at the end of the clip, if there is one.
    pub flaw: Option<Flaw>,
    pub beats: Vec<Beat>,
    /// The index of the beat at which a guarantee is violated or a new rule takes effect. The article version of the
    /// story shows this beat.
    pub deciding: usize,
}

impl Clip {
    /// The clip's run, replayed to a position. `None` if the file is damaged.
    #[must_use]
    pub fn at(&self, position: u64) -> Option<Session> {
        super::replay(&self.run, position)
    }
}

/// The student's activity in a chapter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Activity {
    Watch,
    /// Breaks the current design on a live cluster, or asks to see the `solution`.
    Attack {
        challenge: Box<Challenge>,
        solution: Clip,
    },
    /// Tries to tell the chapter's clip from this one, seeing only what node 2 sees. The last choice, which is correct,
    /// says that node 2 cannot.
    Compare(Clip),
    /// Chooses among repairs. The trial without a flaw is correct, and `retest` attacks its design. The goal of that
    /// challenge is the moment at which the new rule stops the attack.
    Repair {
        trials: Vec<Clip>,
        retest: Box<Challenge>,
    },
    /// Runs the earlier attacks against Raft.
    Rematch(Vec<Clip>),
    /// Attacks Raft freely. The goal is out of reach, so the student decides when to continue.
    Explore(Box<Challenge>),
    /// Reads the rules as Figure 2.
    Summary,
}

/// One screen of the story: an opening clip, and then an activity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chapter {
    /// Its key in [`Text::chapters`].
    pub id: String,
    /// The index of its part in [`Text::parts`].
    pub part: usize,
    /// The opening, which precedes any question or task.
    pub clip: Clip,
    pub activity: Activity,
    /// Whether the [rule](ChapterText::rule) that this chapter adds suspends the previous rule, until a later chapter
    /// adds another.
    pub suspends_rule: bool,
}

impl Chapter {
    /// The run that each choice leads to.
    #[must_use]
    pub fn trials(&self) -> &[Clip] {
        if let Activity::Repair { trials, .. } | Activity::Rematch(trials) = &self.activity { trials } else { &[] }
    }

    /// The index of the first trial without a flaw.
    #[must_use]
    pub fn correct_trial(&self) -> Option<usize> {
        self.trials().iter().position(|trial| trial.flaw.is_none())
    }
}

/// The story or the tour, with its text in one language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    /// [`NAME`] or [`TOUR`].
    pub name: &'static str,
    pub chapters: Vec<Chapter>,
    pub text: Text,
}

impl Story {
    /// Parses the JSON files of the chapters and of their text. `None` if a file is damaged, or the two do not match.
    #[must_use]
    pub fn read(name: &str, chapters_json: &str, text_json: &str) -> Option<Self> {
        let name = [NAME, TOUR].into_iter().find(|&story_name| story_name == name)?;
        let (chapters, text): (Vec<Chapter>, Text) =
            (serde_json::from_str(chapters_json).ok()?, serde_json::from_str(text_json).ok()?);
        let has_text = |chapter: &Chapter| {
            chapter.part < text.parts.len()
                && text
                    .chapters
                    .get(&chapter.id)
                    .is_some_and(|chapter_text| chapter_text.trials.len() == chapter.trials().len())
        };
        (!chapters.is_empty() && chapters.iter().all(has_text)).then_some(Self { name, chapters, text })
    }

    #[must_use]
    pub fn is_tour(&self) -> bool {
        self.name == TOUR
    }

    #[must_use]
    pub fn text_of(&self, chapter: &Chapter) -> &ChapterText {
        &self.text.chapters[&chapter.id]
    }

    /// The index of a part's first chapter.
    #[must_use]
    pub fn start_of(&self, part_index: usize) -> usize {
        self.chapters.partition_point(|chapter| chapter.part < part_index)
    }
}
