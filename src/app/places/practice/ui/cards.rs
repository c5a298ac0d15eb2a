//! The list of problem types on the Lessons page.

use crate::app::common::ui::address;
use crate::app::common::ui::browser::Browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::places::practice::model::progress::Progress;
use crate::app::places::practice::model::{Request, kind_name, kind_question};
use crate::label;
use crate::practice::Kind;
use yew::prelude::*;

fn card(kind: Kind) -> Html {
    let href = address::of(Request::of(kind));
    let (correct, total) = Progress::default().totals(kind, &Browser);
    let score_text = (total > 0).then(|| format!(" · {}", label!("practice-score", correct = correct, total = total)));
    html! {
        <li>
            <Button kind={ButtonKind::Card} {href}>
                <b>{ kind_question(kind) }</b>
                <small>{ kind_name(kind) }{ score_text }</small>
            </Button>
        </li>
    }
}

pub fn section() -> Html {
    html! {
        <section>
            <div>
                <h2>{ label!("practice-title") }</h2>
                <p class="note">{ label!("practice-intro") }</p>
            </div>
            <ul class="cards">{ for Kind::OFFERED.map(card) }</ul>
        </section>
    }
}
