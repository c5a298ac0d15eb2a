//! Maps key presses to actions, unless the focused element handles the key itself.

use super::message::RootMsg;
use super::settings::has_character_shortcuts;
use crate::app::common::ui::browser;
use crate::app::panels::documents::model::history::Direction;
use crate::app::shell::model::shortcuts::{Key, Shortcut};
use crate::app::stage::playback::model::player::PlaybackMsg;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// Whether the focused element handles the key itself.
fn is_handled_by_target(event: &KeyboardEvent) -> bool {
    let Some(element) = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok()) else {
        return false;
    };
    let is_within = |selector: &str| element.closest(selector).ok().flatten().is_some();
    let key = event.key();
    is_within("dialog")
        || is_within("input, textarea, select") && key != "Escape"
        || is_within("button, a, summary") && matches!(key.as_str(), " " | "Enter")
}

/// The SVG button that has the focus, such as a node in the cluster view.
fn focused_svg_button(event: &KeyboardEvent) -> Option<web_sys::Element> {
    let element = event.target()?.dyn_into::<web_sys::SvgElement>().ok()?;
    element.closest("[role=button]").ok()?
}

fn undo_direction(event: &KeyboardEvent) -> Option<Direction> {
    match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
        _ if !event.ctrl_key() && !event.meta_key() => None,
        ("z", false) => Some(Direction::Undo),
        ("z", true) => Some(Direction::Redo),
        ("y", false) if event.ctrl_key() => Some(Direction::Redo),
        _ => None,
    }
}

/// The message for a key press; `None` leaves it to the browser.
pub fn message_for_key(event: &KeyboardEvent) -> Option<RootMsg> {
    // Keys that compose text in an input method (IME) are ignored. Safari clears `is_composing` before the last of
    // them, which can then be recognised only by this code.
    const IME_KEY_CODE: u32 = 229;
    if event.default_prevented() || event.is_composing() || event.key_code() == IME_KEY_CODE || event.alt_key() {
        return None;
    }
    if let (" " | "Enter", Some(button)) = (event.key().as_str(), focused_svg_button(event)) {
        return Some(RootMsg::Activate(button));
    }
    // On a screen of text, the browser needs the keys for scrolling. *Practice* has no shortcuts.
    let is_run_covered = browser::has_element(".screen, .header .drawer");
    if is_run_covered && !matches!(event.key().as_str(), "Escape" | "?") || browser::has_element(".practice") {
        return None;
    }

    recognise_key(event).map(RootMsg::Key)
}

fn recognise_key(event: &KeyboardEvent) -> Option<Key> {
    // The browser's own undo covers one field at a time, so the editors of documents replace it.
    let target = event.target_dyn_into::<web_sys::Element>();
    let is_in_editor =
        target.is_some_and(|element| matches!(element.closest(".state-editor, .walkthrough-editor"), Ok(Some(_))));
    if let Some(direction) = undo_direction(event).filter(|_| is_in_editor || !is_handled_by_target(event)) {
        return Some(Key::UndoOrRedo(direction, is_in_editor));
    }
    if is_handled_by_target(event) || event.ctrl_key() || event.meta_key() {
        return None;
    }
    let (key, is_shifted) = (event.key(), event.shift_key());
    let playback_key = |msg: PlaybackMsg| Some(Key::Playback(msg));
    let turns_pages = || !is_shifted && browser::has_element("[data-view=projector]");
    match key.as_str() {
        _ if key.trim().len() == 1 && !has_character_shortcuts() => None,
        "?" => Some(Key::Help),
        "Enter" => Some(Key::Enter),
        "Escape" => Some(Key::Shortcut(Shortcut::Escape)),
        // The state editor hides the run, so the remaining keys do not apply.
        _ if browser::has_element(".setting-up") => None,
        " " => playback_key(PlaybackMsg::PlayPause),
        // Presenters' remote controls differ in the pair of keys that they send.
        "ArrowRight" | "ArrowDown" if turns_pages() => Some(Key::Shortcut(Shortcut::Page(true))),
        "ArrowLeft" | "ArrowUp" if turns_pages() => Some(Key::Shortcut(Shortcut::Page(false))),
        "ArrowRight" => playback_key(PlaybackMsg::Step { is_event: is_shifted }),
        // The third button of a presenter's remote control sends one of these.
        "b" | "B" | "." => Some(Key::ToggleProse),
        // The flag is true for paging forward.
        "PageDown" => Some(Key::Shortcut(Shortcut::Page(true))),
        "PageUp" => Some(Key::Shortcut(Shortcut::Page(false))),
        "ArrowLeft" => playback_key(PlaybackMsg::Back { is_event: is_shifted }),

        // The keys 1 to 9 become the indices 0 to 8.
        _ => key.parse::<usize>().ok().and_then(|number| number.checked_sub(1)).map(Shortcut::Digit).map(Key::Shortcut),
    }
}
