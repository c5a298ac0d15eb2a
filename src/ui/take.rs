//! What can be taken away: files and pictures. `www/bridge` gives them to the visitor.

use super::bridge::{Bridge, download};
use super::words::Take;
use raftwerk::page::export::range;
use raftwerk::scenario::{InputError, plain, to_json};
use raftwerk::session::Session;
use raftwerk::view::export;
use raftwerk::view::narration::narration;

/// A file's name made of a title: letters, digits and hyphens.
fn file_name(title: &str) -> String {
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut name = words.collect::<Vec<_>>().join("-").to_ascii_lowercase();
    name.truncate(60);
    if name.is_empty() { "raftwerk".into() } else { name }
}

/// Gives the visitor a file or a picture. For a video it gives the events from which and to which the page has to play.
///
/// # Errors
/// [`InputError`] that names the field with a number that is none.
pub fn take(session: &Session, take: Take, from: &str, to: &str) -> Result<Option<(u64, u64)>, InputError> {
    let title = plain(&session.settings().title, 80);
    let name = file_name(&title);
    let save = |ending: &str, kind: &str, text: String| {
        download(&format!("{name}.{ending}"), kind, &text);
    };
    match take {
        Take::Svg | Take::Png => {
            let kind = if matches!(take, Take::Svg) { "svg" } else { "png" };
            let says = narration(session, true).headline.plain(session.names());
            Bridge::Picture.send(
                &serde_json::json!({ "name": name, "format": kind, "title": title, "caption": says }).to_string(),
            );
        }
        Take::Film => {
            let range = range(session, from, to)?;
            Bridge::Film.send(&serde_json::json!({ "name": name, "title": title }).to_string());
            return Ok(Some(range));
        }
        Take::Scenario => save("json", "application/json", to_json(&session.record()) + "\n"),
        Take::Mermaid => {
            let (from, to) = range(session, from, to)?;
            save("mmd", "text/plain", export::mermaid(session, from, to));
        }
        Take::JsonLines => {
            let (from, to) = range(session, from, to)?;
            save("jsonl", "application/jsonl", export::as_json_lines(&export::lines(session, from, to)));
        }
        Take::Text => {
            let (from, to) = range(session, from, to)?;
            save("txt", "text/plain", export::as_text(&export::lines(session, from, to)));
        }
    }
    Ok(None)
}
