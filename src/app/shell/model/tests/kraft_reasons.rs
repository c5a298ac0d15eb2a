//! KRaft's explanations give no reason that the run contradicts.

use super::faulty_runs::settled_run;
use super::tab::BrowserTab;
use crate::app::panels::why::model::WhyMsg;
use crate::app::shell::model::message::PageMsg;
use crate::raft::{Family, RoleKind};
use crate::report::why::remarks::general_reason;
use crate::report::wording;
use crate::scenario::Run;
use crate::seeds::seeds;
use crate::session::Session;
use crate::sim::Command;

fn sentence_at(link: &str) -> String {
    let session = Session::from_run(Run::from_link(link).unwrap().unwrap()).unwrap();
    wording::describe(&session, session.last_step(), false).plain(&[])
}

fn reason_at(link: &str) -> String {
    let mut tab = BrowserTab::open(&format!("#{link}"));
    tab.send(PageMsg::Why(WhyMsg::Open));
    let chain = &tab.page().explanation().unwrap().investigation.chain;
    general_reason(&tab.page().explanation().unwrap().inquiry, chain).unwrap_or_default()
}

#[test]
fn a_skipped_announcement_does_not_claim_that_a_crashed_voter_has_fetched() {
    let text = sentence_at("1.AAEEAAIA3AsJAQADBwIFAgAlAgCF94sBAgMBAAABAAMAAAAAArvVCD4AhYmAAwGDtp7nCAjyvj4A");
    assert!(text.contains("unanswered") && !text.contains("all other voters"), "{text}");
}

#[test]
fn the_first_successor_is_not_said_to_have_waited() {
    let text = sentence_at("1.AAEEAAIA3AsJAQADBwIFAgAlAgCF94sBAgMBAAABCAEAAAACu1oIKgCovZIBAcq1waAN4bgQuQ");
    assert!(text.contains("node 2’s turn") && !text.contains("backoff"), "{text}");
}

#[test]
fn the_leader_is_counted_as_having_a_record_but_not_as_having_fetched_it() {
    let text = sentence_at(
        "1.AAEEAAIA3AsJAQAFBwIFBQBGAQEBBQDIpI4BAAAABQMBAAABAAMAAAQAAAUADAEAAQEAAAAFSpLtNU4IUQDljJoBAcPVj-0FQknUFg",
    );
    assert!(text.contains("only 2 voters are known to have the record"), "{text}");
}

#[test]
fn a_split_vote_after_a_crash_is_explained_by_the_fixed_fetch_timeout() {
    let reason = reason_at("1.AAEEAAIA3AsKAgAFBwIFAbkBAd6U2wEBAAEAAAAAAf8I2QEAl5_EAgGyxrerCQrCKqgA");
    assert!(reason.contains("fetch timeout is fixed"), "{reason}");
}

#[test]
fn the_fetch_timeout_is_blamed_only_in_kraft_and_only_if_it_expired() {
    let mut blamed_count = 0;
    for (family, is_forced) in
        [(Family::Classic.other(), false), (Family::Classic.other(), true), (Family::Classic, false)]
    {
        for seed in seeds(40) {
            let mut session = settled_run(family, seed);
            let Some((leader, epoch)) = session.leader() else { continue };
            session.act(Command::Crash { replica: leader, keep_unflushed: false }).unwrap();
            if is_forced {
                let timeouts: Vec<_> = session.sim().ids().filter_map(|id| session.sim().campaign(id)).collect();
                timeouts.into_iter().for_each(|event| session.act(Command::RunNow { event }).unwrap());
            }
            let has_rivals = |session: &Session| {
                let statuses = session.sim().ids().filter_map(|id| session.sim().status(id));
                statuses.filter(|status| (status.role, status.epoch) == (RoleKind::Candidate, epoch + 1)).count() > 1
            };
            while session.leader().is_none() && !has_rivals(&session) && session.step() {}
            if reason_at(&session.run().to_link()).contains("fetch timeout is fixed") {
                assert!(
                    family == Family::Classic.other() && !is_forced && has_rivals(&session),
                    "{family:?}, seed {seed}"
                );
                blamed_count += 1;
            }
        }
    }
    assert!(blamed_count > 0);
}
