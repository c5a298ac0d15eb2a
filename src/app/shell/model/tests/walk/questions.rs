//! The checks on a shared question. Each opens what *Share* offers in the tab of a new reader.

use super::super::questions::{SEE_WHAT_HAPPENS, shown_answer};
use super::super::tab::BrowserTab;
use super::checks::{Check, Step, Verdict, named, require, require_equal};
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::panels::share::model::links::{RUN_EMBED_SIZE, embed_route};
use crate::app::panels::share::model::run_files::RunFile;
use crate::app::panels::share::model::targets::{Sharing, Target};
use crate::app::shell::model::page::Page;
use crate::app::shell::model::slide::Slide;
use crate::app::stage::playback::model::player::{Pace, PlaybackMsg};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::steps::view::list::{StepFilter, listed_steps};
use crate::app::stage::steps::view::recap::recap;
use crate::scenario::Chapter;

pub const QUESTION_CHECKS: &[Check] = named![
    a_reader_gets_the_answer_that_share_showed,
    nothing_shows_the_answer_before_the_reader_asks,
    every_carrier_gives_back_the_same_question,
];

/// What *Share* offers, while that panel is open in the sandbox.
fn open_sharing(step: &Step<'_>) -> Option<Sharing> {
    let page = step.visitor.page();
    let is_sharing = page.view_state.overlay() == Overlay::Share && step.after.shown.is_some();
    is_sharing.then(|| page.sharing())?
}

fn a_reader_gets_the_answer_that_share_showed(step: &Step<'_>) -> Verdict {
    let Some(sharing) = open_sharing(step) else { return Ok(()) };
    let Some(answers) = sharing.note.answers.clone() else { return Ok(()) };
    let mut reader = BrowserTab::open(&sharing.route.to_url(""));
    // A note that ends at its own moment has nothing to play.
    if !sharing.note.is_question() && reader.page().context().question_ending_ahead().is_none() {
        return Ok(());
    }
    reader.send(Effect::Playback(PlaybackMsg::Pace(Pace::Fast)));
    reader.play(SEE_WHAT_HAPPENS);
    require_equal(&Some(answers.preview), &shown_answer(&reader))
}

/// All text that the page has prepared for its panels, whether they are visible or not.
fn prepared_text(page: &Page) -> String {
    let source = page.source();
    let card = source.narration().and_then(|narration| source.chapter_card(&narration));
    let contents = source.panel_contents(&|_| true, Widths::default());
    let analyses = (contents.outcomes, contents.forecasts, contents.previews, contents.sequence);
    let slide = Slide::of(page).map(|slide| slide.text);
    format!("{:?}", (card, source.caption(), source.steps(), source.timeline(), analyses, page.sharing(), slide))
}

fn nothing_shows_the_answer_before_the_reader_asks(step: &Step<'_>) -> Verdict {
    let Some(sharing) = open_sharing(step).filter(|sharing| sharing.note.is_question()) else { return Ok(()) };
    let Some(answers) = sharing.note.answers else { return Ok(()) };
    let mut reader = BrowserTab::open(&sharing.route.to_url(""));
    let session = reader.page().session().ok_or("the link does not open")?;
    // A line of the answer may repeat something that has happened before the question, too.
    let past = format!("{:?} {:?}", recap(session), listed_steps(&session.detached(), StepFilter::default()));
    let headline = answers.preview.headline.lines().map(str::to_owned);
    let secrets = answers.preview.evidence.steps.iter().cloned().chain(headline);
    let secrets: Vec<_> = secrets.filter(|secret| !past.contains(secret.as_str())).collect();
    let presses = [
        Effect::Show(Overlay::Share),
        Effect::Show(Overlay::None),
        Effect::View(ViewMsg::OpenTools),
        Effect::View(ViewMsg::ToggleProtocolView),
        Effect::Show(Overlay::Share),
    ];
    for press in presses {
        reader.send(press.clone());
        let text = prepared_text(reader.page());
        let leaked = secrets.iter().find(|secret| text.contains(secret.as_str()));
        require(leaked.is_none(), || format!("after {press:?}, the page has {leaked:?}"))?;
    }
    Ok(())
}

/// A question as its reader has it.
#[derive(Debug, PartialEq)]
struct Received {
    question: Chapter,
    state_digest: u64,
    /// The position at which its answer ends, and whether that answer is who can become leader.
    ending: Option<(u64, bool)>,
}

impl Received {
    fn by(mut reader: BrowserTab) -> Option<Self> {
        reader.send(Effect::BackToQuestion);
        let page = reader.page();
        Some(Self {
            question: page.context().question()?.clone(),
            state_digest: page.session()?.digests().state,
            ending: page.view_state.question_ending.map(|ending| (ending.position, ending.is_next_leader)),
        })
    }
}

fn tab_with_file(text: &str) -> BrowserTab {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::Runs(RunsMsg::OpenText(text.to_owned())));
    tab
}

/// An HTML file opens the link itself, so it needs no check of its own.
fn every_carrier_gives_back_the_same_question(step: &Step<'_>) -> Verdict {
    let Some(sharing) = open_sharing(step).filter(|sharing| sharing.target() == Target::Moment) else { return Ok(()) };
    let session = step.visitor.page().session().ok_or("no run is open")?;
    let from_link = Received::by(BrowserTab::open(&sharing.route.to_url("")));
    if from_link.is_none() {
        return Ok(());
    }
    let embed_code = embed_route("", &sharing.route, "", RUN_EMBED_SIZE);
    let embed_url = embed_code.split('"').nth(1).ok_or("the embed has no URL")?.replace("&amp;", "&");
    let mut carriers = vec![("embed", BrowserTab::open(&embed_url))];
    // A scenario has only the branch on screen.
    if session.note_anchor().is_none_or(|anchor| anchor.branch == session.branch()) {
        carriers.push(("scenario", tab_with_file(&RunFile::Scenario.texts(session)[0])));
    }
    // The file with all branches has the format of a saved run. It opens for the author, who shares it again.
    if session.note_anchor().is_some() {
        let author = tab_with_file(&RunFile::AllBranches.texts(session)[0]);
        carriers.push(("saved run", BrowserTab::open(&author.shared())));
    }
    for (name, reader) in carriers {
        require_equal(&from_link, &Received::by(reader)).map_err(|detail| format!("{name}: {detail}"))?;
    }
    Ok(())
}
