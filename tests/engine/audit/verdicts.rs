//! Each ✓ or ✗ under *Rules applied* follows from the values shown, and each rejection shows a ✗.

use super::facts::{Nodes, is_quorum, named_nodes, status, those, voter_sets};
use super::report::Report;
use raftwerk::internal::page::{AppliedRule, rule_wording};
use raftwerk::raft::{Family, RequestError, Variant, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Sim, TraceEventKind};
use regex::Regex;
use serde_json::json;
use std::sync::LazyLock;

/// Conditions that are listed only when they fail, because they nearly always hold.
const LISTED_ON_FAILURE: [&str; 5] =
    ["raft-one-leader", "raft-term-order", "raft-keep-committed", "raft-no-transfer", "kraft-keep-committed"];

/// The named values of one evaluation of a rule, in the order shown.
struct Values<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Values<'a> {
    fn parse(text: &'a str) -> Self {
        static OPERAND: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r"([A-Za-z][A-Za-z_\[\].]*) (\[[^\]]*\]|[-a-z0-9]+)").unwrap());
        Self(OPERAND.captures_iter(text).map(|found| found.extract().1.into()).collect())
    }

    fn text(&self, name: &str) -> Option<&'a str> {
        self.0.iter().find(|it| it.0 == name).map(|it| it.1)
    }

    /// A value and the one that it is compared with.
    fn pair(&self, name: &str) -> Option<(&'a str, &'a str)> {
        self.0.windows(2).find(|it| it[0].0 == name).map(|it| (it[0].1, it[1].1))
    }

    fn number(&self, name: &str) -> Option<i64> {
        self.text(name)?.parse().ok()
    }

    fn numbers(&self, name: &str) -> Option<(i64, i64)> {
        let (left, right) = self.pair(name)?;
        left.parse().ok().zip(right.parse().ok())
    }

    fn nodes(&self, name: &str) -> Option<Nodes> {
        self.text(name).map(named_nodes)
    }

    fn is(&self, name: &str, value: &str) -> Option<bool> {
        Some(self.text(name)? == value)
    }

    fn is_equal(&self, name: &str) -> Option<bool> {
        self.pair(name).map(|(left, right)| left == right)
    }

    fn is_at_least(&self, name: &str) -> Option<bool> {
        self.numbers(name).map(|(left, right)| left >= right)
    }

    fn is_above(&self, name: &str) -> Option<bool> {
        self.numbers(name).map(|(left, right)| left > right)
    }

    fn is_voter(&self, name: &str) -> Option<bool> {
        Some(self.nodes(name)?.intersection(&self.nodes("voters")?).count() == 1)
    }

    fn voter_sets(&self) -> Option<Vec<Nodes>> {
        self.nodes("voters")
            .map(|voters| vec![voters])
            .or_else(|| Some(vec![self.nodes("C_old")?, self.nodes("C_new")?]))
    }

    fn is_quorum(&self, name: &str) -> Option<bool> {
        Some(is_quorum(&self.nodes(name)?, &self.voter_sets()?))
    }

    fn is_up_to_date(&self, term: &str, length: &str) -> Option<bool> {
        let (terms, lengths) = (self.numbers(term)?, self.numbers(length)?);
        Some(terms.0 > terms.1 || terms.0 == terms.1 && lengths.0 >= lengths.1)
    }

    /// Directory ids are shown only if they matter.
    fn has_same_directory(&self) -> bool {
        self.is_equal("directoryId").unwrap_or(true)
    }
}

/// The verdict that a rule's wording gives for these values; `None` if one is missing.
fn verdict(rule: &str, it: &Values<'_>) -> Option<bool> {
    Some(match rule {
        "raft-current-term" | "raft-leader-term" | "raft-term-order" => it.is_at_least("term")?,
        "kraft-current-epoch" => it.is_at_least("epoch")?,
        "raft-one-leader" => it.is_equal("leaderId")?,
        "raft-only-leader" => it.is("state", "leader")?,
        "kraft-only-leader" => it.is("state", "leader")? && it.is_equal("epoch").unwrap_or(true),
        "raft-known-leader" => !it.is("leaderId", "none")?,
        "kraft-no-leader" => it.is("leaderId", "none")?,
        "raft-leader-contact" | "raft-pre-vote-contact" => {
            it.text("leaderId")? == it.text("candidateId")?
                || it.is("sinceContactMs", "none").unwrap_or(false)
                || it.is_at_least("sinceContactMs").or_else(|| it.is_at_least("sinceRestartMs"))?
        }
        "kraft-leader-contact" => !it.is("state", "leader")? && !it.is("hasFetched", "true").unwrap_or(false),
        "raft-one-vote" => it.is("votedFor", "none")? || it.is_equal("votedFor")?,
        "kraft-one-vote" => it.is("votedId", "none")? || it.is_equal("votedId")? && it.has_same_directory(),
        "raft-up-to-date" => it.is_up_to_date("lastLogTerm", "lastLogIndex")?,
        "kraft-up-to-date" => it.is_up_to_date("lastOffsetEpoch", "lastOffset")?,
        "raft-variant-longest_log_wins" => it.is_at_least("lastLogIndex")?,
        "raft-variant-last_term_only" => it.is_at_least("lastLogTerm")?,
        "raft-variant-strictly_newer_log" => {
            it.is_above("lastLogTerm")? || it.is_equal("lastLogTerm")? && it.is_above("lastLogIndex")?
        }
        "raft-variant-quorum-votes"
        | "raft-variant-quorum-pre-votes"
        | "raft-variant-quorum-contact"
        | "raft-variant-quorum-read" => {
            let listed = named_nodes(it.0.last()?.1).len();
            (it.number("nodes")? == i64::try_from(listed).ok()?).then_some(it.is_at_least("nodes")?)?
        }
        "raft-variant-quorum-fixed" => it.number("election").is_none(),
        "raft-current-election" => it.is_equal("term")?,
        "raft-majority-votes" | "raft-majority-pre-votes" | "kraft-majority-votes" | "kraft-majority-pre-votes" => {
            match it.number("votes") {
                Some(votes) if it.nodes("grantedBy")?.len() == usize::try_from(votes).ok()? => {
                    it.is_at_least("votes")?
                }
                Some(_) => return None,
                None => it.is_quorum("grantedBy")?,
            }
        }
        "raft-check-quorum" => it.is_quorum("heardFrom")?,
        "raft-read-quorum" => it.is_quorum("confirmedBy")?,
        "raft-consistency" => it.is_equal("prevLogTerm")?,
        "raft-keep-committed" => it.is_above("index")?,
        "kraft-keep-committed" => it.is_at_least("offset")?,
        "raft-majority-match" | "raft-variant-quorum-match" => it.is_above("N")?,
        "raft-own-term" => it.is_equal("log[N].term")?,
        "raft-snapshot-progress" => it.is_above("lastApplied")?,
        "kraft-snapshot-progress" => it.is_above("appliedOffset")? && it.is("endsBatch", "true")?,
        "raft-new-snapshot" => it.is_above("lastIncludedIndex")? && !it.is_equal("lastIncludedTerm")?,
        "raft-one-change" => !it.is_above("index")? && it.is("joint", "false")?,
        "raft-no-catch-up" => it.nodes("catchingUp")?.is_empty(),
        "raft-change-after-commit" | "raft-read-after-commit" => it.is_at_least("commitIndex")?,
        "raft-valid-change" => {
            let (old, new) = (it.nodes("voters")?, it.nodes("newVoters")?);
            let differs = old != new || !it.is_equal("learners")?;
            differs && !new.is_empty() && ((&old ^ &new).len() <= 1 || it.is("joint", "true")?)
        }
        "raft-no-transfer" => it.is("target", "none")?,
        "raft-transfer-target" => it.is_voter("target")? && it.text("target")? != it.text("leaderId")?,
        "raft-transfer" => it.is_equal("matchIndex")?,
        "raft-lease" => it.number("remainingMs")? > 0,
        "kraft-expected-response" => it.is_equal("correlationId")?,
        "kraft-voter-key" => (it.is("voterId", "none")? || it.is_equal("voterId")?) && it.has_same_directory(),
        "kraft-consistency" => {
            it.number("fetchOffset")? == 0 || it.is_equal("lastFetchedEpoch")? && !it.is_above("fetchOffset")?
        }
        "kraft-in-log" => {
            let starts_at_boundary = it.is_equal("fetchOffset")?;
            it.number("fetchOffset")? > 0
                && it.is_at_least("fetchOffset")?
                && it.is_at_least("lastFetchedEpoch")?
                && (!starts_at_boundary || it.is_equal("lastFetchedEpoch")?)
        }
        "kraft-only-voters" => it.is_voter("replicaId")? && it.has_same_directory(),
        "kraft-own-epoch" | "kraft-majority-offset" => it.is_above("majorityOffset")?,
        "kraft-no-pending-change" => it.is("pendingVoter", "none")?,
        "kraft-change-after-commit" => !it.is("highWatermark", "none")?,
        "kraft-dynamic-quorum" => it.is("kraft.version", "1")?,
        "kraft-one-change" => !it.is_at_least("offset")?,
        "kraft-new-voter" => !it.is_voter("voterId")?,
        "kraft-known-voter" => it.is_voter("voterId")? && it.has_same_directory(),
        "kraft-voter-remains" => it.nodes("voters")?.len() > 1,
        "kraft-known-directories" => it.nodes("unknown")?.is_empty(),
        "kraft-flushes" | "kraft-upgradable" | "kraft-connection" | "kraft-caught-up" | "kraft-snapshot-exists" => {
            it.0.last()?.1 == "true"
        }
        _ => return None,
    })
}

/// Whether each comparison sign agrees with the values on its sides.
fn has_true_signs(text: &str) -> bool {
    static COMPARISON: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"([-a-z0-9]+) ([<=>≠]) [^ ]+ ([-a-z0-9]+)").unwrap());
    COMPARISON.captures_iter(text).map(|found| found.extract().1).all(|[left, sign, right]| match sign {
        "=" => left == right,
        "≠" => left != right,
        _ => {
            matches!((left.parse::<i64>(), right.parse::<i64>()), (Ok(l), Ok(r)) if l != r && (l < r) == (sign == "<"))
        }
    })
}

/// Whether the values that describe a node are those of some node before or after the event, or between the two.
fn fits_state(it: &Values<'_>, states: [&Sim; 2]) -> bool {
    let [before, after] = states;
    let fits = |node: u8| {
        let statuses: Vec<_> = states.iter().filter_map(|sim| sim.status(super::facts::id(node))).collect();
        let is_between = |name, read: fn(&raftwerk::raft::Status) -> i64| {
            let (low, high) = (statuses.iter().map(read).min(), statuses.iter().map(read).max());
            it.number(name).is_none_or(|value| low <= Some(value) && Some(value) <= high)
        };
        let sets = || states.iter().filter(|sim| status(sim, node).is_some()).map(|sim| voter_sets(sim, node));
        let has_one_configuration = sets().all(|set| Some(set) == sets().next());
        let majority_fits =
            |count| sets().any(|sets| sets.len() == 1 && i64::try_from(sets[0].len() / 2 + 1) == Ok(count));
        // A node that stops in this event keeps only what it persists.
        let has_lost_term = status(after, node).is_none() && after.settings().protocol.has(Variant::VolatileTerm);
        (has_lost_term || is_between("currentTerm", |status| status.epoch.into()))
            && is_between("commitIndex", |status| status.committed.unwrap_or(0).try_into().unwrap())
            && (!has_one_configuration || it.number("majority").is_none_or(majority_fits))
            && (!has_one_configuration
                || it.text("quorum").is_some()
                || it.text("heardFrom").or(it.text("confirmedBy")).is_none()
                || sets().any(|sets| Some(sets) == it.voter_sets()))
    };
    let acting = after
        .last_step()
        .iter()
        .filter(|event| matches!(event.kind, TraceEventKind::Task { .. } | TraceEventKind::Note(_)));
    let acting: Nodes = acting.map(|event| event.replica.0 + 1).collect();
    acting.is_empty() || !those(before, |node| acting.contains(&node) && fits(node)).is_empty()
}

/// The kind of a rejection in the last event, if there is one. A response that only reports a lost leadership or a
/// timeout is explained by an action that ends "with an error".
fn rejection(session: &Session, rows: &[AppliedRule]) -> Option<String> {
    let reports_error = rows.iter().any(|row| rule_wording(row.rule).contains("with an error"));
    session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Sent { summary, .. } if summary.verdict == Verdict::Refused && !reports_error => {
            Some(format!("{:?}", summary.kind))
        }
        TraceEventKind::Refused(RequestError::NoSuchThing) => None,
        TraceEventKind::Refused(error) => Some(format!("{error:?}").replace(|it: char| it.is_ascii_digit(), "")),
        TraceEventKind::Note(note) if note.ballot().is_some() && json!(note).get("ignored").is_some() => {
            Some("ignored".into())
        }
        TraceEventKind::Note(note) if note.summary().category == raftwerk::raft::NoteCategory::Voters => {
            let why = json!(note).get("change_refused")?["why"].to_string();
            (!why.contains("timed_out") && !why.contains("not_leader")).then_some(why)
        }
        _ => None,
    })
}

fn describe(row: &AppliedRule) -> String {
    let sign = row.passed.map_or('→', |passed| if passed { '✓' } else { '✗' });
    format!("{sign} {}", row.rule.id)
}

pub fn list(rows: &[AppliedRule]) -> String {
    rows.iter().map(|row| format!("{} ({})", describe(row), row.values.join("; "))).collect::<Vec<_>>().join(", ")
}

/// Whether a ✓ for "has not heard from a leader" contradicts the voter's election timer, which every contact resets.
fn denies_recent_contact(row: &AppliedRule, values: &Values<'_>) -> bool {
    row.rule.id.starts_with("raft")
        && row.rule.id.ends_with("contact")
        && values.is("sinceContactMs", "none") == Some(true)
        && values.is("leaderId", "none") == Some(false)
}

pub fn audit(session: &Session, before: &Sim, rows: &[AppliedRule], report: &mut Report) {
    for (position, row) in rows.iter().enumerate() {
        let name = describe(row);
        report.reach(&name, || format!("{} [{}] {}", rule_wording(row.rule), row.rule.source, row.values.join("; ")));
        let mut fault = |what: &str| report.fault(session, format!("{name}: {what}"), || list(rows));
        if rows[..position].iter().any(|earlier| describe(earlier) == name) {
            fault("listed twice");
        }
        for text in &row.values {
            let values = Values::parse(text);
            match (row.passed, verdict(row.rule.id, &values)) {
                (Some(_), None) => fault("the values do not decide the verdict"),
                (Some(shown), Some(derived)) if shown != derived => fault("the values give the opposite verdict"),
                _ => {}
            }
            if !has_true_signs(text)
                || !fits_state(&values, [before, session.sim()])
                || denies_recent_contact(row, &values)
            {
                fault("a value is false");
            }
        }
    }
    if let Some(kind) = rejection(session, rows).filter(|_| rows.iter().all(|row| row.passed != Some(false))) {
        report.fault(session, format!("a rejection without a ✗: {kind}"), || list(rows));
    }
}

/// Every rule: a condition with both outcomes, or an action.
pub fn expected() -> impl Iterator<Item = String> {
    let rules = Family::ALL.into_iter().flat_map(Family::rulebook).flat_map(|(_, rules)| rules.iter());
    rules.copied().chain(Variant::ALL.iter().map(|variant| variant.rule())).flat_map(|rule| {
        let is_condition = rule_wording(rule).contains(" must ");
        let signs = match is_condition {
            true if LISTED_ON_FAILURE.contains(&rule.id) => "✗",
            true => "✓✗",
            false => "→",
        };
        signs.chars().map(|sign| format!("{sign} {}", rule.id))
    })
}
