//! Shows what a mail said: its head, its files, and its body in a frame that can do nothing.

use maud::{Markup, html};
use serde_json::Value;

use super::members::Members as _;
use super::parts::{facts, foreign, mailboxes};
use super::words::size;

/// Stands before the sender's markup. Nothing is loaded, so no tracking pixel counts the view as an opening. Links ask for a new
/// window, which the sandbox refuses, so nobody unsubscribes the recipient by a click.
const FRAME_HEAD: &str = "<!doctype html><meta http-equiv=\"Content-Security-Policy\" \
    content=\"default-src 'none'; style-src 'unsafe-inline'; img-src data:\"><base target=\"_blank\">\
    <style>body{font-family:system-ui,sans-serif;overflow-wrap:anywhere}</style>";

/// Shows the answer of the operation `message`.
pub(super) fn show(message: &Value) -> Markup {
    let (page, text) = (message.text("html"), message.text("text"));
    let from: Vec<&str> = message.member("from").as_str().into_iter().collect();
    let files = html! {
        @for file in message.list("files") {
            div {
                (foreign(file.text("name")))
                @if let Some(bytes) = file.member("bytes").as_i64() { " " small { (size(bytes)) } }
            }
        }
    };
    html! {
        @if !message.text("notice").is_empty() { p.note.warn { (message.text("notice")) } }
        (facts(&[
            ("From", mailboxes(&from)),
            ("To", mailboxes(&message.texts("to"))),
            ("Cc", mailboxes(&message.texts("cc"))),
            ("Bcc", mailboxes(&message.texts("bcc"))),
            ("Left out", mailboxes(&message.texts("leftOut"))),
            ("Reply to", mailboxes(&message.texts("replyTo"))),
            ("Files", files),
        ]))
        @if !page.is_empty() {
            iframe title="The mail" sandbox="" referrerpolicy="no-referrer" srcdoc={ (FRAME_HEAD) (page) } {}
            p { small { "Links, scripts and images from the web are turned off." } }
            @if !text.is_empty() { details { summary { "Plain text" } pre dir="auto" { (text) } } }
        } @else if !text.is_empty() {
            pre dir="auto" { (text) }
        }
        @if !message.list("hidden").is_empty() { p { small { "One-time codes and links are hidden." } } }
    }
}
