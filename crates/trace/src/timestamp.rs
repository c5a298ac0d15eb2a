//! Finds and parses the timestamp in a log line: ISO 8601, syslog, glog, a bare time of day, or a number.

use crate::lazy_regex::LazyRegex;
use jiff::civil::{Date, Time};
use jiff::tz::Offset;
use regex::Captures;
use serde::{Deserialize, Serialize};

pub(crate) const SECOND_US: i64 = 1_000_000;
pub(crate) const MINUTE_US: i64 = 60 * SECOND_US;
pub(crate) const DAY_US: i64 = 86_400 * SECOND_US;
/// The year of dates that have none. It is a leap year, so that every date exists.
const PLACEHOLDER_YEAR: i16 = 2000;
const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// How much of the calendar a timestamp states, least first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Scale {
    Elapsed,
    TimeOfDay,
    MonthAndDay,
    Date,
}

/// A timestamp as one line states it. [`align`](crate::clock::align) makes those of different files comparable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Stamp {
    pub scale: Scale,
    /// The clock's reading in its own zone, since 1970 or since an arbitrary start.
    pub local_us: i64,
    /// The zone's offset from UTC, in minutes.
    pub offset_min: Option<i16>,
    /// Whether the clock shows whole seconds only.
    pub is_coarse: bool,
}

impl Stamp {
    /// The same moment on a clock with this offset from UTC. If either zone is unknown, they are taken to be the same.
    pub(crate) fn local_us_in_zone(self, offset_min: Option<i16>) -> i64 {
        let shift_min = offset_min.zip(self.offset_min).map_or(0, |(offset, own_offset)| offset - own_offset);
        self.local_us.saturating_add(i64::from(shift_min) * MINUTE_US)
    }

    /// Converts a number whose unit lasts `unit_us`. It is a Unix time if it falls between 2001 and 2128 (1e15 to 5e15
    /// µs) in that unit, or in milliseconds, microseconds or nanoseconds. Otherwise it is an elapsed time.
    pub(crate) fn from_number(number: f64, unit_us: f64) -> Option<Self> {
        // Seconds are tried only if they are the given unit: 1,700,000,000 in a field of microseconds is an uptime.
        let candidate_units_us = [unit_us, 1e3, 1.0, 1e-3];
        let unix_us = candidate_units_us
            .into_iter()
            .map(|unit_us| number * unit_us)
            .find(|time_us| (1e15..5e15).contains(time_us));
        // The limit keeps the value well within `i64`.
        let time_us = Some(unix_us.unwrap_or(number * unit_us).round()).filter(|time_us| time_us.abs() < 1e18)?;
        let (scale, offset_min) = if unix_us.is_some() { (Scale::Date, Some(0)) } else { (Scale::Elapsed, None) };
        #[expect(clippy::cast_possible_truncation, reason = "the range was checked")]
        Some(Self { scale, local_us: time_us as i64, offset_min, is_coarse: false })
    }
}

static STAMP_PATTERN: LazyRegex = LazyRegex::new(
    r"(?x)
    (?: (\d{4})[-/](\d\d)[-/](\d\d)[T\s_]                                   # 1-3: ISO 8601, Go, log4j
      | \b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\s+(\d\d?)\s     # 4-5: syslog
      | \b[IWEF](\d\d)?(\d\d)(\d\d)\s                                       # 6-8: glog
      | \b )
    (\d\d?):(\d\d):(\d\d)(?:[.,](\d+))?                                     # 9-12
    (?: (Z|\sUTC) | \s?([+-])(\d\d):?(\d\d) )?                              # 13-16",
);

/// Converts a match of [`STAMP_PATTERN`], whose comments give the numbers of the groups.
fn stamp_from_captures(captures: &Captures<'_>) -> Option<Stamp> {
    let group_text = |group| captures.get(group).map(|part| part.as_str());
    let group_number = |group| group_text(group)?.parse::<i8>().ok();
    let year = group_text(1).and_then(|year| year.parse().ok()).or_else(|| Some(2000 + i16::from(group_number(6)?)));
    let named_month = || (1..).zip(MONTHS).find(|&(_, name)| group_text(4) == Some(name)).map(|(month, _)| month);
    let (scale, date) = match group_number(2).or_else(|| group_number(7)).or_else(named_month) {
        Some(month) => {
            let day = group_number(3).or_else(|| group_number(5)).or_else(|| group_number(8))?;
            let scale = if year.is_some() { Scale::Date } else { Scale::MonthAndDay };
            (scale, Date::new(year.unwrap_or(PLACEHOLDER_YEAR), month, day).ok()?)
        }
        None => (Scale::TimeOfDay, Date::constant(1970, 1, 1)),
    };
    // Padded or cut to nine digits, the fraction of a second gives nanoseconds.
    let fraction_digits = group_text(12).unwrap_or_default().bytes().chain(std::iter::repeat(b'0')).take(9);
    let nanoseconds = fraction_digits.fold(0, |sum, digit| sum * 10 + i32::from(digit - b'0'));
    // A leap second counts as second 59.
    let time = Time::new(group_number(9)?, group_number(10)?, group_number(11)?.min(59), nanoseconds).ok()?;
    let zone_offset_minutes = || {
        // No zone is more than 14 hours from UTC.
        let minutes = i16::from(group_number(15).filter(|&hours| hours <= 14)?) * 60 + i16::from(group_number(16)?);
        Some(if group_text(14)? == "-" { -minutes } else { minutes })
    };
    Some(Stamp {
        scale,
        local_us: Offset::UTC.to_timestamp(date.to_datetime(time)).ok()?.as_microsecond(),
        offset_min: group_text(13).map(|_| 0).or_else(zone_offset_minutes),
        is_coarse: group_text(12).is_none(),
    })
}

/// The most informative of the first three timestamps in a text. Of equally informative ones the last wins, because a
/// log collector such as Docker puts its own timestamp before the program's.
pub(crate) fn find(text: &str) -> Option<Stamp> {
    let stamps = STAMP_PATTERN.captures_iter(text).take(3).filter_map(|captures| stamp_from_captures(&captures));
    stamps.max_by_key(|stamp| (stamp.scale, stamp.offset_min.is_some(), !stamp.is_coarse))
}

/// A field that holds only a time: a timestamp, or a number of units.
pub(crate) fn parse(text: &str, unit_us: f64) -> Option<Stamp> {
    match text.parse() {
        Ok(number) => Stamp::from_number(number, unit_us),
        Err(_) => find(text).or_else(|| {
            // Elapsed minutes and seconds, or more than 24 hours.
            let seconds = text.split(':').try_fold(0.0, |sum, part| Some(sum * 60.0 + part.parse::<f64>().ok()?))?;
            Stamp::from_number(seconds, 1e6)
        }),
    }
}

/// The time of a line: a timestamp before the byte offset `message_start`, or else a JSON field such as `"ts":
/// 1714564803.5`, in seconds.
pub(crate) fn of_line(line: &str, message_start: usize) -> Option<Stamp> {
    static JSON_TIME_FIELD: LazyRegex = LazyRegex::new(r#""(?:ts|time|@?timestamp)":\s*(?:"([^"]+)"|([\d.e+]+))"#);
    find(&line[..message_start]).or_else(|| parse(JSON_TIME_FIELD.first_group(line)?, 1e6))
}
