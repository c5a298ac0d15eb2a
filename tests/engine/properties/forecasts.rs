//! The forecasts for entries and elections agree with the engine's subsequent behaviour.

use crate::properties::random::Random;
use crate::properties::tables::{cluster, disturb, start, table};
use crate::seeds::{is_quick, seeds};
use raftwerk::internal::explain::entry_on;
use raftwerk::internal::report::{Outlook, election_forecasts, entry_forecasts, outlooks};
use raftwerk::raft::{Family, RoleKind};
use raftwerk::session::{Demonstration, Session};

fn verdicts(logs: &str) -> Vec<String> {
    entry_forecasts(&start(&table(logs))).into_iter().map(|it| it.subject).collect()
}

#[test]
fn an_entry_on_a_majority_is_safe_only_without_a_more_up_to_date_rival() {
    assert_eq!(
        verdicts("1 1 2 2 2 4; 1 1 3; 1 1 2 2; 1 1; 1 1 2 2 2")[..2],
        ["Entries 1–2 (term 1): safe", "Entries 3–4 (term 2): can be overwritten"]
    );
    assert_eq!(
        verdicts("1 2 4; 1 2 4; 1 2 4; 1; 1 3")[1..],
        ["Entry 2 (term 2): safe", "Entry 2 (term 3): can never be committed", "Entry 3 (term 4): safe"]
    );
}

/// Node 5 cannot win now. It can once node 1 has replaced the entries of term 4 with its second entry of term 2.
#[test]
fn an_entry_is_not_safe_just_because_every_current_winner_has_it() {
    assert_eq!(verdicts("1 2 2 5; 1 2 4; 1 2 4; 1 2; 1 3")[1], "Entry 2 (term 2): undetermined");
}

#[test]
fn safe_entries_survive_and_overwritable_ones_are_overwritten() {
    let (mut safe_count, mut overwritten, mut undetermined) = (0, 0, 0);
    for seed in seeds(60) {
        let mut random = Random::new(seed);
        let mut session = cluster(if seed % 3 == 0 { Family::KRaft } else { Family::Classic }, seed, &mut random);
        let mut safe = Vec::new();
        for _ in 0..40 {
            disturb(&mut session, &mut random);
            for it in outlooks(&session) {
                let (offset, holder) = (*it.offsets.end(), it.holders.iter().next().unwrap());
                let entry = entry_on(session.sim(), holder, offset).unwrap();
                match it.outlook {
                    Outlook::Safe => {
                        safe.push((offset, it.term));
                        for by in session.sim().ids().filter(|&id| !it.holders.contains(id)) {
                            assert!(
                                session.demonstrate(Demonstration::Overwrite { by, offset, entry }).is_none(),
                                "seed {seed}"
                            );
                        }
                    }
                    Outlook::Overwritable(demonstration) => {
                        let session = Session::from_run(session.demonstrate(demonstration).unwrap().run()).unwrap();
                        assert!(
                            session.sim().ids().all(|id| entry_on(session.sim(), id, offset) != Some(entry)),
                            "seed {seed}"
                        );
                        assert_eq!(session.sim().violations(), []);
                        overwritten += 1;
                    }
                    Outlook::Undetermined => undetermined += 1,
                    Outlook::Superseded => {}
                }
                let is_at_risk = matches!(it.outlook, Outlook::Overwritable(_) | Outlook::Superseded);
                assert!(
                    !is_at_risk || it.offsets.clone().all(|offset| !safe.contains(&(offset, it.term))),
                    "seed {seed}: {it:?}"
                );
            }
            for &(offset, term) in &safe {
                let sim = session.sim();
                assert!(
                    sim.ids().any(|id| entry_on(sim, id, offset).is_some_and(|it| it.epoch == term)),
                    "seed {seed}"
                );
            }
        }
        safe_count += safe.len();
    }
    println!("safe {safe_count}, overwritten {overwritten}, undetermined {undetermined}");
    assert!(is_quick() || (safe_count > 100 && overwritten > 100 && undetermined * 10 < safe_count + overwritten));
}

#[test]
fn an_election_is_shown_with_the_predicted_result() {
    for seed in seeds(40) {
        let mut random = Random::new(seed);
        let mut session = cluster(random.pick(&Family::ALL), seed, &mut random);
        for _ in 0..20 {
            disturb(&mut session, &mut random);
            for (id, forecast) in session.sim().ids().zip(election_forecasts(&session)) {
                let Some(demonstration) = forecast.demonstration else { continue };
                let session = session.demonstrate(demonstration).unwrap_or_else(|| panic!("seed {seed}: {forecast:?}"));
                assert_eq!(
                    session.sim().status(id).unwrap().role == RoleKind::Leader,
                    forecast.subject.starts_with('✓')
                );
            }
        }
    }
}
