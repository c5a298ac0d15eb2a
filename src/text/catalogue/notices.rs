//! The localised text and button of each [`Notice`] that the page shows, and the messages for invalid links and input.

use crate::scenario::link::LinkError;
use crate::scenario::{Code, InputError};
use crate::session::{ActError, BRANCHES_MAX, Difference};
use crate::text::{Failure, Notice, Phrases};
use crate::{label, tr};

impl Phrases {
    /// Describes invalid input. The error's detail is always in English, so other languages add its translated
    /// category.
    pub fn invalid_input(self, error: &InputError) -> String {
        let detail = error.message.as_str();
        match error.code {
            Code::Shape => label!(for self, "input-shape", detail),
            Code::Range => label!(for self, "input-range", detail),
            Code::TooMuch => label!(for self, "input-too-much", detail),
            Code::NoSuch => label!(for self, "input-no-such", detail),
            Code::Contradiction => label!(for self, "input-contradiction", detail),
            Code::Version => label!(for self, "input-version", detail),
            Code::CannotBeDone => label!(for self, "input-cannot-be-done", detail),
        }
    }

    /// A heading for a link that cannot be opened, and what to do about it.
    pub fn invalid_link(self, error: &LinkError) -> (&'static str, String) {
        match error {
            LinkError::Damaged => (self.label("link-damaged"), self.label("link-damaged-help").into()),
            LinkError::Unknown(version) => {
                (self.label("link-unknown"), label!(for self, "link-unknown-help", version = version.to_string()))
            }
            LinkError::Invalid(error) => (
                self.label("link-invalid"),
                label!(for self, "link-invalid-help", path = error.path.as_str(), error = self.invalid_input(error)),
            ),
        }
    }

    pub fn notice_text(self, notice: &Notice) -> String {
        let cannot_open = |reason: String| label!(for self, "notice-cannot-open", reason);
        match notice {
            Notice::CannotOpen(LinkError::Invalid(error)) => cannot_open(label!(
                for self,
                "notice-field-error",
                path = error.path.as_str(),
                error = self.invalid_input(error)
            )),
            Notice::CannotOpen(LinkError::Damaged) => cannot_open(self.label("notice-damaged").into()),
            Notice::CannotOpen(LinkError::Unknown(version)) => {
                cannot_open(label!(for self, "notice-unknown-version", version = version.to_string()))
            }
            Notice::CannotRead(reason) => cannot_open(reason.clone()),
            Notice::Failed(failure) => failure.text(self),
            Notice::LostRun => self.label("notice-lost-run").into(),
            // The replay of a shared run differs from the original. The text says where, such as between commands 2
            // and 3, or between the last command and the moment that was shared.
            Notice::Differs(difference, command_count) => {
                let name_command = |number: usize| {
                    if number == 0 {
                        tr!(for self, "notice-the-start")
                    } else {
                        tr!(for self, "notice-command", number)
                    }
                };
                let (from, to) = match *difference {
                    Difference::Command(index) => (name_command(index), name_command(index + 1)),
                    Difference::Moment => (name_command(*command_count), tr!(for self, "notice-the-shared-moment")),
                };
                label!(for self, "notice-differs", from, to)
            }
            Notice::NotOpened => self.label("notice-not-opened").into(),
            Notice::Replaced => self.label("notice-replaced").into(),
            Notice::NoLesson => self.label("notice-no-lesson").into(),
            Notice::LeftLesson => self.label("notice-left-lesson").into(),
            Notice::LessonOver => self.label("notice-lesson-over").into(),
            Notice::NotKept => self.label("notice-not-saved").into(),
            Notice::Cannot(error) => {
                let reason = match error {
                    ActError::Command(error) => self.command_error(error),
                    ActError::TooManyBranches => self.too_many_branches(BRANCHES_MAX),
                    ActError::Input(error) => self.invalid_input(error).into(),
                };
                label!(for self, "notice-action-failed", reason)
            }
            Notice::OtherFuture(_) => self.label("notice-branched").into(),
            Notice::Planned(at_us) => label!(for self, "notice-scheduled", time = self.time(*at_us)),
            // The user asked to run until a condition holds. It has not held within this time, or it never can.
            Notice::NotYet(reason) | Notice::Never(reason) => reason.clone(),
            Notice::NothingToUndo { .. } => self.label("notice-nothing-to-undo").into(),
            Notice::NothingToRedo => self.label("notice-nothing-to-redo").into(),
            Notice::OnlyRaftStartsWithRoles => self.label("notice-only-raft-starts-with-roles").into(),
            Notice::NothingLeft => self.label("notice-nothing-left").into(),
            Notice::Full => self.label("notice-full").into(),
            Notice::Filming => self.label("notice-recording").into(),
            Notice::Newer => self.label("notice-newer").into(),
            Notice::WasHidden => self.label("notice-was-hidden").into(),
        }
    }

    /// The label of a notice's button, if it has one.
    pub fn notice_button(self, notice: &Notice) -> Option<&'static str> {
        Some(match notice {
            Notice::Failed(failure) if failure.offers_download() => self.label("notice-download"),
            Notice::NotKept => self.label("notice-download"),
            Notice::Failed(Failure::EarlierState(_)) => self.label("saved-open-latest"),
            Notice::Replaced => self.label("notice-go-back-to-it"),
            Notice::NothingToUndo { has_previous_run: true } => self.label("notice-previous-run"),
            Notice::NoLesson => self.label("notice-all-lessons"),
            Notice::LeftLesson => self.label("lessons-back-to-the-lesson"),
            Notice::LessonOver => self.label("notice-another-lesson"),
            Notice::OtherFuture(_) => self.label("notice-go-there"),
            Notice::NotYet(_) => self.label("notice-keep-waiting"),
            Notice::Newer => self.label("notice-reload"),
            _ => return None,
        })
    }
}
