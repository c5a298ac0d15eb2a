mod address;
mod attempts;
mod beats;
mod bottom_bar;
mod by_hand;
mod by_hand_model;
mod callouts;
mod clients;
mod corrections;
mod course;
mod elections;
mod examples;
mod executor;
mod extensions;
mod failed_downloads;
mod faulty_runs;
mod figures;
mod first_practice;
mod forms;
mod imported_logs;
mod inspector;
mod kraft_reasons;
mod lecture_editor;
mod lectures;
pub mod lessons;
mod links;
mod live_questions;
mod named_messages;
mod own_addresses;
mod page;
mod path;
mod practice;
mod protocol_view;
mod questions;
mod releases;
mod reloads;
mod replaced_runs;
mod rhythm;
mod routes;
mod sandbox;
mod searches;
mod shared_screens;
mod skips;
mod storage;
mod story;
mod story_attacks;
mod tab;
mod toolbar;
mod tour;
mod verdicts;
mod viewpoint;
mod views;
mod visit;
mod walk;
mod why;

use super::message::PageMsg;
use crate::app::common::model::test_storage::Storage;
use crate::app::panels::documents::model::history::Direction;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, EXAMPLE};
use crate::app::places::what_if::model::form::ExperimentForm;
use crate::app::places::what_if::model::state::{Tab, WhatIfMsg, WorkerActivity};
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::raft::ReplicaId;
use crate::sim::Command;
use crate::text::Notice;

pub(crate) use visit::Visit;

impl Visit {
    fn start_experiment(&mut self) {
        self.send(PageMsg::WhatIf(WhatIfMsg::Show(Tab::Experiment)));
        self.send(PageMsg::WhatIf(WhatIfMsg::Edit(ExperimentForm {
            trials: "3".to_owned(),
            ..ExperimentForm::default()
        })));
        self.send(PageMsg::WhatIf(WhatIfMsg::Run));
    }
}

#[test]
fn no_message_changes_the_run_behind_an_imported_log() {
    let mut visit = Visit::new("");
    visit.send(Effect::perform([Command::Pause { replica: ReplicaId(0) }]));
    let before = visit.page.session().unwrap().digests();
    visit.send(Effect::Runs(RunsMsg::OpenText(EXAMPLE.to_owned())));
    assert!(visit.page.imported_logs.is_some());
    for msg in [
        PageMsg::WhatIf(WhatIfMsg::StartUnchanged),
        Effect::Show(Overlay::STATE_EDITOR).into(),
        PageMsg::UndoOrRedo(Direction::Undo, false),
        Effect::ShowDisk(None).into(),
    ] {
        assert_eq!(visit.send(msg.clone()), Redraw::Nothing, "{msg:?}");
    }
    visit.send(PageMsg::CheckLogs(CheckLogsMsg::Close));
    assert_eq!((visit.page.session().unwrap().digests(), visit.page.view_state.overlay()), (before, Overlay::None));
}

#[test]
fn a_document_that_is_not_valid_text_is_refused() {
    let scenario = "{\"format\":1,\"protocol\":{\"classic\":{}},\"title\":\"\u{fffd}bung\"}";
    for file in [scenario.to_owned(), scenario.replace(',', ",\n"), format!("Try this:\n{scenario}")] {
        let mut visit = Visit::new("");
        let generation = visit.page.runs.generation();
        visit.send(PageMsg::CheckLogs(CheckLogsMsg::OpenUndecodable(file)));
        assert_eq!(visit.page.notice, Some(Notice::Failed(crate::text::Failure::NotUtf8)));
        assert_eq!(visit.page.runs.generation(), generation);
    }
}

#[test]
fn a_log_that_is_not_valid_text_opens_with_a_note() {
    let mut visit = Visit::new("");
    let log = "{\"node\":\"a\",\"role\":\"leader\",\"term\":1}\nELEI\u{fffd}\u{fffd}O";
    visit.send(PageMsg::CheckLogs(CheckLogsMsg::OpenUndecodable(log.to_owned())));
    assert!(visit.page.imported_logs.unwrap().summary().contains("One line has unreadable characters"));
}

#[test]
fn an_experiment_goes_to_the_worker_and_comes_back() {
    let mut visit = Visit::new("");
    visit.start_experiment();
    visit.run_worker();
    let what_if = &visit.page.what_if;
    assert_eq!(what_if.activity, WorkerActivity::Idle);
    assert_eq!(what_if.results.as_ref().unwrap().1.trials().len(), 3 * ExperimentForm::default().rows.len());
}

#[test]
fn a_crash_of_the_worker_is_shown_by_the_feature_that_started_it() {
    let mut visit = Visit::new("");
    visit.start_experiment();
    visit.send(PageMsg::WorkerReport(String::new(), 0.0));
    assert!(visit.page.what_if.error.is_some());
    assert_eq!(visit.page.violation_search.progress, Default::default());
}

#[test]
fn a_host_gets_its_answer_through_the_environment() {
    let mut visit = Visit::new("");
    visit.send(PageMsg::HostRequest(r#"[7, "\"step\""]"#.to_owned()));
    let [answer] = &visit.browser.host_answers[..] else { panic!("{:?}", visit.browser.host_answers) };
    let answer: serde_json::Value = serde_json::from_str(answer).unwrap();
    assert_eq!((&answer[0], &answer[1]["position"]), (&7.into(), &"1".into()));
}
