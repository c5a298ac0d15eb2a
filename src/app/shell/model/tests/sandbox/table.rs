//! Which entries the node table folds.

use super::*;
use crate::app::panels::protocol_view::model::contents::run_table;
use crate::app::stage::node_table::view::columns::{LogSpace, Tightening};
use crate::app::stage::node_table::view::run::longest_log_length;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::protocol_view::ProtocolMsg;
use crate::seeds::seeds;

/// The table of the simple view at 1366 by 650 px.
const LAPTOP: LogSpace = LogSpace { width_rem: 25.625, is_large: true, tightening: Tightening::Nothing };
/// The same in presentation mode at 1920 by 1080 px.
const PROJECTOR: LogSpace = LogSpace { width_rem: 16.43, is_large: true, tightening: Tightening::VariablesAndSize };

impl Sandbox {
    fn table_in(&self, space: LogSpace) -> NodeTable {
        run_table(self.visit.page.context(), self.session(), None, space, /* has_votes */ false)
    }

    fn log_length(&self, node_number: u8) -> u64 {
        self.sim().log(ReplicaId(node_number - 1)).unwrap().end_offset()
    }

    /// The first node's log, with an ellipsis for each fold.
    fn first_row(&self, space: LogSpace) -> String {
        let table = self.table_in(space);
        let texts = table.rows[0].cells.iter().map(|cell| if cell.column.is_fold { "…" } else { &cell.command });
        texts.collect::<Vec<_>>().join(", ")
    }
}

#[test]
fn the_simple_view_folds_the_opening_records_of_kraft_but_no_later_ones() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    assert_eq!((sandbox.first_row(LAPTOP), sandbox.table_in(LAPTOP).spare_columns), ("…".to_owned(), 3));
    sandbox.click("Add node, Deliver all, Write, Write, Write, Deliver all");
    assert_eq!(sandbox.first_row(LAPTOP), "…, add 6, x=1, x=2, x=3");
}

#[test]
fn the_opening_records_are_shown_on_request_and_in_the_protocol_view() {
    let (space, whole_log) = (LogSpace { width_rem: 80.0, ..LAPTOP }, "leader 1, version, voters, x=1");
    let mut sandbox = Sandbox::committed(Family::KRaft);
    sandbox.visit.send(Effect::Protocol(ProtocolMsg::FirstEntry(Some(2))));
    assert_eq!(sandbox.first_row(space), whole_log);
    sandbox.visit.send(Effect::Protocol(ProtocolMsg::FirstEntry(None)));
    assert_eq!(sandbox.first_row(space), "…, x=1");
    sandbox.visit.page.view_state.is_protocol_view = true;
    assert_eq!(sandbox.first_row(space), whole_log);
}

#[test]
fn opening_records_that_conflict_are_not_folded() {
    let mut sandbox = Sandbox::new(Family::KRaft);
    sandbox.click("Force timeout, 1");
    while sandbox.log_length(1) == 0 {
        sandbox.visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
    }
    sandbox.click("Partition, 1, Split");
    while sandbox.log_length(2) == 0 {
        sandbox.click("Step");
    }
    assert_eq!(sandbox.first_row(LAPTOP), "leader 1, version, voters");
}

#[test]
fn a_projector_shows_the_whole_log_of_a_membership_change() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Add node, Deliver all, Add node, Deliver all");
    sandbox.use_card(Selected::Node(ReplicaId(0)), "Remove voter");
    sandbox.click("Deliver all");
    for space in [LAPTOP, PROJECTOR] {
        assert_eq!(sandbox.first_row(space), "x=1, add 6, add 7, remove 1");
    }
}

#[test]
fn a_projector_folds_no_more_than_a_laptop_of_ten_entries_and_at_most_two_more_of_a_longer_log() {
    for (family, seed) in Family::ALL.into_iter().flat_map(|family| seeds(40).map(move |seed| (family, seed))) {
        let (mut sandbox, mut random) = (Sandbox::committed(family), Random::new(seed));
        for _ in 0..40 {
            sandbox.click_at_random(&mut random);
            sandbox.click(random.pick(&["Cancel", "Cancel", "Write, 1, Cancel", "Add node, Cancel"]));
            let [laptop, projector] = [LAPTOP, PROJECTOR].map(|space| sandbox.table_in(space).shown_entry_count());
            let rows = [LAPTOP, PROJECTOR].map(|space| sandbox.first_row(space));
            // A wider table would make the ring smaller than on the ordinary page.
            let tolerance = if longest_log_length(sandbox.session()) > 10 { 2 } else { 0 };
            assert!(projector + tolerance >= laptop, "{family:?}, seed {seed}: {rows:?}");
        }
    }
}
