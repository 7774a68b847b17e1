//! The deliberate step before personal data is shown. The operations that reveal it write each view to the operator log.

use maud::{Markup, html};
use serde_json::Value;

use super::fields::Fields;
use super::frame::{PageContext, Visit, redirect};
use super::members::Members as _;
use super::parts::{alert, hidden, link, plain};
use super::session::{REVEAL, Session};
use super::words::refusal;
use crate::http::lists::note;
use crate::http::message::Response;
use crate::ports::World;

/// Characters of the reason. It travels in a cookie, which has 4096 bytes.
const NOTE_CHARS_MAX: usize = 200;

/// Offers the step, unless it was taken. `what` says what is hidden.
pub(super) fn offer(visit: &Visit<'_>, what: &str, button: &str) -> Markup {
    if visit.reveals.is_some() {
        return html! {};
    }
    let content = html! {
        span {
            (what) " "
            small { "Personal data stays visible for " (REVEAL.as_secs() / 60) " minutes, and each view is logged." }
        }
        (hidden("back", &visit.here))
        input name="note" maxlength=(NOTE_CHARS_MAX) autocomplete="off" aria-label="Reason (optional)" placeholder="Reason (optional)";
        button { (button) }
    };
    visit.form("show", "note info line", &content)
}

/// Shows personal data from here on, and returns to the page that asked.
pub(super) fn show(session: &Session, visit: &Visit<'_>) -> Response {
    let reason: String = visit.given.get("note").chars().take(NOTE_CHARS_MAX).collect();
    if let Err(problem) = note(Some(reason.clone())) {
        let body = html! { (alert(refusal(&problem.body))) p { (link(visit.given.back(), "Go back")) } };
        return visit.page(422, "/mails", &plain("Show personal data"), &body);
    }
    redirect(visit.given.back()).with_header("set-cookie", session.reveal(visit.config, &reason, visit.now))
}

/// Hides personal data again.
pub(super) fn hide(visit: &Visit<'_>) -> Response {
    redirect(visit.given.back()).with_header("set-cookie", Session::hide(visit.config))
}

/// Returns the recipients and subjects of the mails whose ids the entries have in `member`; null while personal data is hidden.
pub(super) async fn of_mails<W: World>(context: &PageContext<'_, W>, entries: &[Value], member: &str) -> Value {
    let ids: Vec<&str> = entries.iter().map(|entry| entry.text(member)).collect();
    let ids = ids.join(" ");
    match &context.visit.reveals {
        Some(note) if !ids.trim().is_empty() => {
            let fields = Fields::of(&[("ids", &ids), ("note", note)]);
            context.read("reveal_mails", &fields).await
        }
        _ => Value::Null,
    }
}

/// Finds one mail in the answer of [`of_mails`].
pub(super) fn of_mail<'a>(revealed: &'a Value, id: &str) -> &'a Value {
    let found = revealed.items().iter().find(|mail| mail.text("id") == id);
    found.unwrap_or(&Value::Null)
}
