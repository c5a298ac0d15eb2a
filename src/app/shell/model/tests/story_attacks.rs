//! Random attacks on every task of the story. Its verdicts, receipts and callouts are checked against the logs and the
//! state machines, without the story's own conditions.

use super::story::{assert_shows_nothing_early, card, chapters, finish_beats, offers, url};
use super::tab::{BrowserTab, Random};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::chapter::model::content::Verdict;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::ChallengeMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::lesson::story::Activity;
use crate::raft::{Payload, Replica, ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::Sim;
use std::collections::BTreeSet;

fn prices(sim: &Sim, id: ReplicaId) -> Vec<u64> {
    let Some(log) = sim.log(id) else { return Vec::new() };
    let price = |offset| match log.get(offset)?.payload {
        Payload::Set { value, .. } => Some(30 + 10 * value),
        _ => None,
    };
    (0..log.end_offset()).filter_map(price).collect()
}

fn applied(sim: &Sim, id: ReplicaId) -> Vec<u64> {
    let count = sim.replica(id).map_or(0, |replica| replica.listener().next_offset());
    prices(sim, id).into_iter().take(count.try_into().unwrap()).collect()
}

/// The running nodes with a role, each after its term, by rising term.
fn with_role(sim: &Sim, role: RoleKind) -> Vec<(u32, ReplicaId)> {
    let statuses = sim.ids().filter_map(|id| Some((sim.replica(id)?.status(), id)));
    let all: BTreeSet<_> =
        statuses.filter(|(status, _)| status.role == role).map(|(status, id)| (status.epoch, id)).collect();
    all.into_iter().collect()
}

/// A run, and the prices that a leader has applied in it.
struct Facts {
    session: Session,
    saved: BTreeSet<u64>,
}

impl Facts {
    /// At the moment on the stage, or some time later without further actions.
    fn after(shown: &Session, wait_us: u64) -> Self {
        let mut facts = Self { session: shown.detached(), saved: BTreeSet::new() };
        facts.session.seek(0);
        let end_us = shown.playhead_us() + wait_us;
        while facts.session.position() < shown.position() || wait_us > 0 && facts.session.next_due_us() <= end_us {
            assert!(facts.session.step());
            let sim = facts.session.sim();
            facts.saved.extend(with_role(sim, RoleKind::Leader).into_iter().flat_map(|(_, id)| applied(sim, id)));
        }
        facts
    }

    fn running(&self) -> Vec<ReplicaId> {
        self.session.sim().ids().filter(|&id| self.session.sim().replica(id).is_some()).collect()
    }

    fn lacks_saved_bid(&self, id: ReplicaId) -> bool {
        self.saved.iter().any(|price| !prices(self.session.sim(), id).contains(price))
    }

    fn has_unsaved_bid(&self, id: ReplicaId) -> bool {
        prices(self.session.sim(), id).iter().any(|price| !self.saved.contains(price))
    }

    /// Whether the text with which the chapter's task ends well is true.
    fn supports(&self, chapter: &str) -> bool {
        let (sim, running) = (self.session.sim(), self.running());
        let leaders = with_role(sim, RoleKind::Leader);
        let (latest, third) = (leaders.last().map(|&(_, id)| id), ReplicaId(2));
        let shares_term = leaders.windows(2).any(|pair| pair[0].0 == pair[1].0);
        let differ = |a, b| applied(sim, a).into_iter().zip(applied(sim, b)).any(|(own, other)| own != other);
        let disagree = sim.ids().any(|a| sim.ids().any(|b| differ(a, b)));
        match chapter {
            "one-server" => running.is_empty(),
            "late-copy" => running == [ReplicaId(1)] && self.lacks_saved_bid(ReplicaId(1)),
            "wait-for-both" => !running.is_empty() && latest.is_none_or(|id| self.has_unsaved_bid(id)),
            "limits" => latest.is_none_or(|id| self.has_unsaved_bid(id)),
            "alone" | "blind-appends" => disagree,
            "free-voting" => shares_term,
            "equal-timeouts" => running.len() == 2 && leaders.is_empty(),
            "anyone-wins" | "counting" => latest.is_some_and(|id| self.lacks_saved_bid(id)),
            // The attacks on repaired designs.
            "copy" | "confirm" => running.len() == 1 && !self.lacks_saved_bid(running[0]),
            "takeover" => {
                running.len() == 1 && latest.is_some_and(|id| !self.has_unsaved_bid(id)) && self.saved.len() > 1
            }
            "majority" => leaders.len() == 2 && self.has_unsaved_bid(ReplicaId(0)) && !disagree,
            "one-vote" => !shares_term,
            "random" => running.len() == 2 && latest > Some(ReplicaId(0)),
            "compare" => latest.is_none_or(|id| !self.lacks_saved_bid(id)),
            "check" => !disagree,
            "own-term" => !prices(sim, third).contains(&50) && !self.saved.contains(&50),
            _ => panic!("{chapter} has no task that can end"),
        }
    }
}

fn numbers(text: &str) -> Vec<u64> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

fn check_receipts(tab: &BrowserTab, facts: &Facts) {
    let sim = facts.session.sim();
    for line in tab
        .page()
        .source()
        .clients()
        .into_iter()
        .flat_map(|client| client.receipts)
        .map(|receipt| receipt.lines.join(" "))
    {
        let holders = |price| facts.running().into_iter().filter(|&id| prices(sim, id).contains(&price)).count();
        let is_true = match numbers(&line)[..] {
            [] => true,
            [price] if line.contains("unavailable") => facts.saved.contains(&price) && holders(price) == 0,
            [price] => facts.saved.contains(&price) == line.starts_with('✓'),
            [price, node] => {
                let id = ReplicaId(u8::try_from(node).unwrap() - 1);
                facts.saved.contains(&price) && sim.replica(id).is_some() && !prices(sim, id).contains(&price)
            }
            _ => false,
        };
        assert!(is_true, "{line} at {}", tab.moment());
    }
}

/// Returns the callout without its numbers. The sentences that the story takes from the sandbox have their own audit.
fn check_callout(tab: &BrowserTab, facts: &Facts) -> Option<String> {
    let (callout, sim) = (tab.page().callout.as_ref()?, facts.session.sim());
    let (text, id) = (format!("{} {}", callout.result, callout.reason.text), callout.node);
    let (own, status, values) = (prices(sim, id), sim.status(id)?, numbers(&text));
    let before = facts.session.after_step(facts.session.position() - 1)?;
    let stored = |price| {
        let on_disk =
            |other| sim.disk_log(other).is_some_and(|log| sim.replica(other).is_none() && log.end_offset() > 0);
        sim.ids().filter(|&other| on_disk(other) || prices(sim, other).contains(&price)).count() as u64
    };
    let entry_term = |price| Some(u64::from(sim.log(id)?.get(own.iter().position(|&it| it == price)? as u64)?.epoch));
    let (all, has) = (u64::from(sim.replicas()), |phrase| text.contains(phrase));
    let is_waiting = has("isn’t saved") || has("can’t commit") || has("don’t know yet");
    let is_saved = |price| {
        applied(sim, id).contains(&price) != is_waiting && !(has("isn’t saved") && facts.saved.contains(&price))
    };
    let is_true = match values[..] {
        [price] if has("saved") || has("commit") && has("$") => own.contains(&price) && is_saved(price),
        [price, have, count, need] if has("I know it’s on") && has("but I need") => {
            is_saved(price) && have <= stored(price) && count == all && have < need && is_waiting
        }
        [price, have, count] if has("I know it’s on") && has("enough") => {
            is_saved(price) && have <= stored(price) && count == all && !is_waiting
        }
        [price, have] if has("from an earlier term") => {
            is_saved(price) && have <= stored(price) && entry_term(price)? < u64::from(status.epoch)
        }
        [price, have, term, current] if has("nodes have it") => {
            is_saved(price)
                && have <= stored(price)
                && entry_term(price) == Some(term)
                && current == u64::from(status.epoch)
        }
        [price] if has("I’ve stored") => own.last() == Some(&price) && !prices(&before, id).contains(&price),
        [price, index, ..] if has("I’m appending") => own.get(usize::try_from(index).unwrap() - 1) == Some(&price),
        [.., have, need] if has("I have") && has("but need") => {
            have < need && status.role != RoleKind::Leader && need == all / 2 + 1
        }
        [.., have] if has("votes, and that’s enough") => have > all / 2 && status.role == RoleKind::Leader,
        [.., earlier] if has("second vote") && !has("myself") => {
            before.status(id)?.voted?.index() as u64 + 1 == earlier
        }
        _ if has("second vote") => before.status(id)?.voted == Some(id),
        [_, theirs, own] if has("Its request is from") => theirs < own && own == u64::from(status.epoch),
        [_, term] if has("hadn’t voted") => {
            let mut history =
                (0..facts.session.position()).filter_map(|step| facts.session.after_step(step)?.status(id));
            term == u64::from(status.epoch) && history.all(|past| past.epoch < status.epoch || past.voted.is_none())
        }
        [_, term] if has("don’t remember voting") => {
            let earlier = before.status(id)?;
            term == u64::from(status.epoch) && (earlier.epoch < status.epoch || earlier.voted.is_none())
        }
        [candidate, ..] if has("gets my vote") => status.voted?.index() as u64 + 1 == candidate,
        _ if has("I’m asking for votes") => status.role == RoleKind::Candidate && status.voted == Some(id),
        _ if has("I’m taking over") => status.role == RoleKind::Leader && before.status(id)?.role != RoleKind::Leader,
        _ => return None,
    };
    assert!(is_true, "{text} at {}", tab.moment());
    Some(text.replace(|letter: char| letter.is_ascii_digit(), ""))
}

/// Acts at random until there is a verdict. Between actions, the run plays for a few frames or to the end of the turn.
fn attack(tab: &mut BrowserTab, random: &mut Random, pauses: bool, callouts: &mut BTreeSet<String>) -> Option<Verdict> {
    let nodes = tab.page().session()?.sim().ids().map(Selected::Node);
    let subjects: Vec<_> = nodes.chain([0, 1].map(Selected::Client)).collect();
    for turn in (0..12).rev() {
        let all = offers(tab, random.pick(&subjects));
        let effect = if all.is_empty() { Effect::View(ViewMsg::Select(None)) } else { random.pick(&all).1 };
        tab.send(effect);
        let frames = if pauses || turn == 0 { 1_000 } else { random.pick(&[0, 0, 2, 5]) };
        let mut checked = None;
        for _ in 0..=frames {
            let session = tab.page().session()?;
            if checked.replace(session.position()) != Some(session.position()) {
                let facts = Facts::after(session, 0);
                check_receipts(tab, &facts);
                callouts.extend(check_callout(tab, &facts));
                assert_shows_nothing_early(tab);
            }
            if card(tab).verdict.is_some() {
                return card(tab).verdict;
            }
            if frames == 0 || !tab.page().is_moving() {
                break;
            }
            tab.send(PageMsg::Tick(250.0));
        }
    }
    card(tab).verdict
}

#[test]
fn no_verdict_receipt_or_callout_contradicts_the_settled_run() {
    let seeds = crate::seeds::seeds(12).end;
    let (mut solved, mut failed, mut callouts) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for chapter in chapters() {
        let is_retest = matches!(chapter.activity, Activity::Repair { .. });
        if !is_retest && !matches!(chapter.activity, Activity::Attack { .. }) {
            continue;
        }
        let (id, mut tab) = (chapter.id.as_str(), BrowserTab::open(&url(&chapter.id)));
        finish_beats(&mut tab);
        if is_retest {
            tab.send(Effect::StartFollowUp);
        }
        for seed in 0..seeds {
            tab.send(Effect::Challenge(ChallengeMsg::Retry));
            let Some(verdict) = attack(&mut tab, &mut Random::new(seed), seed % 2 == 0, &mut callouts) else {
                continue;
            };
            let is_solved = verdict != Verdict::Incorrect;
            let is_supported = Facts::after(tab.page().session().unwrap(), 8_000_000).supports(id);
            // A failed attack on a repaired design has broken nothing either.
            assert!(is_supported == is_solved || is_retest && !is_solved, "{id} {seed} {verdict:?}: {}", tab.moment());
            if is_solved { &mut solved } else { &mut failed }.insert(id);
        }
    }
    println!("solved {solved:?}\nfailed {failed:?}\n{callouts:#?}");
    assert!(solved.len() >= 8 && failed.len() >= 3 && callouts.len() >= 6);
}
