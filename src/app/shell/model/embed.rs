//! Validates and answers the requests of a *host*: a page that embeds the simulator in an iframe, and controls it with
//! messages such as `"play"` or `"step"`. `docs/guides/embed.md` describes them.

use super::page::Page;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::saved_runs::model::current::Source;
use crate::document::input::decode_link;
use crate::report::wording;
use crate::scenario::link::LinkError;
use crate::scenario::{Code, InputError, Run, command_from_wire, read_json};
use crate::session::{ActError, Opening};
use serde_json::{Value, json};

const NO_RUN: &str = "no run is open";
/// The longest replay for which a host waits, in steps.
const REPLAY_STEPS_MAX: u64 = 200_000;

/// Why a request was rejected.
enum Rejection {
    /// The request is invalid.
    Invalid(InputError),
    /// The request failed for another reason, given as an error code and a message.
    Failed(&'static str, String),
}

impl From<InputError> for Rejection {
    fn from(error: InputError) -> Self {
        Self::Invalid(error)
    }
}

impl Rejection {
    fn response(&self) -> Value {
        match self {
            Self::Invalid(error) => {
                json!({ "error": { "code": error.code.name(), "path": error.path, "message": error.to_string() } })
            }
            Self::Failed(code, message) => json!({ "error": { "code": code, "path": "", "message": message } }),
        }
    }
}

/// Handles a host's request and returns the response. The response repeats the request's id, so that the caller can
/// match them.
pub fn serve(page: &mut Page, request: &str, environment: &mut dyn PageEnvironment) -> Option<String> {
    let (request_id, request) = serde_json::from_str::<(u64, String)>(request).ok()?;
    let request: Value = serde_json::from_str(&request).unwrap_or_default();
    // A request is a string, or an object with one field.
    let (request_name, argument) = match &request {
        Value::String(request_name) => (request_name.as_str(), &Value::Null),
        Value::Object(fields) if fields.len() == 1 => fields
            .iter()
            .next()
            .map_or(("", &Value::Null), |(request_name, argument)| (request_name.as_str(), argument)),
        _ => ("", &Value::Null),
    };
    let response = handle_host_request(page, request_name, argument, environment)
        .map_or_else(|rejection| rejection.response(), |()| run_state(page));
    page.project();
    Some(json!([request_id, response]).to_string())
}

/// The current state of the run, as the host receives it.
fn run_state(page: &Page) -> Value {
    let Some(session) = page.session() else {
        return Rejection::Failed(Code::CannotBeDone.name(), NO_RUN.into()).response();
    };
    json!({
        "position": session.position().to_string(),
        "length": session.length().to_string(),
        "now_us": session.playhead_us().to_string(),
        "sentence": wording::plain(session, &wording::describe(session, session.last_step(), session.is_open())),
        "link": session.run().to_link(),
        "is_playing": page.playback.is_active(),
    })
}

fn handle_host_request(
    page: &mut Page,
    request_name: &str,
    argument: &Value,
    environment: &mut dyn PageEnvironment,
) -> Result<(), Rejection> {
    let to_rejection = |error: LinkError| Rejection::Failed(error.code(), error.to_string());
    // A link may hold a walkthrough or a state table instead of a run.
    if let ("open", Value::String(link)) = (request_name, argument)
        && page.open_document(link, Source::Input, environment).map_err(to_rejection)?
    {
        return Ok(());
    }
    match (request_name, argument) {
        ("open", Value::String(link)) => match decode_link(link) {
            Ok(Some(run)) => open_for_host(page, run, environment),
            Ok(None) => Err(Rejection::Failed("empty", "the input contains no run".into())),
            Err(LinkError::Invalid(error)) => Err(error.into()),
            Err(error) => Err(to_rejection(error)),
        },
        ("scenario", scenario) => {
            let run = Run::read("scenario", &scenario.to_string())?;
            open_for_host(page, run, environment)
        }
        ("state", Value::Null) => Ok(()),
        ("play", Value::Null) if page.context().is_reading() => {
            page.handle(Effect::PlayBeats.into(), /* narration_word_count */ 0, environment);
            Ok(())
        }
        ("play" | "pause", Value::Null) => {
            if page.playback.is_active() != (request_name == "play") {
                let narration_words = 0;
                page.handle(Effect::Playback(PlaybackMsg::PlayPause).into(), narration_words, environment);
            }
            // *Play* would stop at the answer to a shared question. For a host, it goes on until "pause".
            if request_name == "play" && page.context().question_ending_ahead().is_some() {
                page.playback.play();
            }
            Ok(())
        }
        _ => step_or_apply(page, request_name, argument),
    }
}

/// Handles the requests that pause the run and then move or change it.
fn step_or_apply(page: &mut Page, request_name: &str, argument: &Value) -> Result<(), Rejection> {
    let to_rejection = |error: ActError| match error {
        ActError::Input(error) => Rejection::Invalid(error),
        other => Rejection::Failed(Code::CannotBeDone.name(), other.to_string()),
    };
    page.playback.stop();
    let session = page.runs.session_mut();
    let session = session.ok_or_else(|| Rejection::Failed(Code::CannotBeDone.name(), NO_RUN.into()))?;
    match (request_name, argument) {
        ("step", Value::Null) => {
            session.step_and_look();
        }
        ("step_back", Value::Null) => session.step_back(),
        ("seek", Value::String(step)) => {
            let invalid_position =
                || InputError::new(Code::Shape, "seek", "expected a position as a string, such as \"12\"");
            let step: u64 = step.parse().map_err(|_| invalid_position())?;
            session.seek(step.min(session.length()));
        }
        ("apply", command) => {
            let action = command_from_wire(&read_json("command", &command.to_string())?)?;
            // The embed interface has no branches, so only the current one is kept.
            session.forget_others();
            session.act(action).map_err(to_rejection)?;
        }
        _ => return Err(InputError::new(Code::Shape, "do", "unknown request type").into()),
    }
    page.lesson_player.sync_beat_with_position(session);
    Ok(())
}

/// Opens a run synchronously. A run with a long replay is rejected: the host must put it in the frame's URL, where the
/// page asks the user first.
fn open_for_host(page: &mut Page, run: Run, environment: &mut dyn PageEnvironment) -> Result<(), Rejection> {
    let mut opening = Opening::of(run)?;
    let (_, replay_steps) = opening.progress();
    if replay_steps > REPLAY_STEPS_MAX {
        let message = format!(
            "there are {replay_steps} events to replay; \
             open runs with more than {REPLAY_STEPS_MAX} events through the frame’s URL"
        );
        return Err(InputError::new(Code::TooMuch, "view.position", message).into());
    }
    while !opening.go_on(REPLAY_STEPS_MAX)? {}
    let session = opening.finish()?;
    page.playback.stop();
    // Close any panel, and pause any lesson.
    page.view_state.close();
    page.lesson_player.pause_for_other_run();
    page.runs.begin(session, environment);
    Ok(())
}
