//! Says what an operation will do after its dry run, or what it has done.

use maud::{Markup, html};
use serde_json::Value;

use super::fields::Fields;
use super::members::Members as _;
use super::parts::{foreign, link, mail_url, recipient_link};
use super::words::{counted, grouped, moment, phrase};

/// What `forget` removes: the member of its answer, and the name of one such thing.
const ERASED: [(&str, &str); 10] = [
    ("letters", "mail text"),
    ("attachments", "attachment"),
    ("parked", "unreadable input"),
    ("letterbox", "letter"),
    ("leads", "lead"),
    ("applications", "application"),
    ("invitations", "invitation"),
    ("pledges", "pledge"),
    ("formSubmissions", "submitted form"),
    ("sharedCalls", "shared call's text"),
];

/// Whether the operation that gave this answer changes anything.
pub(super) fn has_effect(name: &str, answer: &Value) -> bool {
    match name {
        _ if answer.is_refusal() => false,
        "purge" => answer.number("purged") > 0,
        "try_now" => answer.number("woken") > 0,
        "discard_many" => answer.number("discarded") > 0,
        "retry_events" => answer.number("retried") > 0,
        "retry_dead" => {
            let [retried, ended, _] = retried(answer);
            retried > 0 || ended > 0
        }
        "resolve" => !answer.flag("duplicate"),
        _ => true,
    }
}

/// Whether more matches than one run of the operation takes.
pub(super) fn has_more(name: &str, answer: &Value) -> bool {
    let is_left = name != "lift_pause" && answer.number("remaining") > 0;
    is_left || answer.flag("more") || answer.flag("hasMore") || answer.member("next").is_number()
}

/// Counts the dead letters that go on, those that end because they must not be sent any more, and those that stay.
fn retried(answer: &Value) -> [i64; 3] {
    let mut counts = [0_i64; 3];
    let [retried, ended, stay] = &mut counts;
    for mail in answer.items() {
        let count = match mail.text("result") {
            "retried" => &mut *retried,
            "still_unreadable" => &mut *stay,
            "not_dead" | "not_found" => continue,
            _ => &mut *ended,
        };
        *count = count.saturating_add(1);
    }
    counts
}

/// Describes the answer of an operation, or of its dry run.
pub(super) fn describe(name: &str, given: &Fields, answer: &Value, is_done: bool) -> Markup {
    let be = |count: i64| match (is_done, count) {
        (false, _) => "will be",
        (true, 1) => "was",
        (true, _) => "were",
    };
    let some = |count: i64, thing: &str, deed: &str| match count {
        0 => format!("There is no {thing} to be {deed}."),
        _ => format!("{} {} {deed}.", counted(count, thing), be(count)),
    };
    let covered = |member: &str| match answer.text(member) {
        "*" => "all mails".to_owned(),
        family => format!("the family {family}"),
    };
    let new_mail = html! { @if is_done { " " (link(&mail_url(answer.text("id")), "Open the new mail")) } };
    let be = be(1);
    html! {
        @match name {
            "send_again" => {
                "A new mail " (be) " queued for "
                @if given.has("to") { b { (foreign(given.get("to"))) } } @else { "the same recipients" }
                "."
                @if answer.flag("replacesDeadLetter") { " It takes the place of the dead letter, which goes to nobody any more." }
                (new_mail)
            }
            "cancel" if answer.flag("canceled") => { "The mail " (be) " canceled." }
            "cancel" => { "The mail " (be) " stopped, but an earlier try may have gone out already." }
            "try_now" => (some(answer.number("woken"), "mail", "queued for another try")),
            "purge" => {
                (some(answer.number("purged"), "mail", "canceled"))
                @for (place, kind) in answer.items().iter().enumerate() {
                    (if place == 0 { " By family: " } else { ", " })
                    (grouped(kind.number("count"))) " " (kind.text("family"))
                    @if place.saturating_add(1) == answer.items().len() { "." }
                }
                @if answer.number("passedOver") > 0 {
                    " " (counted(answer.number("passedOver"), "mail")) " cannot be canceled any more, and may still go out."
                }
            }
            "retry_dead" => {
                @let [retried, ended, stay] = retried(answer);
                (some(retried, "mail", "retried"))
                @if ended > 0 { " " (some(ended, "expired, suppressed or replaced mail", "closed")) }
                @if stay > 0 { " This version still cannot send " (counted(stay, "mail")) "." }
            }
            "look_up" => @match answer.text("result") {
                "not_asked" => "Sealpost will look for this mail in the provider's list.",
                "sent" => "The provider has this mail, so it is marked as sent.",
                _ => (answer.text("why")),
            },
            "resolve" if answer.flag("duplicate") => "This decision was recorded before.",
            "resolve" => @match given.get("verdict") {
                "sent" => { "The mail " (be) " marked as sent." }
                "not_sent" => { "The mail " (be) " marked as not sent, and counts as failed." }
                _ => { "A new mail " (be) " queued for the same recipients." (new_mail) }
            },
            "suppress" | "lift_suppression" => {
                @if given.has("address") {
                    b { (foreign(given.get("address"))) }
                } @else {
                    (recipient_link(answer.text("recipientHash")))
                }
                @if name == "suppress" {
                    " " (be) " suppressed for " (covered("family"))
                    @if answer.time("until").is_some() { ", until " (moment(answer.text("until"))) }
                    "."
                } @else {
                    ": the suppression for " (covered("family")) " " (be) " lifted. Its reason: " (phrase(answer.text("reason"))) "."
                }
            }
            "forget" => {
                @let removed = answer.member("removed");
                @let kinds: Vec<String> = ERASED.iter().filter(|(member, _)| removed.number(member) > 0)
                    .map(|(member, thing)| counted(removed.number(member), thing)).collect();
                "Of the data about " b { (foreign(given.get("address"))) } ", "
                @if kinds.is_empty() {
                    "nothing can be erased"
                } @else {
                    "the following " (be) " erased: " (kinds.join(", "))
                }
                ". " (answer.text("warning"))
            }
            "replay_parked" => { "This version understands the input. It " (be) " processed." }
            "discard_parked" => { "The input " (be) " discarded." }
            "discard_many" => (some(answer.number("discarded"), "input", "discarded")),
            "pause" => {
                "Sending " (be) " paused for " (covered("scope")) ", until " (moment(answer.text("until"))) "."
                @if answer.flag("longerOneStays") {
                    " That is the end of a longer pause, which stays. To shorten it, lift it first."
                }
                @if answer.number("underWay") > 0 {
                    " " (counted(answer.number("underWay"), "mail")) " may still go out in the next half minute."
                }
            }
            "lift_pause" => {
                "The pause for " (covered("scope")) " " (be) " lifted."
                @let waiting = answer.number("woken").saturating_add(answer.number("remaining"));
                @if waiting > 0 { " " (some(waiting, "waiting mail", "released")) }
            }
            "retry_events" => (some(answer.number("retried"), "event", "queued for another try")),
            _ => { "The loss of " (counted(answer.number("accepted"), "mail")) " " (be) " accepted." }
        }
    }
}
