//! The section for teachers: the ready material, and the editors of lectures and assignments.

use crate::app::common::model::route::Subject;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::{address, manual};
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::lessons::model::search::Target;
use crate::label;
use yew::prelude::*;

pub(super) fn section(send: &Callback<ListMsg>) -> Html {
    let text = |name: &str, about: &str| {
        html! {
            <>
                <b>{ label!(name) }</b>
                <small>{ label!(about) }</small>
            </>
        }
    };
    let (tutorial, tutorial_name) = manual::CLASS;
    html! {
        <section>
            <div>
                <h2>{ label!("lessons-teachers") }</h2>
            </div>
            <ul class="cards offers">
                <li>
                    <Button
                        kind={ButtonKind::Card}
                        href={address::of_page(tutorial)}
                        attribute={("hreflang", "en".to_owned())}
                        target="_blank"
                    >
                        { text(tutorial_name, "lessons-teachers-ready") }
                    </Button>
                </li>
                <li>
                    <Button
                        kind={ButtonKind::Card}
                        onclick={click_handler(ListMsg::Show(Target::WalkthroughEditor), send)}
                    >
                        { text("author-create", "author-about") }
                    </Button>
                </li>
                <li>
                    <Button kind={ButtonKind::Card} href={address::of(Subject::NEW_ASSIGNMENT)}>
                        { text("assignment-create", "lessons-teachers-assignment") }
                    </Button>
                </li>
            </ul>
        </section>
    }
}
