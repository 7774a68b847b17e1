//! Judges whether mail flows.
//!
//! A *stall* begins when mails of one subject have failed for 100 seconds, and none was accepted meanwhile. It is
//! stored, and no passing of time ends it: only an accepted mail, a health check, a deployment or an operator does.
//!
//! | What the mails met | People | Mails like them | Code |
//! |---|---|---|---|
//! | An error or no response, and they still wait | 1 | the provider's | `provider_fails` |
//! | An error that has ended them, or a rate limit | 2 | the provider's | `provider_fails` |
//! | A sandbox's refusal | 1 | the provider's | `mails_failing` |
//! | A refusal that blames the address | 6 | the provider's | `mails_failing` |
//! | Any other refusal for now | 3 | the provider's | `mails_failing` |
//! | Any other refusal for good | 3 | the family's | `mails_failing` |
//! | The refusal of their own `from` | 1 | that sender's | `sender_refused` |
//! | Sealpost's refusal for the set-up, such as a missing family | 2, or one twice | the app's in that family | `requests_refused` |
//! | Sealpost's refusal of anything else but a mistyped `to` | 6 | the app's in that family | `requests_refused` |

use super::lost::trouble_of_refusal;
use super::{Facts, Fate, Finding, Health, Level, Rules, SAMPLE_MAILS, STALL_MS, Subject, Trouble, Unsent};
use crate::mail::blame::Blame;
use crate::mail::codes::provider::{ProviderCode as Code, is_outage};
use crate::mail::codes::{Cause, FieldCode};
use crate::mail::facts::Pause;
use crate::mail::string_enum::string_enum;
use crate::mail::time::{DAY_MS, HOUR_MS};

/// The sum over different people that makes a stall. The more likely a person is to blame, the less they weigh.
const STALL_WEIGHT: i64 = 6;
const ERROR_WEIGHT: i64 = 3;
const REFUSAL_WEIGHT: i64 = 2;
const ADDRESS_WEIGHT: i64 = 1;
/// The most open stalls beside those of providers, however many senders or families an app invents.
const STALLS_MAX: usize = 50;
/// So many ticks check whether a lone error was an outage.
const CHECKING_TICKS: i64 = 2;
/// A stall that begins this soon after the last has *returned*. Its alarm then stands for as long after each end, so
/// that a fault which lets some mails through is not called over again and again.
const RETURN_MS: i64 = HOUR_MS;

/// The codes with which a provider refuses a mail's sender.
pub const SENDER_CODES: [&str; 2] = [Code::DomainNotVerified.as_str(), Code::InvalidFromAddress.as_str()];

string_enum! {
    /// What has ended an alarm.
    pub enum Ending {
        /// The provider has accepted a mail.
        Mail = "mail_accepted",
        /// Health checks, which had failed, have passed.
        Check = "check_passed",
        /// The missing family has been deployed.
        Deployment = "family_deployed",
        /// An operator has dismissed it.
        Operator = "dismissed",
        /// Its pause was lifted, and no mail has tested the provider yet.
        Lift = "pause_lifted",
        /// What it counts is gone.
        Cleared = "cleared",
    }
}

/// What the health checks of one tick have found.
#[derive(Clone, Copy, Debug)]
pub enum Checked {
    /// All have passed.
    Passed,
    /// One got an error, or no response.
    Outage,
    /// The provider has refused the account, as for its login.
    AccountRefused,
}

/// A stall, or the last one of its subject and code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stall {
    /// The mails that it concerns.
    pub subject: Subject,
    /// The alarm that reports it.
    pub code: Trouble,
    /// The family of its weightiest failure.
    pub family: String,
    /// That failure's code.
    pub reason: String,
    /// That failure's mail, if it was recorded.
    pub outbox_id: Option<String>,
    /// When the first mail failed (Unix ms).
    pub since: i64,
    /// The most failed mails that one judgement has seen.
    pub mails: i64,
    /// Whether health checks meet the fault, and so can show its end; `None` before the first.
    pub is_seen_by_checks: Option<bool>,
    /// Until when its last failure is recent (Unix ms), if it fails `/health` only that long.
    pub recent_until: Option<i64>,
    /// See `RETURN_MS`.
    pub has_returned: bool,
    /// When it ended (Unix ms). Earlier failures begin no new stall.
    pub ended_at: Option<i64>,
    /// What ended it.
    pub ending: Option<Ending>,
}

impl Stall {
    /// Whether it still lasts.
    pub const fn is_open(&self) -> bool {
        self.ended_at.is_none()
    }

    /// Passing checks end it only if one has failed before, since some faults show only with a mail.
    pub const fn note_check(&mut self, checked: Checked, now: i64) {
        match (checked, self.is_seen_by_checks) {
            (Checked::Outage, _) => self.is_seen_by_checks = Some(true),
            (Checked::Passed, Some(true)) => self.end(Ending::Check, now),
            // Repeating a refused login could lock the account.
            (Checked::Passed | Checked::AccountRefused, _) => self.is_seen_by_checks = Some(false),
        }
    }

    pub(super) const fn end(&mut self, ending: Ending, now: i64) {
        (self.ended_at, self.ending) = (Some(now), Some(ending));
    }
}

/// A mail as evidence for a stall.
struct Failure<'a> {
    mail: &'a Unsent,
    subject: Subject,
    code: Trouble,
    reason: &'a str,
    weight: i64,
    since: i64,
}

impl<'a> Failure<'a> {
    fn of(mail: &'a Unsent, facts: &'a Facts, rules: &'a Rules<'_>) -> Option<Self> {
        let since = mail.failing_since.or(mail.ended_at)?;
        let (provider, mut reason) = (rules.provider_of(&mail.family), mail.reason());
        let cause = mail.cause.as_str();
        // A mail that still waits has gone on testing the provider.
        let outage_weight = if mail.fate == Fate::Waits {
            STALL_WEIGHT
        } else {
            ERROR_WEIGHT
        };
        let (subject, code, weight) = if !mail.is_recorded() {
            // A single one may be a developer's trial.
            let weight = match mail.fault {
                Some(Blame::SetUp) => ERROR_WEIGHT * mail.times.min(2),
                _ => ADDRESS_WEIGHT,
            };
            (Subject::of(&mail.family, &mail.app), Trouble::RequestsRefused, weight)
        } else if Cause::Paused == cause && mail.failing_since.is_some() {
            let pause = facts.pauses_of(&mail.family, rules).next();
            reason = pause.map_or(reason, |stored| stored.reason());
            (provider, Trouble::ProviderFails, outage_weight)
        } else if Cause::ProviderDown == cause {
            reason = cause;
            (provider, Trouble::ProviderFails, ERROR_WEIGHT)
        } else if let Some(sender) = &mail.sender {
            // That is the mail's own `from`, or, in a deployment with a fallback, its family's sender. The refusal does
            // not count if the fallback takes the mail.
            (Subject::Sender(sender.clone()), Trouble::SenderRefused, STALL_WEIGHT)
        } else if mail.blames_address() {
            (provider, Trouble::MailsFailing, ADDRESS_WEIGHT)
        } else if is_outage(reason) {
            (provider, Trouble::ProviderFails, outage_weight)
        } else if Cause::ProviderRateLimited == reason {
            (provider, Trouble::ProviderFails, ERROR_WEIGHT)
        } else if Code::of(reason)? == Code::TestingRecipient {
            (provider, Trouble::MailsFailing, STALL_WEIGHT)
        } else if mail.fate == Fate::Failed {
            (
                Subject::Family(mail.family.clone()),
                Trouble::MailsFailing,
                REFUSAL_WEIGHT,
            )
        } else {
            (provider, Trouble::MailsFailing, REFUSAL_WEIGHT)
        };
        Some(Self {
            mail,
            subject,
            code,
            reason,
            weight,
            since,
        })
    }

    /// Whether it still counts although its subject worked at that time. A mail that others have overtaken is itself at
    /// fault, unless a pause holds it. Each of Sealpost's refusals is a new one.
    fn counts_after(&self, worked_at: i64) -> bool {
        let mail = self.mail;
        (mail.fate == Fate::Waits && Cause::Paused == &*mail.cause)
            || if mail.is_recorded() {
                self.since
            } else {
                mail.updated_at
            } > worked_at
    }
}

fn failures<'a>(mails: &[&'a Unsent], facts: &'a Facts, rules: &'a Rules<'_>) -> Vec<Failure<'a>> {
    let failures = mails.iter().filter_map(|mail| Failure::of(mail, facts, rules));
    failures
        .filter(|failure| !is_deployed(failure.reason, &failure.mail.family, rules))
        .collect()
}

fn is_deployed(reason: &str, family: &str, rules: &Rules<'_>) -> bool {
    FieldCode::FamilyUnknown == reason && rules.family(family).is_some()
}

/// Returns the stalls as they are now: it ends those that the facts refute, and adds those that these mails show.
pub(super) fn judge(mails: &[&Unsent], facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Stall> {
    let mut stalls = facts.stalls.clone();
    for stall in stalls.iter_mut().filter(|stall| stall.is_open()) {
        // In a provider's sandbox, a mail to a verified address counts too, and the next refusal begins a new stall.
        if facts.accepted_at(&stall.subject, rules) > stall.since {
            stall.end(Ending::Mail, now);
        } else if is_deployed(&stall.reason, &stall.family, rules) {
            stall.end(Ending::Deployment, now);
        }
    }
    for (found, _) in candidates(&failures(mails, facts, rules), &stalls, facts, rules, now)
        .into_iter()
        .filter(|(_, weight)| *weight >= STALL_WEIGHT)
    {
        let open = stalls.iter().filter(|stall| stall.is_open()).count();
        if let Some(open) = stalls
            .iter_mut()
            .find(|stall| stall.is_open() && stall.subject == found.subject && stall.code == found.code)
        {
            open.mails = open.mails.max(found.mails);
            open.recent_until = open.recent_until.max(found.recent_until);
        } else if open < STALLS_MAX || matches!(found.subject, Subject::Provider(_)) {
            stalls.retain(|stall| stall.subject != found.subject || stall.code != found.code);
            stalls.push(found);
        }
    }
    stalls
}

/// For each subject whose mails have failed for long enough, returns the stall that this would be, and its weight. An
/// open stall has only the failures with its own code, so that refused sign-ups do not hide an outage.
fn candidates(
    failures: &[Failure<'_>],
    stalls: &[Stall],
    facts: &Facts,
    rules: &Rules<'_>,
    now: i64,
) -> Vec<(Stall, i64)> {
    let open_stall_of = |failure: &Failure<'_>| {
        let mut stalls = stalls.iter();
        stalls.position(|stall| stall.is_open() && stall.subject == failure.subject && stall.code == failure.code)
    };
    let mut groups = Vec::new();
    for group in failures
        .iter()
        .map(|failure| (&failure.subject, open_stall_of(failure)))
    {
        if !groups.contains(&group) {
            groups.push(group);
        }
    }
    let candidate = |(subject, open): (&Subject, Option<usize>)| {
        let ends = stalls.iter().filter(|stall| stall.subject == *subject);
        let ended_at = ends.filter_map(|stall| stall.ended_at).max();
        let worked_at = facts.accepted_at(subject, rules).max(ended_at.unwrap_or(0));
        let own = || {
            failures.iter().filter(|failure| {
                failure.subject == *subject && open_stall_of(failure) == open && failure.counts_after(worked_at)
            })
        };
        let since = own().map(|failure| failure.since.max(worked_at)).min()?;
        let worst = own().max_by_key(|failure| (failure.weight, failure.since))?;
        // Whole hours, so that not every refusal is a change to be stored.
        let last_hour = own().map(|failure| failure.mail.updated_at / HOUR_MS * HOUR_MS).max()?;
        let stall = Stall {
            subject: subject.clone(),
            code: worst.code,
            family: worst.mail.family.clone(),
            reason: worst.reason.to_owned(),
            outbox_id: worst.mail.id.clone(),
            since,
            // A row is refused each time that it is offered.
            mails: own()
                .map(|own| if own.mail.is_a_row() { 1 } else { own.mail.times })
                .sum(),
            is_seen_by_checks: None,
            recent_until: (worst.code.entry().health == Health::FailsForADay).then(|| last_hour.saturating_add(DAY_MS)),
            has_returned: ended_at.is_some_and(|at| since.saturating_sub(at) < RETURN_MS),
            ended_at: None,
            ending: None,
        };
        // A request that does not fit the set-up is not retried, so a full sample of those needs no wait.
        let refused = own().filter(|failure| !failure.mail.is_recorded() && failure.mail.fault == Some(Blame::SetUp));
        let is_flood = refused.map(|_| 1).sum::<i64>() >= SAMPLE_MAILS;
        (is_flood || now.saturating_sub(since) >= STALL_MS).then(|| (stall, weight_of_people(own())))
    };
    groups.into_iter().filter_map(candidate).collect()
}

/// Adds up each person's weightiest failure.
fn weight_of_people<'a>(failures: impl Iterator<Item = &'a Failure<'a>>) -> i64 {
    let mut people = Vec::<(&str, i64)>::new();
    for failure in failures {
        // A mail with several recipients counts as one person.
        match people.iter_mut().find(|(person, _)| *person == failure.mail.person) {
            Some((_, weight)) => *weight = failure.weight.max(*weight),
            None => people.push((&failure.mail.person, failure.weight)),
        }
    }
    people.iter().map(|(_, weight)| weight).sum()
}

/// Lists the open stalls, and those that have ended but are not over: their mails still wait, or they keep returning.
pub(super) fn find(facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let failures = failures(&Vec::from_iter(&facts.mails), facts, rules);
    let finding = |stall: &Stall| {
        let own = || failures.iter().filter(|failure| failure.subject == stall.subject);
        let newest = own().map(|failure| failure.mail).max_by_key(|mail| mail.updated_at);
        let trouble = match newest {
            Some(mail) if !mail.is_recorded() => trouble_of_refusal(mail.fate),
            _ if Cause::ProviderDown == &*stall.reason => Trouble::BothProvidersFail,
            _ => stall.code,
        };
        let mut finding = Finding {
            mails: stall.mails,
            level: Level::Stall,
            family: Some(stall.family.clone()),
            fault: newest.and_then(|mail| mail.fault),
            outbox_id: stall.outbox_id.clone(),
            ..Finding::new(trouble, stall.mails, stall.since)
        };
        finding.add_fields(own().filter_map(|failure| failure.mail.field.clone()));
        finding.fails_health |= now < stall.recent_until.unwrap_or(stall.since.saturating_add(DAY_MS));
        if let Some(ended_at) = stall.ended_at {
            let remains = |Failure { mail, since, .. }: &Failure<'_>| {
                let is_unfinished = mail.fate == Fate::Waits || (mail.is_a_row() && !mail.is_made_good(rules));
                is_unfinished && *since <= ended_at && !mail.blames_address()
            };
            let may_return = stall.has_returned && now.saturating_sub(ended_at) < RETURN_MS;
            (!facts.is_dismissed(trouble, stall.since) && (may_return || own().any(remains))).then_some(())?;
            (finding.level, finding.fails_health) = (Level::Remainder, false);
        }
        Some(finding.about(stall.subject.clone(), &stall.reason, rules))
    };
    facts.stalls.iter().filter_map(finding).collect()
}

/// Lists the outages that only a health check can judge, because no mail is left to test the provider. Each comes with
/// its pause.
///
/// They are the open stalls, unless checks are known to miss the fault, and those that a failing check would begin. A
/// mail that an error has made `unknown` is not retried, so in a quiet app nothing else shows that the errors go on.
pub fn outages_to_check<'a>(facts: &'a Facts, rules: &Rules<'_>, now: i64) -> Vec<(Stall, &'a Pause)> {
    let mut failures = failures(&Vec::from_iter(&facts.mails), facts, rules);
    failures.retain(|failure| failure.code == Trouble::ProviderFails);
    let mut outages = Vec::from_iter(facts.stalls.iter().filter(|stall| stall.is_open()).cloned());
    let checked_for_ms = rules.tick_ms.saturating_mul(CHECKING_TICKS).saturating_add(STALL_MS);
    for (stall, _) in candidates(&failures, &facts.stalls, facts, rules, now) {
        let is_same = |open: &Stall| open.subject == stall.subject && open.code == stall.code;
        if now.saturating_sub(stall.since) < checked_for_ms && !outages.iter().any(is_same) {
            outages.push(stall);
        }
    }
    let with_pause = |stall: Stall| {
        let pauses = facts.pauses.iter().map(|stored| &stored.pause);
        let own = Vec::from_iter(pauses.filter(|pause| pause.scope == "*" || pause.scope == stall.family));
        let is_due = stall.code == Trouble::ProviderFails
            && stall.is_seen_by_checks != Some(false)
            && !failures
                .iter()
                .any(|failure| failure.mail.fate == Fate::Waits && failure.subject == stall.subject)
            && own.iter().all(|pause| pause.until <= now);
        Some((stall, own.into_iter().find(|pause| is_due && pause.is_for_an_outage())?))
    };
    outages.into_iter().filter_map(with_pause).collect()
}
