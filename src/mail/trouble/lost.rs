//! Decides whether *lost* mails are trouble. One urgent mail is, and so are mails to three people. A large family needs
//! more than its usual share. One refused row that was to replace or cancel a mail always is.

use az::SaturatingAs as _;

use super::{Facts, Fate, Finding, LATE_MS, Rules, STALL_MS, Trouble, Unsent};
use crate::mail::blame::Blame;
use crate::mail::codes::Cause;
use crate::mail::sorting::distinct;
use crate::mail::time::{DAY_MS, HOUR_MS};

const PEOPLE_MIN: i64 = 3;
/// So many mails count although they are for fewer people, such as the team itself. Sweeps repeat a few refusals.
const MAILS_MIN: i64 = 10;
/// An unknown urgent mail that expires within this time needs no decision, since its recipient asks for a new one.
///
/// An expired unknown mail of an urgent family stays `unknown`, but leaves the list of unknown mails, and counts for no
/// metric or daily check. It is posted as a loss, unless an outage explains it. A search still finds it, and it still
/// takes a verdict or an event.
pub const BRIEF_MS: i64 = 1_800_000;
/// A family is large if it has sent so many mails on one of the last `LARGE_FOR_DAYS`. In a day, it may then lose one
/// in `USUAL_ONE_IN` of that number.
const LARGE_FAMILY_MAILS: i64 = 500;
const LARGE_FOR_DAYS: i64 = 3;
const USUAL_ONE_IN: i64 = 100;
/// In fewer hours, it may exceed their part of that share by so many people, which may be chance.
const CHANCE_PEOPLE: i64 = 9;
/// More in one hour are always trouble, since few more are read.
const HOUR_PEOPLE_MAX: i64 = 24;

struct Loss<'a> {
    mail: &'a Unsent,
    trouble: Trouble,
    at: i64,
}

/// The trouble of a mail that Sealpost has refused.
pub(super) const fn trouble_of_refusal(fate: Fate) -> Trouble {
    match fate {
        Fate::RowForNow => Trouble::RowsAwaitDeployment,
        Fate::RowForGood => Trouble::RowsRefused,
        Fate::Request | Fate::Waits | Fate::Failed | Fate::Expired | Fate::Unknown => Trouble::RequestsRefused,
    }
}

impl<'a> Loss<'a> {
    fn of(mail: &'a Unsent, rules: &Rules<'_>, now: i64) -> Option<Self> {
        let at = mail.ended_at?;
        let trouble = match mail.fate {
            Fate::Expired => Trouble::MailsExpired,
            Fate::Failed => Trouble::MailsFailed,
            // Until it is late, an event may still prove that it went out.
            Fate::Unknown
                if rules.is_urgent(&mail.family)
                    && now.saturating_sub(mail.due_at) >= LATE_MS
                    && mail.not_after.is_some_and(|end| end <= now.saturating_add(BRIEF_MS)) =>
            {
                Trouble::UrgentMailsUnknown
            }
            // The app has got an error, and can handle one about what a visitor has typed.
            Fate::Request if mail.fault == Some(Blame::SetUp) => Trouble::RequestsRefused,
            Fate::RowForNow | Fate::RowForGood => trouble_of_refusal(mail.fate),
            Fate::Waits | Fate::Unknown | Fate::Request => return None,
        };
        // A row stays in its app's table, so it counts for as long as it is read.
        (mail.is_a_row() || now.saturating_sub(at) < DAY_MS).then_some(Self { mail, trouble, at })
    }

    /// Whether a stall would have been found by now, whose post would stand for it.
    fn has_waited(&self, now: i64) -> bool {
        let mail = self.mail;
        let since = if mail.is_recorded() {
            // An expiry may be stored minutes after its deadline, and must not begin to wait anew.
            mail.not_after.map(|end| end.max(mail.owed_since).min(self.at))
        } else {
            mail.failing_since
        };
        now.saturating_sub(since.unwrap_or(self.at)) >= STALL_MS
    }

    fn finding(&self, rules: &Rules<'_>) -> Finding {
        Finding::of_mail(self.trouble, self.mail, self.reason(), self.at, rules)
    }

    fn has_expired_on_arrival(&self) -> bool {
        self.mail.fate == Fate::Expired && self.mail.not_after.is_some_and(|end| end <= self.mail.due_at)
    }

    fn is_excused(&self, facts: &Facts, rules: &Rules<'_>) -> bool {
        let (mail, cause) = (self.mail, self.mail.cause.as_str());
        let has_quiet_hours = rules
            .family(&mail.family)
            .is_some_and(|family| family.quiet_hours.is_some());
        // A mail expires early if quiet hours last until its deadline.
        let is_for_quiet_hours = mail.fate == Fate::Expired
            && (Cause::OutsideHours == cause || (has_quiet_hours && mail.not_after > Some(self.at)));
        let is_operators =
            Cause::VerdictNotSent == cause || (mail.is_replayed == Some(true) && self.has_expired_on_arrival());
        mail.blames_address() || is_for_quiet_hours || is_operators || facts.is_dismissed(self.trouble, self.at)
    }

    fn reason(&self) -> &str {
        match self.mail.reason() {
            _ if self.has_expired_on_arrival() => "expired on arrival",
            "" if self.mail.is_bulk => "deadline before its turn",
            "" => "never tried",
            reason => reason,
        }
    }
}

fn people<'a>(people: impl Iterator<Item = &'a str>) -> i64 {
    distinct(people).len().saturating_as()
}

/// Whether a family's losses, each a person and a time, are no more than its usual share.
pub(super) fn are_usual(family: &str, losses: &[(&str, i64)], facts: &Facts, now: i64) -> bool {
    let recent = facts
        .rates
        .iter()
        .filter(|rates| rates.day > now / DAY_MS - LARGE_FOR_DAYS);
    let sent = recent
        .filter(|rates| rates.family == family)
        .map(|rates| rates.sent)
        .fold(0, i64::max);
    let (usual, last_at) = (sent / USUAL_ONE_IN, losses.iter().map(|(_, at)| *at).fold(0, i64::max));
    let within = |hours: i64| {
        let recent = losses
            .iter()
            .filter(|(_, at)| last_at.saturating_sub(*at) < hours * HOUR_MS);
        people(recent.map(|(person, _)| *person))
    };
    sent >= LARGE_FAMILY_MAILS
        && within(1) <= HOUR_PEOPLE_MAX
        && (1..=24).all(|hours| within(hours) <= usual.min(usual * hours / 24 + CHANCE_PEOPLE))
}

pub(super) fn find(mails: &[&Unsent], facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let losses = mails.iter().filter_map(|mail| Loss::of(mail, rules, now));
    let (mut losses, newest): (Vec<_>, Vec<_>) = losses
        .filter(|loss| !loss.is_excused(facts, rules))
        .partition(|loss| loss.has_waited(now));
    let mut unusual = distinct(losses.iter().map(|loss| loss.mail.family.as_str()));
    unusual.retain(|family| {
        let own = losses.iter().filter(|loss| loss.mail.family == *family);
        let own = Vec::from_iter(own.map(|loss| (loss.mail.person.as_str(), loss.at)));
        !are_usual(family, &own, facts, now)
    });
    let is_change = |loss: &Loss<'_>| loss.mail.is_change == Some(true);
    losses.retain(|loss| is_change(loss) || unusual.contains(&loss.mail.family.as_str()));

    // Those that were made good still count here, so that the alarm stands until the last one is.
    let are_many = people(losses.iter().map(|loss| loss.mail.person.as_str())) >= PEOPLE_MIN
        || losses.iter().map(|loss| loss.mail.times).sum::<i64>() >= MAILS_MIN;
    let mut found = Vec::new();
    for loss in losses.iter().filter(|loss| !loss.mail.is_made_good(rules)) {
        if are_many || is_change(loss) || rules.is_urgent(&loss.mail.family) {
            loss.finding(rules).add_to(&mut found);
        }
    }
    // Losses that come together are posted together, so those that follow the first need not wait too.
    for loss in newest.iter().filter(|loss| !loss.mail.is_made_good(rules)) {
        let own = loss.finding(rules);
        let follows = |first: &Finding| first.is_like(&own) && loss.at.saturating_sub(first.since) < LATE_MS;
        if found.iter().any(follows) {
            own.add_to(&mut found);
        }
    }
    found
}
