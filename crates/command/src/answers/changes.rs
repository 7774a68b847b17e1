//! Says what a change has done, or what its dry run would do.

use serde_json::{Value, json};

use super::answer::Answer;
use crate::command_line::DRY;
use crate::host::Host;
use crate::invocation::Invocation;
use crate::response::{is_set, list, number, text, time};
use sealpost::mail::phrase::phrase;
use sealpost::mail::status::Status;
use sealpost::operate::catalogue::DRY_RUN;
use sealpost::operate::wording::lists::state_name;
use sealpost::operate::wording::outcomes::{self as words, AFTER_LIFTING, Copied, RetryCounts, Tense};
use sealpost::operate::wording::people::NOT_KNOWN;
use sealpost::operate::wording::{Step, counted};
use sealpost::pipeline::advice::aim_commands;

/// `None` for a change that has no words here.
pub(super) async fn describe(invocation: &Invocation<'_, impl Host>, body: &Value, answer: &mut Answer) -> Option<()> {
    let tense = tense_of(body);
    let check = Step::new("See whether it is over", "causes", &[]);
    let next = match invocation.operation.name {
        "send_again" => {
            copied(invocation, body, tense, answer).await;
            Some(Step::open_mail("See whether it arrives", text(body, "id")))
        }
        "lift_suppression" => {
            let lifted = words::suppression_lifted(tense, text(body, "family"), text(body, "reason"));
            answer.say(&format!("The {lifted}"));
            answer.say(AFTER_LIFTING);
            let recipient = [("recipientHash", text(body, "recipientHash"))];
            Some(Step::new("See which emails they have missed", "recipient", &recipient))
        }
        "pause" => {
            let (scope, until) = (text(body, "scope"), time(body, "until")?.to_minute());
            let (stays, under_way) = (is_set(body, "longerOneStays"), number(body, "underWay"));
            answer.say(&words::paused(tense, scope, &until, stays, under_way));
            Some(Step::new("Lift it earlier", "lift_pause", &[("scope", scope)]))
        }
        "lift_pause" => {
            let scope = body
                .get("pause")
                .is_some_and(Value::is_object)
                .then(|| text(body, "scope"));
            answer.say(&words::pause_lifted(
                tense,
                scope,
                number(body, "woken") + number(body, "remaining"),
            ));
            Some(check)
        }
        "dismiss" => {
            answer.say(&words::dismissed(tense, text(body, "dismissed")));
            Some(check)
        }
        "cancel" => {
            answer.say(&words::canceled(
                tense,
                is_set(body, "canceled"),
                Status::of(text(body, "status"))?,
            ));
            None
        }
        // With `--restored`, the body is a total.
        "resolve" if body.get("duplicate").is_some() => {
            answer.say(&words::resolved(
                tense,
                invocation.argument("verdict"),
                is_set(body, "duplicate"),
            ));
            body.get("resendOf")
                .map(|_| Step::open_mail("See whether it arrives", text(body, "id")))
        }
        "try_now" => {
            answer.say(&words::woken(tense, number(body, "woken")));
            if let waiting @ 1.. = number(body, "remaining") {
                answer.say(&format!(
                    "That leaves {}, so run it again afterwards.",
                    counted(waiting, "email")
                ));
            }
            Some(check)
        }
        "retry_dead" => {
            retried(invocation, body, tense, answer);
            Some(check)
        }
        _ => return None,
    };
    if tense == Tense::Past {
        answer.next(next.as_slice());
    } else if invocation.has_flag(DRY) {
        answer.say("This was a dry run, so nothing was changed.");
    }
    Some(())
}

/// `None` if an erasure leaves other people's mails as they are.
pub(super) fn erased_for_others(body: &Value, answer: &mut Answer) -> Option<()> {
    let text = words::erased_for_others(tense_of(body), number(body, "takenOut"), number(body, "othersLose"));
    (!text.is_empty()).then(|| answer.say(&text))
}

fn tense_of(body: &Value) -> Tense {
    if is_set(body, DRY_RUN) {
        Tense::Future
    } else {
        Tense::Past
    }
}

async fn copied(invocation: &Invocation<'_, impl Host>, body: &Value, tense: Tense, answer: &mut Answer) {
    let copy = Copied {
        recipients: list(body, "recipients").count(),
        reached: list(body, "recipients").filter(|one| !is_set(one, "leftOut")).count(),
        replaces_dead_letter: is_set(body, "replacesDeadLetter"),
    };
    let audience = match invocation.argument("to") {
        "" => copy.audience(!invocation.argument("recipientHash").is_empty()),
        address => address.to_owned(),
    };
    answer.say(&[copy.start(tense), audience, copy.end(invocation.argument("whose"))].concat());
    // Afterwards, the first mail's id may have the copy's state.
    if tense == Tense::Future && invocation.argument("to").is_empty() {
        let first = invocation
            .also_ask("timeline", json!({ "id": text(body, "resendOf") }))
            .await
            .unwrap_or_default();
        for (one, number) in list(&first, "recipients").zip(1..) {
            let entry = list(body, "recipients").find(|entry| entry.get("recipientHash") == one.get("recipientHash"));
            let left_out = entry.map(|entry| (is_set(entry, "leftOut"), !text(entry, "suppressedFor").is_empty()));
            let state = if is_set(one, "unclear") {
                NOT_KNOWN
            } else {
                state_name(text(one, "state"))
            };
            let share = Copied::share(left_out);
            answer.detail(&format!("Recipient {number} {share} The first email: {state}."));
        }
    }
    answer.say(text(body, "warning"));
}

/// The body is one page, with a result for each mail, or the total of all pages, whose skipped mails were named already.
fn retried(invocation: &Invocation<'_, impl Host>, body: &Value, tense: Tense, answer: &mut Answer) {
    let mails = Vec::from_iter(list(body, "items").filter(|mail| mail.get("result").is_some()));
    let mut counts = RetryCounts::of(mails.iter().map(|mail| text(mail, "result")));
    counts.retried += number(body, "retried");
    answer.say(&counts.text(tense, invocation.argument("scope")));
    if let skipped @ 1.. = number(body, "stayed") {
        answer.say(&tense.count(skipped, "email", "skipped"));
    }
    let rows = Vec::from_iter(mails.iter().map(|mail| {
        let (result, why) = (text(mail, "result"), text(mail, "why"));
        [
            text(mail, "id").to_owned(),
            result.to_owned(),
            if result == "stays" { phrase(why) } else { String::new() },
        ]
    }));
    answer.table(["ID", "Result", "Why"], &rows);
    if tense == Tense::Future && counts.retried > 0 {
        let advice = words::before_retry(invocation.argument("scope"));
        answer.say(&aim_commands(advice, invocation.settings.flag.strip_prefix(' ')));
    }
    if let Some(next) = body.get("next").and_then(Value::as_i64) {
        answer.say(&format!("There may be more. To go on, add --after {next}"));
    }
}
