//! The Markdown table of played days.

use super::breach::Breach;
use super::day::{DAY_MS, Family, Mail, seconds};
use super::outbox::Ending;
use super::record::{Record, Seen};
use super::trouble::{falsely_ok, falsely_troubled};

const LEGEND: &str = "Times are in seconds, and the rival's figures in brackets. The slowest code and reset are among those that \
the rival got through. A lost mail was never accepted and is not `unknown`; expired codes count, and typos do not. The \
backlog and the stay at the fallback are timed from the provider's recovery or the upgrade. Each figure is the worst \
of the day's plays, in which the fault meets different families first. A code has arrived if it left within ten minutes; \
later codes come after the period in which a quota first refused. `/health` has three minutes to follow a change.";

/// A figure of one play. The greater one is the worse.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Figure {
    badness: i64,
    text: String,
}

/// For each column, its figures in one play.
pub type Row = Vec<Vec<Option<Figure>>>;

/// A heading, and the figures of a day to which the column applies.
type Column = (&'static str, &'static [fn(&Record) -> Option<Figure>]);

const COLUMNS: &[Column] = &[
    (
        "Slowest code",
        &[|record| slowest_urgent(record, &[Family::Code, Family::Account])],
    ),
    ("Slowest reset", &[|record| slowest_urgent(record, &[Family::Reset])]),
    (
        "Codes that arrived: all, later",
        &[
            |record| arrived_codes(record, 0),
            |record| arrived_codes(record, record.next_period_at()?),
        ],
    ),
    (
        "Slowest lone ordinary mail",
        &[|record| {
            slowest(record, |number, mail| {
                !mail.family.is_urgent() && !mail.family.is_bulk() && record.day.comes_alone(number)
            })
        }],
    ),
    (
        "Crowd or mailing ends",
        &[|record| slowest(record, |number, _| !record.day.comes_alone(number))],
    ),
    (
        "Backlog starts, ends",
        &[
            |record| record.backlog_delays_ms().first().copied().map(time),
            |record| record.backlog_delays_ms().pop().map(time),
        ],
    ),
    (
        "Fallback: slowest code, stay",
        &[slowest_at_fallback, |record| record.stay_at_fallback_ms().map(time)],
    ),
    ("Lost", &[lost]),
    (
        "Unknown: urgent, other",
        &[
            |record| Some(unknown(record, true)),
            |record| Some(unknown(record, false)),
        ],
    ),
    ("Calls", &[|record| both(record, |seen| Some(count(seen.calls.len())))]),
    (
        "Calls while down",
        &[|record| both(record, |seen| seen.calls_while_down(&record.day).map(count))],
    ),
    (
        "Most queue operations: urgent, other",
        &[
            |record| Some(queue_operations(record, true)),
            |record| Some(queue_operations(record, false)),
        ],
    ),
    (
        "Minutes of a wrong `/health`: ok, troubled",
        &[
            |record| Some(size(falsely_ok(record))),
            |record| Some(size(falsely_troubled(record))),
        ],
    ),
    (
        "Posted alarms, ends",
        &[
            |record| Some(count(record.reports.alarms.len())),
            |record| Some(count(record.reports.ends.len())),
        ],
    ),
    (
        "Alarms",
        &[|record| {
            Some(Figure {
                text: record.reports.cell()?,
                ..count(record.reports.alarms.len())
            })
        }],
    ),
];

const NOTHING: &str = "–";

pub fn heading() -> String {
    let names = Vec::from_iter(COLUMNS.iter().map(|(name, _)| *name));
    format!(
        "{LEGEND}\n\n| Day | {} |\n|---|{}",
        names.join(" | "),
        "---|".repeat(names.len())
    )
}

pub fn row(record: &Record) -> Row {
    COLUMNS
        .iter()
        .map(|(_, figures)| figures.iter().map(|figure| figure(record)).collect())
        .collect()
}

/// The line of a day, with the worst of each figure among its plays.
pub fn worst_line(name: &str, plays: &[&Row]) -> String {
    let cells = COLUMNS.iter().enumerate().map(|(column, (_, figures))| {
        let worst = |index: usize| plays.iter().filter_map(|row| row[column][index].as_ref()).max();
        let mut texts = Vec::from_iter((0..figures.len()).map(|index| text_of(worst(index))));
        if texts.get(1) == Some(&NOTHING) {
            texts.pop();
        }
        texts.join(", ")
    });
    format!("| {name} | {} |", Vec::from_iter(cells).join(" | "))
}

fn text_of(figure: Option<&Figure>) -> &str {
    figure.map_or(NOTHING, |figure| &figure.text)
}

fn time(ms: i64) -> Figure {
    Figure {
        badness: ms,
        text: seconds(ms),
    }
}

fn count(count: usize) -> Figure {
    Figure {
        badness: count as i64,
        text: count.to_string(),
    }
}

fn size(breach: Option<Breach>) -> Figure {
    count(breach.map_or(0, |breach| breach.figure as usize))
}

fn both(record: &Record, figure: impl Fn(&Seen) -> Option<Figure>) -> Option<Figure> {
    beside(figure(&record.sealpost).as_ref(), figure(&record.rival).as_ref())
}

fn beside(ours: Option<&Figure>, rivals: Option<&Figure>) -> Option<Figure> {
    ours.or(rivals)?;
    Some(Figure {
        badness: ours.map_or(i64::MAX, |figure| figure.badness),
        text: format!("{} ({})", text_of(ours), text_of(rivals)),
    })
}

fn slowest_urgent(record: &Record, families: &[Family]) -> Option<Figure> {
    both(record, |seen| {
        let mails = record
            .day
            .wanted()
            .filter(|(number, mail)| families.contains(&mail.family) && record.rival.left_at(*number).is_some());
        let delays = Vec::from_iter(mails.map(|(number, mail)| Some(seen.left_at(number)? - mail.asked_at)));
        let slowest = delays.iter().max()?.map(time);
        match delays.iter().filter(|delay| delay.is_none()).count() {
            0 => slowest,
            missing => Some(Figure {
                text: format!("{}, {missing} never", text_of(slowest.as_ref())),
                badness: missing as i64 * DAY_MS + slowest.map_or(0, |figure| figure.badness),
            }),
        }
    })
}

fn slowest(record: &Record, counts: impl Fn(usize, Mail) -> bool) -> Option<Figure> {
    both(record, |seen| {
        let mails = record.day.wanted().filter(|(number, mail)| counts(*number, *mail));
        mails
            .filter_map(|(number, mail)| Some(seen.left_at(number)? - mail.asked_at))
            .max()
            .map(time)
    })
}

fn slowest_at_fallback(record: &Record) -> Option<Figure> {
    let delays = record.codes_from(0).into_iter().filter_map(|(number, mail)| {
        let call = record.sealpost.calls_for(number).find(|call| call.delivers())?;
        (Some(call.provider) == record.day.fallback).then_some(call.at - mail.asked_at)
    });
    delays.max().map(time)
}

fn arrived_codes(record: &Record, from: i64) -> Option<Figure> {
    let codes = record.codes_from(from);
    let (ours, rivals) = (record.sealpost.arrived(&codes), record.rival.arrived(&codes));
    (!codes.is_empty()).then(|| Figure {
        text: format!("{ours} ({rivals}) of {}", codes.len()),
        ..count(codes.len() - ours)
    })
}

fn lost(record: &Record) -> Option<Figure> {
    let numbers = || record.day.wanted().map(|(number, _)| number);
    let ours =
        numbers().filter(|mail| record.sealpost.left_at(*mail).is_none() && record.endings[*mail].state != "unknown");
    let rivals = numbers().filter(|mail| record.rival.left_at(*mail).is_none());
    beside(Some(&count(ours.count())), Some(&count(rivals.count())))
}

fn unknown(record: &Record, is_urgent: bool) -> Figure {
    count(
        endings(record, is_urgent)
            .filter(|ending| ending.state == "unknown")
            .count(),
    )
}

fn queue_operations(record: &Record, is_urgent: bool) -> Figure {
    count(
        endings(record, is_urgent)
            .map(|ending| ending.queue_operations)
            .fold(0, usize::max),
    )
}

fn endings(record: &Record, is_urgent: bool) -> impl Iterator<Item = &Ending> {
    let mails = record
        .day
        .wanted()
        .filter(move |(_, mail)| mail.family.is_urgent() == is_urgent);
    mails.map(|(number, _)| &record.endings[number])
}
