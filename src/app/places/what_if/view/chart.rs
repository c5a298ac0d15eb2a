//! Draws an experiment's results as SVG. [`chart`] shows the cumulative distribution of a measure, with a curve for
//! each compared [setting](crate::experiment::Setting). [`sweep_chart`] shows how the trials' endings, such as a split
//! vote, depend on the parameter that a [`Sweep`] varies.

use super::{finding, wording};
use crate::experiment::{Measure, Report, Summary, Sweep, published, ranked};
use crate::label;
use html_escape::encode_quoted_attribute;
use std::fmt::Write;

/// Each curve differs in colour and in its dashes.
const STROKES: [(&str, &str); 6] = [
    ("#2f7fd1", "none"),
    ("#d55e00", "8 3"),
    ("#009e73", "2 3"),
    ("#b565a7", "10 3 2 3"),
    ("#a07c00", "4 4"),
    ("#7f7f7f", "14 4"),
];
/// The number of selectable trials on a curve.
const POINTS_PER_CURVE: usize = 20;
/// The number of segments of a curve.
const SEGMENTS_PER_CURVE: usize = 200;
/// The layout in pixels: the margins around the plot, its height, and where the legend begins.
const MARGIN_LEFT: f64 = 48.0;
const MARGIN_RIGHT: f64 = 24.0;
const MARGIN_TOP: f64 = 12.0;
const PLOT_HEIGHT: f64 = 200.0;
const LEGEND_TOP: f64 = 270.0;
const LEGEND_ROW_HEIGHT: f64 = 20.0;

/// The horizontal axis. It is logarithmic if the values span more than a factor of 30.
struct Axis {
    min: f64,
    max: f64,
    is_logarithmic: bool,
    width: f64,
}

impl Axis {
    fn new(values: impl Iterator<Item = f64> + Clone, width: f64) -> Self {
        let (min, max) = (values.clone().fold(f64::INFINITY, f64::min), values.fold(0.0, f64::max));
        let is_logarithmic = min > 0.0 && max / min > 30.0;
        // The range is padded, so that the extreme values do not lie on the edge.
        let (min, max) = if is_logarithmic { (min / 1.2, max * 1.2) } else { (0.0, (max * 1.05).max(1.0)) };
        Self { min, max, is_logarithmic, width }
    }

    fn x(&self, value: f64) -> f64 {
        let share = if self.is_logarithmic {
            (value / self.min).log(self.max / self.min)
        } else {
            (value - self.min) / (self.max - self.min)
        };
        MARGIN_LEFT + share * self.width
    }

    /// Round values to label: 1, 2 or 5 times a power of ten.
    fn ticks(&self) -> Vec<f64> {
        let powers = || (-2..9).map(|exponent| 10_f64.powi(exponent));
        if self.is_logarithmic {
            // The ticks at 2 and 5 fit only if each power of ten gets more than 130 pixels.
            let factors: &[f64] =
                if (self.max / self.min).log10() * 130.0 < self.width { &[1.0, 2.0, 5.0] } else { &[1.0] };
            let ticks = powers().flat_map(|power| factors.iter().map(move |factor| factor * power));
            return ticks.filter(|value| (self.min..=self.max).contains(value)).collect();
        }
        let mut steps = powers().flat_map(|power| [power, 2.0 * power, 5.0 * power]);
        // The smallest step that keeps the ticks at least 60 pixels apart.
        let step = steps.find(|step| (self.max - self.min) / step <= self.width / 60.0).unwrap_or(self.max);
        let first_multiple = (self.min / step).ceil();
        (0..=20)
            .map(|count| (first_multiple + f64::from(count)) * step)
            .take_while(|&value| value <= self.max)
            .collect()
    }
}

/// The vertical position of a share from 0 to 1.
fn y_of_share(share: f64) -> f64 {
    MARGIN_TOP + (1.0 - share) * PLOT_HEIGHT
}

fn write_text(svg: &mut String, (x, y): (f64, f64), anchor: &str, content: &str) {
    let _ = write!(
        svg,
        r#"<text x="{x:.1}" y="{y:.1}" text-anchor="{anchor}" fill="currentColor">{}</text>"#,
        encode_quoted_attribute(content)
    );
}

/// Draws the grid lines and the labels of both axes. The small offsets, in pixels, move the labels clear of the plot.
fn write_grid(svg: &mut String, axis: &Axis, axis_title: String) {
    let axis_title = if axis.is_logarithmic { label!("experiment-logarithmic", name = axis_title) } else { axis_title };
    let mut grid_path = String::new();
    for percent in [0, 25, 50, 75, 100] {
        let y = y_of_share(f64::from(percent) / 100.0);
        let _ = write!(grid_path, "M{MARGIN_LEFT} {y}h{}", axis.width);
        write_text(svg, (MARGIN_LEFT - 6.0, y + 4.0), "end", &format!("{percent}%"));
    }
    for value in axis.ticks() {
        let _ = write!(grid_path, "M{:.1} {MARGIN_TOP}v{PLOT_HEIGHT}", axis.x(value));
        write_text(svg, (axis.x(value), y_of_share(0.0) + 18.0), "middle", &wording::number(value));
    }
    write_text(svg, (MARGIN_LEFT + axis.width / 2.0, y_of_share(0.0) + 38.0), "middle", &axis_title);
    let _ = write!(svg, r#"<path d="{grid_path}" stroke="currentColor" opacity="0.2" fill="none"/>"#);
}

fn stroke_attributes(setting_index: usize) -> String {
    let (colour, dashes) = STROKES[setting_index % STROKES.len()];
    format!(r#"fill="none" stroke="{colour}" stroke-width="2" stroke-dasharray="{dashes}""#)
}

/// Draws one setting's curve from the number and the value of each trial, in ascending order. Trials that reached the
/// time limit have no value, so the curve can end below 100 %. Each point names its trial, which a click opens.
fn write_curve(svg: &mut String, axis: &Axis, setting_index: usize, ranked_trials: &[(u32, Option<f64>)]) {
    let finished_count = ranked_trials.partition_point(|(_, value)| value.is_some());
    // Picks evenly spaced trials that divide the curve into `count` parts. Each is the trial's number, x and y.
    let samples = |count: usize| {
        let mut ranks: Vec<usize> = (0..=count).map(|step| step * finished_count.saturating_sub(1) / count).collect();
        ranks.dedup();
        let point = |rank: usize| {
            let &(trial_number, value) = ranked_trials.get(rank)?;
            Some((trial_number, axis.x(value?), y_of_share((rank + 1) as f64 / ranked_trials.len() as f64)))
        };
        ranks.into_iter().filter_map(point).collect::<Vec<_>>()
    };
    let curve_points = samples(SEGMENTS_PER_CURVE);
    let Some((_, start_x, _)) = curve_points.first() else { return };
    let mut path = format!("M{start_x:.1} {}", y_of_share(0.0));
    curve_points.iter().for_each(|(_, x, y)| _ = write!(path, "H{x:.1}V{y:.1}"));
    let _ = write!(svg, r#"<path d="{path}" {}/>"#, stroke_attributes(setting_index));
    // The wide, invisible stroke makes a point easier to click.
    for (trial_number, x, y) in samples(POINTS_PER_CURVE) {
        let (colour, _) = STROKES[setting_index % STROKES.len()];
        let _ = write!(
            svg,
            r#"<circle cx="{x:.1}" cy="{y:.1}" r="2.5" fill="{colour}" stroke="{colour}" stroke-opacity="0" stroke-width="14" data-trial="{setting_index} {trial_number}"/>"#
        );
    }
}

/// A sample of a setting's curve, for its row in a table.
pub fn swatch(setting_index: usize) -> String {
    format!(
        r#"<svg width="30" height="8" aria-hidden="true"><path d="M0 4h30" {}/></svg>"#,
        stroke_attributes(setting_index)
    )
}

/// The chart at a width in pixels. Triangles mark the values in the Raft paper. An exported chart has a legend and a
/// background of its own.
pub fn chart(report: &Report, measure: Measure, width: f64, is_export: bool) -> String {
    let preset = report.study().design().preset;
    let curves: Vec<_> = report.settings().map(|(_, trials)| ranked(trials, measure)).collect();
    let published_results: Vec<_> = report
        .settings()
        .map(|(setting, _)| published(preset, setting).filter(|_| measure == Measure::Leaderless))
        .collect();
    let values = curves
        .iter()
        .flatten()
        .filter_map(|&(_, value)| value)
        .chain(published_results.iter().flatten().map(|result| f64::from(result.ms())));
    let (axis, mut svg) = (Axis::new(values, width - MARGIN_LEFT - MARGIN_RIGHT), String::new());
    write_grid(&mut svg, &axis, wording::measure(measure));
    for (index, (setting, _)) in report.settings().enumerate() {
        write_curve(&mut svg, &axis, index, &curves[index]);
        if let Some(published_result) = published_results[index] {
            let (x, (colour, _)) = (axis.x(published_result.ms().into()), STROKES[index]);
            let _ = write!(
                svg,
                r#"<path class="published" d="M{x:.1} {}l6 10h-12z" fill="{colour}"/>"#,
                y_of_share(0.0) - 10.0
            );
        }
        if is_export {
            let y = LEGEND_TOP + LEGEND_ROW_HEIGHT * index as f64;
            let published_note =
                published_results[index].map(|result| format!(" · ▲ {}", wording::published_result(result)));
            let name = wording::setting(setting) + &published_note.unwrap_or_default();
            let _ = write!(svg, r#"<path d="M{MARGIN_LEFT} {y}h30" {}/>"#, stroke_attributes(index));
            write_text(&mut svg, (MARGIN_LEFT + 38.0, y + 4.0), "start", &name);
        }
    }
    let height = LEGEND_TOP + if is_export { LEGEND_ROW_HEIGHT * curves.len() as f64 } else { -10.0 };
    svg_document(&svg, (width, height), &label!("experiment-chart", measure = wording::measure(measure)), is_export)
}

/// Plots the share of each ending against the swept value. If no trial had an election or reached the time limit, it
/// plots the median of the measure instead, as a share of its largest value.
pub fn sweep_chart(
    report: &Report,
    sweep: Sweep,
    measure: Measure,
    node_names: &[String],
    width: f64,
    is_export: bool,
) -> String {
    let (values, summaries): (_, Vec<_>) =
        (sweep.values(), report.settings().map(|(_, trials)| Summary::of(trials)).collect());
    let mut endings = Vec::new();
    for (ending, _) in summaries.iter().flat_map(Summary::endings).filter(|(_, share)| share.count > 0) {
        if !endings.contains(&ending) {
            endings.push(ending);
        }
    }
    let share = |summary: &Summary, ending| {
        Some(summary.endings().find(|&(other_ending, _)| other_ending == ending).map_or(0.0, |(_, rate)| rate.share))
    };
    let ending_line = |ending| {
        (finding::ending_name(ending, node_names), summaries.iter().map(|summary| share(summary, ending)).collect())
    };
    let mut lines: Vec<(String, Vec<Option<f64>>)> = endings.into_iter().map(ending_line).collect();
    if lines.is_empty() {
        let medians: Vec<_> = report.settings().map(|(_, trials)| finding::median(trials, measure)).collect();
        let median_max = medians.iter().flatten().fold(f64::MIN_POSITIVE, |median_max, &median| median_max.max(median));
        let name =
            label!("experiment-relative", measure = wording::measure(measure), top = wording::number(median_max));
        lines.push((name, medians.into_iter().map(|median| Some(median? / median_max)).collect()));
    }
    let axis = Axis {
        min: sweep.from.into(),
        max: sweep.to.max(sweep.from.saturating_add(1)).into(),
        is_logarithmic: false,
        width: width - MARGIN_LEFT - MARGIN_RIGHT,
    };
    let mut svg = String::new();
    write_grid(&mut svg, &axis, wording::swept_parameter(sweep.field));
    for (index, (name, shares)) in lines.iter().enumerate() {
        let points =
            values.iter().zip(shares).filter_map(|(&value, &share)| Some((axis.x(value.into()), y_of_share(share?))));
        let points = points.fold(String::new(), |points_text, (x, y)| format!("{points_text}{x:.1},{y:.1} "));
        let legend_y = LEGEND_TOP + LEGEND_ROW_HEIGHT * index as f64;
        let _ = write!(
            svg,
            r#"<polyline points="{points}" {0}/><path d="M{MARGIN_LEFT} {legend_y}h30" {0}/>"#,
            stroke_attributes(index)
        );
        write_text(&mut svg, (MARGIN_LEFT + 38.0, legend_y + 4.0), "start", name);
    }
    let height = LEGEND_TOP + LEGEND_ROW_HEIGHT * lines.len() as f64;
    svg_document(&svg, (width, height), &wording::swept_parameter(sweep.field), is_export)
}

fn svg_document(svg: &str, (width, height): (f64, f64), name: &str, is_export: bool) -> String {
    let name = encode_quoted_attribute(name);
    // For an export, this text ends the `<svg>` tag and adds a white rectangle. The `>` after `{background}` below then
    // closes that rectangle.
    let background = if is_export {
        r#" color="black" font-family="sans-serif"><rect width="100%" height="100%" fill="white"/"#
    } else {
        ""
    };
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" role="img" aria-label="{name}" font-size="13"{background}>{svg}</svg>"#
    )
}
