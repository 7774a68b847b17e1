//! Decides whether a few accepted mails that have not arrived are trouble, because the cause is ours. These rules only
//! tell: a dead webhook looks like a slow provider, so no mail changes its state or is sent again.

use az::SaturatingAs as _;

use super::lost::are_usual;
use super::{Facts, Finding, Rules, SAMPLE_MAILS, STALL_MS, Subject, Trouble};
use crate::mail::blame::Blame;
use crate::mail::delivery::EventKind;
use crate::mail::mailbox_providers::is_mailbox_provider;
use crate::mail::sorting::distinct;
use crate::mail::time::HOUR_MS;

/// Mails to so many people are no single recipient's trouble.
pub const SEVERAL_PEOPLE: i64 = 3;
/// So many colleagues are no single recipient's trouble either.
const MANY_COLLEAGUES: i64 = 6;
/// While later mail is delivered, a mail without a result counts for this long.
pub const RECENT_MS: i64 = 3 * HOUR_MS;
/// Not every webhook reports that a mail is put off, so one in so many may be silent.
pub const DELIVERIES_PER_SILENT_MAIL: i64 = 4;

/// The reason of a finding about mails for which not even the provider's `sent` event has arrived.
pub const NO_EVENTS: &str = "no_events";

/// A mail that a provider has accepted. Times are Unix ms.
#[derive(Clone, Debug)]
pub struct Accepted {
    /// Its id.
    pub id: String,
    /// Its family.
    pub family: String,
    /// The provider that has accepted it.
    pub provider: String,
    /// The hash of its recipient.
    pub person: String,
    /// Their domain, as in [`Subject::Domain`].
    pub domain: String,
    /// When it was accepted.
    pub accepted_at: i64,
    /// What the provider has reported.
    pub delivery: Option<EventKind>,
    /// When that happened, or else `accepted_at`.
    pub reported_at: i64,
    /// Whom its bounce or its deferral blames.
    pub fault: Option<Blame>,
    /// False if it has bounced, but was canceled, has arrived since, or has been sent again.
    pub is_owed: Option<bool>,
    /// If it has no result, whether a later mail of its provider has been delivered.
    pub is_overtaken: Option<bool>,
    /// If it is silent and recent, how many mails its provider has delivered since the last such mail.
    pub delivered_before: Option<i64>,
}

impl Accepted {
    const fn trouble(&self) -> Trouble {
        match self.delivery {
            Some(EventKind::Bounced) => Trouble::MailsBounced,
            Some(EventKind::Delayed) => Trouble::MailsDeferred,
            _ => Trouble::EventsMissing,
        }
    }

    /// Whose trouble it is. Colleagues count as one, unless their server names a fault that others would find too, or
    /// not even the provider has reported on the mail.
    fn party(&self) -> &str {
        let is_general = matches!(
            self.fault,
            Some(Blame::Authentication | Blame::Reputation | Blame::Content)
        );
        if is_general || self.delivery.is_none() || is_mailbox_provider(&self.domain) {
            &self.person
        } else {
            &self.domain
        }
    }

    fn blames_set_up(&self) -> bool {
        self.fault.is_some_and(Blame::is_set_up)
    }
}

type Mails<'a> = Vec<&'a Accepted>;

fn among<'a>(mails: &[&'a Accepted], is_one: &dyn Fn(&Accepted) -> bool) -> Mails<'a> {
    mails.iter().copied().filter(|mail| is_one(mail)).collect()
}

fn different<'a>(mails: &[&'a Accepted], of: fn(&Accepted) -> &str) -> Vec<&'a str> {
    distinct(mails.iter().map(|mail| of(mail)))
}

fn people(mails: &[&Accepted]) -> i64 {
    different(mails, |mail| &mail.person).len().saturating_as()
}

fn are_several(mails: &[&Accepted]) -> bool {
    different(mails, Accepted::party).len().saturating_as::<i64>() >= SEVERAL_PEOPLE || people(mails) >= MANY_COLLEAGUES
}

/// Leaves out each large family of which these are no more than the usual share.
fn unusual<'a>(mails: &[&'a Accepted], facts: &Facts, now: i64) -> Mails<'a> {
    let mut families = different(mails, |mail| &mail.family);
    families.retain(|family| {
        let own = mails.iter().filter(|mail| mail.family == *family);
        let losses = Vec::from_iter(own.map(|mail| (mail.person.as_str(), mail.reported_at)));
        !are_usual(family, &losses, facts, now)
    });
    among(mails, &|mail| families.contains(&mail.family.as_str()))
}

/// The mails of each domain whose mails pass this test together.
fn of_domains<'a>(mails: &[&'a Accepted], is_trouble: &dyn Fn(&[&Accepted]) -> bool) -> Mails<'a> {
    let mut domains = different(mails, |mail| &mail.domain);
    domains.retain(|domain| is_trouble(&among(mails, &|mail| mail.domain == *domain)));
    among(mails, &|mail| domains.contains(&mail.domain.as_str()))
}

/// Those that are trouble, of mails whose refusals blame the set-up. A large family meets some company's filter every
/// day, but not one server that refuses several people.
fn refused_for_set_up<'a>(mails: &[&'a Accepted], facts: &Facts, now: i64) -> Mails<'a> {
    let mut found = unusual(mails, facts, now);
    if !are_several(&found) {
        found.clear();
    }
    found.extend(of_domains(mails, &are_several));
    found
}

/// Those that are trouble, of mails that are put off. Resend does not say why, so urgent mails at one domain count
/// without a reason.
fn put_off<'a>(mails: &[&'a Accepted], facts: &Facts, rules: &Rules<'_>, now: i64) -> Mails<'a> {
    let mut found = refused_for_set_up(&among(mails, &Accepted::blames_set_up), facts, now);
    let urgent = among(mails, &|mail| {
        !mail.fault.is_some_and(Blame::is_address) && rules.is_urgent(&mail.family)
    });
    found.extend(of_domains(&urgent, &|own| are_several(&unusual(own, facts, now))));
    found
}

/// Those that are trouble, of one provider's mails that have no result and are not put off.
fn silent<'a>(mails: &[&'a Accepted], since: i64) -> Mails<'a> {
    let mut found = among(mails, &|mail| mail.is_overtaken != Some(true));
    if !are_several(&found) {
        found.clear();
    }
    let all = series(&among(mails, &|mail| mail.accepted_at > since));
    found.extend(all.into_iter().filter(|own| are_several(own)).flatten());
    found
}

/// The series of silent mails with few deliveries between them: none for three people, and a few for each further one.
/// Each is judged by itself, so that a stray mail of an hour ago hides none.
fn series<'a>(newest_first: &[&'a Accepted]) -> Vec<Mails<'a>> {
    let (mut all, mut series) = (Vec::new(), Vec::new());
    let (mut run, mut people, mut allowed) = (Vec::new(), Vec::new(), 0);
    for mail in newest_first.iter().rev() {
        allowed -= mail.delivered_before.unwrap_or(i64::MAX);
        if allowed < 0 {
            all.push(core::mem::take(&mut series));
            (run, people, allowed) = (Vec::new(), Vec::new(), 0);
        }
        run.push(*mail);
        if !people.contains(&&mail.person) {
            people.push(&mail.person);
            allowed += DELIVERIES_PER_SILENT_MAIL;
        }
        if allowed >= SEVERAL_PEOPLE * DELIVERIES_PER_SILENT_MAIL {
            series.append(&mut run);
        }
    }
    all.push(series);
    all
}

/// One finding for all these mails, which may be listed twice. Without a `reason`, it is what most servers object to.
fn finding(trouble: Trouble, reason: Option<&str>, mails: &[&Accepted], rules: &Rules<'_>) -> Option<Finding> {
    let mails = among(mails, &|mail| mail.is_owed != Some(false));
    let count = |mails: &[&Accepted]| different(mails, |mail| &mail.id).len().saturating_as::<i64>();
    let weight = |mail: &Accepted| {
        (
            mail.blames_set_up(),
            count(&among(&mails, &|other| other.fault == mail.fault)),
        )
    };
    let example = mails.iter().max_by_key(|mail| (weight(mail), mail.accepted_at))?;
    let reason = reason.or_else(|| example.fault?.objection()).unwrap_or_default();
    let since = mails.iter().map(|mail| mail.accepted_at).min()?;
    let finding = Finding {
        mails: count(&mails),
        last_at: mails.iter().map(|mail| mail.reported_at).max()?,
        family: Some(example.family.clone()),
        fault: example.fault,
        outbox_id: Some(example.id.clone()),
        ..Finding::new(trouble, count(&mails), since)
    };
    Some(match *different(&mails, |mail| &mail.domain) {
        [name] if is_mailbox_provider(name) && trouble != Trouble::EventsMissing.as_str() => {
            finding.about(Subject::Domain(name.to_owned()), reason, rules)
        }
        _ => Finding {
            name: format!("email through {}", example.provider),
            ..finding.about(Subject::Provider(example.provider.clone()), reason, rules)
        },
    })
}

pub(super) fn find(facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let about = |trouble| {
        let is_its = |mail: &&Accepted| mail.trouble() == trouble && !facts.is_dismissed(trouble, mail.reported_at);
        Vec::from_iter(facts.accepted.iter().filter(is_its))
    };
    let mut found = Vec::new();

    // Bounces wait to be news, so that those which come together are posted together.
    let bounced = refused_for_set_up(&about(Trouble::MailsBounced), facts, now);
    let has_waited = bounced
        .iter()
        .any(|mail| now.saturating_sub(mail.reported_at) >= STALL_MS);
    found.extend(
        finding(Trouble::MailsBounced, None, &bounced, rules).map(|finding| Finding {
            is_news: has_waited || finding.mails >= SAMPLE_MAILS,
            ..finding
        }),
    );

    let deferred = put_off(&about(Trouble::MailsDeferred), facts, rules, now);
    found.extend(finding(Trouble::MailsDeferred, None, &deferred, rules));

    let waiting = about(Trouble::EventsMissing);
    for provider in different(&waiting, |mail| &mail.provider) {
        let own = among(&waiting, &|mail| mail.provider == provider);
        let mails = silent(&own, now.saturating_sub(RECENT_MS));
        // An event about the newest of them shows that the webhook works.
        let newest = mails.iter().max_by_key(|mail| mail.accepted_at);
        let (trouble, reason) = match newest.and_then(|mail| mail.delivery) {
            Some(_) => (Trouble::DeliveriesLate, "provider_late"),
            None => (Trouble::EventsMissing, NO_EVENTS),
        };
        found.extend(finding(trouble, Some(reason), &mails, rules));
    }
    found
}
