//! Every kind of message, and whether the walk sends it. A new kind does not compile until it is listed here, and the
//! full tier fails if no walk sends one that is listed as sent.

use crate::app::panels::why::model::WhyMsg;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::{Effect, ElectionMsg, NoteEdit};
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::saved_runs::model::current::RunsMsg;

macro_rules! page {
    ($msg:pat) => {
        AppMsg::Page($msg)
    };
}

macro_rules! effect {
    ($effect:pat) => {
        AppMsg::Page(PageMsg::Effect($effect))
    };
}

macro_rules! kinds {
    (sent: [$($sent:pat,)*], not_sent: [$($not_sent:pat => $reason:literal,)*],) => {
        pub const SENT: &[&str] = &[$(stringify!($sent)),*];

        pub fn kind_of(msg: &AppMsg) -> &'static str {
            match msg {
                $($sent => stringify!($sent),)*
                $($not_sent => $reason,)*
            }
        }
    };
}

kinds! {
    sent: [
        AppMsg::Key(_),
        AppMsg::Go(_),
        AppMsg::FollowLink(_),
        AppMsg::LinkPasted(_),
        AppMsg::Lessons(_),
        AppMsg::Practice(_),
        AppMsg::Assignment(_),
        page!(PageMsg::Navigate(_)),
        page!(PageMsg::SetField(..)),
        page!(PageMsg::Disk(..)),
        page!(PageMsg::BulkAction(_)),
        page!(PageMsg::PlayOutcome(_)),
        page!(PageMsg::Why(WhyMsg::Open)),
        page!(PageMsg::Why(WhyMsg::Ask(_) | WhyMsg::AskNextLeader | WhyMsg::ShowAll(_) | WhyMsg::Replay(_) | WhyMsg::Continue)),
        page!(PageMsg::NewCluster(_)),
        page!(PageMsg::SwitchProtocol(_)),
        page!(PageMsg::StateEditor(_)),
        page!(PageMsg::Walkthrough(_)),
        page!(PageMsg::Document(_)),
        page!(PageMsg::WhatIf(WhatIfMsg::Show(_) | WhatIfMsg::Choose(_) | WhatIfMsg::FindCounterexample)),
        page!(PageMsg::WhatIf(WhatIfMsg::Start { .. })),
        page!(PageMsg::WhatIf(WhatIfMsg::Edit(_) | WhatIfMsg::Run | WhatIfMsg::Cancel | WhatIfMsg::OpenTrial { .. })),
        page!(PageMsg::FindViolation(_)),
        page!(PageMsg::CheckLogs(_)),
        page!(PageMsg::SetPreference(_)),
        effect!(Effect::Playback(PlaybackMsg::PlayPause | PlaybackMsg::Pace(_))),
        effect!(Effect::Playback(PlaybackMsg::Step { .. } | PlaybackMsg::Task)),
        effect!(Effect::Playback(PlaybackMsg::Back { .. } | PlaybackMsg::GoTo(_) | PlaybackMsg::GoToStep(_))),
        effect!(Effect::Playback(PlaybackMsg::Until(_) | PlaybackMsg::KeepWaiting)),
        effect!(Effect::RunNextTask(_) | Effect::RunToFirstElection(_)),
        effect!(Effect::ShowTasks(_)),
        effect!(Effect::Runs(RunsMsg::OpenText(_))),
        effect!(Effect::Runs(RunsMsg::Back)),
        effect!(Effect::OpenExample(_)),
        effect!(Effect::ToggleOption(_)),
        effect!(Effect::ReturnToOriginal),
        effect!(Effect::TryWithoutRule(_) | Effect::ShowCounterexample(_)),
        effect!(Effect::GoToChapter(_) | Effect::GoToWalkthroughStep(_) | Effect::StartFollowUp),
        effect!(Effect::Election(ElectionMsg::StartAgain)),
        effect!(Effect::Election(ElectionMsg::Enter)),
        effect!(Effect::Election(ElectionMsg::OpenInSandbox)),
        effect!(Effect::Election(ElectionMsg::Begin(_))),
        effect!(Effect::SkipBeats | Effect::PlayBeats),
        effect!(Effect::AskLive),
        effect!(Effect::ShowLiveCode(_)),
        effect!(Effect::BackToQuestion | Effect::WatchFromStart),
        effect!(Effect::Act(_) | Effect::Bid(..)),
        effect!(Effect::Toolbar(ToolbarMsg::Use(_) | ToolbarMsg::Pick(_) | ToolbarMsg::Dismiss | ToolbarMsg::Messages)),
        effect!(Effect::Toolbar(ToolbarMsg::Split)),
        effect!(Effect::Toolbar(ToolbarMsg::Heal)),
        effect!(Effect::Toolbar(ToolbarMsg::AddNode)),
        effect!(Effect::Toolbar(ToolbarMsg::AddSpareNode)),
        effect!(Effect::Toolbar(ToolbarMsg::DeliverAll | ToolbarMsg::DropAll)),
        effect!(Effect::Toolbar(ToolbarMsg::SplitVote | ToolbarMsg::TwoCandidates | ToolbarMsg::Tie)),
        effect!(Effect::Perform(_)),
        effect!(Effect::Schedule(_) | Effect::Unschedule(_)),
        effect!(Effect::Branches(BranchMsg::Undo)),
        effect!(Effect::Branches(BranchMsg::Redo)),
        effect!(Effect::Branches(BranchMsg::Switch(_))),
        effect!(Effect::Branches(BranchMsg::Name(..))),
        effect!(Effect::Branches(BranchMsg::Remove(_))),
        effect!(Effect::Branches(BranchMsg::Compare(_))),
        effect!(Effect::Rename(_)),
        effect!(Effect::EditNote(NoteEdit::Text(_) | NoteEdit::HidesAnswer(_))),
        effect!(Effect::EditNote(NoteEdit::Answer(_))),
        effect!(Effect::EditNote(NoteEdit::Ending(_))),
        effect!(Effect::MoveNote | Effect::GoToNote),
        effect!(Effect::Lesson(_) | Effect::Challenge(_) | Effect::EndWalkthrough),
        effect!(Effect::View(_)),
        effect!(Effect::Show(_) | Effect::Toggle(_) | Effect::ShowDisk(_)),
        effect!(Effect::Protocol(_) | Effect::Maximise(_)),
        effect!(Effect::Inspect(_)),
        effect!(Effect::SetViewpoint(_)),
    ],
    not_sent: [
        AppMsg::HistoryMoved(_) | AppMsg::Blurred | AppMsg::LessonsLoaded(_) => "the browser tab sends it",
        page!(PageMsg::Tick(_) | PageMsg::WorkerReport(..) | PageMsg::TabHidden(_) | PageMsg::Unload) => "the visitor sends it",
        page!(PageMsg::UndoOrRedo(..)) | effect!(Effect::ToggleProse | Effect::CloseLiveQuestion) => "a key leads to it",
        page!(PageMsg::BeginLesson(..) | PageMsg::StartGoal(_) | PageMsg::WhatIf(WhatIfMsg::OpenDesign { .. })) => "only a link leads to it",
        effect!(Effect::Runs(RunsMsg::Address(_) | RunsMsg::OpenUnsaved(_))) => "a link or the history leads to it",
        effect!(Effect::Election(ElectionMsg::GoBack) | Effect::Toolbar(ToolbarMsg::FireTimer(_))) => "the election gives other presses this meaning",
        page!(PageMsg::ShowSearchTarget(_)) => "the list of lessons leads to it",
        effect!(Effect::Runs(RunsMsg::OpenSaved(_) | RunsMsg::DeleteSaved(_))) => "the list of lessons leads to it",
        effect!(Effect::Begin(_) | Effect::PlayBranch { .. } | Effect::Notify(_)) => "a feature returns it",
        effect!(Effect::ShowWalkthroughStep(_) | Effect::PlayWalkthrough(_)) => "the walkthrough editor returns it",
        page!(PageMsg::IncludedChapter(_)) => "`storage::walkthrough_edits` sends it at random",
        page!(PageMsg::WhatIf(WhatIfMsg::StartUnchanged)) => "it differs from `Start` only in the rules",
        page!(PageMsg::WhatIf(WhatIfMsg::Guess(_) | WhatIfMsg::ShowAllFields(_) | WhatIfMsg::Measure(_))) => "it only sets a field",
        effect!(Effect::ShowPane(_) | Effect::SuggestPane(_) | Effect::InspectAt(..)) => "it combines presses that are sent",
        effect!(Effect::Playback(PlaybackMsg::PlayTo(_) | PlaybackMsg::Last(_) | PlaybackMsg::UntilRule(_))) => "it is another way to a position",
        effect!(Effect::Runs(RunsMsg::ConfirmReplay(_))) => "no run of a walk is long enough to ask",
        page!(PageMsg::ContinueAsStudent(_)) => "the walk's homework has no challenge",
        AppMsg::RetryLessons | AppMsg::SkipLessons => "the walk is never offline",
        AppMsg::Language(_) => "the component around the model switches the language",
        page!(PageMsg::StartRecording(..) | PageMsg::StopRecording | PageMsg::RecordingFinished | PageMsg::Exported) => "the browser's encoder sends it",
        page!(PageMsg::HostRequest(_)) => "only an embedding page sends it",
    ],
}
