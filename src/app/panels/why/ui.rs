//! Draws the *Why?* panel: the question, one numbered sentence for each event in the [`Chain`] of causes, and the
//! buttons that replay the run without a cause. A sequence diagram of those events replaces the cluster view.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::{click_handler, nothing, segmented_control};
use crate::app::common::ui::{address, browser};
use crate::app::common::view::message_filter::Spacing;
use crate::app::panels::outcomes::model::ShowMe;
use crate::app::panels::outcomes::ui::show_me_button;
use crate::app::panels::sequence::ui::SequenceDiagram;
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::sequence;
use crate::app::panels::why::model::{Explanation, WhyMsg};
use crate::app::panels::why::view::diagram::diagram;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::narration::model::caption::CaptionKind;
use crate::app::stage::narration::ui::answer::caption_heading;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::ui::PanelContext;
use crate::cause::{Chain, Inquiry, Link, Topic};
use crate::label;
use crate::outcome::{NextLeaders, Outcome, is_leadership_open};
use crate::report::outcomes::next_leader::{NextLeaderText, NodeRow};
use crate::report::search_target::SearchTarget;
use crate::report::why::remarks::{cause_names, general_reason, remark};
use crate::report::why::text::{link_sentence, question, title};
use crate::report::wording;
use crate::scenario::{Run, plain};
use crate::session::{NOTE_CHARS_MAX, Session};
use std::rc::Rc;
use yew::prelude::*;

/// The numbered sentences, and the protocol rule that explains them. `navigation` is the run's current position and a
/// callback. If it is given, each sentence is a button that goes to its event.
fn sentences(inquiry: &Inquiry, cause_chain: &Chain, navigation: Option<(u64, &Callback<Effect>)>) -> Html {
    let session = inquiry.session();
    let sentence_item = |chain_link: &Link| {
        let text = wording::plain(session, &link_sentence(inquiry, chain_link));
        let remark = remark(session, cause_chain, chain_link).map(|sentence| wording::plain(session, &sentence));
        html! {
            <li class={(chain_link.is_cause || remark.is_some()).then_some("cause")}>
                if let Some((position, on_effect)) = navigation {
                    <Button
                        kind={ButtonKind::Row}
                        size={ButtonSize::Small}
                        current={(chain_link.step == position).then_some("true")}
                        onclick={click_handler(Effect::Playback(PlaybackMsg::GoToStep(chain_link.step)), on_effect)}
                    >
                        { text }
                    </Button>
                } else {
                    <span>{ text }</span>
                }
                if let Some(remark) = remark {
                    <b>{ remark }</b>
                }
            </li>
        }
    };
    html! {
        <>
            <ol class="chain">{ for cause_chain.links.iter().map(sentence_item) }</ol>
            if cause_chain.has_untested_faults {
                <p class="note">{ label!("why-untested") }</p>
            }
            if let Some(reason) = general_reason(inquiry, cause_chain) {
                <p class="card reason">{ reason }</p>
            }
        </>
    }
}

#[derive(PartialEq, Eq, Properties)]
pub struct CausesProps {
    /// The run, as a URL fragment.
    pub link: String,
    pub target: SearchTarget,
}

/// The sentences alone, without controls. They explain a run that a search has found.
#[component]
pub fn Causes(CausesProps { link, target }: &CausesProps) -> Html {
    let sentence_list = use_memo((link.clone(), *target), |(link, target)| {
        let inquiry = target.inquire(&Session::from_run(Run::from_link(link).ok()??).ok()?);
        let cause_chain = inquiry.topics().into_iter().find_map(|topic| inquiry.investigate(topic))?.finish().chain;
        Some(sentences(&inquiry, &cause_chain, None))
    });
    (*sentence_list).clone().unwrap_or_else(nothing)
}

/// The panel has only its heading while it `is_opening`.
pub fn panel(
    explanation: &Explanation,
    is_opening: bool,
    context: &PanelContext<'_>,
    on_why: &Callback<WhyMsg>,
) -> Html {
    let cause_chain = &explanation.investigation.chain;
    html! {
        <>
            <h1
                class={classes!("headline", (cause_chain.topic == Topic::Violation).then_some("alarm"))}
                tabindex="-1"
                data-announce="true"
            >
                { wording::plain(context.session, &title(&explanation.inquiry, cause_chain)) }
            </h1>
            if !is_opening {
                { answer(explanation, context, on_why) }
            }
        </>
    }
}

/// The chain of causes, the buttons that replay the run, and the other questions.
fn answer(
    explanation: &Explanation,
    &PanelContext { run, session, on_effect, .. }: &PanelContext<'_>,
    on_why: &Callback<WhyMsg>,
) -> Html {
    let (inquiry, cause_chain) = (&*explanation.inquiry, &explanation.investigation.chain);
    let replay_button = |(index, causes_text): (usize, String)| {
        html! {
            <Button kind={ButtonKind::primary_if(index == 0)} onclick={click_handler(WhyMsg::Replay(index), on_why)}>
                { label!("why-replay", causes = causes_text) }
            </Button>
        }
    };
    // A remedy is a set of causes without which the outcome does not occur. Each gets a button.
    let remedy_names = cause_chain
        .blame
        .iter()
        .flat_map(|blame| blame.remedies().into_iter().map(|causes| cause_names(session, blame, causes)));
    let offers_lesson = !run.withholds_controls() && !browser::is_embedded();
    let is_testing_causes = !explanation.investigation.is_finished();
    let question_item = |&topic: &Topic| {
        html! {
            <li>
                <Button kind={ButtonKind::Text} onclick={click_handler(WhyMsg::Ask(topic), on_why)}>
                    { wording::plain(session, &question(inquiry, topic)) }
                </Button>
            </li>
        }
    };
    html! {
        <>
            <div data-announce="true" aria-busy={is_testing_causes.to_string()}>
                { sentences(inquiry, cause_chain, Some((session.position(), on_effect))) }
                if is_testing_causes {
                    <p class="note">{ label!("why-testing") }</p>
                }
            </div>
            <p class="do">
                { for remedy_names.enumerate().map(replay_button) }
                if let Some(offer) = run.rule_offer(|_| explanation.refusal) {
                    <Button onclick={click_handler(offer.effect, on_effect)}>{ offer.text }</Button>
                }
                <Button
                    onclick={on_effect.reform(|_| Effect::Show(Overlay::None))}
                >
                    { label!("panel-close") }
                </Button>
            </p>
            <ul class="questions" aria-label={label!("why-others")}>
                if is_leadership_open(inquiry.session().sim()) {
                    <li>
                        <Button kind={ButtonKind::Text} onclick={click_handler(WhyMsg::AskNextLeader, on_why)}>
                            { label!("next-leader-question") }
                        </Button>
                    </li>
                }
                { for explanation.topics.iter().filter(|&&topic| topic != cause_chain.topic).map(question_item) }
                if let Some(lesson_id) = explanation.lesson_id.filter(|_| offers_lesson) {
                    <li>
                        <Button kind={ButtonKind::Text} href={address::of_lesson(lesson_id)}>
                            { label!("lessons-related-lesson") }
                        </Button>
                    </li>
                }
            </ul>
        </>
    }
}

/// The answer to *Who can become leader?*. The logs stay beside it.
pub fn next_leader_panel(
    leaders: &NextLeaders,
    &PanelContext { run, session, on_effect, .. }: &PanelContext<'_>,
    on_show: &Callback<ShowMe>,
) -> Html {
    let NextLeaderText { headline, rows, note } = NextLeaderText::of(session, leaders);
    let row_item = |row: NodeRow| {
        let msg = row.example.map(|example| ShowMe::Outcome(Outcome::Winner(row.node), example));
        html! {
            <li>
                <span>
                    <b>{ row.title.clone() }</b>
                    { " " }
                    { row.details() }
                </span>
                { show_me_button(&row.title, msg, on_show) }
            </li>
        }
    };
    let question = run.question().filter(|question| question.is_question());
    let close_label = if question.is_some() { label!("page-back-to-the-question") } else { label!("panel-close") };
    html! {
        <>
            <p class="title asked">
                { question.map_or_else(|| label!("next-leader-question"), |question| plain(&question.text, NOTE_CHARS_MAX)) }
            </p>
            if let Some(text) = run.written_answer() {
                { caption_heading(&text, CaptionKind::Answer) }
            } else {
                <h1 class="headline" tabindex="-1" data-announce="true">{ headline }</h1>
            }
            <ul class="outcomes">{ for rows.into_iter().map(row_item) }</ul>
            <p class="hint">{ note }</p>
            <p class="do">
                <Button onclick={on_effect.reform(|_| Effect::Show(Overlay::None))}>{ close_label }</Button>
            </p>
        </>
    }
}

/// The diagram, which takes the place of the cluster. `size` is its width and height in pixels, and `rem` the pixels
/// per rem.
pub fn diagram_view(
    explanation: &Explanation,
    &PanelContext { run, session, on_effect, .. }: &PanelContext<'_>,
    size: Point,
    rem: f64,
    on_why: &Callback<WhyMsg>,
) -> Html {
    let (cause_sequence, markers) =
        diagram(explanation.inquiry.session(), &explanation.investigation.chain, session.position());
    let count_label =
        label!("why-count", count = cause_sequence.events.len(), total = explanation.inquiry.session().position());
    let (shown_sequence, markers) = if explanation.shows_all_events {
        (sequence(session, run.protocol_view.event_count(size.0 / rem), run.view_state.hidden_traffic), Vec::new())
    } else {
        (cause_sequence, markers)
    };
    let options = [("why-causes", false), ("why-all-events", true)].map(|(label_id, shows_all)| {
        (label!(label_id), explanation.shows_all_events == shows_all, WhyMsg::ShowAll(shows_all))
    });
    html! {
        <section class="causes" aria-label={label!("why-diagram")}>
            <div>
                <p>
                    <b>{ label!("why-diagram") }</b>
                    { " " }
                    <span class="hint">{ count_label }</span>
                </p>
                { segmented_control(label!("why-diagram"), options, on_why) }
            </div>
            <div class="card">
                <SequenceDiagram
                    sequence={Rc::new(shown_sequence)}
                    activity={Rc::new(Activity::default())}
                    {markers}
                    spacing={Spacing::ByEvent}
                    {size}
                    {rem}
                    on_effect={on_effect.clone()}
                />
            </div>
        </section>
    }
}
