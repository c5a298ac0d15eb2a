//! Compares the results of a rerun with those of its original, and chooses the difference to name.

use super::Rerun;
use crate::moves::deviation::Deviation;
use crate::moves::difference::{Difference, Emphasis};
use crate::moves::elections::{Divide, paired_elections};
use crate::moves::results::compare_rerun;
use crate::moves::row::Row;
use crate::session::Session;

impl Rerun {
    /// The results just before the move at a position of the original, which the rerun is about to make.
    pub(super) fn rows_before(&self, position: u64, session: &Session) -> Vec<Row> {
        let mut original = Session::clone(&self.original);
        original.seek(position);
        compare_rerun([&original, session], &self.divides, &self.renumberings)
    }

    /// Ends the pairing of the elections so far. The first finished row that differs is kept as the verdict, so that no
    /// later move rewrites it.
    pub(super) fn divide(&mut self, session: &Session, divide: Divide) {
        let [position, _] = divide.positions;
        if self.verdict_row.is_none() && self.rows_at_parting.is_none() {
            let mut rows = self.rows_before(position, session).into_iter();
            self.verdict_row =
                rows.find(|row| row.is_finished() && row.differs_beyond_chance()).map(|row| (position, row));
        }
        self.divides.push(divide);
    }

    fn past_divides(&self, original: &Session) -> &[Divide] {
        &self.divides[..self.divides.partition_point(|divide| divide.positions[0] < original.position())]
    }

    /// The move at which the runs have parted, up to the present of the original.
    pub fn parting(&self, original: &Session) -> Option<Deviation> {
        self.past_deviations(original).iter().copied().find(Deviation::is_parting)
    }

    /// The results of the original and of the rerun, each up to its present.
    pub fn compare(&self, runs: [&Session; 2]) -> Vec<Row> {
        let mut rows = compare_rerun(runs, self.past_divides(runs[0]), &self.renumberings);
        if let Some(earlier_rows) = self.rows_at_parting.as_ref().filter(|_| self.parting(runs[0]).is_some()) {
            for row in &mut rows {
                row.is_comparable = row.is_comparable && earlier_rows.contains(row);
            }
        }
        rows
    }

    /// The first result that differs by more than chance, or else the first that differs at all. If none does, it is
    /// what was done in another way. `rows` come from [`compare`](Self::compare).
    pub fn difference(&self, runs: [&Session; 2], rows: &[Row], emphasis: Emphasis) -> Option<Difference> {
        let kept_row = self.verdict_row.filter(|&(position, _)| position < runs[0].position()).map(|(_, row)| row);
        let first_row = |differs: fn(&Row) -> bool| rows.iter().copied().find(differs);
        let deviations = self.past_deviations(runs[0]);
        match kept_row.or_else(|| first_row(Row::differs_beyond_chance)).or_else(|| first_row(Row::differs)) {
            Some(row) => {
                let elections = paired_elections(runs, self.past_divides(runs[0]));
                Some(Difference::of_row(runs, row, &elections, deviations, emphasis))
            }
            None if self.parting(runs[0]).is_some() => None,
            None => Difference::of_means(runs, deviations),
        }
    }
}
