//! One component draws every button, so that an action looks the same on every screen.

use crate::stage_sources::{files, tokens};

/// A link with a class or a click handler counts as a button.
fn has_raw_button(code: &str) -> bool {
    let is_button = |tag: &str| {
        let mut words = tag.split(' ').take_while(|&word| word != ">");
        tag.starts_with("button ") || tag.starts_with("a ") && words.any(|word| ["class", "onclick"].contains(&word))
    };
    tokens(code).split("< ").any(is_button)
}

#[test]
fn only_the_component_draws_buttons() {
    for (path, code) in files("") {
        assert!(!has_raw_button(&code), "{path} should use `Button`");
    }
}

#[test]
fn a_planted_button_is_found() {
    assert!(has_raw_button("html! { <button\n{onclick} /> }"));
    assert!(has_raw_button(r#"html! { <a {href} class="card">{ text }</a> }"#));
    assert!(!has_raw_button("html! { <Button {class} /><a {href}>{ class }</a> } // <button>"));
}
