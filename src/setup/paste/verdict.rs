//! Decides whether a line outside a table describes a node. A name that fits the other names counts as evidence.

use super::entries::{Entry, Value};
use super::label::Form;
use super::node::Node;
use super::reader::Reader;
use super::reading::Choice;
use super::token::word_at;
use super::words::Word;
use std::collections::{BTreeMap, BTreeSet};

/// What a record is.
pub enum Verdict {
    Node,
    /// It belongs to the node before it.
    Continuation,
    /// It says more about the node with this name.
    About(String),
    Text,
}

/// What the verdict on one record needs to know about the others.
pub struct Context {
    /// How many nodes with a log have each form of name.
    forms: BTreeMap<Form, usize>,
    /// The names of the nodes with a log, in lower case.
    names: BTreeSet<String>,
    /// Whether names are on lines of their own, above their logs.
    has_blocks: bool,
}

fn is_clean(node: &Node) -> bool {
    node.has_log() && node.log.stray_words == 0
}

pub fn key(node: &Node, reader: &Reader<'_>) -> String {
    reader.text(&node.name.tokens).to_lowercase()
}

impl Context {
    pub fn new(known: &[Node], drafts: &[Node], reader: &Reader<'_>) -> Self {
        let is_block = |at: usize| {
            let is_heading = !drafts[at].has_log() && drafts[at].name.form > Form::Prose;
            let mut below = drafts[at + 1..].iter().take_while(|it| it.name.form == Form::Absent);
            is_heading && below.any(Node::has_log)
        };
        let blocks: Vec<&Node> = (0..drafts.len())
            .filter(|&at| drafts[at].name.form != Form::Absent && is_block(at))
            .map(|at| &drafts[at])
            .collect();
        let has_blocks = blocks.len() > 1;
        let mut context = Self { forms: BTreeMap::new(), names: BTreeSet::new(), has_blocks };
        let with_log = drafts.iter().filter(|it| is_clean(it) && it.name.form != Form::Prose);
        for node in
            known.iter().chain(with_log).chain(blocks.into_iter().filter(|it| has_blocks || it.name.form.is_name()))
        {
            *context.forms.entry(node.name.form).or_default() += 1;
            if node.has_log() {
                context.names.insert(key(node, reader));
            }
        }
        context
    }

    fn count(&self, test: impl Fn(Form) -> bool) -> usize {
        self.forms.iter().filter(|(form, _)| test(**form)).map(|(_, count)| count).sum()
    }

    /// `above` is the node that the previous records describe, and whether its first line had no log.
    pub fn unnamed(
        &self,
        node: &Node,
        is_item: bool,
        above: Option<(&Node, bool)>,
        reader: &mut Reader<'_>,
    ) -> Verdict {
        let is_in_block = above.is_some_and(|(_, is_block)| is_block);
        let is_named = self.count(|form| form != Form::Absent) > 0;
        if !node.has_log()
            && node.log.entries.iter().all(|it| it.value != Value::Unreadable || node.log.stray_words > 0)
        {
            let has_only_facts = node.log.entries.is_empty() && (!node.facts.is_empty() || node.has_log_key);
            return if has_only_facts && is_in_block { Verdict::Continuation } else { Verdict::Text };
        }
        if node.log.stray_words >= node.terms().max(1) {
            return Verdict::Text;
        }
        match above {
            Some((above, true))
                if !above.has_log()
                    || node.log.entries.len() == 1
                        && above.log.entries.windows(2).all(|it| line_of(&it[0]) != line_of(&it[1])) =>
            {
                Verdict::Continuation
            }
            _ if is_item || !is_named || !node.facts.roles.is_empty() => Verdict::Node,
            _ => {
                let options = [Choice::UnnamedAreNodes, Choice::UnnamedAreText, Choice::UnnamedContinue];
                match reader.ask(&options[..2 + usize::from(above.is_some())]) {
                    Choice::UnnamedAreNodes => Verdict::Node,
                    Choice::UnnamedContinue => Verdict::Continuation,
                    _ => Verdict::Text,
                }
            }
        }
    }

    pub fn named(&self, node: &Node, is_first: bool, has_log_below: bool, reader: &mut Reader<'_>) -> Verdict {
        let (form, name) = (node.name.form, key(node, reader));
        // "Leader: S1"
        if let [other] = &node.log.entries[..]
            && !node.facts.roles.is_empty()
            && self.names.contains(&reader.text(&other.tokens).to_lowercase())
            && !other.has_term()
        {
            return Verdict::About(reader.text(&other.tokens).to_lowercase());
        }
        let is_role =
            matches!(word_at(&node.name.tokens, node.name.tokens.len().saturating_sub(1)), Some(Word::Role(_)));
        if self.names.contains(&name) && !is_clean(node) && !is_role && !has_log_below {
            if node.log.entries.is_empty() && !node.facts.is_empty() {
                return Verdict::About(name);
            } else if !node.has_colon || node.terms() == 0 && node.log.stray_words > 0 {
                return Verdict::Text;
            }
        }
        let is_bullet = form == Form::Letter || node.name.tokens.iter().all(|it| it.number().is_some());
        if is_bullet
            && node.terms() < 2
            && self.count(|it| it != form && matches!(it, Form::Identifier(_) | Form::Node)) > 1
            && node.log.stray_words == 0
        {
            let is_node = reader.ask(&[Choice::BulletsAreText, Choice::BulletsAreNodes]) == Choice::BulletsAreNodes;
            return if is_node { Verdict::Node } else { Verdict::Text };
        }
        let peers = self.count(|it| it == form).saturating_sub(usize::from(is_clean(node)));
        let is_odd = peers == 0 && self.count(|it| it != form) > 1;
        let is_sure = match form {
            Form::Prose
                if node.terms() > 1
                    && is_clean(node)
                    && !node.name.tokens.first().is_some_and(|it| it.is(Word::Caption)) =>
            {
                false
            }
            Form::Prose => return Verdict::Text,
            _ if !node.has_colon && node.log.stray_words > 0 => match node.terms() {
                0 | 1 if form == Form::Words || node.terms() == 0 => return Verdict::Text,
                // As a node, it has a cell that points at the problem.
                _ if form.is_name() && node.log.entries.iter().any(|it| it.value == Value::Unreadable) => true,
                terms => form.is_name() && terms > node.log.stray_words,
            },
            Form::Words if node.has_log() => {
                !is_odd && self.count(Form::is_name) <= peers + 1 && (node.log.stray_words == 0 || peers > 0)
            }
            Form::Words if has_log_below && self.has_blocks => true,
            Form::Words
                if peers == 0 || node.has_log_key || node.log.stray_words > 0 || is_first && !node.has_colon =>
            {
                return Verdict::Text;
            }
            Form::Words => node.has_colon && !is_first,
            Form::Node => true,
            _ => !is_odd || node.terms() > 1 || self.count(|it| it == Form::Node) > 1 && node.has_log(),
        };
        let options = [Choice::LineIsText(node.line), Choice::LineIsNode(node.line)];
        if is_sure || reader.ask(&options) == options[1] { Verdict::Node } else { Verdict::Text }
    }
}

fn line_of(entry: &Entry) -> Option<usize> {
    entry.tokens.first().map(|it| it.line)
}
