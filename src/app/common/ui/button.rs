//! Every button, and every link that acts as one. Their looks are in `button.css`.
//!
//! An action has the same kind on every screen, except that it becomes `Primary` where it is the way forward.

use yew::prelude::*;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum ButtonKind {
    /// The way forward. A row of actions has at most one.
    Primary,
    /// Any other action.
    #[default]
    Secondary,
    /// An icon, or a control that unfolds a menu or a panel, in a bar where borders would be clutter.
    Quiet,
    /// A reference in a sentence or a table, or an aside. It looks like a link, so it stays out of rows of actions.
    Text,
    /// Text that explains or unfolds itself, such as a term of the glossary.
    Term,
    /// An answer to a question.
    Choice,
    /// One option of a segmented control (`controls::segmented_control`).
    Segment,
    /// One tab of a tab bar.
    Tab,
    /// An entry of a `Dropdown`. With `pressed`, it is one of several values.
    MenuItem,
    /// An entry of a `Dropdown` that `pressed` turns on or off.
    MenuCheckbox,
    /// A whole row of a list.
    Row,
    /// A whole card.
    Card,
    /// A part of a table or a picture, such as a log entry. It has no look besides that of its content.
    Cell,
}

impl ButtonKind {
    pub const fn primary_if(is_way_forward: bool) -> Self {
        if is_way_forward { Self::Primary } else { Self::Secondary }
    }

    const fn class(self) -> &'static str {
        match self {
            Self::Primary => "button primary",
            Self::Secondary => "button",
            Self::Quiet => "button quiet",
            Self::Text => "text-button",
            Self::Term => "art",
            Self::Choice => "button choice",
            Self::Segment => "segment",
            Self::Tab => "tab",
            Self::MenuItem => "row-button menu-item",
            Self::MenuCheckbox => "row-button menu-item checkbox",
            Self::Row => "row-button",
            Self::Card => "card",
            Self::Cell => "",
        }
    }
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum ButtonSize {
    /// For dense panels and lists, and for the lesser actions of a lesson.
    Small,
    #[default]
    Medium,
    /// For the main content of a screen, such as the choices on the welcome screen.
    Large,
}

#[derive(PartialEq, Properties)]
pub struct ButtonProps {
    #[prop_or_default]
    pub kind: ButtonKind,
    #[prop_or_default]
    pub size: ButtonSize,
    /// Lets a feature place the button and style its content.
    #[prop_or_default]
    pub class: Classes,
    /// Without it, the button is shown as `unavailable`, unless it is a link, submits a form or has a `pressed` state.
    #[prop_or_default]
    pub onclick: Option<Callback<MouseEvent>>,
    #[prop_or_default]
    pub onmousedown: Option<Callback<MouseEvent>>,
    /// Makes it a link.
    #[prop_or_default]
    pub href: Option<AttrValue>,
    #[prop_or_default]
    pub target: Option<&'static str>,
    #[prop_or_default]
    pub submit: bool,
    #[prop_or_default]
    pub disabled: bool,
    /// Looks and is announced as disabled, but can keep the focus, as *Undo* must after the last step.
    #[prop_or_default]
    pub unavailable: bool,
    #[prop_or_default]
    pub pressed: Option<bool>,
    #[prop_or_default]
    pub expanded: Option<bool>,
    /// The value of `aria-current`.
    #[prop_or_default]
    pub current: Option<&'static str>,
    /// The name for screen readers, where the content is not enough.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    #[prop_or_default]
    pub title: Option<AttrValue>,
    #[prop_or_default]
    pub tabindex: Option<&'static str>,
    /// The name and value of an attribute that too few buttons need to give it a property, such as `lang`.
    #[prop_or_default]
    pub attribute: Option<(&'static str, String)>,
    #[prop_or_default]
    pub node_ref: NodeRef,
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Button(props: &ButtonProps) -> Html {
    let size_class = match props.size {
        ButtonSize::Small => "small",
        ButtonSize::Medium => "",
        ButtonSize::Large => "large",
    };
    let (is_link, is_in_menu) =
        (props.href.is_some(), matches!(props.kind, ButtonKind::MenuItem | ButtonKind::MenuCheckbox));
    let menu_role = match props.kind {
        ButtonKind::MenuCheckbox => "menuitemcheckbox",
        _ if props.pressed.is_some() => "menuitemradio",
        _ => "menuitem",
    };
    let has_no_action = props.onclick.is_none() && props.pressed.is_none() && !is_link && !props.submit;
    let aria_bool = |is_on: bool| if is_on { "true" } else { "false" };
    let mut element = html! {
        <@{if is_link { "a" } else { "button" }}
            ref={&props.node_ref}
            class={classes!(props.kind.class(), size_class, props.class.clone())}
            type={(!is_link).then_some(if props.submit { "submit" } else { "button" })}
            role={is_in_menu.then_some(menu_role)}
            href={&props.href}
            target={props.target}
            title={&props.title}
            tabindex={props.tabindex}
            disabled={props.disabled}
            aria-disabled={(props.unavailable || has_no_action).then_some("true")}
            aria-label={&props.label}
            aria-current={props.current}
            aria-expanded={props.expanded.map(aria_bool)}
            aria-pressed={props.pressed.filter(|_| !is_in_menu).map(aria_bool)}
            aria-checked={props.pressed.filter(|_| is_in_menu).map(aria_bool)}
            onclick={props.onclick.clone()}
            onmousedown={props.onmousedown.clone()}
        >
            { props.children.clone() }
        </@>
    };
    if let (Html::VTag(tag), Some((name, value))) = (&mut element, &props.attribute) {
        std::rc::Rc::make_mut(tag).add_attribute(name, value.clone());
    }
    element
}
