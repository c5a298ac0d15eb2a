//! The state of one attempt to read a paste: which tokens are accounted for, and how open questions are answered.

use super::markup::SOFT_COMMA;
use super::reading::{Choice, Note};
use super::token::{Line, Token, leaves};

pub struct Question {
    pub options: Vec<Choice>,
    pub answer: usize,
}

pub struct Reader<'a> {
    text: &'a str,
    /// Whether the token that starts at a byte is in a row or in a note.
    is_accounted: Vec<bool>,
    /// The answers to the first questions. Later questions get their first option.
    script: &'a [usize],
    pub questions: Vec<Question>,
    pub choices: Vec<Choice>,
    pub notes: Vec<Note>,
    /// Whether an answer goes against a strong convention.
    pub is_unusual: bool,
}

impl<'a> Reader<'a> {
    pub fn new(text: &'a str, script: &'a [usize]) -> Self {
        Self {
            text,
            is_accounted: vec![false; text.len()],
            script,
            questions: Vec::new(),
            choices: Vec::new(),
            notes: Vec::new(),
            is_unusual: false,
        }
    }

    /// The text of these tokens, with at most one space between them.
    pub fn text<'t>(&self, tokens: impl IntoIterator<Item = &'t Token>) -> String {
        let (mut text, mut end) = (String::new(), None);
        for token in tokens {
            if end.replace(token.bytes.end).is_some_and(|end| end != token.bytes.start) {
                text.push(' ');
            }
            text.push_str(&self.text[token.bytes.clone()]);
        }
        text.replace(SOFT_COMMA, ",").split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Records that the rows or a note hold these tokens.
    pub fn account(&mut self, tokens: &[Token]) {
        for token in tokens {
            self.is_accounted[token.bytes.start] = true;
            self.account(token.inner().unwrap_or_default());
        }
    }

    /// Picks one of several options. The other options get attempts of their own. A repeated question keeps its answer.
    pub fn ask(&mut self, options: &[Choice]) -> Choice {
        if let Some(question) = self.questions.iter().find(|it| it.options == options) {
            return options[question.answer];
        }
        let answer = self.script.get(self.questions.len()).copied().unwrap_or(0);
        self.questions.push(Question { options: options.to_vec(), answer });
        self.state(options[answer])
    }

    /// Like [`Self::ask`], where the first option is what people nearly always mean.
    pub fn assume(&mut self, options: &[Choice]) -> Choice {
        let choice = self.ask(options);
        self.is_unusual |= choice != options[0];
        choice
    }

    /// Records a choice that the paste decides, so that the user sees it.
    pub fn state(&mut self, choice: Choice) -> Choice {
        if !self.choices.contains(&choice) {
            self.choices.push(choice);
        }
        choice
    }

    /// Adds a note for each line that has tokens which are not accounted for.
    pub fn report_the_rest(&mut self, lines: &[Line]) {
        let tokens: Vec<&Token> = lines.iter().flat_map(|line| leaves(&line.tokens)).collect();
        let is_open = |token: &Token| !token.is_layout() && !self.is_accounted[token.bytes.start];
        let mut notes = Vec::new();
        for line in tokens.chunk_by(|one, other| one.line == other.line) {
            let runs = line.split(|token| !token.is_layout() && !is_open(token)).filter_map(|run| {
                let (first, last) = (run.iter().find(|it| is_open(it))?, run.iter().rfind(|it| is_open(it))?);
                let closers = self.text[last.bytes.end..].bytes().take_while(|byte| b")]}>".contains(byte)).count();
                let is_open_bracket = self.text[first.bytes.start..last.bytes.end].contains(['(', '[', '{', '<']);
                let bytes = first.bytes.start..last.bytes.end + if is_open_bracket { closers } else { 0 };
                Some(self.text([&Token { bytes, ..(*first).clone() }]))
            });
            let text = runs.collect::<Vec<_>>().join(" … ");
            if !text.is_empty() {
                notes.push(Note::Unused { line: line[0].line, text });
            }
        }
        self.notes.append(&mut notes);
    }
}
