//! Finds a node's role and variables among other text, as in `1 1 2 (leader, term 3) commitIndex=2`.

use super::token::{Kind, Token, mark_at, number_at, word_at};
use super::words::Word;
use crate::setup::table::{Column, Role};

#[derive(Clone, Debug)]
pub struct Variable {
    pub word: Word,
    /// The tokens that name the variable.
    pub key: Vec<Token>,
    pub value: Vec<Token>,
}

impl Variable {
    pub const fn column(&self) -> Option<Column> {
        match self.word {
            Word::Variable(column) => Some(column),
            Word::Term => Some(Column::Term),
            Word::HighWatermark => Some(Column::Commit),
            _ => None,
        }
    }
}

#[derive(Clone, Debug)]
pub struct RoleNote {
    pub role: Role,
    pub is_former: bool,
    pub tokens: Vec<Token>,
}

#[derive(Clone, Debug, Default)]
pub struct Facts {
    pub roles: Vec<RoleNote>,
    pub variables: Vec<Variable>,
}

/// The number of tokens in the value at the start.
fn value_length(key: Word, tokens: &[Token]) -> usize {
    let is_vote = key == Word::Variable(Column::Vote);
    let is_glued = |at: usize| tokens.get(at).is_some_and(|it| it.spaces == 0);
    match tokens.first().map(|it| &it.kind) {
        Some(Kind::Mark('-')) if is_glued(1) && number_at(tokens, 1).is_some() => 2,
        Some(Kind::Number(_)) if mark_at(tokens, 1, ".-") && is_glued(2) && number_at(tokens, 2).is_some() => 3,
        Some(Kind::Word(Word::Node)) if is_vote && tokens.len() > 1 => 2,
        Some(Kind::Number(_) | Kind::Mark('-' | '_' | '?') | Kind::Word(Word::Empty | Word::Entry(_))) => 1,
        Some(Kind::Word(word)) if is_vote && !word.is_key() && *word != Word::Log => 1,
        Some(Kind::Group(..)) if key != Word::Term => 1,
        _ => 0,
    }
}

fn is_role_word(token: &Token) -> bool {
    matches!(token.word(), Some(Word::Role(_) | Word::Former | Word::Filler | Word::State))
}

impl Facts {
    pub fn is_empty(&self) -> bool {
        self.roles.is_empty() && self.variables.is_empty()
    }

    pub fn append(&mut self, mut other: Self) {
        self.roles.append(&mut other.roles);
        self.variables.append(&mut other.variables);
    }

    /// Takes the roles among these words, unless one is negated.
    pub fn add_roles(&mut self, words: &[Token]) {
        if words.iter().any(|it| it.is(Word::Negation)) {
            return;
        }
        for clause in words.split_inclusive(|it| matches!(it.word(), Some(Word::Role(_)))) {
            if let Some(Word::Role(role)) = word_at(clause, clause.len() - 1) {
                let is_former = clause.iter().any(|it| it.is(Word::Former));
                let tokens = clause.iter().filter(|it| is_role_word(it)).cloned().collect();
                self.roles.push(RoleNote { role, is_former, tokens });
            }
        }
    }

    /// Reads a remark. A clause counts only if all of it is understood, so "cut off from the leader" sets no role.
    pub fn add_remark(&mut self, tokens: &[Token]) {
        for clause in tokens.split(Token::is_separator) {
            let mut facts = Self::default();
            let rest = facts.extract(clause, true);
            if rest.iter().all(|it| it.is_layout() || it.is(Word::Filler) || it.inner().is_some()) {
                self.append(facts);
            }
        }
    }

    /// Takes the facts out of a node's text, and returns the rest. The word "term" names the node's term only if
    /// `has_own_term`; otherwise it belongs to an entry.
    pub fn extract(&mut self, tokens: &[Token], has_own_term: bool) -> Vec<Token> {
        let is_key = |word: Word| word.is_key() && (has_own_term || word != Word::Term);
        let is_fact = |token: &Token| token.word().is_some_and(|word| is_key(word) || matches!(word, Word::Role(_)));
        let (mut rest, mut at, mut has_entries) = (Vec::<Token>::new(), 0, false);
        while let Some(token) = tokens.get(at) {
            let starts_remark = match token.kind {
                Kind::Mark('#' | '%') => true,
                Kind::Mark('←') => has_entries && rest.last().is_some_and(|it| it.word().is_none()),
                Kind::Mark('-') => {
                    has_entries
                        && token.spaces > 0
                        && word_at(tokens, at + 1).is_some_and(|it| !matches!(it, Word::Entry(_)))
                }
                _ => false,
            };
            if starts_remark {
                self.add_remark(&tokens[at + 1..]);
                break;
            }
            let length = match &token.kind {
                Kind::Word(word) if is_key(*word) => self.variable(*word, &tokens[at..]),
                Kind::Word(_) if rest.last().is_none_or(|it| it.word().is_none()) => self.role(&tokens[at..]),
                Kind::Group(_, inner) if inner.iter().any(is_fact) && !inner.iter().any(|it| it.is(Word::Index)) => {
                    self.add_remark(inner);
                    1
                }
                _ => 0,
            };
            if length == 0 {
                has_entries |= token.number().is_some() || token.inner().is_some();
                rest.push(token.clone());
                at += 1;
            } else {
                // A fact that fills a cell takes the cell's delimiter with it.
                let fills_cell = rest.last().is_none_or(Token::is_separator);
                at += length;
                at += usize::from(tokens.get(at).is_some_and(|it| fills_cell && it.is_separator() || it.is_mark(":")));
            }
        }
        rest
    }

    /// Reads the variable at the start, and returns its number of tokens.
    fn variable(&mut self, word: Word, tokens: &[Token]) -> usize {
        let start = 1 + usize::from(mark_at(tokens, 1, ":=←") || word_at(tokens, 1) == Some(Word::Filler));
        let length = value_length(word, &tokens[start..]);
        if length == 0 {
            return 0;
        }
        let (key, value) = (tokens[..start].to_vec(), tokens[start..start + length].to_vec());
        // A leader's nextIndex[] is a list, which has no cell.
        if value[0].inner().is_none() {
            self.variables.push(Variable { word, key, value });
        }
        start + length
    }

    /// Reads the words at the start if they only state a role, and returns their number of tokens.
    fn role(&mut self, tokens: &[Token]) -> usize {
        let start = if tokens[0].is(Word::State) && mark_at(tokens, 1, ":=") { 2 } else { 0 };
        let is_word = |token: &&Token| {
            token.word().is_some_and(|it| !it.is_key() && !matches!(it, Word::Log | Word::Entry(_) | Word::Empty))
        };
        let end = start + tokens[start..].iter().take_while(is_word).count();
        let has_role = tokens[start..end].iter().any(|it| matches!(it.word(), Some(Word::Role(_))));
        if !has_role || !tokens[start..end].iter().all(is_role_word) {
            return 0;
        }
        self.add_roles(&tokens[..end]);
        if let Some(note) = self.roles.last_mut() {
            note.tokens.extend(tokens[..end].iter().rev().take_while(|it| it.is(Word::Filler)).cloned());
        }
        end
    }
}
