//! Renders the dashboard's "Logs" pages: the log of operators' actions, the daily check that no mail is missing, and
//! the replays, in which apps submit a backlog of mails again.

use maud::{Markup, html};
use serde_json::Value;

use super::fields::{Fields, url};
use super::format::{counted, date, grouped, or_empty, phrase, scope, short};
use super::frame::{PageContext, Visit};
use super::mails::{MailRow, mail_table};
use super::parts::{Tone, badge, buttons, link, mail_link, plain, recipient_link, switch, table, untrusted};
use super::personal::Revealed;
use super::undo;
use crate::operate::audit::LogEntry;
use crate::operate::reconciliation::{Differences, ReconciledDay, StrayEvent};
use crate::operate::replays::ReplayTotals;
use crate::ports::World;

/// Renders the operator log.
pub(super) fn audit(visit: &Visit<'_>, items: &[LogEntry]) -> Markup {
    let cells = |entry: &LogEntry| {
        let (action_text, subject) = action_text(entry);
        vec![
            plain(&action_text),
            subject,
            html! { @if let Some(note) = &entry.note { (untrusted(note)) } },
            plain(&entry.operator),
            visit.when(entry.at),
            undo_button(visit, entry, items),
        ]
    };
    let columns = ["Action", "About", "Reason", "Operator", "When", ""];
    html! {
        div.tools {
            (switch("audit", &visit.params, "which", &[("all", "Everything"), ("changes", "Only changes")]))
            (switch("audit", &visit.params, "first", &[("newest", "Newest first"), ("oldest", "Oldest first")]))
        }
        (table(&columns, items, "No operator has changed anything yet.", &cells))
    }
}

/// A purge has a line for each mail. The first on this page gets the button that undoes it all. A lift of bounces
/// gets its next step.
fn undo_button(visit: &Visit<'_>, entry: &LogEntry, page: &[LogEntry]) -> Markup {
    let selection: Value = serde_json::from_str(or_empty(&entry.selection)).unwrap_or_default();
    let selected = |name| selection.get(name).and_then(Value::as_str).unwrap_or_default();
    // A line with `oneDomain` does not say which.
    if entry.action == "bounces_lifted" && selection.get("oneDomain").is_none() {
        let span = ["bouncedFrom", "bouncedUntil", "domain"].map(selected);
        return visit.button(&undo::retry_url(span), "Send their emails again");
    }
    let is_same_purge =
        |other: &&LogEntry| other.action == "purged" && other.at.0 == entry.at.0 && other.selection == entry.selection;
    if page
        .iter()
        .find(is_same_purge)
        .is_none_or(|first| first.seq != entry.seq)
    {
        return html! {};
    }
    undo::button(visit, entry.at, selected("family"), selected("app"))
}

/// Returns the description of a logged action, and a link to or label for its target.
///
/// The entry's `subject` identifies the target, such as a mail's id or a recipient's hash. The meaning of `result`
/// depends on the action: for a suppression it is the kind of mail that is blocked, and for an import a count.
fn action_text(entry: &LogEntry) -> (String, Markup) {
    let (subject, result) = (entry.subject.as_str(), entry.result.as_str());
    let (mail, recipient) = (mail_link(subject), recipient_link(subject));
    let addresses = html! { (result) @if result == "1" { " address" } @else { " addresses" } };
    let suppression = html! { (recipient) small { (scope(result)) } };
    let input = link(
        &url("parked", &[("hash", subject)]),
        &format!("Input {}", short(subject)),
    );
    let all_data = plain("All data");
    let (text, about) = match entry.action.as_str() {
        "intent_canceled" => ("Canceled an email", mail),
        "purged" => ("Canceled an email, with others", mail),
        "dead_letter_retried" if result == "retried" && or_empty(&entry.was) == "canceled" => {
            ("Brought back a canceled email", mail)
        }
        "dead_letter_retried" if result == "retried" => ("Retried a dead letter", mail),
        "dead_letter_retried" if or_empty(&entry.was) == "canceled" => ("Could not bring back a canceled email", mail),
        "dead_letter_retried" => ("Retried a dead letter, which could not go out", mail),
        "mail_sent_again" if result == "other_address" => ("Sent an email again, to another address", mail),
        "mail_sent_again" => ("Sent an email again", mail),
        "recipient_revealed" => ("Viewed an email's recipient", mail),
        "message_revealed" => ("Viewed an email's content", mail),
        "mails_revealed" => ("Viewed recipients and subjects", revealed(entry)),
        "mails_searched" => ("Searched by a name, an address or a subject", plain("All emails")),
        "file_revealed" => ("Asked for an email's file", mail),
        "unknown_look_up" => ("Asked the provider about an email", mail),
        "unknown_resolve" if result == "sent" => ("Marked an unknown email as sent", mail),
        "unknown_resolve" if result == "not_sent" => ("Marked an unknown email as not sent", mail),
        "unknown_resolve" => ("Sent an unknown email again", mail),
        "recipient_suppressed" => ("Suppressed a recipient", suppression),
        "suppressions_imported" => ("Imported suppressions", plain(&format!("{result} {subject}"))),
        "suppressions_exported" => ("Exported suppressions", addresses),
        "import_undone" => ("Took back an import", plain(&format!("{result} of its addresses"))),
        "suppression_lifted" => ("Lifted a suppression", suppression),
        "bounces_lifted" => ("Lifted the suppressions of a span of bounces", addresses),
        "person_forgotten" => ("Erased a person's data", recipient),
        "pause_set" => ("Paused sending", plain(scope(subject))),
        "pause_lifted" => ("Lifted a pause", plain(scope(subject))),
        "tried_now" => ("Had failed emails tried at once", plain(scope(subject))),
        "retried_events" => (
            "Retried events for the app",
            plain(if subject == "*" { "All events" } else { subject }),
        ),
        "parking_shown" => ("Viewed unreadable input", input),
        "parking_replayed" => ("Had unreadable input read again", input),
        "parking_discarded" => ("Discarded unreadable input", input),
        "alarm_dismissed" => ("Dismissed an alarm", plain(subject)),
        "missing_accepted" => ("Accepted that emails are missing", plain(&date(subject))),
        "backed_up" if result == "closed" => ("Closed the database, to move it", all_data),
        "backed_up" if result == "saved" => ("Saved a backup", all_data),
        "backed_up" => ("Began a backup", all_data),
        "restored" if result == "reopened" => ("Opened the database again", all_data),
        "restored" => ("Restored a backup", all_data),
        other => return (phrase(other), plain(subject)),
    };
    (text.to_owned(), about)
}

/// Describes how many mails had their recipients and subjects viewed.
fn revealed(entry: &LogEntry) -> Markup {
    // `selection` is JSON that lists the mails' sequence numbers in `seqs`. A long one is stored truncated, and then
    // does not parse.
    let selection: Value = serde_json::from_str(or_empty(&entry.selection)).unwrap_or_default();
    match selection.get("seqs").and_then(Value::as_array).map(Vec::len) {
        Some(count @ 1..) => plain(&counted(count, "email")),
        _ => plain("A list of emails"),
    }
}

/// Renders the results of the daily checks. A "report" is an event from the provider, such as a delivery or a bounce.
pub(super) fn days(visit: &Visit<'_>, items: &[ReconciledDay]) -> Markup {
    let cells = |day: &ReconciledDay| {
        let missing = day.missing;
        let findings = [
            (day.owed, "email", " not finished"),
            (day.not_heard_of, "email", " without a report"),
            (day.events_without_mail, "report", " without an email"),
        ];
        let is_clean = missing == 0 && findings.iter().all(|(count, ..)| *count == 0);
        vec![
            plain(&date(&day.day)),
            html! {
                @if is_clean { (badge("Everything adds up", Tone::Good)) }
                @if missing != 0 { (badge(&(counted(missing, "email") + " missing"), Tone::Bad)) " " }
                @for (count, thing, state) in findings {
                    @if count > 0 { (badge(&(counted(count, thing) + state), Tone::Warn)) " " }
                }
            },
            plain(&grouped(day.sent)),
            plain(&grouped(day.recorded)),
            html! { @if !is_clean { (visit.button(&url("differences", &[("day", &day.day)]), "See the findings")) } },
        ]
    };
    let columns = ["Day", "Result", "Sent that day", "Recorded in all", ""];
    let empty = "The first check runs after the first whole day.";
    table(&columns, items, empty, &cells)
}

/// Renders the findings of one daily check in detail.
pub(super) async fn differences(context: &PageContext<'_, impl World>, day: &Differences) -> Markup {
    let visit = &context.visit;
    let event_cells = |event: &StrayEvent| {
        vec![
            plain(&phrase(&event.event_type)),
            untrusted(or_empty(&event.message_id)),
            visit.when(event.at),
        ]
    };
    let is_clean = day.missing.is_empty()
        && day.owed.is_empty()
        && day.not_heard_of.is_empty()
        && day.events_without_mail.is_empty();
    html! {
        p { b { (date(&day.day)) } }
        @if is_clean { p.empty { "Nothing is left of this day's findings." } }
        @if !day.missing.is_empty() {
            h2 { "Emails that are missing from the database" }
            p {
                "Something other than Sealpost deleted them. Compare the table outbox with a backup. Their numbers in the column seq: "
                @for (index, gap) in day.missing.iter().enumerate() {
                    @if index > 0 { ", " }
                    (gap.first_seq)
                    @if gap.last_seq > gap.first_seq { " to " (gap.last_seq) }
                }
                "."
            }
            (buttons(&[context.button_if_effective("accept_missing", &Fields::one("day", &day.day), "Accept the loss").await]))
        }
        @for (part, title) in [
            (&day.owed, "Emails that were not finished"),
            (&day.not_heard_of, "Emails without a report from the provider")
        ] {
            @let rows: Vec<_> = part.iter().map(MailRow::from).collect();
            @if !rows.is_empty() { h2 { (title) } (mail_table(visit, &rows, &Revealed::default(), "Recorded", "")) }
        }
        @if !day.events_without_mail.is_empty() {
            h2 { "Reports that belong to no email" }
            (table(&["Report", "Provider's id", "When"], &day.events_without_mail, "", &event_cells))
        }
        @if day.more { p { "There are more findings than this page shows." } }
    }
}

/// Shows the latest replays, or one.
pub(super) fn replays(visit: &Visit<'_>, entries: &[(&String, &ReplayTotals)]) -> Markup {
    let cells = |(batch, totals): &(&String, &ReplayTotals)| {
        let mut cells = vec![untrusted(batch), plain(&phrase(&totals.mode))];
        cells.extend([totals.new, totals.known, totals.changed].map(|count| plain(&grouped(count))));
        cells.push(visit.when(totals.last_at));
        cells
    };
    let columns = [
        "Replay",
        "Mode",
        "New emails",
        "Known",
        "Known, but different",
        "Last request",
    ];
    table(&columns, entries, "No app has made a replay.", &cells)
}
