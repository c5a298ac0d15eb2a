//! The JavaScript function `judgeTrace`, which reads the logs of a real cluster, and reports its elections and any
//! violations of Raft.

use super::log_shapes::{Judgement, Unread};
use super::{error, write};
use crate::reports::log_report;
use crate::scenario::Code;
use crate::text::stable_section_title;
use crate::trace::{FileProblem, Importer, ReadError};
use js_sys::{Array, ArrayBuffer, Reflect, Uint8Array};
use std::io;
use std::io::Read;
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
struct Bytes(Uint8Array);

impl Read for Bytes {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.0.length().min(count(buffer.len()));
        self.0.subarray(0, length).copy_to(&mut buffer[..length as usize]);
        self.0 = self.0.subarray(length, self.0.length());
        Ok(length as usize)
    }
}

fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

fn read_error(why: ReadError) -> JsValue {
    let (code, path) = match why {
        ReadError::Nothing | ReadError::Rejected { .. } | ReadError::File { problem: FileProblem::Empty, .. } => {
            ("empty", "text")
        }
        ReadError::TooManyNodes | ReadError::File { problem: FileProblem::TooLarge(_), .. } => {
            (Code::TooMuch.name(), "text")
        }
        ReadError::File { .. } => (Code::Shape.name(), "text"),
        ReadError::Pattern { .. } => (Code::Shape.name(), "patterns"),
    };
    error(code, path, &why.to_string())
}

/// Imports one log, given as a string or as bytes. `path` names the argument in the error.
fn add(importer: &mut Importer, name: &str, data: &JsValue, path: &str) -> Result<(), JsValue> {
    if let Some(text) = data.as_string() {
        return importer.add(name, &mut text.as_bytes()).map_err(read_error);
    }
    let bytes =
        data.dyn_ref::<Uint8Array>().cloned().or_else(|| data.dyn_ref::<ArrayBuffer>().map(|it| Uint8Array::new(it)));
    let bytes = bytes.ok_or_else(|| error(Code::Shape.name(), path, "expected a string or a Uint8Array"))?;
    importer.add(name, &mut Bytes(bytes)).map_err(read_error)
}

/// Lists the elections in a cluster's logs and the lines that prove a violation. Bytes may be gzip or UTF-16.
/// `patterns` describe lines of free text, one per line.
///
/// # Errors
/// A `RaftwerkError` if nothing can be read, or if a pattern is invalid.
#[wasm_bindgen(js_name = judgeTrace)]
pub fn judge_trace(text: &LogsValue, patterns: Option<js_sys::JsString>) -> Result<JudgementValue, JsValue> {
    let patterns = patterns.map_or(Some(String::new()), |patterns| patterns.as_string());
    let patterns = patterns.ok_or_else(|| error(Code::Shape.name(), "patterns", "expected a string"))?;
    let mut importer = Importer::new(&patterns).map_err(read_error)?;
    if let Some(files) = text.dyn_ref::<Array>() {
        for (place, file) in files.iter().enumerate() {
            let field = |key: &str| Reflect::get(&file, &key.into()).unwrap_or_default();
            let name = field("name").as_string();
            let name =
                name.ok_or_else(|| error(Code::Shape.name(), &format!("text[{place}]"), "expected { name, data }"))?;
            add(&mut importer, &name, &field("data"), &format!("text[{place}].data"))?;
        }
    } else {
        add(&mut importer, "", text, "text")?;
    }
    let import = importer.finish().map_err(read_error)?;
    let unread = import.rejections().map(|unread| {
        let at = import.locate(unread.line);
        Unread { file: at.file.into(), line: at.line, why: unread.why.clone() }
    });
    let mut judgement = Judgement {
        elections: Vec::new(),
        faults: Vec::new(),
        sections: Vec::new(),
        events: count(import.understood),
        nodes: import.nodes(),
        others: count(import.lines - import.understood),
        rejected: count(import.rejected),
        unread: unread.collect(),
    };
    for (index, mut section) in log_report(&import).into_iter().enumerate() {
        section.title = stable_section_title(&import, index);
        judgement.add(section);
    }
    write(&judgement)
}
