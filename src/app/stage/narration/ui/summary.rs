//! Draws the [narration](crate::app::stage::narration) beside the cluster: the headline, the sentence below it,
//! buttons such as *Why?* and *Undo*, and the hint.

use super::answer::{caption_heading, evidence_list};
use super::results::ResultTableView;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::sentence::{SentenceMsg, render_sentence};
use crate::app::stage::narration::model::caption::Caption;
use crate::app::stage::narration::model::differences::Differences;
use crate::app::stage::narration::model::hint::Hint;
use crate::app::stage::narration::model::{answer_evidence, spoken_move};
use crate::app::stage::narration::view::answer_lines::Evidence;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::controls::Controls;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use crate::report::narration::summary;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct NarrationPanelProps {
    pub title: String,
    pub caption: Option<Caption>,
    /// Whether the sentence below the headline is shown. A caption leaves it out, except in the protocol view.
    pub has_line: bool,
    pub narration: Rc<summary::Narration>,
    /// The names of the nodes, by id.
    pub node_names: Rc<[String]>,
    /// Whether the run is playing, in which case only the brief description is shown.
    pub is_playing: bool,
    /// Whether a node has a [speech bubble](crate::app::stage::callout), which a screen reader then announces instead
    /// of that line.
    pub has_callout: bool,
    /// The name of the last move, for a screen reader.
    pub spoken_move: Option<String>,
    /// The definition of the glossary term that the user has selected.
    pub glossary_definition: Option<String>,
    /// Whether the run is at its start, where the primary action is to begin playback.
    pub is_at_start: bool,
    /// The kind of the button *Watch from the start*, if it is offered.
    pub watch_button: Option<ButtonKind>,
    /// Whether *Why?* has something to explain: a past event, or what the nodes' initial logs allow.
    pub offers_why: bool,
    /// The label of the button that returns to the run's question or note, if it is offered.
    pub return_label: Option<String>,
    /// Whether a result follows the note on screen.
    pub has_result_ahead: bool,
    /// Whether that note is being shown to a class, with a QR code.
    pub is_live_note: bool,
    /// Whether the run has stopped at the answer to that question.
    pub is_at_answer: bool,
    /// What has happened between the question and that answer.
    pub evidence: Evidence,
    /// Whether the page shows only that question and its answer, without the playback controls.
    pub withholds_controls: bool,
    /// Whether the page is arranged for the reader of a link, who can ask for the tools.
    pub is_for_reader: bool,
    pub hint: Option<Hint>,
    pub has_paused_lesson: bool,
    /// The label of the *Undo* button, if there is an edit to undo.
    pub undo_label: Option<String>,
    pub differences: Differences,
    /// The position after the first event in which two compared branches differ.
    pub parting_position: Option<u64>,
    /// Whether the run has just been repeated with other options.
    pub has_original: bool,
    pub on_effect: Callback<Effect>,
    pub on_sentence: Callback<SentenceMsg>,
    pub on_why: Callback<()>,
}

#[component]
pub fn NarrationPanel(props: &NarrationPanelProps) -> Html {
    let NarrationPanelProps { narration, node_names, is_playing, has_callout, on_effect, on_why, .. } = props;
    let render = |sentence: &crate::text::Sentence| {
        html! { { render_sentence(sentence, node_names, &props.on_sentence) } }
    };
    // The first safety violation, if there is one. A button leads there from any other position.
    let (violation_step, is_at_violation) = (narration.violation_position, narration.is_at_violation);
    // During playback, a screen reader announces only the headline.
    let announces_line = if narration.brief.is_empty() { !has_callout } else { !is_playing };
    let (advice, usage) = match &props.hint {
        Some(Hint::Advice(advice)) => (Some(render(advice)), None),
        Some(Hint::Usage(usage)) => (None, Some(usage.clone())),
        None => (None, None),
    };
    let alarm = violation_step.map(|_| "alarm");
    let heading = match &props.caption {
        None => html! {
            <h1 class={classes!("headline", alarm)} tabindex="-1" data-announce="true">
                { render(&narration.headline) }
            </h1>
        },
        Some(Caption { text, kind, has_headline }) => html! {
            <>
                { caption_heading(text, *kind) }
                if *has_headline {
                    <p class={classes!("says", "result", alarm)} data-announce="true">
                        { render(&narration.headline) }
                    </p>
                }
            </>
        },
    };
    html! {
        <>
            <p class={classes!("title", props.return_label.as_ref().map(|_| "asked"))}>{ props.title.clone() }</p>
            <p class="spoken" data-announce="true">{ props.spoken_move.clone() }</p>
            { heading }
            if let Some(step) = violation_step.filter(|_| !is_at_violation) {
                <p class="do">
                    <Button onclick={on_effect.reform(move |_| Effect::Playback(PlaybackMsg::GoToStep(step)))}>
                        { label!("page-go-there") }
                    </Button>
                </p>
            }
            <p
                class="says"
                data-announce={announces_line.to_string()}
            >
                if props.has_line {
                    { render(narration.line()) }
                }
            </p>
            { evidence_list(&props.evidence) }
            if let Some(table) = &props.differences.table {
                <ResultTableView table={table.clone()} />
            }
            { difference_sentence(&props.differences, on_effect) }
            if let Some(glossary_definition) = &props.glossary_definition {
                <p class="note" data-announce="true">{ glossary_definition.clone() }</p>
            }
            <p class="do">
                if let Some(kind) = props.watch_button {
                    <Button {kind} class="watch" onclick={on_effect.reform(|_| Effect::WatchFromStart)}>
                        { label!("page-watch") }
                    </Button>
                } else if props.is_at_start {
                    <Button
                        kind={ButtonKind::Primary}
                        onclick={on_effect.reform(|_| Effect::Playback(PlaybackMsg::PlayPause))}
                    >
                        { label!("page-run-the-election") }
                    </Button>
                }
                if props.offers_why && !*is_playing {
                    <Button kind={ButtonKind::primary_if(props.is_at_answer)} onclick={on_why.reform(|_| ())}>
                        { label!("page-why") }
                    </Button>
                }
                if let Some(position) = props.parting_position {
                    <Button onclick={on_effect.reform(move |_| Effect::Playback(PlaybackMsg::GoToStep(position)))}>
                        { label!("panel-go-to-first-difference") }
                    </Button>
                }
                if props.has_result_ahead {
                    <Button class="see-result" onclick={on_effect.reform(|_| Effect::Lesson(LessonMsg::Answer(None)))}>
                        { label!("lessons-see-what-happens") }
                    </Button>
                }
                if let Some(text) = &props.return_label {
                    <Button onclick={on_effect.reform(|_| Effect::BackToQuestion)}>{ text.clone() }</Button>
                }
                if props.withholds_controls || props.is_at_answer && !props.is_for_reader {
                    <Button
                        class="play-pause"
                        onclick={on_effect.reform(|_| Effect::Playback(PlaybackMsg::PlayPause))}
                    >
                        { if *is_playing { label!("page-pause") } else { label!("page-continue") } }
                    </Button>
                }
                if props.is_for_reader && !props.withholds_controls {
                    <Button onclick={on_effect.reform(|_| Effect::View(ViewMsg::OpenTools))}>
                        { label!("page-open-in-sandbox") }
                    </Button>
                }
                if props.is_live_note {
                    <Button onclick={on_effect.reform(|_| Effect::ShowLiveCode(true))}>{ label!("qr-show") }</Button>
                    <Button onclick={on_effect.reform(|_| Effect::CloseLiveQuestion)}>{ label!("qr-close") }</Button>
                } else if props.has_original {
                    <Button class="undo" onclick={on_effect.reform(|_| Effect::ReturnToOriginal)}>
                        { label!("option-undo") }
                    </Button>
                } else if let Some(undo_label) = &props.undo_label {
                    <Button class="undo" onclick={on_effect.reform(|_| Effect::Branches(BranchMsg::Undo))}>
                        { undo_label.clone() }
                    </Button>
                }
                if props.has_paused_lesson {
                    <Button onclick={on_effect.reform(|_| Effect::Lesson(LessonMsg::Resume))}>
                        { label!("lessons-back-to-the-lesson") }
                    </Button>
                }
            </p>
            <p class="note advice" data-announce="true">{ advice }</p>
            if let Some(usage) = usage {
                <p class="note invitation">{ usage }</p>
            }
        </>
    }
}

/// How the run differs from another, with the link to a counterexample if it lacks a rule.
pub fn difference_sentence(differences: &Differences, on_effect: &Callback<Effect>) -> Html {
    html! {
        if let Some(sentence) = &differences.sentence {
            <p class="says difference" data-announce="true">
                { sentence.clone() }
                if let Some(rule) = differences.unrefuted_rule {
                    { " " }
                    <Button
                        kind={ButtonKind::Text}
                        onclick={on_effect.reform(move |_| Effect::ShowCounterexample(rule))}
                    >
                        { label!("trial-counterexample") }
                    </Button>
                }
            </p>
        }
    }
}

/// The texts around the narration.
pub struct Texts {
    pub title: String,
    pub caption: Option<Caption>,
    pub differences: Differences,
    pub hint: Option<Hint>,
    pub glossary_definition: Option<String>,
}

/// Draws the narration of a run.
pub fn panel(
    &PanelContext { run, session, on_effect, on_sentence }: &PanelContext<'_>,
    controls: Controls,
    narration: &Rc<summary::Narration>,
    Texts { title, caption, differences, hint, glossary_definition }: Texts,
    has_paused_lesson: bool,
    on_why: &Callback<()>,
) -> Html {
    let has_buttons = controls.has_narration_buttons;
    let undo_label = run.fresh_edit().filter(|_| has_buttons).and_then(|_| run.undo_label());
    let is_at_answer = has_buttons && run.is_at_question_ending();
    let is_protocol_view = run.view_state.is_protocol_view;
    let return_label_id = if run.has_note() { "page-back-to-the-note" } else { "page-back-to-the-question" };
    let is_at_note = has_buttons && run.shown_note().is_some();
    html! {
        <NarrationPanel
            has_line={caption.is_none() || is_protocol_view}
            {caption}
            {differences}
            parting_position={run.compared_run.and_then(|other| other.parting_position(session)).filter(|_| controls.has_first_difference_button)}
            spoken_move={spoken_move(run)}
            has_callout={run.callout.is_some()}
            {hint}
            {title}
            narration={narration.clone()}
            node_names={Rc::from(session.names())}
            is_playing={run.playback.is_active()}
            {glossary_definition}
            is_at_start={has_buttons && run.is_at_start()}
            watch_button={(has_buttons && run.can_watch()).then(|| ButtonKind::primary_if(!is_protocol_view))}
            offers_why={has_buttons && (session.position() > 0 || !session.base().starts.is_empty())}
            {undo_label}
            {has_paused_lesson}
            return_label={(has_buttons && run.can_return_to_question()).then(|| label!(return_label_id))}
            has_result_ahead={is_at_note && run.question_ending_ahead().is_some()}
            is_live_note={is_at_note && run.live_route().is_some()}
            {is_at_answer}
            evidence={if is_at_answer { answer_evidence(run) } else { Evidence::default() }}
            withholds_controls={run.withholds_controls()}
            is_for_reader={run.is_for_reader()}
            has_original={has_buttons && run.toolbar.option_change.is_some()}
            on_effect={on_effect.clone()}
            on_sentence={on_sentence.clone()}
            on_why={on_why.clone()}
        />
    }
}
