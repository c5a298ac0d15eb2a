//! The localised text and button of each [`Notice`] that the page shows, and the messages for invalid links and input.

use super::locale::{Locale, Localized};
use crate::scenario::link::LinkError;
use crate::scenario::{Code, InputError};
use crate::session::{ActError, BRANCHES_MAX, Difference};
use crate::text::{Events, Failure, Labels, Notice};

/// Describes invalid input. The error's detail is always in English, so other languages add its translated category.
pub fn invalid_input(locale: Locale, error: &InputError) -> String {
    let detail = error.says.as_str();
    match error.code {
        Code::Shape => text!(locale, "input-shape", detail),
        Code::Range => text!(locale, "input-range", detail),
        Code::TooMuch => text!(locale, "input-too-much", detail),
        Code::NoSuch => text!(locale, "input-no-such", detail),
        Code::Contradiction => text!(locale, "input-contradiction", detail),
        Code::Version => text!(locale, "input-version", detail),
        Code::CannotBeDone => text!(locale, "input-cannot-be-done", detail),
    }
}

/// A heading for a link that cannot be opened, and what to do about it.
pub fn invalid_link(locale: Locale, error: &LinkError) -> (&'static str, String) {
    match error {
        LinkError::Damaged => (locale.label("link-damaged"), locale.label("link-damaged-help").into()),
        LinkError::Unknown(version) => {
            (locale.label("link-unknown"), text!(locale, "link-unknown-help", version = version.to_string()))
        }
        LinkError::Invalid(error) => (
            locale.label("link-invalid"),
            text!(locale, "link-invalid-help", path = error.path.as_str(), error = invalid_input(locale, error)),
        ),
    }
}

pub fn text(locale: Locale, notice: &Notice) -> String {
    let cannot_open = |reason: String| text!(locale, "notice-cannot-open", reason);
    match notice {
        Notice::CannotOpen(LinkError::Invalid(error)) => cannot_open(text!(
            locale,
            "notice-field-error",
            path = error.path.as_str(),
            error = invalid_input(locale, error)
        )),
        Notice::CannotOpen(LinkError::Damaged) => cannot_open(locale.label("notice-damaged").into()),
        Notice::CannotOpen(LinkError::Unknown(version)) => {
            cannot_open(text!(locale, "notice-unknown-version", version = version.to_string()))
        }
        Notice::CannotRead(reason) => cannot_open(reason.clone()),
        Notice::Failed(failure) => failure.text(locale.code),
        Notice::LostRun => locale.label("notice-lost-run").into(),
        // The replay of a shared run differs from the original. The text says where, such as between commands 2 and 3,
        // or between the last command and the moment that was shared.
        Notice::Differs(difference, command_count) => {
            let name_command = |number: usize| {
                if number == 0 { say!(locale, "notice-the-start") } else { say!(locale, "notice-command", number) }
            };
            let (from, to) = match *difference {
                Difference::Command(index) => (name_command(index), name_command(index + 1)),
                Difference::Moment => (name_command(*command_count), say!(locale, "notice-the-shared-moment")),
            };
            text!(locale, "notice-differs", from, to)
        }
        Notice::NotOpened => locale.label("notice-not-opened").into(),
        Notice::Replaced => locale.label("notice-replaced").into(),
        Notice::NoLesson => locale.label("notice-no-lesson").into(),
        Notice::LeftLesson => locale.label("notice-left-lesson").into(),
        Notice::LessonOver => locale.label("notice-lesson-over").into(),
        Notice::NotKept => locale.label("notice-not-saved").into(),
        Notice::Cannot(error) => {
            let reason = match error {
                ActError::Command(error) => locale.cannot(error),
                ActError::TooManyBranches => locale.too_many_branches(BRANCHES_MAX),
                ActError::Input(error) => invalid_input(locale, error).into(),
            };
            text!(locale, "notice-action-failed", reason)
        }
        Notice::OtherFuture(_) => locale.label("notice-branched").into(),
        Notice::Planned(at_us) => text!(locale, "notice-scheduled", time = locale.time(*at_us)),
        // The user asked to run until a condition holds. It has not held within this time, or it never can.
        Notice::NotYet(waited_us) => text!(locale, "notice-not-yet", seconds = waited_us / 1_000_000),
        Notice::Never => locale.label("notice-never").into(),
        Notice::NothingLeft => locale.label("notice-nothing-left").into(),
        Notice::Full => locale.label("notice-full").into(),
        Notice::Filming => locale.label("notice-recording").into(),
        Notice::Newer => locale.label("notice-newer").into(),
        Notice::WasHidden => locale.label("notice-was-hidden").into(),
    }
}

/// The label of a notice's button, if it has one.
pub fn button(locale: Locale, notice: &Notice) -> Option<&'static str> {
    Some(match notice {
        Notice::Failed(failure) if failure.offers_download() => locale.label("notice-download"),
        Notice::NotKept => locale.label("notice-download"),
        Notice::Failed(Failure::EarlierState(_)) => locale.label("saved-open-latest"),
        Notice::Replaced => locale.label("notice-go-back-to-it"),
        Notice::NoLesson => locale.label("notice-all-lessons"),
        Notice::LeftLesson => locale.label("lessons-back-to-the-lesson"),
        Notice::LessonOver => locale.label("notice-another-lesson"),
        Notice::OtherFuture(_) => locale.label("notice-go-there"),
        Notice::NotYet(_) => locale.label("notice-keep-waiting"),
        Notice::Newer => locale.label("notice-reload"),
        _ => return None,
    })
}
