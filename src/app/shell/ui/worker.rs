//! The entry point of the web worker that runs long searches and experiments. `www/hunter.js` calls it.

use crate::app::common::model::worker::Task;
use crate::app::shell::model::worker::work::run_task;
use crate::report::wording::switch_language;
use js_sys::Function;
use wasm_bindgen::prelude::*;

/// Runs a task, such as a hunt for a safety violation, and calls `report` with each message for the page. The task and
/// the messages are JSON.
///
/// # Errors
/// If the task is invalid.
pub fn hunt(task_json: &str, report: &Function) -> Result<(), JsValue> {
    let to_js_error = |error: &dyn std::fmt::Display| JsValue::from_str(&error.to_string());
    let task: Task = serde_json::from_str(task_json).map_err(|error| to_js_error(&error))?;
    switch_language(&task.language);
    run_task(&task, &mut |message| {
        let _ = report.call1(&JsValue::NULL, &serde_json::to_string(&message).unwrap_or_default().into());
    })
    .map_err(|error| to_js_error(&error))
}
