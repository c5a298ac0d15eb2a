//! Looks up the [messages that a lesson's sentence names](NarratedMessages). They may have arrived already, so they are
//! taken from the picture of the moment at which they were sent.

use super::page::Page;
use super::source::choice::source_in;
use super::source::interface::Side;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::cluster::view::arrows::MessageDetails;
use crate::app::stage::cluster::view::arrows::labels::Attention;
use crate::app::stage::cluster::view::field_texts::field_text;
use crate::app::stage::cluster::view::narrated::NarratedMessages;
use crate::app::stage::playback::model::player::Pace;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::lesson_player::NarrationKey;
use crate::app::stage::run::model::rhythm::run_at_beat;
use crate::lesson::beat::Beat;
use crate::report::wording::language;
use crate::sim::FlightName;
use std::rc::Rc;

fn find_narrated_messages(page: &Page, beat: &Beat) -> Option<NarratedMessages> {
    let message = beat.message()?;
    let mut run = run_at_beat(page.session()?, beat);
    let mut narrated = NarratedMessages::default();
    for journey in message.find(&run) {
        journey.start.visit(&mut run);
        let source = source_in(page, RunContext { session: Some(&run), ..page.context() });
        let flight = source.scene(Side::Main)?.flights.into_iter().find(|flight| flight.id() == journey.id())?;
        let field_texts: Vec<_> = message.fields.iter().filter_map(|&field| field_text(field, &flight, &run)).collect();
        if narrated.messages.is_empty() {
            narrated.field_texts = field_texts;
        } else if field_texts == narrated.field_texts {
            narrated.with_equal_fields.push(journey.id());
        }
        narrated.entries.extend(source.carried_entries().remove_entry(&journey.id()));
        narrated.messages.push((journey, Rc::unwrap_or_clone(flight)));
    }
    Some(narrated)
}

/// Keeps the messages of the current sentence in the scene.
pub(super) fn project_narrated_messages(page: &mut Page) {
    if !page.source().is_narrated() {
        page.lesson_player.narrated = None;
        return;
    }
    let (run_generation, _) = page.runs.generation();
    let key = NarrationKey { run_generation, beat: page.context().shown_beat().cloned(), language: language().code() };
    let narrated = match page.lesson_player.narrated.take() {
        Some((old_key, narrated)) if old_key == key => narrated,
        _ => key.beat.as_ref().and_then(|beat| find_narrated_messages(page, beat)).unwrap_or_default(),
    };
    if let Some((scene, session)) = page.scene.as_mut().zip(page.runs.session()) {
        narrated.keep_in(scene, session.position());
    }
    page.lesson_player.narrated = Some((key, narrated));
}

/// What the arrows need besides the scene. `pointed_message` has the focus or is under the pointer.
pub(crate) fn message_details(page: &Page, pointed_message: Option<FlightName>) -> MessageDetails {
    let narrated = page.lesson_player.narrated.as_ref().map(|(_, narrated)| narrated.clone());
    let mut entries = narrated.as_ref().map(|narrated| narrated.entries.clone()).unwrap_or_default();
    let is_fast_forwarding = page.playback.pace() == Pace::Fast && page.is_moving();
    if !is_fast_forwarding {
        entries.extend(page.source().carried_entries());
    }
    // In the protocol view, the label stays, because it names the RPC.
    let stated_vote =
        page.callout.as_ref().filter(|_| !page.view_state.is_protocol_view).and_then(Callout::stated_vote);
    let attention = Attention { narrated, stated_vote, ..page.context().attention(pointed_message) };
    MessageDetails { entries, attention, is_playing: page.is_moving() }
}
