//! The search box, and the list of all mails with its filters.

use maud::{Markup, html};

use super::controls;
use super::fields::{Fields, url};
use super::frame::{PageContext, Visit, redirect};
use super::mail::{Again, again};
use super::mails::{MailRow, mail_table};
use super::parts::{alert, button, buttons, family_filter, hidden, input, link, mail_url, paging, plain, select};
use super::personal::{self, Revealed};
use super::states::STATES;
use super::words::{or_empty, refusal, short};
use crate::http::message::Response;

use crate::operate::catalogue::Need;
use crate::operate::search::FoundMails;
use crate::operate::suppressions::Recipient;
use crate::ports::World;

/// The fields of the filter.
const FILTERS: [&str; 4] = ["state", "family", "recordedFrom", "recordedUntil"];
/// Results of a search that are few enough to be shown without the filter.
const UNFILTERED_ROWS_MAX: usize = 10;
/// How many of a recipient's newest mails get a button to send them again. Each costs a round trip; any mail's page has one.
const SEND_AGAIN_ROWS_MAX: usize = 10;

/// Answers the search box, which can also ask to show personal data.
pub(super) async fn from_box<W: World>(context: &PageContext<'_, W>) -> Response {
    let PageContext { session, visit, .. } = context;
    let answer = find(context).await;
    if answer.status == 303 && visit.is_posted && visit.given.has("reveal") {
        return answer.with_header("set-cookie", session.reveal(visit.config, "", visit.now));
    }
    answer
}

/// Redirects to what a search finds. An address is replaced by its hash, so that it gets into no URL.
async fn find<W: World>(context: &PageContext<'_, W>) -> Response {
    let visit = &context.visit;
    let names = ["q", "address", "recipientHash"];
    let Some(text) = names
        .iter()
        .map(|name| visit.given.get(name))
        .find(|text| !text.is_empty())
    else {
        return show_all(context).await;
    };
    let found: FoundMails = match context.read(&Fields::of(&[("q", text)])).await {
        Ok(found) => found,
        Err(refused) => return nothing_found(visit, Some(&refused)),
    };
    let address = match (or_empty(&found.recipient_hash), found.items.as_slice()) {
        ("", []) => return nothing_found(visit, None),
        // A key may hold an address, too.
        ("", [newest, others @ ..]) if others.is_empty() || text.contains('@') => mail_url(&newest.id),
        ("", _) => url("mails", &[("q", text)]),
        (hash, _) => url("mails", &[("q", hash)]),
    };
    redirect(&address)
}

fn nothing_found(visit: &Visit<'_>, refused: Option<&Response>) -> Response {
    let body = html! {
        @if let Some(refused) = refused { (alert(refusal(refused))) }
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
    let has_failed = refused.is_some_and(|refused| refused.status >= 500);
    let status = if has_failed { 503 } else { 200 };
    visit.page(status, "/mails", &plain("No mail found"), &body)
}

/// Lists the mails that the URL selects.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>) -> Response {
    if context.visit.given.get("q").contains('@') {
        return find(context).await;
    }
    show_all(context).await
}

async fn show_all<W: World>(context: &PageContext<'_, W>) -> Response {
    let (visit, given) = (&context.visit, &context.visit.given);
    let (found, refused) = match context.read(given).await {
        Ok(found) => (found, None),
        Err(refused) => (FoundMails::default(), Some(refused)),
    };
    let ids: Vec<&str> = found.items.iter().map(|mail| &*mail.id).collect();
    let revealed = Revealed::of(context, &ids).await;
    let hash = or_empty(&found.recipient_hash);
    let recipient: Option<Result<Recipient, _>> = match hash {
        "" => None,
        hash => Some(context.read(&Fields::of(&[("recipientHash", hash)])).await),
    };
    let mut rows: Vec<_> = found.items.iter().map(MailRow::from).collect();
    let is_suppressed = matches!(&recipient, Some(Ok(known)) if known.entries.iter().any(|entry| entry.in_force));
    if recipient.is_some() && !is_suppressed {
        for row in rows.iter_mut().take(SEND_AGAIN_ROWS_MAX) {
            let is_shown = revealed.mail(row.id).is_some_and(|mail| !mail.to.is_empty());
            if row.status == "sent" && is_shown && !matches!(again(context, row.id).await, Again::No(_)) {
                row.buttons = button(&url("send_again", &[("id", row.id)]), "Send again");
            }
        }
    }
    let title = match (hash, controls::address_of(visit, &revealed.mails, hash)) {
        ("", _) if given.has("q") => plain("Search results"),
        ("", _) => plain("Mails"),
        (_, Some(address)) => html! { "Mails to " (address) },
        (_, None) => html! { "Mails to recipient " (short(hash)) },
    };
    let empty = match or_empty(&found.next) {
        "" if FILTERS.iter().any(|name| given.has(name)) => "No mail matches these filters.",
        "" if !hash.is_empty() => "No mail to this recipient was recorded. Check the spelling of the address.",
        "" => "There are no mails here yet.",
        _ => "None of the mails that were looked through matches. The next page looks further back.",
    };
    let body = html! {
        @if let Some(recipient) = &recipient { (controls::suppressions_of(visit, recipient)) }
        @if !given.has("q") || rows.len() > UNFILTERED_ROWS_MAX || FILTERS.iter().any(|name| given.has(name)) {
            (filters(visit))
        }
        @if let Some(refused) = &refused {
            (alert(refusal(refused)))
        } @else {
            @if !rows.is_empty() {
                (personal::offer(visit, "Recipients and subjects are hidden.", "Show recipients and subjects"))
            }
            (mail_table(visit, &rows, &revealed, "Recorded", empty))
            (paging("mails", given, found.next.as_deref()))
        }
        @if let Some(recipient) = &recipient {
            (controls::recipient(visit, recipient.as_ref().ok()))
        } @else if given.get("state") == "waiting" && !rows.is_empty() {
            (buttons(&[button(&url("mails", &[("which", "waiting"), ("family", given.get("family"))]), "See what they wait for")]))
        }
    };
    visit.page(refused.map_or(200, |refused| refused.status), "/mails", &title, &body)
}

fn filters(visit: &Visit<'_>) -> Markup {
    let given = &visit.given;
    let mut states = vec![("", "All states")];
    states.extend(STATES.iter().map(|(state, name, _)| (*state, *name)));
    let day = |name: &str| given.get(name).get(..10).unwrap_or_default();
    html! {
        form.filters action="/dashboard/mails" {
            (hidden("q", given.get("q")))
            (select("State", "state", &states, given.get("state"), Need::Optional))
            (family_filter(visit.config, given))
            (input("From (UTC)", "recordedFrom", "date", day("recordedFrom"), Need::Optional))
            (input("Until (UTC)", "recordedUntil", "date", day("recordedUntil"), Need::Optional))
            button.quiet { "Filter" }
            @if FILTERS.iter().any(|name| given.has(name)) {
                (link(&url("mails", &[("q", given.get("q"))]), "Clear the filters"))
            }
        }
    }
}
