//! Decides whether *lost* mails are trouble: those that have expired or failed, and refused rows of an app's outbox.
//!
//! A loss counts for a day, unless it is intended, or another alarm has reported it. One urgent mail is trouble, and so
//! are mails to three people. A large family needs more than the usual share.

use super::alarm::RETURN_AFTER_MS;
use super::{ALL_MAIL, Effect, Figures, Finding, Rules, Trouble, Unit, all_mail_through};
use crate::mail::codes::{Cause, FieldCode};
use crate::mail::flow::{STALL_MS, Stall, is_fault_of_set_up};
use crate::mail::sorting::distinct;
use crate::mail::string_enum::string_enum;

/// A mail counts this long after its end, so that the stall which it may belong to speaks first.
pub const LOST_AFTER_MS: i64 = STALL_MS + 20_000;
/// How many of the newest losses are read from each source.
pub const LOSSES_MAX: usize = 30;
const PEOPLE_MIN: usize = 3;
/// So many refusals of rows for one address, such as the team's own, count like three people. Sweeps repeat a few.
const ROW_REFUSALS_MIN: usize = 10;
/// A family is large if it has sent so many mails on one of the last three days. In a day, it may then lose one in
/// `USUAL_ONE_IN` of that number.
const LARGE_FAMILY_MAILS: usize = 500;
const USUAL_ONE_IN: usize = 100;
/// In fewer hours, it may exceed their part of that share by so many people, which may be chance.
const CHANCE_PEOPLE: usize = 9;
/// More in one hour are always trouble, since few more are read.
const HOUR_PEOPLE_MAX: usize = 24;
const HOUR_MS: i64 = 3_600_000;

/// What one of Sealpost's own refusals means. The column `is_failure` has its number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RefusalKind {
    /// It is about an address, a repetition, or another mail of its request.
    #[default]
    Harmless = 0,
    /// The app has got an error.
    Request = 1,
    /// A row of an app's outbox is offered again after each deployment.
    RowForNow = 2,
    /// A row stays until somebody corrects it.
    RowForGood = 3,
}

string_enum! {
    /// How a mail was lost.
    pub enum LossKind {
        /// Its deadline passed while it waited.
        Expired = "expired",
        /// Its deadline had passed when it was recorded.
        ExpiredOnArrival = "expired_on_arrival",
        /// It could not have gone out before its deadline, as in quiet hours.
        ExpiredEarly = "expired_early",
        /// The provider has refused it.
        Failed = "failed",
        /// The provider has put it off for ten minutes while it took others. That may be one visitor's spam, so it counts
        /// like a loss, and not like a late mail.
        Refused = "refused",
        /// It is urgent and late, and may never have left.
        Unknown = "unknown",
        /// See `RefusalKind`.
        Request = "request",
        /// See `RefusalKind`.
        RowForNow = "row_for_now",
        /// See `RefusalKind`.
        RowForGood = "row_for_good",
    }
}

/// A row of `troubles/losses.sql`.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the fields are columns, documented in the statement")]
pub struct Loss {
    pub kind: LossKind,
    pub outbox_id: Option<String>,
    pub family: String,
    pub app: String,
    pub person: String,
    pub reason: String,
    pub field: String,
    pub due_at: i64,
    pub lost_at: i64,
    pub refusals: usize,
    pub family_sent: usize,
}

/// The time for which an alarm has stood.
#[derive(Clone, Debug)]
pub struct Report {
    /// Its trouble.
    pub code: Trouble,
    /// When that began (Unix ms).
    pub since: i64,
    /// When it ended (Unix ms).
    pub until: i64,
    /// The causes of its findings. Each begins with its family, unless it concerns all.
    pub causes: Vec<String>,
}

impl Report {
    /// Whether it stood for that mail's family while the mail was due.
    fn covers(&self, loss: &Loss, rules: &Rules<'_>) -> bool {
        let through = all_mail_through(rules.providers.of_family(&loss.family));
        let concerns = |cause: &String| {
            let mails = cause.split(" (").next().unwrap_or_default();
            [ALL_MAIL, &through, &loss.family].contains(&mails)
        };
        self.since <= loss.lost_at
            && loss.due_at <= self.until
            && (self.causes.is_empty() || self.causes.iter().any(concerns))
    }

    /// Whether its end has counted that loss, so long ago that a new stall is no return of the same fault.
    fn has_closed(&self, loss: &Loss, rules: &Rules<'_>, now: i64) -> bool {
        self.code == loss.trouble().as_str()
            && (loss.lost_at..=now.saturating_sub(RETURN_AFTER_MS)).contains(&self.until)
            && self.covers(loss, rules)
    }

    fn explains(&self, loss: &Loss, rules: &Rules<'_>) -> bool {
        // The alarm of a late mail ends when that expires, although a forgotten pause or hold goes on.
        let is_held = Cause::Paused == loss.reason.as_str() || Cause::Held == loss.reason.as_str();
        self.code.entry().effect == Effect::Delays
            && !(is_held && self.code == Trouble::RowsLate)
            && self.covers(loss, rules)
    }
}

impl Loss {
    const fn trouble(&self) -> Trouble {
        match self.kind {
            LossKind::Expired | LossKind::ExpiredOnArrival | LossKind::ExpiredEarly => Trouble::MailsExpired,
            LossKind::Failed => Trouble::MailsFailed,
            LossKind::Refused => Trouble::MailsRefused,
            LossKind::Unknown => Trouble::UrgentMailsUnknown,
            LossKind::Request => Trouble::RequestsRefused,
            LossKind::RowForNow => Trouble::RowsAwaitDeployment,
            LossKind::RowForGood => Trouble::RowsRefused,
        }
    }

    const fn is_recorded(&self) -> bool {
        self.outbox_id.is_some()
    }

    const fn may_still_leave(&self) -> bool {
        matches!(
            self.kind,
            LossKind::Refused | LossKind::RowForNow | LossKind::RowForGood
        )
    }

    /// Whether it is trouble although nobody else has lost mail. A refused request may be a developer's trial, and a
    /// row's wrong address may be one visitor's.
    fn counts_alone(&self, rules: &Rules<'_>) -> bool {
        let is_typed = self.field.split('.').any(|name| ["to", "replyTo"].contains(&name));
        let is_urgent = rules.family(&self.family).is_some_and(|family| family.urgent);
        self.kind != LossKind::Request && !is_typed && (is_urgent || self.refusals >= ROW_REFUSALS_MIN)
    }

    /// Whether the team has meant it, has dealt with it, or hears of it in another way.
    fn is_excused(&self, figures: &Figures, reports: &[Report], rules: &Rules<'_>, now: i64) -> bool {
        let (reason, family) = (self.reason.as_str(), rules.family(&self.family));
        // Quiet hours leave no cause on a mail that expires early, or on a bulk mail whose turn has not come.
        let may_be_quiet = family
            .is_some_and(|family| family.quiet_hours.is_some() && (family.bulk || self.kind == LossKind::ExpiredEarly));
        let has_stall = || figures.stalls.iter().any(|stall| self.belongs_to(stall, rules));
        let has_alarm = || has_stall() || reports.iter().any(|report| report.explains(self, rules));
        figures.is_dismissed(self.trouble(), self.lost_at)
            || match self.kind {
                LossKind::Expired => {
                    may_be_quiet || Cause::OutsideHours == reason || Cause::AppLimit == reason || has_alarm()
                }
                LossKind::ExpiredEarly => may_be_quiet || has_alarm(),
                LossKind::ExpiredOnArrival => false,
                LossKind::Unknown => has_alarm(),
                LossKind::Failed => has_stall() || reports.iter().any(|report| report.has_closed(self, rules, now)),
                LossKind::Refused => has_stall(),
                LossKind::Request | LossKind::RowForNow | LossKind::RowForGood => {
                    FieldCode::FamilyUnknown == reason && family.is_some()
                }
            }
    }

    fn belongs_to(&self, stall: &Stall, rules: &Rules<'_>) -> bool {
        let has_its_reason = stall.reason == self.reason;
        // The command in a stall's post does not retry earlier failures, so those remain losses.
        let may_precede = has_its_reason && self.kind != LossKind::Failed;
        let is_part = match stall.subject.is_sender() {
            true => has_its_reason,
            false => rules.covers(stall, &self.family) && (may_precede || stall.since <= self.lost_at),
        };
        is_part && stall.ended_at.is_none_or(|end| self.due_at <= end)
    }

    /// An app can handle an error about what a visitor has typed.
    fn is_left_to_the_app(&self) -> bool {
        self.kind == LossKind::Request && !is_fault_of_set_up(&self.reason, &self.field)
    }

    fn finding(&self) -> Finding {
        Finding {
            outbox_id: self.outbox_id.clone(),
            ..Finding::new(self.trouble(), 0, self.lost_at).about(&self.family, &self.app, &self.reason)
        }
    }
}

fn people<'a>(losses: impl Iterator<Item = &'a Loss>) -> usize {
    distinct(losses.map(|loss| loss.person.as_str())).len()
}

/// Whether a family's losses are no more than its usual share.
fn are_usual(family: &str, losses: &[&Loss]) -> bool {
    let own = || losses.iter().copied().filter(|loss| loss.family == family);
    let Some(last) = own().max_by_key(|loss| loss.lost_at) else {
        return true;
    };
    let within =
        |hours: u8| people(own().filter(|loss| last.lost_at.saturating_sub(loss.lost_at) < i64::from(hours) * HOUR_MS));
    let usual = last.family_sent / USUAL_ONE_IN;
    last.family_sent >= LARGE_FAMILY_MAILS
        && within(24) <= usual
        && within(1) <= HOUR_PEOPLE_MAX
        && (1..24).all(|hours| within(hours) <= usual * usize::from(hours) / 24 + CHANCE_PEOPLE)
}

pub(super) fn add(found: &mut Vec<Finding>, figures: &Figures, rules: &Rules<'_>, now: i64) {
    let reports = reports(found, figures, now);
    let losses = Vec::from_iter(
        figures
            .losses
            .iter()
            .filter(|loss| !loss.is_excused(figures, &reports, rules, now)),
    );
    let ours = Vec::from_iter(losses.iter().copied().filter(|loss| !loss.is_left_to_the_app()));
    let mut unusual = distinct(ours.iter().map(|loss| loss.family.as_str()));
    unusual.retain(|family| !are_usual(family, &ours));
    let counts = |loss: &Loss| !loss.is_left_to_the_app() && unusual.contains(&loss.family.as_str());
    let are_many = people(ours.iter().copied().filter(|loss| counts(loss))) >= PEOPLE_MIN;
    // An app is often deployed a minute before its new family. In a flood, the newest refusals never get that old.
    let refused = || figures.losses.iter().filter(|loss| !loss.is_recorded());
    let is_flood = refused().count() >= LOSSES_MAX;
    let have_refusals_lasted = is_flood || refused().any(|loss| now.saturating_sub(loss.lost_at) >= STALL_MS);

    let mut groups = Vec::<Finding>::new();
    for loss in &losses {
        let (own, alarm) = (loss.finding(), figures.alarm(loss.trouble()));
        let is_due = loss.is_recorded() || have_refusals_lasted || alarm.is_some();
        // The alarm about such mails stands until the last of them has left.
        let is_left = loss.may_still_leave()
            && alarm.is_some_and(|alarm| own.causes.iter().all(|own| alarm.causes.contains(own)));
        let has_stall = found.iter().any(|stall| is_stall_of(stall, &own));
        if has_stall || (counts(loss) && (are_many || is_left || loss.counts_alone(rules)) && is_due) {
            add_to_group(&mut groups, own, &loss.field);
        }
    }
    // Refused mails say more than their stall: the fields, and what becomes of an outbox's rows.
    for group in &mut groups {
        if let Some(at) = found.iter().position(|stall| is_stall_of(stall, group)) {
            let stall = found.remove(at);
            (group.since, group.fails_health) = (stall.since, stall.fails_health);
            // The stall also counts older refusals, and those of its family for other reasons.
            let read = losses
                .iter()
                .filter(|loss| Some(&loss.app) == stall.app.as_ref() && loss.family == stall.scope);
            group.figure += stall.figure.saturating_sub(read.map(|_| 1).sum()).max(0);
        }
    }
    found.extend(groups);
}

fn is_stall_of(stall: &Finding, refusals: &Finding) -> bool {
    stall.trouble == Trouble::RequestsRefused && stall.causes == refusals.causes
}

fn add_to_group(groups: &mut Vec<Finding>, loss: Finding, field: &str) {
    let is_its = |group: &Finding| group.trouble == loss.trouble && group.causes == loss.causes;
    if !groups.iter().any(is_its) {
        groups.push(loss.clone());
    }
    for group in groups.iter_mut().filter(|group| is_its(group)) {
        group.figure += 1;
        group.since = group.since.min(loss.since);
        if !field.is_empty() && !group.fields.iter().any(|known| known == field) {
            group.fields.push(field.to_owned());
        }
    }
}

/// The alarms of the last day, with those that stand or are about to be raised.
fn reports(found: &[Finding], figures: &Figures, now: i64) -> Vec<Report> {
    // The wait of a late mail began ten minutes before anybody was told.
    let is_delay = |trouble: Trouble| trouble.entry().unit == Unit::Time;
    let told = figures.alarms.iter().filter(|alarm| alarm.told_at.is_some());
    let standing = told.map(|alarm| {
        let since = if is_delay(alarm.code) {
            alarm.since.saturating_sub(LOST_AFTER_MS)
        } else {
            alarm.began_at
        };
        (alarm.code, since, &alarm.causes)
    });
    let new = found
        .iter()
        .filter(|finding| !is_delay(finding.trouble) && !finding.causes.is_empty());
    let open = standing.chain(new.map(|finding| (finding.trouble, finding.since, &finding.causes)));
    let open = open.map(|(code, since, causes)| Report {
        code,
        since,
        until: now,
        causes: causes.clone(),
    });
    open.chain(figures.reports.iter().cloned()).collect()
}
