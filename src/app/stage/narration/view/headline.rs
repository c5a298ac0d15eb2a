//! Chooses the headline, by its [priorities](crate::app::common::view::priorities).

use super::statement::Statement;
use super::{disks, leadership, results, situation, writes};
use crate::app::common::view::changes::{SEARCHED_STEPS_MAX, last_notable_change};
use crate::app::common::view::priorities::{Rank, rank};
use crate::app::common::view::wording;
use crate::cause::{Focus, Topic};
use crate::explain::Headline;
use crate::explain::durability::committed_end;
use crate::explain::stall::Symptom;
use crate::milestone::{LogEntry, Milestone, Reached, doomed_writes};
use crate::moves::is_forced_timeout;
use crate::session::Session;
use crate::sim::{Action, Command, Sim};
use crate::text::Sentence;

/// Delivering or dropping a message by hand only does the network's work, and starts nothing new.
const fn is_move(action: Action) -> bool {
    is_forced_timeout(action) || !matches!(action, Action::Command(Command::RunNow { .. } | Command::Drop { .. }))
}

/// The milestones since the user's last move. Of a long stretch, only two parts are examined: the one around the last
/// action, role change or commit, and the end. An idle cluster thus keeps its news.
fn milestones_since_move(session: &Session) -> Vec<Reached> {
    let present = session.begun();
    let past_actions =
        &session.actions()[..session.actions().partition_point(|action| action.step < session.position())];
    let past_marks = &session.marks()[..session.marks().partition_point(|mark| mark.step <= present)];
    let last_activity = past_actions.last().map(|action| action.step + 1).max(past_marks.last().map(|mark| mark.step));
    let last_activity = last_activity.unwrap_or(0);
    let earliest = last_activity.saturating_sub(SEARCHED_STEPS_MAX);
    let mut recent_actions = past_actions.iter().rev().take_while(|action| action.step >= earliest);
    let start = recent_actions.find(|action| is_move(action.command)).map_or(earliest, |action| action.step + 1);
    let activity_end = present.min(last_activity + SEARCHED_STEPS_MAX);
    let mut milestones = session.milestones(start..=activity_end);
    milestones.extend(session.milestones(activity_end.max(present.saturating_sub(SEARCHED_STEPS_MAX)) + 1..=present));
    milestones
}

/// While a client writes periodically, headlines about single writes would change all the time.
fn has_steady_writes(sim: &Sim) -> bool {
    sim.clients().iter().any(|client| client.every_us() > 0)
}

const fn is_win(milestone: &Milestone) -> bool {
    matches!(milestone, Milestone::Won { .. })
}

const fn is_step_down(milestone: &Milestone) -> bool {
    matches!(milestone, Milestone::SteppedDown { .. })
}

/// The run at the moment of the headline.
struct Moment<'a> {
    session: &'a Session,
    state: Headline,
    milestones: Vec<Reached>,
    /// The writes that a log still has, although they can no longer commit.
    doomed_writes: Vec<LogEntry>,
}

impl<'a> Moment<'a> {
    fn new(session: &'a Session, state: Headline) -> Self {
        let sim = session.sim();
        let doomed_writes = if has_steady_writes(sim) { Vec::new() } else { doomed_writes(sim) };
        Self { session, state, milestones: milestones_since_move(session), doomed_writes }
    }

    /// The position of the last milestone of a kind, or 0.
    fn last_position_of(&self, is_wanted: fn(&Milestone) -> bool) -> u64 {
        self.milestones.iter().rfind(|reached| is_wanted(&reached.milestone)).map_or(0, |reached| reached.position)
    }

    fn deleted_doomed_write<'m>(&self, milestone: &'m Milestone) -> Option<&'m LogEntry> {
        let Milestone::LogChanged { deleted, .. } = milestone else { return None };
        deleted.iter().find(|write| self.doomed_writes.contains(write))
    }

    /// The news, the most important first.
    fn ranked_news(&self) -> Vec<&Reached> {
        let last_win = self.last_position_of(is_win);
        let last_step_down = self.last_position_of(is_step_down);
        let has_steady_writes = has_steady_writes(self.session.sim());
        let mut news = Vec::new();
        for reached in self.milestones.iter().filter(|reached| reached.position >= last_win) {
            let is_loss = self.deleted_doomed_write(&reached.milestone).is_some();
            let Some(rank) = (if is_loss { Some(Rank::Loss) } else { rank(&reached.milestone) }) else { continue };
            let is_frequent = matches!(rank, Rank::SnapshotTaken | Rank::Loss)
                || matches!(
                    reached.milestone,
                    Milestone::LogChanged { .. } | Milestone::Committed { .. } | Milestone::Retried(_)
                );
            if (reached.position >= last_step_down || rank >= Rank::Duplicate) && !(has_steady_writes && is_frequent) {
                news.push((rank, reached));
            }
        }
        news.sort_by_key(|&(rank, _)| rank);
        news.into_iter().rev().map(|(_, reached)| reached).collect()
    }

    /// Whether a milestone has moved an uncommitted write, which the present state describes best.
    fn advances_write(&self, milestone: &Milestone) -> bool {
        let Milestone::LogChanged { appended, .. } = milestone else { return false };
        let committed_end = committed_end(self.session.sim());
        matches!(self.state, Headline::Waits { .. })
            && appended.iter().any(|entry| entry.is_write() && entry.offset >= committed_end)
    }

    /// The most important of the news that still holds. `None` if there is none, or the present state tells it.
    fn describe_news(&self) -> Option<Statement> {
        let session = self.session;
        for reached in self.ranked_news() {
            let milestone = &reached.milestone;
            if rank(milestone) == Some(Rank::Leadership) {
                return None;
            }
            let statement = match self.deleted_doomed_write(milestone) {
                Some(write) => Some(writes::loss(session, write, writes::active_holder(session.sim(), write))),
                None if self.advances_write(milestone) => return None,
                None => results::describe(session, reached, &self.milestones),
            };
            if statement.is_some() {
                return statement;
            }
        }
        None
    }

    fn describe_doomed_write(&self) -> Option<Statement> {
        if !matches!(self.state, Headline::Leads { .. } | Headline::Leaders(_) | Headline::Done(_)) {
            return None;
        }
        self.doomed_writes.iter().find_map(|write| {
            Some(writes::loss(self.session, write, Some(writes::active_holder(self.session.sim(), write)?)))
        })
    }

    fn is_election(&self) -> bool {
        matches!(
            self.state,
            Headline::Asks { .. } | Headline::Rivals { .. } | Headline::PreVote { .. } | Headline::SplitVote { .. }
        )
    }

    fn describe(&self) -> Statement {
        let (session, state) = (self.session, &self.state);
        if matches!(state, Headline::Broken { .. }) {
            return situation::describe(session, state);
        }
        if let Some(stall) = situation::describe_stall(session, state) {
            return stall;
        }
        if self.is_election() {
            return situation::describe(session, state);
        }
        let Some(result) = self.describe_news().or_else(|| self.describe_doomed_write()) else {
            return situation::describe(session, state);
        };
        let phrases = wording::phrases(session);
        let remark = disks::remark(session.sim(), phrases, session.playhead_us());
        Statement { text: phrases.join([result.text, remark]), is_news: true, ..result }
    }

    /// Whether a headline is only about who leads now.
    fn is_about_leader(&self, statement: &Statement) -> bool {
        !statement.is_news && statement.stall.is_none() && matches!(self.state, Headline::Leads { .. })
    }

    /// Says that the previous leader is down, while it has no successor or has just got one, or that it is back.
    fn predecessor_news(&self, statement: &Statement) -> Option<Sentence> {
        let session = self.session;
        let last_win = self.last_position_of(is_win);
        match self.state {
            _ if statement.stall.is_some() => None,
            Headline::Nobody => leadership::absent_predecessor(session, session.position() + 1),
            _ if last_win > 0 && self.is_about_leader(statement) => leadership::absent_predecessor(session, last_win),
            Headline::Leads { .. } if last_win == 0 => {
                let mut past_actions =
                    session.actions().iter().rev().skip_while(|action| action.step >= session.position());
                leadership::returned_predecessor(session, past_actions.find(|action| is_move(action.command))?.command)
            }
            _ => None,
        }
    }

    /// Tells first that a leader has stepped down, or else what has become of the previous leader or of a candidate.
    fn with_leadership_news(&self, statement: Statement) -> Statement {
        let (session, milestones) = (self.session, &self.milestones[..]);
        let is_told_alone = matches!(statement.focus.topic, Topic::Violation | Topic::Loss)
            || statement.stall.is_some_and(|stall| stall.symptom == Symptom::UnstableLeader);
        if is_told_alone {
            return statement;
        }
        let (opening, topic) = if let Some(opening) = leadership::step_down(session, milestones) {
            // An election that is under way or has been won since is of more interest than what has made it necessary.
            let has_successor = self.last_position_of(is_win) > self.last_position_of(is_step_down);
            let is_main_subject =
                matches!(statement.focus.topic, Topic::Leader | Topic::Election) && !self.is_election();
            (opening, (is_main_subject && !has_successor).then_some(Topic::StepDown))
        } else if let Some(opening) = self.predecessor_news(&statement) {
            (opening, None)
        } else if self.is_about_leader(&statement)
            && let Some(opening) = leadership::defeat(session, milestones)
        {
            (opening, Some(Topic::Defeat))
        } else {
            return statement;
        };
        Statement {
            text: wording::phrases(session).join([opening, statement.text]),
            focus: topic.map_or(statement.focus, Focus::on),
            ..statement
        }
    }
}

pub(crate) fn headline(session: &Session) -> Statement {
    let last_change = last_notable_change(session).map(|(_, change, _)| change);
    let moment = Moment::new(session, situation::classify(session.sim(), last_change));
    moment.with_leadership_news(moment.describe())
}

/// What *Why?* explains first for the package. Its answers must not change with the page's choice of a headline, so
/// their subject is that of the released [`headline`](crate::explain::headline), a stall or a lost write.
pub(crate) fn stable_focus(session: &Session) -> Focus {
    let state = crate::explain::headline(session.sim(), last_notable_change(session).map(|(_, change, _)| change));
    let moment = Moment::new(session, state);
    let has_nothing_pending = matches!(moment.state, Headline::Leads { .. } | Headline::Leaders(_) | Headline::Done(_));
    let lost_write = || moment.describe_news().filter(|news| has_nothing_pending && news.loss_explanation.is_some());
    situation::describe_stall(session, &moment.state)
        .or_else(|| moment.describe_doomed_write())
        .or_else(lost_write)
        .unwrap_or_else(|| situation::describe(session, &moment.state))
        .focus
}
