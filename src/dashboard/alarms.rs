//! Renders an alarm, or a trouble that `/health` reports, as a card with a title, advice and a link to the details.

use maud::{Markup, html};

use super::format::phrase;
use super::frame::Visit;
use super::parts::{Tone, badge, trouble_card};
use crate::mail::alarm::{ALARM_URL_FAILS, ALARM_URL_FAILS_TEXT, Alarm};
use crate::operate::alarms::RaisedAlarm;

/// `code` names either an `Alarm`, whose texts are in the two tables below, or a trouble that only `/health` reports.
pub(super) fn alarm_card(visit: &Visit<'_>, code: &str, raised: &[RaisedAlarm]) -> Markup {
    let alarm = Alarm::of(code);
    let code_as_words = phrase(code);
    let (default_title, page) = match alarm {
        Some(alarm) => title_and_page(alarm),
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
    let actions = (!page.is_empty()).then(|| visit.button(&format!("/dashboard/{page}"), "See the details"));
    // The text of a stall's alarm ends with the families and reasons.
    let stall = raised
        .iter()
        .find(|entry| Some(entry.alarm) == alarm && entry.alarm.is_for_a_stall());
    let concerned = stall.and_then(|entry| entry.text.strip_prefix(entry.alarm.text()));
    let line = html! { @if let Some(concerned) = concerned { p { (concerned) } } };
    trouble_card(&badge("Alarm", Tone::Bad), title, &line, advice, actions.as_slice())
}

/// Returns the advice for an alarm. The alarm's own text is replaced where it recommends a command, because the
/// dashboard offers a link instead.
fn advice(alarm: Alarm) -> &'static str {
    match alarm.as_str() {
        "rows_late" => "Mails have been due for more than ten minutes. Each mail's page says what it waits for.",
        "provider_fails" => {
            "The provider gives errors or no response, and mails wait for a retry. Look at its status page."
        }
        "mails_failing" => {
            "It has refused several people's mails in a row, of one family or of all. Each mail's page has its response. Fix the content or the account, and then send the failed mails again."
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

/// Returns an alarm's title, and the page with its details if there is one.
const fn title_and_page(alarm: Alarm) -> (&'static str, &'static str) {
    const UNREACHED: &str = "mails?which=unreached";
    const WAITING: &str = "mails?which=waiting";
    match alarm {
        Alarm::RowsLate => ("Mails are late", WAITING),
        Alarm::LetterboxLate => ("Rows in the letterbox are late", ""),
        Alarm::QueueStuck => ("The queue is stuck", WAITING),
        Alarm::QueueRefuses => ("The queue refuses messages", WAITING),
        Alarm::ProviderFails => ("The provider fails", WAITING),
        Alarm::SendingPaused => ("Sending is paused", "pauses"),
        Alarm::OutcomesUnknown => ("Some mails have an unknown outcome", "unknown"),
        Alarm::InputQuarantined => ("Some input could not be read", "parking"),
        Alarm::DeadLetters => ("Some mails cannot be sent", "dead_letters"),
        Alarm::MailsDropped => ("The provider dropped mails", UNREACHED),
        Alarm::MailsExpired => ("Mails expired after a failure", UNREACHED),
        Alarm::MailsFailing => ("The provider keeps refusing mails", UNREACHED),
        Alarm::RecipientLimit => ("A recipient has reached a family's limit", UNREACHED),
        Alarm::AppLimitNear => ("An app has used most of its daily limit", "mails"),
        Alarm::AppLimit => ("An app has reached its daily limit", "mails?cause=app_limit"),
        Alarm::RowsMissing => ("Mails are missing from the database", "reconciliation"),
        Alarm::WebhookFails => ("The app does not accept events", "undelivered_events"),
        Alarm::ProviderDown => ("A provider is paused, and the fallback takes over", "pauses"),
        Alarm::BouncesHigh => ("The bounce rate is high", "rates"),
        Alarm::DatabaseLarge => ("The database is filling up", ""),
        Alarm::DayRowsLow => ("The free plan's rows for today are short", ""),
        Alarm::DatabaseFull => ("The database is full", ""),
        Alarm::ComplaintsHigh => ("The complaint rate is high", "rates"),
    }
}
