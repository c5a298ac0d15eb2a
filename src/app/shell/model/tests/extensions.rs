//! The page keeps and describes the extensions of a run.

use crate::app::common::model::test_storage::Origin;
use crate::app::common::view::message_filter::EventFilter;
use crate::app::panels::events::view::history::events;
use crate::app::panels::executor::view::other_mode::Mirror;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::tests::Visit;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::saved_runs::model::store;
use crate::lesson::walkthrough::Step;
use crate::raft::Family;
use crate::report::export;
use crate::report::narration::last_event::describe_last_event;
use crate::report::narration::summary::narration;
use crate::report::needs::action_explanations;
use crate::report::wording;
use crate::scenario::Run;
use crate::session::Session;
use crate::setup::{Table, evaluate};
use crate::slow_disks::with_every_disk_action;
use crate::unsynced::{commit, crash, elected, lost_write, set_interval, wait};

fn branches(session: &Session) -> Vec<Run> {
    session.branches().iter().map(|it| session.beside(it.id).as_ref().unwrap_or(session).run()).collect()
}

#[test]
fn a_saved_run_keeps_its_extensions_in_every_branch() {
    for family in Family::ALL {
        let mut tab = Visit::at(&Origin::default(), &lost_write(family).run().to_link());
        let session = tab.page.runs.session_mut().unwrap();
        session.seek(20);
        session.act(set_interval(2, 77)).unwrap();
        tab.send(Effect::Branches(BranchMsg::Name(1, "short".into())));
        let expected = branches(tab.session());
        assert_eq!((expected.len(), expected[1].commands.last().unwrap().command), (2, set_interval(2, 77)));
        tab.reload();
        assert_eq!(branches(tab.session()), expected);

        let backup = store::export(&tab.saved()[0].id, &tab.browser).unwrap();
        assert!(backup.contains("set_sync_interval"), "the branch began with that action");
        let mut other = Visit::with(&Origin::default());
        other.paste(&backup);
        other.settle();
        assert_eq!(branches(other.session()), expected);
        other.paste(&expected[0].to_json());
        assert_eq!(other.session().run(), expected[0]);
    }
}

#[test]
fn the_other_protocol_a_state_table_and_a_walkthrough_keep_the_setting() {
    for family in Family::ALL {
        let session = lost_write(family);
        assert_eq!(Step::at(&session).open().unwrap().digests(), session.digests());
        let table = Table::at_moment(&elected(family, 5_000));
        assert_eq!(evaluate(&table).run.unwrap().extensions.disk.sync_interval_us, 5_000);
        let mut tab = Visit::at(&Origin::default(), &session.run().to_link());
        tab.send(PageMsg::SwitchProtocol(family.other()));
        let base = tab.session().base();
        assert_eq!((base.protocol.family(), &base.extensions), (family.other(), &session.base().extensions));
    }
}

#[test]
fn an_action_and_a_note_are_described_wherever_steps_are() {
    for (family, entries) in [(Family::Classic, "2 entries"), (Family::KRaft, "2 records")] {
        let mut session = elected(family, 0);
        let time = wording::language().time(session.playhead_us());
        session.act(set_interval(1, 60_000_000)).unwrap();
        let action = session.position();
        commit(&mut session, 2);
        session.act(crash(1)).unwrap();
        let note = session.position();
        wait(&mut session, 500_000);
        for (step, expected) in [
            (action, "Node 2 now acknowledges writes at once, and syncs its disk only every 60.000 s.".to_owned()),
            (note, format!("Node 2 loses what it wrote after its last sync at {time}, including {entries}.")),
        ] {
            session.seek(step);
            let listed = events(&session, &EventFilter { kind: 6, ..EventFilter::default() }, 1, 0).remove(0).text;
            let exported = export::lines(&session, step, step).remove(0).text;
            let shown =
                [narration(&session, true).full, describe_last_event(&session)].map(|it| wording::plain(&session, &it));
            for text in shown.into_iter().chain([listed, exported]) {
                assert!(text.ends_with(&expected), "{text}");
            }
        }
        assert!(export::mermaid(&session, action, action).contains("Note over n2: Node 2 now acknowledges"));
        assert!(
            action_explanations(&session).iter().any(|need| need.description.starts_with("Node 2 now acknowledges"))
        );
    }
}

#[test]
fn the_protocol_view_follows_a_run_with_extensions_in_both_executor_modes() {
    for family in Family::ALL {
        let mut session = lost_write(family);
        let mut tab = Visit::at(&Origin::default(), &session.run().to_link());
        tab.send(Effect::View(ViewMsg::ToggleProtocolView));
        let mut mirror = Mirror::new(&session);
        for step in 0..=session.position() {
            session.seek(step);
            let (_, has_diverged) = mirror.catch_up(&session).unwrap();
            assert!(!has_diverged, "{family:?}, step {step}");
            tab.page.runs.session_mut().unwrap().seek(step);
            assert!(tab.all_panels().sequence.is_some());
        }
    }
}

#[test]
fn every_event_of_a_run_with_slow_disks_is_listed_and_described() {
    for family in Family::ALL {
        let mut session = with_every_disk_action(family);
        let mut tab = Visit::at(&Origin::default(), &session.run().to_link());
        tab.send(Effect::View(ViewMsg::ToggleProtocolView));
        let (mut mirror, mut ends) = (Mirror::new(&session), 0);
        for step in 1..=session.position() {
            session.seek(step);
            assert!(!describe_last_event(&session).is_empty(), "{family:?}, step {step}");
            for item in crate::report::pending::pending(&session, 50).0 {
                assert!(!item.text.is_empty(), "{family:?}, step {step}: {item:?}");
                ends += u32::from(item.text.contains("end of syncing its disk"));
            }
            assert!(mirror.catch_up(&session).is_some());
            tab.page.runs.session_mut().unwrap().seek(step);
            assert!(tab.all_panels().sequence.is_some());
        }
        assert!(ends > 0);
    }
}
