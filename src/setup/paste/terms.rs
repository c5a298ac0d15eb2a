//! Decides what the numbers in the logs mean. These questions concern all logs at once.

use super::entries::{Entry, Log, Pairing, Value};
use super::node::Node;
use super::reader::Reader;
use super::reading::Choice;
use super::token::{Line, Token, leaves};
use super::words::Word;
use crate::executor::Order;

/// The order that the paste itself gives, as in "(term, index)".
pub fn legend(lines: &[Line]) -> Option<Choice> {
    lines.iter().find_map(|line| {
        let order = |tokens: &[&Token]| match (tokens[0].word()?, tokens[2].word()?) {
            _ if !tokens[1].is_mark(",.:/@、") => None,
            (Word::Index, Word::Term) => Some(Choice::IndexFirst),
            (Word::Term, Word::Index) => Some(Choice::TermFirst),
            _ => None,
        };
        leaves(&line.tokens).windows(3).find_map(order)
    })
}

/// The log with each two numbers as a pair, if they could be pairs.
fn paired(log: &Log) -> Vec<Entry> {
    let pair = |two: &[Entry]| match two {
        [one @ Entry { value: Value::Term(first), .. }, other @ Entry { value: Value::Term(second), .. }] => {
            Some(Entry::new(Value::Pair(*first, *second), &[&one.tokens[..], &other.tokens].concat()))
        }
        _ => None,
    };
    let pairs = log.entries.chunks(2).map(pair).collect::<Option<_>>().filter(|_| log.pairing != Pairing::No);
    pairs.unwrap_or_else(|| log.entries.clone())
}

/// The index and the term of a pair.
fn ordered(entry: &Entry, order: Choice) -> Option<(u64, u64)> {
    let Value::Pair(first, second) = entry.value else { return None };
    Some(if order == Choice::IndexFirst { (first, second) } else { (second, first) })
}

/// How well an order fits: 0 if its indexes do not increase, 1 if they skip, 2 if they count, 3 if they count
/// from 1.
fn fit(logs: &[Vec<Entry>], order: Choice) -> u8 {
    let fit = |log: &Vec<Entry>| {
        let indexes: Vec<u64> = log.iter().filter_map(|it| ordered(it, order)).map(|it| it.0).collect();
        let counts = indexes.windows(2).all(|it| it[1] == it[0] + 1);
        let has_term_zero = log.iter().filter_map(|it| ordered(it, order)).skip(1).any(|it| it.1 == 0);
        match indexes.first() {
            _ if !indexes.is_sorted_by(|one, next| one < next) || has_term_zero => 0,
            _ if !counts => 1,
            None | Some(1) => 3,
            _ => 2,
        }
    };
    logs.iter().map(fit).min().unwrap_or(0)
}

/// Replaces each pair by its term and its index.
pub fn resolve_pairs(nodes: &mut [Node], legend: Option<Choice>, reader: &mut Reader<'_>) {
    let pairs = || nodes.iter().flat_map(|it| &it.log.entries).filter(|it| matches!(it.value, Value::Pair(..)));
    let has_pairs = pairs().next().is_some();
    if !has_pairs && nodes.iter().all(|it| it.log.pairing != Pairing::Likely) {
        return;
    }
    // Data tools write whole numbers as "1.0".
    let is_decimal =
        |it: &Entry| matches!((it.value, &it.tokens[..]), (Value::Pair(_, 0), [_, dot, _]) if dot.is_mark("."));
    if has_pairs && pairs().all(is_decimal) {
        for entry in nodes.iter_mut().flat_map(|it| &mut it.log.entries) {
            if let Value::Pair(term, _) = entry.value {
                entry.value = Value::Term(term);
            }
        }
        return;
    }
    let logs: Vec<Vec<Entry>> = nodes.iter().map(|it| paired(&it.log)).collect();
    let mut orders = [Choice::IndexFirst, Choice::TermFirst].map(|order| (fit(&logs, order), order));
    orders.order_by_key(|&(fit, order)| std::cmp::Reverse((fit > 0 && legend == Some(order), fit)));
    let [(best, first), (second_best, second)] = orders;
    let has_single_terms = logs.iter().flatten().any(|it| matches!(it.value, Value::Term(_)));
    if !has_pairs && (best < 2 || has_single_terms || reader.ask(&[first, Choice::NoPairs]) == Choice::NoPairs) {
        return;
    }
    let order = match (best, second_best) {
        (0, _) => None,
        _ if legend == Some(first)
            || second_best == 0
            || second_best == 1 && best > 1
            || !has_pairs && best > second_best =>
        {
            Some(reader.state(first))
        }
        (3, 2) => Some(reader.assume(&[first, second])),
        _ => {
            reader.choices.retain(|it| *it != first);
            Some(reader.ask(&[first, second]))
        }
    };
    for (node, mut entries) in nodes.iter_mut().zip(logs) {
        for entry in entries.iter_mut().filter(|it| matches!(it.value, Value::Pair(..))) {
            (entry.value, entry.index) = match order.and_then(|order| ordered(entry, order)) {
                Some((index, term)) => (Value::Term(term), Some(index)),
                None => (Value::Unreadable, None),
            };
        }
        node.log.entries = entries;
    }
}

/// The terms in a run of digits. A term has several digits only where a zero or an earlier such term requires it.
fn split_digits(digits: &str) -> Vec<u64> {
    let (mut terms, mut rest, mut width) = (Vec::new(), digits, 1);
    while !rest.is_empty() {
        if rest.as_bytes().get(1) == Some(&b'0') {
            width = 2;
        }
        let (term, after) = rest.split_at(width.min(rest.len()));
        terms.extend(term.parse::<u64>());
        rest = after;
    }
    terms
}

/// Asks whether numbers such as `1112` are logs that have lost their spaces.
pub fn resolve_digits(nodes: &mut [Node], reader: &mut Reader<'_>) {
    let term = |entry: &Entry| match (entry.value, &entry.tokens[..]) {
        (Value::Term(term), [only]) if only.number().is_some() => Some(term),
        _ => None,
    };
    // A lone number without a name is more likely a page number.
    let has_names = nodes.iter().any(|it| !it.name.tokens.is_empty());
    let logs = nodes.iter().filter(|it| !has_names || !it.name.tokens.is_empty() || it.terms() > 1);
    let mut terms: Vec<u64> = logs.flat_map(|it| &it.log.entries).filter_map(term).collect();
    terms.order();
    let Some(&highest) = terms.last().filter(|&&highest| highest > 10) else { return };
    let split = |entry: &Entry| term(entry).map(|_| split_digits(&reader.text(&entry.tokens)));
    let is_single = nodes.iter().all(|it| it.terms() <= 1);
    let stands_out = highest > 110 || terms.windows(2).any(|it| it[0] < 10 && it[1] > it[0] + 7);
    let is_ordered = |node: &Node| node.log.entries.iter().filter_map(split).flatten().is_sorted();
    if !(is_single || stands_out && nodes.iter().all(is_ordered)) {
        return;
    }
    let parts: Vec<Vec<Option<Vec<u64>>>> = nodes.iter().map(|it| it.log.entries.iter().map(split).collect()).collect();
    if reader.ask(&[Choice::Digits, Choice::WholeNumbers]) == Choice::WholeNumbers {
        return;
    }
    for (node, parts) in nodes.iter_mut().zip(parts) {
        let mut entries = Vec::new();
        for (entry, terms) in std::mem::take(&mut node.log.entries).into_iter().zip(parts) {
            // Only the first entry keeps its index; the others follow it.
            let index = entry.index.filter(|_| entries.is_empty());
            match terms {
                Some(terms) => entries.extend(terms.into_iter().enumerate().map(|(at, term)| Entry {
                    value: Value::Term(term),
                    index: index.filter(|_| at == 0),
                    tokens: entry.tokens.clone(),
                })),
                None => entries.push(Entry { index, ..entry }),
            }
        }
        node.log.entries = entries;
    }
}
