//! The *Share* panel: a link to what is on screen, code that embeds it, and downloads as an image, a video or a file.
//!
//! [`panel`] shares a run, a lesson or a walkthrough, and [`table_panel`] shares the table of the state editor.

use super::downloads;
use super::downloads::Format;
use super::link::link_controls;
use super::note::{answer_section, distant_note, note_fields, walkthrough_pointer};
use crate::app::common::model::fields::format_number;
use crate::app::common::model::route::{Route, Subject};
use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::clipboard::CopyButton;
use crate::app::common::ui::form::use_form;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::text_field::Text;
use crate::app::common::ui::{address, browser, manual};
use crate::app::panels::share::model::links;
use crate::app::panels::share::model::note::SHOWS_ANSWER_FIELD;
use crate::app::panels::share::model::run_files::RunFile;
use crate::app::panels::share::model::targets::{Sharing, TARGET_FIELD, Target};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::ui::{PanelContext, close_panel_button};
use crate::label;
use crate::lesson::walkthrough::Walkthrough;
use crate::report::state_table::problems::summary;
use crate::report::wording::language;
use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

fn link_to(route: &Route, is_presentation: bool) -> String {
    let mut route = route.clone();
    route.other_parameters.set("projector", is_presentation.then_some(""));
    address::shared(&route)
}

/// The walkthrough that is being played or edited.
#[derive(Clone, PartialEq)]
pub struct SharedWalkthrough {
    pub content: Walkthrough,
    pub step_count: usize,
    /// Whether the link starts in presentation mode, unless the user changes that.
    pub is_presentation: bool,
}

#[derive(Clone, PartialEq, Properties)]
pub struct ShareProps {
    pub sharing: Sharing,
    /// Whether the panel has only its heading, so that it appears quickly.
    pub is_opening: bool,
    /// The page's notice, which stands below the link.
    pub notice: Html,
    pub walkthrough: Option<SharedWalkthrough>,
    /// Opens the walkthrough editor.
    pub on_open_editor: Callback<()>,
    /// The embed code of the selected link.
    pub embed_code: String,
    pub title: String,
    /// The files as which the run can be downloaded.
    pub run_files: Vec<RunFile>,
    /// In a lesson, two texts to copy: its link with the answers hidden, and the student's result.
    pub classroom_texts: Option<[String; 2]>,
    /// The current virtual time, in microseconds.
    pub now_us: u64,
    pub on_title: Callback<String>,
    /// Requests an export, with the start and end times as typed.
    pub on_export: Callback<(Format, String, String)>,
    pub on_open_file: Callback<()>,
    pub on_effect: Callback<Effect>,
}

fn target_picker(sharing: &Sharing, on_select: &Callback<usize>) -> Html {
    let target_button = |(index, target): (usize, &Target)| {
        html! {
            <Button
                kind={ButtonKind::Segment}
                pressed={sharing.target_index == index}
                onclick={on_select.reform(move |_| index)}
            >
                { sharing.target_label(*target) }
            </Button>
        }
    };
    html! {
        if sharing.targets.len() > 1 {
            <fieldset class="field target">
                <legend>{ label!("share-open-at") }</legend>
                <div class="switch">{ for sharing.targets.iter().enumerate().map(target_button) }</div>
            </fieldset>
        }
    }
}

#[component]
pub fn Share(props: &ShareProps) -> Html {
    let ShareProps { sharing, walkthrough, on_open_editor, on_effect, .. } = props;
    let form = use_form();
    // The text that was copied last, so that a changed link is not marked as copied.
    let copied_text = use_state_eq(String::new);
    let (_, on_target) = form.field(TARGET_FIELD, 0);
    let (target, picker) = (sharing.target(), target_picker(sharing, &on_target));
    if let Some(walkthrough) = walkthrough.as_ref().filter(|_| target.is_walkthrough()) {
        let presentation_field = form.field("presents", walkthrough.is_presentation);
        return html! {
            <section class="share-panel" aria-label={label!("page-share")}>
                { close_panel_button(on_effect) }
                <h1 class="headline" tabindex="-1">{ label!("author-share") }</h1>
                { picker }
                { share_walkthrough(walkthrough, &sharing.route, presentation_field, on_open_editor, &copied_text) }
                { props.notice.clone() }
                if sharing.has_comparison {
                    <p class="note">{ label!("share-walkthrough-omits-comparison") }</p>
                }
            </section>
        };
    }
    let on_ask = sharing.can_ask_live.then(|| on_effect.reform(|()| Effect::AskLive));
    let (heading, link_label) = match target {
        Target::Chapter | Target::Lesson => (label!("share-this-lesson"), label!("share-link")),
        Target::Goal => (label!("share-this-task"), label!("share-link")),
        Target::Moment if sharing.note.distant.as_ref().is_some_and(|note| note.is_reachable) => {
            (label!("share-the-note"), label!("share-link"))
        }
        _ => (label!("page-share-this-moment"), label!("page-link-to-this-moment")),
    };
    let (note, on_edit) = (&sharing.note, on_effect.reform(Effect::EditNote));
    let (_, on_unfold) = form.field(SHOWS_ANSWER_FIELD, false);
    let body = || {
        html! {
            <>
                { picker }
                if target.is_run() {
                    { note_fields(&note.fields, &on_edit) }
                }
                { note.distant.as_ref().map(|distant| distant_note(distant, target, on_effect)) }
                { answer_section(note, &on_unfold, &on_edit) }
                if let Some(error) = &note.length_error {
                    <p class="wrong" role="alert">{ error.clone() }</p>
                } else {
                    { link_controls(&address::shared(&sharing.route), &link_label, &copied_text, on_ask) }
                    if let Some(omission) = &sharing.omission {
                        <p class="note">{ omission.clone() }</p>
                    }
                }
                { props.notice.clone() }
                if let Some(walkthrough) = walkthrough {
                    <p class="do">
                        <Button onclick={on_open_editor.reform(|_| ())}>
                            { label!("author-edit", count = walkthrough.step_count) }
                        </Button>
                    </p>
                } else if note.is_question() && note.answers.is_some() {
                    { walkthrough_pointer(on_open_editor) }
                }
                if let Some(texts) = &props.classroom_texts {
                    { classroom_section(texts, &copied_text) }
                }
                if note.length_error.is_none() {
                    <ExportSections share_props={props.clone()} copied_text={copied_text.clone()} />
                }
                { manual::links(&[manual::SANDBOX, manual::SHARING]) }
            </>
        }
    };
    html! {
        <section class="share-panel" aria-label={label!("page-share")}>
            { close_panel_button(on_effect) }
            <h1 class="headline" tabindex="-1">{ heading }</h1>
            if !props.is_opening {
                { body() }
            }
        </section>
    }
}

fn share_walkthrough(
    shared: &SharedWalkthrough,
    route: &Route,
    (is_presentation, on_presentation): (bool, Callback<bool>),
    on_open_editor: &Callback<()>,
    copied_text: &UseStateHandle<String>,
) -> Html {
    let walkthrough = shared.content.clone();
    // The route lacks a fragment if the walkthrough does not fit into a link. Encoding it again gives the reason, for
    // which `bad_link` returns a heading and the advice that is shown.
    let error = route.fragment.is_empty().then(|| walkthrough.link().err()).flatten();
    let has_panels =
        walkthrough.steps.iter().any(|step| step.is_lesson() || !["", "simple"].contains(&step.view.as_str()));
    // The width and the height of the `iframe` in pixels. Panels beside the cluster need a larger one.
    let iframe_size = if has_panels { (1100, 680) } else { (640, 560) };
    let embed_code = links::embed_route(&walkthrough.title, route, &browser::shared_address(), iframe_size);
    html! {
        <>
            <label class="share-option">
                <input
                    type="checkbox"
                    checked={is_presentation}
                    onchange={on_presentation.reform(move |_| !is_presentation)}
                />
                { label!("author-presents") }
            </label>
            { match &error {
                None => link_controls(&link_to(route, is_presentation), &label!("walkthrough-link"), copied_text, None),
                Some(error) => html! { <p class="wrong" role="alert">{ language().invalid_link(error).1 }</p> },
            } }
            <p class="buttons">
                if error.is_none() {
                    <CopyButton
                        label={label!("share-copy-embed-code")}
                        text={embed_code}
                        last_copied_text={copied_text.clone()}
                    />
                }
                <Button
                    onclick={move |_| downloads::download_walkthrough(&walkthrough)}
                >
                    { label!("author-download") }
                </Button>
                <Button onclick={on_open_editor.reform(|_| ())}>
                    { label!("author-edit", count = shared.step_count) }
                </Button>
            </p>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct ShareTableProps {
    table_summary: String,
    /// The URL fragment, or why there is none.
    link: Result<String, String>,
    on_effect: Callback<Effect>,
}

#[component]
fn ShareTable(ShareTableProps { table_summary, link, on_effect }: &ShareTableProps) -> Html {
    let copied_text = use_state_eq(String::new);
    let url = |fragment| address::shared(&Route { fragment, ..Route::default() });
    html! {
        <section class="share-panel" aria-label={label!("page-share")}>
            { close_panel_button(on_effect) }
            <h1 class="headline" tabindex="-1">{ label!("editor-share") }</h1>
            <p class="note drafts">{ table_summary.clone() }</p>
            { match link {
                Ok(fragment) => link_controls(&url(fragment.clone()), &label!("editor-link"), &copied_text, None),
                Err(reason) => html! { <p class="wrong" role="alert">{ reason.clone() }</p> },
            } }
            <p class="buttons">
                <Button onclick={on_effect.reform(|_| Effect::Show(Overlay::STATE_EDITOR))}>
                    { label!("editor-return") }
                </Button>
            </p>
        </section>
    }
}

/// A collapsible section. It scrolls into view when it opens, because its content may be off screen.
fn collapsible_section(caption: String, hint: String, content: Html) -> Html {
    let scroll_into_view = Callback::from(|event: Event| {
        let opened_section = event.target_dyn_into::<Element>().filter(|section| section.has_attribute("open"));
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        if let Some(section) = opened_section {
            section.scroll_into_view_with_scroll_into_view_options(&options);
        }
    });
    html! {
        <details ontoggle={scroll_into_view}>
            <summary>
                { caption }
                <span>{ hint }</span>
            </summary>
            { content }
        </details>
    }
}

/// The link for a class that votes first, the student's result, and the lesson to print or read.
fn classroom_section([link_without_answers, result]: &[String; 2], copied_text: &UseStateHandle<String>) -> Html {
    let copy_button = |label: String, text: &String| {
        html! { <CopyButton {label} text={text.clone()} last_copied_text={copied_text.clone()} /> }
    };
    let on_print = Callback::from(|_: MouseEvent| {
        let _ = gloo_utils::window().print();
    });
    let article_url = match address::current().subject {
        Subject::Lesson(lesson) => address::of_reading_page(&lesson.name),
        _ => None,
    };
    html! {
        <div class="takes">
            { collapsible_section(label!("lessons-for-a-class"), label!("lessons-lesson"), html! {
                <p class="buttons">
                    { copy_button(label!("lessons-copy-link-answers-hidden"), link_without_answers) }
                    { copy_button(label!("lessons-copy-my-result"), result) }
                    <Button onclick={on_print}>{ label!("lessons-print-questions-and-answers") }</Button>
                    if let Some(href) = article_url {
                        <Button {href} target="_blank">{ label!("reading-lesson-link") }</Button>
                    }
                </p>
            }) }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ExportSectionsProps {
    share_props: ShareProps,
    copied_text: UseStateHandle<String>,
}

/// The three collapsible sections with the export options.
#[component]
fn ExportSections(ExportSectionsProps { share_props: share, copied_text }: &ExportSectionsProps) -> Html {
    let ShareProps { now_us, title, on_title, on_export, on_open_file, embed_code, .. } = share;
    // The default range is the last five seconds of virtual time.
    let now_ms = u32::try_from(now_us.div_ceil(1_000)).unwrap_or(u32::MAX);
    let form = use_form();
    let from = form.field("from", format_number(now_ms.saturating_sub(5_000), 1_000));
    let to = form.field("to", format_number(now_ms, 1_000));
    let export_button = |caption: String, format: Format| {
        let [from, to] = [&from, &to].map(|(text, _)| text.clone());
        let onclick = on_export.reform(move |_: MouseEvent| (format, from.clone(), to.clone()));
        html! { <Button {onclick}>{ caption }</Button> }
    };
    let time_field = |caption: String, (text, on_text): &(String, Callback<String>)| {
        html! {
            <label class="number">
                <span>{ caption }</span>
                <input
                    type="text"
                    inputmode="decimal"
                    autocomplete="off"
                    value={text.clone()}
                    oninput={on_text.reform(|event| input_value(&event))}
                />
            </label>
        }
    };

    html! {
        <div class="takes">
            { collapsible_section(label!("share-image-or-video"), label!("share-for-slides"), html! {
                <>
                    <canvas
                        class="slide-preview"
                        width="960"
                        height="540"
                        role="img"
                        aria-label={label!("slide-preview")}
                    />
                    <p class="buttons">
                        { export_button(label!("share-image-svg"), Format::Svg) }
                        { export_button(label!("share-image-png"), Format::Png) }
                    </p>
                    { time_field(label!("share-start-time"), &from) }
                    { time_field(label!("share-end-time"), &to) }
                    <p class="buttons">{ export_button(label!("share-video"), Format::Video) }</p>
                </>
            }) }
            { collapsible_section(label!("share-embed"), label!("share-for-web-pages"), html! {
                <>
                    <p class="buttons">
                        <CopyButton
                            label={label!("share-copy-embed-code")}
                            text={embed_code.clone()}
                            last_copied_text={copied_text.clone()}
                        />
                    </p>
                    if share.sharing.has_comparison {
                        <p class="note">{ label!("share-embed-omits-comparison") }</p>
                    }
                </>
            }) }
            { collapsible_section(label!("share-download"), label!("share-file"), html! {
                <>
                    <p class="field">
                        <label for="title">{ label!("share-title") }</label>
                        <Text id="title" max_length=200 text={title.clone()} on_change={on_title.clone()} />
                    </p>
                    <p class="buttons">
                        { for share.run_files.iter().map(|&file| export_button(file.label(), Format::Run(file))) }
                    </p>
                    if share.run_files.len() > 1 {
                        <p class="note">{ label!("share-scenario-omits-branches") }</p>
                    }
                    if share.sharing.has_comparison {
                        <p class="note">{ label!("share-file-omits-comparison") }</p>
                    }
                    { time_field(label!("share-start-time"), &from) }
                    { time_field(label!("share-end-time"), &to) }
                    <p class="buttons">
                        { export_button(label!("share-events-as-text"), Format::Text) }
                        { export_button(label!("share-events-as-json-lines"), Format::JsonLines) }
                        { export_button(label!("share-events-as-a-sequence-diagram"), Format::Mermaid) }
                    </p>
                    <p class="buttons">
                        <Button onclick={on_open_file.reform(|_| ())}>{ label!("share-open-a-file") }</Button>
                    </p>
                </>
            }) }
        </div>
    }
}

/// *Share* for a state table. `is_confirmed` is false while pasted logs wait for confirmation.
pub fn table_panel(table: &crate::setup::Table, is_confirmed: bool, on_effect: &Callback<Effect>) -> Html {
    let link = if is_confirmed {
        table.link().map_err(|error| language().invalid_link(&error).1)
    } else {
        Err(label!("paste-not-shared"))
    };
    html! { <ShareTable table_summary={summary(table)} {link} on_effect={on_effect.clone()} /> }
}

pub fn panel(
    &PanelContext { run, session, on_effect, .. }: &PanelContext<'_>,
    sharing: Sharing,
    is_opening: bool,
    notice: Html,
    walkthrough: Option<SharedWalkthrough>,
    on_open_editor: Callback<()>,
    on_export: Callback<(Format, String, String)>,
) -> Html {
    let (address, lesson) = (browser::shared_address(), run.lesson_player.latest().filter(|course| course.is_lesson()));
    let classroom_texts = lesson.map(|course| {
        let [_, link_without_answers, result] = links::lesson(course, session, &address);
        [link_without_answers, result]
    });
    let embed_code = match run.lesson_player.latest().filter(|_| !sharing.target().is_run()) {
        Some(course) => links::embed_route(course.title(), &sharing.route, &address, links::LESSON_EMBED_SIZE),
        None => links::embed_route(&session.base().title, &sharing.route, &address, links::RUN_EMBED_SIZE),
    };
    html! {
        <Share
            {sharing}
            {is_opening}
            {notice}
            {walkthrough}
            {classroom_texts}
            {embed_code}
            run_files={RunFile::offered(session)}
            title={session.base().title.clone()}
            now_us={session.playhead_us()}
            {on_open_editor}
            on_title={on_effect.reform(Effect::Rename)}
            {on_export}
            on_open_file={Callback::from(|()| Bridge::ChooseFile.send(""))}
            on_effect={on_effect.clone()}
        />
    }
}
