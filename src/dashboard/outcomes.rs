//! Describes an operation's result as a sentence for the dashboard: "3 mails will be canceled." after a dry run, and "3
//! mails were canceled." after the real run.

use az::SaturatingAs;
use maud::{Markup, html};

use super::format::{counted, grouped, or_empty};
use super::frame::Visit;
use super::parts::{link, mail_url, recipient_link, untrusted};
use super::undo;
use crate::db::operate::forget::Removed;
use crate::http::responses::{OrNull, Time};
use crate::operate::catalogue::OperationResponse;
use crate::operate::retry_dead::RetriedMails;
use crate::operate::unknown::Resolved;
use crate::operate::wording::outcomes::{self as words, Copied, RetryCounts, Tense, scope_text};

/// Describes the response of an operation, or of its dry run.
pub(super) fn describe(visit: &Visit<'_>, response: &OperationResponse, tense: Tense) -> Markup {
    let params = &visit.params;
    let until = |Time(end)| format!(", until {}", visit.zone.moment(end));
    let (was, count_sentence) = (tense.was(), |count, thing, participle| {
        tense.count(count, thing, participle)
    });
    let new_mail_link = |id: &Option<String>| {
        html! { @if tense == Tense::Past { " " (link(&mail_url(or_empty(id)), "Open the new email")) } }
    };
    let recipient = |hash: &str| {
        html! { @if params.has("address") { b { (untrusted(params.get("address"))) } } @else { (recipient_link(hash)) } }
    };
    html! {
        @match response {
            OperationResponse::SendAgain(copy) => {
                @let all = copy.recipients.as_deref().unwrap_or_default();
                @let reached = all.iter().filter(|addressee| !addressee.left_out).count();
                @let words = Copied { recipients: all.len(), reached, replaces_dead_letter: copy.replaces_dead_letter };
                (words.start(tense))
                @if params.has("to") {
                    b { (untrusted(params.get("to"))) }
                } @else if all.len() > 1 && !params.has("recipientHash") {
                    b { (words.audience(false)) }
                } @else {
                    (words.audience(params.has("recipientHash")))
                }
                (words.end(params.get("whose")))
                @if let Some(warning) = copy.warning { " " b { (warning) } }
                (new_mail_link(&copy.id))
            }
            OperationResponse::Cancel(done) => (words::canceled(tense, done.canceled, done.status)),
            OperationResponse::TryNow(done) => (words::woken(tense, done.woken.saturating_as())),
            // A purge cancels many mails at once.
            OperationResponse::Purge(done) => {
                (count_sentence(done.purged.saturating_as(), "email", "canceled"))
                @let counts = Vec::from_iter(done.items.iter().map(|group| grouped(group.count) + " " + &group.family));
                @if !counts.is_empty() { " By family: " (counts.join(", ")) "." }
                @if done.scheduled > 0 { " Scheduled for later: " (grouped(done.scheduled)) "." }
                @if done.passed_over > 0 {
                    " " (counted(done.passed_over, "email")) " cannot be canceled any more, and may still go out."
                }
            }
            OperationResponse::RetryDead(done) => {
                @let counts = count_retries(done);
                @if has_more(response) && counts.retried + counts.closed + counts.unreadable == 0 {
                    "This step has no email to send, but more emails follow. Go on with the rest."
                } @else {
                    (counts.text(tense, params.get("scope")))
                }
                (super::undo::left_alone(done))
            }
            // If nobody knows whether a mail went out, `LookUp` asks the provider, and `Resolve` records an operator's
            // decision: send it again, or count it as sent or as not sent.
            OperationResponse::LookUp(found) => @match found.result {
                "not_asked" => "Sealpost will look for this email in the provider's list.",
                "sent" => "The provider has this email, so it is marked as sent.",
                _ => (found.why),
            },
            OperationResponse::Resolve(done) => {
                (words::resolved(tense, params.get("verdict"), is_duplicate(done)))
                @if let Resolved::SentAgain(mail) = done { (new_mail_link(&mail.id)) }
            }
            OperationResponse::Suppress(entry) => {
                (recipient(&entry.recipient_hash)) " " (was) " suppressed for " (scope_text(&entry.family))
                (entry.until.map(until).unwrap_or_default()) "."
            }
            OperationResponse::ImportSuppressions(done) => {
                (count_sentence(done.suppressed, "new recipient", "suppressed"))
                " This applies to " (done.families.iter().map(|name| scope_text(name)).collect::<Vec<_>>().join(", ")) "."
                // A complaint does not block the mail that a person asks for, such as a sign-in code.
                @if params.get("reason") == "complained" && done.families == ["*"] { " Requested families are exempt." }
                @for index in &done.invalid { " Entry " (index.saturating_add(1)) " is not an address." }
                // An import skips an address whose suppression was lifted (ended) in Sealpost before.
                @for index in &done.lifted { " A suppression of entry " (index.saturating_add(1)) " stays lifted." }
            }
            OperationResponse::LiftSuppression(entry) => {
                (recipient(&entry.recipient_hash)) ": the " (words::suppression_lifted(tense, &entry.family, &entry.reason))
            }
            OperationResponse::LiftBounces(done) => {
                (count_sentence(done.lifted.saturating_as(), "suppression", "lifted"))
                @if done.kept > 0 { " Kept for an operator or an import: " (done.kept) "." }
                @if done.next.is_none() && (tense == Tense::Past || done.lifted == 0) {
                    @let (from, until) = (done.bounced_from.0.to_string(), done.bounced_until.0.to_string());
                    " " (link(&undo::retry_url([&from, &until, or_empty(&done.domain)]), "Send their emails again"))
                }
            }
            OperationResponse::Forget(done) => {
                @let kinds = erased(&done.removed);
                @if done.canceled > 0 {
                    (count_sentence(done.canceled.saturating_as(), "waiting email", "canceled")) " "
                }
                "For "
                @match params.get("address") {
                    "" => "this person",
                    address => b { (untrusted(address)) },
                }
                ", "
                @if kinds.is_empty() {
                    "no email's text or other record can be erased"
                } @else {
                    "the following " (was) " erased: " (kinds.join(", "))
                }
                ". "
                (words::erased_for_others(tense, done.taken_out.saturating_as(), done.others_lose.saturating_as()))
                " " (or_empty(&done.warning))
            }
            // The quarantine holds input that Sealpost could not read, until an operator replays or discards it.
            OperationResponse::ReplayQuarantined(_) => { "This version understands the input. It " (was) " processed." }
            OperationResponse::DiscardQuarantined(_) => { "The input " (was) " discarded." }
            OperationResponse::DiscardMany(done) => (count_sentence(done.discarded.saturating_as(), "input", "discarded")),
            OperationResponse::Pause(set) => (words::paused(
                tense,
                &set.pause.scope,
                &visit.zone.moment(set.pause.until.0),
                set.longer_one_stays,
                set.under_way
            )),
            OperationResponse::LiftPause(done) => (words::pause_lifted(
                tense,
                done.pause.as_ref().map(|_| &*done.scope),
                done.remaining.saturating_add(done.woken.saturating_as())
            )),
            OperationResponse::RetryEvents(done) => (count_sentence(
                done.retried.saturating_as(),
                "event",
                "queued for a retry"
            )),
            OperationResponse::Tick(_) if tense == Tense::Future => "The emails that are due will be queued.",
            OperationResponse::Tick(done) => {
                "The relay has queued " (counted(done.queued, "email")) "."
                @if let Some(reason) = done.stopped_by { " It stopped early: " code { (reason) } }
            }
            OperationResponse::Dismiss(done) => (words::dismissed(tense, done.dismissed.0.entry().title)),
            OperationResponse::AcceptMissing(done) => {
                "The loss of " (counted(done.accepted, "email")) " " (was) " accepted."
            }
            // These operations only read, so there is no result to describe.
            OperationResponse::Alarms(_) | OperationResponse::Causes(_) | OperationResponse::Queues(_)
            | OperationResponse::Stats(_) | OperationResponse::Mails(_) | OperationResponse::Search(_)
            | OperationResponse::RevealMails(_) | OperationResponse::ExportSuppressions(_) | OperationResponse::Rates(_) | OperationResponse::DeadLetters(_)
            | OperationResponse::Explain(_) | OperationResponse::Intent(_) | OperationResponse::Reveal(_)
            | OperationResponse::Timeline(_) | OperationResponse::Message(_) | OperationResponse::Unknown(_)
            | OperationResponse::Suppressions(_) | OperationResponse::Recipient(_) | OperationResponse::Quarantine(_)
            | OperationResponse::Quarantined(_) | OperationResponse::Pauses(_) | OperationResponse::Undelivered(_)
            | OperationResponse::UndeliveredEvents(_) | OperationResponse::Reconciliation(_)
            | OperationResponse::Differences(_)
            | OperationResponse::Audit(_) | OperationResponse::Replays(_) | OperationResponse::Replay(_)
            | OperationResponse::Find(_) | OperationResponse::File(_) | OperationResponse::Tokens(_) => {}
        }
    }
}

/// Whether the operation that gave this response changes anything.
pub(super) fn has_effect(response: &OperationResponse) -> bool {
    // Each line is an operation that found nothing to do. For example, `Purge` (a bulk cancellation) matched no mail,
    // or `TryNow` made no failed mail due.
    let changes_nothing = matches!(response, OperationResponse::Purge(done) if done.purged == 0)
        || matches!(response, OperationResponse::TryNow(done) if done.woken == 0)
        || matches!(response, OperationResponse::DiscardMany(done) if done.discarded == 0)
        || matches!(response, OperationResponse::ImportSuppressions(done) if done.suppressed == 0)
        || matches!(response, OperationResponse::LiftBounces(done) if done.lifted == 0)
        || matches!(response, OperationResponse::RetryEvents(done) if done.retried == 0)
        || matches!(response, OperationResponse::RetryDead(done) if matches!(count_retries(done), RetryCounts { retried: 0, closed: 0, .. }))
        || matches!(response, OperationResponse::Resolve(done) if is_duplicate(done));
    !changes_nothing
}

/// Whether more rows match than one run of the operation handles.
pub(super) fn has_more(response: &OperationResponse) -> bool {
    matches!(response, OperationResponse::Purge(done) if done.remaining > 0)
        || matches!(response, OperationResponse::TryNow(done) if done.remaining > 0)
        || matches!(response, OperationResponse::DiscardMany(done) if done.more)
        || matches!(response, OperationResponse::LiftBounces(done) if done.next.is_some())
        || matches!(response, OperationResponse::RetryEvents(done) if done.has_more)
        || matches!(response, OperationResponse::RetryDead(done) if matches!(done.next, Some(OrNull(Some(_)))))
}

/// Whether the operation leaves something undone, or may be a mistake.
pub(super) fn has_warning(response: &OperationResponse) -> bool {
    matches!(response, OperationResponse::Purge(done) if done.warning.is_some())
        || matches!(response, OperationResponse::SendAgain(copy) if copy.recipients.iter().flatten().any(|addressee| addressee.left_out))
        || matches!(response, OperationResponse::SendAgain(copy) if copy.warning.is_some())
        || matches!(response, OperationResponse::Forget(done) if done.warning.is_some() || done.others_lose > 0)
}

/// Whether the operator's decision about a mail with an unknown outcome had already been recorded.
const fn is_duplicate(resolved: &Resolved) -> bool {
    match resolved {
        Resolved::SentAgain(mail) => mail.duplicate,
        Resolved::Closed(mail) => mail.duplicate,
    }
}

/// Lists the personal data that the operation `forget` erases, such as "2 attachments".
fn erased(removed: &Removed) -> Vec<String> {
    let kinds = [
        (removed.contents, "email text"),
        (removed.attachments, "attachment"),
        (removed.quarantined, "unreadable input"),
        // A request for a mail that an app has inserted directly into the database.
        (removed.letterbox, "letterbox row"),
        (removed.leads, "lead"),
        (removed.applications, "application"),
        (removed.invitations, "invitation"),
        (removed.pledges, "pledge"),
        (removed.form_submissions, "submitted form"),
        // A stored batch request to the provider that contained one of the person's mails.
        (removed.shared_calls.unwrap_or_default(), "shared call's text"),
        (removed.refused_mails.unwrap_or_default(), "refused email"),
    ];
    let found = kinds.into_iter().filter(|(count, _)| *count > 0);
    found.map(|(count, thing)| counted(count, thing)).collect()
}

fn count_retries(response: &RetriedMails) -> RetryCounts {
    RetryCounts::of(response.items.iter().map(|mail| mail.result))
}
