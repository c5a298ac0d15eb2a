//! The lessons, one in each folder. A lesson's id is the name of its folder, with hyphens.
//!
//! A folder has the lesson's text (`en.toml`, `zh.toml`), its final challenge (`challenge.rs`) and its script
//! (`mod.rs`). The script's `play` function drives one or more simulated clusters, and returns the chapters, which say
//! where in those runs each sentence and question appears.
//!
//! `play` is tried with many seeds, which all share one text. So it [claims](crate::script::claim) whatever the text
//! says, and a seed with which a claim fails is skipped. Nodes and log indexes count from 1, and offsets from 0.
//!
//! # Reading a script
//!
//! - An action names its node first: `write(3, 2)` and `Write(3, 2)` write x = 2 at node 3.
//! - A [`Chapter`](crate::chapter::Chapter) places a part of `en.toml` at a position in the run.
//! - A *beat* ties one sentence to a moment of the run, and can highlight nodes, their entries at an index, or a task.
//! - [`choices`](crate::chapter::Chapter::choices) and [`yes_if`](crate::chapter::Chapter::yes_if) ask a question.
//!   Each condition stands for one choice, which is correct if the condition holds when the answer is shown.
//! - [`on_screen`](crate::chapter::Chapter::on_screen()) lists what the page must show, such as `entry-3` for log index
//!   3, `machine` for the state machines, or `receipts` for the results of a client's requests.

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
