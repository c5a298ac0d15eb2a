//! Puts the timestamps of several files on one axis, and formats times on that axis.

use crate::timestamp::{DAY_US, SECOND_US, Scale, Stamp};
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use serde::{Deserialize, Serialize};

/// Relates the times of a trace's events to the times in the log. It holds the timestamp that corresponds to time 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clock(Stamp);

/// The calendar date and time at `us` microseconds since 1970.
fn date_time_at(us: i64) -> Option<DateTime> {
    Some(Offset::UTC.to_datetime(Timestamp::from_microsecond(us).ok()?))
}

impl Clock {
    /// How far time 0 is from the start of its millisecond.
    pub(crate) const fn phase_us(self) -> u64 {
        self.0.local_us.rem_euclid(1_000).unsigned_abs()
    }

    /// A clock whose time 0 is `stamp`, in the zone of `other` and no more precise than it.
    pub(crate) fn at(stamp: Stamp, other: Option<Self>) -> Self {
        let Some(Self(other)) = other else { return Self(stamp) };
        Self(Stamp {
            local_us: stamp.local_us_in_zone(other.offset_min),
            offset_min: other.offset_min,
            is_coarse: stamp.is_coarse || other.is_coarse,
            ..stamp
        })
    }

    /// Whether the log has whole seconds only.
    #[must_use]
    pub const fn is_coarse(self) -> bool {
        self.0.is_coarse
    }

    /// Whether the log counts from an arbitrary start, such as that of a test, instead of stating the time of day.
    pub(crate) fn is_elapsed(self) -> bool {
        self.0.scale == Scale::Elapsed
    }

    /// Returns the clock for events whose times count from `at_us` instead of from 0.
    pub(crate) const fn starting_at(self, at_us: u64) -> Self {
        Self(Stamp { local_us: self.0.local_us.saturating_add_unsigned(at_us), ..self.0 })
    }

    fn date_time_at(self, at_us: u64) -> Option<DateTime> {
        date_time_at(self.0.local_us.checked_add_unsigned(at_us)?).filter(|_| !self.is_elapsed())
    }

    /// `23:01:02.095`, or `1.250 s` if the log counts from an arbitrary start.
    #[must_use]
    pub fn time(self, at_us: u64) -> String {
        let Some(time) = self.date_time_at(at_us) else {
            let ms = self.0.local_us.max(0).saturating_add_unsigned(at_us) / 1000;
            return format!("{}.{:03} s", ms / 1000, ms % 1000);
        };
        let clock_time = format!("{:02}:{:02}:{:02}", time.hour(), time.minute(), time.second());
        if self.is_coarse() { clock_time } else { format!("{clock_time}.{:03}", time.millisecond()) }
    }

    /// `2025-03-04`, or `03-04` if the log has no year.
    #[must_use]
    pub fn date(self, at_us: u64) -> Option<String> {
        let date = self.date_time_at(at_us).filter(|_| self.0.scale >= Scale::MonthAndDay)?;
        let year = if self.0.scale == Scale::Date { format!("{}-", date.year()) } else { String::new() };
        Some(format!("{year}{:02}-{:02}", date.month(), date.day()))
    }

    /// `UTC` or `UTC+02:00`, if the log states a zone.
    #[must_use]
    pub fn zone(self) -> Option<String> {
        let minutes = self.0.offset_min?;
        let (sign, abs_minutes) = (if minutes < 0 { '-' } else { '+' }, minutes.abs());
        Some(if abs_minutes == 0 {
            "UTC".into()
        } else {
            format!("UTC{sign}{:02}:{:02}", abs_minutes / 60, abs_minutes % 60)
        })
    }
}

/// Moves a date without a year to the year in which it is nearest to `reference_us`.
fn in_nearest_year(us: i64, reference_us: i64) -> Option<i64> {
    let (time, year) = (date_time_at(us)?, date_time_at(reference_us)?.year());
    let in_year = |year| Some(Offset::UTC.to_timestamp(time.with().year(year).build().ok()?).ok()?.as_microsecond());
    (year - 1..=year + 1).filter_map(in_year).min_by_key(|us| us.abs_diff(reference_us))
}

/// Gives every line of every file a time since the earliest one; `None` if a file has no usable times.
///
/// A line without a time takes that of the line before it. A time without a zone is taken to be in the zone of the
/// other lines, or in UTC if they differ.
pub(crate) fn align(stamps_by_file: &[Vec<Option<Stamp>>]) -> Option<(Clock, Vec<u64>)> {
    let stamps = || stamps_by_file.iter().flatten().flatten();
    // A scale says how much a timestamp states: elapsed time, time of day, month and day, or a full date, in ascending
    // order. The first of the most complete timestamps supplies what the others lack.
    let scale = stamps().map(|stamp| stamp.scale).max()?;
    let reference_us = stamps().find(|stamp| stamp.scale == scale)?.local_us;
    let offset_min =
        stamps().filter_map(|stamp| stamp.offset_min).reduce(|one, other| if one == other { one } else { 0 });
    // The clock shows whole seconds if more than a quarter of the timestamps do.
    let is_coarse = stamps().filter(|stamp| stamp.is_coarse).count() * 4 > stamps().count();
    let to_axis_us = |stamp: Stamp, previous_us: i64| {
        let us = stamp.local_us_in_zone(offset_min);
        match stamp.scale {
            Scale::MonthAndDay => in_nearest_year(us, previous_us),
            // Chooses the day that puts it within 12 hours of the previous line, so that a log can pass midnight.
            Scale::TimeOfDay => Some(us + (previous_us - us + DAY_US / 2).div_euclid(DAY_US) * DAY_US),
            // An elapsed time cannot be placed among calendar times.
            Scale::Elapsed | Scale::Date => (stamp.scale == scale).then_some(us),
        }
    };
    let mut line_times_us = Vec::new();
    for file_stamps in stamps_by_file.iter().filter(|file_stamps| !file_stamps.is_empty()) {
        // Among dated lines, a bare time of day is the remainder of a truncated line.
        let has_dates = file_stamps.iter().flatten().any(|stamp| stamp.scale > Scale::TimeOfDay);
        let to_axis_us =
            |stamp: Stamp, us| to_axis_us(stamp, us).filter(|_| !has_dates || stamp.scale > Scale::TimeOfDay);
        let mut line_time_us = file_stamps.iter().flatten().find_map(|&stamp| to_axis_us(stamp, reference_us))?;
        for stamp in file_stamps {
            line_time_us = stamp.and_then(|stamp| to_axis_us(stamp, line_time_us)).unwrap_or(line_time_us);
            line_times_us.push(line_time_us);
        }
    }
    let earliest_us = *line_times_us.iter().min()?;
    let local_us = earliest_us - if is_coarse { earliest_us.rem_euclid(SECOND_US) } else { 0 };
    let clock = Clock(Stamp { scale, local_us, offset_min, is_coarse });
    Some((clock, line_times_us.into_iter().map(|us| us.abs_diff(local_us)).collect()))
}
