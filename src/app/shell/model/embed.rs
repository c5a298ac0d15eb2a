//! Validates and answers the requests of a *host*: a page that embeds the simulator in an iframe, and controls it with
//! messages such as `"play"` or `"step"`. `docs/reference/embed.md` describes them.

use super::page::Page;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::view::wording;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::scenario::link::LinkError;
use crate::scenario::{Code, InputError, Run, action_from_wire, read_json};
use crate::session::{ActError, Opening};
use serde_json::{Value, json};

const NO_RUN: &str = "no run is open";
/// The longest replay for which a host waits, in steps.
const STEPS_MAX: u64 = 200_000;

/// Why a request was rejected.
enum Refusal {
    /// The request is invalid.
    Wrong(InputError),
    /// The request failed for another reason, given as an error code and a message.
    Cannot(&'static str, String),
}

impl From<InputError> for Refusal {
    fn from(error: InputError) -> Self {
        Self::Wrong(error)
    }
}

impl Refusal {
    fn answer(&self) -> Value {
        match self {
            Self::Wrong(error) => {
                json!({ "error": { "code": error.code.name(), "path": error.path, "message": error.to_string() } })
            }
            Self::Cannot(code, message) => json!({ "error": { "code": code, "path": "", "message": message } }),
        }
    }
}

/// Handles a host's request and returns the response. The response repeats the request's number, so that the caller can
/// match them.
pub fn serve(page: &mut Page, request: &str, outside: &mut dyn PageEnvironment) -> Option<String> {
    let (number, request) = serde_json::from_str::<(u64, String)>(request).ok()?;
    let request: Value = serde_json::from_str(&request).unwrap_or_default();
    // A request is a string, or an object with one field.
    let (word, what) = match &request {
        Value::String(word) => (word.as_str(), &Value::Null),
        Value::Object(fields) if fields.len() == 1 => {
            fields.iter().next().map_or(("", &Value::Null), |(word, what)| (word.as_str(), what))
        }
        _ => ("", &Value::Null),
    };
    let answer =
        handle_host_request(page, word, what, outside).map_or_else(|refusal| refusal.answer(), |()| state(page));
    page.project();
    Some(json!([number, answer]).to_string())
}

/// Whether the host should see the run as playing. That includes playing towards a fixed stop: a lesson's next
/// [beat](crate::lesson::beat::Beat), or the answer to a shared question.
fn is_playing(page: &Page) -> bool {
    let is_guided = page.school.unfinished_passage().is_some() || page.context().ending_ahead().is_some();
    page.time.is_playing() || page.time.is_going() && is_guided
}

/// The current state of the run, as the host receives it.
fn state(page: &Page) -> Value {
    let Some(session) = page.session() else {
        return Refusal::Cannot(Code::CannotBeDone.name(), NO_RUN.into()).answer();
    };
    json!({
        "position": session.position().to_string(),
        "length": session.length().to_string(),
        "now_us": session.playhead_us().to_string(),
        "sentence": wording::plain(session, &wording::describe(session, session.last_trace(), session.is_open())),
        "link": session.run().to_link(),
        "is_playing": is_playing(page),
    })
}

fn handle_host_request(
    page: &mut Page,
    word: &str,
    what: &Value,
    outside: &mut dyn PageEnvironment,
) -> Result<(), Refusal> {
    let document = match (word, what) {
        ("open", Value::String(text)) => {
            page.open_document(text, crate::app::stage::saved_runs::model::current::Source::Given, outside)
        }
        _ => Ok(false),
    };
    if document.map_err(|error| Refusal::Cannot(error.code(), error.to_string()))? {
        return Ok(());
    }
    match (word, what) {
        ("open", Value::String(text)) => match crate::app::stage::saved_runs::model::input::decode_link(text) {
            Ok(Some(record)) => open_for_host(page, record, outside),
            Ok(None) => Err(Refusal::Cannot("empty", "the input contains no run".into())),
            Err(LinkError::Invalid(error)) => Err(error.into()),
            Err(error) => Err(Refusal::Cannot(error.code(), error.to_string())),
        },
        ("scenario", scenario) => {
            let record = Run::read("scenario", &scenario.to_string())?;
            open_for_host(page, record, outside)
        }
        ("state", Value::Null) => Ok(()),
        ("play" | "pause", Value::Null) => {
            if is_playing(page) != (word == "play") {
                page.handle(Effect::Time(TimeMsg::PlayPause).into(), 0, outside);
            }
            // A host decides for itself when to stop.
            if word == "play" && page.context().ending_ahead().is_some() {
                page.time.play();
            }
            Ok(())
        }
        _ => step_or_apply(page, word, what),
    }
}

/// Handles the requests that pause the run and then move or change it.
fn step_or_apply(page: &mut Page, word: &str, what: &Value) -> Result<(), Refusal> {
    let cannot = |error: ActError| match error {
        ActError::Input(error) => Refusal::Wrong(error),
        other => Refusal::Cannot(Code::CannotBeDone.name(), other.to_string()),
    };
    page.time.stop();
    let session = page.runs.session_mut();
    let session = session.ok_or_else(|| Refusal::Cannot(Code::CannotBeDone.name(), NO_RUN.into()))?;
    match (word, what) {
        ("step", Value::Null) => {
            session.step_and_look();
        }
        ("step_back", Value::Null) => session.step_back(),
        ("seek", Value::String(step)) => {
            let bad = || InputError::new(Code::Shape, "seek", "expected a position as a string, such as \"12\"");
            let step: u64 = step.parse().map_err(|_| bad())?;
            session.seek(step.min(session.length()));
        }
        ("apply", command) => {
            let command = action_from_wire(&read_json("command", &command.to_string())?)?;
            // The embed interface has no branches, so only the current one is kept.
            session.forget_others();
            session.perform(command).map_err(cannot)?;
        }
        _ => return Err(InputError::new(Code::Shape, "do", "unknown request type").into()),
    }
    page.school.follow_position(session);
    Ok(())
}

/// Opens a run synchronously. A run with a long replay is rejected: the host must put it in the frame's URL, where the
/// page asks the user first.
fn open_for_host(page: &mut Page, record: Run, outside: &mut dyn PageEnvironment) -> Result<(), Refusal> {
    let mut opening = Opening::of(record)?;
    let (_, steps) = opening.progress();
    if steps > STEPS_MAX {
        let says = format!(
            "there are {steps} events to replay; open runs with more than {STEPS_MAX} events through the frame’s URL"
        );
        return Err(InputError::new(Code::TooMuch, "view.position", says).into());
    }
    while !opening.go_on(STEPS_MAX)? {}
    let session = opening.finish()?;
    page.time.stop();
    page.look.close();
    page.school.go_away();
    page.runs.begin(session, outside);
    Ok(())
}
