//! The content of an exported image, or of one frame of a video: the text, the cluster and the node table on a 16:9
//! slide. It is laid out for that slide, so it does not depend on the user's screen. All sizes are in rem.

use super::narrated::message_details;
use super::page::Page;
use super::source::choice::source_in;
use super::source::interface::Source;
use crate::app::common::model::route::Route;
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::panels::share::model::answers::AnswerPreview;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::cluster::view::arrows::{DETAILED_NODES_MAX, MessageDetails};
use crate::app::stage::cluster::view::bands::Band;
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::request_receipt::RequestReceipt;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::model::caption::note_text;
use crate::app::stage::narration::model::differences::Differences;
use crate::app::stage::node_table::view::columns::LogSpace;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::node_table::view::width::TableWidth;
use crate::app::stage::playback::model::moment::ExactMoment;
use crate::app::stage::playback::model::player::PlaybackState;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::ending::RunIdentity;
use crate::app::stage::run::model::lesson_player::LessonPlayer;
use crate::app::stage::run::model::live_question::LiveQuestion;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::Overlay;
use crate::label;
use crate::raft::ReplicaSet;
use crate::scenario::{Chapter, ChosenEnding};
use crate::session::{NoteAnchor, Session};
use std::rc::Rc;

/// The slide without its margins, and the part of that beside the text. See `www/styles/slide.css`.
const INNER_WIDTH: f64 = 57.0;
const INNER_HEIGHT: f64 = 30.75;
const PICTURE_WIDTH: f64 = 43.0;
const TEXT_ROW_HEIGHT: f64 = 4.5;
const NARROW_TABLE_WIDTH: f64 = 18.75;
const WIDE_TABLE_WIDTH: f64 = 22.5;
/// A table below the ring has the whole width. Its columns are chosen for less, which leaves space around the entries.
const LOWER_CONTENT_WIDTH: f64 = 42.0;
const LOWER_PROTOCOL_CONTENT_WIDTH: f64 = 49.0;
const SIDE_TABLE_HEIGHT: f64 = 27.75;
const LOWER_TABLE_HEIGHT: f64 = 11.5;
const SIDE_HEADING_HEIGHT: f64 = 3.0;
/// The height that a table needs besides its rows.
const TABLE_FRAME: f64 = 4.5;
/// The most rows that fit on a slide if each entry shows its command and its term on separate lines.
const LARGE_ROWS_MAX: u8 = 7;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlideShape {
    /// The text, the cluster and the table stand side by side, as in a presentation.
    Columns,
    /// For long logs, and for the variables of the protocol view.
    TableBelow,
    /// For a ring of many nodes.
    TextAbove,
    /// Two compared runs beside the text, each with its heading above it and its table below.
    Pair,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SlideLayout {
    pub shape: SlideShape,
    pub stage_width: f64,
    pub stage_height: f64,
    pub row_height: f64,
}

/// The names of the two runs that the user compares. A lesson's slide has only its main run.
fn compared_names(run: RunContext<'_>) -> Option<[String; 2]> {
    run.compared_run?.names(run.session?)
}

impl SlideLayout {
    /// The layout, and the space of the table if there is one.
    fn plan(page: &Page, session: &Session) -> (Self, Option<LogSpace>) {
        let rows = session.sim().replicas();
        let row_height = |table_height: f64| ((table_height - TABLE_FRAME) / f64::from(rows)).clamp(1.0, 3.0);
        let mut layout = Self {
            shape: SlideShape::Columns,
            stage_width: PICTURE_WIDTH,
            stage_height: INNER_HEIGHT,
            row_height: row_height(SIDE_TABLE_HEIGHT),
        };
        let has_two_runs = compared_names(page.context()).is_some();
        if has_two_runs {
            layout.shape = SlideShape::Pair;
            layout.stage_width /= 2.0;
            layout.stage_height -= SIDE_HEADING_HEIGHT;
        }
        if page.source().arrangement((INNER_WIDTH, INNER_HEIGHT)) == Arrangement::Simple(None) {
            return (layout, None);
        }
        if has_two_runs {
            layout.row_height = row_height(LOWER_TABLE_HEIGHT);
            // Two large rings leave no space for their tables.
            if usize::from(rows) > DETAILED_NODES_MAX {
                return (layout, None);
            }
            layout.stage_height -= TABLE_FRAME + layout.row_height * f64::from(rows);
            return (layout, Some(LogSpace { width_rem: layout.stage_width, ..LogSpace::default() }));
        }
        let is_narrow = page.table_plan.width == TableWidth::Narrow;
        let width_rem = if is_narrow { NARROW_TABLE_WIDTH } else { WIDE_TABLE_WIDTH };
        let mut space = LogSpace { width_rem, is_large: rows <= LARGE_ROWS_MAX, ..LogSpace::default() };
        // A video keeps one shape, even if its logs grow.
        let needed_width =
            if page.recording.is_active { page.table_plan.width } else { TableWidth::for_sandbox(session) };
        if usize::from(rows) > DETAILED_NODES_MAX {
            layout.shape = SlideShape::TextAbove;
            layout.stage_width = INNER_WIDTH - width_rem;
            layout.stage_height -= TEXT_ROW_HEIGHT;
        } else if page.view_state.is_protocol_view || needed_width == TableWidth::Full {
            layout.shape = SlideShape::TableBelow;
            layout.row_height = row_height(LOWER_TABLE_HEIGHT);
            layout.stage_height -= TABLE_FRAME + layout.row_height * f64::from(rows);
            let width_rem =
                if page.view_state.is_protocol_view { LOWER_PROTOCOL_CONTENT_WIDTH } else { LOWER_CONTENT_WIDTH };
            space = LogSpace { width_rem, is_large: false, ..LogSpace::default() };
        } else {
            layout.stage_width -= width_rem;
        }
        (layout, Some(space))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SlideText {
    pub headline: String,
    pub body: String,
    pub recap: Vec<String>,
    pub choices: Vec<String>,
}

impl SlideText {
    /// The answer that is on screen, to a shared question or to *Who can become leader?*.
    fn of_answer(run: RunContext<'_>, session: &Session) -> Option<Self> {
        let question = run.whole_question().filter(|_| run.is_at_question_ending() || run.shows_next_leader_answer());
        let (question, ending) = match question {
            Some(question) if run.is_at_question_ending() => (question, ChosenEnding::Until(session.position())),
            question if run.shows_next_leaders() => (question.unwrap_or_default(), ChosenEnding::NextLeader),
            _ => return None,
        };
        let AnswerPreview { headline, explanation, is_written, evidence } =
            AnswerPreview::of(session, &question, ending);
        let body = if is_written { label!("answer-by-author") } else { explanation };
        Some(Self { headline, body, recap: [evidence.steps, evidence.undecided].concat(), choices: Vec::new() })
    }

    fn of(source: &dyn Source, names: &[String]) -> Self {
        let narration = source.narration().unwrap_or_default();
        let Some(card) = source.chapter_card(&narration) else {
            return Self {
                headline: narration.headline.plain(names),
                body: narration.line().plain(names),
                ..Self::default()
            };
        };
        let body = match card.beat {
            Some(beat) => {
                [beat.text_before.plain(names), beat.highlighted_phrase, beat.text_after.plain(names)].concat()
            }
            None => card.text.plain(names),
        };
        match card.question {
            Some(headline) => {
                let choices = card.choices.into_iter().map(|choice| choice.text).collect();
                Self { headline, body, recap: card.recap, choices }
            }
            None if !card.headline.is_empty() => Self { headline: card.headline, body, ..Self::default() },
            None => Self { headline: card.answered_question.unwrap_or(card.title), body, ..Self::default() },
        }
    }
}

/// The second run of a comparison.
pub struct ComparedSide {
    /// The names of both runs.
    pub names: [String; 2],
    pub headlines: [String; 2],
    pub playhead_us: u64,
    pub scene: Rc<Scene>,
    pub request_receipt: Option<RequestReceipt>,
    pub table: Option<Rc<NodeTable>>,
}

impl ComparedSide {
    fn of(page: &Page, run: RunContext<'_>, source: &dyn Source, table_space: Option<LogSpace>) -> Option<Self> {
        Some(Self {
            names: compared_names(run)?,
            headlines: source.side_headlines().unwrap_or_default(),
            playhead_us: run.compared_run?.session().playhead_us(),
            scene: Rc::new(page.compared_scene()?.clone()),
            request_receipt: source.compared_receipt(),
            table: table_space.and_then(|space| source.compared_table(space.width_rem)).map(Rc::new),
        })
    }
}

pub struct Slide {
    pub layout: SlideLayout,
    pub text: SlideText,
    pub scene: Rc<Scene>,
    pub bands: Vec<Band>,
    pub clients: Rc<[NamedClient]>,
    pub client_count: u8,
    pub request_receipt: Option<RequestReceipt>,
    pub details: MessageDetails,
    pub callout: Option<Callout>,
    pub marked_nodes: ReplicaSet,
    pub table: Option<Rc<NodeTable>>,
    pub differences: Differences,
    pub compared: Option<ComparedSide>,
}

/// The note or the question of this moment. It is restated for the present position, so that a video has it in every
/// frame that leads up to it.
fn present_question(page: &Page, session: &Session) -> Option<LiveQuestion> {
    let run = page.context();
    if page.lesson_player.course().is_some() || run.is_at_question_ending() || run.shows_next_leaders() {
        return None;
    }
    let position = session.position();
    let unanswered = run.asked_question().filter(|question| question.position >= position);
    let leads_to_note = |anchor: NoteAnchor| anchor.branch == session.branch() && position < anchor.position;
    let has_note = session.is_at_note() || page.recording.is_active && session.note_anchor().is_some_and(leads_to_note);
    let chapter = match session.author_note() {
        Some(_) => session.note_chapter().filter(|_| has_note)?,
        None => unanswered?.clone(),
    };
    let moment = ExactMoment::of(session);
    Some(LiveQuestion {
        shows_code: false,
        chapter: Chapter { position, ..chapter },
        moment,
        previous_moment: moment,
        route: Route::default(),
        run: RunIdentity::default(),
    })
}

impl Slide {
    /// `None` unless *Share* is open or a video is being recorded.
    pub fn of(page: &Page) -> Option<Self> {
        if page.view_state.overlay() != Overlay::Share && !page.recording.is_active {
            return None;
        }
        let Some(question) = present_question(page, page.session()?) else {
            return Self::in_context(page, page.context());
        };
        if !question.chapter.is_question() {
            let slide = Self::in_context(page, page.context())?;
            let body = if slide.compared.is_some() { String::new() } else { slide.text.headline };
            let text = SlideText { headline: note_text(&question.chapter), body, ..SlideText::default() };
            return Some(Self { text, ..slide });
        }
        let mut view_state = page.view_state.clone();
        (view_state.live_question, view_state.question_ending) = (Some(question), None);
        let unanswered = RunContext {
            view_state: &view_state,
            playback: &PlaybackState::default(),
            lesson_player: &LessonPlayer::default(),
            callout: None,
            ..page.context()
        };
        Self::in_context(page, unanswered)
    }

    fn in_context(page: &Page, run: RunContext<'_>) -> Option<Self> {
        let session = run.session?;
        let source = source_in(page, run);
        let (layout, table_space) = SlideLayout::plan(page, session);
        let table_in = |table_space| {
            source.panel_contents(&|pane| pane == Pane::State, Widths { table_space, diagram_rem: 0.0 }).table
        };
        let compared = ComparedSide::of(page, run, &*source, table_space);
        // Each of two runs has its headline above its picture.
        let text = match compared.as_ref().filter(|_| !run.has_open_question() && run.written_answer().is_none()) {
            Some(ComparedSide { names: [first, second], .. }) => {
                let headline = label!("comparison-title", first = first.as_str(), second = second.as_str());
                SlideText { headline, ..SlideText::default() }
            }
            None => SlideText::of_answer(run, session).unwrap_or_else(|| SlideText::of(&*source, session.names())),
        };
        Some(Self {
            layout,
            text,
            differences: source.differences(),
            compared,
            scene: Rc::new(page.scene.clone()?),
            bands: source.bands(),
            clients: source.clients().into(),
            client_count: source.client_count(),
            request_receipt: source.request_receipt(),
            details: message_details(page, None),
            callout: run.callout.cloned(),
            marked_nodes: run.references().unwrap_or_default().nodes,
            table: table_space.and_then(table_in),
        })
    }
}
