//! Leaving a form and returning to it loses nothing.

use super::tab::{BrowserTab, PLACES, Random, run_link};
use crate::app::common::model::route::Screen;
use crate::app::common::view::message_filter::EventFilter;
use crate::app::common::view::refusals::refusal;
use crate::app::panels::new_cluster::model::form::NewClusterMsg;
use crate::app::panels::new_cluster::model::settings::{Draft, fields};
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::assignments::model::assignment::Assignment;
use crate::app::places::assignments::model::collect::CollectMsg;
use crate::app::places::assignments::model::create::CreateMsg;
use crate::app::places::assignments::model::solve::SolveMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, EXAMPLE};
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::practice::model::AnswerMsg;
use crate::app::places::practice::model::draft::Edit;
use crate::app::places::practice::model::state::PracticeMsg;
use crate::app::places::what_if::model::find_violation::{FindViolationMsg, SearchOptions};
use crate::app::places::what_if::model::form::ExperimentForm;
use crate::app::places::what_if::model::state::{Tab, WhatIfMsg};
use crate::app::shell::model::app::{App, AppMsg};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::effect::{Effect, NoteEdit};
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::practice::Field;
use crate::raft::Variant;
use crate::scenario::Run;
use crate::seeds::is_quick;
use crate::session::Session;
use crate::text::current_language;

/// The number that is typed into each form first. Later rounds count up from it.
const FIRST_TEXT: usize = 987_650;

/// How to open a form, the message that types a text into it, and the state from which it is drawn.
type Case = (Vec<AppMsg>, fn(String) -> AppMsg, fn(&App) -> String);

fn forms() -> Vec<Case> {
    let code = Assignment::new(&["1"; 5].map(String::from), &[], 7).unwrap().code();
    let (show, link) = (|overlay| AppMsg::from(Effect::Show(overlay)), |url: &str| AppMsg::FollowLink(url.into()));
    let student = link(&format!("?assignment={code}"));
    fn solve(msg: SolveMsg) -> AppMsg {
        AppMsg::Assignment(AssignmentMsg::Solve(msg))
    }
    let id = |text: String| solve(SolveMsg::EditId { typed: text.clone(), normalised: text });
    let mut all: Vec<Case> = vec![
        (
            vec![show(Overlay::NewCluster)],
            |text| {
                PageMsg::NewCluster(NewClusterMsg::Settings(Box::new(Draft::of_run(
                    &Run::newcomer().at_start(text.parse().unwrap()),
                ))))
                .into()
            },
            |app| format!("{:?}", app.page().panels.new_cluster.settings_draft),
        ),
        (
            vec![show(Overlay::NewCluster)],
            |title| {
                let mut run = Run::newcomer();
                run.title = title;
                PageMsg::NewCluster(NewClusterMsg::Choose(Some(Box::new(run)))).into()
            },
            |app| format!("{:?}", app.page().panels.new_cluster.chosen_run),
        ),
        (
            vec![show(Overlay::STATE_EDITOR)],
            |text| PageMsg::StateEditor(StateEditorMsg::Edit(EditorMsg::Paste(text))).into(),
            |app| format!("{:?}", app.page().editor),
        ),
        (
            vec![PageMsg::Walkthrough(AuthorMsg::Open).into()],
            |text| PageMsg::Walkthrough(AuthorMsg::Title(text)).into(),
            |app| app.page().author.draft.title.clone(),
        ),
        (
            vec![show(Overlay::Share)],
            |text| Effect::EditNote(NoteEdit::Text(text)).into(),
            |app| app.page().sharing().unwrap().note.fields.text,
        ),
        (
            vec![Effect::View(ViewMsg::ToggleProtocolView).into()],
            |search| Effect::View(ViewMsg::FilterHistory(EventFilter { search, ..EventFilter::default() })).into(),
            |app| app.page().view_state.history_filter.search.clone(),
        ),
        (
            vec![show(Overlay::Screen(Screen::Lessons))],
            |text| AppMsg::Lessons(ListMsg::Search(text)),
            |app| app.place_states().search_text.clone(),
        ),
        (
            vec![PageMsg::WhatIf(WhatIfMsg::Show(Tab::Experiment)).into()],
            |trials| PageMsg::WhatIf(WhatIfMsg::Edit(ExperimentForm { trials, ..ExperimentForm::default() })).into(),
            |app| format!("{:?}", (app.page().what_if.tab, &app.page().what_if.form)),
        ),
        (
            vec![PageMsg::WhatIf(WhatIfMsg::Show(Tab::Search)).into()],
            |text| {
                // This form has only lists, so the text's last digit selects a change.
                let index = text.parse::<usize>().unwrap() % 10;
                let rule_change = Some(Variant::ALL[index].into());
                let options = SearchOptions { rule_change, ..SearchOptions::default() };
                PageMsg::FindViolation(FindViolationMsg::SetOptions(options)).into()
            },
            |app| {
                let selected = app.page().violation_search.options.rule_change;
                let index = Variant::ALL.iter().position(|&variant| Some(variant.into()) == selected);
                format!("{:?}", (app.page().what_if.tab, index.map(|index| FIRST_TEXT + index)))
            },
        ),
        (
            vec![Effect::Runs(RunsMsg::OpenText(EXAMPLE.into())).into()],
            |text| PageMsg::CheckLogs(CheckLogsMsg::Find(text)).into(),
            |app| app.page().imported_logs.as_ref().unwrap().search_text.clone(),
        ),
        (
            vec![link("?practice=vote")],
            |text| {
                AppMsg::Practice(PracticeMsg::Answer(AnswerMsg::Edit(Edit::Choose(Field::Term, text.parse().unwrap()))))
            },
            |app| format!("{:?}", app.place_states().practice.attempt().unwrap().draft),
        ),
        (
            vec![link("?practice=vote&worksheet=2")],
            |text| AppMsg::Practice(PracticeMsg::Seed(text)),
            |app| app.place_states().practice.worksheet.as_ref().unwrap().seed_text.clone(),
        ),
        (
            vec![link("?assignment")],
            |text| AppMsg::Assignment(AssignmentMsg::Create(CreateMsg::Title(text))),
            |app| app.place_states().assignments.create_form.title.clone(),
        ),
        (vec![student.clone()], id, |app| {
            app.place_states().assignments.solve_pages.values().map(|page| page.typed_id.as_str()).collect()
        }),
        (
            vec![student, id("ada".into()), solve(SolveMsg::Start), solve(SolveMsg::Show(Some(2)))],
            |text| solve(SolveMsg::Answer(AnswerMsg::Edit(Edit::Choose(Field::Term, text.parse().unwrap())))),
            |app| {
                let solve_page = app.place_states().assignments.solve_pages.values().next().unwrap();
                format!("{:?}", solve_page.work.as_ref().unwrap().attempts[solve_page.problem_index.unwrap()].draft)
            },
        ),
        (
            vec![link(&format!("?assignment={code}&collect"))],
            |text| AppMsg::Assignment(AssignmentMsg::Collect(CollectMsg::Text(text))),
            |app| app.place_states().assignments.collect_pages.values().map(|page| page.text.as_str()).collect(),
        ),
    ];
    let details = Overlay::Details(Selected::Node(crate::raft::ReplicaId(0)));
    let panels = [Overlay::Network, Overlay::Disks, Overlay::Membership, Overlay::Share, details]
        .map(|overlay| vec![show(overlay)]);
    for open in
        panels.into_iter().chain([vec![PageMsg::Why(WhyMsg::Open).into()], vec![link("?lesson=timing"), show(details)]])
    {
        all.push((
            open,
            |text| PageMsg::SetField("field".into(), text).into(),
            |app| format!("{:?}", app.page().panels.fields),
        ));
    }
    all
}

#[test]
fn every_form_keeps_its_content_when_the_user_returns_by_the_header_or_by_back() {
    for (number, (open, type_text, read)) in forms().into_iter().enumerate() {
        for seed in 0..if is_quick() { 2 } else { 4 } {
            let (mut tab, random) = (BrowserTab::sandbox(), &mut Random::new(100 * number as u64 + seed));
            // The sandbox has a shared run or the user's own, and *Lessons* has a lesson to return to.
            tab.follow(&format!("#{}", run_link(1)));
            if seed % 2 == 1 {
                tab.crash(1);
            }
            open.iter().for_each(|msg| tab.send(msg.clone()));
            for round in 0..6 {
                let text = (FIRST_TEXT + round).to_string();
                tab.send(type_text(text.clone()));
                let state = |tab: &BrowserTab| {
                    (
                        tab.page().current_place(),
                        tab.page().view_state.overlay(),
                        tab.app.place_states().practice_page.clone(),
                        read(&tab.app),
                    )
                };
                let (before, index) = (state(&tab), tab.index);
                assert!(before.3.contains(&text), "form {number}");
                let mut path: Vec<_> =
                    (0..4).map(|_| random.pick(&PLACES)).filter(|&place| place != before.0).collect();
                path.push(Place::Help);
                path.truncate(random.pick(&[1, 2, 4]));
                path.iter().for_each(|&place| tab.go(place));
                if round % 2 == 0 {
                    tab.go(before.0);
                } else {
                    while tab.index > index {
                        tab.back();
                    }
                }
                assert_eq!(state(&tab), before, "form {number}, seed {seed}, round {round}: {path:?}");
            }
        }
    }
}

#[test]
fn closing_a_panel_resets_its_fields() {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::Show(Overlay::Network));
    tab.send(PageMsg::SetField("field".into(), "1".into()));
    tab.send(Effect::Show(Overlay::None));
    assert_eq!(tab.page().panels.fields.get("field"), None);
}

#[test]
fn back_returns_from_every_kind_of_result_to_the_search() {
    use crate::app::places::lessons::model::search::Target;
    let buttons = [Target::Term(1), Target::Panel(Overlay::Disks), Target::WhatIf(Tab::Search)]
        .map(|target| AppMsg::Lessons(ListMsg::Show(target)));
    let links = ["?lesson=timing".into(), "?practice=vote".into(), format!("#{}", run_link(1))].map(AppMsg::FollowLink);
    let mut tab = BrowserTab::open("");
    tab.go(Place::Lessons);
    tab.send(AppMsg::Lessons(ListMsg::Search("vote".into())));
    for result in buttons.into_iter().chain(links) {
        tab.send(result);
        tab.back();
        assert_eq!((tab.page().screen(), tab.app.place_states().search_text.as_str()), (Some(Screen::Lessons), "vote"));
    }
}

#[test]
fn the_preview_follows_the_last_valid_size_in_all_settings() {
    let mut tab = BrowserTab::open(&format!("#{}", run_link(1)));
    tab.send(Effect::Show(Overlay::NewCluster));
    let mut draft = Draft::of_run(tab.page().panels.new_cluster.chosen_run.as_ref().unwrap());
    let size_index = fields(draft.family).position(|field| field.path == "replicas").unwrap();
    for (text, node_count) in [("7", 7), ("70", 7), ("", 7), ("2", 2)] {
        draft.texts[size_index] = text.to_owned();
        tab.send(PageMsg::NewCluster(NewClusterMsg::Settings(Box::new(draft.clone()))));
        assert_eq!(tab.page().scene.as_ref().unwrap().nodes.len(), node_count, "{text}");
    }
}

/// Types a seed into *All settings*, and presses *Start*.
fn start_with_seed(tab: &mut BrowserTab, seed: &str) {
    tab.send(Effect::Show(Overlay::NewCluster));
    let mut draft = Draft::of_run(tab.page().panels.new_cluster.chosen_run.as_ref().unwrap());
    draft.texts[fields(draft.family).position(|field| field.path == "seed").unwrap()] = seed.to_owned();
    tab.send(PageMsg::NewCluster(NewClusterMsg::Settings(Box::new(draft))));
    tab.send(PageMsg::NewCluster(NewClusterMsg::Start));
}

#[test]
fn a_seed_of_64_bits_is_shared_digit_for_digit() {
    for seed in ["0", "9007199254740993", "18446744073709551615"] {
        let mut tab = BrowserTab::open(&format!("#{}", run_link(1)));
        start_with_seed(&mut tab, seed);
        assert_eq!(tab.page().session().unwrap().position(), 0);
        let shared_run = Run::from_link(&tab.moment()).unwrap().unwrap();
        assert_eq!(shared_run.seed.to_string(), seed);

        let [shared, expected] = [shared_run, Run::newcomer().at_start(seed.parse().unwrap())].map(|run| {
            let mut session = Session::from_run(run).unwrap();
            session.seek(12);
            session.digests().run
        });
        assert_eq!(shared, expected, "{seed}");
    }
}

#[test]
fn an_invalid_seed_is_refused_with_a_reason_and_changes_nothing() {
    for seed in ["18446744073709551616", "-1", "1e3", "0x10", "1 000", "", "007"] {
        let mut tab = BrowserTab::sandbox();
        let moment = tab.moment();
        start_with_seed(&mut tab, seed);
        let draft = tab.page().panels.new_cluster.settings_draft.as_ref().expect(seed);
        assert!(
            current_language().phrases().invalid_input(draft.error.as_ref().expect(seed)).contains("integer"),
            "{seed}"
        );
        assert_eq!(tab.moment(), moment, "{seed}");
    }
}

#[test]
fn a_wrong_number_of_nodes_starts_no_cluster_until_it_is_corrected() {
    const RANGE: &str = "Enter a number from 1 to 25.";
    for (text, reason) in [("26", RANGE), ("0", RANGE), ("300", RANGE), ("abc", "“abc” is not"), ("", "“” is not")]
    {
        let mut tab = BrowserTab::sandbox();
        let moment = tab.moment();
        tab.send(Effect::Show(Overlay::NewCluster));
        for press in [NewClusterMsg::Start, NewClusterMsg::OpenSettings] {
            tab.send(PageMsg::NewCluster(NewClusterMsg::NodeCount(text.into())));
            tab.send(PageMsg::NewCluster(press));
            let error = tab.page().panels.new_cluster.node_count_error.as_ref().expect(text);
            assert!(refusal(error).starts_with(reason), "{text}: {error}");
            assert_eq!(tab.moment(), moment, "{text}");
        }
        tab.send(PageMsg::NewCluster(NewClusterMsg::NodeCount(" ９".into())));
        tab.send(PageMsg::NewCluster(NewClusterMsg::Start));
        assert_eq!(tab.page().session().unwrap().base().replicas, 9);
    }
}

#[test]
fn a_wrong_setting_is_refused_in_the_unit_of_its_field() {
    for (path, text, reason) in [
        ("links.latency_max_us", "700000", "Enter a number from 0.1 to 600000 ms."),
        ("links.latency_max_us", "0", "Enter a number from 0.1 to 600000 ms."),
        ("links.latency_min_us", "500", "Enter a number from 0 to 120 ms."),
        ("links.loss_ppm", "101", "Enter a number from 0 to 100 %."),
        ("protocol.classic.heartbeat_ms", "0", "Enter a number from 1 to 3600000 ms."),
        ("replicas", "300", "Enter a number from 1 to 25."),
    ] {
        let run = Run::newcomer();
        let mut draft = Draft::of_run(&run);
        draft.texts[fields(draft.family).position(|field| field.path == path).unwrap()] = text.to_owned();
        let error = draft.apply(&run).unwrap_err();
        assert_eq!((error.path.as_str(), refusal(&error).as_str()), (path, reason));
    }
}
