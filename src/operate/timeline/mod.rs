//! `GET /v1/intents/{id}/timeline`: what happened to a mail, in one list of plain sentences without personal data.
//!
//! A mail's *retention* is the time for which its content and history are kept. A `MailHistory` has the mail's database
//! row (`intent`), attempts, state changes (`events`) and provider events.

mod deliveries;

use self::deliveries::delivery_steps;
use super::handler::{Context, Failure, no_such_intent, time};
use super::mail_record::second_copy;
use crate::config::{AppEndpoint, Config};
use crate::db::operate::inspect::{AttemptRow, IntentRow, MailHistory};
use crate::db::operate::message::{AppEventRow, TimelineData, timeline_data};
use crate::http::responses::{Time, responses};
use crate::mail::app_event::AppEventType;
use crate::mail::attempt::Outcome;
use crate::mail::codes::Cause;
use crate::mail::delivery::BounceType;
use crate::mail::numbers::exact_duration;
use crate::mail::recipient_results::{RecipientResults, state_of};
use crate::mail::sorting::StableSort;
use crate::mail::status::{Phase, Status};
use crate::mail::wait::Wait;
use crate::ports::World;

/// The name of the webhook endpoint for apps that have none of their own.
const SHARED_ENDPOINT: &str = "";

const FIELD_NOTES: [(Cause, &str); 6] = [
    (
        Cause::CcLeftOut,
        "An entry of its cc was left out, because it was not one valid address. That person gets no copy.",
    ),
    (
        Cause::BccLeftOut,
        "An entry of its bcc was left out, because it was not one valid address. That person gets no copy.",
    ),
    (
        Cause::SubjectCut,
        "Its subject was cut, because it had more than 998 bytes.",
    ),
    (
        Cause::ReplyToLeftOut,
        "Its replyTo was left out, because it was not a valid address. A reply does not reach that person.",
    ),
    (
        Cause::LocaleLeftOut,
        "Its locale was left out, because it was not a language tag such as de-AT. It got the default language.",
    ),
    (
        Cause::TimeZoneLeftOut,
        "Its timeZone was left out, because it was not a known zone such as Europe/Kyiv. It got the default zone.",
    ),
];

/// Responds with the timeline.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Timeline, Failure> {
    let data = timeline_data(context.world.database(), context.mail_id()?).await?;
    Ok(timeline(&data.ok_or_else(no_such_intent)?, context.config))
}

/// Merges a mail's attempts, state changes, provider events and events for the app into one chronological list.
///
/// The sort is stable, and causes are added before their effects, so steps with the same time keep a logical order.
pub(super) fn timeline(data: &TimelineData, config: &Config) -> Timeline {
    let (history, row) = (&data.history, &data.history.intent);
    let mut steps = Vec::from_iter(commit_step(history));
    steps.extend(creation_steps(row));
    steps.extend(field_steps(history));
    steps.extend(history.attempts.iter().filter_map(failed_attempt_step));
    steps.extend(second_copy_step(history));
    steps.extend(state_steps(history));
    steps.extend(left_out_steps(row, &data.outcomes));
    steps.extend(delivery_steps(history, &data.outcomes));
    let unsubscribed = "The recipient used its link to unsubscribe.";
    steps.extend(
        row.unsubscribed_at
            .map(|at| step(at, "unsubscribed", unsubscribed, None)),
    );
    let called_off = "It was canceled, or its app tried to change it, so retry-dead leaves it alone.";
    steps.extend(row.called_off_at.map(|at| step(at, "called_off", called_off, None)));
    // These rows are loaded newest first.
    let app_events = data.app_events.iter().rev();
    steps.extend(app_events.filter_map(|event| app_event_step(event, history, config)));
    steps.extend(data.copies.iter().map(|copy| {
        let text = format!("An operator had it sent again as {}.", copy.id);
        step(copy.created_at, "sent_again", &text, None)
    }));
    let pruned = "Its retention ended: the text, the addresses and its detailed history were removed.";
    steps.extend(row.pruned_at.map(|at| step(at, "pruned", pruned, None)));
    // Workers' clocks may differ, so no step is allowed to sort before the mail's creation.
    steps.order_by_key(|step| step.at.0.get().max(row.created_at));
    // Collapse consecutive waits for the same reason.
    steps.dedup_by(|later, earlier| later.step == "waiting" && later.text == earlier.text);
    Timeline {
        id: row.id.clone(),
        family: row.family.clone(),
        state: row.state.clone(),
        resend_of: row.resend_of.clone(),
        sent_again_as: (data.copies.iter().filter(|copy| !copy.is_for_nobody))
            .map(|copy| copy.id.clone())
            .collect(),
        recipients: recipients(data),
        timeline: steps,
    }
}

fn sending_ended_at(row: &IntentRow) -> i64 {
    row.settled_at.unwrap_or(row.updated_at)
}

fn creation_steps(row: &IntentRow) -> Vec<TimelineStep> {
    let recorded = match &row.resend_of {
        Some(original_id) => format!("An operator had the email {original_id} sent again as this one."),
        None => "Sealpost recorded the email.".to_owned(),
    };
    let mut steps = vec![step(row.created_at, "recorded", &recorded, None)];
    if row.not_before.is_some_and(|at| at > row.created_at) {
        let text = "It was scheduled for later.";
        steps.push(step(row.created_at, "waiting", text, None));
    }
    steps
}

fn commit_step(history: &MailHistory) -> Option<TimelineStep> {
    let commit = history
        .events
        .iter()
        .find(|event| Cause::Committed == event.cause.as_str())?;
    let wait = exact_duration(history.intent.created_at.saturating_sub(commit.at));
    let text = format!("The app committed it to its outbox, where it waited for {wait}.");
    Some(step(commit.at, "committed", &text, None))
}

/// One step for each field that the intake left out.
fn field_steps(history: &MailHistory) -> impl Iterator<Item = TimelineStep> {
    history.events.iter().filter_map(|event| {
        let (note, text) = FIELD_NOTES.iter().find(|(note, _)| *note == event.cause.as_str())?;
        Some(step(event.at, note.as_str(), text, None))
    })
}

/// A mail can be configured to go out through a second provider if its first attempt got no clear response.
fn second_copy_step(history: &MailHistory) -> Option<TimelineStep> {
    let copy = second_copy(&history.intent)?;
    let last_attempt = history
        .attempts
        .iter()
        .rfind(|attempt| attempt.provider == copy.provider);
    let at = last_attempt.map_or(sending_ended_at(&history.intent), |attempt| attempt.opened_at);
    Some(step(at, "second_copy", &copy.text, None))
}

/// One step for each recipient who was left out of a mail that went to the others.
fn left_out_steps(row: &IntentRow, outcomes: &RecipientResults) -> Vec<TimelineStep> {
    let ended_at = sending_ended_at(row);
    let mut steps = Vec::new();
    for (position, recipient) in outcomes.recipients.iter().enumerate() {
        if row.status == Status::Sent && recipient.status == Status::Suppressed {
            let text = match recipient.cause.as_str() {
                "recipient_limit" => {
                    "It was not sent to them, because they had reached the limit for this kind of email."
                }
                "recipient_suppressed" => "It was not sent to them, because they were suppressed.",
                "recipient_not_allowed" => "It was not sent to them, because this deployment may not write to them.",
                "copies_left_out" => "It was not sent to them, because the provider suppresses one of the recipients.",
                _ => "It was not sent to them, because the mail server refused them.",
            };
            steps.push(step(
                ended_at,
                "left_out",
                &about_recipient(position, text),
                Some(&recipient.cause),
            ));
        }
    }
    steps
}

/// Lists each recipient's result. The list is empty if it would only repeat the state of the mail.
fn recipients(data: &TimelineData) -> Vec<RecipientState> {
    let outcomes = &data.outcomes;
    if !outcomes.differs_by_recipient() {
        return Vec::new();
    }
    let entries = outcomes.recipients.iter().enumerate().map(|(position, recipient)| {
        let copy = data
            .furthest
            .get(position)
            .filter(|one| one.id != data.history.intent.id);
        RecipientState {
            recipient_hash: recipient.hash.clone(),
            address: None,
            state: recipient.state(),
            cause: recipient.cause.clone(),
            bounce_type: recipient.bounce_type.map(BounceType::as_str),
            left_out: recipient.is_left_out,
            unclear: recipient.is_unclear,
            not_owed: outcomes.not_owed.get(position).filter(|why| !why.is_empty()).cloned(),
            erased: recipient.is_erased,
            copy_id: copy.map(|copy| copy.id.clone()),
            copy_state: copy.map(|copy| {
                let status = if copy.is_unclear { Status::Unknown } else { copy.status };
                state_of(status.as_str(), copy.delivery.as_deref().unwrap_or_default()).to_owned()
            }),
        }
    });
    entries.collect()
}

/// A sentence about the recipient at this position.
fn about_recipient(position: usize, text: &str) -> String {
    format!("Recipient {}: {text}", position + 1)
}

/// The webhook endpoint that receives this app's events: its own, or else the shared one. An *isolated* app,
/// which is restricted to its own mails, never uses the shared one.
///
/// `tokens` are the token hashes stored with the mail. They identify an app that has since been renamed.
fn endpoint_of<'a>(config: &'a Config, app: Option<&str>, tokens: &[String]) -> Option<&'a AppEndpoint> {
    let is_renamed = config.app_tokens.names().all(|name| Some(name) != app);
    let names_this_app = |name: &String| Some(name.as_str()) == app || (is_renamed && tokens.contains(name));
    let is_isolated = config.isolated_app_names().iter().any(names_this_app);
    let endpoint_named = |name: &str| config.app_endpoints.iter().find(|endpoint| endpoint.name == name);
    let shared = if is_isolated {
        None
    } else {
        endpoint_named(SHARED_ENDPOINT)
    };
    app.and_then(endpoint_named).or(shared)
}

fn step(at: i64, step: &'static str, text: &str, code: Option<&str>) -> TimelineStep {
    TimelineStep {
        at: time(at),
        step,
        text: text.to_owned(),
        code: code.map(str::to_owned),
        outcome: None,
        provider: None,
    }
}

fn failed_attempt_step(attempt: &AttemptRow) -> Option<TimelineStep> {
    let text = match attempt.outcome? {
        Outcome::Accepted => return None,
        Outcome::Refused => "The provider refused an attempt to send it.",
        Outcome::Throttled => "The provider asked to wait.",
        // `was_offered` is false only if an SMTP session ended before the server could accept the mail.
        Outcome::Ambiguous | Outcome::InProgress | Outcome::PayloadConflict if attempt.was_offered => {
            "An attempt to send it got no clear response, so the provider may have accepted it."
        }
        Outcome::NotSent | Outcome::Ambiguous | Outcome::InProgress | Outcome::PayloadConflict => {
            "An attempt to send it did not reach the provider."
        }
    };
    let at = attempt.closed_at.unwrap_or(attempt.opened_at);
    Some(TimelineStep {
        provider: attempt.provider.clone(),
        ..step(at, "attempt_failed", text, attempt.error.as_deref())
    })
}

/// The steps for the state changes that matter to a reader. If retention has deleted the history, the final state comes
/// from the mail's row.
fn state_steps(history: &MailHistory) -> Vec<TimelineStep> {
    let row = &history.intent;
    let (mut steps, mut last_status) = (Vec::new(), None);
    for change in &history.events {
        // Going from `Retry` to `Retry` counts too, because the reason for waiting may have changed.
        if change.from_status != Some(change.to_status) || change.to_status == Status::Retry {
            steps.extend(state_step(row, change.at, change.to_status, &change.cause));
            last_status = Some(change.to_status);
        }
    }
    if row.status.phase() != Phase::Open && last_status != Some(row.status) {
        steps.extend(state_step(row, sending_ended_at(row), row.status, &row.cause));
    }
    steps
}

fn state_step(row: &IntentRow, at: i64, status: Status, cause: &str) -> Option<TimelineStep> {
    // `Phase::Open` means that the mail is still waiting or being sent.
    let name = if status.phase() == Phase::Open {
        "waiting"
    } else {
        status.as_str()
    };
    Some(TimelineStep {
        provider: if status == Status::Sent {
            row.provider.clone()
        } else {
            None
        },
        ..step(at, name, state_text(status, cause)?, Some(cause))
    })
}

/// The sentence for entering a state with this reason code; `None` for routine steps such as being queued.
fn state_text(status: Status, cause: &str) -> Option<&'static str> {
    // `Wait` lists the reasons for waiting, each with a past-tense sentence (`history`).
    if let (Status::Pending | Status::Retry, Some(entry)) = (status, Wait::entry_of(cause)) {
        return Some(entry.history);
    }
    Some(match (status, cause) {
        (Status::Retry, "fallback_refused") => "The fallback refused it, so it waited for its own provider.",
        (Status::Retry, "retried_by_operator") => "An operator gave it new tries.",
        (Status::Pending | Status::Enqueued | Status::Processing | Status::Retry, _) => return None,
        (Status::Sent, "verdict_sent") => "An operator found that the provider had accepted it.",
        (Status::Sent, "proved_by_receipt" | "look_up_found") => "The provider turned out to have accepted it.",
        (Status::Sent, _) => "The provider accepted it.",
        (Status::Failed, "verdict_not_sent") => "An operator found that it had not gone out.",
        (Status::Failed, _) => "It was not sent, because the provider refused it for good.",
        (Status::Suppressed, "recipient_not_allowed") => {
            "It was not sent, because this deployment may not write to the recipient."
        }
        (Status::Suppressed, "recipient_limit") => {
            "It was not sent, because the recipient had reached the limit for this kind of email."
        }
        (Status::Suppressed, "unsubscribed") => "It was not sent, because the recipient unsubscribed.",
        (Status::Suppressed, _) => "It was not sent, because the recipient is on the suppression list.",
        (Status::Expired, _) => "It was not sent, because its time had run out.",
        (Status::Canceled, "canceled_by_producer") => "The app canceled it.",
        (Status::Canceled, "canceled_by_operator" | "purged" | "discarded") => "An operator canceled it.",
        (Status::Canceled, "replaced_by_copy") => "An operator sent it again, and the new email takes its place.",
        (Status::Canceled, _) => "It was canceled.",
        (Status::External, _) => "Another system sent it.",
        (Status::Shadowed, _) => "It was not sent, because its family was in shadow mode.",
        (Status::DeadLetter, _) => "It could not be sent, and was set aside for an operator.",
        (Status::Unknown, _) => "Nobody could tell whether it went out, so it was set aside for an operator.",
    })
}

/// The step for an event reported to the app. It has the event's creation time, because the time of its webhook
/// delivery is not stored.
fn app_event_step(event: &AppEventRow, history: &MailHistory, config: &Config) -> Option<TimelineStep> {
    // `word` is the stored state or provider event type, which is mapped to the event's public name.
    let name = AppEventType::of_row(&event.word, event.is_provider_event)?.as_str();
    let endpoint = endpoint_of(config, history.intent.app.as_deref(), &history.intent.app_tokens);
    let has_endpoint = endpoint.is_some_and(|endpoint| endpoint.wants(name));
    let (outcome, text) = match &event.last_error {
        Some(error) if event.is_given_up => (
            "given_up",
            format!("The app's endpoint did not accept the event {name} ({error}), and it is not tried again."),
        ),
        Some(error) => (
            "refused",
            format!("The app's endpoint has not accepted the event {name} ({error}). It is tried again."),
        ),
        // The event is not posted, so the app can only get it by polling the list of events (the *feed*).
        None if !(has_endpoint && event.is_for_webhook) => {
            ("in_feed", format!("The app can read the event {name} in its feed."))
        }
        None if event.is_done => ("accepted", format!("The app's endpoint accepted the event {name}.")),
        None => (
            "on_its_way",
            format!("The event {name} is on its way to the app's endpoint."),
        ),
    };
    Some(TimelineStep {
        outcome: Some(outcome),
        ..step(event.at, "app_event", &text, Some(name))
    })
}

responses! {
    /// One thing that happened to a mail.
    struct TimelineStep {
        at: Time,
        /// `recorded`, `waiting`, `attempt_failed`, a state that the mail ended in, a type of the provider's events,
        /// `committed`, `cc_left_out`, `bcc_left_out`, `reply_to_left_out`, `locale_left_out`, `time_zone_left_out`,
        /// `subject_cut`, `second_copy`, `left_out`, `unsubscribed`, `called_off`, `app_event`, `sent_again` or
        /// `pruned`.
        step: &'static str,
        /// A readable description.
        text: String,
        /// The cause, the provider's code, the kind of a bounce, or the type of an event for the app.
        code: Option<String>,
        /// Only for an `app_event`: `in_feed` if no endpoint receives it, or else `on_its_way`, `accepted`, `refused`
        /// or `given_up`.
        #[serde(skip_serializing_if = "Option::is_none")]
        outcome: Option<&'static str>,
        /// For `attempt_failed` and `sent`: the provider.
        #[serde(skip_serializing_if = "Option::is_none")]
        provider: Option<String>,
    }

    /// The outcome for one recipient.
    struct RecipientState {
        recipient_hash: String,
        /// Only where the mail's text is shown.
        #[serde(skip_serializing_if = "Option::is_none")]
        address: Option<String>,
        /// The mail's state for this recipient.
        state: &'static str,
        /// The cause of the mail's status, or why it was not sent to them.
        cause: String,
        /// Why their side did not take it: `permanent`, `mailbox_full`, `transient` or `undetermined`.
        #[serde(skip_serializing_if = "Option::is_none")]
        bounce_type: Option<&'static str>,
        /// Whether it was not sent to them. Their state is `bounced` if the mail server refused them, or else `suppressed`.
        left_out: bool,
        /// Whether a bounce, a complaint or the provider's suppression may be about this recipient or another.
        unclear: bool,
        /// Whether an erasure has taken them out of the mail.
        erased: bool,
        /// Why they need no further copy: `called_off`, `arrived` or `already_sent_again`.
        #[serde(skip_serializing_if = "Option::is_none")]
        not_owed: Option<String>,
        /// The copy that stands for them, unless this mail has got further.
        #[serde(skip_serializing_if = "Option::is_none")]
        copy_id: Option<String>,
        /// That copy's state for them.
        #[serde(skip_serializing_if = "Option::is_none")]
        copy_state: Option<String>,
    }

    /// What happened to a mail, the oldest step first.
    struct Timeline {
        id: String,
        family: String,
        /// One word for its status and its delivery together.
        state: String,
        /// The mail that this one repeats.
        resend_of: Option<String>,
        /// The mails that repeat this one.
        sent_again_as: Vec<String>,
        /// Everybody whom the app named, through `to`, `cc` and `bcc`. Empty if it named one, who was not left out.
        recipients: Vec<RecipientState>,
        timeline: Vec<TimelineStep>,
    }
}
