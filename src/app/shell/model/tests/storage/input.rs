//! Links that chat programs have altered, files of older versions, and export ranges.

use crate::app::common::model::files::file_name;
use crate::app::common::model::test_storage::Origin;
use crate::app::panels::share::model::export::parse_step_range;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::tests::Visit;
use crate::report::export::lines;
use crate::scenario::Run;
use crate::session::Session;
use crate::text::Failure;

#[test]
fn appended_text_is_ignored_if_the_checksum_matches() {
    let fragment = Run::newcomer().at_start(99).to_link();
    for tail in ["。", "%E3%80%82", "，然后看第三课", "&shareTo=weixin", "?utm_source=x", "_", ". See"] {
        assert_eq!(Visit::at(&Origin::default(), &format!("#{fragment}{tail}")).session().base().seed, 99);
        let mut tab = Visit::at(&Origin::default(), &format!("{}{tail}", &fragment[..fragment.len() - 1]));
        assert!(tab.page.session().is_none(), "a truncated link stays an error");
        tab.paste(&format!("https://example.org/?projector%23{fragment}{tail}"));
        assert_eq!(tab.session().base().seed, 99);
    }
}

#[test]
fn an_export_is_complete_or_refused() {
    let session = Session::newcomer();
    let (run, first, last) = parse_step_range(&session, "3", "10").unwrap();
    let events = lines(&run, first, last);
    assert_eq!(events.len() as u64, last - first + 1, "unplayed events are included");
    assert!(events[0].at_us >= 3_000_000 && run.next_due_us() > 10_000_000);

    let Err(Failure::ExportTooLong(end)) = parse_step_range(&session, "0", "99999") else { panic!("too long") };
    assert!(parse_step_range(&session, "0", &end).unwrap().2 > 99_900);
    assert_eq!(parse_step_range(&session, "99998", "99999").err(), Some(Failure::ExportTooFar));
    assert_eq!(parse_step_range(&session, "5", "4").err(), Some(Failure::ExportEmpty));
}

#[test]
fn file_names_keep_any_script() {
    assert_eq!(["两个领导者", "../Ärger: 2", "?!"].map(file_name), ["两个领导者", "ärger-2", "raftwerk"]);
}

#[test]
fn a_file_without_behaviour_opens_in_the_page_and_the_embed() {
    let file = include_str!("../../../../../../tests/golden/kraft-1.0-without-behaviour.json");
    let outcome = |tab: &Visit| (tab.session().position(), tab.session().difference());
    let mut tab = Visit::with(&Origin::default());
    tab.paste(file);
    assert_eq!(outcome(&tab), (650, None));
    tab.reload();
    assert_eq!(outcome(&tab), (650, None));

    let mut embed = Visit::with(&Origin::default());
    let request = serde_json::json!([1, format!(r#"{{"scenario":{file}}}"#)]);
    embed.send(PageMsg::HostRequest(request.to_string()));
    assert_eq!(outcome(&embed), (650, None));
}
