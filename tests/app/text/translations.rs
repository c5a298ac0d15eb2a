//! No English text changes without its translations. See `docs/maintaining/translating.md`.
//!
//! A language's *record* has a line for each text, with checksums of its translation and its English. It has no keys,
//! so a text is still recognised after it is renamed, renumbered or moved to another file.

use crate::text::locales;
use raftwerk::internal::text::LANGUAGES;
use raftwerk_course::files;
use serde_json::Value;
use std::collections::BTreeMap;
use std::{env, fs};

/// Strings by the name of the English text that they belong to.
type Texts = BTreeMap<String, String>;

fn collect_strings(name: String, value: &Value, texts: &mut Texts) {
    match value {
        Value::String(text) => {
            texts.insert(name, text.clone());
        }
        // Each language has its own search phrases: the keywords, and every question but the first.
        Value::Array(items) => {
            let shown = if name.ends_with("/questions") { 1 } else { items.len() };
            for (item, number) in items.iter().zip(1..=shown) {
                collect_strings(format!("{name}/{number}"), item, texts);
            }
        }
        Value::Object(fields) => {
            for (key, field) in fields.iter().filter(|(key, _)| *key != "found_by") {
                collect_strings(format!("{name}/{key}"), field, texts);
            }
        }
        _ => {}
    }
}

fn read_texts(code: &str) -> Texts {
    let mut texts = locales::messages(&format!("locales/{code}"));
    for path in locales::files("crates/course/src", "toml").iter().filter(|path| path.ends_with(format!("{code}.toml")))
    {
        let lesson = toml::from_str(&files::read(path)).unwrap();
        collect_strings(format!("{} ", path.with_file_name("en.toml").display()), &lesson, &mut texts);
    }
    for name in ["story", "tour"] {
        let story = serde_json::from_str(&files::read(format!("lessons/{code}-{name}.json"))).unwrap();
        collect_strings(format!("lessons/en-{name}.json "), &story, &mut texts);
    }
    texts
}

/// Ignores line endings and indentation.
fn checksum(text: &str) -> u32 {
    static CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);
    CRC.checksum(text.split_whitespace().collect::<Vec<_>>().join(" ").as_bytes())
}

/// The record that succeeds `old_record`, or the names of the texts of which only the English has changed.
fn next_record<'a>(old_record: &str, english: &'a Texts, translated: &Texts) -> Result<String, Vec<&'a str>> {
    // Lines are counted, because a text may occur several times and change in one place only.
    let mut unmatched = BTreeMap::<&str, usize>::new();
    for line in old_record.lines() {
        *unmatched.entry(line).or_default() += 1;
    }
    let (mut lines, mut changed) = (Vec::new(), Vec::new());
    for (name, text) in english {
        let Some(translation) = translated.get(name) else { continue };
        let prefix = format!("{:08x}", checksum(translation));
        let line = format!("{prefix} {:08x}", checksum(text));
        match unmatched.get_mut(line.as_str()) {
            Some(count) if *count > 0 => *count -= 1,
            _ => changed.push((name.as_str(), prefix)),
        }
        lines.push(line + "\n");
    }
    unmatched.retain(|_, count| *count > 0);
    changed.retain(|(_, prefix)| unmatched.keys().any(|line| line.starts_with(prefix)));
    lines.sort();
    if changed.is_empty() { Ok(lines.concat()) } else { Err(changed.into_iter().map(|(name, _)| name).collect()) }
}

#[test]
fn no_english_text_has_changed_without_its_translation() {
    let english = read_texts("en");
    for code in LANGUAGES.iter().skip(1).map(|language| language.code) {
        let (path, translated) = (format!("tests/app/text/translated-{code}.txt"), read_texts(code));
        if env::var_os("RAFTWERK_CONFIRM_TRANSLATIONS").is_some() {
            files::write(&path, &next_record("", &english, &translated).unwrap());
        }
        let old_record = fs::read_to_string(&path)
            .unwrap_or_else(|error| panic!("{path}: {error}; for a new language, run `cargo xtask fix translations`"));
        let record = next_record(&old_record, &english, &translated).unwrap_or_else(|names| {
            let quote = |name| format!("{name}\n  en: {}\n  {code}: {}", english[name].trim(), translated[name].trim());
            panic!(
                "{}\nOnly the English of these texts has changed. Update their translations, \
                 or confirm that they still hold with `cargo xtask fix translations`.",
                names.into_iter().map(quote).collect::<Vec<_>>().join("\n")
            )
        });
        if !record.lines().eq(old_record.lines()) {
            files::check(&path, &record);
        }
    }
}

#[test]
fn a_text_is_reported_exactly_if_only_its_english_has_changed() {
    // The texts are separated by commas, and named by their positions.
    let texts = |list: &str| list.split(',').zip(1..).map(|(text, at)| (format!("{at}"), text.to_owned())).collect();
    let record = next_record("", &texts("yes,yes,no\nway"), &texts("ja,ja,nein")).unwrap();
    for (change, english, translated, expected) in [
        ("line endings", "yes,yes,no\r\nway", "ja,ja,nein", ""),
        ("both languages", "yes,yes,never", "ja,ja,nie", ""),
        ("the translation", "yes,yes,no way", "ja,ja,nie", ""),
        ("moved and deleted", "no way,yes", "nein,ja", ""),
        ("new, with a known translation", "yes,yes,no way,no", "ja,ja,nein,nein", ""),
        ("the English", "yes,yes,never", "ja,ja,nein", "3"),
        ("one of two equal texts", "maybe,yes,no way", "ja,ja,nein", "1"),
        ("moved and reworded", "never,yes,yes", "nein,ja,ja", "1"),
        ("reordered in English", "yes,no way,yes", "ja,ja,nein", "2,3"),
    ] {
        for record in [&record, &record.replace('\n', "\r\n")] {
            let reported = next_record(record, &texts(english), &texts(translated)).err().unwrap_or_default().join(",");
            assert_eq!(reported, expected, "{change}");
        }
    }
}

#[test]
fn every_kind_of_source_is_compared() {
    let english = read_texts("en");
    for part in ["welcome-title", "/chapter/1/says/1", "/answers/1/questions/1", "scenarios", "en-story", "en-tour"] {
        assert!(english.keys().any(|name| name.contains(part)), "{part}");
    }
}
