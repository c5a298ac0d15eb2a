//! Renders the rule [changes](crate::app::places::what_if::model::rule_change::RuleChange) of *What if?* as selectable
//! cards, grouped by topic.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::places::what_if::model::catalogue::changes_by_topic;
use crate::label;
use crate::raft::{Family, QUORUM};
use crate::report::wording;
use yew::prelude::*;

/// The number of cards that a group shows until it is unfolded.
const UNFOLDED_CARDS: usize = 3;

pub fn title(change_name: &str) -> String {
    if change_name == QUORUM { label!("what-if-quorum") } else { wording::rule_change_name(change_name) }
}

pub fn cards(family: Family, chosen_name: &str, on_choose: &Callback<&'static str>) -> Html {
    let card = |&change_name: &&'static str| {
        html! {
            <Button
                kind={ButtonKind::Card}
                pressed={change_name == chosen_name}
                onclick={on_choose.reform(move |_| change_name)}
            >
                { title(change_name) }
            </Button>
        }
    };
    let topic_section = |(topic, change_names): (&str, Vec<&'static str>)| {
        let (visible_names, folded_names) = change_names.split_at(change_names.len().min(UNFOLDED_CARDS));
        html! {
            <section>
                <h2>{ label!(&format!("topic-{topic}")) }</h2>
                { for visible_names.iter().map(card) }
                if !folded_names.is_empty() {
                    <Folded count={folded_names.len()} has_chosen={folded_names.contains(&chosen_name)}>
                        { for folded_names.iter().map(card) }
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
