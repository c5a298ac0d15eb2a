//! Reads the page's links and files for the commands that take a run. If the input holds no run, the error says what it
//! holds instead.

use crate::input;
use crate::output::print_diagnostic;
use anyhow::{Context, Result, bail};
use raftwerk::internal::document::content;
use raftwerk::internal::document::content::Content;
use raftwerk::internal::experiment::Design;
use raftwerk::internal::report::finding;
use raftwerk::internal::setup::{Column, Table, evaluate};
use raftwerk::scenario::{Run, link, read_json};
use raftwerk::session::Session;
use std::path::Path;

/// Twice the JSON reader's limit, to allow for UTF-16.
const INPUT_MAX_MB: u64 = 16;

/// The URL parameters whose pages have no run in the URL, and the name of each page.
const PAGES_WITHOUT_RUN: [(&str, &str); 4] = [
    ("assignment", "an assignment"),
    ("worksheet", "a practice worksheet"),
    ("practice", "a practice problem"),
    ("lesson", "a lesson"),
];

/// The beginnings of the page's exports that cannot be opened again, and the name of each.
const EXPORT_PREFIXES: [(&str, &str); 4] = [
    ("sequenceDiagram", "a Mermaid diagram, which opens in Mermaid"),
    ("{\"at_us\":", "a list of exported events"),
    ("setting,seed,", "the results of an experiment, which open in a spreadsheet"),
    ("<svg", "an image, which opens in a browser"),
];

/// The input of a command: a run, a walkthrough (a series of annotated runs), or a table of the nodes' starting states.
pub(crate) struct Document {
    content: Content,
    /// The replayed run. For a walkthrough, this is its first run, and for a table, the run that starts in its state.
    /// If there is none, the error is kept for the commands that need a run.
    session: Result<Session>,
    /// The experiment's settings and number of trials, if the input is the link to one.
    pub(crate) design: Option<Design>,
}

/// Whether an argument is a URL, a query or a bare fragment (a format number, a dot and a payload) rather than a file
/// name.
fn is_link(text: &str) -> bool {
    let is_fragment =
        text.split_once('.').is_some_and(|(format, payload)| format.parse::<u8>().is_ok() && payload != "json");
    is_fragment || text.contains('#') || text.contains("://") || text.contains('?') && text.contains('=')
}

/// A parameter in the query of a URL.
fn query_parameter(url: &str, name: &str) -> Option<String> {
    let (_, query) = url.split('#').next()?.split_once('?')?;
    form_urlencoded::parse(query.as_bytes()).find(|(key, _)| key == name).map(|(_, value)| value.into_owned())
}

/// Reads JSON or a link. Other things that the page exports are recognised only to give a helpful error.
fn parse(text: &str) -> Result<(Content, Option<Design>)> {
    if let Some((_, description)) = EXPORT_PREFIXES.iter().find(|(prefix, _)| text.starts_with(prefix)) {
        bail!("this is {description}; it cannot be replayed, so use the run's link or its scenario file from Share");
    }
    if text.starts_with('{') {
        return Ok((content::read(text).map_err(file_error)?, None));
    }
    // These two words enclose the result that a student hands in.
    if text.contains("RWRESULT") && text.contains("RWCLOSE") {
        bail!("this is the result of an assignment; paste it into the assignment's page, which collects results");
    }
    // This is neither a JSON object nor a link, so the scenario reader reports what is wrong with it. The 1 is the
    // run's number of branches.
    if text.starts_with('[') || !is_link(text) {
        return Ok((Content::Run(Box::new(Run::from_json(text)?), 1), None));
    }
    if !has_fragment(text) {
        match PAGES_WITHOUT_RUN.iter().find(|(name, _)| query_parameter(text, name).is_some()) {
            Some((_, description)) => {
                bail!("this is the URL of {description}, which opens in a browser; it contains no run")
            }
            None => bail!("the URL has no fragment, so it contains no run"),
        }
    }
    let design = query_parameter(text, "experiment").map(|json| read_json("experiment", &json)).transpose()?;
    Ok((content::read(text)?, design))
}

/// Whether a link is a bare fragment or has one. Some chat programs escape the `#`, which turns the `#1` at the start
/// of a fragment into `%231`.
fn has_fragment(text: &str) -> bool {
    match text.split_once('#') {
        Some((_, fragment)) => !fragment.is_empty(),
        None => text.contains("%231") || !text.contains(['/', '?']),
    }
}

/// Converts an error about a file's content, so that its message does not speak of a link.
fn file_error(error: link::LinkError) -> anyhow::Error {
    match error {
        link::LinkError::Invalid(error) => error.into(),
        other => other.into(),
    }
}

/// The run that starts in a table's state. Any problems in the table are printed as warnings, or returned as the error
/// if they keep the run from starting.
fn session_from_table(table: &Table) -> Result<Session> {
    let (outcome, family) = (evaluate(table), table.settings().protocol.family());
    let node_names: Vec<String> = table.rows.iter().map(|row| row.get(Column::Name).to_owned()).collect();
    let problem_texts: Vec<String> = outcome
        .findings
        .iter()
        .map(|table_finding| finding(&table_finding.problem, family).plain(&node_names))
        .collect();
    let Some(run) = outcome.run else {
        bail!("this state table cannot start; open it in a browser to correct it: {}", problem_texts.join(" "));
    };
    problem_texts.iter().for_each(|text| print_diagnostic(format_args!("warning: {text}")));
    Ok(Session::from_run(run)?)
}

impl Document {
    /// Reads a file, a link, or standard input for `-`.
    pub(crate) fn open(source: &Path) -> Result<Self> {
        let (source_name, text) = match source.to_str() {
            Some(text) if is_link(text) && !source.exists() => ("link".into(), text.to_owned()),
            _ => (input::display_name(source), input::read_text(source, INPUT_MAX_MB)?),
        };
        let (content, design) = parse(text.trim()).context(source_name.clone())?;
        let session = match &content {
            Content::Run(run, _) => Ok(Session::from_run((**run).clone()).context(source_name)?),
            Content::Walkthrough(walkthrough) => match walkthrough.first_moment() {
                Some(step) => Ok(step.open().context(source_name)?),
                None => Err(anyhow::anyhow!(
                    "{source_name}: this walkthrough only refers to lessons, so it contains no run"
                )),
            },
            Content::Table(table) => session_from_table(table).context(source_name),
        };
        if session.as_ref().is_ok_and(|session| session.difference().is_some()) {
            print_diagnostic("warning: the replay differs from the run that was recorded");
        }
        if let Content::Run(_, branch_count @ 2..) = content {
            print_diagnostic(format_args!(
                "note: this saved run has {branch_count} branches; only the current one is used"
            ));
        }
        Ok(Self { content, session, design })
    }

    /// The query and the fragment of the document's link.
    pub(crate) fn into_link(self) -> Result<(Option<String>, String)> {
        let query = self.design.map(|design| {
            form_urlencoded::Serializer::new(String::new())
                .append_pair("experiment", &serde_json::json!(design).to_string())
                .finish()
        });
        let fragment = match self.content {
            Content::Run(..) => self.session?.run().to_link(),
            Content::Walkthrough(walkthrough) => walkthrough.link()?,
            Content::Table(table) => table.link()?,
        };
        Ok((query, fragment))
    }

    pub(crate) fn into_table(self) -> Result<Table> {
        match self.content {
            Content::Table(table) => Ok(table),
            _ => bail!("this is not a state table; use Copy link to table in the state editor"),
        }
    }

    /// The document's run. A note says if that is only a part of it.
    pub(crate) fn into_session(self) -> Result<Session> {
        let session = self.session?;
        match self.content {
            Content::Run(..) => {}
            Content::Walkthrough(walkthrough) if walkthrough.steps[0].is_lesson() => {
                print_diagnostic(
                    "note: this is a walkthrough; its lessons are skipped, and only its first run is used",
                );
            }
            Content::Walkthrough(_) => {
                print_diagnostic("note: this is a walkthrough; only the run of its first step is used");
            }
            Content::Table(_) => print_diagnostic("note: this is a state table; the run starts in its state"),
        }
        if self.design.is_some() {
            print_diagnostic(
                "note: this is an experiment; only its base run is used, and `raftwerk experiment` runs its trials",
            );
        }
        Ok(session)
    }
}
