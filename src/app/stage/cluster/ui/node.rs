//! Draws one node. Its shape shows its role, the arc around it is its election timer, and the tag below it has its
//! term. Its [badges](crate::app::stage::cluster::view::badges::Badges), such as its vote or its clock rate, appear as
//! a caption or as *plates*: small framed labels stacked above it.
//!
//! The origin is the node's centre, and y points down. Offsets and sizes are multiples of the node's radius or of
//! `rem`, the root font size, so that the drawing scales with both. A text is centred vertically by lowering its
//! baseline by 0.33 of its font size.

use super::animation::NodeRefs;
use crate::app::common::view::wording::term_letter;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::{ClusterInput, px, role_class};
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::badges::{Badges, PLATE_REM};
use crate::app::stage::cluster::view::captions::{Caption, LastHeard};
use crate::app::stage::cluster::view::layout::NodePosition;
use crate::app::stage::cluster::view::placement::{WORDS_RADIUS_MIN_REM, float};
use crate::app::stage::cluster::view::scene::{self, NO_TERM};
use crate::app::stage::cluster::view::shapes::{pause_bars, shape, text_columns, text_width, timer_tip, translation};
use crate::label;
use std::rc::Rc;
use yew::prelude::*;

/// The smallest text, in rem.
const TEXT_REM: f64 = 0.75;

#[derive(Clone, PartialEq, Properties)]
pub struct NodeProps {
    pub node: Rc<scene::Node>,
    /// Empty if the node has only a number.
    pub name: String,
    pub badges: Badges,
    /// The label of the node for which it has voted.
    pub vote: Option<String>,
    /// Whether there is room for a caption outside the node.
    pub has_room_for_caption: bool,
    pub position: NodePosition,
    pub rem: f64,
    /// Whether it is in the upper half of the ring, and has room for a caption above it.
    pub is_in_upper_half: bool,
    /// Whether no link passes below it.
    pub has_room_below: bool,
    /// The letter of its side of a partition.
    pub partition_letter: Option<char>,
    pub refs: NodeRefs,
    pub is_selected: bool,
    /// Whether the text of a lesson is about it.
    pub is_referenced: bool,
    /// Set if the student chose it as the answer in a lesson. The value says whether its flag points to the left.
    pub answer_flag: Option<bool>,
    pub on_press: Callback<ClusterInput>,
}

#[component]
pub fn Node(props: &NodeProps) -> Html {
    let NodeProps { node, name, badges, vote, position, is_in_upper_half, refs, on_press, .. } = props;
    let (radius, rem, measures) = (position.radius, props.rem, &position.measures);
    let (role_word, has_timer, timer_radius) = (node.word, node.fuse.is_some(), measures.ring);
    // A large node spells out its role and its term, as in "leader" and "term 2". A small one shows only "t2".
    let has_room_for_words = radius >= WORDS_RADIUS_MIN_REM * rem;
    let role_word_y = radius * 0.04 + (rem * 0.78).max(radius * 0.38);
    let term_tag_y = if has_room_for_words { radius.max(role_word_y + rem * 0.8) } else { radius.max(rem * 1.15) };
    let term_tag = if has_room_for_words {
        format!("{} {}", node.term_word, node.term)
    } else {
        format!("{}{}", term_letter(node.term_word), node.term)
    };
    let selection = Selected::Node(node.id);
    let onclick = on_press.reform(move |event: MouseEvent| {
        event.stop_propagation();
        ClusterInput::Select(selection)
    });
    let outline = shape(node.role, if has_timer { timer_radius + radius * 0.14 } else { radius * 1.13 });
    let class = classes!(
        "node",
        role_class(node.role),
        term_class(node.term),
        node.is_observer.then_some("observes"),
        props.is_selected.then_some("chosen"),
        props.is_referenced.then_some("referenced"),
        node.is_broken.then_some("broken"),
        badges.last_heard.as_ref().map(|_| "remote"),
    );
    let vote_text = vote.clone().map(|name| label!("node-voted-for", node = name));
    let caption_text = badges.caption.map(Caption::text);
    let reserve_text = badges.reserve.as_ref().map(|(name, value)| format!("{name} {value}"));
    let description_parts = [
        vote_text.as_ref(),
        Some(&node.hint),
        Some(&badges.tally_text),
        Some(&badges.rejections_text),
        caption_text.as_ref(),
        badges.clock_rate_text.as_ref(),
        badges.work_text.as_ref(),
        badges.value.as_ref(),
        badges.note.as_ref(),
        reserve_text.as_ref(),
    ];
    let description =
        description_parts.into_iter().flatten().filter(|text| !text.is_empty()).cloned().collect::<Vec<_>>().join(", ");
    // The badges are stacked upwards from the node's upper edge.
    let nameplate = Some(name).filter(|name| !name.is_empty() && **name != node.label);
    let plates = [
        nameplate.map(|name| ("nameplate", name)),
        badges.clock_rate_text.as_ref().map(|rate| ("nameplate clock-rate", rate)),
    ];
    let plates: Vec<_> = plates.into_iter().flatten().collect();
    let plate_transform = |level: usize| translation((0.0, -radius - 0.25 * rem - PLATE_REM * rem * float(level)));
    let has_tally = node.votes.is_some() || badges.ballot.is_some();
    let word_width = text_width(role_word) * TEXT_REM * rem;
    let word_fits = has_room_for_words && word_width <= 2.3 * radius;
    // A word that is slightly too wide is condensed.
    let condensed_width = (word_width > 1.7 * radius).then(|| px(1.7 * radius));
    // There is room for one caption. The first choice is the one in the badges, such as "learner", unless the word
    // inside the node says the same. Next comes the role, if it does not fit inside, and then the vote.
    let role_caption = Some(role_word).filter(|_| has_room_for_words && !word_fits && !node.is_paused);
    let is_shown =
        |caption: Caption| caption == Caption::You || has_room_for_words && !(word_fits && caption.is_implied_by(node));
    // Small nodes are too close together for the text "not heard". Showing no time says the same.
    let last_heard = badges.last_heard.filter(|&heard| has_room_for_words || heard != LastHeard::Never);
    let caption = caption_text.as_deref().filter(|_| badges.caption.is_some_and(is_shown)).or(role_caption);
    // A vote that cannot be the caption becomes a plate above the node.
    let vote_caption = vote_text.as_deref().filter(|_| props.has_room_for_caption && caption.is_none());
    let vote_plate = vote.as_ref().filter(|_| vote_caption.is_none());
    let vote_plate = vote_plate.map(|name| {
        if has_room_for_words { label!("inspector-vote-for", node = name.as_str()) } else { format!("→{name}") }
    });
    let caption = caption.or(vote_caption);
    let has_plate = !plates.is_empty() || vote_plate.is_some() || badges.work_text.is_some() || badges.note.is_some();
    let caption_y =
        if *is_in_upper_half && !has_plate && !has_tally { -timer_radius - 0.3 * rem } else { term_tag_y + 1.4 * rem };
    let pause_bars_at = if has_room_for_words { (0.0, radius * 0.25) } else { (radius * 0.6, -radius * 0.2) };
    // The font shrinks for each character of the label after the second.
    let label_font_size = (radius * (0.76 - 0.13 * (text_columns(&node.label) - 2.0).max(0.0))).max(TEXT_REM * rem);
    html! {
        <g
            {class}
            ref={refs.node.clone()}
            transform={translation(position.at)}
            role="button"
            tabindex="0"
            aria-label={node.name.clone()}
            aria-description={description}
            data-node={node.id.to_string()}
            {onclick}
        >
            <circle class="target" r={px(measures.outer.max(22.0))} />
            if has_timer {
                <path class="fuse" ref={refs.timer_arc.clone()} />
                <path class="timer-tip" ref={refs.timer_tip.clone()} d={timer_tip(radius)} />
            }
            <path
                class="outline"
                d={outline}
            />
            // A new shape is a new element, so that its entry animation plays.
            <path key={role_word} class="body" d={shape(node.role, radius)} />
            <text
                class="id"
                font-size={px(label_font_size)}
                y={px(if has_room_for_words { radius * 0.02 } else { label_font_size * 0.28 })}
            >
                { node.label.clone() }
            </text>
            if node.is_paused {
                <path class="pause-bars" transform={translation(pause_bars_at)} d={pause_bars(radius * 0.3)} />
            } else if word_fits {
                <text
                    class="role-caption"
                    font-size={px((radius * 0.3).clamp(TEXT_REM * rem, (0.8125 * rem).max(0.22 * radius)))}
                    y={px(role_word_y)}
                    textLength={condensed_width}
                    lengthAdjust="spacingAndGlyphs"
                >
                    { role_word }
                </text>
            }
            if let Some(when) = last_heard {
                <text
                    class="caption"
                    y={px(if *is_in_upper_half { -radius - 0.4 * rem } else { radius + 0.85 * rem })}
                >
                    { when.text() }
                </text>
            }
            if let Some(value) = &badges.value {
                { value_box(value, position, rem, props.has_room_below) }
            }
            if let Some((name, value)) = &badges.reserve {
                { reserve_box(name, value, radius, rem) }
            }
            if let Some(note) = &badges.note {
                <g
                    class="nameplate fact"
                    transform={translation((0.0, -timer_radius.max(radius + 0.7 * rem) - 0.75 * rem))}
                >
                    { plate(note, 1.1 * rem, Corners::Square) }
                </g>
            }
            if node.term != NO_TERM {
                <g class="term-tag" transform={translation((0.0, term_tag_y))}>
                    { plate(&term_tag, rem, Corners::Round) }
                </g>
            }
            { for plates.iter().enumerate().map(|(index, &(class, text))| html! {
                <g {class} transform={plate_transform(index)}>
                    { plate(&shortened(text, &node.label, (3.2 * radius / rem).max(4.5)), rem, Corners::Square) }
                </g>
            }) }
            if let Some(caption) = caption {
                <text
                    class={classes!("caption", (role_caption == Some(caption)).then_some("role-name"))}
                    y={px(caption_y)}
                >
                    { caption.to_owned() }
                </text>
            }
            if let Some(letter) = props.partition_letter {
                <g class="partition-side" transform={translation((-0.95 * radius, -0.7 * radius))}>
                    { plate(&letter.to_string(), rem, Corners::Square) }
                </g>
            }
            if let Some(work) = &badges.work_text {
                <g class="nameplate busy" transform={plate_transform(plates.len())}>
                    { work_plate(work, badges.work_span_us.is_some(), &refs.work_bar, rem) }
                </g>
            }
            if let Some((granted, needed)) = node.votes.filter(|_| badges.ballot.is_none()) {
                // A plain count such as "2/3", for an imported log, which does not say how each voter responded.
                <g class="tally vote" transform={plate_transform(plates.len())}>
                    { plate(&format!("{granted}/{needed}"), rem, Corners::Round) }
                </g>
            }
            if let Some(text) = &vote_plate {
                <g class="vote" transform={plate_transform(plates.len() + usize::from(badges.work_text.is_some()))}>
                    { plate(text, rem, Corners::Round) }
                </g>
            }
            if let Some(points_left) = props.answer_flag {
                { answer_flag(position, rem, points_left) }
            }
        </g>
    }
}

/// As much of a name as fits in a width. Usually the end is cut off. If that would remove the `label` that identifies
/// the node, the start is cut off instead: `10.0.0.17` with the label `17` becomes `…0.17`.
fn shortened(name: &str, label: &str, width_rem: f64) -> String {
    // Remove the invisible Unicode marks that isolate the direction of a text.
    let name = name.trim_matches(['\u{2068}', '\u{2069}']);
    let fits = |text: &str| text_width(text) * TEXT_REM <= width_rem;
    if fits(name) {
        return name.to_owned();
    }
    let end = name.char_indices().map(|(end, _)| end).take_while(|&end| fits(&name[..end])).last().unwrap_or(0);
    let start = name.char_indices().map(|(start, _)| start).find(|&start| fits(&name[start..])).unwrap_or(name.len());
    match name.rfind(label) {
        Some(label_start) if label_start >= start && label_start + label.len() > end => format!("…{}", &name[start..]),
        _ => format!("{}…", &name[..end]),
    }
}

#[derive(Clone, Copy)]
enum Corners {
    Round,
    Square,
}

/// Text on a plate that is centred on the origin.
fn plate(text: &str, rem: f64, corners: Corners) -> Html {
    let font_size = TEXT_REM * rem;
    let (width, height) = ((text_width(text) + 1.0) * font_size, 1.4 * font_size);
    html! {
        <>
            <rect
                x={px(-width / 2.0)}
                y={px(-height / 2.0)}
                width={px(width)}
                height={px(height)}
                rx={px(if matches!(corners, Corners::Round) { height / 2.0 } else { 3.0 })}
            />
            <text y={px(0.33 * font_size)}>{ text.to_owned() }</text>
        </>
    }
}

/// The value that a node stores, below the node or on its lower edge.
fn value_box(value: &str, position: &NodePosition, rem: f64, is_below: bool) -> Html {
    let font_size = (0.36 * position.radius).max(0.8125 * rem);
    let (half_width, half_height) = if is_below {
        (2.1 * font_size, 0.9 * font_size)
    } else {
        ((text_width(value) / 2.0 + 0.5) * font_size, 0.7 * font_size)
    };
    let centre_y = if is_below {
        position.measures.ring + 0.5 * font_size + half_height
    } else {
        position.radius + 0.2 * font_size
    };
    html! {
        <g class="stored-value" transform={translation((0.0, centre_y))}>
            <rect
                x={px(-half_width)}
                y={px(-half_height)}
                width={px(2.0 * half_width)}
                height={px(2.0 * half_height)}
                rx={px(0.4 * font_size)}
            />
            <text y={px(0.33 * font_size)} font-size={px(font_size)}>{ value.to_owned() }</text>
        </g>
    }
}

/// A box to the right of a node for its backup, which is a spare machine or an archive, with the value stored there.
fn reserve_box(name: &str, value: &str, radius: f64, rem: f64) -> Html {
    let font_size = (0.28 * radius).max(0.8125 * rem);
    let half_width = 2.5 * font_size;
    html! {
        <g
            class="reserve"
            transform={translation((1.5 * radius + half_width, 0.6 * radius))}
            font-size={px(font_size)}
        >
            <rect
                x={px(-half_width)}
                y={px(-0.7 * half_width)}
                width={px(2.0 * half_width)}
                height={px(1.4 * half_width)}
                rx={px(0.4 * font_size)}
            />
            <text y={px(-0.3 * font_size)}>{ name.to_owned() }</text>
            <text class="content" y={px(font_size)}>{ value.to_owned() }</text>
        </g>
    }
}

/// A plate whose lower edge is a progress bar. The frame loop fills the bar.
fn work_plate(text: &str, has_progress: bool, progress_bar_ref: &NodeRef, rem: f64) -> Html {
    let font_size = TEXT_REM * rem;
    let half_width = (text_width(text) + 1.0) * font_size / 2.0;
    let lower_edge = format!("M{} {}H{}", px(-half_width), px(0.7 * font_size), px(half_width));
    html! {
        <>
            { plate(text, rem, Corners::Square) }
            if has_progress {
                <path ref={progress_bar_ref.clone()} pathLength="100" d={lower_edge} />
            }
        </>
    }
}

/// The flag on the node that the student chose. Near the top edge it is drawn lower, so that it is not clipped.
fn answer_flag(position: &NodePosition, rem: f64, points_left: bool) -> Html {
    // The path is a pole 54 units high with a swallow-tailed flag. A unit is a pixel at a root font size of 16.
    let (x_direction, d, x) = if points_left {
        (-1.0, "M0 0V-54H-46L-39 -44L-46 -34H0", "-20")
    } else {
        (1.0, "M0 0V-54H46L39 -44L46 -34H0", "20")
    };
    let (radius, scale) = (position.radius, rem / 16.0);
    let pole_base_y = (-radius * 0.39).max(56.0 * scale - position.at.1);
    let transform = format!(
        "translate({} {}) scale({})",
        px(x_direction * radius.max(2.0 * rem) * 0.92),
        px(pole_base_y),
        px(scale)
    );
    html! {
        <g class="guess-flag" {transform}>
            <path {d} />
            <text {x} y="-39.5">{ label!("lessons-you") }</text>
        </g>
    }
}
