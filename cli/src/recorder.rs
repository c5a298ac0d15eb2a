//! `raftwerk recorder`: writes a Go file into a student's MIT 6.5840 Raft lab. It prints every RPC of the lab's tests,
//! so that `raftwerk trace` can check them.

use crate::output::{Output, Verdict, print_diagnostic};
use anyhow::{Context, Result, ensure};
use serde_json::json;
use std::fs;
use std::io::ErrorKind;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

const RECORDER_SOURCE: &str = include_str!("../recorder/recorder.go");
const RECORDER_FILE: &str = "recorder.go";
/// The lab's file, which the user edits.
const LAB_FILE: &str = "labrpc.go";
/// The text to find in that file, and its replacement. The top of `RECORDER_SOURCE` has the same edits.
const EDITS: [(&str, &str); 2] =
    [("go rn.processReq(xreq)", "go rn.recordCall(xreq)"), ("server.dispatch(", "rn.record(server).dispatch(")];
/// The lab's package, as seen from itself, from `src`, from the repository and from `src/raft`.
const LAB_DIRECTORIES: [&str; 4] = [".", "labrpc", "src/labrpc", "../labrpc"];

#[derive(clap::Args)]
#[command(after_help = "Example:\n  raftwerk recorder src/labrpc")]
pub(crate) struct Args {
    /// The lab's labrpc directory [default: the one nearby, or else the current directory]
    dir: Option<PathBuf>,
    /// Overwrite a recorder.go that has other content
    #[arg(long)]
    force: bool,
}

pub(crate) fn run(args: &Args, output: &mut Output) -> Result<Verdict> {
    let starting_directory = args.dir.as_deref().unwrap_or(Path::new("."));
    ensure!(
        starting_directory.is_dir(),
        "{} is not a directory; name the lab's labrpc directory",
        starting_directory.display()
    );
    let has_lab_file = |directory: &Path| directory.join(LAB_FILE).is_file();
    let find_nearby_lab = || LAB_DIRECTORIES.into_iter().map(Path::new).find(|directory| has_lab_file(directory));
    let directory = args.dir.as_deref().or_else(find_nearby_lab).unwrap_or(starting_directory);
    let path = directory.join(RECORDER_FILE);
    let was_written = write_recorder(&path, args.force)?;
    if !has_lab_file(directory) {
        print_diagnostic(format_args!(
            "note: {} has no {LAB_FILE}; move {RECORDER_FILE} to the directory that has it",
            directory.display()
        ));
    }

    // Windows accepts slashes too, so the output is the same on every system.
    let path = path.display().to_string().replace(MAIN_SEPARATOR, "/");
    let status_text = if was_written { format!("Wrote {path}.") } else { format!("{path} is up to date.") };
    let edit_instructions: String = EDITS.map(|(old, new)| format!("  replace  {old}\n  with     {new}\n\n")).concat();
    let instructions = format!(
        "{status_text} Make two edits in {LAB_FILE}:\n\n{edit_instructions}Then, in the directory of your Raft:\n\n  \
         go test -v > run.log\n  raftwerk trace run.log"
    );
    let edits = EDITS.map(|(old, new)| json!({ "file": LAB_FILE, "old": old, "new": new }));
    output.print_result(instructions, &json!({ "path": path, "written": was_written, "edits": edits }))?;
    Ok(Verdict::Pass)
}

/// Writes the recorder, and returns false if it was already there.
fn write_recorder(path: &Path, force: bool) -> Result<bool> {
    match fs::read(path) {
        // Git may have converted the line endings.
        Ok(existing_content) if String::from_utf8_lossy(&existing_content).replace("\r\n", "\n") == RECORDER_SOURCE => {
            return Ok(false);
        }
        Ok(_) => ensure!(force, "{} already exists with other content; pass --force to overwrite it", path.display()),
        Err(error) if error.kind() == ErrorKind::NotFound => {}
        Err(error) => return Err(error).with_context(|| format!("cannot read {}", path.display())),
    }
    fs::write(path, RECORDER_SOURCE).with_context(|| format!("cannot write {}", path.display()))?;
    Ok(true)
}
