//! Draws the timeline in three lanes: marks for elections and actions, the bar of leaders, and the other branches or
//! the times of an imported log. Dragging on it seeks.

use super::moves::{MoveName, move_marks, position_for_key, symbol};
use crate::app::stage::cluster::ui::svg::px;
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::shapes::{shape, translation};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::playback::model::speed::to_f64;
use crate::app::stage::steps::view::moves::NamedMove;
use crate::app::stage::timeline::view::leader_timeline::{Axis, LeaderPeriod, LeaderTimeline};
use crate::app::stage::timeline::view::scale::{Scale, Target};
use crate::label;
use crate::raft::RoleKind;
use std::rc::Rc;
use yew::prelude::*;

// All lengths are pixels at a font size of 16 px.

/// The room at each end, for the playhead and the last mark.
const MARGIN: f64 = 6.0;
const BAR_TOP: f64 = 10.0;
const BAR_HEIGHT: f64 = 17.0;
const BAR_BOTTOM: f64 = BAR_TOP + BAR_HEIGHT;
/// The baseline of the text inside the bar.
const TEXT_BASELINE: f64 = BAR_TOP + 12.5;
/// The height of the strip for a leader that has a successor, but has not stepped down.
const STRIP_HEIGHT: f64 = 4.0;
/// The depths below the bar at which branches are drawn, in turn.
const BRANCH_DEPTHS: [f64; 3] = [2.5, 5.0, 7.5];
/// The width of a label of the axis.
const TICK_WIDTH: f64 = 72.0;

#[derive(Clone, PartialEq, Properties)]
pub struct TimelineBarProps {
    pub timeline: Rc<LeaderTimeline>,
    /// The labels for an imported log.
    pub axis: Option<Rc<Axis>>,
    /// The start and the end of each other branch.
    pub branch_spans_us: Vec<(u64, u64)>,
    /// All times here are places on this scale.
    pub scale: Rc<Scale>,
    pub position: u64,
    pub now_us: u64,
    pub width: f64,
    /// The user's font size, in pixels.
    pub rem: f64,
    /// The playhead, which each animation frame moves.
    pub playhead_ref: NodeRef,
    /// The clipping rectangle, which each animation frame extends to the playhead.
    pub past_clip_ref: NodeRef,
    pub on_seek: Callback<PlaybackMsg>,
}

/// The horizontal position of a time.
pub fn x_at_time(timeline: &LeaderTimeline, width: f64, rem: f64, time_us: u64) -> f64 {
    let margin = MARGIN * rem / 16.0;
    margin + to_f64(time_us.min(timeline.until_us)) / to_f64(timeline.until_us.max(1)) * (width - 2.0 * margin).max(1.0)
}

/// The time at a horizontal position.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a time of a run, not below 0")]
fn time_at(timeline: &LeaderTimeline, width: f64, rem: f64, x: f64) -> u64 {
    let margin = MARGIN * rem / 16.0;
    let fraction = (x - margin) / (width - 2.0 * margin).max(1.0);
    ((fraction.clamp(0.0, 1.0) * to_f64(timeline.until_us)) as u64).min(timeline.known_us)
}

impl TimelineBarProps {
    fn x(&self, time_us: u64) -> f64 {
        x_at_time(&self.timeline, self.width, self.rem, time_us)
    }

    fn x_after(&self, named: &NamedMove) -> f64 {
        self.x(self.scale.place_after(named))
    }

    /// Converts a length to the user's font size.
    fn scaled(&self, length: f64) -> f64 {
        length * self.rem / 16.0
    }

    fn rect(&self, class: Classes, (from_us, to_us): (u64, u64), top: f64, height: f64) -> Html {
        let (x, width) = (self.x(from_us), self.x(to_us) - self.x(from_us));
        html! { <rect {class} x={px(x)} y={px(self.scaled(top))} width={px(width)} height={px(self.scaled(height))} /> }
    }

    /// The first of the texts, which are ordered longest first, that fits into a period. Its font has 12 px, and it
    /// needs 14 px of padding.
    fn fitting_text<'a>(&self, texts: &'a [String], (from_us, to_us): (u64, u64)) -> Option<&'a String> {
        texts.iter().find(|text| self.scaled(line_width(text) * 12.0 + 14.0) < self.x(to_us) - self.x(from_us))
    }

    /// Draws the periods of leadership with an extra CSS class. Each has the full bar until the next leader is elected,
    /// and a thin strip below it from then on. They are drawn twice: pale for the whole run, and solid up to the
    /// playhead.
    fn leader_bars(&self, extra_class: &'static str) -> Html {
        let periods = &self.timeline.periods;
        let replaced_us = |index: usize| periods.get(index + 1).map_or(u64::MAX, |next| next.span_us.0);
        let draw_bar = |(index, period): (usize, &LeaderPeriod)| {
            let (elected_us, end_us) = period.span_us;
            let span_us = (elected_us, end_us.min(replaced_us(index)));
            let class = classes!("leadership", term_class(period.term), extra_class);
            let (x, y) = (self.x(elected_us) + self.scaled(8.0), self.scaled(TEXT_BASELINE));
            html! {
                <>
                    { self.rect(class, span_us, BAR_TOP, BAR_HEIGHT) }
                    if let Some(text) = self.fitting_text(&period.texts, span_us) {
                        <text class={classes!("owner-name", term_class(period.term), extra_class)} x={px(x)} y={px(y)}>
                            { text.clone() }
                        </text>
                    }
                </>
            }
        };
        let draw_strip = |(index, period): (usize, &LeaderPeriod)| {
            let (from_us, (_, to_us)) = (replaced_us(index), period.span_us);
            let class = classes!("leadership", "stale", term_class(period.term), extra_class);
            (from_us < to_us).then(|| self.rect(class, (from_us, to_us), BAR_BOTTOM - 0.5, STRIP_HEIGHT))
        };
        periods.iter().enumerate().map(draw_bar).chain(periods.iter().enumerate().filter_map(draw_strip)).collect()
    }

    /// An SVG path with a triangular flag on a pole for each action. One within 9 px of the previous flag is left out.
    fn action_flags(&self) -> String {
        let (mut path, mut last_x) = (String::new(), f64::MIN);
        let [pole_top, pole_bottom, width, height] = [1.5, BAR_TOP, 7.0, 3.0].map(|length| px(self.scaled(length)));
        for x in self.timeline.actions_us.iter().map(|&time_us| self.x(time_us)) {
            if x - last_x >= self.scaled(9.0) {
                path += &format!("M{} {pole_bottom}V{pole_top}l{width} {height}l-{width} {height}", px(x));
                last_x = x;
            }
        }
        path
    }

    /// The marks for elections, for the user's actions, and for the first safety violation. An election is the shape of
    /// a candidate with a radius of 4 px, centred in the lane above the bar.
    fn marks(&self) -> Html {
        // An election is left out if it would touch the flag of an action or the previous election.
        let mut last_x = f64::MIN;
        let campaigns = self.timeline.campaigns.iter().filter(|campaign| {
            let x = self.x(campaign.at_us);
            let is_on_flag = |&action_us: &u64| (self.x(action_us) + self.scaled(3.5) - x).abs() < self.scaled(9.0);
            let is_on_symbol = |named: &NamedMove| {
                symbol(named.action).is_some() && (self.x_after(named) - x).abs() < self.scaled(9.0)
            };
            let is_clear = x - last_x >= self.scaled(9.0)
                && !self.scale.moves.iter().any(is_on_symbol)
                && !self.timeline.actions_us.iter().any(is_on_flag);
            last_x = if is_clear { x } else { last_x };
            is_clear
        });
        html! {
            <>
                { move_marks(&self.scale.moves, &|named| self.x_after(named), self.x(self.scale.room_us()) - self.x(0), self.scaled(1.0)) }
                { for campaigns.map(|campaign| html! {
                    <path
                        class={classes!(
                            "asked",
                            term_class(campaign.term),
                            (campaign.at_us > self.now_us).then_some("ahead"),
                        )}
                        transform={translation((self.x(campaign.at_us), self.scaled(5.0)))}
                        d={shape(Some(RoleKind::Candidate), self.scaled(4.0))}
                    />
                }) }
                <path class="action-flag" d={self.action_flags()} />
                if let Some(time_us) = self.timeline.violation_us {
                    <path
                        class="alarm"
                        d={format!("M{} 0V{}", px(self.x(time_us)), px(self.scaled(BAR_BOTTOM + 6.0)))}
                    />
                }
            </>
        }
    }

    fn branch_lines(&self) -> Html {
        let draw_branch = |(&(from_us, to_us), depth): (&(u64, u64), &f64)| {
            let (x, y) = (self.x(from_us), self.scaled(BAR_BOTTOM));
            let end_x = self.x(to_us).max(x + self.scaled(MARGIN));
            let path = format!("M{} {}v{}H{}", px(x), px(y), px(self.scaled(*depth)), px(end_x));
            html! { <path class="branch" d={path} /> }
        };
        self.branch_spans_us.iter().zip(BRANCH_DEPTHS.iter().cycle()).map(draw_branch).collect()
    }

    /// The times of an imported log, and its periods without a leader.
    fn axis_labels(&self, axis: &Axis) -> Html {
        // `every_us` is the interval between ticks. If their labels would overlap, only every third is drawn.
        let is_crowded = self.x(self.timeline.tick_interval_us) - self.x(0) < self.scaled(TICK_WIDTH);
        let tick_label = |(tick_index, text): (u64, &String)| {
            let time_us = tick_index * self.timeline.tick_interval_us;
            let anchor_class = if tick_index == 0 {
                Some("first-tick")
            } else {
                (time_us >= self.timeline.until_us).then_some("last-tick")
            };
            let y = self.scaled(BAR_BOTTOM + 12.0);
            (!is_crowded || tick_index % 3 == 1)
                .then(|| html! { <text class={anchor_class} x={px(self.x(time_us))} y={px(y)}>{ text.clone() }</text> })
        };
        let outage_label = |&(span_us, ref texts): &((u64, u64), [String; 2])| {
            let (x, y) = (self.x(span_us.0.midpoint(span_us.1)), self.scaled(TEXT_BASELINE));
            let text = self.fitting_text(texts, span_us)?;
            Some(html! { <text class="outage" x={px(x)} y={px(y)}>{ text.clone() }</text> })
        };
        (0..).zip(&axis.ticks).filter_map(tick_label).chain(axis.outages.iter().filter_map(outage_label)).collect()
    }
}

#[component]
pub fn TimelineBar(props: &TimelineBarProps) -> Html {
    let TimelineBarProps { timeline, scale, axis, playhead_ref, past_clip_ref, .. } = props;
    let svg = use_node_ref();
    // The position after the move whose name is shown.
    let pointed_end = use_state_eq(|| None::<u64>);
    let point = {
        let (props, svg, pointed_end) = (props.clone(), svg.clone(), pointed_end.clone());
        Callback::from(move |event: PointerEvent| {
            let Some(svg) = svg.cast::<web_sys::Element>() else { return };
            let x = f64::from(event.client_x()) - svg.get_bounding_client_rect().left();
            let target = props.scale.target_at(time_at(&props.timeline, props.width, props.rem, x));
            pointed_end.set(if let Target::Move(named) = target { Some(named.end) } else { None });
            // Seeking continues while the primary button (bit 0) is down, even outside the timeline.
            if event.buttons() & 1 == 1 {
                let _ = svg.set_pointer_capture(event.pointer_id());
                props.on_seek.emit(match target {
                    Target::Move(named) => PlaybackMsg::GoToStep(named.end),
                    Target::Position(position) => PlaybackMsg::GoToStep(position),
                    Target::Time(at_us) => PlaybackMsg::GoTo(at_us),
                });
            }
        })
    };
    let onkeydown = {
        let (props, pointed_end) = (props.clone(), pointed_end.clone());
        move |event: KeyboardEvent| {
            let has_modifier = event.shift_key() || event.alt_key() || event.ctrl_key() || event.meta_key();
            if !has_modifier && let Some(position) = position_for_key(&props.scale.moves, props.position, &event.key())
            {
                event.prevent_default();
                pointed_end.set(Some(position));
                props.on_seek.emit(PlaybackMsg::GoToStep(position));
            }
        }
    };
    let hide_name = {
        let pointed_end = pointed_end.clone();
        Callback::from(move |()| pointed_end.set(None))
    };
    // A finger leaves as soon as it has tapped, so the name stays until the focus moves on.
    let onpointerleave = {
        let hide_name = hide_name.clone();
        move |event: PointerEvent| {
            if event.pointer_type() != "touch" {
                hide_name.emit(());
            }
        }
    };
    let pointed_move = scale.moves.iter().find(|named| Some(named.end) == *pointed_end);
    let is_slider = !scale.moves.is_empty();
    let past_moves = &scale.moves[..scale.moves.partition_point(|named| named.end <= props.position)];
    let value_text = || past_moves.last().map_or_else(|| label!("page-timeline-start"), |named| named.name());
    // The playhead is a line across the bar, with a triangle of height `tip_height` below it.
    let [top, bottom, tip_height] = [BAR_TOP, BAR_BOTTOM + 2.0, 5.0].map(|length| px(props.scaled(length)));
    let playhead_path =
        format!("M0 {top}V{bottom}m-{tip_height} {tip_height}l{tip_height} -{tip_height}l{tip_height} {tip_height}z");
    html! {
        <>
            <svg
                class="time"
                ref={svg}
                role={if is_slider { "slider" } else { "img" }}
                tabindex={is_slider.then_some("0")}
                aria-valuemax={is_slider.then(|| scale.moves.len().to_string())}
                aria-valuenow={is_slider.then(|| past_moves.len().to_string())}
                aria-valuetext={is_slider.then(value_text)}
                aria-label={label!("page-timeline")}
                onpointerdown={point.clone()}
                onpointermove={point}
                {onpointerleave}
                onfocusout={hide_name.reform(|_| ())}
                {onkeydown}
            >
                { props.rect(classes!("axis"), (0, timeline.until_us), BAR_TOP, BAR_HEIGHT) }
                <g>{ props.marks() }</g>
                <path class="now" ref={playhead_ref.clone()} d={playhead_path} />
                // The playhead and the line of a violation pass behind the bars, so that they never strike out their text.
                <g>
                    { for timeline.periods.iter().map(|period| props.rect(classes!("backing"), period.span_us, BAR_TOP, BAR_HEIGHT)) }
                </g>
                <g aria-hidden="true">{ props.leader_bars("ahead") }</g>
                <clipPath id="past">
                    <rect ref={past_clip_ref.clone()} height="100%" />
                </clipPath>
                <g clip-path="url(#past)">{ props.leader_bars("") }</g>
                <g>{ props.branch_lines() }</g>
                <g>{ for axis.iter().map(|axis| props.axis_labels(axis)) }</g>
            </svg>
            if let Some(named) = pointed_move {
                <MoveName name={named.name()} share={props.x_after(named) / props.width.max(1.0)} />
            }
        </>
    }
}
