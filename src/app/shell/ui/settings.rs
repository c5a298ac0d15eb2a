//! The *Settings* pop-up, with its switches for the theme, animation, presentation mode, shortcuts and the language.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::preferences::{Preference, Preferences, SystemOverride};
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::segmented_control;
use crate::app::common::ui::languages::load_language;
use crate::app::common::ui::retry::with_retries;
use crate::label;
use crate::report::wording::{selected_language, switch_language};
use crate::text::{LANGUAGES, Language};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

const SHORTCUTS_STORAGE_KEY: &str = "shortcuts.1";

/// Passes the theme and the presentation mode to the styles.
pub fn apply(preferences: Preferences) {
    let display_mode = if browser::is_embedded() {
        "embedded"
    } else if preferences.is_presenting {
        "projector"
    } else {
        ""
    };
    let theme = match preferences.is_dark {
        SystemOverride::System => "",
        SystemOverride::Yes => "dark",
        SystemOverride::No => "light",
    };
    browser::set_root_attributes(theme, display_mode);
    // Only presentation mode has a button for full screen, so both end together.
    let document = gloo_utils::document();
    if !preferences.is_presenting && document.fullscreen_element().is_some() {
        document.exit_fullscreen();
    }
}

/// Selects the language of the text and the document.
pub fn set_language(code: &str) {
    switch_language(code);
    browser::set_language(code);
}

#[derive(PartialEq, Properties)]
struct LanguagesProps {
    current_code: &'static str,
    /// Called once the wording has been downloaded.
    on_select: Callback<&'static str>,
}

/// A button for each of the available languages, which [`LANGUAGES`] lists.
#[component]
fn Languages(LanguagesProps { current_code, on_select }: &LanguagesProps) -> Html {
    let language_button = |&Language { code, name, .. }: &Language| {
        let on_select = on_select.clone();
        let is_on = code == *current_code;
        let onclick = (!is_on).then_some(move |_: MouseEvent| {
            let on_select = on_select.clone();
            spawn_local(async move {
                if with_retries("language", async || load_language(code).await.ok()).await.is_some() {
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
                { for LANGUAGES.iter().map(language_button) }
            </div>
        </div>
    }
}

/// Whether digits, letters and punctuation are shortcuts of the whole page. Speech input can type them by accident, so
/// WCAG 2.1.4 requires a way to turn them off.
pub(super) fn has_character_shortcuts() -> bool {
    Browser.item(SHORTCUTS_STORAGE_KEY).is_none()
}

#[component]
fn CharacterShortcuts() -> Html {
    let rerender = use_force_update();
    let on_select = Callback::from(move |is_on: bool| {
        Browser.try_item(SHORTCUTS_STORAGE_KEY, (!is_on).then_some("off"));
        rerender.force_update();
    });
    let options = [("page-off", false), ("page-on", true)]
        .map(|(id, is_on)| (label!(id), is_on == has_character_shortcuts(), is_on));
    html! {
        <div class="field">
            <p>{ label!("settings-shortcuts") }</p>
            { segmented_control(label!("settings-shortcuts"), options, &on_select) }
        </div>
    }
}

pub fn settings(
    preferences: Preferences,
    on_prefer: &Callback<Preference>,
    on_language: &Callback<&'static str>,
) -> Html {
    use SystemOverride::{No, System, Yes};
    let switch_field = |label_id: &str, options: &[(&str, bool, Preference)]| {
        let options = options.iter().map(|&(option_id, is_on, preference)| (label!(option_id), is_on, preference));
        html! {
            <div class="field">
                <p>{ label!(label_id) }</p>
                { segmented_control(label!(label_id), options, on_prefer) }
            </div>
        }
    };
    // Each option is the id of its label, whether it is selected, and the preference that it sets.
    let theme_options = [("page-system", System), ("page-light", No), ("page-dark", Yes)]
        .map(|(id, is_dark)| (id, is_dark == preferences.is_dark, Preference::DarkTheme(is_dark)));
    let motion_options = [("page-system", System), ("page-on", No), ("page-off", Yes)]
        .map(|(id, is_reduced)| (id, is_reduced == preferences.reduces_motion, Preference::ReducedMotion(is_reduced)));
    let presentation_options = [("page-off", false), ("page-on", true)]
        .map(|(id, is_on)| (id, is_on == preferences.is_presenting, Preference::Presentation(is_on)));
    html! {
        <>
            { switch_field("page-theme", &theme_options) }
            { switch_field("page-motion", &motion_options) }
            { switch_field("navigation-presentation", &presentation_options) }
            <Languages current_code={selected_language().code} on_select={on_language.clone()} />
            <CharacterShortcuts />
        </>
    }
}
