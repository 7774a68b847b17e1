//! Words an alarm and its end for the person on call.
//!
//! No text can contain an @-mention: it consists of our own sentences and links, numbers, and the names of families,
//! their fields, apps and the environment, and the domain of a configured sender.

use crate::config::Config;
use crate::db::monitoring::ended_alarms::EndedAlarm;
use crate::mail::codes::Cause;
use crate::mail::codes::provider::{ProviderCode, alarms_at_once, ends_by_itself};
use crate::mail::flow::Ending;
use crate::mail::message::address;
use crate::mail::numbers::{counted, duration, exact_duration, grouped};
use crate::mail::providers::PAUSE_PREFIX;
use crate::mail::rates::{PAUSED_FOR_RATE, is_bounce_or_complaint_reason};
use crate::mail::sorting::{StableSort, distinct};
use crate::mail::time::Millis;
use crate::mail::trouble::alarm::{causes_of, figure_of};
use crate::mail::trouble::{Effect, Finding, LOSSES_MAX, Trouble, Unit, mail_page};
use crate::provider::{self, lowest_tolerance};

/// A count this high may have met its bound.
const MANY_MAILS: i64 = 500;
/// More causes, fields or paused families than these are only counted.
const NAMES_MAX: usize = 8;

/// The one of a trouble's findings that its text advises on. Among equals that is the newest, since the earlier ones
/// have had their posts.
pub fn main_finding<'a>(findings: &[&'a Finding]) -> Option<&'a Finding> {
    findings.iter().copied().max_by_key(|finding| {
        // A full pause that needs a person comes first, then a partial one, then one that ends by itself.
        let reason = if is_for_pauses(finding.trouble) {
            &finding.reason
        } else {
            ""
        };
        let is_partial = ProviderCode::is_partial_pause(reason);
        (
            !is_bounce_or_complaint_reason(reason),
            alarms_at_once(reason) && !is_partial,
            is_partial,
            finding.since,
        )
    })
}

const fn is_for_pauses(trouble: Trouble) -> bool {
    matches!(trouble, Trouble::SendingPaused | Trouble::ProviderDown)
}

/// Such as ` This concerns: a, b.`, or nothing if there are no names.
fn naming(start: &str, names: &[&str]) -> String {
    match names.split_at(names.len().min(NAMES_MAX)) {
        ([], _) => String::new(),
        (named, []) => format!(" {start}: {}.", named.join(", ")),
        (named, more) => format!(" {start}: {}, and {} more.", named.join(", "), more.len()),
    }
}

/// A trouble's advice and details, with its commands in backticks.
fn advice(main: &Finding, findings: &[&Finding], config: &Config) -> String {
    let mut text = main.trouble.entry().advice.to_owned();
    let mut findings = findings.to_vec();
    findings.order_by_key(|finding| core::cmp::Reverse(finding.since));
    if !is_for_pauses(main.trouble) {
        // Alarms about bounces and complaints quote the limits of the strictest provider.
        text.extend(lowest_tolerance(config.providers.in_use()).and_then(|tolerance| tolerance.warning(main.trouble)));
        let fields = distinct(findings.iter().flat_map(|finding| &finding.fields).map(String::as_str));
        return text + &naming("This concerns", &causes_of(&findings)) + &naming("Wrong or missing", &fields);
    }
    let full = || {
        findings
            .iter()
            .filter(|pause| !ProviderCode::is_partial_pause(&pause.reason))
    };
    let is_of_fallback = |pause: &&Finding| pause.scope.strip_prefix(PAUSE_PREFIX) == config.providers.fallback;
    if main.trouble == Trouble::ProviderDown && full().count() > 1 && full().any(is_of_fallback) {
        Trouble::NoProviderLeft.entry().advice.clone_into(&mut text);
        text += &naming("This concerns", &causes_of(&findings));
    }
    if !is_bounce_or_complaint_reason(&main.reason) {
        text.extend([" The reason is ", &main.reason, "."]);
    }
    if main.trouble == Trouble::SendingPaused && Cause::ProviderDayQuota == main.reason.as_str() {
        let app = main.app.as_deref().unwrap_or("app");
        text += &format!(
            " Urgent mail waits too, until the quota is renewed. Raise the quota, or keep room for urgent mail: add to PRODUCER_RULES \"{app}: per_day=N\", where N is the provider's daily quota, and deploy. Raise N whenever the quota grows. This has a cost: at 00:00 UTC a backlog takes up to nine tenths of N at once, and urgent mail beyond the rest waits and may expire."
        );
    }
    findings.retain(|finding| is_bounce_or_complaint_reason(&finding.reason));
    if !findings.is_empty() {
        text.extend([
            &naming("Paused by pause_on_bounces", &causes_of(&findings)),
            " ",
            PAUSED_FOR_RATE,
        ]);
    }
    text.extend(main.outbox_id.as_ref().map(|id| match config.public_url.as_deref() {
        url @ Some(_) => format!(" For the provider's response, see {}", mail_page(url, id)),
        None => format!(" For the provider's response, run `sealpost message {id}`"),
    }));
    text
}

/// A text for somebody who has asked this deployment.
pub fn aimed(text: &str, config: &Config) -> String {
    aim_commands(text, config.deploy_target.as_deref()).replace('`', "")
}

/// The advice and the details of each trouble among these findings.
pub fn listed_text(findings: &[&Finding], config: &Config) -> String {
    let kinds = findings.chunk_by(|one, next| one.trouble == next.trouble);
    let texts = kinds.filter_map(|kind| Some(advice(main_finding(kind)?, kind, config)));
    aimed(&Vec::from_iter(texts).join(" "), config)
}

/// All that a post says about the findings of one trouble after their [`heading`].
pub(super) fn posted_text(main: &Finding, findings: &[&Finding], config: &Config) -> String {
    let Finding {
        trouble, scope, reason, ..
    } = main;
    let (entry, reason) = (trouble.entry(), reason.as_str());
    let provider = scope
        .strip_prefix(PAUSE_PREFIX)
        .unwrap_or(config.providers.of_family(scope));
    let mut providers = if scope.is_empty() {
        providers_in_use(config)
    } else {
        provider.to_owned()
    };
    if let Some(fallback) = config.providers.fallback.filter(|fallback| *fallback != providers) {
        providers.extend(["; fallback: ", fallback]);
    }
    let began_at = findings.iter().map(|finding| finding.since).fold(main.since, i64::min);
    let (title, since) = (entry.title, moment(began_at));
    let first_line = if Trouble::RequestsRefused == trouble.as_str() {
        // No provider has seen these mails.
        format!("{title}. Since {since}.")
    } else if *trouble == Trouble::SendingPaused {
        format!(
            "{title} for {}. Since {since}; provider: {providers}.",
            paused_mail(findings)
        )
    } else {
        format!("{title}. Since {since}; provider: {providers}.")
    };
    let mut lines = vec![first_line, advice(main, findings, config)];
    let remedy = provider::named(provider).and_then(|provider| provider.remedy(reason));
    // With a fallback, the refusal may be that provider's.
    if *trouble == Trouble::MailsFailing && config.providers.fallback.is_none() {
        lines.extend(remedy.map(str::to_owned));
    }
    if is_for_pauses(*trouble) && !ends_by_itself(reason) && !is_bounce_or_complaint_reason(reason) {
        let cure = if Cause::ProviderMonthQuota == reason {
            Some("The month's quota is used up until the provider renews it. Raise it, or change PROVIDER.")
        } else {
            remedy
        };
        if ProviderCode::DomainNotVerified == reason || ProviderCode::SendingNotReady == reason {
            lines.extend(refused_sender(main, config));
        }
        lines.extend(cure.map(str::to_owned));
        lines.push(format!("Waiting mails expire at their deadlines. Lift the pause in the dashboard, or run `sealpost lift-pause \"{scope}\"`"));
    }
    if entry.effect == Effect::Refuses {
        lines.push(retry_advice(*trouble, findings));
    }
    if entry.may_dismiss {
        lines.push(format!(
            "You get a post when it is over. To end the alarm yourself, use the dashboard or `sealpost dismiss {trouble}`"
        ));
    }
    // Without `deploy`, only the address is known to reach this deployment.
    let by_url = config.public_url.as_ref().map(|url| format!("--url {url}"));
    aim_commands(
        &lines.join("\n"),
        config.deploy_target.as_ref().or(by_url.as_ref()).map(String::as_str),
    )
}

/// How to send the failed mails again. Losses may be a day apart, so each family gets its own time: a common one would
/// reach mails that the team has dealt with.
fn retry_advice(trouble: Trouble, findings: &[&Finding]) -> String {
    let are_losses = trouble == Trouble::MailsFailed;
    let flags = |family: Option<&str>| {
        let own = findings
            .iter()
            .filter(|finding| family.is_none_or(|name| finding.scope == name));
        let from = Millis::new(own.map(|finding| finding.since).fold(i64::MAX, i64::min));
        let family = family.map(|name| format!("--family {name} ")).unwrap_or_default();
        format!("{family}--ended-from {from}")
    };
    let families = distinct(findings.iter().map(|finding| finding.scope.as_str()));
    let mut families = families.into_iter().filter(|_| are_losses).take(NAMES_MAX);
    let mut text = format!(
        "To count the failed mails: `sealpost retry-dead --scope failed {} --dry-run`",
        flags(families.next())
    );
    text.extend(families.map(|family| format!(", and again with `{}`", flags(Some(family)))));
    text += ". Without --dry-run that sends them, also those of ended alarms, so first make sure that the app has not sent them anew.";
    if are_losses {
        text += "\nMails past their deadline stay failed. If `sealpost causes` then shows only that family, with an earlier time, use that too.";
    }
    text
}

/// Such as `the family invoice`.
fn paused_mail(pauses: &[&Finding]) -> String {
    let scopes = Vec::from_iter(pauses.iter().map(|pause| pause.scope.as_str()));
    match scopes[..] {
        _ if scopes.contains(&"*") => "all mail".to_owned(),
        [family] => format!("the family {family}"),
        _ if scopes.len() > NAMES_MAX => format!("{} families", scopes.len()),
        _ => format!("the families {}", scopes.join(", ")),
    }
}

/// Says which of the configured senders has caused a pause.
fn refused_sender(pause: &Finding, config: &Config) -> Option<String> {
    let family = config.policy.family(pause.family.as_deref()?)?;
    let (sender, setting) = match family.from {
        Some(from) => (from, format!("the from of {} in families.toml", family.name)),
        None => (config.sender.from.as_str(), "MAIL_FROM".to_owned()),
    };
    let email = address::parse(sender).ok()?.email;
    Some(format!("The sender is {setting}, at {}.", email.rsplit_once('@')?.1))
}

/// Makes each command in backticks reach the deployment that these flags name.
fn aim_commands(text: &str, flags: Option<&str>) -> String {
    let aim = |part: &str| match (part.strip_prefix("sealpost "), flags) {
        // It takes the environment as its argument.
        (Some("deploy" | "check"), Some(flags)) => {
            format!("npx {part}{}", flags.strip_prefix("--env").unwrap_or_default())
        }
        (Some(_), Some(flags)) => format!("npx {part} {flags}"),
        _ => part.to_owned(),
    };
    Vec::from_iter(text.split('`').map(aim)).join("`")
}

fn providers_in_use(config: &Config) -> String {
    let names = config.providers.accounts.iter().map(|account| account.provider);
    Vec::from_iter(names.filter(|name| config.providers.in_use().any(|used| used == *name))).join(", ")
}

/// The size of a trouble's findings with its unit, if it has one.
pub fn size(trouble: Trouble, findings: &[&Finding]) -> Option<String> {
    let unit = trouble.entry().unit;
    let figure = figure_of(unit, findings);
    Some(match unit {
        Unit::None => return None,
        // No more losses are read.
        Unit::Count(thing) if trouble.entry().may_dismiss && usize::try_from(figure) == Ok(LOSSES_MAX) => {
            format!("at least {}", counted(figure, thing))
        }
        Unit::Count(thing) => counted(figure, thing),
        Unit::Families => format!("{figure} {}", if figure == 1 { "family" } else { "families" }),
        Unit::Pauses => counted(figure, "pause"),
        Unit::Time => duration(figure),
        Unit::Megabytes => format!("{} MB", grouped(figure)),
    })
}

/// A trouble's code and size.
pub(super) fn heading(trouble: Trouble, findings: &[&Finding]) -> String {
    size(trouble, findings).map_or_else(|| trouble.to_string(), |size| format!("{trouble} ({size})"))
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

/// Such as `2026-12-24 18:05 UTC`.
fn moment(unix_ms: i64) -> String {
    let time = Millis::new(unix_ms).to_string();
    time.rsplit_once(':').unwrap_or_default().0.replace('T', " ") + " UTC"
}

/// What has ended an alarm, and what became of the mails meanwhile.
pub fn outcome(alarm: &EndedAlarm) -> String {
    let how = match (alarm.ending, alarm.code) {
        (Ending::Mail, _) => "Such a mail has been accepted again.",
        (Ending::Check, _) => "The provider passes its health checks again.",
        (Ending::Deployment, _) => "The missing family is deployed.",
        (Ending::Operator, _) => "An operator has dismissed the alarm.",
        (Ending::Lift, _) => "An operator or new credentials have lifted the pause. No mail has tested that yet.",
        (Ending::Cleared, Trouble::SendingPaused | Trouble::ProviderDown) => {
            "The pause has ended, and mail can go through the provider again."
        }
        (
            Ending::Cleared,
            Trouble::MailsDropped
            | Trouble::MailsFailing
            | Trouble::RequestsRefused
            | Trouble::MailsExpired
            | Trouble::RecipientLimit,
        ) => "No further mail has ended that way lately.",
        (Ending::Cleared, Trouble::RowsLate | Trouble::QueueStuck | Trouble::QueueRefuses) => {
            "No mail is overdue for it any more. If the mails have only expired, the fault may still be there."
        }
        (Ending::Cleared, Trouble::OutcomesUnknown) => "No unknown mail needs a decision any more.",
        (Ending::Cleared, _) => "Its condition no longer holds.",
    };
    if alarm.code == Trouble::RequestsRefused {
        let mails = counted(alarm.failed, "request");
        return format!(
            "{how} Sealpost refused {mails}. Rows of an app's outbox go on by themselves only if deploying mail/ was the cure; otherwise see Refused rows in docs/outbox.md. Other mails go out only if the app sends them again."
        );
    }
    if alarm.code.entry().effect == Effect::None {
        return how.to_owned();
    }
    let [late, waiting, expired, failed, unknown] =
        [alarm.late, alarm.waiting, alarm.expired, alarm.failed, alarm.unknown].map(|count| {
            if count < MANY_MAILS {
                grouped(count)
            } else {
                format!("at least {}", grouped(count))
            }
        });
    format!(
        "{how} Mails meanwhile: {late} sent late, {waiting} still on their way, {expired} expired, {failed} failed, {unknown} unknown."
    )
}

/// All that a post says about an alarm's end after its code.
pub(super) fn end_text(alarm: &EndedAlarm) -> String {
    let lasted = exact_duration(alarm.until.saturating_sub(alarm.since));
    let has_losses =
        alarm.code.entry().effect != Effect::None && alarm.expired.max(alarm.failed).max(alarm.unknown) > 0;
    let rest = if has_losses {
        " Expired, failed and unknown mails are not sent again by themselves. Only the app can send a mail anew after its deadline. For the others, each mail's page says what to do."
    } else {
        ""
    };
    format!(
        "It lasted {lasted}, from {} to {}. {}{rest}",
        moment(alarm.since),
        moment(alarm.until),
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
                text.matches("sealpost ").count(),
                text.matches(" staging`").count(),
                "{text}"
            );
            assert!(!text.contains("deploy --") && !text.contains(['@', '<']), "{text}");
        }
        let aimed = aim_commands(
            "`sealpost causes`, `sealpost deploy`",
            Some("--url https://mail.example"),
        );
        assert_eq!(
            aimed,
            "`npx sealpost causes --url https://mail.example`, `npx sealpost deploy`"
        );
    }
}
