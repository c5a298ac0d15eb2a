//! Says what a run's author has set, with the numbers: in a move such as a changed timer, and in the settings that are
//! in force. What a new cluster in the sandbox has anyway is left out.

use crate::app::common::view::options::{Setting, changed_options, protocol_numbers, usual_sandbox};
use crate::raft::{ReplicaId, ReplicaSet, StateEdit};
use crate::report::wording::{self, language};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, DiskSettings, Durations, EventName, LinkConditions};
use crate::text::Sentence;
use crate::{label, tr};

/// The most lines about single links.
const LINK_LINES_MAX: usize = 6;

fn duration(us: impl Into<u64>) -> String {
    language().duration(us.into())
}

/// "60–120 ms", or one duration if both are the same.
fn range(min: String, max: String) -> String {
    match min.strip_suffix(" ms") {
        _ if min == max => max,
        Some(number) if max.ends_with(" ms") => format!("{number}–{max}"),
        _ => format!("{min}–{max}"),
    }
}

fn joined(items: impl IntoIterator<Item = String>) -> Option<String> {
    items.into_iter().reduce(|list, next| label!("name-list", list = list, next = next))
}

/// Names the settings whose values differ from the usual ones.
fn differing(settings: Vec<Setting>, usual: &[Setting]) -> impl Iterator<Item = String> {
    let unusual = settings.into_iter().filter(|setting| !usual.contains(setting));
    unusual.map(|(message_id, value)| label!(message_id, value = value))
}

fn link_settings(conditions: LinkConditions) -> Vec<Setting> {
    let LinkConditions { latency_min_us, latency_max_us, loss_ppm, duplicate_ppm, reorder_ppm } = conditions;
    vec![
        ("given-latency", range(duration(latency_min_us), duration(latency_max_us))),
        ("given-loss", language().percent(loss_ppm)),
        ("given-duplication", language().percent(duplicate_ppm)),
        ("given-reordering", language().percent(reorder_ppm)),
    ]
}

/// How a link differs from others. If it does not, its latency describes it.
fn link_text(conditions: LinkConditions, others: LinkConditions) -> String {
    let settings = link_settings(conditions);
    joined(differing(settings.clone(), &link_settings(others)))
        .or_else(|| differing(settings, &[]).next())
        .unwrap_or_default()
}

fn duration_settings(Durations { sync_us, apply_us, snapshot_us, .. }: Durations) -> Vec<Setting> {
    vec![
        ("given-sync-time", duration(sync_us)),
        ("given-apply-time", duration(apply_us)),
        ("given-snapshot-time", duration(snapshot_us)),
    ]
}

/// The settings of a cluster that are typed as numbers.
fn cluster_settings(run: &Run, links: LinkConditions) -> Vec<Setting> {
    let mut settings = protocol_numbers(&run.protocol);
    let DiskSettings { sync_interval_us, durations } = run.extensions.disk;
    settings.extend(link_settings(links));
    settings.push(("given-sync-interval", duration(sync_interval_us)));
    settings.extend(duration_settings(durations));
    settings
}

/// The name of a move that sets a number, such as a timeout or a delay. `None` for any other move.
pub(super) fn setting_name(session: &Session, command: Command) -> Option<Sentence> {
    let node = language().who(command.place());
    let about_node = |message_id, value: String| tr!(message_id, node = node.clone(), value = value);
    Some(match command {
        Command::SetTimeout { after_us, .. } => about_node("step-timeout-set", duration(after_us)),
        Command::Delay { from, to, by_us, .. }
        | Command::PushBack { event: EventName::Delivery { from, to, .. }, by_us } => {
            tr!("step-delayed", other = language().who(from), node = language().who(to), value = duration(by_us))
        }
        Command::PushBack { event: EventName::Task { .. }, by_us } => about_node("step-task-delayed", duration(by_us)),
        Command::PushBack { by_us, .. } => about_node("step-timer-delayed", duration(by_us)),
        Command::SpaceTimers { apart_us: apart_us @ 1.. } => tr!("step-staggered", value = duration(apart_us)),
        Command::SetClock { rate_ppm, .. } => about_node("step-clock", language().percent(rate_ppm)),
        Command::SetRate { every_us: every_us @ 1.., .. } => tr!("step-writes", value = duration(every_us)),
        Command::SetSyncInterval { interval_us, .. } => about_node("step-sync-interval", duration(interval_us)),
        Command::StallDisk { duration_us: duration_us @ 1.., .. } => about_node("step-stall", duration(duration_us)),
        Command::SetDurations { durations, .. } => {
            match joined(differing(duration_settings(durations), &duration_settings(Durations::default()))) {
                Some(settings) => about_node("step-durations", settings),
                None => tr!("step-no-durations", node = node),
            }
        }
        Command::SetLink { link, conditions } => {
            let value = link_text(conditions, session.base().links);
            match link {
                Some((from, to)) => {
                    tr!("step-link", other = language().who(from), node = language().who(to), value = value)
                }
                None => tr!("step-all-links", value = value),
            }
        }
        Command::Edit { edit: StateEdit::Progress { follower, next_index, match_index }, .. } => {
            tr!(
                "step-progress-set",
                node = language().who(follower),
                next_index = next_index,
                match_index = match_index
            )
        }
        _ => return None,
    })
}

/// The conditions of every link that has none of its own.
fn common_conditions(session: &Session) -> LinkConditions {
    let for_all_links =
        |command| if let Command::SetLink { link: None, conditions } = command { Some(conditions) } else { None };
    session
        .past_commands()
        .iter()
        .rev()
        .find_map(|placed| for_all_links(placed.command))
        .unwrap_or(session.base().links)
}

/// Whether a move has set the conditions that its links still have, so that [`given_settings`] lists them.
pub(super) fn is_among_given_settings(session: &Session, command: Command) -> bool {
    match command {
        Command::SetLink { link: Some((from, to)), conditions } => {
            conditions == session.sim().link(from, to)
                && [from, to].iter().all(|end| session.sim().ids().any(|id| id == *end))
        }
        Command::SetLink { link: None, conditions } => conditions == common_conditions(session),
        _ => false,
    }
}

/// A line for each link between nodes that has its own conditions. Two directions that are alike share one.
fn link_lines(session: &Session, common: LinkConditions) -> Vec<String> {
    let sim = session.sim();
    let line = |(from, to): (ReplicaId, ReplicaId)| {
        let conditions = sim.link(from, to);
        let is_symmetric = conditions == sim.link(to, from);
        if from == to || conditions == common || is_symmetric && from > to {
            return None;
        }
        let value = link_text(conditions, common);
        let sentence = if is_symmetric {
            tr!("given-link", nodes = wording::phrases(session).nodes(ReplicaSet::from_iter([from, to])), value = value)
        } else {
            tr!("step-link", other = language().who(from), node = language().who(to), value = value)
        };
        Some(wording::plain(session, &sentence))
    };
    let mut lines: Vec<_> = sim.ids().flat_map(|from| sim.ids().map(move |to| (from, to))).filter_map(line).collect();
    if lines.len() > LINK_LINES_MAX + 1 {
        let omitted_count = lines.drain(LINK_LINES_MAX..).count();
        lines.push(label!("given-more-links", count = omitted_count));
    }
    lines
}

/// The changed rules, the options and the numbers that are in force, as a few lines.
pub fn given_settings(session: &Session) -> Vec<String> {
    let (run, common) = (session.base(), common_conditions(session));
    let usual = usual_sandbox(run.protocol.family());
    let (_, changed_rules) = wording::changed_rules_notice(session);
    let options = changed_options(run, /* has_changed_rules */ false).unwrap_or_default();
    let numbers = joined(differing(cluster_settings(run, common), &cluster_settings(&usual, usual.links)));

    let mut lines = Vec::from_iter(changed_rules.lines().chain(options.lines()).map(str::to_owned));
    lines.extend(numbers.map(|list| label!("given-settings", list = list)));
    lines.extend(link_lines(session, common));
    lines
}
