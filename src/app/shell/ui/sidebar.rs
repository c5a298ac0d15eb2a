//! The text beside the cluster view: the narration, the inspector, and the drawer with the open panel.
//!
//! It reads the view state, the lesson player and the preferences.

use super::callbacks::Callbacks;
use super::message::RootMsg;
use crate::app::common::ui::address;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::ui::form::PanelForm;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::share::ui::form::SharedWalkthrough;
use crate::app::panels::share::ui::qr::QrDialog;
use crate::app::panels::walkthrough::model::chapters::step_count;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::panels::walkthrough::ui::editor::author_bar;
use crate::app::panels::{
    branches, disks, inspector, membership, network, new_cluster, share, state_editor, walkthrough, why,
};
use crate::app::places::assignments::model::challenges::claim_for_lesson;
use crate::app::places::assignments::ui::challenge::student_question;
use crate::app::places::check_logs::ui::sidebar::simulation_remarks;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::stage::callout;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::card::title;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::chapter::ui::show_card;
use crate::app::stage::election;
use crate::app::stage::narration::model::caption::{CaptionKind, note_text};
use crate::app::stage::narration::ui::summary;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::ui::PanelContext;
use crate::app::stage::saved_runs::model::current::CurrentRun;
use crate::app::stage::saved_runs::ui::opening::{bad_link, replay_progress};
use crate::label;
use crate::report::narration::summary::Narration;
use crate::report::wording;
use crate::scenario::plain;
use crate::session::Session;
use crate::text::Notice;
use std::rc::Rc;
use yew::prelude::*;

/// The most characters of a question that stand beside its QR code.
const QUESTION_CHARS_MAX: usize = 200;

/// What the sidebar leaves out.
#[derive(Clone, Copy)]
pub struct Omissions {
    /// The callout, because the cluster view has it.
    pub callout: bool,
    /// All of *Share* or *Why?* but its heading, because the panel is just opening.
    pub panel_body: bool,
}

/// A warning while rules are disabled, so that the run is not mistaken for the real protocol.
fn disabled_rules_warning(session: &Session) -> Html {
    let (_, warning) = wording::changed_rules_notice(session);
    html! {
        if !warning.is_empty() {
            <p class="altered">{ warning }</p>
        }
    }
}

/// Whether a panel is open beside the run. The state editor and *Why?* take the whole page instead.
pub fn has_drawer(page: &Page) -> bool {
    !matches!(
        page.view_state.overlay(),
        Overlay::None | Overlay::Screen(_) | Overlay::Why | Overlay::NextLeader | Overlay::Details(_)
    ) && page.session().is_some()
        && page.runs.progress().is_none()
}

/// Whether the chapter's card is presented to a class, so that the lecturer can hide its prose.
pub fn can_hide_prose(page: &Page) -> bool {
    page.preferences.is_presenting
        && (page.context().shown_question().is_none() || page.lesson_player.course().is_some())
}

/// The current chapter, or else the narration.
fn card_or_narration(
    page: &Page,
    narration: &Rc<Narration>,
    card: Option<Card>,
    callbacks: &Callbacks,
) -> Option<Html> {
    let context @ PanelContext { run, session, .. } = callbacks.panel_context(page)?;
    let glossary_entry = page.view_state.explained.map(|term| wording::phrases(session).definition(term));
    let definition = glossary_entry.map(|(_name, definition)| definition);
    let source = page.source();
    if source.controls().is_by_hand {
        return Some(election::ui::panel(&context, &callbacks.why));
    }
    if let Some(card) = card {
        if let Some(claim) = &page.lesson_tracker.offered_claim {
            return Some(student_question(&claim.student_id, &callbacks.page.reform(PageMsg::ContinueAsStudent)));
        }
        let assignment = card.lesson_id.as_ref().and_then(|lesson| claim_for_lesson(lesson, &Browser));
        let card = if can_hide_prose(page) { card.for_presentation(page.view_state.hides_prose) } else { card };
        return Some(show_card(&card, definition, assignment.map(|(_, url)| url), &context));
    }
    // Normally the header's tab leads back to a paused lesson. Embeds and presentations need a button for that, unless
    // a notice about the lesson is showing.
    let offers_return_to_lesson = (browser::is_embedded() || page.preferences.is_presenting)
        && page.lesson_player.has_left()
        && !matches!(page.notice, Some(Notice::LessonOver | Notice::LeftLesson));
    let caption = source.caption();
    let has_note = caption.as_ref().is_some_and(|caption| caption.kind == CaptionKind::Note);
    let texts = summary::Texts {
        title: if has_note { label!("page-note") } else { title(run, session) },
        caption,
        differences: source.differences(),
        hint: page.hint(),
        glossary_definition: definition,
    };
    Some(summary::panel(&context, source.controls(), narration, texts, offers_return_to_lesson, &callbacks.why))
}

/// The QR code of a live question, while the class scans it.
fn live_code(page: &Page, callbacks: &Callbacks) -> Option<Html> {
    let route = page.context().live_route()?;
    let live = page.view_state.live_question.as_ref().filter(|live| live.shows_code)?;
    let on_close = callbacks.effect.reform(|()| Effect::ShowLiveCode(false));
    let question = plain(&live.chapter.text, QUESTION_CHARS_MAX);
    Some(html! { <QrDialog link={address::shared(route)} {question} {on_close} /> })
}

/// Whether this visit is or began in presentation mode, which a lecturer leaves to edit a walkthrough.
fn is_for_class(page: &Page) -> bool {
    page.preferences.is_presenting || address::current().other_parameters.get("projector").is_some()
}

fn current_panel(page: &Page, omissions: Omissions, callbacks: &Callbacks) -> Option<Html> {
    let (context, on_effect) = (&callbacks.panel_context(page)?, &callbacks.effect);
    let content = match page.view_state.overlay() {
        Overlay::NewCluster => new_cluster::ui::form::panel(
            &page.panels.new_cluster,
            &page.lesson_tracker.lessons,
            context,
            &callbacks.page.reform(PageMsg::NewCluster),
        ),
        Overlay::STATE_EDITOR => state_editor::ui::panel(
            &page.state_editor,
            page.editor.as_ref()?,
            on_effect,
            &callbacks.page.reform(PageMsg::StateEditor),
        ),
        Overlay::Network => network::ui::form::panel(context),
        Overlay::Disks => disks::ui::panel(context, &callbacks.page.reform(|(node, edit)| PageMsg::Disk(node, edit))),
        Overlay::Membership => membership::ui::panel(context),
        Overlay::Walkthrough => walkthrough::ui::editor::panel(
            &page.author,
            &page.lesson_tracker.lessons,
            on_effect,
            &callbacks.page.reform(PageMsg::Walkthrough),
            &callbacks.page.reform(PageMsg::IncludedChapter),
            &callbacks.page.reform(PageMsg::Document),
        ),
        Overlay::Agenda => walkthrough::ui::agenda::panel(page.lesson_player.course()?, on_effect),
        Overlay::Branches => branches::ui::list::panel(context),
        Overlay::Why => {
            why::ui::panel(page.explanation()?, omissions.panel_body, context, &callbacks.page.reform(PageMsg::Why))
        }
        Overlay::NextLeader => why::ui::next_leader_panel(
            page.panels.why.next_leaders()?,
            context,
            &callbacks.page.reform(PageMsg::PlayOutcome),
        ),
        Overlay::Share => match page.shared_table() {
            Some(table) => {
                share::ui::form::table_panel(table, !page.state_editor.paste_status.awaits_confirmation(), on_effect)
            }
            None => share::ui::form::panel(
                context,
                page.sharing()?,
                omissions.panel_body,
                callbacks.notice(page),
                page.offered_walkthrough().map(|content| SharedWalkthrough {
                    content: content.clone(),
                    step_count: step_count(content, &page.lesson_tracker.lessons),
                    is_presentation: is_for_class(page),
                }),
                callbacks.page.reform(|()| PageMsg::Walkthrough(AuthorMsg::Open)),
                callbacks.root.reform(|(format, from, to)| RootMsg::Export(format, from, to)),
            ),
        },
        Overlay::None | Overlay::Details(_) | Overlay::Screen(_) => return None,
    };
    Some(with_form(page, callbacks, content))
}

/// Lets the fields in `content` keep their text in the model.
fn with_form(page: &Page, callbacks: &Callbacks, content: Html) -> Html {
    let form = PanelForm { fields: page.panels.fields.clone(), on_input: callbacks.field_input.clone() };
    html! { <ContextProvider<PanelForm> context={form}>{ content }</ContextProvider<PanelForm>> }
}

/// Renders the sidebar. It includes the [callout], the speech bubble that explains a
/// decision, if the cluster view is too narrow for bubbles.
pub fn sidebar(
    page: &Page,
    narration: &Rc<Narration>,
    card: Option<Card>,
    inspection: Option<&Inspection>,
    omissions: Omissions,
    step_list: Html,
    callbacks: &Callbacks,
) -> Html {
    let (notice, on_runs_msg) = (callbacks.notice(page), callbacks.effect.reform(Effect::Runs));
    // With a key for each panel, Yew does not reuse the elements of one for the next.
    let panel_key = format!("{:?}", page.view_state.overlay());
    // Most panels open in a drawer, which then also shows the notice. The others take the place of the narration.
    let (drawer, inline_panel, notice) = match current_panel(page, omissions, callbacks) {
        Some(panel) if has_drawer(page) => {
            // *Share* has a place for the notice, where it covers no button.
            let is_sharing_run = page.view_state.overlay() == Overlay::Share && page.shared_table().is_none();
            let notice = (!is_sharing_run).then_some(notice);
            let drawer = html! { <section class="words drawer" key={panel_key.clone()}>{ panel }{ notice }</section> };
            (drawer, None, Html::default())
        }
        panel => (Html::default(), panel, notice),
    };
    let panel_key = if inline_panel.is_some() { panel_key } else { String::new() };
    let note_above_panel = page.context().shown_note().filter(|_| inline_panel.is_some()).map(note_text);
    let lists_givens = inline_panel.is_none() && page.context().shown_question().is_some();
    let step_list = (inline_panel.is_none() && page.runs.progress().is_none()).then_some(step_list);
    let content = match (page.runs.progress(), page.runs.current()) {
        (Some(progress), _) => replay_progress(progress, &on_runs_msg),
        (None, CurrentRun::Opening) => html! {},
        (None, CurrentRun::InvalidLink(error)) => {
            bad_link(error, page.runs.has_back(&Browser), &on_runs_msg, &callbacks.effect.reform(Effect::Begin))
        }
        (None, CurrentRun::Shown(_)) if page.view_state.overlay() == Overlay::NewCluster => {
            html! { <p class="says">{ label!("page-new-cluster-preview") }</p> }
        }
        (None, CurrentRun::Shown(_)) => {
            inline_panel.or_else(|| card_or_narration(page, narration, card, callbacks)).unwrap_or_default()
        }
    };
    let is_authoring =
        page.author.is_active && page.walkthrough().is_none_or(|walkthrough| *walkthrough == page.author.draft);
    let can_add_step = page.walkthrough().is_none();
    let on_author_msg = callbacks.page.reform(PageMsg::Walkthrough);
    // An open question lists the changed rules itself.
    let warns_of_rules = !page.view_state.is_setting_up() && page.lesson_player.course().is_none() && !lists_givens;
    let sandbox_session = page.session().filter(|_| warns_of_rules);
    let quotation = page.callout.as_ref().map(Callout::quotation);
    let inline_callout = if omissions.callout { None } else { page.callout.as_ref() };
    html! {
        <>
            <>{ drawer }</>
            <>{ live_code(page, callbacks) }</>
            <>
                <section class="words narration" key={panel_key}>
                    { inline_callout.zip(page.scene.as_ref()).map(|(callout, scene)| callout::ui::callout_block(callout, scene)) }
                    if let Some(session) = sandbox_session {
                        { disabled_rules_warning(session) }
                    }
                    if is_authoring && page.view_state.overlay() == Overlay::None {
                        { author_bar(&page.author, &page.lesson_tracker.lessons, can_add_step, &on_author_msg) }
                    }
                    if let Some(note) = note_above_panel {
                        <p class="title asked">{ note }</p>
                    }
                    { content }
                    <p
                        class="quotation spoken"
                        data-announce="true"
                    >
                        { quotation }
                    </p>
                    if let Some((card, context)) = inspection.zip(callbacks.panel_context(page)) {
                        { with_form(page, callbacks, inspector::ui::card::inspector(card, &context)) }
                    }
                    { simulation_remarks(page.remarks_on_simulated_log()) }
                    { notice }
                    { step_list }
                </section>
            </>
        </>
    }
}
