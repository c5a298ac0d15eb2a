//! Renders the row below a practice problem: the controls of its replay, and a button for each
//! [decision](crate::app::places::practice) of *Play a node*, or for each candidate of an election.

use super::motion::prefers_reduced_motion;
use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::places::practice::model::prompt::short_name;
use crate::app::places::practice::model::replay::{Replay, ReplayMsg};
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::playback::ui::transport::Transport;
use crate::label;
use crate::practice::{Candidacy, Question};
use gloo_timers::callback::Interval;
use yew::prelude::*;

/// How long a replay shows each change.
const CHANGE_MS: u32 = 1_200;

#[derive(PartialEq, Properties)]
struct PlayerProps {
    is_playing: bool,
    /// The current position and the last one, counted from the first.
    frames: (usize, usize),
    send: Callback<ReplayMsg>,
}

/// The playback buttons, and the timer that advances the replay.
#[component]
fn Player(PlayerProps { is_playing, frames, send }: &PlayerProps) -> Html {
    let (on_tick, on_pause) = (send.clone(), send.clone());
    use_effect_with(*is_playing, move |is_playing| {
        let timer = is_playing.then(|| Interval::new(CHANGE_MS, move || on_tick.emit(ReplayMsg::Tick)));
        move || drop(timer)
    });
    // With reduced motion, nothing plays until the student asks for it.
    let starts_playing = *is_playing;
    use_effect_with((), move |()| {
        if starts_playing && prefers_reduced_motion() {
            on_pause.emit(ReplayMsg::Playback(PlaybackMsg::PlayPause));
        }
    });
    html! { <Transport is_playing={*is_playing} frame_progress={*frames} send={send.reform(ReplayMsg::Playback)} /> }
}

fn player(Replay { positions, position, is_playing, .. }: &Replay, send: &Callback<AnswerMsg>) -> Html {
    let frames = ((positions.start..*position).count(), positions.clone().count());
    html! { <Player is_playing={*is_playing} {frames} send={send.reform(AnswerMsg::Replay)} /> }
}

/// The text of each button, whether it is the current one, and its message.
fn button_specs(attempt: &Attempt) -> Vec<(String, bool, AnswerMsg)> {
    let (verdicts, replay) = (attempt.verdicts(), attempt.replay.as_ref());
    match (&attempt.problem.question, replay) {
        (Question::Run { decisions, .. }, _) => {
            // During the replay, the current decision is the last one that it has passed.
            let current_index = replay.map_or(Some(attempt.decision_index), |replay| {
                decisions.iter().rposition(|problem| problem.run.position < replay.position)
            });
            let button = |(index, decision)| {
                let verdict_mark = verdicts.get(index).map_or("", |&is_correct| if is_correct { "✓ " } else { "✗ " });
                (
                    format!("{verdict_mark}{}", short_name(decision)),
                    current_index == Some(index),
                    AnswerMsg::Show(index),
                )
            };
            // Only the answered decisions and the next one get a button.
            decisions.iter().enumerate().take(verdicts.len() + 1).map(button).collect()
        }
        (Question::Election(election), Some(replay)) => {
            let button = |(index, candidacy): (usize, &Candidacy)| {
                let text = label!("practice-node", node = candidacy.id.0 + 1);
                (text, index == replay.demonstration_index, AnswerMsg::Demonstrate(index))
            };
            election.candidacies.iter().enumerate().map(button).collect()
        }
        _ => Vec::new(),
    }
}

pub fn replay_controls(attempt: &Attempt, send: &Callback<AnswerMsg>) -> Html {
    let button = |(text, is_current, msg): (String, bool, _)| {
        html! {
            <Button size={ButtonSize::Small} current={is_current.then_some("step")} onclick={click_handler(msg, send)}>
                { text }
            </Button>
        }
    };
    html! {
        <div class="decisions">
            <>{ for attempt.replay.iter().map(|replay| player(replay, send)) }</>
            <div class="event-strip" role="group" aria-label={label!("page-timeline")}>
                { for button_specs(attempt).into_iter().map(button) }
            </div>
        </div>
    }
}
