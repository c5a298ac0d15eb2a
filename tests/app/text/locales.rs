//! The Fluent files agree with each other and with the code.

use fluent_syntax::ast::{Entry, Resource};
use proc_macro2::{TokenStream, TokenTree};
use raftwerk::internal::text::LANGUAGES;
use raftwerk::internal::text::fluent::Argument;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// Prefixes of the IDs that the code builds at run time.
const COMPUTED: [&str; 12] = [
    "assignment-rule-",
    "rule-",
    "topic-",
    "trace-unchecked-",
    "variant-",
    "disabled-",
    "argument-",
    "preset-",
    "method-",
    "measure-",
    "swept-",
    "experiment-field-",
];

pub fn files(folder: impl AsRef<Path>, extension: &str) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let paths = paths.flat_map(|path| if path.is_dir() { files(path, extension) } else { vec![path] });
    paths.filter(|path| path.extension().is_some_and(|it| it == extension)).collect()
}

/// The Fluent source of each message in a folder.
pub fn messages(folder: &str) -> BTreeMap<String, String> {
    let mut messages = BTreeMap::new();
    for file in files(folder, "ftl") {
        let source = fs::read_to_string(&file).unwrap();
        let resource = fluent_syntax::parser::parse_runtime(source.as_str());
        for entry in resource.unwrap_or_else(|(_, errors)| panic!("{}: {errors:?}", file.display())).body {
            let Entry::Message(message) = &entry else { continue };
            let id = message.id.name;
            let text = fluent_syntax::serializer::serialize(&Resource { body: vec![entry] });
            assert!(
                messages.insert(id.to_owned(), text[id.len()..].to_owned()).is_none(),
                "{folder} defines {id} twice"
            );
        }
    }
    messages
}

fn arguments(message: &str) -> BTreeSet<&str> {
    message.split("{ $").skip(1).map(|rest| rest.split(' ').next().unwrap()).collect()
}

/// The arguments that a message displays, as opposed to those that only select a plural form.
fn displayed(message: &str) -> BTreeSet<&str> {
    arguments(message).into_iter().filter(|name| message.contains(&format!("{{ ${name} }}"))).collect()
}

#[derive(Default)]
struct Code {
    strings: BTreeSet<String>,
    /// Each use of a message by a literal ID, with the names of its arguments.
    calls: Vec<(String, Vec<String>)>,
    /// The IDs that are formatted without the rules of a run.
    without_rules: BTreeSet<String>,
}

impl Code {
    fn read() -> Self {
        let mut code = Self::default();
        for file in
            ["src", "cli/src", "crates/core/src", "crates/engine/src", "crates/trace/src", "crates/site/src/lessons"]
                .into_iter()
                .flat_map(|folder| files(folder, "rs"))
        {
            code.scan(fs::read_to_string(file).unwrap().parse().unwrap());
        }
        code
    }

    fn scan(&mut self, tokens: TokenStream) {
        let mut callee = String::new();
        for token in tokens {
            match token {
                TokenTree::Ident(name) if callee == "." => callee += &name.to_string(),
                TokenTree::Punct(mark) if mark.as_char() == '!' => callee.push('!'),
                TokenTree::Ident(_) | TokenTree::Punct(_) => callee = token.to_string(),
                TokenTree::Literal(_) => self.strings.extend(string(&[token])),
                TokenTree::Group(group) => {
                    if ["tr!", "label!", ".label", "label"].contains(&callee.as_str()) {
                        self.calls.extend(call(group.stream()));
                    }
                    let has_rules = group.stream().into_iter().next().is_some_and(|it| it.to_string() == "for");
                    if ["tr!", "label!", ".label", "label"].contains(&callee.as_str()) && !has_rules {
                        self.without_rules.extend(call(group.stream()).map(|(id, _)| id));
                    }
                    callee.clear();
                    self.scan(group.stream());
                }
            }
        }
    }
}

fn string(tokens: &[TokenTree]) -> Option<String> {
    let [TokenTree::Literal(literal)] = tokens else { return None };
    Some(literal.to_string().strip_circumfix('"', '"')?.to_owned())
}

fn call(tokens: TokenStream) -> Option<(String, Vec<String>)> {
    let tokens: Vec<_> = tokens.into_iter().collect();
    let mut items = tokens.split(|token| matches!(token, TokenTree::Punct(mark) if mark.as_char() == ','));
    let id = items.find_map(string)?;
    let named = items.filter(|item| item.get(1).is_none_or(|token| token.to_string() == "="));
    Some((id, named.filter_map(|item| Some(item.first()?.to_string())).collect()))
}

#[test]
fn the_code_uses_exactly_the_english_messages_and_arguments() {
    let (code, english) = (Code::read(), messages("locales/en"));
    assert!(code.calls.len() > 1_000, "only {} calls were found", code.calls.len());
    let mut errors = Vec::new();
    for (id, passed) in &code.calls {
        let used = english.get(id).map(|message| arguments(message));
        if used != Some(passed.iter().map(String::as_str).collect()) {
            errors.push(format!("{id}: the code passes {passed:?}, the message uses {used:?}"));
        }
    }
    let is_used = |id: &str| match id.split_once("--") {
        // A counterpart for changed rules gets the arguments of its standard message.
        Some((standard, suffix)) => {
            let passed = english.get(standard).map(|message| arguments(message));
            code.strings.contains(suffix) && passed.is_some_and(|passed| arguments(&english[id]).is_subset(&passed))
        }
        None => code.strings.contains(id) || COMPUTED.iter().any(|prefix| id.starts_with(prefix)),
    };
    errors.extend(english.keys().filter(|id| !is_used(id)).map(|id| format!("{id} is unused")));
    assert!(errors.is_empty(), "{errors:#?}");
}

#[test]
fn a_message_with_a_counterpart_is_always_formatted_with_the_rules() {
    let (code, english) = (Code::read(), messages("locales/en"));
    for (id, _) in english.keys().filter_map(|id| id.split_once("--")) {
        let is_literal = code.calls.iter().any(|(called, _)| called == id);
        assert!(is_literal && !code.without_rules.contains(id), "use `tr!(for phrases, \"{id}\", ...)`");
    }
}

#[test]
fn translations_have_the_same_messages_and_arguments() {
    let english = messages("locales/en");
    let mut errors = Vec::new();
    for code in LANGUAGES.iter().skip(1).map(|language| language.code) {
        let translated = messages(&format!("locales/{code}"));
        for id in english.keys().chain(translated.keys()).collect::<BTreeSet<_>>() {
            let error = match (english.get(id), translated.get(id)) {
                (None, _) => "is unused",
                (_, None) => "is missing",
                (Some(source), Some(text)) if !arguments(text).is_subset(&arguments(source)) => {
                    "has an unknown argument"
                }
                (Some(source), Some(text)) if !displayed(source).is_subset(&arguments(text)) => "omits an argument",
                _ => continue,
            };
            errors.push(format!("{code}: {id} {error}"));
        }
    }
    assert!(errors.is_empty(), "{errors:#?}");
}

#[test]
fn frozen_messages_override_existing_messages() {
    let english = messages("locales/en");
    for (id, frozen) in messages("src/text") {
        assert_eq!(english.get(&id).map(|message| arguments(message)), Some(arguments(&frozen)), "{id}");
    }
}

#[test]
fn every_message_is_embedded_and_can_be_formatted() {
    for language in LANGUAGES {
        for (id, message) in messages(&format!("locales/{}", language.code)) {
            let values: Vec<_> = arguments(&message).into_iter().map(|name| (name, Argument::Number(2))).collect();
            let sentence = language.phrases().format(&id, &values);
            assert_ne!(sentence.plain(&[]), id);
            let linked =
                sentence.parts.iter().filter(|part| matches!(part, raftwerk::internal::text::Part::Subject(..)));
            assert_eq!(linked.count() > 0, message.contains("GLOSSARY("), "{}: {id}", language.code);
        }
    }
}
