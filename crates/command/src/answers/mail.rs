//! Answers `explain` like the top of a mail's page in the dashboard: the verdict, the server's words, and the actions.

use serde_json::{Value, json};

use super::answer::Answer;
use super::trial::{is_copy_harmless, must_fail};
use crate::host::Host;
use crate::invocation::Invocation;
use crate::response::{is_set, list, number, parsed, text, texts, time};
use sealpost::mail::explain::Remedy;
use sealpost::mail::status::{Phase, Status};
use sealpost::operate::wording::Step;
use sealpost::operate::wording::lists::{UNCLEAR, state_name};
use sealpost::operate::wording::mail::{Standing, report_title};
use sealpost::operate::wording::people::{Person, is_missed, overall_state, recipient_name};

/// `None` if the timeline cannot be read, or the mail's state is not known here.
pub(super) async fn explain(invocation: &Invocation<'_, impl Host>, body: &Value, answer: &mut Answer) -> Option<()> {
    let id = text(body, "id");
    // `message` has the timeline too.
    let history = match invocation.also_ask("message", json!({ "id": id })).await {
        Some(message) => message,
        None => invocation.also_ask("timeline", json!({ "id": id })).await?,
    };
    let (history, state) = (&history, text(&history, "state"));
    let may: Vec<Remedy> = parsed(body, "may")?;
    let bounces = list(history, "timeline").filter(|step| state == "bounced" && text(step, "step") == state);
    let standing = Standing {
        id,
        status: Status::of(text(body, "status"))?,
        cause: text(body, "cause"),
        why: parsed(body, "why")?,
        text: text(body, "text"),
        until: time(body, "until"),
        stop: text(body, "stop"),
        paused_for: text(body, "pausedFor"),
        pause_reason: text(body, "pauseReason"),
        recipient_hash: text(body, "recipientHash"),
        suppressed_for: text(body, "suppressedFor"),
        may: &may,
        state_of: text(body, "stateOf"),
        doubts: u32::try_from(number(body, "doubts")).ok()?,
        attempts: list(body, "attempts").count(),
        bounce: bounces.last().map_or("", |step| text(step, "code")),
        suppression_reason: suppression_of(body, text(body, "recipientHash")).map_or("", |(_, reason)| reason),
        people: people(body, history),
    };
    let headline = state_name(overall_state(state, &standing.people));
    answer.say(&format!("{headline}: {}", standing.sentence()));
    recipients(&standing.people, answer);
    answer.say(text(body.get("secondCopy").unwrap_or_default(), "text"));
    facts(&standing, body, history, answer);
    reports(history, answer);
    answer.say(text(body, "advice"));

    let send_again = history.get("sendAgain").unwrap_or_default();
    let has_ended = !matches!(standing.status, Status::DeadLetter | Status::Unknown)
        && standing.status.phase() != Phase::Open
        && standing.state_of.is_empty();
    if has_ended && !text(send_again, "why").is_empty() {
        answer.say(&format!("It cannot be sent again. {}", text(send_again, "why")));
    }
    let steps = next_steps(invocation, &standing, history).await;
    answer.next(&steps);
    Some(())
}

/// The family and the reason of the suppression that keeps the mail from this recipient now.
fn suppression_of<'a>(body: &'a Value, hash: &str) -> Option<(&'a str, &'a str)> {
    let found = list(body, "suppressions").find(|one| text(one, "recipientHash") == hash)?;
    Some((text(found, "family"), text(found, "reason")))
}

fn people<'a>(body: &'a Value, history: &'a Value) -> Vec<Person<'a>> {
    Vec::from_iter(list(history, "recipients").zip(1..).map(|(one, number)| Person {
        number,
        hash: text(one, "recipientHash"),
        address: text(one, "address"),
        state: text(one, "state"),
        cause: text(one, "cause"),
        bounce_type: text(one, "bounceType"),
        is_left_out: is_set(one, "leftOut"),
        is_unclear: is_set(one, "unclear"),
        is_erased: is_set(one, "erased"),
        not_owed: text(one, "notOwed"),
        copy_id: text(one, "copyId"),
        copy_state: text(one, "copyState"),
        suppression: suppression_of(body, text(one, "recipientHash")),
    }))
}

/// A copy is offered only for those who miss the mail.
async fn next_steps(invocation: &Invocation<'_, impl Host>, standing: &Standing<'_>, history: &Value) -> Vec<Step> {
    let (id, send_again) = (standing.id, history.get("sendAgain").unwrap_or_default());
    let mut copies = Vec::from_iter(texts(history, "sentAgainAs"));
    copies.extend(Some(standing.state_of).filter(|id| !id.is_empty() && !copies.contains(id)));
    let mut steps = Vec::from_iter(
        copies
            .iter()
            .map(|copy| Step::open_mail("See whether its copy has arrived", copy)),
    );
    if standing.status == Status::Suppressed && !standing.suppressed_for.is_empty() {
        let recipient = [("recipientHash", standing.recipient_hash)];
        steps.push(Step::new(
            "See why the recipient is suppressed",
            "recipient",
            &recipient,
        ));
    }
    let somebody_misses_it = standing.people.iter().any(Person::may_miss_it);
    let state = text(history, "state");
    let has_missed = somebody_misses_it || (is_missed(state) && !matches!(state, "expired" | "canceled"));
    let is_owed = has_missed && is_set(send_again, "possible");
    let can_copy = is_owed && (somebody_misses_it || is_copy_harmless(invocation, id).await);
    // A corrected address cannot be tried.
    let can_readdress =
        has_missed && (copies.is_empty() || somebody_misses_it) && is_set(send_again, "toAnotherAddress");
    for person in &standing.people {
        steps.extend(standing.steps_for(person, can_copy, can_readdress));
    }
    for step in standing.steps(can_copy, can_readdress) {
        if !must_fail(invocation, &step).await {
            steps.push(step);
        }
    }
    if is_owed && copies.is_empty() && standing.may.contains(&Remedy::LiftSuppression) {
        steps.push(Step::open_mail("Then come back to send it again", id));
    }
    // Without the server's words, the timeline says the most.
    if history.get("reports").is_none() {
        steps.push(Step::new("See what has happened to it", "timeline", &[("id", id)]));
    }
    steps
}

/// Lists the state of each of several recipients.
fn recipients(people: &[Person<'_>], answer: &mut Answer) {
    for one in people {
        let mut parts = vec![format!("{}: {}.", recipient_name(one.number, one.address), one.label())];
        parts.extend(Some(one.reason()).filter(|reason| !reason.is_empty()));
        if !one.copy_id.is_empty() {
            parts.push(format!("Their copy {}: {}.", one.copy_id, state_name(one.copy_state)));
        }
        answer.detail(&parts.join(" "));
    }
    if people.iter().any(|one| one.is_unclear) {
        answer.detail(UNCLEAR);
    }
}

fn facts(standing: &Standing<'_>, body: &Value, history: &Value, answer: &mut Answer) {
    let joined = |name| Vec::from_iter(texts(history, name)).join(", ");
    let (next_label, next_text, next_at) = standing.next_attempt();
    let next_time = next_at.map(|at| answer.at(at)).unwrap_or_default();
    let errors = list(body, "errors").map(|error| format!("{}: {}", text(error, "path"), text(error, "detail")));
    let recorded = list(history, "timeline").find(|step| text(step, "step") == "recorded");
    answer.facts(&[
        (
            "Recipient",
            if standing.people.is_empty() {
                joined("to")
            } else {
                String::new()
            },
        ),
        ("Subject", text(history, "subject").to_owned()),
        ("Reason", standing.reason()),
        ("Suppressed", standing.suppression()),
        (next_label, format!("{next_text}{next_time}")),
        ("Wrong data", Vec::from_iter(errors).join(" ")),
        ("Repeats", text(history, "resendOf").to_owned()),
        ("Sent again as", joined("sentAgainAs")),
        ("Family", text(body, "family").to_owned()),
        ("Recorded", answer.when(recorded.unwrap_or_default(), "at")),
        ("ID", standing.id.to_owned()),
    ]);
}

/// Quotes the provider and the receiving server. Of identical consecutive messages, only the last is shown.
fn reports(history: &Value, answer: &mut Answer) {
    let reports = Vec::from_iter(list(history, "reports"));
    let repeats = reports.chunk_by(|one, next| text(one, "text") == text(next, "text"));
    for report in repeats.filter_map(<[_]>::last) {
        let when = answer.when(report, "at");
        let mut heading = vec![report_title(text(report, "about")), text(report, "provider"), &when];
        heading.retain(|part| !part.is_empty());
        answer.say(&heading.join(" · "));
        answer.quote(text(report, "text"));
        answer.detail(text(report, "explanation"));
    }
}
