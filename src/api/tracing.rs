//! The JavaScript function `judgeTrace`, which reads the logs of a real cluster, and reports its elections and any
//! violations of Raft.

use super::log_shapes::{Judgement, Unread};
use super::{error, to_js};
use crate::report::log_report;
use crate::scenario::Code;
use crate::text::stable_section_title;
use crate::trace::{FileProblem, Importer, ReadError};
use js_sys::{Array, ArrayBuffer, Reflect, Uint8Array};
use std::io::{self, Read};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// `Judgement`
    #[wasm_bindgen(typescript_type = "Judgement")]
    pub type JudgementValue;

    /// One log, or several named files.
    #[wasm_bindgen(typescript_type = "string | Uint8Array | readonly { name: string; data: string | Uint8Array }[]")]
    pub type LogsValue;
}

/// Reads JavaScript's bytes in chunks, so that they are never copied whole.
struct ByteArrayReader(Uint8Array);

impl Read for ByteArrayReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.0.length().min(saturating_u32(buffer.len()));
        self.0.subarray(0, length).copy_to(&mut buffer[..length as usize]);
        self.0 = self.0.subarray(length, self.0.length());
        Ok(length as usize)
    }
}

fn saturating_u32(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

fn to_js_error(failure: ReadError) -> JsValue {
    let (code, argument_path) = match failure {
        ReadError::Nothing
        | ReadError::NothingReadable { .. }
        | ReadError::Rejected { .. }
        | ReadError::File { problem: FileProblem::Empty, .. } => ("empty", "text"),
        ReadError::TooManyNodes | ReadError::File { problem: FileProblem::TooLarge(_), .. } => {
            (Code::TooMuch.name(), "text")
        }
        ReadError::MixedServers { .. } => (Code::Contradiction.name(), "text"),
        ReadError::File { .. } => (Code::Shape.name(), "text"),
        ReadError::Pattern { .. } => (Code::Shape.name(), "patterns"),
    };
    error(code, argument_path, &failure.to_string())
}

/// Imports one log, given as a string or as bytes.
fn import_file(importer: &mut Importer, file_name: &str, data: &JsValue, argument_path: &str) -> Result<(), JsValue> {
    if let Some(text) = data.as_string() {
        return importer.add(file_name, &mut text.as_bytes()).map_err(to_js_error);
    }
    let bytes = data
        .dyn_ref::<Uint8Array>()
        .cloned()
        .or_else(|| data.dyn_ref::<ArrayBuffer>().map(|buffer| Uint8Array::new(buffer)));
    let bytes = bytes.ok_or_else(|| error(Code::Shape.name(), argument_path, "expected a string or a Uint8Array"))?;
    importer.add(file_name, &mut ByteArrayReader(bytes)).map_err(to_js_error)
}

/// Lists the elections in a real cluster's logs, and the lines that prove a violation of Raft. `text` is a string, a
/// `Uint8Array` (which may hold gzip, or UTF-16 with a byte order mark), or an array with one item per file. To read a
/// log format of your own, pass `patterns`, one per line, as described in the package's `docs/traces.md`.
///
/// Throws a `RaftwerkError` if the logs cannot be read or are too large, or if a pattern is invalid.
#[wasm_bindgen(js_name = judgeTrace)]
pub fn judge_trace(text: &LogsValue, patterns: Option<js_sys::JsString>) -> Result<JudgementValue, JsValue> {
    let patterns = patterns.map_or(Some(String::new()), |patterns| patterns.as_string());
    let patterns = patterns.ok_or_else(|| error(Code::Shape.name(), "patterns", "expected a string"))?;
    let mut importer = Importer::new(&patterns).map_err(to_js_error)?;
    if let Some(files) = text.dyn_ref::<Array>() {
        for (file_index, file) in files.iter().enumerate() {
            let field = |key: &str| Reflect::get(&file, &key.into()).unwrap_or_default();
            let file_name = field("name").as_string();
            let file_name = file_name
                .ok_or_else(|| error(Code::Shape.name(), &format!("text[{file_index}]"), "expected { name, data }"))?;
            import_file(&mut importer, &file_name, &field("data"), &format!("text[{file_index}].data"))?;
        }
    } else {
        import_file(&mut importer, "", text, "text")?;
    }
    let import = importer.finish().map_err(to_js_error)?;
    let unread = import.rejections().map(|unread| {
        let location = import.locate(unread.line);
        Unread { file: location.file.into(), line: location.line, why: unread.why.clone() }
    });
    let mut judgement = Judgement {
        elections: Vec::new(),
        faults: Vec::new(),
        sections: Vec::new(),
        events: saturating_u32(import.understood),
        nodes: import.nodes(),
        others: saturating_u32(import.lines - import.understood),
        rejected: saturating_u32(import.rejected),
        unread: unread.collect(),
    };
    for (section_index, mut section) in log_report(&import).into_iter().enumerate() {
        section.title = stable_section_title(&import, section_index);
        judgement.add_section(section);
    }
    to_js(&judgement)
}
