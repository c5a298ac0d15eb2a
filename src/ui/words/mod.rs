//! The column of words: what has happened, and whatever is opened beside the picture.

mod author;
mod chapter;
mod conditions;
mod copy;
mod costs;
mod details;
mod futures;
mod hunting;
mod lesson;
mod lists;
mod membership;
mod menu;
mod narration;
mod network;
mod new_cluster;
mod notice;
mod number;
mod numbers;
mod opening;
mod qr;
mod question;
mod safety;
mod saved_runs;
mod says;
mod select;
mod settings;
mod share;
mod state_editor;
mod text;
mod thing_menu;
mod traced;

pub use self::lesson::{Choice, LessonProps, lesson};
pub use author::{author, author_bar};
pub use chapter::chapter;
pub use copy::OpenInFull;
pub use costs::{Column as CostColumn, costs};
pub use details::details;
pub use futures::{Future, FuturesProps, futures};
pub use hunting::hunting;
pub use lists::{EventsProps, event_list};
pub use membership::membership;
pub use menu::{MenuAct, menu};
pub use narration::Narration;
pub use network::{NetworkProps, network};
pub use new_cluster::NewCluster;
pub use notice::notice;
pub use opening::{bad_link, opening};
pub use question::question;
pub use safety::{Promise, safety};
pub use saved_runs::saved_runs;
pub use share::{Share, SharedWalkthrough, Take};
pub use state_editor::StateEditor;
pub use thing_menu::ThingMenu;
pub use traced::{before_trace, traced};

use raftwerk::lesson::Guess;
use raftwerk::raft::ReplicaSet;
use raftwerk::text::Art;
use raftwerk::view::say::labels;
use yew::prelude::*;

/// What the words can ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tells {
    /// A word is to be explained, or no more.
    Explain(Art),
    /// The pointer is on the names of some nodes.
    Point(ReplicaSet),
    /// Time is to begin.
    Begin,
    /// The last act is to be taken back.
    Undo,
    /// The notice offers something, and that is wanted.
    Follow,
    /// To the moment right after a step.
    GoTo(u64),
    /// To the next chapter, or to the one before.
    Chapter(bool),
    /// Somebody guesses in a lesson.
    Guess(Guess),
    /// On in a lesson, or back.
    Lesson(bool),
    /// The lesson is left: the run is played freely.
    Leave,
    /// Back to the lesson that was left.
    Resume,
    /// Back to what has happened.
    Close,
}

/// The way back from a panel to the run.
fn back(on: &Callback<Tells>) -> Html {
    html! {
        <p class="title"><button class="quiet" type="button" onclick={on.reform(|_: MouseEvent| Tells::Close)}>{ labels().back_to_run }</button></p>
    }
}
