//! A link with its copy button, QR code and HTML file. On a screen that shows no run, it is all that *Share* offers.

use super::qr::Qr;
use super::single_file::SingleFile;
use crate::app::common::ui::button::ButtonKind;
use crate::app::common::ui::clipboard::CopyButton;
use crate::label;
use crate::report::wording::language;
use yew::prelude::*;

/// Links above this length are cut off by some programs.
const LINK_WARNING_LENGTH: usize = 2_000;
/// Firefox rejects a longer URL (`network.standard-url.max-length`), so the page offers none.
const LINK_LENGTH_MAX: usize = 1_048_576;

pub(super) fn link_controls(
    link: &str,
    label: &str,
    copied_text: &UseStateHandle<String>,
    on_ask: Option<Callback<()>>,
) -> Html {
    html! {
        if link.len() > LINK_LENGTH_MAX {
            <p class="note">{ language().long_link_warning(link.len()) }</p>
        } else {
            if link.len() > LINK_WARNING_LENGTH {
                <p class="note">{ language().long_link_warning(link.len()) }</p>
            }
            <div
                class="do"
            >
                <CopyButton
                    kind={ButtonKind::Primary}
                    label={label!("page-copy-link")}
                    text={link.to_owned()}
                    last_copied_text={copied_text.clone()}
                />
                <Qr link={link.to_owned()} {on_ask} />
                <SingleFile link={link.to_owned()} />
            </div>
            <p class="field link-field">
                <label for="link">{ label.to_owned() }</label>
                <input id="link" readonly=true value={link.to_owned()} />
            </p>
        }
    }
}

#[derive(PartialEq, Eq, Properties)]
pub struct PageLinkProps {
    pub link: String,
    /// Whether the screen is about imported logs, which no link contains.
    pub has_logs: bool,
}

#[component]
pub fn PageLink(PageLinkProps { link, has_logs }: &PageLinkProps) -> Html {
    let copied_text = use_state_eq(String::new);
    html! {
        <>
            { link_controls(link, &label!("share-page-link"), &copied_text, None) }
            if *has_logs {
                <p class="note">{ label!("share-without-logs") }</p>
            }
        </>
    }
}
