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
    let card_text = |title_id: &str, description_id: &str| {
        html! {
            <>
                <b>{ label!(title_id) }</b>
                <small>{ label!(description_id) }</small>
            </>
        }
    };
    let (tutorial_path, tutorial_title_id) = manual::CLASS;
    html! {
        <section>
            <div>
                <h2>{ label!("lessons-teachers") }</h2>
            </div>
            <ul class="cards offers">
                <li>
                    <Button
                        kind={ButtonKind::Card}
                        href={address::of_page(tutorial_path)}
                        attribute={("hreflang", "en".to_owned())}
                        target="_blank"
                    >
                        { card_text(tutorial_title_id, "lessons-teachers-ready") }
                    </Button>
                </li>
                <li>
                    <Button
                        kind={ButtonKind::Card}
                        onclick={click_handler(ListMsg::Show(Target::WalkthroughEditor), send)}
                    >
                        { card_text("author-create", "author-about") }
                    </Button>
                </li>
                <li>
                    <Button kind={ButtonKind::Card} href={address::of(Subject::NEW_ASSIGNMENT)}>
                        { card_text("assignment-create", "lessons-teachers-assignment") }
                    </Button>
                </li>
            </ul>
        </section>
    }
}
