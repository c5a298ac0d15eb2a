//! The lessons, one in each folder. A lesson's id is the name of its folder, with hyphens.
//!
//! A folder has the lesson's text (`en.toml`, `zh.toml`), its final challenge (`challenge.rs`) and its script
//! (`mod.rs`). The script's `play` function drives one or more simulated clusters, and returns the chapters, which say
//! where in those runs each sentence and question appears.
//!
//! `play` is tried with many seeds, which all share one text. So it [claims](crate::script::claim) whatever the text
//! says, and a seed with which a claim fails is skipped. Nodes and log indexes count from 1, and offsets from 0.

use crate::plan::LessonPlan;

/// Declares the modules and lists their plans. rustfmt does not find modules that a macro declares, so `cargo xtask`
/// passes their files to it.
macro_rules! register {
    ($($folder:ident,)*) => {
        $(mod $folder;)*
        pub const ALL: &[(&str, LessonPlan)] = &[$((stringify!($folder), $folder::PLAN),)*];
    };
}

// The page lists the lessons in this order, so those of one topic belong together.
register! {
    why_consensus,
    who_leads,
    write_done,
    two_leaders,
    log_repair,
    longest_log,
    old_entry,
    vote_on_disk,
    safety_properties,
    three_to_five,
    snapshots,
    no_answer,
    two_ask_at_once,
    leader_dies,
    how_many_may_fail,
    lose_a_write,
    voted_out_leader,
    late_message,
    nobody_can_lead,
    timing,
    figure_16,
    what_a_node_knows,
    pre_vote,
    heartbeat,
    joint_consensus,
    safety_argument,
    leader_reads,
    redirects_and_leases,
    who_asks_whom,
    kraft_election,
    kraft_log_repair,
    kraft_resignation,
    event_executor,
    graceful_shutdown,
    two_of_three_gone,
    no_leader,
    empty_disk,
    restart,
    replace_a_controller,
    slow_disk,
    slow_leader,
    power_failure,
    restored_backup,
    partial_partition,
    snapshot_loop,
    stale_read,
    stale_controller,
}
