//! Chooses the headline, by its [priorities](crate::app::common::view::priorities).

use super::news::News;
use super::statement::{Remark, Statement};
use super::{aftermath, disks, faults, leadership, reactions, results, situation, writes};
use crate::app::common::view::changes::last_notable_change;
use crate::app::common::view::priorities::{Rank, ReactionRank, rank};
use crate::app::common::view::wording;
use crate::cause::{Focus, Topic};
use crate::explain::Headline;
use crate::explain::durability::committed_end;
use crate::explain::stall::Symptom;
use crate::milestone::{LogEntry, Milestone, Reached, doomed_writes};
use crate::session::Session;
use crate::sim::Sim;
use crate::text::Sentence;

/// While a client writes periodically, headlines about single writes would change all the time.
fn has_steady_writes(sim: &Sim) -> bool {
    sim.clients().iter().any(|client| client.every_us() > 0)
}

/// The run at the moment of the headline.
struct Moment<'a> {
    session: &'a Session,
    state: Headline,
    news: News<'a>,
    /// The writes that a log still has, although they can no longer commit.
    doomed_writes: Vec<LogEntry>,
}

impl<'a> Moment<'a> {
    fn new(session: &'a Session, state: Headline) -> Self {
        let sim = session.sim();
        let doomed_writes = if has_steady_writes(sim) { Vec::new() } else { doomed_writes(sim) };
        Self { session, state, news: News::of(session), doomed_writes }
    }

    fn deleted_doomed_write<'m>(&self, milestone: &'m Milestone) -> Option<&'m LogEntry> {
        let Milestone::LogChanged { deleted, .. } = milestone else { return None };
        deleted.iter().find(|write| self.doomed_writes.contains(write))
    }

    /// The news, the most important first.
    fn ranked_news(&self) -> Vec<&Reached> {
        let last_win = self.news.last_win_position();
        let last_step_down = self.news.last_step_down_position();
        let has_steady_writes = has_steady_writes(self.session.sim());
        let mut news = Vec::new();
        for reached in self.news.milestones.iter().filter(|reached| reached.position >= last_win) {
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
                // The remark says that the node has lost its whole disk.
                None if matches!(milestone, Milestone::EntriesForgotten { .. }) && self.news.follows_wipe() => None,
                None if self.advances_write(milestone) => return None,
                None => results::describe(session, reached, &self.news.milestones),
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
        let pending_increment =
            || (!has_steady_writes(session.sim())).then(|| writes::pending_increment(session, state))?;
        let Some(result) = self.describe_news().or_else(|| self.describe_doomed_write()).or_else(pending_increment)
        else {
            return situation::describe(session, state);
        };
        let phrases = wording::phrases(session);
        let remark = disks::remark(session.sim(), phrases, session.playhead_us());
        let admits_remark = result.admits_remark && remark.is_empty();
        Statement { text: phrases.join([result.text, remark]), is_news: true, admits_remark, ..result }
    }

    /// Whether a headline is only about who leads now.
    fn is_about_leader(&self, statement: &Statement) -> bool {
        !statement.is_news && statement.stall.is_none() && matches!(self.state, Headline::Leads { .. })
    }

    /// Says that the previous leader is down, while it has no successor or has just got one, or that it is back.
    fn predecessor_news(&self, statement: &Statement) -> Option<Sentence> {
        let session = self.session;
        let last_win = self.news.last_win_position();
        match self.state {
            _ if statement.stall.is_some() => None,
            Headline::Nobody => leadership::absent_predecessor(session, session.position() + 1),
            _ if last_win > 0 && self.is_about_leader(statement) => leadership::absent_predecessor(session, last_win),
            Headline::Leads { .. } if last_win == 0 => leadership::returned_predecessor(session, self.news.last_move?),
            _ => None,
        }
    }

    /// The reaction with at least this rank that is most worth a remark.
    fn reaction(&self, statement: &Statement, rank_min: ReactionRank) -> Option<Remark> {
        let rank_min = if statement.admits_remark { rank_min } else { ReactionRank::Essential };
        match self.has_remarks(statement).then(|| reactions::remark(self.session, &self.news, rank_min))?? {
            // Who leads is no news, so it comes last.
            Remark::After(text) if self.is_about_leader(statement) => Some(Remark::Before(text)),
            remark => Some(remark),
        }
    }

    /// Reactions and the aftermath of a move are explained only under the standard rules, and in a calm cluster.
    fn has_remarks(&self, statement: &Statement) -> bool {
        let sim = self.session.sim();
        statement.stall.is_none() && sim.settings().protocol.changes().is_empty() && !has_steady_writes(sim)
    }

    /// The remark on a statement, with the topic of *Why?* if the remark changes that.
    fn remark(&self, statement: &Statement) -> Option<(Remark, Option<Topic>)> {
        let (session, news) = (self.session, &self.news);
        if let Some(text) = leadership::step_down(session, &news.milestones) {
            // An election that is under way or has been won since is of more interest than what has made it necessary.
            let has_successor = news.last_win_position() > news.last_step_down_position();
            let is_main_subject =
                matches!(statement.focus.topic, Topic::Leader | Topic::Election) && !self.is_election();
            return Some((Remark::Before(text), (is_main_subject && !has_successor).then_some(Topic::StepDown)));
        }
        if self.is_about_leader(statement)
            && let Some(text) = leadership::defeat(session, &news.milestones)
        {
            return Some((Remark::Before(text), Some(Topic::Defeat)));
        }
        let has_aftermath = statement.admits_remark && self.has_remarks(statement);
        let remark = self
            .reaction(statement, ReactionRank::Essential)
            .or_else(|| has_aftermath.then(|| faults::remark(session, news, &statement.text))?)
            .or_else(|| self.reaction(statement, ReactionRank::Unusual))
            .or_else(|| self.has_remarks(statement).then(|| aftermath::doomed_writes(news, &self.doomed_writes))?)
            .or_else(|| self.predecessor_news(statement).map(Remark::Before))
            .or_else(|| self.reaction(statement, ReactionRank::Background))
            .or_else(|| has_aftermath.then(|| aftermath::remark(session, news, &self.state, statement))?)?;
        Some((remark, None))
    }

    fn with_remark(&self, statement: Statement) -> Statement {
        let is_unstable = statement.stall.is_some_and(|stall| stall.symptom == Symptom::UnstableLeader);
        let remark_and_topic = match statement.focus.topic {
            Topic::Violation => faults::wiped_before_violation(self.session).map(|remark| (remark, None)),
            Topic::Loss => None,
            _ if is_unstable => None,
            _ => self.remark(&statement),
        };
        let Some((remark, topic)) = remark_and_topic else { return statement };
        let sentences = match remark {
            Remark::Before(text) => [text, statement.text],
            Remark::After(text) => [statement.text, text],
        };
        Statement {
            text: wording::phrases(self.session).join(sentences),
            focus: topic.map_or(statement.focus, Focus::on),
            ..statement
        }
    }
}

pub(crate) fn headline(session: &Session) -> Statement {
    let last_change = last_notable_change(session).map(|(_, change, _)| change);
    let moment = Moment::new(session, situation::classify(session.sim(), last_change));
    moment.with_remark(moment.describe())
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
