//! The *Settings* pop-up, with its switches for the theme, animation, presentation mode and the language.

use crate::app::common::model::preferences::{Choices, Preference, SystemOverride};
use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::switch;
use crate::app::common::ui::languages::load_language;
use crate::app::common::view::wording::{selected_language, switch_language};
use crate::label;
use crate::text::{LanguageInfo, TONGUES};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// Passes the theme and the presentation mode to the styles.
pub fn apply(choices: Choices) {
    let view = if browser::is_embedded() {
        "embedded"
    } else if choices.is_projector {
        "projector"
    } else {
        ""
    };
    let theme = match choices.is_dark {
        SystemOverride::System => "",
        SystemOverride::Yes => "dark",
        SystemOverride::No => "light",
    };
    browser::set_root_attributes(theme, view);
}

/// Selects the language of the text and the document.
pub fn set_language(code: &str) {
    switch_language(code);
    browser::set_language(code);
}

#[derive(PartialEq, Properties)]
struct LanguagesProps {
    current: &'static str,
    /// Called once the wording has been downloaded.
    on_select: Callback<&'static str>,
}

/// A button for each of the available languages, which [`TONGUES`] lists.
#[component]
fn Languages(LanguagesProps { current, on_select }: &LanguagesProps) -> Html {
    let has_failed = use_state_eq(|| false);
    let button = |&LanguageInfo { code, name, .. }: &LanguageInfo| {
        let (on_select, has_failed, is_on) = (on_select.clone(), has_failed.setter(), code == *current);
        let onclick = (!is_on).then_some(move |_: MouseEvent| {
            let (on_select, has_failed) = (on_select.clone(), has_failed.clone());
            spawn_local(async move {
                let loaded = load_language(code).await;
                has_failed.set(loaded.is_err());
                if loaded.is_ok() {
                    on_select.emit(code);
                }
            });
        });
        html! {
            <Button
                kind={ButtonKind::Segment}
                attribute={("lang", code.to_owned())}
                pressed={is_on}
                onclick={onclick.map(Callback::from)}
            >
                { name }
            </Button>
        }
    };
    html! {
        <div class="field">
            <p>{ label!("settings-language") }</p>
            <div class="switch languages" role="group" aria-label={label!("settings-language")}>
                { for TONGUES.iter().map(button) }
            </div>
            if *has_failed {
                <p class="wrong" role="alert">{ label!("settings-language-missing") }</p>
            }
        </div>
    }
}

pub fn settings(choices: Choices, on_prefer: &Callback<Preference>, on_language: &Callback<&'static str>) -> Html {
    use SystemOverride::{No, System, Yes};
    let field = |name: &str, options: &[(&str, bool, Preference)]| {
        let options = options.iter().map(|&(text, is_on, preference)| (label!(text), is_on, preference));
        html! {
            <div class="field">
                <p>{ label!(name) }</p>
                { switch(label!(name), options, on_prefer) }
            </div>
        }
    };
    // Each option is the id of its label, whether it is selected, and the preference that it sets.
    let theme = [("page-system", System), ("page-light", No), ("page-dark", Yes)]
        .map(|(id, is_dark)| (id, is_dark == choices.is_dark, Preference::DarkTheme(is_dark)));
    let motion = [("page-system", System), ("page-on", No), ("page-off", Yes)]
        .map(|(id, is_reduced)| (id, is_reduced == choices.is_still, Preference::ReducedMotion(is_reduced)));
    let presentation = [("page-off", false), ("page-on", true)]
        .map(|(id, is_on)| (id, is_on == choices.is_projector, Preference::Presentation(is_on)));
    html! {
        <>
            { field("page-theme", &theme) }
            { field("page-motion", &motion) }
            { field("navigation-presentation", &presentation) }
            <Languages current={selected_language().code} on_select={on_language.clone()} />
        </>
    }
}
