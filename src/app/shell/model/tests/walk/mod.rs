//! A seeded random walk over the page's model. It does what a user can do at each moment, and checks after every press
//! what the manual promises.
//!
//! | File | Content |
//! | --- | --- |
//! | `visitor` | A browser with one or two tabs, and the presses that it performs |
//! | `offers` | The presses that are possible at a moment |
//! | `kinds` | Every kind of message, and whether the walk sends it |
//! | `observation` | What the checks can see before and after a press |
//! | `checks` | The promises |
//! | `questions` | The promises about a shared question |
//! | `words` | The promises about the text on screen |
//!
//! A failure prints its seed and a shortened list of presses. To keep it as a test, pass that list to [`assert_holds`].

mod checks;
mod kinds;
mod observation;
mod offers;
mod questions;
mod visitor;
mod words;

use super::tab::Random;
use crate::seeds::{is_quick, seeds};
use checks::{CHECKS, HAS_APPLIED, Step};
use observation::Observation;
use offers::{GROUPS, Group};
use questions::QUESTION_CHECKS;
use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};
use visitor::{Press, Visitor};
use words::WORD_CHECKS;

const PRESSES_PER_WALK: usize = 50;
/// How often each check must apply over all seeds. A check that hardly does has stopped testing its promise.
const APPLICATIONS_MIN: usize = 10;

/// A press, by the name of its [`Group`] and its [description](Press::description).
type NamedPress = (&'static str, String);

#[derive(Debug)]
struct Failure {
    check: &'static str,
    detail: String,
}

struct Walk {
    visitor: Visitor,
    observation: Observation,
    presses: Vec<NamedPress>,
    /// How often each check has applied.
    applications: BTreeMap<&'static str, usize>,
}

impl Walk {
    fn new() -> Self {
        let visitor = Visitor::new();
        Self { observation: visitor.observe(), visitor, presses: Vec::new(), applications: BTreeMap::new() }
    }

    fn press(&mut self, group: &Group, press: &Press) -> Result<(), Failure> {
        self.presses.push((group.name, press.description()));
        let press_and_check = AssertUnwindSafe(|| {
            self.visitor.perform(press);
            let after = self.visitor.observe();
            let step = Step { press, group, before: &self.observation, after: &after, visitor: &self.visitor };
            for (check, holds) in [CHECKS, QUESTION_CHECKS, WORD_CHECKS].concat() {
                HAS_APPLIED.set(false);
                holds(&step).map_err(|detail| Failure { check, detail })?;
                *self.applications.entry(check).or_default() += usize::from(HAS_APPLIED.get());
            }
            self.visitor.remember(&after);
            self.observation = after;
            Ok(())
        });
        catch_unwind(press_and_check)
            .unwrap_or_else(|_| Err(Failure { check: "nothing_panics", detail: String::new() }))
    }

    /// Each walk favours some groups and omits others, so that it gets deep into a few features and mixes those.
    fn wander(&mut self, seed: u64, sent_kinds: &mut BTreeSet<&'static str>) -> Result<(), Failure> {
        let random = &mut Random::new(seed);
        let mut urn = Vec::new();
        for group in GROUPS {
            let factor = random.pick(if group.is_essential { &[1, 1, 2] } else { &[0, 1, 4] });
            urn.extend(std::iter::repeat_n(group, group.weight * factor));
        }
        while self.presses.len() < PRESSES_PER_WALK {
            let group = random.pick(&urn);
            let offers = (group.offers)(&self.visitor);
            if !offers.is_empty() {
                let press = random.pick(&offers);
                sent_kinds.extend(press.message().map(kinds::kind_of));
                self.press(group, &press)?;
            }
        }
        Ok(())
    }

    /// Repeats presses, and skips those that are no longer offered.
    fn repeat(&mut self, presses: &[NamedPress]) -> Result<(), Failure> {
        for (group_name, description) in presses {
            let group = GROUPS.iter().find(|group| group.name == *group_name).expect("a group has this name");
            if let Some(press) = (group.offers)(&self.visitor).iter().find(|press| press.description() == *description)
            {
                self.press(group, press)?;
            }
        }
        Ok(())
    }
}

/// Removes presses for as long as the same check fails.
fn shrink(mut presses: Vec<NamedPress>, mut failure: Failure) -> (Vec<NamedPress>, Failure) {
    for chunk in [16, 8, 4, 2, 1, 1] {
        let mut start = 0;
        while start < presses.len() {
            let mut fewer = presses.clone();
            fewer.drain(start..presses.len().min(start + chunk));
            let mut walk = Walk::new();
            match walk.repeat(&fewer) {
                Err(again) if again.check == failure.check => (presses, failure) = (walk.presses, again),
                _ => start += chunk,
            }
        }
    }
    (presses, failure)
}

/// Repeats presses that a failure has printed. All of them must be offered.
fn assert_holds(presses: &[(&'static str, &str)]) {
    let presses: Vec<_> = presses.iter().map(|&(group, description)| (group, description.to_owned())).collect();
    let mut walk = Walk::new();
    walk.repeat(&presses).unwrap();
    assert_eq!(walk.presses, presses);
}

#[test]
fn no_sequence_of_presses_breaks_a_promise() {
    let (mut reports, mut sent_kinds) = (BTreeMap::new(), BTreeSet::new());
    let mut applications = BTreeMap::new();
    for seed in seeds(300) {
        let mut walk = Walk { applications, ..Walk::new() };
        let result = walk.wander(seed, &mut sent_kinds);
        applications = walk.applications;
        let Err(failure) = result else { continue };
        // One example for each check and group is enough, and shrinking takes time.
        let last_group = walk.presses.last().map(|&(group, _)| group);
        reports.entry((failure.check, last_group)).or_insert_with(|| {
            let (presses, Failure { check, detail }) = shrink(walk.presses, failure);
            let lines: Vec<_> = presses.iter().map(|press| format!("    {press:?},\n")).collect();
            format!("Seed {seed} fails `{check}`: {detail}\n{}", lines.concat())
        });
    }
    println!("How often each check has applied: {applications:#?}");
    assert!(reports.is_empty(), "\n{}", reports.into_values().collect::<Vec<_>>().join("\n"));
    if !is_quick() {
        applications.retain(|_, count| *count < APPLICATIONS_MIN);
        assert!(applications.is_empty(), "these checks have hardly applied: {applications:#?}");
        let unsent_kinds: Vec<_> = kinds::SENT.iter().filter(|kind| !sent_kinds.contains(**kind)).collect();
        assert!(unsent_kinds.is_empty(), "no walk has sent {unsent_kinds:#?}");
    }
}

#[test]
fn a_note_keeps_its_moment_when_adding_a_node_is_undone() {
    assert_holds(&[
        ("note", "Show(Share)"),
        ("share", r#"EditNote(Text("Note for Classic 7?"))"#),
        ("share", "EditNote(HidesAnswer(false))"),
        ("elect", "Playback(Until(Next(Election)))"),
        ("watch", "Watch(2)"),
        ("add node", "Toolbar(AddNode)"),
    ]);
}

#[test]
fn a_late_reload_recognises_an_address_with_several_parameters() {
    assert_holds(&[
        ("playback", "Playback(Step { is_event: false })"),
        ("other run", "ToggleOption(CheckQuorum)"),
        ("select", "View(Select(Some(Node(ReplicaId(0)))))"),
        ("browser", "LateReload(Page(Effect(Playback(Step { is_event: true }))))"),
    ]);
}

#[test]
fn a_reader_who_sees_the_run_as_one_node_gets_the_written_answer() {
    assert_holds(&[
        ("view", "SetViewpoint(Some(Viewpoint { node: ReplicaId(0), is_revealed: false }))"),
        ("open panel", "Toggle(Share)"),
        ("share", r#"EditNote(Text("Note for Classic 7?"))"#),
        ("share", r#"EditNote(Answer("The author knows.\nSo does <b>Raft</b>."))"#),
    ]);
}

#[test]
fn a_download_keeps_the_name_of_the_only_branch() {
    assert_holds(&[
        ("other run", "SwitchProtocol(KRaft)"),
        ("elect", "Playback(Until(Next(Election)))"),
        ("watch", "Watch(12)"),
        ("playback", "Playback(Step { is_event: false })"),
        ("rewind", "Playback(GoToStep(126))"),
        ("toolbar", "Toolbar(Use(Write))"),
        ("open branches", "Toggle(Branches)"),
        ("branches", r#"Branches(Name(1, "n1"))"#),
        ("branches", "Branches(Remove(0))"),
    ]);
}

#[test]
fn going_back_at_the_start_changes_no_text() {
    assert_holds(&[("view", "View(ToggleProtocolView)"), ("keys", "Key(Shortcut(Page(false)))")]);
}
