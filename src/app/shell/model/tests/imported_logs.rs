//! What is kept of imported logs: the user's patterns, but no text of the logs themselves.

use super::visit::Visit;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, EXAMPLE};
use crate::app::shell::model::message::PageMsg;
use crate::scenario::Run;

const FREE_TEXT: &str = "S4 votes for S1 at T1\nS4 votes for S2 at T1";
const PATTERN: &str = "S{node} votes for S{to} at T{term} => grants";

impl Visit {
    fn check_logs(&mut self, msg: CheckLogsMsg) {
        self.send(PageMsg::CheckLogs(msg));
    }

    fn log_headline(&self) -> Option<String> {
        self.page.imported_logs.as_ref().unwrap().headline()
    }

    fn stored_text(&self) -> String {
        format!("{:?} {:?}", self.browser.local, self.browser.session)
    }
}

#[test]
fn the_names_in_a_log_stay_beside_its_simulation() {
    let mut visit = Visit::new("");
    let line = |name, role| format!(r#"{{"node":"secret-{name}","role":"{role}","term":2,"group":"secret"}}"#);
    visit.check_logs(CheckLogsMsg::Paste([line("a", "follower"), line("b", "leader")].join("\n")));
    visit.check_logs(CheckLogsMsg::CheckPasted);
    visit.check_logs(CheckLogsMsg::Seek(2));
    visit.check_logs(CheckLogsMsg::TakeOver);
    visit.toggle(0);
    assert!(visit.page.remarks_on_simulated_log()[0].text().ends_with("1 = secret-a, 2 = secret-b."));

    // Links, files, pictures, embeds and walkthroughs are all made from the run.
    let run = visit.session().run();
    assert_eq!(Run::from_link(&run.to_link()).unwrap().unwrap().replicas, 2);
    visit.send(PageMsg::Unload);
    let leaving = format!("{run:?} {:?} {:?} {}", visit.page.scene, visit.page.runs.route, visit.stored_text());
    assert!(!leaving.contains("secret"), "{leaving}");

    visit.start_run("Another run");
    assert_eq!(visit.page.remarks_on_simulated_log(), []);
}

#[test]
fn patterns_read_the_next_log_in_any_tab() {
    let mut visit = Visit::new("");
    visit.paste(FREE_TEXT);
    assert_eq!(visit.log_headline(), None);
    visit.check_logs(CheckLogsMsg::Patterns(PATTERN.into()));
    let mut other_tab = Visit::with(&visit.browser.local);
    for tab in [&mut visit, &mut other_tab] {
        tab.paste(&FREE_TEXT.replace("S4", "S5"));
        assert_eq!(tab.log_headline().unwrap(), "1 violation");
        assert!(!tab.stored_text().contains("S5"));
    }
}

#[test]
fn earlier_patterns_do_not_change_a_log_in_a_known_format_until_they_are_applied() {
    let mut visit = Visit::new("");
    visit.paste(FREE_TEXT);
    visit.check_logs(CheckLogsMsg::Patterns("{unfinished}".into()));
    visit.paste(EXAMPLE);
    let logs = visit.page.imported_logs.as_ref().unwrap();
    assert_eq!((logs.patterns.as_str(), logs.are_patterns_unused), ("{unfinished}", true));
    assert_eq!(visit.log_headline().unwrap(), "1 violation");
}

#[test]
fn patterns_that_cannot_be_stored_stay_in_the_tab() {
    let mut visit = Visit::new("");
    visit.browser.is_full = true;
    visit.paste(FREE_TEXT);
    visit.check_logs(CheckLogsMsg::Patterns(PATTERN.into()));
    visit.paste(FREE_TEXT);
    assert_eq!(visit.log_headline().unwrap(), "1 violation");
}

#[test]
fn pasted_lines_that_are_refused_stay_in_their_field() {
    let mut visit = Visit::new("");
    let mixed = include_str!("../../../../../tests/trace/data/cases/leader-and-follower-pasted.log");
    visit.check_logs(CheckLogsMsg::Paste(mixed.into()));
    visit.check_logs(CheckLogsMsg::CheckPasted);
    assert!(visit.page.notice_text().unwrap().0.contains("line 2 does not say which one wrote it"));
    assert!(visit.page.imported_logs.is_none() && visit.page.log_input.pasted_lines == mixed);
}
