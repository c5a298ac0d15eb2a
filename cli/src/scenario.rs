//! `raftwerk run` replays a scenario and prints its events as text, JSON or a Mermaid diagram. `raftwerk link` prints
//! the URL that opens it in the page. Both take a file or a link.

use crate::document::Document;
use crate::output::{Output, Verdict, print_diagnostic};
use crate::page::default_url;
use anyhow::{Result, ensure};
use clap::{ValueEnum, value_parser};
use raftwerk::internal::report::{MERMAID_MAX, export, last_fitting_end, mermaid_length, wording};
use raftwerk::scenario::POSITION_MAX;
use raftwerk::session::Session;
use serde_json::{Value, json};
use std::path::PathBuf;

/// How long a scenario without recorded events runs.
const DEFAULT_DURATION_US: u64 = 10_000_000;
/// The number of events that are formatted at once; it is also the limit for a diagram.
const EVENTS_PER_BATCH: u64 = 10_000;

#[derive(clap::Args)]
#[command(after_help = "\
By default the run covers everything recorded or scheduled, or 10 simulated seconds if there is nothing.

Examples:
  raftwerk run scenario.json --until-ms 5000
  raftwerk run scenario.json --events 40 --format mermaid
  raftwerk link scenario.json | raftwerk run - --json")]
pub(crate) struct RunArgs {
    /// A scenario, saved run or walkthrough file, a link, a file that contains a link, or - for standard input
    #[arg(value_name = "FILE|LINK")]
    source: PathBuf,
    /// The output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// Stop after this many events
    #[arg(long, value_name = "N", value_parser = value_parser!(u64).range(..=POSITION_MAX))]
    events: Option<u64>,
    /// Stop at this simulated time, in milliseconds
    #[arg(long, value_name = "MS")]
    until_ms: Option<u32>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Format {
    Text,
    Json,
    Mermaid,
}

#[derive(clap::Args)]
#[command(after_help = "Example:\n  raftwerk link scenario.json --base-url https://example.org/raft/")]
pub(crate) struct LinkArgs {
    /// A scenario, saved run or walkthrough file, a link, or - for standard input
    #[arg(value_name = "FILE|LINK")]
    file: PathBuf,
    /// The URL of the page
    #[arg(long, value_name = "URL", default_value_t = default_url())]
    base_url: String,
}

pub(crate) fn link(args: &LinkArgs, output: &mut Output) -> Result<Verdict> {
    let (query, fragment) = Document::open(&args.file)?.into_link()?;
    let page_url = args.base_url.split('#').next().unwrap_or_default();
    let separator = if page_url.contains('?') { '&' } else { '?' };
    let url = format!("{page_url}{}#{fragment}", query.map(|query| format!("{separator}{query}")).unwrap_or_default());
    output.print_result(&url, &json!({ "url": url, "fragment": fragment }))?;
    Ok(Verdict::Pass)
}

pub(crate) fn run(args: &RunArgs, output: &mut Output) -> Result<Verdict> {
    ensure!(!(output.is_json && args.format == Format::Mermaid), "--json cannot be combined with --format mermaid");
    output.is_json |= args.format == Format::Json;
    let mut session = Document::open(&args.source)?.into_session()?;
    advance_to_limit(&mut session, args.events, args.until_ms);
    if session.is_full() {
        print_diagnostic("warning: the run stopped at the simulator's size limit");
    }
    if args.format == Format::Mermaid {
        print_diagram(&session, output)?;
    } else if output.is_json {
        print_json(&session, output)?;
    } else {
        for_each_batch(&session, output, |lines, output| output.print_line(export::as_text(lines).trim_end()))?;
        output.print_line(format_args!("\n{}", outcome_text(&session).join("\n")))?;
    }
    Ok(Verdict::violation_if(!session.sim().violations().is_empty()))
}

/// Moves the session to the end of the requested run. Without either limit, that is the end of what the scenario has
/// recorded or scheduled.
fn advance_to_limit(session: &mut Session, event_limit: Option<u64>, until_ms: Option<u32>) {
    let until_us = if event_limit.is_some() || until_ms.is_some() {
        session.seek(0);
        until_ms.map_or(u64::MAX, |ms| u64::from(ms) * 1_000)
    } else {
        session.seek(session.length());
        match session.scheduled().last() {
            Some(scheduled) => scheduled.at_us,
            None if session.length() == 0 => DEFAULT_DURATION_US,
            None => return,
        }
    };
    let event_limit = event_limit.unwrap_or(POSITION_MAX);
    // `step_unseen` is faster than `step`, because it keeps nothing for display.
    while session.position() < event_limit && session.next_due_us() <= until_us && session.step_unseen() {}
}

/// The Mermaid diagram up to the session's position, with the outcome in comments.
fn diagram(session: &Session) -> String {
    let comments: String = outcome_text(session).iter().map(|line| format!("  %% {line}\n")).collect();
    export::mermaid(session, 1, session.position()) + &comments
}

fn print_diagram(session: &Session, output: &mut Output) -> Result<()> {
    let event_count = session.position();
    // Tells the user how many events give a diagram that Mermaid can still render.
    let advice = || {
        let mut shortened_session = session.clone();
        let fitting_event_count = last_fitting_end(0, event_count.min(EVENTS_PER_BATCH), |event_count| {
            advance_to_limit(&mut shortened_session, Some(event_count), None);
            diagram(&shortened_session)
        });
        format!("the first {0} events fit: pass --events {0}", fitting_event_count.unwrap_or(0))
    };
    ensure!(
        event_count <= EVENTS_PER_BATCH,
        "a diagram holds {EVENTS_PER_BATCH} events, but the run has {event_count}; in Mermaid, {}",
        advice()
    );
    let diagram_text = diagram(session);
    output.print_line(diagram_text.trim_end())?;
    let (length, limit) = (mermaid_length(&diagram_text), MERMAID_MAX);
    if length > limit {
        print_diagnostic(format_args!(
            "warning: the diagram has {length} characters, but Mermaid renders only {limit} (maxTextSize); {}",
            advice()
        ));
    }
    Ok(())
}

/// Formats the events in batches, so that a long run's text is never in memory at once.
fn for_each_batch(
    session: &Session,
    output: &mut Output,
    mut print: impl FnMut(&[export::Line], &mut Output) -> Result<()>,
) -> Result<()> {
    let mut first_step = 1;
    while first_step <= session.position() && !output.is_closed {
        let mut lines = export::lines(session, first_step, session.position().min(first_step + EVENTS_PER_BATCH - 1));
        // Step 0 is a notice about disabled rules, which belongs to the outcome.
        lines.retain(|line| line.step > 0);
        print(&lines, output)?;
        first_step += EVENTS_PER_BATCH;
    }
    Ok(())
}

/// Prints `{"events": [...], "outcome": {...}}`. The outer brackets are written by hand, so that the events can be
/// streamed.
fn print_json(session: &Session, output: &mut Output) -> Result<()> {
    output.print_line(r#"{"events":["#)?;
    for_each_batch(session, output, |lines, output| {
        let is_last = lines.last().is_none_or(|line| line.step == session.position());
        output.print_line(export::as_json_lines(lines).trim_end().replace('\n', ",\n") + if is_last { "" } else { "," })
    })?;
    let (_, changed_rules_notice) = wording::changed_rules_notice(session);
    let outcome = json!({
        "events": session.position().to_string(),
        "now_us": session.playhead_us().to_string(),
        "leader": session.leader().map(|(id, term)| json!({ "node": id.0 + 1, "term": term })),
        "violations": violations(session).iter().map(Violation::json).collect::<Value>(),
        "notice": changed_rules_notice,
        "differs": session.difference().is_some(),
        "fragment": session.run().to_link(),
    });
    output.print_line(format_args!(r#"],"outcome":{outcome}}}"#))
}

fn outcome_text(session: &Session) -> Vec<String> {
    let leader_text = session.leader().map(|(id, term)| format!("{} (term {term})", wording::node(session, id)));
    let mut lines = vec![
        format!("Events: {}", session.position()),
        format!("Time: {}", wording::language().time(session.playhead_us())),
        format!("Leader: {}", leader_text.as_deref().unwrap_or("none")),
    ];
    let (_, changed_rules_notice) = wording::changed_rules_notice(session);
    lines.extend(Some(changed_rules_notice).filter(|changed_rules_notice| !changed_rules_notice.is_empty()));
    let violations = violations(session);
    if violations.is_empty() {
        lines.push("No safety property was violated.".into());
    }
    lines.extend(violations.iter().map(|violation| violation.text.clone()));
    lines
}

/// A safety violation, with the same fields as in the npm package.
pub(crate) struct Violation {
    /// The violated property's display name. Scripts should use `property`, whose wording is stable.
    pub(crate) name: String,
    property: String,
    step: u64,
    node: u8,
    pub(crate) text: String,
}

impl Violation {
    pub(crate) fn json(&self) -> Value {
        json!({ "property": self.property, "step": self.step.to_string(), "node": self.node, "text": self.text })
    }
}

/// The violations up to the session's position.
pub(crate) fn violations(session: &Session) -> Vec<Violation> {
    // `property` returns a tuple whose first item is the name. Users count nodes from 1.
    let violations = session.sim().violations().iter().map(|violation| Violation {
        name: wording::phrases(session).property(violation.property).0.to_string(),
        property: raftwerk::internal::text::STABLE.for_run(session.sim()).property(violation.property).0.to_string(),
        step: violation.step,
        node: violation.replica.0 + 1,
        text: wording::plain(session, &wording::violation(session, violation)),
    });
    violations.collect()
}
