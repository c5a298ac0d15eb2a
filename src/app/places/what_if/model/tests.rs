use super::form::{ExperimentForm, SettingRow};
use super::proposal::Proposal;
use crate::app::common::model::worker::{self, Job, Task};
use crate::app::places::what_if::view::wording::error;
use crate::app::shell::model::worker::work::run_task;
use crate::experiment::{Measure, Preset, Report, Study, ranked};
use crate::raft::{Family, Impact, ProtocolSettings, Quorum, RuleChange, Variant};
use crate::report::counterexample::stored_counterexample;
use crate::report::why::text::rule_change_argument;
use crate::scenario::Run;
use crate::seeds::sample;
use crate::session::Session;

#[test]
fn a_prediction_ends_with_a_counterexample_or_with_the_amount_searched() {
    let last_report = |variant: Variant| {
        let job = Job::Predict { name: variant.name().to_owned(), nodes: 5, quorum: [1, 1] };
        let mut last = None;
        run_task(&Task::new(&Run::of(Family::Classic), job), &mut |report| last = Some(report)).expect("a valid task");
        last
    };
    for (variant, property) in [
        (Variant::VolatileTerm, "Election Safety"),
        (Variant::UseStaleResponses, "Leader Completeness"),
        (Variant::CommitIfOnAll, "Leader Completeness"),
    ] {
        let report = last_report(variant);
        assert!(
            matches!(&report, Some(worker::Report::Shrunk(counterexample))
                if counterexample.description.starts_with(property)),
            "{report:?}"
        );
    }
    assert!(matches!(
        last_report(Variant::PersistentCommit),
        Some(worker::Report::NotFound { events: 2_000_000.., .. })
    ));
}

#[test]
fn the_verdict_on_every_pair_of_quorum_sizes_agrees_with_theory() {
    for nodes in sample(3..=5) {
        for (election, commit) in (1..=nodes).flat_map(|election| (1..=nodes).map(move |commit| (election, commit))) {
            let is_safe = 2 * election > nodes && election + commit > nodes;
            let proposal = Proposal { change: RuleChange::Quorum, nodes, quorum: Quorum::new(election, commit) };
            let (mut search, limit) = proposal.search(Family::Classic).expect("valid sizes");
            let found = search.search(if is_safe { 100_000 } else { limit });
            let shrunk = found.clone().filter(|_| election == 2).map(|run| run.shrunk().run.replicas);
            assert!(shrunk.is_none_or(|it| it == nodes), "{proposal:?}");
            assert_eq!((proposal.impact() == Impact::Safe, found.is_none()), (is_safe, is_safe), "{proposal:?}");
        }
    }
}

#[test]
fn each_slower_variant_shows_its_harm_in_its_experiment() {
    for variant in Variant::ALL.iter().filter(|variant| matches!(variant.impact(), Impact::Slower | Impact::NoProgress))
    {
        let (mut design, measure) = Proposal { change: (*variant).into(), ..Proposal::default() }.cost_experiment();
        design.trials = if matches!(measure, Measure::Terms) { 1_000 } else { 200 };
        let mut report = Report::new(Study::of(&Run::of(Family::Classic), design).unwrap());
        assert_eq!(report.advance(u64::MAX), Ok(true));
        let mean = |(_, trials)| {
            let all = ranked(trials, measure);
            all.iter().map(|it| it.1.unwrap_or(f64::INFINITY)).sum::<f64>() / all.len() as f64
        };
        let means: Vec<f64> = report.settings().map(mean).collect();
        assert!(means[0].is_finite() && means[1] > 1.1 * means[0], "{variant:?}: {means:?}");
        assert_eq!(means[1].is_infinite(), variant.impact() == Impact::NoProgress, "{variant:?}: {means:?}");
    }
}

#[test]
fn the_form_reads_ranges_as_people_type_them_and_names_a_bad_field() {
    let design = |timeout: &str| {
        let mut row = SettingRow::default();
        row.texts[1] = timeout.to_owned();
        ExperimentForm {
            rows: vec![SettingRow::default(), row],
            trials: "1,000".to_owned(),
            ..ExperimentForm::default()
        }
        .to_design()
    };
    for text in ["150-300", " 150 – 300 ", "150～300"] {
        assert_eq!(design(text).unwrap().settings[1].election_timeout_ms, Some([150, 300]));
    }
    assert_eq!(design("1.5").unwrap_err().path, "settings[1].election_timeout_ms");
    let figure = ExperimentForm::default().with_preset(Preset::Figure16);
    assert_eq!(figure.to_design().unwrap().settings, Preset::Figure16.settings());
}

#[test]
fn every_listed_change_has_a_counterexample_that_can_be_shrunk_if_it_is_unsafe_and_an_argument() {
    for family in Family::ALL {
        for change in ProtocolSettings::possible_changes(family) {
            let (proposal, found) = (Proposal { change, ..Proposal::default() }, stored_counterexample(family, change));
            assert_eq!(found.is_some(), proposal.impact() == Impact::Unsafe, "{family:?} {change:?}");
            if let Some(found) = found {
                let session = Session::from_run(found.shrunk().run).unwrap();
                assert_eq!((session.base().protocol.family(), session.sim().violations().is_empty()), (family, false));
                assert!(session.base().protocol.has(change), "{family:?} {change:?}");
            }
            assert!(rule_change_argument(change).contains(' '), "{change:?}");
        }
    }
}

/// Figure 8, in which S5 is a joining node that the leader's configuration lacks.
#[test]
fn commit_if_on_all_is_unsafe_because_a_joining_node_can_win_without_a_committed_entry() {
    let link = "1.AAEDAQIGAQQQAQ4ABAsCBQkFEQEaATQBPAEJyv5nwM8kAPynWgD8_J4CAJiTgwIACQwBAAEBFwECAQQcAQABBBcBAQIMAgACARcBAQQMBAADAQACABgAAAAJO5V5x9r6xJVXCN8BAK7f2wcBw5z7Qw3Qecrg";
    let session = Session::from_run(Run::from_link(link).unwrap().unwrap()).unwrap();
    assert_eq!(session.base().protocol.changes(), [Variant::CommitIfOnAll.into()]);
    assert!(!session.sim().violations().is_empty());
    assert_eq!(Proposal { change: Variant::CommitIfOnAll.into(), ..Proposal::default() }.impact(), Impact::Unsafe);
}

#[test]
fn the_form_reads_numbers_as_typed_and_names_its_own_fields() {
    let design = |trials: &str, field: usize, text: &str| {
        let mut form = ExperimentForm { trials: trials.into(), ..ExperimentForm::default() };
        form.rows[0].texts[field] = text.into();
        form.to_design()
    };
    for text in ["１５０－３００", "150-300 ms", "150ms – 300ms", "150～300毫秒"] {
        assert_eq!(design("1", 1, text).unwrap().settings[0].election_timeout_ms, Some([150, 300]), "{text}");
    }
    for text in ["150 s", "50 100", "50,100", "5%"] {
        assert!(design("1", 1, text).is_err(), "{text}");
    }
    let trials = ["2,5", "0,500", "2.5", "2,500", "２ ５００"].map(|text| design(text, 0, "").ok().map(|it| it.trials));
    assert_eq!(trials, [None, None, None, Some(2_500), Some(2_500)]);
    for (field, name) in [(0, "Nodes"), (1, "Election timeout (ms)"), (2, "Latency (ms)"), (4, "Quorum: elect/commit")]
    {
        let said = error(&Study::of(&Run::of(Family::Classic), design("1", field, "0").unwrap()).unwrap_err());
        assert!(said.starts_with(&format!("Setting 1, {name}: ")), "{said}");
    }
}
