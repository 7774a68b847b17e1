//! Answers `explain` like the top of a mail's page in the dashboard: the verdict, the server's words, and the actions.

use serde_json::{Value, json};

use super::answer::Answer;
use super::trial::{Trial, must_fail, try_copy};
use crate::host::Host;
use crate::invocation::Invocation;
use crate::response::{is_set, list, number, parsed, text, texts, time};
use sealpost::mail::explain::Remedy;
use sealpost::mail::status::{Phase, Status};
use sealpost::operate::wording::Step;
use sealpost::operate::wording::lists::{UNCLEAR, state_name};
use sealpost::operate::wording::mail::{Standing, report_title};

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
        has_several_recipients: list(history, "recipients").next().is_some(),
    };
    answer.say(&format!("{}: {}", state_name(state), standing.sentence()));
    recipients(history, answer);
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
    let steps = next_steps(invocation, &standing, history, answer).await;
    answer.next(&steps);
    Some(())
}

/// Whether a recipient with this state has not got the mail, although it was meant for them.
fn is_missed(state: &str) -> bool {
    matches!(state, "bounced" | "failed" | "suppressed")
}

/// Each of several recipients who has missed the mail gets a step, or a sentence in `answer` that says why not.
async fn next_steps(
    invocation: &Invocation<'_, impl Host>,
    standing: &Standing<'_>,
    history: &Value,
    answer: &mut Answer,
) -> Vec<Step> {
    let (id, send_again) = (standing.id, history.get("sendAgain").unwrap_or_default());
    let mut copies = Vec::from_iter(texts(history, "sentAgainAs"));
    copies.extend(Some(standing.state_of).filter(|id| !id.is_empty() && !copies.contains(id)));
    let mut steps = Vec::from_iter(
        copies
            .iter()
            .map(|copy| Step::open_mail("See whether its copy has arrived", copy)),
    );
    let why_suppressed = |who: &str, hash| {
        Step::new(
            &format!("See why {who} is suppressed"),
            "recipient",
            &[("recipientHash", hash)],
        )
    };
    if standing.status == Status::Suppressed && !standing.suppressed_for.is_empty() {
        steps.push(why_suppressed("the recipient", standing.recipient_hash));
    }
    let missed = list(history, "recipients")
        .zip(1..)
        .filter(|(one, _)| is_missed(text(one, "state")));
    let missed: Vec<(&Value, u32)> = missed.collect();
    let has_missed = is_missed(text(history, "state")) || !missed.is_empty();
    // The Worker's warning goes by one mail's results. Those of a copy for several people do not show who has the mail
    // that it repeats, so these steps neither make such a copy nor start from one.
    let is_shared_copy = standing.has_several_recipients && !text(history, "resendOf").is_empty();
    let is_owed = has_missed && is_set(send_again, "possible") && !is_shared_copy;
    let can_copy = is_owed && !standing.has_several_recipients && try_copy(invocation, id, "").await == Trial::Harmless;
    for (one, number) in missed.iter().filter(|_| is_owed) {
        let (hash, who) = (text(one, "recipientHash"), format!("recipient {number}"));
        let selection = [("id", id), ("recipientHash", hash)];
        let mut without_step = |why: &str| answer.say(&format!("No copy is offered for {who}. {why}"));
        match try_copy(invocation, id, hash).await {
            Trial::Harmless => steps.push(Step::new(
                &format!("Send again to {who} alone"),
                "send_again",
                &selection,
            )),
            Trial::Suppressed => steps.push(why_suppressed(&who, hash)),
            Trial::Warned(warning) => without_step(&warning),
            Trial::Other => without_step("Its dry run has failed or was refused."),
        }
    }
    // A corrected address cannot be tried. With several recipients, one person's copy does not settle the others'.
    let needs_address =
        (has_missed || standing.status == Status::DeadLetter) && (copies.is_empty() || !missed.is_empty());
    for step in standing.steps(can_copy, needs_address && is_set(send_again, "toAnotherAddress")) {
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
fn recipients(history: &Value, answer: &mut Answer) {
    for (recipient, number) in list(history, "recipients").zip(1..) {
        let who = match text(recipient, "address") {
            "" => format!("Recipient {number}"),
            address => format!("Recipient {number}, {address}"),
        };
        let state = match text(recipient, "state") {
            _ if is_set(recipient, "unclear") => "Not known",
            state if is_set(recipient, "leftOut") && state != "bounced" => "Left out",
            state => state_name(state),
        };
        answer.detail(&format!("{who}: {state}"));
    }
    if list(history, "recipients").any(|recipient| is_set(recipient, "unclear")) {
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
            if standing.has_several_recipients {
                String::new()
            } else {
                joined("to")
            },
        ),
        ("Subject", text(history, "subject").to_owned()),
        ("Reason", standing.reason()),
        ("Suppressed", standing.suppression().to_owned()),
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
