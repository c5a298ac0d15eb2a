//! Prepares files, images and videos for download. `www/bridge` saves them.

use crate::app::common::model::files::file_name;
use crate::app::common::ui::bridge::{Bridge, download};
use crate::app::panels::share::model::export::{check_diagram, parse_step_range};
use crate::app::panels::share::model::links;
use crate::app::panels::share::model::run_files::RunFile;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::saved_runs::model::current::Runs;
use crate::app::stage::saved_runs::model::store;
use crate::report::export;
use crate::scenario::plain;
use crate::session::Session;
use crate::text::Failure;

/// Longer titles are truncated in file names and images.
const TITLE_CHARS_MAX: usize = 80;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Run(RunFile),
    Text,
    JsonLines,
    Mermaid,
    Svg,
    Png,
    Video,
}

/// Offers the runs that could not be saved for download.
pub fn download_unsaved_runs(runs: &Runs) {
    for session in runs.unsaved() {
        let name = format!("{}.json", file_name(&session.base().title));
        store::backup(session).iter().for_each(|text| download(&name, "application/json", text));
    }
}

pub fn download_walkthrough(walkthrough: &crate::lesson::walkthrough::Walkthrough) {
    let file_stem = file_name(&plain(&walkthrough.title, TITLE_CHARS_MAX));
    download(&format!("{file_stem}.json"), "application/json", &walkthrough.to_file());
}

/// Offers the answers of the current lesson for download.
pub fn download_answers(run: RunContext<'_>) {
    if let (Some(course), Some(session)) = (run.lesson_player.latest(), run.session) {
        let [.., answers_text] = links::lesson(course, session, &crate::app::common::ui::browser::shared_address());
        download(&format!("{}.txt", course.name()), "text/plain", &answers_text);
    }
}

/// Starts the download of a file or an image. For a video, it returns the first and the last event that the page must
/// play. `from_text` and `to_text` are the times in seconds, as the user typed them.
///
/// # Errors
/// [`Failure`] if the range cannot be exported, or if Mermaid will not render the exported diagram.
pub fn start_export(
    session: &Session,
    format: Format,
    from_text: &str,
    to_text: &str,
) -> Result<Option<(u64, u64)>, Failure> {
    let title = plain(&session.base().title, TITLE_CHARS_MAX);
    let file_stem = file_name(&title);
    let save =
        |extension: &str, mime_type, text: String| download(&format!("{file_stem}.{extension}"), mime_type, &text);
    match format {
        Format::Svg | Format::Png => {
            let image_format = if matches!(format, Format::Svg) { "svg" } else { "png" };
            Bridge::SaveImage
                .send(&serde_json::json!({ "name": file_stem, "format": image_format, "title": title }).to_string());
        }
        Format::Video => {
            let (_, first_step, last_step) = parse_step_range(session, from_text, to_text)?;
            Bridge::StartVideo.send(&serde_json::json!({ "name": file_stem, "title": title }).to_string());
            return Ok(Some((first_step, last_step)));
        }
        Format::Run(file) => file.texts(session).into_iter().for_each(|text| save("json", "application/json", text)),
        Format::Mermaid => {
            let (session, first_step, last_step) = parse_step_range(session, from_text, to_text)?;
            let diagram = export::mermaid(&session, first_step, last_step);
            // The file is saved even if it is too long for Mermaid. The error is then only a warning.
            save("mmd", "text/plain", diagram.clone());
            check_diagram(&diagram, &session, from_text, to_text)?;
        }
        Format::JsonLines => {
            let (session, first_step, last_step) = parse_step_range(session, from_text, to_text)?;
            save("jsonl", "application/jsonl", export::as_json_lines(&export::lines(&session, first_step, last_step)));
        }
        Format::Text => {
            let (session, first_step, last_step) = parse_step_range(session, from_text, to_text)?;
            save("txt", "text/plain", export::as_text(&export::lines(&session, first_step, last_step)));
        }
    }
    Ok(None)
}
