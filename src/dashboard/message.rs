//! Shows what a mail said: its head, its files, and its body in a frame that can do nothing.

use maud::{Markup, html};

use super::fields::url;
use super::parts::{facts, foreign, mailboxes};
use super::words::{or_empty, size, when};
use crate::mail::time::Millis;
use crate::operate::message::ShownMessage;

/// Stands before the sender's markup. Nothing is loaded, so no tracking pixel counts the view as an opening. Links ask for a new
/// window, which the sandbox refuses, so nobody unsubscribes the recipient by a click.
const FRAME_HEAD: &str = "<!doctype html><meta http-equiv=\"Content-Security-Policy\" \
    content=\"default-src 'none'; style-src 'unsafe-inline'; img-src data:\"><base target=\"_blank\">\
    <style>body{font-family:system-ui,sans-serif;overflow-wrap:anywhere}</style>";

/// Shows the answer of the operation `message`.
pub(super) fn show(message: &ShownMessage) -> Markup {
    let (page, text) = (or_empty(&message.html), or_empty(&message.text));
    let files = html! {
        @for file in &message.files {
            div {
                @if file.can_be_downloaded {
                    a href=(url("file", &[("id", &message.course.id), ("position", &file.position.to_string())])) { (foreign(&file.name)) }
                } @else { (foreign(&file.name)) }
                @if let Some(bytes) = file.bytes { " " small { (size(bytes)) } }
            }
        }
    };
    html! {
        @if let Some(notice) = message.notice { p.note.warn { (notice) } }
        (facts(&[
            ("From", mailboxes(message.from.as_slice())),
            ("To", mailboxes(&message.to)),
            ("Cc", mailboxes(&message.cc)),
            ("Bcc", mailboxes(&message.bcc)),
            ("Left out", mailboxes(&message.left_out)),
            ("Reply to", mailboxes(&message.reply_to)),
            ("Files", files),
            ("Tags", html! { @for (name, value) in &message.tags { div { (foreign(name)) ": " (foreign(value)) } } }),
        ]))
        @if !page.is_empty() {
            iframe title="The mail" sandbox="" referrerpolicy="no-referrer" srcdoc={ (FRAME_HEAD) (page) } {}
            p { small { "Links, scripts and images from the web are turned off." } }
            @if !text.is_empty() { details { summary { "Plain text" } pre dir="auto" { (text) } } }
        } @else if !text.is_empty() {
            pre dir="auto" { (text) }
        }
        @if !message.hidden.is_empty() { p { small { "One-time codes and links are hidden." @if !message.files.is_empty() { " The files may contain them, so they cannot be downloaded." } } } }
    }
}

/// Quotes what the provider and the receiving server have said. Words that were repeated stand once.
pub(super) fn reports(message: &ShownMessage, now: Millis) -> Markup {
    html! {
        @for report in message.reports.chunk_by(|one, next| one.text == next.text).filter_map(<[_]>::last) {
            figure.report {
                figcaption {
                    @match report.about.as_str() {
                        "attempt" => "The provider answered",
                        "bounced" => "The bounce says",
                        _ => "The provider reported",
                    }
                    " " small { (when(report.at, now)) }
                }
                pre { (foreign(&report.text)) }
            }
        }
    }
}
