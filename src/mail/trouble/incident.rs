//! Runs the rules, and keeps an incident to one alarm. Only this step knows of other alarms.
//!
//! A finding that says that some mail has stopped is a [`Stop`]. It *covers* the mails of its subject that are in
//! trouble while it lasts, and the rules for lesser troubles get those mails apart from the others. Prometheus's
//! Alertmanager calls that inhibition.

use super::alarm::PostState;
use super::results::{Outcome, Tally};
use super::told::Posts;
use super::{
    Facts, Fate, Finding, Health, LATE_MS, Level, Rules, SAMPLE_MAILS, Subject, Trouble, Unsent, arrival, counts, late,
    lost, pauses, results, stall, sweeps,
};
use crate::mail::codes::Cause;
use crate::mail::sorting::StableSort;

/// Mail that an alarm has reported as stopped, and for which time (Unix ms).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The mails.
    pub subject: Subject,
    /// The level of its finding.
    pub level: Level,
    /// When the trouble began.
    pub since: i64,
    /// When a tick found it over.
    pub until: Option<i64>,
    /// When its alarm ended, with a post that has counted the losses so far.
    pub counted_at: Option<i64>,
    /// The last figures of the rule about results, while that watches its subject.
    pub tally: Option<Tally>,
}

impl Stop {
    pub(super) fn of(finding: &Finding) -> Option<Self> {
        let is_stored = finding.level >= Level::Queue || [Level::Result, Level::Sweep].contains(&finding.level);
        (finding.is_news && is_stored).then(|| Self {
            subject: finding.subject.clone(),
            level: finding.level,
            since: finding.since,
            until: None,
            counted_at: None,
            tally: finding.tally.clone(),
        })
    }

    /// Whether it lasts, and is the same as this one.
    pub(super) fn lasts_as(&self, other: &Self) -> bool {
        self.until.is_none() && self.subject == other.subject && self.level == other.level
    }

    /// Ends the stops that are not among the current ones, and renews the tallies of the others.
    pub(super) fn end_all_but(stops: &mut [Self], current: &[Self], now: i64) {
        for stop in stops {
            let own = current.iter().find(|other| stop.lasts_as(other));
            stop.tally = own.and_then(|own| own.tally.clone());
            if own.is_none() {
                stop.until.get_or_insert(now);
            }
        }
    }

    /// After its end, the mails that it has delayed get as long to leave as a new one. A refused row still waits too. A
    /// mail that is lost after its alarm has ended is news, since that post has not counted it.
    pub(super) fn covers(&self, mail: &Unsent, rules: &Rules<'_>, now: i64) -> bool {
        let ended_at = mail.ended_at.filter(|_| !mail.is_a_row());
        let at = ended_at.unwrap_or(now);
        let is_uncounted = ended_at
            .zip(self.counted_at)
            .is_some_and(|(at, counted_at)| at > counted_at);
        let was_delayed = |until: i64| mail.due_at <= until && at <= until.saturating_add(LATE_MS);
        self.subject.has(mail, rules) && self.since <= at && self.until.is_none_or(was_delayed) && !is_uncounted
    }

    /// Whether this other stop is no news beside it. A pause that needs a person always is, and so is an outage that
    /// has begun after some refusals.
    fn stands_for(&self, other: &Finding, rules: &Rules<'_>) -> bool {
        let is_later_outage = other.trouble == Trouble::ProviderFails.as_str() && other.since > self.since;
        self.until.is_none()
            && (self.level > other.level || (self.level == other.level && !is_later_outage))
            && other.level != Level::Pause
            && self.subject.includes(&other.subject, rules)
    }
}

/// How much a graver trouble already says about a mail that is late or lost.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cover {
    /// Nothing, so the mail's own trouble is news.
    Uncovered,
    /// The mail remains from a provider's stall. The alarm for that stands, but no longer fails `/health`.
    AlarmOnly,
    /// An alarm reports the mail, and decides about `/health`.
    Covered,
}

impl Cover {
    /// `None` for a mail that the end of a stop has counted, which is not listed again.
    fn of(mail: &Unsent, stops: &[Stop], found: &[Finding], rules: &Rules<'_>, now: i64) -> Option<Self> {
        let own = Vec::from_iter(stops.iter().filter(|stop| stop.covers(mail, rules, now)));
        if own.is_empty() {
            return Some(match remainder_of(mail, stops, found, rules) {
                Some(stall) if stall.entry().health == Health::Fails => Self::AlarmOnly,
                Some(_) => Self::Covered,
                None => Self::Uncovered,
            });
        }
        let is_open = mail.fate == Fate::Waits || mail.is_a_row() || own.iter().any(|stop| stop.until.is_none());
        is_open.then_some(Self::Covered)
    }

    /// What is left to say of a finding about such mails. Nothing is, if a stop has said it under the same code.
    fn apply(self, symptom: Finding, found: &[Finding]) -> Option<Finding> {
        if self == Self::Uncovered {
            return Some(symptom);
        }
        let has_said_it = |stop: &Finding| stop.trouble == symptom.trouble.as_str() && stop.level > Level::Symptom;
        (!found.iter().any(has_said_it)).then(|| Finding {
            is_news: false,
            fails_health: symptom.fails_health && (self == Self::AlarmOnly || !symptom.trouble.is_posted()),
            ..symptom
        })
    }
}

/// Brings `facts.stalls` up to date, and lists the troubles, the gravest first.
pub fn judge(facts: &mut Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let mut mails = core::mem::take(&mut facts.mails);
    for mail in &mut mails {
        // An operator's pause makes its wait intended, whatever it has met before.
        if Cause::Paused == &*mail.cause && facts.is_paused_by_operator(&mail.family, rules, now) {
            mail.failing_since = None;
        }
        note_deadline(mail, now);
    }
    facts.mails = mails;
    let mut stops = facts.past_stops.clone();
    stops.extend(facts.alarms.iter().flat_map(|alarm| alarm.stops.clone()));
    let watches = Vec::from_iter(stops.extract_if(.., |stop| stop.level == Level::Result));
    let silences = Vec::from_iter(stops.extract_if(.., |stop| stop.level == Level::Sweep));

    let mut found = admit(pauses::find(facts, rules, now), &mut stops, facts, rules);
    let is_paused = |mail: &Unsent| {
        stops
            .iter()
            .any(|stop| stop.level == Level::Pause && stop.covers(mail, rules, now))
    };
    let unpaused = Vec::from_iter(facts.mails.iter().filter(|mail| !is_paused(mail)));
    facts.stalls = stall::judge(&unpaused, facts, rules, now);
    found.extend(admit(stall::find(facts, rules, now), &mut stops, facts, rules));
    found.extend(admit(counts::find(facts, rules, now), &mut stops, facts, rules));
    Stop::end_all_but(&mut stops, &Vec::from_iter(found.iter().filter_map(Stop::of)), now);
    if !found.iter().any(|own| own.trouble == Trouble::SendingPaused.as_str()) {
        found.extend(pauses::find_remainder(&stops, facts, rules, now));
    }

    // What remains of a stall only keeps its alarm standing. Without that alarm, it must not cover any mail.
    found.retain(|finding| finding.level != Level::Remainder || facts.alarm(finding.trouble).is_some());
    let covers = Vec::from_iter(
        facts
            .mails
            .iter()
            .map(|mail| Cover::of(mail, &stops, &found, rules, now)),
    );
    for cover in [Cover::Uncovered, Cover::AlarmOnly, Cover::Covered] {
        let mails = facts.mails.iter().zip(&covers).filter(|(_, own)| **own == Some(cover));
        let mails = Vec::from_iter(mails.map(|(mail, _)| mail));
        let symptoms = late::find(&mails, facts, rules, now).into_iter();
        for symptom in symptoms.chain(lost::find(&mails, facts, rules, now)) {
            found.extend(cover.apply(symptom, &found));
        }
    }

    found.extend(late::find_hand_overs(facts, &silences, rules));
    found.extend(sweeps::find(facts, rules, now));
    found.extend(arrival::find(facts, rules, now));
    stops.extend(watches);
    let posts = Posts {
        stops: &stops,
        found: &found,
        facts,
        rules,
    };
    found.extend(results::find(&posts, now));
    for mut rate in counts::find_rates(facts, now) {
        rate.is_news &= !found.iter().any(|other| stands_for_rate(other, &rate));
        found.extend((rate.is_news || facts.alarm(rate.trouble).is_some()).then_some(rate));
    }
    let has_failed_post = facts.alarms.iter().any(|alarm| alarm.post_state == PostState::Failed);
    found.extend((rules.has_alarm_url && has_failed_post).then(|| Finding::new(Trouble::AlarmsNotDelivered, 1, now)));
    let mut counted = Vec::new();
    for finding in &mut found {
        complete(finding, &mut counted, facts, rules, now);
    }
    found.order_by_key(Finding::rank);
    found
}

/// Whether this finding is about half of the bounces that make the rate too high, or may be.
fn stands_for_rate(finding: &Finding, rate: &Finding) -> bool {
    let are_bounces = finding.trouble == Trouble::MailsBounced || finding.reason == Outcome::Bounced.as_str();
    rate.trouble == Trouble::BouncesHigh && are_bounces && finding.mails >= SAMPLE_MAILS.min((rate.figure + 1) / 2)
}

/// The stall that has ended, and whose alarm stands because this mail still waits.
fn remainder_of(mail: &Unsent, stops: &[Stop], found: &[Finding], rules: &Rules<'_>) -> Option<Trouble> {
    let has_failed_in = |stop: &Stop| mail.failing_since.is_some_and(|at| Some(at) <= stop.until);
    let is_its = |own: &&Finding| {
        own.level == Level::Remainder
            && mail.fate == Fate::Waits
            && own.subject.has(mail, rules)
            && stops
                .iter()
                .any(|stop| stop.subject == own.subject && has_failed_in(stop))
    };
    found.iter().find(is_its).map(|own| own.trouble)
}

/// A mail whose deadline has passed has ended, whether or not a consumer has stored that yet.
fn note_deadline(mail: &mut Unsent, now: i64) {
    if mail.fate == Fate::Waits && mail.not_after.is_some_and(|end| end <= now) {
        mail.cause = mail.reason().to_owned();
        mail.fate = if mail.doubted_at.is_some() {
            Fate::Unknown
        } else {
            Fate::Expired
        };
        mail.ended_at = mail.not_after;
    }
}

/// Adds the stops among these findings, the widest first. One that an earlier stop stands for is no news.
fn admit(mut found: Vec<Finding>, stops: &mut Vec<Stop>, facts: &Facts, rules: &Rules<'_>) -> Vec<Finding> {
    found.order_by_key(|finding| matches!(finding.subject, Subject::Family(_)));
    for finding in &mut found {
        finding.is_news &= finding.level != Level::Remainder;
        let Some(own) = Stop::of(finding) else { continue };
        let mut posted = facts.alarm(finding.trouble).into_iter().flat_map(|alarm| &alarm.stops);
        if !posted.any(|stop| stop.until.is_none() && stop.subject == own.subject) {
            let is_told = |stop: &Stop| !facts.alarms.iter().any(|alarm| alarm.holds_back(stop));
            finding.is_news = !stops
                .iter()
                .any(|stop| stop.stands_for(finding, rules) && is_told(stop));
            stops.extend(finding.is_news.then_some(own));
        }
    }
    found
}

/// Adds what its alarm knows, and counts the mails of a stop that has no count of its own. A trouble counts each
/// mail once, although two of its pauses may hold it.
fn complete(finding: &mut Finding, counted: &mut Vec<(Trouble, usize)>, facts: &Facts, rules: &Rules<'_>, now: i64) {
    let alarm = facts.alarm(finding.trouble).filter(|_| finding.trouble.is_posted());
    // An alarm that was there first must not be called over.
    finding.is_posted = match finding.is_known {
        true => alarm.is_some_and(|alarm| alarm.reported_at.is_some()),
        false => finding.is_news || alarm.is_some(),
    };
    finding.fails_health |=
        finding.is_news && alarm.is_some_and(|alarm| alarm.is_told_by_health(rules.has_alarm_url, now));
    if let Some(alarm) = alarm.filter(|_| finding.since == now) {
        finding.since = alarm.began_at;
    }
    let Some(stop) = Stop::of(finding).filter(|stop| stop.level >= Level::Queue) else {
        return;
    };
    let has_own_count = finding.mails > 0;
    for (position, mail) in facts.mails.iter().enumerate() {
        if mail.due_at <= now && stop.covers(mail, rules, now) && !counted.contains(&(finding.trouble, position)) {
            counted.push((finding.trouble, position));
            finding.mails += i64::from(!has_own_count);
            finding.expired += i64::from(mail.fate == Fate::Expired);
            finding.last_at = finding.last_at.max(mail.ended_at.unwrap_or(mail.due_at));
        }
    }
}
