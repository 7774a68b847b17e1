//! What becomes of a mail after a provider has accepted it, and how much of that the provider reports.

use std::ops::Range;

use super::address::{Address, GREYLISTED_MS};
use super::day::{Day, HOUR_MS, MINUTE_MS, SECOND_MS};

const RESULT_AFTER_MS: i64 = 3 * SECOND_MS;
/// A reader who reports a mail as spam does so this long after it was sent.
pub const COMPLAINT_AFTER_MS: i64 = 2 * MINUTE_MS;
/// SES tries a mail for this long, and Resend sends through SES.
const GIVEN_UP_AFTER_MS: i64 = 14 * HOUR_MS;

const NO_USER: &str = "550-5.1.1 The email account that you tried to reach does not exist.";
const NO_DNS: &str = "421 4.4.0 Unable to lookup DNS";
const FULL: &str = "452-4.2.2 The recipient's inbox is out of storage space.";
const OVER_QUOTA: &str = "552 5.2.2 Mailbox size limit exceeded";
const GREYLISTED: &str = "450 4.2.0 Recipient address rejected: Greylisted";
const BUSY: &str = "451 4.3.0 Temporary system problem. Try again later.";
const RATE_LIMITED: &str = "421-4.7.28 Gmail has detected an unusual rate of unsolicited mail originating from your \
    DKIM domain. To protect our users from spam, mail sent from your domain has been temporarily rate limited.";

/// The events that a team has asked its provider for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subscription {
    Nothing,
    Bounces,
    /// All but `sent`, which would double a week's events.
    Results,
    Everything,
}

/// What goes wrong with mail to good addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mishap {
    /// The provider keeps each mail for this long.
    Late(i64),
    /// The mails arrive, but their events are signed with a secret that Sealpost does not have.
    OtherSecret,
    /// The mails arrive, but no events are sent.
    Disabled,
    /// These servers put mail off until the mishap ends.
    PutOff(Servers, Pretext),
    Refused(Servers, Objection, Called),
    /// The provider reports that it has not sent the mail after all.
    Dropped,
    /// The provider has the address on its own suppression list.
    Listed,
    /// A mail server turns good addresses away. Each such mail has the address that the server claims it to have.
    Denied,
}

/// The receiving servers that refuse mail, or put it off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Servers {
    All,
    LargeProvider,
    Company,
}

/// Why they put mail off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pretext {
    Reputation,
    /// They blame nobody.
    Busy,
}

/// Why they refuse it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Objection {
    Dmarc,
    BlockList,
    Content,
    OwnPolicy,
    /// They refuse the sender, but in the words for a dead address.
    Disguised,
}

/// A provider's type for a bounce. Which one a sender's fault gets is not documented.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Called {
    Permanent,
    Transient,
}

impl Objection {
    const fn reply(self) -> &'static str {
        match self {
            Self::Dmarc => {
                "550-5.7.26 Unauthenticated email from example.com is not accepted due to domain's DMARC policy."
            }
            Self::BlockList => "554 5.7.1 Service unavailable; Client host [192.0.2.1] blocked using zen.spamhaus.org",
            Self::Content => {
                "552-5.7.0 This message was blocked because its content presents a potential security issue."
            }
            Self::OwnPolicy => "550 5.7.1 Message rejected due to local policy",
            Self::Disguised => NO_USER,
        }
    }
}

/// A step on a mail's way, with the reply of the receiving server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    Sent,
    PutOff(&'static str),
    Delivered,
    Bounced {
        called: Called,
        /// Its name at SES and Resend.
        subtype: &'static str,
        reply: Option<String>,
    },
    Dropped,
    Listed,
    /// It follows a delivery.
    Complained,
}

/// A mishap, and the time in which it meets each mail that is accepted.
pub type TimedMishap = (Mishap, Range<i64>);

fn mishap_at(day: &Day, at: i64) -> Option<&TimedMishap> {
    day.mishap.as_ref().filter(|(_, time)| time.contains(&at))
}

/// The mishap that meets this mail, if it is accepted at this time.
pub fn mishap_of(day: &Day, number: usize, accepted_at: i64) -> Option<&TimedMishap> {
    let is_met = |(mishap, _): &&TimedMishap| match mishap {
        Mishap::PutOff(Servers::LargeProvider, _) | Mishap::Refused(Servers::LargeProvider, ..) => {
            day.mails[number].is_at_large_domain
        }
        Mishap::PutOff(Servers::Company, _) | Mishap::Refused(Servers::Company, ..) => day.colleagues.contains(&number),
        Mishap::PutOff(Servers::All, _)
        | Mishap::Refused(Servers::All, ..)
        | Mishap::Late(_)
        | Mishap::OtherSecret
        | Mishap::Disabled
        | Mishap::Dropped
        | Mishap::Listed
        | Mishap::Denied => true,
    };
    mishap_at(day, accepted_at).filter(|mishap| is_met(mishap) && !day.spared.contains(&number))
}

fn bounced(called: Called, reply: Option<&str>) -> (i64, Step) {
    let step = Step::Bounced {
        called,
        subtype: "General",
        reply: reply.map(str::to_owned),
    };
    (RESULT_AFTER_MS, step)
}

fn given_up(subtype: &'static str, reply: &'static str) -> Vec<(i64, Step)> {
    let bounce = Step::Bounced {
        called: Called::Transient,
        subtype,
        reply: Some(format!(
            "554 4.4.7 Message expired: unable to deliver in 840 minutes.<{reply}>"
        )),
    };
    vec![(RESULT_AFTER_MS, Step::PutOff(reply)), (GIVEN_UP_AFTER_MS, bounce)]
}

fn put_off(reply: &'static str, for_ms: i64) -> Vec<(i64, Step)> {
    vec![(RESULT_AFTER_MS, Step::PutOff(reply)), (for_ms, Step::Delivered)]
}

/// The steps of a mail that was accepted at this time, each with the time after that at which it is reported.
pub fn course(day: &Day, number: usize, accepted_at: i64) -> Vec<(i64, Step)> {
    let steps = match day.mails[number].address {
        Address::Good => to_good_address(day, number, accepted_at),
        Address::Invalid => unreachable!("no provider accepts it"),
        Address::NoDomain => vec![bounced(Called::Transient, Some("550 5.4.4 Invalid domain"))],
        Address::DeadDomain => given_up("General", NO_DNS),
        Address::NoUser => vec![bounced(Called::Permanent, Some(NO_USER))],
        Address::Full => given_up("MailboxFull", FULL),
        Address::OverQuota => vec![bounced(Called::Permanent, Some(OVER_QUOTA))],
        Address::Unexplained => vec![bounced(Called::Permanent, None)],
        // A sender does not come back the moment that it may.
        Address::Greylisted => put_off(GREYLISTED, 3 * GREYLISTED_MS),
        Address::Filtered => vec![bounced(Called::Permanent, Some(Objection::OwnPolicy.reply()))],
        Address::Complains => vec![
            (RESULT_AFTER_MS, Step::Delivered),
            (COMPLAINT_AFTER_MS, Step::Complained),
        ],
    };
    let slow_ms = day.slow_events_ms.get(&number).copied().unwrap_or_default();
    let steps = [(SECOND_MS, Step::Sent)].into_iter().chain(steps);
    Vec::from_iter(steps.map(|(after_ms, step)| (after_ms + slow_ms, step)))
}

fn to_good_address(day: &Day, number: usize, accepted_at: i64) -> Vec<(i64, Step)> {
    match mishap_of(day, number, accepted_at) {
        Some((Mishap::Late(ms), _)) => vec![(*ms, Step::Delivered)],
        Some((Mishap::PutOff(_, pretext), time)) => {
            let reply = if *pretext == Pretext::Busy { BUSY } else { RATE_LIMITED };
            put_off(reply, time.end - accepted_at + 2 * RESULT_AFTER_MS)
        }
        Some((Mishap::Refused(_, objection, called), _)) => vec![bounced(*called, Some(objection.reply()))],
        Some((Mishap::Dropped, _)) => vec![(RESULT_AFTER_MS, Step::Dropped)],
        Some((Mishap::Listed, _)) => vec![(RESULT_AFTER_MS, Step::Listed)],
        Some((Mishap::OtherSecret | Mishap::Disabled | Mishap::Denied, _)) | None => {
            vec![(RESULT_AFTER_MS, Step::Delivered)]
        }
    }
}

/// Whether the provider sends an event for a step that happens at this time.
pub fn is_sent(day: &Day, step: &Step, at: i64) -> bool {
    let is_subscribed = match day.subscription {
        Subscription::Nothing => false,
        Subscription::Bounces => matches!(step, Step::Bounced { .. }),
        Subscription::Results => *step != Step::Sent,
        Subscription::Everything => true,
    };
    is_subscribed && !matches!(mishap_at(day, at), Some((Mishap::Disabled, _)))
}

pub fn has_other_secret(day: &Day, at: i64) -> bool {
    matches!(mishap_at(day, at), Some((Mishap::OtherSecret, _)))
}

/// Whether Sealpost can learn of that step.
pub fn is_heard(day: &Day, step: &Step, at: i64) -> bool {
    is_sent(day, step, at) && !has_other_secret(day, at)
}
