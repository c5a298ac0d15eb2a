//! Reads the entries of one log. What depends on the other logs, such as the order within pairs, is left open.

use super::token::{Kind, Token, leaves, mark_at, number_at};
use super::words::Word;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    Term(u64),
    /// An index and a term, in either order.
    Pair(u64, u64),
    /// A placeholder such as `_`.
    Gap,
    /// Nothing between two delimiters.
    EmptyCell,
    Ellipsis,
    Unreadable,
}

#[derive(Clone, Debug)]
pub struct Entry {
    pub value: Value,
    pub index: Option<u64>,
    /// The tokens that the value stands for.
    pub tokens: Vec<Token>,
}

impl Entry {
    pub fn new(value: Value, tokens: &[Token]) -> Self {
        Self { value, index: None, tokens: tokens.to_vec() }
    }

    pub const fn is_blank(&self) -> bool {
        matches!(self.value, Value::Gap | Value::EmptyCell)
    }

    pub const fn has_term(&self) -> bool {
        matches!(self.value, Value::Term(_) | Value::Pair(..))
    }
}

/// Whether a log's plain numbers could also be pairs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pairing {
    #[default]
    No,
    /// `[1, 2]`, which is a pair only if the other logs have pairs.
    Possible,
    /// `(1, 2)` or `1,1 1,2`
    Likely,
}

#[derive(Clone, Debug, Default)]
pub struct Log {
    pub entries: Vec<Entry>,
    pub commands: Vec<Token>,
    pub pairing: Pairing,
    /// The number of words that are neither entries nor commands.
    pub stray_words: usize,
    /// Whether it has brackets, so that it is a log even without entries.
    pub is_enclosed: bool,
}

/// The parts of one entry, such as `(3, 1, x←5)`.
#[derive(Default)]
struct Parts {
    terms: Vec<u64>,
    indexes: Vec<u64>,
    numbers: Vec<u64>,
    used: Vec<Token>,
    commands: Vec<Token>,
    is_garbled: bool,
}

/// The number of tokens in the command at the start: `x←3`, `put(x, 3)` or `SET x 3`.
fn command_length(tokens: &[Token]) -> usize {
    let is_keyed = matches!(tokens[0].word(), Some(Word::Command | Word::Other)) && mark_at(tokens, 1, ":");
    if is_keyed && tokens[0].is(Word::Command) {
        return tokens.iter().take_while(|it| !it.is_separator()).count();
    }
    let is_assignment = is_keyed || mark_at(tokens, 1, "←=→");
    let start = if is_assignment { tokens.len().min(3) } else { 1 };
    let continues = |token: &&Token| match &token.kind {
        Kind::Group(_, inner) => token.spaces == 0 && !is_assignment && inner.len() != 1,
        Kind::Word(Word::Entry(_) | Word::Term | Word::Index) => false,
        Kind::Mark(_) => !token.is_separator() && !token.is_mark("@:"),
        _ => token.spaces == 0 || !is_assignment,
    };
    start + tokens[start..].iter().take_while(continues).count()
}

impl Parts {
    fn scan(&mut self, tokens: &[Token], is_enclosed: bool) {
        let mut at = 0;
        while let Some(token) = tokens.get(at) {
            let value_at = at + 1 + usize::from(mark_at(tokens, at + 1, ":="));
            let follows_number = at > 0 && token.spaces == 0 && tokens[at - 1].number().is_some();
            let list = match token.kind {
                Kind::Word(Word::Term) => Some(&mut self.terms),
                Kind::Word(Word::Index) => Some(&mut self.indexes),
                Kind::Word(Word::Letter('t')) if is_enclosed => Some(&mut self.terms),
                Kind::Word(Word::Letter('i')) if is_enclosed => Some(&mut self.indexes),
                _ => None,
            };
            if let Some((list, number)) = list.zip(number_at(tokens, value_at)) {
                list.push(number);
                self.used.extend_from_slice(&tokens[at..=value_at]);
                at = value_at + 1;
                continue;
            }
            match &token.kind {
                Kind::Number(number) => self.numbers.push(*number),
                Kind::Word(Word::Entry(term)) => self.terms.push(*term),
                // "1x3" may mean three entries.
                Kind::Word(Word::Identifier('x')) if follows_number || is_enclosed && tokens.len() == 1 => {
                    self.is_garbled = true;
                }
                Kind::Word(Word::Snapshot) => self.is_garbled = true,
                Kind::Word(_) => {
                    let length = command_length(&tokens[at..]);
                    self.commands.extend_from_slice(&tokens[at..at + length]);
                    at += length - 1;
                }
                Kind::Group(_, inner) => self.scan(inner, true),
                Kind::Mark(mark) => {
                    let has_operand = number_at(tokens, at + 1).is_some();
                    let is_sign = "-.".contains(*mark) && !follows_number;
                    let is_operator = "×+^".contains(*mark) || *mark == '*' && at > 0;
                    self.is_garbled |= "?…".contains(*mark) || has_operand && (is_sign || is_operator);
                }
            }
            if matches!(token.kind, Kind::Number(_) | Kind::Word(Word::Entry(_))) {
                self.used.push(token.clone());
            }
            at += 1;
        }
    }
}

impl Log {
    /// Reads tokens that hold at most one entry. `None` if they hold only a command or other words.
    pub fn entry(&mut self, tokens: &[Token]) -> Option<Entry> {
        match tokens {
            [] => return Some(Entry::new(Value::EmptyCell, tokens)),
            [only] if only.is_mark("…") => return Some(Entry::new(Value::Ellipsis, tokens)),
            [only] if only.is_mark("_-.") || only.is(Word::Empty) => return Some(Entry::new(Value::Gap, tokens)),
            [Token { kind: Kind::Group(_, inner), .. }]
                if inner.iter().all(|it| it.is_mark("_-") || it.is(Word::Empty)) =>
            {
                return Some(Entry::new(Value::Gap, tokens));
            }
            _ => {}
        }
        let mut parts = Parts::default();
        parts.scan(tokens, false);
        let (value, index) = match (&parts.terms[..], &parts.indexes[..], &parts.numbers[..]) {
            _ if parts.is_garbled => return Some(Entry::new(Value::Unreadable, tokens)),
            ([], [], []) => return None,
            (&[term], [], []) | ([], [], &[term]) => (Value::Term(term), None),
            (&[term], &[index], []) | (&[term], [], &[index]) | ([], &[index], &[term]) => {
                (Value::Term(term), Some(index))
            }
            ([], [], &[one, other]) => (Value::Pair(one, other), None),
            _ => return Some(Entry::new(Value::Unreadable, tokens)),
        };
        self.commands.append(&mut parts.commands);
        // The whole text is needed if the entry turns out to be unreadable.
        let is_plain = leaves(tokens).iter().filter(|it| !it.is_layout()).count() == parts.used.len();
        Some(Entry { value, index, tokens: if is_plain { tokens.to_vec() } else { parts.used } })
    }

    /// Reads a sequence of entries.
    pub fn read(tokens: &[Token]) -> Self {
        let end = tokens.iter().rposition(|it| !it.is_separator() && !it.is_mark(".:")).map_or(0, |at| at + 1);
        let start = tokens[..end].iter().take_while(|it| it.is_mark(":=\n")).count();
        let tokens = &tokens[start..end];
        let mut content = tokens.iter().filter(|it| !it.is_separator());
        let is_remark = |token: &Token| {
            leaves(std::slice::from_ref(token))
                .iter()
                .all(|it| it.number().is_none() && !it.is_mark("←=…?") && !matches!(it.word(), Some(Word::Entry(_))))
        };
        if let Some(Token { kind: Kind::Group(bracket, inner), .. }) = content.next()
            && content.all(is_remark)
            && !is_one_entry(*bracket, inner)
        {
            let mut log = Self { is_enclosed: true, ..Self::sequence(inner) };
            if log.pairing == Pairing::Possible && "(<".contains(*bracket) {
                log.pairing = Pairing::Likely;
            }
            return log;
        }
        Self::sequence(tokens)
    }

    fn sequence(tokens: &[Token]) -> Self {
        let mut log = Self { pairing: pairing(tokens), ..Self::default() };
        let mut phrases = phrases(tokens);
        if let [chain] = phrases[..]
            && chain
                .iter()
                .all(|it| it.number().is_some() || it.is_mark("-/") || matches!(it.word(), Some(Word::Entry(_))))
            && chain.len() % 2 == 1
        {
            phrases = chain.iter().step_by(2).map(std::slice::from_ref).collect();
        }
        // Each run of stray words, and the number of entries before it.
        let mut strays: Vec<(usize, Vec<Token>)> = Vec::new();
        let mut enclosed = Vec::new();
        for phrase in phrases {
            if let Some(entry) = log.entry(phrase) {
                if entry.has_term()
                    && !phrase.iter().any(|it| it.number().is_some() || matches!(it.word(), Some(Word::Entry(_))))
                {
                    enclosed.push(log.entries.len());
                }
                log.entries.push(entry);
            } else if leaves(phrase).iter().any(|it| it.is_mark("←="))
                || phrase.len() > 1 && phrase[1].inner().is_some()
            {
                log.commands.extend_from_slice(phrase);
            } else if phrase.iter().any(|it| it.word().is_some()) {
                log.stray_words += 1;
                match strays.last_mut().filter(|(before, _)| *before == log.entries.len()) {
                    Some((_, words)) => words.extend_from_slice(phrase),
                    None => strays.push((log.entries.len(), phrase.to_vec())),
                }
            }
        }
        log.reject_mixed_forms(&enclosed);
        log.place_strays(strays);
        log
    }

    /// In `1 1 (2)` or `1 1.5 2`, the odd one out can mean anything.
    fn reject_mixed_forms(&mut self, enclosed: &[usize]) {
        if enclosed.len() < self.entries.iter().filter(|it| it.has_term()).count() {
            enclosed.iter().for_each(|&at| self.entries[at].value = Value::Unreadable);
        }
        if self.entries.iter().any(|it| matches!(it.value, Value::Term(_))) {
            let pairs = self.entries.iter_mut().filter(|it| matches!(it.value, Value::Pair(..)));
            pairs.for_each(|it| it.value = Value::Unreadable);
        }
    }

    /// Words beside every entry are commands, and words after the last one are a remark. Other words may stand for an
    /// entry, so they stay in the log.
    fn place_strays(&mut self, strays: Vec<(usize, Vec<Token>)>) {
        let count = self.entries.len();
        let is_beside_each = |first| strays.iter().map(|it| it.0).eq((first..).take(count));
        if count > 1 && (is_beside_each(0) || is_beside_each(1)) && !self.entries.iter().any(Entry::is_blank) {
            self.commands.extend(strays.into_iter().flat_map(|it| it.1));
            self.stray_words = 0;
            return;
        }
        let mut strays = strays.into_iter().filter(|(before, _)| *before < count || count == 0).peekable();
        let mut entries = std::mem::take(&mut self.entries).into_iter();
        for position in 0..=count {
            self.entries.extend(strays.next_if(|it| it.0 == position).map(|it| Entry::new(Value::Unreadable, &it.1)));
            self.entries.extend(entries.next());
        }
    }
}

/// Whether brackets that hold a whole log could instead hold one entry with its command.
fn is_one_entry(bracket: char, inner: &[Token]) -> bool {
    let has_words = inner.iter().any(|it| it.word().is_some_and(|word| !matches!(word, Word::Entry(_) | Word::Empty)));
    has_words
        && !inner.iter().any(|it| it.inner().is_some() && bracket == '[')
        && Log::default().entry(inner).is_some_and(|entry| entry.has_term())
        && (bracket != '[' || Log::sequence(inner).commands.iter().filter(|it| it.is_mark("←=")).count() < 2)
}

/// Numbers may be pairs if two kinds of separator alternate between them.
fn pairing(tokens: &[Token]) -> Pairing {
    if tokens.iter().any(|it| it.number().is_none() && !it.is_separator() && !it.is_mark("-/")) {
        return Pairing::No;
    }
    let between = tokens.split(|it| it.number().is_some()).skip(1);
    let mut gaps: Vec<Vec<&Kind>> = between.map(|marks| marks.iter().map(|it| &it.kind).collect()).collect();
    gaps.pop();
    match gaps.len() {
        1 => Pairing::Possible,
        count if count % 2 == 1 && gaps[0] != gaps[1] && gaps.windows(3).all(|it| it[0] == it[2]) => Pairing::Likely,
        _ => Pairing::No,
    }
}

/// Splits a log at spaces and separators. An empty cell is an empty phrase.
pub fn phrases(tokens: &[Token]) -> Vec<&[Token]> {
    let is_arrow_of_command =
        |at: usize| tokens[at].is_mark("→") && at > 0 && matches!(tokens[at - 1].word(), Some(Word::Letter(_)));
    let joins = |at: usize| {
        let (previous, token) = (&tokens[at - 1], &tokens[at]);
        let is_split =
            previous.inner().is_some() && token.inner().is_some() || previous.is_mark("…") || token.is_mark("…");
        token.spaces == 0 && !is_split
            || token.is_mark("←=@:→")
            || previous.is_mark("←=@→")
            || previous.is_mark(":") && at > 1 && (tokens[at - 2].number().is_some() || tokens[at - 2].is(Word::Term))
            || matches!(previous.word(), Some(Word::Term | Word::Index)) && token.number().is_some()
            || token.is(Word::Term) && at > 1 && tokens[at - 2].is(Word::Index)
    };
    let (mut all, mut start) = (Vec::new(), 0);
    for (at, token) in tokens.iter().enumerate() {
        if token.is_separator() && !is_arrow_of_command(at) {
            if start < at || !token.is_mark("\n") && (at == 0 || tokens[at - 1].kind == token.kind) {
                all.push(&tokens[start..at]);
            }
            start = at + 1;
        } else if start < at && !joins(at) {
            all.push(&tokens[start..at]);
            start = at;
        }
    }
    all.extend(Some(&tokens[start..]).filter(|it| !it.is_empty()));
    all
}
