//! Prepares files, images and videos for download. `www/bridge` saves them.

use crate::app::common::model::files::file_name;
use crate::app::common::ui::bridge::{Bridge, download};
use crate::app::panels::share;
use crate::app::panels::share::model::export::{check_diagram, range};
use crate::app::panels::share::model::links;
use crate::app::stage::narration::view::summary::narration;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::saved_runs::model::current::Runs;
use crate::app::stage::saved_runs::model::store;
use crate::scenario::plain;
use crate::session::Session;
use crate::text::Failure;

/// Longer titles are truncated in file names and images.
const TITLE_CHARS_MAX: usize = 80;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Scenario,
    Text,
    JsonLines,
    Mermaid,
    Svg,
    Png,
    Video,
}

/// Offers the runs that could not be saved for download.
pub fn unsaved_runs(runs: &Runs) {
    for session in runs.unsaved() {
        let name = format!("{}.json", file_name(&session.base().title));
        store::backup(session).iter().for_each(|text| download(&name, "application/json", text));
    }
}

pub fn walkthrough(walkthrough: &crate::lesson::walkthrough::Walkthrough) {
    let name = file_name(&plain(&walkthrough.title, TITLE_CHARS_MAX));
    download(&format!("{name}.json"), "application/json", &walkthrough.to_file());
}

/// Offers the answers of the current lesson for download.
pub fn answers(run: RunContext<'_>) {
    if let (Some(course), Some(session)) = (run.lesson_player.latest(), run.session) {
        let [.., result] = links::lesson(course, session, &crate::app::common::ui::browser::shared_address());
        download(&format!("{}.txt", course.name()), "text/plain", &result);
    }
}

/// Starts the download of a file or an image. For a video, it returns the first and the last event that the page must
/// play. `from_text` and `to_text` are the times in seconds, as the user typed them.
///
/// # Errors
/// [`Failure`] if the range cannot be exported, or if Mermaid will not render the exported diagram.
pub fn start_export(session: &Session, format: Format, from: &str, to: &str) -> Result<Option<(u64, u64)>, Failure> {
    let title = plain(&session.base().title, TITLE_CHARS_MAX);
    let name = file_name(&title);
    let save = |extension: &str, mime_type, text: String| download(&format!("{name}.{extension}"), mime_type, &text);
    match format {
        Format::Svg | Format::Png => {
            let kind = if matches!(format, Format::Svg) { "svg" } else { "png" };
            // The caption describes the last event, as it would after a single step.
            let caption = narration(session, true).headline.plain(session.names());
            Bridge::SaveImage.send(
                &serde_json::json!({ "name": name, "format": kind, "title": title, "caption": caption }).to_string(),
            );
        }
        Format::Video => {
            let (_, first, last) = range(session, from, to)?;
            Bridge::StartVideo.send(&serde_json::json!({ "name": name, "title": title }).to_string());
            return Ok(Some((first, last)));
        }
        Format::Scenario => save("json", "application/json", session.run().to_json() + "\n"),
        Format::Mermaid => {
            let (session, first, last) = range(session, from, to)?;
            let diagram = share::view::mermaid(&session, first, last);
            // The file is saved even if it is too long for Mermaid. The error is then only a warning.
            save("mmd", "text/plain", diagram.clone());
            check_diagram(&diagram, &session, from, to)?;
        }
        Format::JsonLines => {
            let (session, first, last) = range(session, from, to)?;
            save("jsonl", "application/jsonl", share::view::as_json_lines(&share::view::lines(&session, first, last)));
        }
        Format::Text => {
            let (session, first, last) = range(session, from, to)?;
            save("txt", "text/plain", share::view::as_text(&share::view::lines(&session, first, last)));
        }
    }
    Ok(None)
}
