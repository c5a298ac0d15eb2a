//! Finds where a node's label ends, and the name in it.

use super::facts::Facts;
use super::token::{Kind, Token, mark_at, number_at, word_at};
use super::words::Word;

/// A line, divided after its label.
pub struct Split<'a> {
    /// A list number, such as `1.` before a name.
    pub marker: &'a [Token],
    pub label: &'a [Token],
    /// Whether a colon or a similar mark ends the label.
    pub has_colon: bool,
    pub body: &'a [Token],
}

fn is_remark(token: &Token) -> bool {
    token.inner().is_some_and(|inner| word_at(inner, 0).is_some_and(|it| !matches!(it, Word::Entry(_))))
}

/// Whether the brackets hold a name, as in `(a)`.
fn is_enclosed_name(token: &Token) -> bool {
    matches!(token.inner(), Some([only]) if matches!(only.word(), Some(Word::Letter(_) | Word::Identifier(_))))
}

/// Whether the tokens start with the colon of a label, perhaps after remarks. In `1:1 1:2`, colons join pairs instead.
fn colon_follows(tokens: &[Token]) -> bool {
    let tokens = &tokens[tokens.iter().take(4).take_while(|it| is_remark(it)).count()..];
    let is_only_colon = || tokens.len() > 2 && !tokens[1..].iter().any(|it| it.is_mark(":←"));
    mark_at(tokens, 0, ":=")
        && (tokens.get(1).is_none_or(|it| {
            it.spaces > 0 || it.is_separator() || it.inner().is_some() || it.is_mark("_-") || it.is(Word::Empty)
        }) || is_only_colon())
}

/// Whether the token at a position continues the label that the tokens before it form.
fn continues(tokens: &[Token], at: usize, is_numbered: bool) -> bool {
    let (token, after) = (&tokens[at], &tokens[at + 1..]);
    let previous = at.checked_sub(1).map(|before| &tokens[before]);
    match &token.kind {
        Kind::Word(Word::Entry(_)) => at == 0 && colon_follows(after),
        // "Log of S1" and "log[S1]" are labels, but "log: 1 1 2" is not.
        Kind::Word(Word::Log) => {
            at == 0
                && (matches!(
                    word_at(after, 0),
                    Some(Word::Filler | Word::Identifier(_) | Word::Letter(_) | Word::Node)
                ) || after
                    .first()
                    .is_some_and(|it| is_enclosed_name(it) || it.number().is_some() && it.spaces == 0)
                    || after.first().is_some_and(|it| it.word().is_none() && !it.is_layout())
                        && colon_follows(&after[1..]))
        }
        Kind::Word(word) if word.is_key() => false,
        Kind::Word(Word::Index | Word::Empty | Word::State | Word::Command | Word::Snapshot) => false,
        Kind::Word(word) => {
            let is_variable = matches!(word, Word::Letter(_) | Word::Other)
                && previous.is_some_and(|it| !matches!(it.word(), Some(Word::Node | Word::Role(_) | Word::Log)));
            !(mark_at(after, 0, "←") && after.get(1).is_some_and(|it| it.inner().is_none())
                || is_variable && mark_at(after, 0, "=") && after[0].spaces == 0)
        }
        Kind::Number(_) => match previous {
            None => {
                is_numbered
                    || colon_follows(after)
                    || mark_at(after, 0, ").") && after.get(1).is_some_and(|it| it.spaces > 0)
            }
            Some(previous) if previous.inner().is_some() => false,
            Some(_) if token.spaces == 0 => true,
            Some(previous) => {
                let is_first = !tokens[..at].iter().any(|it| it.number().is_some());
                let takes_number = previous.word().is_some_and(|it| !matches!(it, Word::Identifier(_) | Word::Filler));
                let is_letter = matches!(previous.word(), Some(Word::Letter(_)));
                takes_number
                    && is_first
                    && (!is_letter || at == 1 && tokens.len() > 2)
                    && (is_numbered
                        || colon_follows(after)
                        || previous.is(Word::Node) && mark_at(after, 0, ":")
                        || mark_at(after, 0, "\t") && !is_letter)
            }
        },
        Kind::Group(_, inner) => {
            let is_term = |token: &Token| at > 0 && matches!(token.word(), Some(Word::Entry(_)));
            let is_number = matches!(&inner[..], [only] if only.number().is_some() || is_term(only));
            is_enclosed_name(token)
                || (is_remark(token) || is_number) && colon_follows(after)
                || at == 0 && is_number && number_at(after, 0).is_some()
        }
        Kind::Mark('#') => number_at(after, 0).is_some() && after[0].spaces == 0,
        Kind::Mark(mark) => {
            at > 0
                && "-_./".contains(*mark)
                && token.spaces == 0
                && after.first().is_some_and(|it| it.spaces == 0 && (it.word().is_some() || it.number().is_some()))
        }
    }
}

/// The number of tokens in a list of names at the start, such as `S1, S2 and S4` or `S1-S3`.
pub fn name_list(tokens: &[Token]) -> Option<usize> {
    let is_name = |at: usize| matches!(word_at(tokens, at), Some(Word::Identifier(_)));
    let is_link = |at: usize| mark_at(tokens, at, ",、&/-…") || word_at(tokens, at) == Some(Word::Filler);
    let links = (0..).take_while(|count| is_link(2 * count + 1) && is_name(2 * count + 2)).count();
    (is_name(0) && links > 0).then_some(2 * links + 1)
}

/// Divides a line. If `is_numbered`, its first number identifies the node even without a colon.
pub fn split(line: &[Token], is_numbered: bool) -> Split<'_> {
    /// Longer labels are sentences, whose exact end does not matter.
    const LENGTH_MAX: usize = 24;
    let is_bullet = |at: usize| {
        line[at].is_separator()
            || line[at].is_mark("•")
            || line[at].is_mark("-*+>")
                && line.get(at + 1).is_some_and(|it| it.spaces > 0 && !it.is_mark("-") || it.is_mark("\t"))
    };
    let mut start = (0..line.len()).take_while(|&at| is_bullet(at)).count();
    if number_at(line, start).is_some() && mark_at(line, start + 1, ".)、") {
        let name_at = start + 2 + usize::from(mark_at(line, start + 2, "\t"));
        if word_at(line, name_at).is_some_and(|it| !matches!(it, Word::Entry(_) | Word::Empty)) {
            start = name_at;
        }
    }
    let (marker, tokens) = line.split_at(start);
    let mut end = (0..tokens.len().min(LENGTH_MAX)).take_while(|&at| continues(tokens, at, is_numbered)).count();
    // An address such as "10.0.0.1:" or a symbol.
    let glued =
        1 + tokens.iter().skip(1).take_while(|it| it.spaces == 0 && !it.is_separator() && !it.is_mark(":=")).count();
    if end == 0 && glued < tokens.len() && tokens[0].word().is_none() && colon_follows(&tokens[glued..]) {
        end = glued;
    }
    let (label, mut body) = tokens.split_at(name_list(tokens).filter(|&at| mark_at(tokens, at, ":=")).unwrap_or(end));
    let end = label.len();
    let has_colon = end > 0 && (mark_at(body, 0, ":=") || mark_at(body, 0, ").") && body[0].spaces == 0);
    body = &body[usize::from(has_colon)..];
    if end > 0 && body.first().is_some_and(|it| it.is_separator() || it.is_mark("←")) {
        body = &body[1..];
    }
    Split { marker, label, has_colon, body }
}

/// How much a label looks like the name of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Form {
    #[default]
    Absent,
    /// A caption or a sentence.
    Prose,
    /// A few ordinary words, such as "Alice" or "Midterm".
    Words,
    /// `S1`, by its first letter.
    Identifier(char),
    Letter,
    /// "Server 1", "Leader" or "1".
    Node,
}

impl Form {
    pub const fn is_name(self) -> bool {
        matches!(self, Self::Identifier(_) | Self::Letter | Self::Node)
    }
}

#[derive(Clone, Debug, Default)]
pub struct Name {
    pub form: Form,
    pub tokens: Vec<Token>,
    /// The words around the name that add nothing, as in "log of S1".
    pub padding: Vec<Token>,
}

impl Name {
    /// Reads a label. Its roles and remarks go to `facts`.
    pub fn read(label: &[Token], has_colon: bool, facts: &mut Facts) -> Self {
        if let Some(Word::Identifier(first)) =
            word_at(label, 0).filter(|_| has_colon && name_list(label) == Some(label.len()))
        {
            return Self { form: Form::Identifier(first), tokens: label.to_vec(), padding: Vec::new() };
        }
        let mut tokens = Vec::new();
        for token in label {
            match &token.kind {
                Kind::Group('<', _) if label.len() == 1 => {
                    return Self { form: Form::Letter, tokens: label.to_vec(), padding: Vec::new() };
                }
                Kind::Group(_, inner)
                    if let [letter] = &inner[..]
                        && let Some(role) = letter.word().and_then(Word::abbreviated_role)
                        && matches!(word_at(label, 0), Some(Word::Identifier(_))) =>
                {
                    facts.add_roles(&[Token { kind: Kind::Word(role), ..letter.clone() }]);
                }
                Kind::Group(_, inner)
                    if is_enclosed_name(token)
                        || label.len() == 1
                        || inner.len() == 1 && inner[0].number().is_some() =>
                {
                    tokens.extend(inner.iter().map(|it| Token { spaces: 1, ..it.clone() }));
                }
                Kind::Group(_, inner) => facts.add_remark(inner),
                _ => tokens.push(token.clone()),
            }
        }
        let is_padding = |token: &Token| matches!(token.word(), Some(Word::Filler | Word::Log)) || token.is_layout();
        let padding: Vec<Token> = tokens.iter().filter(|it| is_padding(it)).cloned().collect();
        let words: Vec<Word> = tokens.iter().filter_map(Token::word).collect();
        let others = words.iter().filter(|it| matches!(it, Word::Other | Word::Caption | Word::Id)).count();
        let identifiers: Vec<usize> = (0..tokens.len())
            .filter(|&at| matches!(word_at(&tokens, at), Some(Word::Identifier(_) | Word::Entry(_))))
            .collect();
        let has_number = tokens.iter().any(|it| it.number().is_some());
        let has_role = words.iter().any(|it| matches!(it, Word::Role(_)));
        let has_letter = words.iter().any(|it| matches!(it, Word::Letter(_)));
        let form = match (words.first(), &identifiers[..]) {
            _ if tokens.is_empty() => Form::Absent,
            (Some(Word::Caption), _) => Form::Prose,
            (Some(Word::Node), _) if has_colon && others < 2 && (words.len() > 1 || has_number) => Form::Node,
            (_, &[at]) if others == 0 || at == 0 && has_colon => match tokens[at].word() {
                Some(Word::Identifier(first)) if !has_role && words[0] != Word::Node => Form::Identifier(first),
                _ => Form::Node,
            },
            (Some(Word::Letter(_)), []) if others == 0 && !has_role => Form::Letter,
            (_, []) if others == 0 && (has_role || has_number || has_letter || words.is_empty()) => Form::Node,
            _ if words.len() > 3 || identifiers.len() > 1 && !has_colon => Form::Prose,
            _ => Form::Words,
        };
        if others == 0 || words.len() <= 2 {
            facts.add_roles(&tokens);
        }
        // The name is the part that identifies the node: "S1" in "Leader S1", and "Server 2" in "Server 2 is down".
        let is_glued = |token: &&Token| {
            token.spaces == 0 && !token.is(Word::Filler) && !matches!(token.word(), Some(Word::Role(_)))
        };
        let range = match identifiers[..] {
            [at] if form.is_name() => {
                let start = at - usize::from(at > 0 && tokens[at - 1].is(Word::Node));
                start..at + 1 + tokens[at + 1..].iter().take_while(is_glued).count()
            }
            _ => {
                let start = if has_number && words == [Word::Log] {
                    0
                } else {
                    tokens.iter().take_while(|it| is_padding(it) && !it.is_mark("#")).count()
                };
                let is_extra = |token: &Token| matches!(token.word(), Some(Word::Role(_) | Word::Former));
                let is_cut = tokens.get(start).is_some_and(|it| !is_extra(it) && !it.is(Word::Negation));
                start..start + tokens[start..].iter().take_while(|it| !(is_cut && is_extra(it))).count()
            }
        };
        let mut tokens = tokens[range].to_vec();
        while tokens.len() > 1 && tokens.pop_if(|it| is_padding(it)).is_some() {}
        Self { form, tokens, padding }
    }
}
