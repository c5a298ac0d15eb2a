//! Exports a run as a list of events or as a Mermaid sequence diagram. Node names are user text and are escaped.

use super::wording::{self, language};
use crate::explain::explain;
use crate::order::Order;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{Command, SendOutcome, TraceEvent, TraceEventKind, client_number};
use std::fmt::Write;

/// One step, as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The position after the step.
    pub step: u64,
    /// The time of the step, in global microseconds.
    pub at_us: u64,
    /// What happened and why.
    pub text: String,
    /// The source of the rule, such as a section of the paper; may be empty.
    pub reference: &'static str,
}

/// The steps from `first_step` to `last_step`, each numbered by the position after it. Steps that have not been
/// simulated are omitted. If the run has changed rules, a notice comes first, as step 0.
#[must_use]
pub fn lines(session: &Session, first_step: u64, last_step: u64) -> Vec<Line> {
    let mut lines = Vec::new();
    let (_, rules_notice) = wording::changed_rules_notice(session);
    if !rules_notice.is_empty() {
        lines.push(Line { step: 0, at_us: 0, text: rules_notice, reference: "" });
    }
    session.visit_traces(first_step, last_step, &mut |step, trace| {
        let sentence = wording::describe(session, trace, false);
        let at_us = trace.first().map(|event| event.at_us).unwrap_or(0);
        lines.push(Line { step, at_us, text: wording::plain(session, &sentence), reference: sentence.reference });
    });
    lines
}

/// Formats lines as plain text, each with its time, position and sentence.
#[must_use]
pub fn as_text(lines: &[Line]) -> String {
    let mut text = String::new();
    for line in lines {
        let reference = if line.reference.is_empty() { String::new() } else { format!(" ({})", line.reference) };
        let _ = writeln!(text, "{}  {}  {}{reference}", language().time(line.at_us), line.step, line.text);
    }
    text
}

/// Formats lines as JSON Lines. 64-bit numbers are written as strings.
#[must_use]
pub fn as_json_lines(lines: &[Line]) -> String {
    let mut json_lines = String::new();
    for line in lines {
        let object = serde_json::json!({
            "step": line.step.to_string(),
            "at_us": line.at_us.to_string(),
            "text": line.text,
            "reference": line.reference,
        });
        let _ = writeln!(json_lines, "{object}");
    }
    json_lines
}

/// Escapes text for a Mermaid diagram. Characters that could be syntax are written as numeric entities.
fn mermaid_text(text: &str) -> String {
    let mut escaped_text = String::new();
    for character in text.chars() {
        let is_plain =
            character.is_alphanumeric() || matches!(character, ' ' | '.' | ',' | '’' | '…' | '→' | '/' | '§');
        if is_plain {
            escaped_text.push(character);
        } else {
            let _ = write!(escaped_text, "#{};", u32::from(character));
        }
    }
    // The word `end` would close a block of the diagram, so its first letter is escaped too.
    if escaped_text.split(|character: char| !character.is_alphanumeric()).any(|word| word.eq_ignore_ascii_case("end")) {
        escaped_text = escaped_text.replace("end", "#101;nd").replace("End", "#69;nd").replace("END", "#69;ND");
    }
    escaped_text
}

/// The identifier of a node or a client in the diagram, such as `n1` or `c1`.
fn participant(id: ReplicaId) -> String {
    client_number(id).map_or_else(|| format!("n{}", id.0 + 1), |client| format!("c{}", client + 1))
}

fn write_note(body: &mut String, participants: &str, text: &str) {
    let _ = writeln!(body, "  Note over {participants}: {}", mermaid_text(text));
}

/// The steps from one position to another as a sequence diagram. Messages appear when they arrive, and lost messages
/// when they are sent. New roles and commands appear as notes.
#[must_use]
pub fn mermaid(session: &Session, first_step: u64, last_step: u64) -> String {
    let mut body = String::new();
    let mut clients: Vec<ReplicaId> = Vec::new();
    let (first_node, last_node) = (ReplicaId(0), ReplicaId(session.sim().replicas() - 1));
    let all_participants = if first_node == last_node {
        participant(first_node)
    } else {
        format!("{},{}", participant(first_node), participant(last_node))
    };
    // In Mermaid, `->>` ends in an arrowhead and `-x` in a cross. Clients are collected, to be declared at the top.
    let mut write_arrow = |body: &mut String, from: ReplicaId, to: ReplicaId, arrow_syntax: &str, label: &str| {
        clients.extend([from, to].into_iter().filter(|&id| client_number(id).is_some()));
        let _ = writeln!(body, "  {}{arrow_syntax}{}: {}", participant(from), participant(to), mermaid_text(label));
    };
    let (_, rules_notice) = wording::changed_rules_notice(session);
    if !rules_notice.is_empty() {
        write_note(&mut body, &all_participants, &rules_notice);
    }
    session.visit_traces(first_step, last_step, &mut |_, trace| {
        for event in trace {
            let node = event.replica;
            match event.kind {
                TraceEventKind::Delivered { from, summary, is_wasted: is_receiver_down, .. } => {
                    let arrow_syntax = if is_receiver_down { "-x" } else { "->>" };
                    write_arrow(&mut body, from, node, arrow_syntax, &language().message_name(&summary));
                }
                TraceEventKind::Sent { to, summary, outcome: SendOutcome::Lost | SendOutcome::Cut, .. } => {
                    write_arrow(&mut body, node, to, "-x", &language().message_name(&summary));
                }
                TraceEventKind::Command(command) => {
                    let participants =
                        if is_cluster_wide(&command) { all_participants.clone() } else { participant(command.place()) };
                    write_note(&mut body, &participants, &wording::command(session, &command));
                }
                TraceEventKind::Note(note) => {
                    if let Some(change) = note.role_change() {
                        let role_sentence = wording::phrases(session).role_in_term(change.to, change.epoch);
                        write_note(&mut body, &participant(node), &wording::plain(session, &role_sentence));
                    }
                }
                _ => {}
            }
        }
    });
    clients.order();
    clients.dedup();
    let mut header = String::from("sequenceDiagram\n");
    for id in session.sim().ids().chain(clients) {
        let _ = writeln!(header, "  participant {} as {}", participant(id), mermaid_text(&wording::node(session, id)));
    }
    header + &body
}

/// Whether a command is about the whole cluster.
const fn is_cluster_wide(command: &Command) -> bool {
    matches!(
        command,
        Command::Heal
            | Command::NumberEntries
            | Command::Partition { .. }
            | Command::SpaceTimers { .. }
            | Command::SetLink { link: None, .. }
            | Command::AddClient { .. }
            | Command::ClientRead { .. }
            | Command::ChangeMembers { .. }
            | Command::Transfer { .. }
            | Command::Ask { .. }
    )
}

/// The trigger of a step, as a machine-readable code.
#[must_use]
pub fn step_kind(trace: &[TraceEvent]) -> &'static str {
    use crate::explain::Trigger;
    match explain(trace, false).trigger {
        Trigger::Began => "began",
        Trigger::Command(_) => "command",
        Trigger::Delivery { .. } => "delivery",
        Trigger::Timer { .. } => "timer",
        Trigger::Task { .. } => "task",
        Trigger::Client { .. } => "client",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_in_a_diagram_is_only_text() {
        assert_eq!(mermaid_text("<b>a;b#c"), "#60;b#62;a#59;b#35;c");
        assert_eq!(mermaid_text("the end: %%x"), "the #101;nd#58; #37;#37;x");
        assert_eq!(mermaid_text("节点 ①"), "节点 ①");
    }
}
