//! The entry point of the search worker, which `www/hunter.js` calls.

use crate::app::find_violation::model::search::work;
use crate::app::what_if::model::task as what_if;
use js_sys::Function;
use wasm_bindgen::prelude::*;

/// Does a task, and calls `tell` with its news; both are JSON.
///
/// # Errors
/// If the task cannot be done.
pub fn hunt(task: &str, tell: &Function) -> Result<(), JsValue> {
    let bad = |error: &dyn std::fmt::Display| JsValue::from_str(&error.to_string());
    let send = |news: serde_json::Result<String>| {
        let _ = tell.call1(&JsValue::NULL, &JsValue::from_str(&news.unwrap_or_default()));
    };
    if let Ok(task) = serde_json::from_str(task) {
        return what_if::work(&task, &mut |news| send(serde_json::to_string(&news)))
            .ok_or_else(|| bad(&"invalid task"));
    }
    let task = serde_json::from_str(task).map_err(|error| bad(&error))?;
    work(&task, &mut |news| send(serde_json::to_string(&news))).map_err(|error| bad(&error))
}
