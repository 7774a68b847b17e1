//! Answers whether a recipient is suppressed, and whether sending is paused.

use serde_json::Value;

use super::answer::Answer;
use super::mails::{self, Mail};
use crate::host::Host;
use crate::invocation::Invocation;
use crate::response::{is_set, list, number, text};
use sealpost::mail::phrase::phrase;
use sealpost::operate::wording::lists::{NO_MAIL_TO_ADDRESS, suppressed};
use sealpost::operate::wording::outcomes::scope_text;
use sealpost::operate::wording::pause::{NOTHING_PAUSED, Pause};
use sealpost::operate::wording::{Step, scope};

pub(super) async fn recipient(invocation: &Invocation<'_, impl Host>, body: &Value, answer: &mut Answer) {
    let mut steps = Vec::new();
    for entry in list(body, "entries").filter(|entry| is_set(entry, "inForce")) {
        let (family, reason) = (text(entry, "family"), phrase(text(entry, "reason")));
        let end = match answer.when(entry, "until") {
            end if end.is_empty() => end,
            end => format!(" It ends by itself: {end}."),
        };
        answer.say(&format!(
            "{} {reason}, {}.{end}",
            suppressed(text(entry, "stops")),
            answer.when(entry, "createdAt")
        ));
        let selection = [("recipientHash", text(body, "recipientHash")), ("family", family)];
        steps.push(Step::new("Lift the suppression", "lift_suppression", &selection));
    }
    if steps.is_empty() {
        answer.say("This recipient is not suppressed.");
    }
    let mails = Vec::from_iter(list(body, "mails").map(|entry| Mail { entry, status: "" }));
    if mails.is_empty() && list(body, "refused").next().is_none() {
        answer.say(NO_MAIL_TO_ADDRESS);
    }
    mails::table(&mails, mails::reveal(invocation, &mails).await.as_ref(), answer);
    mails::refused(body, answer);
    let history = Vec::from_iter(list(body, "history").map(|change| {
        [
            phrase(text(change, "change")),
            phrase(text(change, "reason")),
            scope(text(change, "stops")).to_owned(),
            text(change, "outboxId").to_owned(),
            answer.when(change, "at"),
        ]
    }));
    answer.table(["Suppression", "Reason", "Applies to", "Caused by", "When"], &history);
    steps.extend(mails::look_at_one(&mails));
    answer.next(&steps);
}

pub(super) fn pauses(body: &Value, answer: &mut Answer) {
    let (mut rows, mut scopes, mut steps) = (Vec::new(), Vec::new(), Vec::new());
    for entry in list(body, "items") {
        let pause = Pause {
            state: text(entry, "state"),
            reason: text(entry, "reason"),
            strikes: number(entry, "strikes"),
            set_by: text(entry, "setBy"),
        };
        let (paused, (state, can_be_lifted)) = (text(entry, "scope"), pause.standing());
        let until = answer.when(entry, "until");
        let end = match pause.end() {
            Some((end, true)) if answer.is_future(entry, "until") => format!("{end}; next test {until}"),
            Some((end, _)) => end.to_owned(),
            None => until,
        };
        let author = format!("{}, {}", pause.author(), answer.when(entry, "since"));
        rows.push([
            scope(paused).to_owned(),
            state.to_owned(),
            phrase(pause.reason),
            author,
            end,
        ]);
        if can_be_lifted {
            scopes.push(scope_text(paused));
            let response = entry.get("causedBy").and_then(Value::as_str);
            steps.extend(response.map(|id| Step::open_mail("See the response", id)));
            steps.push(Step::new("Lift the pause", "lift_pause", &[("scope", paused)]));
        }
    }
    answer.say(&match scopes.join(", ") {
        scopes if scopes.is_empty() => NOTHING_PAUSED.to_owned(),
        scopes => format!("Sending is paused for {scopes}."),
    });
    answer.table(["Applies to", "State", "Reason", "Set by", "End"], &rows);
    answer.next(&steps);
}
