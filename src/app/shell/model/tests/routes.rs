//! URLs, the history and reloads.

use super::tab::{BrowserTab, PLACES, Random, run_link};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::{LessonLink, Route, Screen, Subject};
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::assignments::model::create::CreateMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, EXAMPLE};
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::what_if::model::form::ExperimentForm;
use crate::app::places::what_if::model::proposal::Proposal;
use crate::app::places::what_if::model::state::{Tab, WhatIfMsg};
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::shell::model::shortcuts::{Key, Shortcut};
use crate::app::shell::model::worker::work::run_task;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::raft::{Family, ProtocolSettings, Quorum, RuleChange, Variant};
use crate::scenario::Run;

const ESCAPE: AppMsg = AppMsg::Key(Key::Shortcut(Shortcut::Escape));

#[test]
fn every_route_survives_printing_and_parsing() {
    let link = run_link(1);
    for seed in 0..2_000 {
        let random = &mut Random::new(seed);
        let [name, title, foreign] = [(); 3].map(|()| random.text());
        let [chapter, variant, experiment, select] =
            [(); 4].map(|()| random.pick(&[true, false]).then(|| random.text()));
        let flag = random.pick(&[true, false]);
        let (subject, fragment) = random.pick(&[
            (Subject::Sandbox, ""),
            (Subject::Sandbox, &link),
            (Subject::Election, ""),
            (Subject::Election, &link),
            (Subject::Goal(name.clone()), &link),
            (Subject::Lesson(LessonLink { name: name.clone(), chapter, variant, hides_answers: flag }), ""),
            (Subject::Practice([("practice", &*name), ("seed", &title), ("key", "")].into_iter().collect()), ""),
            (Subject::Assignment { code: name.clone(), title, collects_results: flag }, ""),
            (Subject::NEW_ASSIGNMENT, ""),
        ]);
        let screen = random.pick(&[true, false]).then(|| random.pick(&Screen::ALL).0);
        let route = Route {
            subject,
            fragment: fragment.into(),
            screen,
            experiment: experiment.filter(|_| screen == Some(Screen::WhatIf)),
            rule_change: [("change", &name)].into_iter().filter(|_| screen == Some(Screen::WhatIf)).collect(),
            view: select.map(|text| ("select", text)).into_iter().collect(),
            other_parameters: [("embed", ""), (&foreign, &name), (&foreign, "again")]
                .into_iter()
                .take(random.pick(&[0, 1, 3]))
                .collect(),
        };
        let url = route.to_url("https://example.org/raft/");
        assert_eq!(Route::parse(&url), route, "{url}");
    }
}

#[test]
fn a_run_takes_precedence_over_practice_and_a_hosts_parameters_are_kept() {
    assert_eq!(Route::parse(&format!("?practice=vote#{}", run_link(1))).subject, Subject::Sandbox);
    let mut tab = BrowserTab::open("?title=Host&lesson=two-leaders&key=a+b%26c");
    tab.go(Place::Sandbox);
    assert_eq!(tab.url(), "?title=Host&key=a+b%26c");
}

#[test]
fn switching_the_language_keeps_the_other_parameters() {
    let mut tab = BrowserTab::open("?lesson=two-ask-at-once&chapter=2&variant=2&answers=off&other=a+b%26c");
    tab.send(AppMsg::Language("zh"));
    assert_eq!(tab.url(), "?other=a+b%26c&lang=zh&lesson=two-ask-at-once&chapter=2&variant=2&answers=off");
}

/// What the user sees, read without the route.
fn shown(tab: &BrowserTab) -> String {
    let page = tab.page();
    match (&tab.app.place_states().practice_page, page.screen(), page.lesson_player.course()) {
        (Some(practice), ..) => format!("{practice:?}"),
        (_, Some(screen), _) => format!("{screen:?}"),
        (.., course) => format!("{:?} {}", course.map(|it| (it.title(), it.place())), tab.moment()),
    }
}

#[test]
fn back_forward_and_a_reload_return_to_what_each_entry_showed() {
    let links = [
        "?lesson=two-leaders".into(),
        "?lesson=timing&chapter=2".into(),
        "?practice=vote&seed=4".into(),
        "?assignment".into(),
        "?election".into(),
        format!("#{}", run_link(2)),
        format!("?view=protocol#{}", run_link(3)),
        format!("?goal=no-majority#{}", run_link(2)),
    ];
    for seed in 0..40 {
        let (mut tab, random) = (BrowserTab::open(""), &mut Random::new(seed));
        let (mut seen, mut path) = (vec![shown(&tab)], Vec::new());
        for _ in 0..25 {
            let (index, kind) =
                (tab.index, random.pick(&["go", "go", "link", "escape", "back", "back", "jump", "reload"]));
            match kind {
                "go" => tab.go(random.pick(&PLACES)),
                "link" => tab.follow(&random.pick(&links)),
                "escape" => tab.send(ESCAPE),
                "back" => tab.go_to_entry(index.saturating_sub(1)),
                "jump" => tab.go_to_entry(random.pick(&Vec::from_iter(0..seen.len()))),
                _ => tab.reload(),
            }
            if tab.index > index && kind != "jump" {
                seen.splice(tab.index.., [shown(&tab)]);
            }
            path.push(format!("{kind} {} {}", tab.index, tab.url()));
            assert_eq!(shown(&tab), seen[tab.index], "seed {seed}: {path:#?}");
        }
    }
}

#[test]
fn a_closed_screen_leaves_no_history_entry_and_does_not_bring_back_an_old_link() {
    let mut tab = BrowserTab::sandbox();
    tab.crash(1);
    let (own, id) = (tab.moment(), tab.page().runs.id().unwrap().to_owned());
    tab.follow(&format!("#{}", run_link(2)));
    let start = tab.index;
    // The saved run takes the entry of the screen.
    for (close, added_entries) in [(ESCAPE, 0), (AppMsg::Lessons(ListMsg::SavedRuns(RunsMsg::OpenSaved(id))), 1)] {
        tab.send(Effect::Show(Overlay::Screen(Screen::Lessons)));
        assert_eq!(tab.index, start + 1);
        tab.send(close);
        assert_eq!(tab.index, start + added_entries);
    }
    assert_eq!((tab.moment(), tab.url()), (own, ""));
}

#[test]
fn a_screen_that_opens_while_the_page_goes_back_gets_its_entry() {
    let mut tab = BrowserTab::sandbox();
    tab.go(Place::Help);
    tab.app.update(ESCAPE, 0);
    tab.go(Place::WhatIf);
    assert_eq!(tab.url(), "?screen=what-if");
    tab.back();
    assert_eq!((tab.url(), tab.page().current_place()), ("", Place::Sandbox));
}

#[test]
fn back_returns_from_a_lesson_to_the_list_and_closes_the_state_editor_and_the_log() {
    let mut tab = BrowserTab::open(&format!("#{}", run_link(1)));
    let expect_back = |tab: &mut BrowserTab, screens: &[Option<Screen>]| {
        for &screen in screens {
            assert_eq!(tab.page().screen(), screen);
            tab.back();
        }
        assert_eq!((tab.page().screen(), tab.moment()), (None, run_link(1)));
    };
    tab.go(Place::Lessons);
    tab.follow("?lesson=two-leaders");
    expect_back(&mut tab, &[None, Some(Screen::Lessons)]);
    tab.send(Effect::Show(Overlay::STATE_EDITOR));
    expect_back(&mut tab, &[Some(Screen::StateEditor)]);
    tab.go(Place::Logs);
    tab.send(Effect::Runs(RunsMsg::OpenText(EXAMPLE.into())));
    tab.send(PageMsg::CheckLogs(CheckLogsMsg::Seek(3)));
    expect_back(&mut tab, &[Screen::LogReplay, Screen::LogReport, Screen::CheckLogs].map(Some));
}

#[test]
fn a_shared_run_returns_to_the_sandbox_after_a_lesson_and_survives_a_reload() {
    let mut tab = BrowserTab::open(&format!("#{}", run_link(2)));
    tab.follow("?lesson=two-leaders");
    tab.go(Place::Sandbox);
    assert_eq!(tab.moment(), run_link(2));
    tab.reload();
    assert_eq!(tab.moment(), run_link(2));
}

#[test]
fn an_explanation_survives_a_reload() {
    let mut tab = BrowserTab::open(&format!("#{}", run_link(1)));
    tab.send(PageMsg::Why(WhyMsg::Open));
    tab.reload();
    assert!(tab.page().explanation().is_some(), "{}", tab.url());
}

#[test]
fn an_experiment_continues_in_every_place_and_share_links_to_it() {
    for place in PLACES {
        let mut tab = BrowserTab::sandbox();
        for msg in [
            WhatIfMsg::Show(Tab::Experiment),
            WhatIfMsg::Edit(ExperimentForm { trials: "3".into(), ..ExperimentForm::default() }),
            WhatIfMsg::Run,
        ] {
            tab.send(PageMsg::WhatIf(msg));
        }
        tab.go(place);
        let task = tab.storage.worker_task.take();
        run_task(&serde_json::from_str(&task).unwrap(), &mut |report| {
            tab.send(PageMsg::WorkerReport(serde_json::to_string(&report).unwrap(), 0.0));
        })
        .unwrap();
        tab.go(Place::WhatIf);
        assert!(tab.page().what_if.results.is_some(), "{place:?}");
        assert_eq!(BrowserTab::open(&tab.shared()).storage.worker_task.take(), task);
    }
}

#[test]
fn share_on_the_lecturers_page_gives_the_students_link() {
    let mut tab = BrowserTab::open("?lang=en&assignment");
    tab.send(AppMsg::Assignment(AssignmentMsg::Create(CreateMsg::Submit)));
    assert!(tab.url().ends_with("&collect"));
    assert_eq!(tab.shared(), tab.url().replace("&collect", "").replace("lang=en&", ""));
}

#[test]
fn no_key_reaches_a_run_that_a_screen_covers() {
    let keys = [
        Key::Shortcut(Shortcut::Page(true)),
        Key::Shortcut(Shortcut::Digit(0)),
        Key::Playback(PlaybackMsg::PlayPause),
        Key::Playback(PlaybackMsg::Step { is_event: true }),
        Key::UndoOrRedo(Direction::Undo, false),
    ];
    for place in PLACES.into_iter().filter(|&place| place != Place::Sandbox) {
        let mut tab = BrowserTab::open("?lesson=two-leaders");
        tab.go(place);
        let state = |tab: &BrowserTab| (tab.app.route(), tab.moment(), tab.storage.items());
        let before = state(&tab);
        keys.into_iter().for_each(|key| tab.send(AppMsg::Key(key)));
        assert_eq!(state(&tab), before, "{place:?}");
    }
}

#[test]
fn practice_alone_stores_no_run() {
    let mut tab = BrowserTab::open("?practice=vote");
    assert!(tab.url().contains("&seed="));
    tab.reload();
    assert_eq!(tab.storage.items(), []);
}

#[test]
fn share_and_a_reload_keep_the_changed_rule_and_ask_for_its_verdict_again() {
    for family in Family::ALL {
        let rule =
            Proposal { change: (*ProtocolSettings::rules(family).last().unwrap()).into(), ..Proposal::default() };
        let variant = Proposal { change: Variant::LongestLogWins.into(), ..Proposal::default() };
        for proposal in [rule, variant, Proposal { change: RuleChange::Quorum, nodes: 7, quorum: Quorum::new(3, 2) }] {
            let mut tab = BrowserTab::open(&format!("#{}", Run::of(family).to_link()));
            tab.send(PageMsg::WhatIf(WhatIfMsg::Choose(proposal)));
            let unanswered = BrowserTab::open(&tab.shared());
            assert_eq!(
                (unanswered.page().what_if.proposal, unanswered.storage.worker_task.take()),
                (proposal, String::new())
            );

            tab.send(PageMsg::WhatIf(WhatIfMsg::FindCounterexample));
            let task = tab.storage.worker_task.take();
            assert!(task.contains(proposal.change.name()));
            let mut other = BrowserTab::sandbox();
            other.send(AppMsg::LinkPasted(tab.shared()));
            tab.reload();
            assert_eq!([other.storage.worker_task.take(), tab.storage.worker_task.take()], [task.as_str(); 2]);
        }
    }
}

#[test]
fn an_unknown_change_or_impossible_quorum_sizes_in_a_link_are_named() {
    for query in ["change=none", "change=quorum&quorum=3-4-1", "change=quorum&quorum=5-0"] {
        let tab = BrowserTab::open(&format!("?screen=what-if&{query}&verdict"));
        assert!(format!("{:?}", tab.page().notice).contains(&query.replace('&', ", ")), "{query}");
        assert_eq!((tab.page().what_if.proposal, tab.storage.worker_task.take()), (Proposal::default(), String::new()));
    }
}

#[test]
fn the_next_visit_continues_at_a_chapter_that_was_reached_by_a_link() {
    for url in ["?lesson=invent-raft&chapter=5", "?lesson=two-leaders&chapter=2"] {
        let mut following = BrowserTab::sandbox();
        following.follow(url);
        for tab in [BrowserTab::open(url), following] {
            assert_eq!(tab.beside("").app.route().to_url(""), url);
        }
    }
}

#[test]
fn the_students_link_pasted_into_the_creation_form_opens_its_results() {
    const STUDENTS: &str = "?title=Week+3&assignment=1-0202020202-482913-9EF4AFD4";
    let paste = |link: &str| {
        let mut tab = BrowserTab::open("?assignment");
        for msg in [CreateMsg::Link(link.into()), CreateMsg::Collect] {
            tab.send(AppMsg::Assignment(AssignmentMsg::Create(msg)));
        }
        (tab.url().to_owned(), tab.app.place_states().assignments.create_form.link_error.is_some())
    };
    assert_eq!(paste(&format!(" https://example.org/raft/{STUDENTS} ")), (format!("{STUDENTS}&collect"), false));
    for link in ["", "Week 3", "?assignment", "?lesson=who-leads", &STUDENTS[..STUDENTS.len() - 1]] {
        assert!(matches!(paste(link), (url, true) if !url.contains("collect")), "{link}");
    }
}
