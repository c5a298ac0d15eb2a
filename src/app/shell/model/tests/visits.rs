//! Random visits with edits, elections by hand, bookmarks and late reloads, against a model of the history.

use super::tab::{BrowserTab, Random, run_link};
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::places::Place;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::saved_runs::model::store;
use crate::raft::ReplicaId;
use crate::seeds::seeds;
use std::collections::BTreeMap;

/// What the stage shows.
#[derive(Clone, Debug, PartialEq)]
struct Shown {
    is_election: bool,
    moment: String,
    /// An election has no list of branches.
    branches: usize,
}

fn shown(tab: &BrowserTab) -> Shown {
    let is_election = tab.page().source().controls().is_by_hand;
    let branches = if is_election { 1 } else { tab.page().session().unwrap().branches().len() };
    Shown { is_election, moment: tab.moment(), branches }
}

/// What an entry of the history has to open.
#[derive(Clone, Debug)]
enum Expected {
    /// The latest state of the user's run with this id.
    OwnRun(String),
    Election(Shown),
    /// A received run, which several entries can share, or a blank one. It has none of the user's work.
    Unedited,
}

fn work(tab: &mut BrowserTab, random: &mut Random) {
    let node = random.pick(&[0, 1, 2, 3, 4]);
    match random.pick(&["act", "act", "step", "step", "step back"]) {
        "act" if shown(tab).is_election => {
            tab.send(Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(node))))));
        }
        "act" => tab.crash(node + 1),
        "step" => tab.send(Effect::Playback(PlaybackMsg::Step { is_event: true })),
        _ => tab.send(Effect::Playback(PlaybackMsg::Back { is_event: true })),
    }
}

fn stored_ids(tab: &BrowserTab) -> Vec<String> {
    let mut ids: Vec<_> = store::list(&tab.storage).into_iter().map(|run| run.id).collect();
    ids.sort();
    ids
}

#[test]
fn every_way_back_to_a_run_shows_it_whole_and_stores_no_copy() {
    let kinds = [
        "work",
        "work",
        "work",
        "work",
        "election",
        "link",
        "sandbox",
        "help",
        "jump",
        "jump",
        "reload",
        "late reload",
        "other site",
        "bookmark",
        "open bookmark",
    ];
    for seed in seeds(200) {
        let (mut tab, random) = (BrowserTab::open("?view=simple"), &mut Random::new(seed));
        let (mut entries, mut own_runs) = (vec![Expected::Unedited], BTreeMap::<String, Shown>::new());
        let (mut bookmarks, mut path) = (vec![(tab.address().to_owned(), shown(&tab))], Vec::new());
        for _ in 0..40 {
            let (kind, mut before, mut ids) = (random.pick(&kinds), shown(&tab), stored_ids(&tab));
            tab.is_hurried = random.pick(&[true, true, false]);
            path.push(format!("{kind} at {}, hurried: {}, {}", tab.index, tab.is_hurried, tab.address()));
            let context = format!("seed {seed}: {path:#?}");
            match kind {
                "work" => work(&mut tab, random),
                "election" => tab.follow("?election"),
                "link" => tab.follow(&format!("#{}", run_link(random.pick(&[2, 3])))),
                "sandbox" => tab.go(Place::Sandbox),
                "help" => {
                    tab.go(Place::Help);
                    tab.back();
                    entries.truncate(tab.index + 1);
                }
                "jump" => {
                    tab.go_to_entry(random.pick(&Vec::from_iter(0..entries.len())));
                    match &entries[tab.index] {
                        Expected::OwnRun(id) => assert_eq!(shown(&tab), own_runs[id], "{context}"),
                        Expected::Election(election) => assert_eq!(shown(&tab), *election, "{context}"),
                        Expected::Unedited => assert!(!shown(&tab).is_election, "{context}"),
                    }
                }
                "reload" => tab.reload(),
                "late reload" => tab.reload_during(|tab| {
                    work(tab, random);
                    (before, ids) = (shown(tab), stored_ids(tab));
                }),
                "other site" => tab.leave_and_return(),
                "bookmark" => {
                    tab.send(AppMsg::Blurred);
                    assert_eq!(shown(&tab.beside(tab.address())).moment, before.moment, "{context}");
                    bookmarks.push((tab.address().to_owned(), before.clone()));
                }
                _ => {
                    let (url, marked) = random.pick(&bookmarks);
                    tab.enter(&url);
                    assert_eq!(
                        (shown(&tab).is_election, tab.moment()),
                        (marked.is_election, marked.moment),
                        "{url} {context}"
                    );
                }
            }
            let after = shown(&tab);
            if ["help", "reload", "late reload", "other site"].contains(&kind) {
                // A received run that has reached the very moment of a stored one is recognised, and gains its branches.
                let branches = if before.branches == 1 { 1 } else { after.branches };
                assert_eq!(Shown { branches, ..after.clone() }, before, "{context}");
            }
            if kind != "work" || before.is_election {
                assert_eq!(stored_ids(&tab), ids, "{context}");
            }
            let own_id = stored_ids(&tab).into_iter().find(|id| tab.page().runs.id() == Some(id));
            own_runs.extend(own_id.clone().map(|id| (id, after.clone())));
            entries.resize(entries.len().clamp(tab.index + 1, tab.entry_count()), Expected::Unedited);
            entries[tab.index] = if after.is_election {
                Expected::Election(after)
            } else {
                own_id.map_or(Expected::Unedited, Expected::OwnRun)
            };
        }
    }
}
