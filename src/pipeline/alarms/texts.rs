//! Words an alarm and its end for the person on call.
//!
//! No text can contain an @-mention: it consists of our own sentences and links, numbers, and the names of families,
//! their fields, apps and the environment, and the domain of a configured sender.

use super::results;
use crate::config::Config;
use crate::db::monitoring::ended_alarms::EndedAlarm;
use crate::mail::blame::Blame;
use crate::mail::codes::provider::{ProviderCode, ends_by_itself};
use crate::mail::codes::{Cause, RefusalCode};
use crate::mail::message::address;
use crate::mail::numbers::{counted, duration, exact_duration, grouped};
use crate::mail::phrase::phrase;
use crate::mail::providers::PAUSE_PREFIX;
use crate::mail::rates::{as_percent, is_bounce_or_complaint_reason, per_million};
use crate::mail::sorting::distinct;
use crate::mail::time::Millis;
use crate::mail::trouble::alarm::{MANY_MAILS, causes_of, figure_of, mails_of};
use crate::mail::trouble::arrival::NO_EVENTS;
use crate::mail::trouble::stall::Ending;
use crate::mail::trouble::{Finding, Level, Subject, Trouble, Unit, mail_page};
use crate::pipeline::advice::{aim_commands, aimed, target};
use crate::provider::{self, lowest_tolerance};

/// A count of an alarm's end that is this high may have met its bound.
const COUNTED_MAILS_MAX: i64 = 500;
/// Cloudflare skips a cron trigger now and then, so fewer missed ticks say nothing.
const MISSED_TICKS_MIN: i64 = 3;
/// More causes or fields than these are only counted.
const NAMES_MAX: usize = 8;

/// The one of a trouble's findings that its text advises on. A pause that needs a person comes first. Among equals it
/// is the newest, since the earlier ones have had their posts.
pub fn main_finding<'a>(findings: &[&'a Finding]) -> Option<&'a Finding> {
    findings.iter().copied().max_by_key(|finding| {
        let needs_cure = finding.pause.is_some() && !finding.reason.is_empty();
        (
            !is_bounce_or_complaint_reason(&finding.reason),
            finding.level,
            needs_cure,
            finding.since,
        )
    })
}

/// Such as ` This concerns: a, b.`, or nothing if there are no names.
fn naming(start: &str, names: &[&str]) -> String {
    match names.split_at(names.len().min(NAMES_MAX)) {
        ([], _) => String::new(),
        (named, []) => format!(" {start}: {}.", named.join(", ")),
        (named, more) => format!(" {start}: {}, and {} more.", named.join(", "), more.len()),
    }
}

/// What has happened to how many mails, and the cause that was seen.
pub fn event(main: &Finding, findings: &[&Finding]) -> String {
    let entry = main.trouble.entry();
    let (count, expired) = (mails_of(findings), findings.iter().map(|finding| finding.expired).sum());
    let mails = match count {
        0 if main.level >= Level::Queue => Some("New emails".to_owned()),
        0 => size(main.trouble, findings),
        mails => Some(sampled(mails)),
    };
    let rate = as_percent(per_million(main.figure, main.out_of) / 100);
    let mut text = match (entry.news, mails) {
        _ if main.level == Level::Result => results::news(findings),
        ("", None) => format!("{}.", entry.title),
        ("", Some(size)) => format!("{}: {size}.", entry.title),
        (news, mails) => news
            .replace("{}", &mails.unwrap_or_default())
            .replace("{%}", &format!("{rate}%")),
    };
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    // A repeated post must show what has grown.
    let said = match entry.news {
        _ if main.level == Level::Result => findings.iter().map(|finding| finding.figure).fold(0, i64::max),
        news if news.is_empty() || news.contains("{}") => count,
        _ => 0,
    };
    if count > said {
        text.extend([" In all, this affects ", &sampled(count), "."]);
    }
    if expired > 0 {
        text.extend([" By now, ", &sampled(expired), " expired."]);
    }
    if !main.reason.is_empty() && main.level != Level::Result {
        let is_only = findings.iter().all(|finding| finding.reason == main.reason);
        text.extend([
            if is_only { " Cause: " } else { " Latest cause: " },
            &phrase(&main.reason),
            ".",
        ]);
    }
    text
}

/// That, and whom it concerns.
fn news(main: &Finding, findings: &[&Finding], config: &Config) -> String {
    let mut text = event(main, findings);
    // Alarms about bounces and complaints quote the limits of the strictest provider.
    text.extend(lowest_tolerance(config.providers.in_use()).and_then(|tolerance| tolerance.warning(main.trouble)));
    text.extend(refused_sender(main, config));
    let fields = distinct(findings.iter().flat_map(|finding| &finding.fields).map(String::as_str));
    let causes = causes_of(findings);
    text + &naming("Wrong or missing", &fields) + &naming("This concerns", &distinct(causes.iter().map(String::as_str)))
}

/// The one thing to do, with its commands in backticks. The cause may have a more exact one than the trouble.
pub fn action(main: &Finding, config: &Config) -> String {
    let (reason, scope) = (main.reason.as_str(), main.pause.as_deref());
    let family = main.family.as_deref().unwrap_or_default();
    let provider = if let (Subject::Provider(provider), NO_EVENTS) = (&main.subject, reason) {
        Some(provider.as_str())
    } else {
        scope.and_then(|scope| scope.strip_prefix(PAUSE_PREFIX))
    };
    let provider = provider::named(provider.unwrap_or(config.providers.of_family(family)));
    let remedy = provider.and_then(|provider| provider.remedy(reason));
    let cure = if scope.is_some() && (Cause::ProviderDayQuota == reason || Cause::ProviderMonthQuota == reason) {
        Some("Raise the provider's quota and then lift the pause, unless the emails can wait until it is renewed.")
    } else if scope.is_some() && is_bounce_or_complaint_reason(reason) {
        Some(
            "Find out where the family's addresses came from before you lift the pause, and purge the emails that should not go out.",
        )
    } else if Cause::ProviderRateLimited == reason {
        Some("Have the provider raise its rate limit, or lower PACE_PER_SECOND.")
    } else if main.trouble == Trouble::RowsRefused && RefusalCode::KeyKnownWithOtherFingerprint == reason {
        Some(
            "Have the app store these emails anew, each with its own key or with replace: true. The refused rows do not go out by themselves, so then delete them, and dismiss this alarm.",
        )
    } else if let Some(tally) = &main.tally {
        Some(results::advice(tally))
    } else if matches!(main.trouble, Trouble::MailsBounced | Trouble::MailsDeferred) {
        main.fault.and_then(what_to_check)
    } else if scope.is_some()
        || NO_EVENTS == reason
        || (main.trouble == Trouble::MailsFailing && config.providers.fallback.is_none())
    {
        // With a fallback, a refusal may be that provider's.
        remedy
    } else {
        None
    };
    let is_refusal = ProviderCode::of(reason).is_some() && !ends_by_itself(reason) && main.outbox_id.is_some();
    let action = match (cure, scope) {
        (Some(cure), Some(scope)) => format!("{cure} To lift it: `sealpost lift-pause \"{scope}\"`"),
        (Some(cure), None) if main.trouble == Trouble::MailsBounced => {
            format!("{cure} For sending the emails again, see Bounces in docs/runbook.md.")
        }
        (Some(cure), None) => cure.to_owned(),
        (None, _) if is_refusal && (scope.is_some() || main.trouble == Trouble::RowsLate) => {
            Trouble::MailsFailing.entry().advice.to_owned()
        }
        (None, _) => main.trouble.entry().advice.to_owned(),
    };
    // A command stands in for the link that there cannot be.
    match (&main.outbox_id, &config.public_url) {
        (Some(id), None) => format!("{action} One of the emails: `sealpost message {id}`"),
        _ => action,
    }
}

/// What to do about receiving servers that blame this.
const fn what_to_check(blame: Blame) -> Option<&'static str> {
    Some(match blame {
        Blame::Authentication => {
            "Repair the SPF, DKIM and DMARC records of the sender's domain. `sealpost check` names those that are missing, but with SES or SMTP it looks only for DMARC."
        }
        Blame::Reputation => {
            "Open an email's page for the server's reply, and take it to your provider's support, which owns the sending addresses."
        }
        Blame::Content => {
            "Open an email's page for the server's reply, and check that email's links, attachments and wording."
        }
        Blame::TooLarge => "Make these emails smaller, for example with links in place of attachments.",
        Blame::Address
        | Blame::NoSuchAddress
        | Blame::MailboxDisabled
        | Blame::MailboxFull
        | Blame::SetUp
        | Blame::Policy
        | Blame::Unclear
        | Blame::Unstated
        | Blame::OnProvidersList => return None,
    })
}

/// Says which of the configured senders has caused a pause.
fn refused_sender(finding: &Finding, config: &Config) -> Option<String> {
    let reason = finding.pause.as_ref().map(|_| finding.reason.as_str())?;
    (ProviderCode::DomainNotVerified == reason || ProviderCode::SendingNotReady == reason).then_some(())?;
    let family = config.policy.family(finding.family.as_deref()?)?;
    let (sender, setting) = match family.from {
        Some(from) => (from, format!("the from of {} in families.toml", family.name)),
        None => (config.sender.from.as_str(), "MAIL_FROM".to_owned()),
    };
    let email = address::parse(sender).ok()?.email;
    Some(format!(" The sender is {setting}, at {}.", email.rsplit_once('@')?.1))
}

/// The news and the action of each trouble among these findings.
pub fn listed_text(findings: &[&Finding], config: &Config) -> String {
    let kinds = findings.chunk_by(|one, next| one.trouble == next.trouble);
    let text = |kind| main_finding(kind).map(|main| news(main, kind, config) + " " + &action(main, config));
    aimed(&Vec::from_iter(kinds.filter_map(text)).join(" "), config)
}

/// What a post says about the findings of one trouble: a line with the news, and one with the action.
pub(super) fn posted_text(main: &Finding, findings: &[&Finding], missed_ticks: i64, config: &Config) -> String {
    let since = Millis::new(findings.iter().map(|finding| finding.since).fold(main.since, i64::min)).to_minute();
    let (mut news, action) = (news(main, findings, config), action(main, config));
    news.extend(failing_database(main.trouble, missed_ticks));
    // Without `deploy`, only the address is known to reach this deployment.
    let by_url = config.public_url.as_ref().map(|url| format!("--url {url}"));
    aim_commands(
        &format!("{news} Alarm {}, since {since}.\n{action}", main.trouble),
        target(config).or(by_url.as_deref()),
    )
}

/// Names the database if it may be behind this trouble.
fn failing_database(trouble: Trouble, missed_ticks: i64) -> Option<String> {
    use Trouble::{HandOverLate, LetterboxLate, MailsExpired, OutcomesUnknown, RowsLate, UrgentMailLate};
    let may_be_its_effect = matches!(
        trouble,
        RowsLate | UrgentMailLate | MailsExpired | OutcomesUnknown | HandOverLate | LetterboxLate
    );
    (may_be_its_effect && missed_ticks >= MISSED_TICKS_MIN).then(|| {
        format!(
            " The database has probably been failing: {missed_ticks} runs of the Worker could not use it lately. Check its status first, and then the cron trigger."
        )
    })
}

/// A number of mails that was counted in a sample.
fn sampled(mails: i64) -> String {
    format!(
        "{}{}",
        if mails >= MANY_MAILS { "at least " } else { "" },
        counted(mails, "email")
    )
}

/// The size of a trouble's findings with its unit, if it has one.
pub fn size(trouble: Trouble, findings: &[&Finding]) -> Option<String> {
    let entry = trouble.entry();
    let figure = figure_of(entry.unit, findings);
    Some(match entry.unit {
        Unit::None => return None,
        _ if entry.level == Level::Result => {
            // Its subjects may have the same mails.
            let largest = findings.iter().max_by_key(|finding| finding.figure)?;
            format!("{} of the last {} emails", largest.figure, largest.out_of)
        }
        _ if entry.may_dismiss && trouble != Trouble::MailsDropped => sampled(mails_of(findings)),
        Unit::Count(thing) => counted(figure, thing),
        Unit::Rate => counted(figure, "email"),
        Unit::Time => duration(figure),
        Unit::Megabytes => format!("{} MB", grouped(figure)),
    })
}

/// The dashboard's page with a finding's details; only its path without `PUBLIC_URL`.
pub(super) fn link(finding: &Finding, config: &Config) -> String {
    match &finding.outbox_id {
        Some(id) => mail_page(config.public_url.as_deref(), id),
        None => dashboard_page(config, finding.trouble.entry().page),
    }
}

pub(super) fn dashboard_page(config: &Config, page: &str) -> String {
    let slash = if page.is_empty() { "" } else { "/" };
    format!(
        "{}/dashboard{slash}{page}",
        config.public_url.as_deref().unwrap_or_default()
    )
}

/// What has ended an alarm, and what became of the mails meanwhile.
pub fn outcome(alarm: &EndedAlarm) -> String {
    let how = match (alarm.ending, alarm.code) {
        (Ending::Mail, _) => "Such an email has been accepted again.",
        (Ending::Check, _) => "The provider passes its health checks again.",
        (Ending::Deployment, _) => "The missing family is deployed.",
        (Ending::Operator, _) => "An operator has dismissed the alarm.",
        (Ending::Lift, _) => "An operator or new credentials have lifted the pause. No email has tested that yet.",
        (Ending::Cleared, Trouble::SendingPaused | Trouble::ProviderDown) => {
            "The pause has ended, and email can go through the provider again."
        }
        (
            Ending::Cleared,
            Trouble::MailsFailing | Trouble::RequestsRefused | Trouble::MailsExpired | Trouble::RecipientLimit,
        ) => "No further email has ended that way lately.",
        (Ending::Cleared, Trouble::RowsLate | Trouble::QueueStuck | Trouble::QueueRefuses) => {
            "No email is overdue for it any more. If the emails have only expired, the fault may still be there."
        }
        (Ending::Cleared, code) if code.is_about_arrival() => "The latest emails no longer raise this alarm.",
        (Ending::Cleared, Trouble::HandOverLate) => "No row has come late from an outbox within the last day.",
        (Ending::Cleared, Trouble::SweepStopped) => "No app's sweep is overdue any more.",
        (Ending::Cleared, Trouble::OutcomesUnknown) => "No unknown email needs a decision any more.",
        (Ending::Cleared, _) => "Its condition no longer holds.",
    };
    let said = |count| {
        format!(
            "{}{}",
            if count < COUNTED_MAILS_MAX { "" } else { "at least " },
            grouped(count)
        )
    };
    let [late, waiting, expired] = [alarm.late, alarm.waiting, alarm.expired].map(said);
    let [failed, unknown, missing] = [alarm.failed, alarm.unknown, alarm.missing].map(said);
    match alarm.missing {
        1.. if alarm.code == Trouble::RequestsRefused => format!(
            "{how} Emails that are still refused: {missing}. Rows of an app's outbox stay there until you correct them, and other emails go out only if the app sends them again."
        ),
        1.. => format!(
            "{how} Emails from that time that have still not arrived, or have no result: {missing}. Sealpost sends none again by itself, and blocked recipients stay blocked."
        ),
        _ if alarm.code.counts_delayed_mails() => format!(
            "{how} Emails meanwhile: {late} sent late, {waiting} still on their way, {expired} expired, {failed} failed, {unknown} unknown."
        ),
        _ => how.to_owned(),
    }
}

/// All that a post says about an alarm's end after its code.
pub(super) fn end_text(alarm: &EndedAlarm) -> String {
    let lasted = exact_duration(alarm.until.saturating_sub(alarm.since));
    let has_losses = alarm.code != Trouble::RequestsRefused && alarm.expired.max(alarm.failed).max(alarm.unknown) > 0;
    let rest = if has_losses {
        " Expired, failed and unknown emails are not sent again by themselves. Only the app can send an email anew after its deadline. For the others, each email's page says what to do."
    } else {
        ""
    };
    format!(
        "It lasted {lasted}, from {} to {}. {}{rest}",
        Millis::new(alarm.since).to_minute(),
        Millis::new(alarm.until).to_minute(),
        outcome(alarm)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_is_in_backticks_and_reaches_the_deployment() {
        for alarm in Trouble::ALL {
            let text = aim_commands(alarm.entry().advice, Some("--env staging"));
            assert_eq!(
                text.replace("sealpost migrate`", "").matches("sealpost ").count(),
                text.matches(" staging`").count(),
                "{text}"
            );
            assert!(!text.contains("deploy --") && !text.contains(['@', '<']), "{text}");
            assert!(
                !["retry-dead", "send-again", "quarantine replay"]
                    .iter()
                    .any(|sends| text.contains(sends)),
                "{text}"
            );
        }
    }
}
