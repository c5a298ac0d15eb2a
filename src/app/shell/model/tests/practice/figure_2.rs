//! Solves problems from their displayed statements alone, by a literal reading of Figure 2 and without the engine.

use crate::app::places::practice::model::statement::{Exhibit, LogRow};
use crate::practice::Kind;

const NODE: usize = 0;
const MESSAGE: usize = 1;
const RESULT: usize = 2;

fn value(exhibit: &Exhibit, group: usize, name: &str) -> Option<u64> {
    let (_, text) = exhibit.variable_groups[group].1.iter().find(|(other, _)| other == name)?;
    text.parse().ok().or_else(|| text.parse::<bool>().ok().map(u64::from))
}

fn terms(row: &LogRow) -> Vec<u64> {
    row.terms.iter().copied().map(u64::from).collect()
}

fn last(row: &LogRow) -> (u64, u64) {
    (*terms(row).last().unwrap(), row.terms.len() as u64)
}

/// What the receiver does if it ignores the rule `without`.
fn handle(exhibit: &Exhibit, without: &str) -> Vec<Vec<u64>> {
    let own = |name: &str| value(exhibit, NODE, name).unwrap();
    let field = |name| value(exhibit, MESSAGE, name).unwrap();
    let holds = |rule, condition| condition || rule == without;
    let (term, current, mut log) = (field("term"), own("currentTerm"), terms(&exhibit.logs[0]));
    let heading = &exhibit.variable_groups[MESSAGE].0;
    if heading.starts_with("RequestVote") {
        let voted = value(exhibit, NODE, "votedFor").filter(|_| term == current);
        let grants = term >= current
            && holds("raft-one-vote", voted.is_none_or(|id| id == field("candidateId")))
            && holds("raft-up-to-date", (field("lastLogTerm"), field("lastLogIndex")) >= last(&exhibit.logs[0]));
        return vec![vec![grants.into()], vec![term.max(current)]];
    }
    let mut commit = own("commitIndex");
    if heading.starts_with("AppendEntries") {
        let (prev, entries) = (usize::try_from(field("prevLogIndex")).unwrap(), terms(&exhibit.logs[1]));
        let accepts = holds("raft-leader-term", term >= current)
            && holds("raft-consistency", log.get(prev - 1) == Some(&field("prevLogTerm")));
        if accepts {
            for (offset, entry) in (prev..).zip(&entries) {
                if log.get(offset) != Some(entry) {
                    log.truncate(offset);
                    log.push(*entry);
                }
            }
            if without == "raft-conflict" {
                log.truncate((prev + entries.len()).max(commit.try_into().unwrap()));
            }
            if field("leaderCommit") > commit {
                commit = field("leaderCommit").min((prev + entries.len()) as u64);
            }
        }
        return vec![vec![accepts.into()], vec![term.max(current)], log, vec![commit]];
    }
    let numbers: Vec<u64> = heading.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect();
    let [sender, confirmed] = numbers[..] else { panic!("{heading}") };
    let matched = |id| if id == sender { Some(confirmed) } else { value(exhibit, NODE, &format!("matchIndex[{id}]")) };
    for (index, &entry) in (1..).zip(&log) {
        let followers = (1..=5).filter(|&id| matched(id) >= Some(index)).count();
        if index > commit && followers + 1 >= 3 && holds("raft-own-term", entry == current) {
            commit = index;
        }
    }
    vec![vec![commit]]
}

fn displayed_result(exhibit: &Exhibit) -> Vec<Vec<u64>> {
    let get = |name| value(exhibit, RESULT, name).map(|value| vec![value]);
    let reply = get("voteGranted").or_else(|| get("success"));
    let term = get("currentTerm").filter(|_| reply.is_some());
    [reply, term, exhibit.logs.get(2).map(terms), get("commitIndex")].into_iter().flatten().collect()
}

/// For `bug`, lists every wrong event and every rule that would explain one, so that ambiguity shows.
pub fn solve(kind: Kind, exhibits: &[Exhibit]) -> Vec<Vec<u64>> {
    match kind {
        Kind::Vote | Kind::Append | Kind::Commit => handle(&exhibits[0], ""),
        Kind::Election => {
            let running = || (1..).zip(&exhibits[0].logs).filter(|(_, row)| !row.label.contains("crashed"));
            let wins = |row| running().filter(|(_, voter)| last(row) >= last(voter)).count() >= 3;
            vec![running().filter(|(_, row)| wins(row)).map(|(number, _)| number).collect()]
        }
        Kind::Node => unreachable!("a run has no worksheet"),
        Kind::Bug => {
            let wrong = || (1..).zip(exhibits).filter(|(_, it)| handle(it, "") != displayed_result(it));
            let explains = |id| wrong().any(|(_, it)| handle(it, id) == displayed_result(it));
            let rules = (1..).zip(kind.rules()).filter(|(_, rule)| explains(rule.id));
            vec![wrong().map(|(number, _)| number).collect(), rules.map(|(number, _)| number).collect()]
        }
    }
}
