//! Renders the rule [changes](RuleChange) of *What if?* as selectable
//! cards, grouped by topic.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::places::what_if::model::catalogue::changes_by_topic;
use crate::label;
use crate::raft::{Family, RuleChange};
use crate::report::wording;
use yew::prelude::*;

/// The number of cards that a group shows until it is unfolded.
const UNFOLDED_CARDS: usize = 3;

pub fn cards(family: Family, chosen: RuleChange, on_choose: &Callback<RuleChange>) -> Html {
    let card = |&change: &RuleChange| {
        html! {
            <Button kind={ButtonKind::Card} pressed={change == chosen} onclick={on_choose.reform(move |_| change)}>
                { wording::rule_change_name(change) }
            </Button>
        }
    };
    let topic_section = |(topic, changes): (&str, Vec<RuleChange>)| {
        let (visible_changes, folded_changes) = changes.split_at(changes.len().min(UNFOLDED_CARDS));
        html! {
            <section>
                <h2>{ label!(&format!("topic-{topic}")) }</h2>
                { for visible_changes.iter().map(card) }
                if !folded_changes.is_empty() {
                    <Folded count={folded_changes.len()} has_chosen={folded_changes.contains(&chosen)}>
                        { for folded_changes.iter().map(card) }
                    </Folded>
                }
            </section>
        }
    };
    html! { <div class="changes">{ for changes_by_topic(family).into_iter().map(topic_section) }</div> }
}

#[derive(PartialEq, Properties)]
struct FoldedProps {
    count: usize,
    has_chosen: bool,
    children: Html,
}

/// Further cards. They unfold if one of them is chosen elsewhere, and only the user folds them.
#[component]
fn Folded(FoldedProps { count, has_chosen, children }: &FoldedProps) -> Html {
    let details = use_node_ref();
    use_effect_with((details.clone(), *has_chosen), |(details, has_chosen)| {
        if let Some(details) = details.cast::<web_sys::Element>().filter(|_| *has_chosen) {
            let _ = details.set_attribute("open", "");
        }
    });
    html! {
        <details ref={details}>
            <summary>{ label!("lessons-more-results", count = *count) }</summary>
            { children.clone() }
        </details>
    }
}
