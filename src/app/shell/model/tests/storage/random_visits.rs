//! Random visits with notes, imported logs and unreliable storage. Nothing of a run or a log appears in what another run
//! shares, and no run is lost unless the page has asked.

use crate::app::common::model::test_storage::Storage;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::check_logs::model::state::CheckLogsMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::shell::model::slide::Slide;
use crate::app::shell::model::tests::tab::{BrowserTab, Random};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::store;
use crate::raft::{Family, ReplicaId};
use crate::scenario::{Chapter, Run};
use crate::seeds::seeds;
use crate::session::{AuthorNote, Condition, SavedBranch, Session};
use crate::sim::Command;

/// Every name in the imported logs contains this word.
const PRIVATE_WORD: &str = "secret";

/// The only note that is ever typed for a cluster, or sent with it.
fn note_of(run: &Run) -> String {
    format!("Note for {:?} {}?", run.protocol.family(), run.seed)
}

fn run_in(url: &str) -> Option<Run> {
    Run::from_link(url.rsplit('#').next()?).ok()?
}

fn session(tab: &BrowserTab) -> &Session {
    tab.page().session().unwrap()
}

fn assert_shares_only_its_own(tab: &mut BrowserTab, case: &str) {
    tab.send(Effect::Show(Overlay::Share));
    let own_note = note_of(session(tab).base());
    let file = session(tab).with_author_note(session(tab).run());
    for run in [run_in(&tab.shared()).unwrap(), run_in(tab.address()).unwrap_or_else(|| file.clone()), file] {
        assert!(run.chapters.iter().all(|chapter| chapter.text == own_note), "{case}: {:?}", run.chapters);
        assert!(session(tab).author_note().is_none() || run.chapters.len() == 1, "{case}: the note is missing");
    }
    let picture_text = format!("{:?}", Slide::of(tab.page()).unwrap().text);
    assert!(!picture_text.replace(&own_note, "").contains("Note for"), "{case}: {picture_text}");
    let (run, slide) = (session(tab).run(), Slide::of(tab.page()).unwrap());
    let leaving =
        format!("{run:?} {picture_text} {:?} {:?} {} {:?}", slide.scene, slide.table, tab.address(), tab.storage.local);
    assert!(!leaving.contains(PRIVATE_WORD), "{case}: {leaving}");
    tab.send(Effect::Show(Overlay::None));
}

fn simulate_a_log(tab: &mut BrowserTab) {
    let line = |name, role| format!(r#"{{"node":"{PRIVATE_WORD}-{name}","role":"{role}","term":2}}"#);
    let log = [line("a", "follower"), line("b", "leader")].join("\n");
    tab.go(Place::Logs);
    for msg in [CheckLogsMsg::Paste(log), CheckLogsMsg::CheckPasted, CheckLogsMsg::Seek(2), CheckLogsMsg::TakeOver] {
        tab.send(PageMsg::CheckLogs(msg));
    }
    assert_eq!(session(tab).sim().replicas(), 2);
}

/// Whether `later` has every command and the note of `earlier`.
fn contains(later: &[SavedBranch], earlier: &[SavedBranch]) -> bool {
    earlier.iter().all(|old| {
        later.iter().any(|new| {
            note_of(&new.run) == note_of(&old.run)
                && new.run.commands.starts_with(&old.run.commands)
                && (old.author_note.is_none() || new.author_note == old.author_note)
        })
    })
}

fn assert_nothing_is_lost(tab: &BrowserTab, work: &[Vec<SavedBranch>], case: &str) {
    let read = |id: &str| store::load(id, &tab.storage).unwrap().0.branches().unwrap();
    let stored: Vec<_> = store::list(&tab.storage).iter().map(|saved| read(&saved.id)).collect();
    for branches in work.iter().filter(|branches| !stored.iter().any(|stored| contains(stored, branches))) {
        let is_in_memory = tab.page().runs.unsaved().any(|session| contains(&session.save_branches(), branches));
        assert!(is_in_memory && tab.app.has_unsaved_work(), "{case}: {}", note_of(&branches[0].run));
    }
}

fn crash_or_restart(tab: &mut BrowserTab, replica: ReplicaId) {
    let is_up = session(tab).sim().replica(replica).is_some();
    let command = if is_up {
        Command::Crash { replica, keep_unflushed: false }
    } else {
        Command::Restart { replica, is_wiped: false }
    };
    tab.send(Effect::perform([command]));
}

#[test]
fn no_run_leaks_into_another_or_vanishes_unasked() {
    for seed in seeds(300) {
        let random = &mut Random::new(seed);
        let failures = random.pick(&[0, 0, u8::MAX, 0b1100_0011]);
        let mut tab = BrowserTab::with(Storage { failures, ..Storage::default() }, "");
        tab.go(Place::Sandbox);
        let (mut work, mut presses) = (Vec::new(), Vec::new());
        for cluster_seed in 100..125 {
            let mut other_run = Run::newcomer().at_start(cluster_seed).into_new_sandbox();
            let press = random.pick(&[
                "move", "move", "note", "rewind", "new", "link", "log", "protocol", "return", "back", "reload",
            ]);
            presses.push(press);
            match press {
                "move" => crash_or_restart(&mut tab, ReplicaId(random.pick(&[0, 1]))),
                "note" => {
                    tab.send(Effect::SetNote(AuthorNote { text: note_of(session(&tab).base()), hiding_choice: None }));
                }
                "rewind" => tab.send(Effect::Playback(PlaybackMsg::GoToStep(0))),
                "new" => tab.send(Effect::Begin(Box::new(other_run))),
                "link" => {
                    other_run.chapters.push(Chapter { text: note_of(&other_run), ..Chapter::default() });
                    tab.follow(&format!("#{}", other_run.to_link()));
                }
                "log" => simulate_a_log(&mut tab),
                "protocol" => tab.send(PageMsg::SwitchProtocol(random.pick(&Family::ALL))),
                "return" => tab.send(Effect::Runs(RunsMsg::Back)),
                "back" if tab.index > 1 => {
                    tab.back();
                    if tab.page().screen().is_some() || tab.page().session().is_none() {
                        tab.go(Place::Sandbox);
                    }
                }
                // The user stays if the page asks.
                "reload" if !tab.app.has_unsaved_work() => tab.reload(),
                _ => {}
            }
            if matches!(press, "move" | "note") {
                work.push(session(&tab).save_branches());
            }
            let case = format!("seed {seed}, {presses:?}");
            assert_shares_only_its_own(&mut tab, &case);
            assert_nothing_is_lost(&tab, &work, &case);
        }
    }
}

#[test]
fn the_browser_returns_to_every_branch_of_a_run_that_could_not_be_saved() {
    let mut tab = BrowserTab::with(Storage { is_full: true, ..Storage::default() }, "");
    tab.go(Place::Sandbox);
    assert!(!tab.app.has_unsaved_work(), "an unused cluster is no work");
    crash_or_restart(&mut tab, ReplicaId(0));
    tab.send(Effect::Playback(PlaybackMsg::GoToStep(0)));
    crash_or_restart(&mut tab, ReplicaId(1));
    let branches = session(&tab).save_branches();
    assert_eq!(branches.len(), 2);
    tab.send(PageMsg::SwitchProtocol(Family::KAFKA));
    assert!(tab.app.has_unsaved_work());
    tab.back();
    assert_eq!(session(&tab).save_branches(), branches);
}

#[test]
fn a_note_survives_a_reload_without_quizzing_its_author() {
    let mut tab = BrowserTab::sandbox();
    let note = AuthorNote { text: "Who wins?".to_owned(), hiding_choice: None };
    tab.send(Effect::SetNote(note.clone()));
    tab.reload();
    assert_eq!(tab.page().sharing().unwrap().note, note);
    assert!(!tab.page().context().has_open_question());
    assert!(BrowserTab::open(tab.address()).page().context().has_open_question());
}

#[test]
fn a_link_to_the_start_leaves_out_why() {
    let mut tab = BrowserTab::sandbox();
    crash_or_restart(&mut tab, ReplicaId(0));
    tab.play(Effect::Playback(PlaybackMsg::Until(Condition::Leaders(1))));
    tab.send(PageMsg::Why(WhyMsg::Open));
    tab.send(Effect::Show(Overlay::Share));
    assert!(tab.shared().contains("why="), "{}", tab.shared());
    tab.send(PageMsg::SetField("target".to_owned(), "1".to_owned()));
    assert_eq!(session(&BrowserTab::open(&tab.shared())).position(), 0);
}
