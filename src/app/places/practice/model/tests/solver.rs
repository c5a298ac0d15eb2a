//! A student who knows Figure 2, and sees only the text and the entries on the stage.

use crate::app::places::practice::model::board::Board;
use crate::app::places::practice::model::draft::Edit;
use crate::app::stage::node_table::view::columns::SlotState;
use crate::practice::Field;
use std::collections::BTreeSet;

fn numbers(text: &str) -> Vec<u64> {
    text.split(|character: char| !character.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

struct Screen<'a>(&'a Board);

impl Screen<'_> {
    /// The message's side and the own side of a row of the card.
    fn row(&self, name: &str) -> Option<(&str, &str)> {
        self.0
            .message_card
            .as_ref()?
            .rows
            .iter()
            .find(|row| row.name.starts_with(name))
            .map(|row| (&*row.message_value, &*row.receiver_value))
    }

    fn pair(&self, name: &str) -> Option<(Vec<u64>, Vec<u64>)> {
        self.row(name).map(|(sent, own)| (numbers(sent), numbers(own)))
    }

    /// The index and the term of each entry in a row of the table.
    fn log(&self, row: usize) -> Vec<(u64, u64)> {
        (1..)
            .zip(&self.0.logs.table.rows[row].cells)
            .filter_map(|(index, cell)| Some((index, cell.slot.term?.into())))
            .collect()
    }

    fn select(&self, row: usize, index: u64) -> Edit {
        self.0.logs.actions[row].expect("the row can be selected")(index - 1)
    }

    /// The index of the last entry that the node knows to be committed, or a later one.
    fn commit(&self, index: u64) -> Edit {
        let cells = &self.0.logs.table.rows[0].cells;
        let committed = cells.iter().filter(|cell| cell.slot.state == SlotState::Committed).count() as u64;
        Edit::Choose(Field::CommitIndex, index.max(committed))
    }

    fn append(&self) -> Vec<Edit> {
        let (own, new) = (self.log(0), self.log(1));
        let missing: Vec<u64> = new.iter().skip_while(|it| own.contains(it)).map(|it| it.0).collect();
        let conflict = missing.first().filter(|&&index| index <= own.len() as u64).map(|&index| self.select(0, index));
        conflict.into_iter().chain(missing.iter().map(|&index| self.select(1, index))).collect()
    }
}

/// The selections that answer one field of a question about a message.
pub fn solve(question: &str, field: Field, board: &Board) -> Vec<Edit> {
    let (screen, sender) = (Screen(board), numbers(question)[0]);
    let (term, own_term) = screen.pair("term").map(|(sent, own)| (sent[0], own[0])).unwrap();
    let choose = |value| vec![Edit::Choose(field, value)];
    if field == Field::Term {
        choose(term.max(own_term))
    } else if let Some((theirs, ours)) = screen.pair("last entry") {
        let vote = screen.row("vote").unwrap().1;
        let is_free = term > own_term || !vote.starts_with("voted for") || numbers(vote) == [sender];
        choose((term >= own_term && is_free && theirs >= ours).into())
    } else if let Some((previous, _)) = screen.pair("previous entry") {
        match field {
            Field::Log => screen.append(),
            Field::CommitIndex => {
                vec![screen.commit(screen.pair("commit").unwrap().0[0].min(screen.log(1).last().unwrap().0))]
            }
            _ => choose((term >= own_term && screen.log(0).contains(&(previous[1], previous[0]))).into()),
        }
    } else if term > own_term {
        choose(0)
    } else if let Some((vote, _)) = screen.row("vote") {
        let counted = board.scene.nodes.iter().flat_map(|node| numbers(&node.badges.tally_text));
        let votes: BTreeSet<u64> = counted.chain((vote == "granted").then_some(sender)).collect();
        choose(if votes.len() >= 3 { 2 } else { 1 })
    } else {
        let rows = &board.logs.table.rows;
        let row = rows.iter().position(|row| numbers(&row.name) == [sender]).unwrap();
        let Some((confirmed, _)) = screen.pair("matchIndex") else {
            return choose(numbers(&rows[row].trailing_values[1].value)[0] - 1);
        };
        let copies = |index| {
            (0..5).filter(|&it| screen.log(it).len() as u64 >= index || it == row && confirmed[0] >= index).count()
        };
        let last = screen.log(0).into_iter().rfind(|&(index, term)| term == own_term && copies(index) >= 3);
        vec![screen.commit(last.map_or(0, |(index, _)| index))]
    }
}
