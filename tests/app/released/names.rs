//! Imports every former name from the `compat` modules, so that losing one fails to compile. A name that two modules
//! share is imported as `_`.

#![expect(unused_imports, reason = "the imports are the test")]

use raftwerk::executor::Turn as _;
use raftwerk::experiment::{Published, Stretch, Swept};
use raftwerk::explain::Because;
use raftwerk::hunt::{All, Hunt, Run, Shown, Shrink, Wanted, any_command};
use raftwerk::lesson::{ChapterWords, Guess, Words as _};
use raftwerk::page::acts::{Act, Chosen};
use raftwerk::page::beside::{Beside, Which};
use raftwerk::page::choices::Wish as _;
use raftwerk::page::details::Deed;
use raftwerk::page::fields::shown as _;
use raftwerk::page::hunting::{AIMS, Catch, Hunting, Wish as _};
use raftwerk::page::look::{Asks, Look, LookMsg};
use raftwerk::page::outside::Outside;
use raftwerk::page::school::{School, SchoolMsg, finished};
use raftwerk::page::settings::{broken_runs, keeps};
use raftwerk::page::share::figure;
use raftwerk::page::time::{Ticked, Time};
use raftwerk::page::traced::{FOUND_MAX, Traced};
use raftwerk::page::{Draws, FuturesMsg};
use raftwerk::raft::classic::{Off, Place as _};
use raftwerk::raft::kraft::{Answer as _, PIECE};
use raftwerk::raft::{Answer as _, Armed, Ask as _, Ended, Form, Ran, TRAFFIC_PARTS, Theme, Upcoming};
use raftwerk::scenario::v1::shown as _;
use raftwerk::sim::{Alarm, Ask as _, CallFate, CallNote, Fate, Mail, Marked, Says, Taken, Want, What as _};
use raftwerk::text::{Around, Art, Sign, Signs, Thing, Tongue, Words as _};
use raftwerk::trace::{Flying, Known, Mind, Turn as _, Unread, What as _, Wrong};
use raftwerk::view::draw::{bars, closed, fuse, long, moved, on, pill, spark};
use raftwerk::view::inspect::marked;
use raftwerk::view::islands::{Island, Islands};
use raftwerk::view::layout::{Floor, Spot};
use raftwerk::view::narration::last_moment;
use raftwerk::view::place::{Crowd, FULL, Ground, Places, SMALL, has_large_places};
use raftwerk::view::reigns::{Reign, Reigns, reigns as _};
use raftwerk::view::say::{altered, because, cannot, short, speak, tongue};
use raftwerk::view::scene::{Fuse, LOG_PLACES, Manner, Place as _, Strip};
use raftwerk::view::traced::reigns as _;
use raftwerk::view::{Kinds, Need, Sieve, needs};
