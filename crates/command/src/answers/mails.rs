//! Answers with a list of mails, by recipient and subject where the role may see them.

use serde_json::{Value, json};

use super::answer::Answer;
use crate::host::Host;
use crate::invocation::Invocation;
use crate::response::{is_set, list as entries, number, text, texts};
use sealpost::mail::recipient_results::state_of;
use sealpost::operate::wording::lists::{
    NO_MAIL_WITH_WORDS, NO_SUCH_MAILS, NONE_SO_FAR, RECIPIENTS_SHOWN, REFUSED_ADVICE, REFUSED_TITLE, UNCLEAR,
    bounce_name, reason, split_mailbox, state_name,
};
use sealpost::operate::wording::{Step, counted};

/// `explain` has the whole subject.
const SUBJECT_CHARS_MAX: usize = 60;

/// Answers `find`, `dead-letters` and `unknown`.
pub(super) async fn list(invocation: &Invocation<'_, impl Host>, body: &Value, answer: &mut Answer) {
    let name = invocation.operation.name;
    // The entries of these two lists have no status, because all have the same.
    let status = match name {
        "dead_letters" => "dead_letter",
        "unknown" => "unknown",
        // A viewer's `find` may have read one of them.
        _ => invocation.argument("state"),
    };
    let mails = Vec::from_iter(entries(body, "items").map(|entry| Mail { entry, status }));
    let next = text(body, "next");
    let lists_waiting = invocation.argument("which") == "waiting";
    answer.say(&match name {
        _ if !mails.is_empty() => summary(&mails),
        _ if entries(body, "refused").next().is_some() => "No email to this address was recorded.".to_owned(),
        _ if !next.is_empty() => NONE_SO_FAR.to_owned(),
        "find" => NO_MAIL_WITH_WORDS.to_owned(),
        "mails" if lists_waiting => {
            "No such email is waiting. For the others, use find sent or find unreached.".to_owned()
        }
        _ => NO_SUCH_MAILS.to_owned(),
    });
    table(&mails, reveal(invocation, &mails).await.as_ref(), answer);
    refused(body, answer);
    if !next.is_empty() {
        let reach = match answer.when(body, "lookedBackTo") {
            time if time.is_empty() => time,
            time => format!("The search looked back to {time}. "),
        };
        answer.say(&format!("{reach}For the next page, add --after {next}"));
    }
    answer.next(look_at_one(&mails).as_slice());
}

/// An entry of any list of mails.
pub(super) struct Mail<'a> {
    pub(super) entry: &'a Value,
    /// Its status if the entry has none.
    pub(super) status: &'a str,
}

impl Mail<'_> {
    fn status(&self) -> &str {
        self.entry.get("status").and_then(Value::as_str).unwrap_or(self.status)
    }

    fn state(&self) -> &str {
        state_of(self.status(), text(self.entry, "delivery"))
    }
}

/// Counts the mails by state, as in "Found 3 emails: 2 delivered, 1 bounced."
fn summary(mails: &[Mail<'_>]) -> String {
    let mut counts: Vec<(&str, usize)> = Vec::new();
    for state in mails.iter().map(Mail::state) {
        match counts.iter_mut().find(|(other, _)| *other == state) {
            Some((_, count)) => *count += 1,
            None => counts.push((state, 1)),
        }
    }
    let parts = counts.iter().map(|(state, count)| {
        let plural = if *state == "dead_letter" && *count > 1 { "s" } else { "" };
        format!("{count} {}{plural}", state_name(state).to_lowercase())
    });
    format!(
        "Found {}: {}.",
        counted(mails.len(), "email"),
        Vec::from_iter(parts).join(", ")
    )
}

/// Reads the recipients and subjects, which the Worker logs.
pub(super) async fn reveal(invocation: &Invocation<'_, impl Host>, mails: &[Mail<'_>]) -> Option<Value> {
    let ids = Vec::from_iter(mails.iter().map(|mail| text(mail.entry, "id")));
    if ids.is_empty() {
        return None;
    }
    invocation.also_ask("reveal_mails", json!({ "ids": ids })).await
}

pub(super) fn table(mails: &[Mail<'_>], revealed: Option<&Value>, answer: &mut Answer) {
    let time_of = |mail: &Mail<'_>| {
        ["createdAt", "since"]
            .into_iter()
            .find(|name| mail.entry.get(name).is_some())
    };
    let rows = Vec::from_iter(mails.iter().map(|mail| {
        let id = text(mail.entry, "id");
        let mut all = revealed.into_iter().flat_map(|revealed| entries(revealed, "items"));
        let personal = all.find(|personal| text(personal, "id") == id).unwrap_or_default();
        [
            id.to_owned(),
            recipients(personal, mail.state()),
            shortened(text(personal, "subject")),
            state(mail, answer),
            text(mail.entry, "family").to_owned(),
            answer.when(mail.entry, time_of(mail).unwrap_or_default()),
        ]
    }));
    let time = if mails.first().and_then(time_of) == Some("since") {
        "Since"
    } else {
        "Recorded"
    };
    answer.table(["ID", "Recipient", "Subject", "State", "Family", time], &rows);
}

/// The first recipients. If they have fared differently, each has their own state, and those come first whom the row's
/// `state` is about.
fn recipients(personal: &Value, state: &str) -> String {
    let mut states = Vec::from_iter(entries(personal, "states"));
    states.sort_by_key(|one| (text(one, "state") != state, !is_set(one, "unclear")));
    let with_state = |one: &&Value| {
        let state = if is_set(one, "unclear") {
            "Not known"
        } else {
            state_name(text(one, "state"))
        };
        format!("{} ({})", split_mailbox(text(one, "mailbox")).1, state.to_lowercase())
    };
    let mut all = Vec::from_iter(states.iter().map(with_state));
    if all.is_empty() {
        let mailboxes = ["to", "cc", "bcc"].into_iter().flat_map(|name| texts(personal, name));
        all.extend(mailboxes.map(|mailbox| split_mailbox(mailbox).1.to_owned()));
    }
    let more = all.split_off(all.len().min(RECIPIENTS_SHOWN)).len();
    let rest = if more > 0 {
        format!(" and {more} more")
    } else {
        String::new()
    };
    all.join(", ") + &rest
}

fn state(mail: &Mail<'_>, answer: &Answer) -> String {
    let waits = answer.is_future(mail.entry, "waitsUntil");
    let until = if waits {
        answer.when(mail.entry, "waitsUntil")
    } else {
        String::new()
    };
    let why = if is_set(mail.entry, "unclear") {
        Some(UNCLEAR.to_owned())
    } else {
        reason(mail.status(), text(mail.entry, "cause"), waits).map(|reason| reason + &until)
    };
    let bounce = bounce_name(mail.entry.get("bounceType").and_then(Value::as_str));
    let repeats = (!text(mail.entry, "resendOf").is_empty()).then_some("Repeats an earlier email");
    let notes = Vec::from_iter([bounce, why.as_deref(), repeats].into_iter().flatten());
    match notes.join("; ") {
        notes if notes.is_empty() => state_name(mail.state()).to_owned(),
        notes => format!("{}: {notes}", state_name(mail.state())),
    }
}

/// Adds the requests for one recipient that were refused, and so never became mails.
pub(super) fn refused(body: &Value, answer: &mut Answer) {
    if entries(body, "refused").next().is_none() {
        return;
    }
    answer.say(&format!("{REFUSED_TITLE}:"));
    for mail in entries(body, "refused") {
        let from = format!(
            "{} from “{}”",
            counted(number(mail, "times"), "email"),
            text(mail, "app")
        );
        let last = format!("last {}", answer.when(mail, "lastAt"));
        let mut parts = vec![
            &*from,
            text(mail, "family"),
            text(mail, "code"),
            text(mail, "field"),
            &last,
        ];
        parts.retain(|part| !part.is_empty());
        answer.detail(&format!("{}. {}", parts.join(" · "), text(mail, "explanation")));
    }
    answer.detail(REFUSED_ADVICE);
}

/// The step from a list to a mail, which it names if only one is listed.
pub(super) fn look_at_one(mails: &[Mail<'_>]) -> Option<Step> {
    match mails {
        [] => None,
        [only] => Some(Step::open_mail("Look at it", text(only.entry, "id"))),
        _ => Some(Step::new("Look at one", "explain", &[])),
    }
}

/// A subject without what would push the other columns out of sight.
fn shortened(subject: &str) -> String {
    let mut letters = subject.chars();
    let start = String::from_iter(letters.by_ref().take(SUBJECT_CHARS_MAX));
    start + if letters.next().is_some() { "…" } else { "" }
}
