//! The search box, and the list of all mails with its filters.

use maud::{Markup, html};
use serde_json::Value;

use super::controls;
use super::fields::{Fields, url};
use super::frame::{PageContext, Visit, redirect};
use super::mail::{Again, again};
use super::mails::MailTable;
use super::members::Members as _;
use super::parts::{alert, button, buttons, family_filter, hidden, input, link, mail_url, paging, plain, select};
use super::personal::{self, of_mail};
use super::states::STATES;
use super::words::{refusal, short};
use crate::http::message::Response;
use crate::ports::World;

/// The fields of the filter.
const FILTERS: [&str; 4] = ["state", "family", "recordedFrom", "recordedUntil"];
/// Results of a search that are few enough to be shown without the filter.
const UNFILTERED_ROWS_MAX: usize = 10;
/// How many of a recipient's newest mails get a button to send them again. Each costs a round trip; any mail's page has one.
const SEND_AGAIN_ROWS_MAX: usize = 10;

/// Answers the search box with a redirect to what it found. An address is replaced by its hash, so that it gets into no URL.
pub(super) async fn find<W: World>(context: &PageContext<'_, W>, is_posted: bool) -> Response {
    let PageContext { session, visit, .. } = context;
    let names = ["q", "address", "recipientHash"];
    let Some(text) = names
        .iter()
        .map(|name| visit.given.get(name))
        .find(|text| !text.is_empty())
    else {
        return show_all(context).await;
    };
    let found = context.read("search", &Fields::of(&[("q", text)])).await;
    let address = match (found.text("recipientHash"), found.items()) {
        ("", []) => return nothing_found(visit, &found),
        // A key may hold an address, too.
        ("", [newest, others @ ..]) if others.is_empty() || text.contains('@') => mail_url(newest.text("id")),
        ("", _) => url("mails", &[("q", text)]),
        (hash, _) => url("mails", &[("q", hash)]),
    };
    if is_posted && visit.given.has("reveal") {
        return redirect(&address).with_header("set-cookie", session.reveal(visit.config, "", visit.now));
    }
    redirect(&address)
}

fn nothing_found(visit: &Visit<'_>, found: &Value) -> Response {
    let body = html! {
        @if found.is_refusal() { (alert(refusal(found))) }
        p.lead { "The search needs one of these, whole and exact. It does not look into names, subjects or texts." }
        ul {
            li { "A recipient's email address" }
            li { "The id that Sealpost gave the mail, or the id that the provider gave it" }
            li {
                "The key that the app gave the mail. If the key has several fields, enter their values in order, with spaces."
            }
        }
        p { (link("/dashboard/mails", "See all mails")) }
    };
    let status = if found.number("status") >= 500 { 503 } else { 200 };
    visit.page(status, "/mails", &plain("No mail found"), &body)
}

/// Lists the mails that the URL selects.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>) -> Response {
    if context.visit.given.get("q").contains('@') {
        return find(context, false).await;
    }
    show_all(context).await
}

async fn show_all<W: World>(context: &PageContext<'_, W>) -> Response {
    let visit = &context.visit;
    let found = context.read("search", &visit.given).await;
    let revealed = personal::of_mails(context, found.items(), "id").await;
    let recipient = match found.text("recipientHash") {
        "" => Value::Null,
        hash => context.read("recipient", &Fields::of(&[("recipientHash", hash)])).await,
    };
    let mut sendable = Vec::new();
    if !recipient.is_null() && !recipient.list("entries").iter().any(|entry| entry.flag("inForce")) {
        for mail in found.items().iter().take(SEND_AGAIN_ROWS_MAX) {
            let id = mail.text("id");
            let is_shown = mail.text("status") == "sent" && !of_mail(&revealed, id).list("to").is_empty();
            if is_shown && !matches!(again(context, id).await, Again::No(_)) {
                sendable.push(id);
            }
        }
    }
    render(visit, &found, &revealed, &recipient, &sendable)
}

fn render(visit: &Visit<'_>, found: &Value, revealed: &Value, recipient: &Value, sendable: &[&str]) -> Response {
    let (given, hash) = (&visit.given, found.text("recipientHash"));
    let title = match (hash, controls::address_of(visit, revealed.items(), hash)) {
        ("", _) if given.has("q") => plain("Search results"),
        ("", _) => plain("Mails"),
        (_, Some(address)) => html! { "Mails to " (address) },
        (_, None) => html! { "Mails to recipient " (short(hash)) },
    };
    let empty = match found.text("next") {
        "" if FILTERS.iter().any(|name| given.has(name)) => "No mail matches these filters.",
        "" if !hash.is_empty() => "No mail to this recipient was recorded. Check the spelling of the address.",
        "" => "There are no mails here yet.",
        _ => "None of the mails that were looked through matches. The next page looks further back.",
    };
    let again = |mail: &Value| {
        let id = mail.text("id");
        html! { @if sendable.contains(&id) { (button(&url("send_again", &[("id", id)]), "Send again")) } }
    };
    let mails = MailTable {
        action: &again,
        ..MailTable::of(found.items(), revealed, empty)
    };
    let body = html! {
        @if !hash.is_empty() { (controls::suppressions_of(visit, recipient)) }
        @if !given.has("q") || found.items().len() > UNFILTERED_ROWS_MAX || FILTERS.iter().any(|name| given.has(name)) {
            (filters(visit))
        }
        @if found.is_refusal() {
            (alert(refusal(found)))
        } @else {
            @if !found.items().is_empty() {
                (personal::offer(visit, "Recipients and subjects are hidden.", "Show recipients and subjects"))
            }
            (mails.show(visit))
            (paging("mails", given, found))
        }
        @if !hash.is_empty() {
            (controls::recipient(visit, recipient))
        } @else if given.get("state") == "waiting" && !found.items().is_empty() {
            (buttons(&[button(&url("mails", &[("which", "waiting"), ("family", given.get("family"))]), "See what they wait for")]))
        }
    };
    visit.page(super::lists::status(found), "/mails", &title, &body)
}

fn filters(visit: &Visit<'_>) -> Markup {
    let given = &visit.given;
    let mut states = vec![("", "All states")];
    states.extend(STATES.iter().map(|(state, name, _)| (*state, *name)));
    let day = |name: &str| given.get(name).get(..10).unwrap_or_default();
    html! {
        form.filters action="/dashboard/mails" {
            (hidden("q", given.get("q")))
            (select("State", "state", &states, given.get("state"), false))
            (family_filter(visit.config, given))
            (input("From (UTC)", "recordedFrom", "date", day("recordedFrom"), false))
            (input("Until (UTC)", "recordedUntil", "date", day("recordedUntil"), false))
            button.quiet { "Filter" }
            @if FILTERS.iter().any(|name| given.has(name)) {
                (link(&url("mails", &[("q", given.get("q"))]), "Clear the filters"))
            }
        }
    }
}
