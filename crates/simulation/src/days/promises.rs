//! The promises of an ordinary day. Each bound is one that users are told, and none is a timer of the Worker.

use super::account::Outcome;
use super::blocks::ignored_block;
use super::breach::Breach;
use super::day::{Failure, Family, Fault, MINUTE_MS, Mail, SECOND_MS, seconds};
use super::excuses::{copies_allowed, deadline, leaves_doubt, named_waits_ms, possible_copies, primary_calls};
use super::growth::hidden_growth;
use super::project::rules_of;
use super::record::Record;
use super::reports::{early_end, missed_alarm, needless_alarm, wrong_counts, wrong_end};
use super::trouble::{falsely_ok, falsely_troubled};
use super::views::{disagreement, silence};
use super::weeks::{noisy_week, unhealthy_week};
use crate::invariant::Class::{self, Lateness, Safety};

const LONE_MAIL_MS_MAX: i64 = 5 * SECOND_MS;
/// The rival's patience with a call, and five seconds.
const AROUND_HANG_MS_MAX: i64 = 15 * SECOND_MS;
const BESIDE_MAILING_MS_MAX: i64 = 30 * SECOND_MS;
/// How soon after a recovery the backlog moves, and mail is back from the fallback.
const RECOVERY_MS_MAX: i64 = MINUTE_MS;
const QUEUE_OPERATIONS_MAX: usize = 10;
/// With fewer codes than this, occasional logins cannot be told from one for each code.
const CODES_AT_REFUSED_LOGIN_MIN: usize = 10;

/// Says what is wrong, if anything.
enum Check {
    /// It is made for each mail with a good address.
    Mail(fn(&Record, usize, Mail) -> Option<Breach>),
    Day(fn(&Record) -> Option<Breach>),
    /// It is made only for an ordinary week. Of the others, a week has only those about safety.
    Week(fn(&Record) -> Option<Breach>),
}

pub struct Promise {
    pub id: &'static str,
    pub words: &'static str,
    pub class: Class,
    check: Check,
}

const fn promise(id: &'static str, class: Class, words: &'static str, check: Check) -> Promise {
    Promise {
        id,
        words,
        class,
        check,
    }
}

pub const PROMISES: &[Promise] = &[
    promise(
        "R1",
        Lateness,
        "urgent mail keeps up with the rival",
        Check::Mail(behind_rival),
    ),
    promise("R2", Safety, "no mail is lost, and a backlog ends", Check::Mail(lost)),
    promise(
        "R3",
        Safety,
        "no copy that the family does not allow",
        Check::Mail(too_many_copies),
    ),
    promise(
        "R4",
        Safety,
        "no false sent, no false failure",
        Check::Mail(false_state),
    ),
    promise(
        "R5",
        Lateness,
        "a provider that is down is spared",
        Check::Day(too_many_calls),
    ),
    promise("R6", Lateness, "a mailing goes last", Check::Mail(behind_mailing)),
    promise("R7", Lateness, "held mail sleeps", Check::Mail(too_many_operations)),
    promise(
        "R8",
        Lateness,
        "the backlog moves within a minute",
        Check::Day(stalled_backlog),
    ),
    promise(
        "R9",
        Lateness,
        "back from the fallback within a minute",
        Check::Day(late_return),
    ),
    promise("R10", Lateness, "a good day wakes nobody", Check::Day(needless_alarm)),
    promise(
        "R11",
        Lateness,
        "a refused login is not tried for each code",
        Check::Day(too_many_logins),
    ),
    promise(
        "R12",
        Lateness,
        "trouble is reported once, within three minutes",
        Check::Day(missed_alarm),
    ),
    promise(
        "R13",
        Lateness,
        "a lone mail leaves within five seconds",
        Check::Mail(late_lone_mail),
    ),
    promise(
        "R14",
        Lateness,
        "a backlog leaves the quota to new codes",
        Check::Day(fewer_codes),
    ),
    promise(
        "R15",
        Lateness,
        "the backlog leaves in time after an upgrade",
        Check::Mail(late_after_upgrade),
    ),
    promise(
        "R16",
        Lateness,
        "a slow response costs no copy and no doubt",
        Check::Mail(not_awaited),
    ),
    promise(
        "R17",
        Lateness,
        "a hang leads to the fallback within 15 seconds",
        Check::Mail(behind_hang),
    ),
    promise("R18", Lateness, "/health is not ok in trouble", Check::Day(falsely_ok)),
    promise(
        "R19",
        Lateness,
        "/health is ok without trouble",
        Check::Day(falsely_troubled),
    ),
    promise(
        "R20",
        Lateness,
        "the end is posted once, when it is over",
        Check::Day(wrong_end),
    ),
    promise(
        "R21",
        Lateness,
        "the end counts what happened",
        Check::Day(wrong_counts),
    ),
    promise(
        "R22",
        Safety,
        "/health, the posts, causes and the overview agree",
        Check::Day(disagreement),
    ),
    promise(
        "R23",
        Safety,
        "a missing mail is posted within 15 minutes",
        Check::Day(silence),
    ),
    promise(
        "R24",
        Lateness,
        "an ordinary week has at most one alarm, and one for each high rate",
        Check::Week(noisy_week),
    ),
    promise("R25", Lateness, "/health is ok all week", Check::Week(unhealthy_week)),
    promise(
        "R26",
        Lateness,
        "no end is posted while the fault lasts and mails wait",
        Check::Day(early_end),
    ),
    promise(
        "R27",
        Safety,
        "a blocked address gets no mail",
        Check::Day(ignored_block),
    ),
    promise(
        "R28",
        Safety,
        "an alarm that has grown far is posted again within 15 minutes",
        Check::Day(hidden_growth),
    ),
];

impl Promise {
    pub fn violations(&self, record: &Record) -> Vec<Breach> {
        let is_week = record.day.week.is_some();
        match self.check {
            Check::Week(check) => Vec::from_iter(is_week.then(|| check(record)).flatten()),
            _ if is_week && self.class != Safety => Vec::new(),
            Check::Day(check) => Vec::from_iter(check(record)),
            Check::Mail(check) => Vec::from_iter(record.day.wanted().filter_map(|(number, mail)| {
                let Breach { figure, what } = check(record, number, mail)?;
                let what = format!(
                    "{}, asked for at {} s, {what}",
                    record.day.label(number),
                    seconds(mail.asked_at)
                );
                Some(Breach { figure, what })
            })),
        }
    }
}

fn behind_rival(record: &Record, number: usize, mail: Mail) -> Option<Breach> {
    let rival_at = record.rival.left_at(number).filter(|_| mail.family.is_urgent())?;
    let deadline = deadline(record, number, mail, rival_at)?;
    let late = Breach::if_late(record.sealpost.left_at(number), mail.asked_at, deadline - mail.asked_at)?;
    let what = format!(
        "{}, and the rival's took {} s",
        late.what,
        seconds(rival_at - mail.asked_at)
    );
    Some(Breach { what, ..late })
}

fn lost(record: &Record, number: usize, mail: Mail) -> Option<Breach> {
    let state = record.endings[number].state.as_str();
    let has_reason = match state {
        "sent" => true,
        "unknown" if matches!(record.day.fault, Fault::Slow(_)) => record.sealpost.left_at(number).is_some(),
        "unknown" => record.sealpost.calls_for(number).any(leaves_doubt),
        "expired" => rules_of(&record.day, mail.family).expires_after_s.is_some(),
        _ => false,
    };
    (!has_reason).then(|| Breach::counted(1, format!("ends the day as {state}")))
}

fn too_many_copies(record: &Record, number: usize, mail: Mail) -> Option<Breach> {
    let copies = possible_copies(record, number, i64::MAX).len();
    (copies > copies_allowed(record, mail))
        .then(|| Breach::counted(copies, format!("may have gone out {copies} times")))
}

fn false_state(record: &Record, number: usize, _mail: Mail) -> Option<Breach> {
    let ending = &record.endings[number];
    match ending.state.as_str() {
        "sent" => record
            .sealpost
            .left_at(number)
            .is_none()
            .then(|| Breach::counted(1, "is sent, but no provider has it".to_owned())),
        state if state == "unknown" || ending.is_open() => None,
        state => possible_copies(record, number, i64::MAX)
            .first()
            .map(|_| Breach::counted(1, format!("is {state}, but may have gone out"))),
    }
}

fn too_many_calls(record: &Record) -> Option<Breach> {
    let (ours, rivals) = (
        record.sealpost.calls_while_down(&record.day)?,
        record.rival.calls_while_down(&record.day)?,
    );
    (ours > rivals).then(|| {
        Breach::counted(
            ours - rivals,
            format!("it got {ours} calls, and {rivals} from the rival"),
        )
    })
}

fn behind_mailing(record: &Record, number: usize, mail: Mail) -> Option<Breach> {
    let day = &record.day;
    let has_working_provider = !day.limit.is_quota() && (day.downtime().is_none() || day.fallback.is_some());
    let applies = mail.family == Family::Receipt
        && has_working_provider
        && day.mails.iter().any(|other| other.family.is_bulk())
        && !record.sealpost.calls_for(number).any(leaves_doubt);
    Breach::if_late(record.sealpost.left_at(number), mail.asked_at, BESIDE_MAILING_MS_MAX).filter(|_| applies)
}

fn too_many_operations(record: &Record, number: usize, _mail: Mail) -> Option<Breach> {
    let operations = record.endings[number].queue_operations;
    (operations > QUEUE_OPERATIONS_MAX)
        .then(|| Breach::counted(operations, format!("cost {operations} queue operations")))
}

/// The backlog must also keep moving, or one lucky retry would count as its start.
fn stalled_backlog(record: &Record) -> Option<Breach> {
    let Fault::Outage(..) = record.day.fault else {
        return None;
    };
    let delays = [vec![0], record.backlog_delays_ms()].concat();
    let gap = delays.windows(2).max_by_key(|pair| pair[1] - pair[0])?;
    let what = format!(
        "none of it left from {} to {} s after the recovery",
        seconds(gap[0]),
        seconds(gap[1])
    );
    (gap[1] - gap[0] > RECOVERY_MS_MAX).then(|| Breach::timed(gap[1] - gap[0], what))
}

fn late_return(record: &Record) -> Option<Breach> {
    let stay_ms = record.stay_at_fallback_ms()?;
    let applies = !matches!(record.day.fault, Fault::RefusesLogin(_));
    (applies && stay_ms > RECOVERY_MS_MAX).then(|| {
        Breach::timed(
            stay_ms,
            format!("new mail went there {} s after the recovery", seconds(stay_ms)),
        )
    })
}

fn too_many_logins(record: &Record) -> Option<Breach> {
    let refusals = || primary_calls(record).filter(|call| call.outcome == Outcome::LoginRefused);
    // Calls that were already on their way at the first refusal do not count.
    let time = refusals().next()?.at + SECOND_MS..record.day.downtime()?.end;
    let logins = refusals().filter(|call| time.contains(&call.at)).count();
    let codes = record
        .day
        .wanted()
        .filter(|(_, mail)| mail.family == Family::Code && time.contains(&mail.asked_at))
        .count();
    (codes >= CODES_AT_REFUSED_LOGIN_MIN && logins >= codes)
        .then(|| Breach::counted(logins, format!("{logins} logins for {codes} codes")))
}

/// It holds while an ordinary account works, which it also does as soon as a new key is deployed.
fn late_lone_mail(record: &Record, number: usize, mail: Mail) -> Option<Breach> {
    let day = &record.day;
    let works =
        matches!(day.fault, Fault::None | Fault::Slow(_)) || day.new_key_at.is_some_and(|at| at <= mail.asked_at);
    if !works || day.limit != day.provider.usual_limit() || mail.family.is_bulk() || !day.comes_alone(number) {
        return None;
    }
    let allowed_ms = LONE_MAIL_MS_MAX + named_waits_ms(record, number, mail);
    Breach::if_late(record.sealpost.left_at(number), mail.asked_at, allowed_ms)
}

fn fewer_codes(record: &Record) -> Option<Breach> {
    let codes = record.codes_from(record.next_period_at()?);
    let (ours, rivals) = (record.sealpost.arrived(&codes), record.rival.arrived(&codes));
    (ours < rivals).then(|| {
        Breach::counted(
            rivals - ours,
            format!("{ours} later codes arrived, and {rivals} of the rival's"),
        )
    })
}

fn late_after_upgrade(record: &Record, number: usize, mail: Mail) -> Option<Breach> {
    let upgrade_at = record
        .day
        .upgrade_at
        .filter(|at| mail.asked_at < *at && record.endings[number].state != "expired")?;
    let allowed_ms = record.day.noticed_within_ms.unwrap_or(RECOVERY_MS_MAX);
    Breach::if_late(record.sealpost.left_at(number), upgrade_at, allowed_ms)
}

fn not_awaited(record: &Record, number: usize, _mail: Mail) -> Option<Breach> {
    let copies = record.sealpost.calls_for(number).filter(|call| call.delivers()).count();
    let state = &record.endings[number].state;
    (matches!(record.day.fault, Fault::Slow(_)) && (copies != 1 || state != "sent"))
        .then(|| Breach::counted(copies, format!("went out {copies} times, and is {state}")))
}

fn behind_hang(record: &Record, number: usize, mail: Mail) -> Option<Breach> {
    let day = &record.day;
    let hangs = matches!(&day.fault, Fault::Outage(time, Failure::Silence) if time.contains(&mail.asked_at));
    let may_move = copies_allowed(record, mail) > 1 || !record.sealpost.calls_for(number).any(leaves_doubt);
    let applies = hangs && may_move && day.fallback.is_some() && !mail.family.is_bulk() && day.comes_alone(number);
    Breach::if_late(record.sealpost.left_at(number), mail.asked_at, AROUND_HANG_MS_MAX).filter(|_| applies)
}
