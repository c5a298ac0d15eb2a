//! An answer is asked for one field at a time.

use crate::app::places::practice::model::board::Board;
use crate::app::places::practice::model::draft::{Edit, receiver_state};
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::practice::{Field, Kind, Problem};

fn append_problem() -> Attempt {
    Attempt::new(Problem::generate(Kind::Append, 1).unwrap())
}

/// Returns true if that has completed the answer.
fn confirm(attempt: &mut Attempt, edit: Edit) -> bool {
    attempt.update(AnswerMsg::Edit(edit));
    attempt.update(AnswerMsg::Submit)
}

#[test]
fn accepting_entries_leads_through_the_term_the_log_and_the_commit_index() {
    let mut attempt = append_problem();
    let steps = [
        (Field::Success, Edit::Choose(Field::Success, 1), vec![false, false]),
        (Field::Term, Edit::Choose(Field::Term, 3), vec![false, false]),
        (Field::Log, Edit::Truncate(1), vec![true, true, false]),
        (Field::CommitIndex, Edit::Commit(0), vec![false, false, true]),
    ];
    for (field, edit, selectable_rows) in steps {
        assert_eq!(attempt.current_field(), Some(field));
        assert_eq!(Board::of(&attempt).logs.actions.iter().map(Option::is_some).collect::<Vec<_>>(), selectable_rows);
        assert_eq!(confirm(&mut attempt, edit), field == Field::CommitIndex);
    }
}

#[test]
fn a_number_is_never_answered_by_default() {
    let mut vote = Attempt::new(Problem::generate(Kind::Vote, 1).unwrap());
    confirm(&mut vote, Edit::Choose(Field::VoteGranted, 1));
    let commit = Attempt::new(Problem::generate(Kind::Commit, 1).unwrap());
    for (mut attempt, field) in [(vote, Field::Term), (commit, Field::CommitIndex)] {
        assert!(!attempt.update(AnswerMsg::Submit));
        assert_eq!((attempt.current_field(), attempt.shows_errors), (Some(field), true));
    }
}

#[test]
fn going_back_to_reject_discards_the_edits_of_the_log() {
    let mut attempt = append_problem();
    for edit in [Edit::Choose(Field::Success, 1), Edit::Choose(Field::Term, 3), Edit::Truncate(1)] {
        confirm(&mut attempt, edit);
    }
    while attempt.current_field() != Some(Field::Success) {
        attempt.update(AnswerMsg::Back);
    }
    confirm(&mut attempt, Edit::Choose(Field::Success, 0));
    assert!(attempt.update(AnswerMsg::Submit));
    let before = receiver_state(attempt.decision()).unwrap();
    let log = before.log.iter().copied().map(u64::from).collect();
    assert_eq!(attempt.field_values(), [vec![0], vec![3], log, vec![before.commit_index]]);
}
