//! Renders an alarm, or a trouble that `/health` reports, as a card with a title, advice and a link to the details.

use maud::{Markup, html};

use super::fields::url;
use super::format::phrase;
use super::frame::Visit;
use super::parts::{Tone, badge, link, mail_url, trouble_card};
use crate::mail::alarm::{ALARM_URL_FAILS, ALARM_URL_FAILS_TEXT, Alarm};
use crate::operate::alarms::RaisedAlarm;

/// `code` names either an `Alarm` or a trouble that only `/health` reports.
pub(super) fn alarm_card(visit: &Visit<'_>, code: &str, raised: &[RaisedAlarm]) -> Markup {
    let alarm = Alarm::of(code);
    let code_as_words = phrase(code);
    let (default_title, page) = match alarm {
        Some(alarm) => alarm.title_and_page(),
        None => (code_as_words.as_str(), ""),
    };
    // In these codes, a "door" is an endpoint, a "producer" is an app, and a "receipt" is a provider's delivery event.
    let (title, advice) = match code {
        "producer_door_closed" => (
            "No app can send mails",
            "No app has a token. Make one with: sealpost token add NAME --app",
        ),
        "receipt_door_closed" => (
            "Bounces and complaints are not reported",
            "Set WEBHOOK_SECRETS to the signing secret of the provider's webhook. For Cloudflare Email Service, set EVENTS_QUEUE_NAME.",
        ),
        "receipt_secret_invalid" => (
            "Bounces and complaints are not reported",
            "WEBHOOK_SECRETS is not a list of signing secrets. Copy the secret from the provider again.",
        ),
        // Use the raised alarm's text, because it names the affected apps.
        "app_limit" | "app_limit_near" => (
            default_title,
            raised
                .iter()
                .find(|entry| Some(entry.alarm) == alarm)
                .map_or("", |entry| &entry.text),
        ),
        "urgent_mail_held" => (
            "Urgent mails are held back",
            "People are waiting for them. The list of waiting mails says what holds each.",
        ),
        ALARM_URL_FAILS => ("Alarms reach nobody", ALARM_URL_FAILS_TEXT),
        "schema_mismatch" => (
            "The database does not fit this version",
            "Run sealpost migrate, or deploy the newer Worker. Nothing is written meanwhile.",
        ),
        "database_closed" => (
            "The database is closed",
            "It takes no mail during a move or a restore. Run sealpost check to see what to do.",
        ),
        "database_plan_used_up" => (
            "The database's plan is used up",
            "What is recorded is safe. Waiting mails go on afterwards, unless they have expired.",
        ),
        _ if alarm.is_none() && code.starts_with("database_") => (
            "The database fails",
            "What is recorded is safe. Check DATABASE_URL and DATABASE_TOKEN, and the database's own status and usage.",
        ),
        _ => (
            default_title,
            alarm.map_or("The manual's page on operating says what it means.", advice),
        ),
    };
    let details = (!page.is_empty()).then(|| visit.button(&format!("/dashboard/{page}"), "See the details"));
    // The text of a stall's alarm ends with the families and reasons.
    let stall = raised
        .iter()
        .find(|entry| Some(entry.alarm) == alarm && entry.alarm.is_for_a_stall());
    let line = html! {
        @if let Some(stall) = stall {
            p {
                (stall.text.rsplit_once("This concerns: ").unwrap_or_default().1.trim_end_matches('.'))
                " · raised " (visit.when(stall.since))
                @if let Some((_, id)) = stall.link.as_deref().and_then(|link| link.rsplit_once('/')) {
                    " · " (link(&mail_url(id), "See the response"))
                }
            }
        }
    };
    let dismiss = stall.map(|_| visit.button(&url("dismiss", &[("alarm", code)]), "Dismiss"));
    let actions = Vec::from_iter(details.into_iter().chain(dismiss));
    trouble_card(
        &badge("Alarm", Tone::Bad),
        title,
        &line,
        &advice.replace('`', ""),
        &actions,
    )
}

/// Returns the advice for an alarm. The alarm's own text is replaced where it recommends a command, because the
/// dashboard offers a link instead.
fn advice(alarm: Alarm) -> &'static str {
    match alarm.as_str() {
        "rows_late" => "Mails have been due for more than ten minutes. Each mail's page says what it waits for.",
        "provider_fails" => {
            "The provider gives errors or no response. Look at its status page. The alarm ends when a mail or a health check succeeds."
        }
        "mails_failing" => {
            "It has refused the latest mails, of one family or of all. Each mail's page has its response. Fix the content or the account, and then send the failed mails again."
        }
        "sending_paused" => "The mails wait. Fix the reason of the pause, and then lift it.",
        "provider_down" => {
            "Mails that it has certainly not accepted go through the fallback until it recovers. The pause names its reason."
        }
        "input_parked" => "Sealpost has set it aside. Look at it, and have it read again or discard it.",
        "dead_letters" => "Each mail's page says why, and whether to retry it or to cancel it.",
        "webhook_fails" => {
            "Mail still goes out, but on Cloudflare's free plan the retries use rows that bulk mail then lacks. See what the app's endpoint returns, and retry the events when it works again."
        }
        "bounces_high" => {
            "At least 3% of the recent mails have bounced, which puts the account with the provider at risk. See which family it is, and check where its addresses come from."
        }
        "complaints_high" => {
            "At least 0.06% of the recent mails were marked as spam, which puts the account with the provider at risk. See which family it is, and pause it if its mails are unwanted."
        }
        _ => alarm.text(),
    }
}
