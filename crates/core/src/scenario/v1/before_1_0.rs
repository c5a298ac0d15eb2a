//! Keeps the links and files of Raftwerk's preview release readable, by rewriting them in the [current
//! layout](super::layout).
//!
//! The preview also stored the selection and the open panel of its page, which are discarded, and its `add_client`
//! command had no `writes`. `session::preview` migrates the run itself.

use super::wire;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

#[derive(Deserialize)]
#[expect(dead_code, reason = "it is parsed only to find its end")]
enum Selection {
    Node(u8),
    Message(wire::Flight),
    Link(u8, u8),
}

/// The selection and the number of the open panel.
type PageState = (Option<Selection>, Option<u8>);

// The tags of four kinds of section and of one command. Postcard starts an enum value with the number of its variant;
// see `docs/maintaining/link-format.md`.
const COMMANDS: u8 = 5;
const PLANS: u8 = 6;
const CHAPTERS: u8 = 7;
const PAGE_STATE: u8 = 9;
const ADD_CLIENT: u8 = 25;

/// Reads postcard values from `input`, and either copies their bytes to `output` or skips them. Its methods return
/// `None` for malformed input.
struct Rewriter<'a> {
    input: &'a [u8],
    output: Vec<u8>,
}

impl Rewriter<'_> {
    fn skip<T: DeserializeOwned>(&mut self) -> Option<T> {
        let value;
        (value, self.input) = postcard::take_from_bytes(self.input).ok()?;
        Some(value)
    }

    fn copy<T: DeserializeOwned>(&mut self) -> Option<T> {
        let input_before = self.input;
        let value = self.skip()?;
        self.output.extend(&input_before[..input_before.len() - self.input.len()]);
        Some(value)
    }

    /// Copies a list, which postcard stores as its length followed by its elements.
    fn copy_list<T: DeserializeOwned>(&mut self) -> Option<()> {
        (0..self.copy::<u32>()?).try_for_each(|_| self.copy::<T>().map(drop))
    }

    /// Copies a list of times and a list of commands, and appends the default `writes` to each `add_client`.
    fn copy_timed_commands(&mut self) -> Option<()> {
        self.copy_list::<u64>()?;
        for _ in 0..self.copy::<u32>()? {
            if self.input.first() == Some(&ADD_CLIENT) {
                // The tag, `timeout_ms`, `backoff_ms` and `attempts`.
                self.copy::<(u8, u32, u32, u8)>()?;
                self.output.push(wire::Writes::Set as u8);
            } else {
                self.copy::<wire::Command>()?;
            }
        }
        Some(())
    }
}

/// Rewrites the bytes of a link. `Protocol` and `Section` parse the parts whose layout did not change.
pub(super) fn upgrade_link<Protocol: DeserializeOwned, Section: DeserializeOwned>(input: &[u8]) -> Option<Vec<u8>> {
    let mut rewriter = Rewriter { input, output: Vec::new() };
    // The header: the format and the revision of the rules, then the protocol, the number of nodes and the seed.
    rewriter.copy::<(u16, u16)>().filter(|&versions| versions == (1, 1))?;
    rewriter.copy::<(Protocol, u8, u64)>()?;
    // The sections. Each starts with its variant number.
    for _ in 0..rewriter.copy::<u32>()? {
        match *rewriter.input.first()? {
            COMMANDS => {
                rewriter.copy::<u8>()?;
                // The columns of `layout::Commands`: steps, times and commands, then `within`, `planned`, `unchecked`
                // and `checks`.
                rewriter.copy_list::<u64>()?;
                rewriter.copy_timed_commands()?;
                rewriter.copy_list::<(u32, u32)>()?;
                rewriter.copy_list::<u32>()?;
                rewriter.copy_list::<u32>()?;
                rewriter.copy_list::<u8>()?;
            }
            PLANS => {
                rewriter.copy::<u8>()?;
                rewriter.copy_timed_commands()?;
            }
            CHAPTERS => {
                rewriter.copy::<u8>()?;
                for _ in 0..rewriter.copy::<u32>()? {
                    // The chapter's position and text.
                    rewriter.copy::<(u64, String)>()?;
                    rewriter.skip::<PageState>()?;
                    // The current layout has the list of answer choices here. Its length is 0.
                    rewriter.output.push(0);
                }
            }
            PAGE_STATE => {
                rewriter.copy::<u8>()?;
                rewriter.skip::<PageState>()?;
                // In the current layout, this tag introduces the list of correct answers. Its length is 0.
                rewriter.output.push(0);
            }
            _ => drop(rewriter.copy::<Section>()?),
        }
    }
    rewriter.input.is_empty().then_some(rewriter.output)
}

const PAGE_FIELDS: [&str; 2] = ["selection", "panel"];

/// Removes the preview's page fields from a scenario file. `error_path` is the field for which the file was rejected,
/// such as `view.panel`. Returns `None` if that is not one of these fields.
pub(in crate::scenario) fn upgrade_file(text: &str, error_path: &str) -> Option<String> {
    if !error_path.rsplit_once('.').is_some_and(|(_, field)| PAGE_FIELDS.contains(&field)) {
        return None;
    }
    let mut file: Value = serde_json::from_str(text).ok()?;
    let remove_page_fields = |object: &mut Value| {
        if let Value::Object(fields) = object {
            fields.retain(|name, _| !PAGE_FIELDS.contains(&name.as_str()));
        }
    };
    file.get_mut("view").into_iter().for_each(remove_page_fields);
    file.get_mut("chapters").and_then(Value::as_array_mut).into_iter().flatten().for_each(remove_page_fields);
    // The preview's bundled scenarios open at the start, but carry the state hash of a later moment, which would fail
    // verification.
    if file["view"]["position"] == "0" {
        file["view"]["digest"] = Value::Null;
    }
    Some(file.to_string())
}
