//! A link as a QR code.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::nothing;
use crate::app::common::ui::local_link::{has_file_link, has_local_link};
use crate::label;
use qrcodegen::{QrCode, QrCodeEcc};
use std::fmt::Write;
use yew::prelude::*;

/// The capacity of the largest code, in bytes.
const CAPACITY_BYTES: usize = 2_953;
/// The light border that scanners need, in modules.
const QUIET_ZONE: i32 = 4;

#[derive(PartialEq, Properties)]
pub struct QrProps {
    pub link: String,
    /// If set, the button asks the link's question live, instead of opening a dialog.
    #[prop_or_default]
    pub on_ask: Option<Callback<()>>,
}

#[derive(PartialEq, Properties)]
pub struct QrDialogProps {
    pub link: String,
    /// The question that the link asks, if it is asked live.
    #[prop_or_default]
    pub question: String,
    pub on_close: Callback<()>,
}

fn qr_svg(code: &QrCode) -> Html {
    let mut path_data = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|&x| code.get_module(x, y)) {
            // One unit square for each dark module.
            let _ = write!(path_data, "M{},{}h1v1h-1z", x + QUIET_ZONE, y + QUIET_ZONE);
        }
    }
    let size = code.size() + 2 * QUIET_ZONE;
    html! {
        <svg
            role="img"
            aria-label={label!("qr-code")}
            viewBox={format!("0 0 {size} {size}")}
            shape-rendering="crispEdges"
        >
            <rect width={size.to_string()} height={size.to_string()} fill="#fff" />
            <path d={path_data} fill="#000" />
        </svg>
    }
}

/// The code at the size of the window, with a warning if other devices cannot open its link.
#[component]
pub fn QrDialog(QrDialogProps { link, question, on_close }: &QrDialogProps) -> Html {
    let dialog = use_node_ref();
    // The element has to be made modal once it is rendered.
    use_effect_with(dialog.clone(), |dialog| {
        dialog.cast::<web_sys::HtmlDialogElement>().map(|element| element.show_modal());
    });
    let onkeydown = {
        let dialog = dialog.clone();
        move |event: KeyboardEvent| {
            // The forward button of a presenter's remote control sends one of these.
            if matches!(event.key().as_str(), "PageDown" | "ArrowRight" | "ArrowDown") {
                event.prevent_default();
                dialog.cast::<web_sys::HtmlDialogElement>().inspect(|element| element.close());
            }
        }
    };
    let close_label = if question.is_empty() { label!("qr-close") } else { label!("qr-show-cluster") };
    html! {
        <dialog class="qr" ref={dialog} aria-label={label!("qr-code")} {onkeydown} onclose={on_close.reform(|_| ())}>
            { for QrCode::encode_text(link, QrCodeEcc::Low).ok().as_ref().map(qr_svg) }
            <form method="dialog">
                if !question.is_empty() {
                    <p class="qr-question">{ question.clone() }</p>
                }
                if has_local_link(link) {
                    <p class="local-link">
                        { label!("qr-local") }
                        { " " }
                        <code>{ "raftwerk serve --host 0.0.0.0" }</code>
                    </p>
                }
                <Button kind={ButtonKind::Primary} submit=true>{ close_label }</Button>
            </form>
        </dialog>
    }
}

/// A button that shows the code, so that a class can scan it.
#[component]
pub fn Qr(QrProps { link, on_ask }: &QrProps) -> Html {
    let is_open = use_state_eq(|| false);
    // A phone cannot open a `file:` link to this computer.
    if has_file_link(link) {
        return nothing();
    }
    if link.len() > CAPACITY_BYTES {
        return html! { <p class="note">{ label!("qr-too-long", length = link.len(), limit = CAPACITY_BYTES) }</p> };
    }
    if let Some(on_ask) = on_ask {
        return html! { <Button onclick={on_ask.reform(|_| ())}>{ label!("qr-show") }</Button> };
    }
    let (open_setter, close_setter) = (is_open.setter(), is_open.setter());
    html! {
        <>
            <Button onclick={move |_| open_setter.set(true)}>{ label!("qr-show") }</Button>
            if *is_open {
                <QrDialog link={link.clone()} on_close={move |()| close_setter.set(false)} />
            }
        </>
    }
}
