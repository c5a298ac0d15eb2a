//! Runs the `raftwerk` binary. The embedded page is tested by `cargo xtask test install`.

mod documents;
mod explain;
mod golden;
mod hunt;
mod manual;
mod new_runs;
mod recorder;
mod scenario;
mod trace;
mod usage;

use serde_json::Value;
use std::io::Write;
use std::process::{Child, Command, Stdio};

struct Finished {
    status: i32,
    stdout: String,
    stderr: String,
}

impl Finished {
    fn json(&self) -> Value {
        serde_json::from_str(&self.stdout).unwrap_or_else(|error| panic!("{error}: {}{}", self.stdout, self.stderr))
    }
}

/// Starts the command in the repository root.
fn spawn(args: &[&str]) -> Child {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftwerk"));
    command.current_dir("..").args(args).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command.spawn().unwrap()
}

fn finish(mut child: Child, input: impl AsRef<[u8]>) -> Finished {
    // The command may exit without reading all of its input.
    let _ = child.stdin.take().unwrap().write_all(input.as_ref());
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    Finished { status: output.status.code().unwrap(), stdout: text(output.stdout), stderr: text(output.stderr) }
}

fn raftwerk(args: &[&str], input: impl AsRef<[u8]>) -> Finished {
    finish(spawn(args), input)
}

/// Text as Windows PowerShell writes it.
fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}
