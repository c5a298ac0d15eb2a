//! A button that opens a menu. Selecting an entry, Escape, or a press elsewhere closes it.

use super::browser;
use super::button::{Button, ButtonKind};
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

pub fn menu_item(text: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <Button kind={ButtonKind::MenuItem} {onclick}>{ text }</Button> }
}

/// An entry that acts as a radio button.
pub fn radio_item(text: String, is_selected: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <Button kind={ButtonKind::MenuItem} pressed={is_selected} {onclick}>{ text }</Button> }
}

/// An entry that acts as a checkbox.
pub fn checkbox_item(text: String, is_checked: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <Button kind={ButtonKind::MenuCheckbox} pressed={is_checked} {onclick}>{ text }</Button> }
}

/// Moves the focus to the next or the previous entry that the styles do not hide.
fn move_focus(menu_ref: &NodeRef, is_forward: bool) {
    let Some(buttons) = menu_ref.cast::<Element>().and_then(|menu| menu.query_selector_all("button").ok()) else {
        return;
    };
    let entries = (0..buttons.length()).filter_map(|index| buttons.get(index)?.dyn_into::<HtmlElement>().ok());
    let mut entries: Vec<_> = entries.filter(|entry| entry.offset_width() > 0).collect();
    if !is_forward {
        entries.reverse();
    }
    let focused_element = gloo_utils::document().active_element();
    let mut following_entries =
        entries.iter().skip_while(|entry| Some(entry.as_ref()) != focused_element.as_ref()).skip(1);
    if let Some(entry) = following_entries.next().or(entries.first()) {
        browser::focus(entry);
    }
}

#[derive(PartialEq, Properties)]
pub struct DropdownProps {
    pub class: Classes,
    #[prop_or(ButtonKind::Quiet)]
    pub kind: ButtonKind,
    pub caption: Html,
    /// The tooltip of the button.
    #[prop_or_default]
    pub title: Option<AttrValue>,
    pub children: Html,
}

#[component]
pub fn Dropdown(DropdownProps { class, kind, caption, title, children }: &DropdownProps) -> Html {
    let is_open = use_state_eq(|| false);
    let (root_ref, button_ref, menu_ref) = (use_node_ref(), use_node_ref(), use_node_ref());
    use_effect_with(*is_open, {
        let (open_setter, root_ref, menu_ref) = (is_open.setter(), root_ref.clone(), menu_ref.clone());
        move |&is_shown| {
            // A menu that has just opened gives the focus to its first entry.
            move_focus(&menu_ref, true);
            let close_on_outside_event = |event_name| {
                let (open_setter, root_ref) = (open_setter.clone(), root_ref.clone());
                EventListener::new(&gloo_utils::document(), event_name, move |event| {
                    let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
                    if !root_ref.get().is_some_and(|root| root.contains(target.as_ref())) {
                        open_setter.set(false);
                    }
                })
            };
            let listeners = is_shown.then(|| ["pointerdown", "focusin"].map(close_on_outside_event));
            move || drop(listeners)
        }
    });
    let close = {
        let (open_setter, button_ref) = (is_open.setter(), button_ref.clone());
        Callback::from(move |()| {
            open_setter.set(false);
            // Return the focus to the button, unless the chosen entry has moved it into a panel that it opened.
            if let Some(button) = button_ref.cast::<Element>().filter(|_| browser::has_element(".dropdown :focus")) {
                browser::focus(&button);
            }
        })
    };
    let onkeydown = {
        let (close, menu_ref) = (close.clone(), menu_ref.clone());
        move |event: KeyboardEvent| {
            match event.key().as_str() {
                "Escape" => close.emit(()),
                "ArrowDown" => move_focus(&menu_ref, true),
                "ArrowUp" => move_focus(&menu_ref, false),
                _ => return,
            }
            event.prevent_default();
        }
    };
    let toggle = {
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    };
    html! {
        <div class={classes!("dropdown", class.clone())} ref={root_ref}>
            <Button
                kind={*kind}
                node_ref={button_ref}
                title={title.clone()}
                attribute={("aria-haspopup", "menu".to_owned())}
                expanded={*is_open}
                onclick={toggle}
            >
                { caption.clone() }
                <svg viewBox="0 0 8 8" aria-hidden="true">
                    <path d="M0 1H8L4 8Z" />
                </svg>
            </Button>
            if *is_open {
                <div class="menu" role="menu" ref={menu_ref} {onkeydown} onclick={close.reform(|_| ())}>
                    { children.clone() }
                </div>
            }
        </div>
    }
}
