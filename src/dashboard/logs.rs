//! The records: the operator log, the daily check, and replays.

use maud::{Markup, html};
use serde_json::Value;

use super::fields::{Fields, url};
use super::lists::Listed;
use super::mails::MailTable;
use super::members::Members as _;
use super::parts::{Tone, badge, button, buttons, foreign, link, mail_link, plain, recipient_link, switch, table};
use super::words::{counted, date, grouped, phrase, scope, short, when};

pub(super) fn audit(listed: &Listed<'_>) -> Markup {
    let visit = listed.visit;
    let cells = |entry: &Value| {
        let (deed, subject) = deed(entry);
        vec![
            plain(&deed),
            subject,
            html! { @if !entry.text("note").is_empty() { (foreign(entry.text("note"))) } },
            plain(entry.text("operator")),
            when(entry, "at", visit.now),
        ]
    };
    let columns = ["Action", "About", "Reason", "Operator", "When"];
    html! {
        (switch("audit", &visit.given, "first", &[("newest", "Newest first"), ("oldest", "Oldest first")]))
        (table(&columns, listed.answer.items(), "No operator has done anything yet.", &cells))
    }
}

/// Says what an entry of the operator log records, and what it is about.
fn deed(entry: &Value) -> (String, Markup) {
    let (subject, result) = (entry.text("subject"), entry.text("result"));
    let (mail, recipient) = (|| mail_link(subject), || recipient_link(subject));
    let suppression = || html! { (recipient()) small { (scope(result)) } };
    let input = || {
        link(
            &url("parked", &[("hash", subject)]),
            &format!("Input {}", short(subject)),
        )
    };
    let (text, about) = match entry.text("action") {
        "intent_canceled" => ("Canceled a mail", mail()),
        "purged" => ("Canceled a mail, with others", mail()),
        "dead_letter_retried" if result == "retried" => ("Retried a dead letter", mail()),
        "dead_letter_retried" => ("Retried a dead letter, which could not go out", mail()),
        "mail_sent_again" if result == "other_address" => ("Sent a mail again, to another address", mail()),
        "mail_sent_again" => ("Sent a mail again", mail()),
        "recipient_revealed" => ("Viewed a mail's recipient", mail()),
        "message_revealed" => ("Viewed a mail's content", mail()),
        "mails_revealed" => ("Viewed recipients and subjects", revealed(entry)),
        "unknown_look_up" => ("Asked the provider about a mail", mail()),
        "unknown_resolve" if result == "sent" => ("Marked an unknown mail as sent", mail()),
        "unknown_resolve" if result == "not_sent" => ("Marked an unknown mail as not sent", mail()),
        "unknown_resolve" => ("Sent an unknown mail again", mail()),
        "recipient_suppressed" => ("Suppressed a recipient", suppression()),
        "suppression_lifted" => ("Lifted a suppression", suppression()),
        "person_forgotten" => ("Erased a person's data", recipient()),
        "pause_set" => ("Paused sending", plain(scope(subject))),
        "pause_lifted" => ("Lifted a pause", plain(scope(subject))),
        "tried_now" => ("Had failed mails tried at once", plain(scope(subject))),
        "retried_events" => (
            "Retried events for the app",
            plain(if subject == "*" { "All events" } else { subject }),
        ),
        "parking_shown" => ("Viewed unreadable input", input()),
        "parking_replayed" => ("Had unreadable input read again", input()),
        "parking_discarded" => ("Discarded unreadable input", input()),
        "missing_accepted" => ("Accepted that mails are missing", plain(&date(subject))),
        other => return (phrase(other), plain(subject)),
    };
    (text.to_owned(), about)
}

/// Says how many mails' recipients and subjects were viewed.
fn revealed(entry: &Value) -> Markup {
    let selection: Value = serde_json::from_str(entry.text("selection")).unwrap_or_default();
    match i64::try_from(selection.list("seqs").len()) {
        Ok(count @ 1..) => plain(&counted(count, "mail")),
        _ => plain("A list of mails"),
    }
}

pub(super) fn days(listed: &Listed<'_>) -> Markup {
    let cells = |day: &Value| {
        let chosen = [("day", day.text("day"))];
        let missing = day.number("missing");
        let findings = [
            (day.number("owed"), "mail", " not finished"),
            (day.number("notHeardOf"), "mail", " without a report"),
            (day.number("newsWithoutMail"), "report", " without a mail"),
        ];
        let is_clean = missing == 0 && findings.iter().all(|(count, ..)| *count == 0);
        vec![
            plain(&date(day.text("day"))),
            html! {
                @if is_clean { (badge("Everything adds up", Tone::Good)) }
                @if missing != 0 { (badge(&(counted(missing, "mail") + " missing"), Tone::Bad)) " " }
                @for (count, thing, state) in findings {
                    @if count > 0 { (badge(&(counted(count, thing) + state), Tone::Warn)) " " }
                }
            },
            plain(&grouped(day.number("sent"))),
            plain(&grouped(day.number("recorded"))),
            html! { @if !is_clean { (button(&url("differences", &chosen), "See the findings")) } },
        ]
    };
    let columns = ["Day", "Result", "Sent that day", "Recorded in all", ""];
    let empty = "The first check runs after the first whole day.";
    table(&columns, listed.answer.items(), empty, &cells)
}

pub(super) fn differences(listed: &Listed<'_>) -> Markup {
    let (visit, day) = (listed.visit, listed.answer);
    let stray = |news: &Value| {
        vec![
            plain(&phrase(news.text("news"))),
            foreign(news.text("messageId")),
            when(news, "at", visit.now),
        ]
    };
    let parts = ["missing", "owed", "notHeardOf", "newsWithoutMail"];
    html! {
        p { b { (date(day.text("day"))) } }
        @if parts.iter().all(|part| day.list(part).is_empty()) { p.empty { "Nothing is left of this day's findings." } }
        @if !day.list("missing").is_empty() {
            h2 { "Mails that are missing from the database" }
            p {
                "Something other than Sealpost deleted them. Compare the table outbox with a backup. Their numbers in the column seq: "
                @for (place, gap) in day.list("missing").iter().enumerate() {
                    @if place > 0 { ", " }
                    (gap.number("firstSeq"))
                    @if gap.number("lastSeq") > gap.number("firstSeq") { " to " (gap.number("lastSeq")) }
                }
                "."
            }
            (buttons(&[listed.tried("accept_missing", Fields::of(&[("day", day.text("day"))]), "Accept the loss")]))
        }
        @for (part, title) in [("owed", "Mails that were not finished"), ("notHeardOf", "Mails without a report from the provider")] {
            @if !day.list(part).is_empty() {
                h2 { (title) } (MailTable::of(day.list(part), &Value::Null, "").show(visit))
            }
        }
        @if !day.list("newsWithoutMail").is_empty() {
            h2 { "Reports that belong to no mail" }
            (table(&["Report", "Provider's id", "When"], day.list("newsWithoutMail"), "", &stray))
        }
        @if day.flag("more") { p { "There are more findings than this page shows." } }
    }
}

/// Shows the latest replays, or one.
pub(super) fn replays(listed: &Listed<'_>) -> Markup {
    let answer = listed.answer;
    let entries = if answer.items().is_empty() {
        answer.list("modes")
    } else {
        answer.items()
    };
    let cells = |replay: &Value| {
        let mut cells = vec![
            foreign(replay.member("batch").as_str().unwrap_or(answer.text("batch"))),
            plain(&phrase(replay.text("mode"))),
        ];
        cells.extend(["new", "known", "changed"].map(|name| plain(&grouped(replay.number(name)))));
        cells.push(when(replay, "lastAt", listed.visit.now));
        cells
    };
    let columns = [
        "Replay",
        "Mode",
        "New mails",
        "Known",
        "Known, but different",
        "Last request",
    ];
    table(&columns, entries, "No app has made a replay.", &cells)
}
