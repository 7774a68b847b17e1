//! Handles the dashboard's search box, and renders the list of all mails with its filters.
//!
//! There are two searches. The exact search (`FoundMails`) looks up a whole id, idempotency key or email address, and
//! runs first. The *word search* (`FoundByParts`) looks for words in addresses, names and subjects. It reads personal
//! data, so it is written to the operator log.
//!
//! `context.read` runs the operation that returns the requested type, and `visit.given` has the request's query or form
//! fields.

use std::collections::BTreeSet;

use maud::{Markup, html};

use super::controls;
use super::fields::{Fields, url};
use super::format::{or_empty, refusal, short};
use super::frame::{PageContext, Visit, redirect};
use super::mail::can_send_again;
use super::mails::{MailRow, mail_table};
use super::parts::{alert, buttons, family_filter, hidden, input, link, mail_url, paging, plain, select};
use super::personal::{self, Revealed};
use super::states::STATES;
use super::troubles;
use crate::http::message::Response;
use crate::mail::search::query::bare;
use crate::mail::sorting::Gather as _;
use crate::operate::catalogue::Need;
use crate::operate::find::FoundByParts;
use crate::operate::forget::address_of;
use crate::operate::search::FoundMails;
use crate::operate::send_again::CanSendAgain;
use crate::operate::suppressions::Recipient;
use crate::ports::World;

/// The fields of the filter.
const FILTERS: [&str; 5] = ["state", "family", "app", "recordedFrom", "recordedUntil"];
/// Up to this many results, a search is shown without the filter form.
const UNFILTERED_ROWS_MAX: usize = 10;
/// How many of a recipient's newest mails get a "Send again" button in the list. Each button costs a database round
/// trip.
const SEND_AGAIN_ROWS_MAX: usize = 10;

/// Handles the search box. If its checkbox is ticked, this also sets the cookie that reveals personal data.
pub(super) async fn handle_search_box<W: World>(context: &PageContext<'_, W>) -> Response {
    let PageContext { session, visit, .. } = context;
    let response = find(context).await;
    // A search that succeeded responds with a redirect. The empty string is the optional note for the operator log.
    if response.status == 303 && visit.is_posted && visit.given.has("reveal") {
        return response.with_header("set-cookie", session.reveal(visit.config, "", visit.now));
    }
    response
}

/// Runs a search, and redirects to the page that best shows its result. An address is replaced by its hash, so that it
/// never appears in a URL.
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
        Err(refused) => {
            let body = html! { (alert(refusal(&refused))) p { (link("/dashboard/mails", "See all mails")) } };
            let status = if refused.status >= 500 { 503 } else { 200 };
            return visit.page(status, "/mails", &plain("No mail found"), &body);
        }
    };
    // An exact match on an idempotency key is normally followed by a word search. Skip that logged access to personal
    // data if the operator has not asked to see any, and has entered only the key: `4711`, but not `Re: #4711`, which
    // `bare` reduces to `4711`.
    let skips_word_search = visit.reveals.is_none() && !visit.given.has("reveal") && bare(text) == text;
    // The hash is empty unless the text was recognised as a recipient.
    let target_url = match (or_empty(&found.recipient_hash), found.items.as_slice()) {
        ("", []) => return redirect_to_word_search(visit, text),
        ("", _) if !skips_word_search && word_search_finds_more(context, text, &found).await => {
            return redirect_to_word_search(visit, text);
        }
        // Open a single result directly. Do the same if the key may contain an address, which must stay out of the URL.
        ("", [newest, others @ ..]) if others.is_empty() || text.contains('@') => mail_url(&newest.id),
        ("", _) => url("mails", &[("q", text)]),
        // The text has other words besides the recipient's address.
        _ if text.contains(' ') && word_search_finds_more(context, text, &found).await => {
            return redirect_to_word_search(visit, text);
        }
        (hash, []) if text.contains('@') && is_part_of_an_address(context, text, hash).await => {
            return redirect_to_word_search(visit, text);
        }
        (hash, _) => url("mails", &[("q", hash)]),
    };
    redirect(&target_url)
}

/// Whether the word search finds mails that the exact search did not, as when the idempotency key `4711` also occurs in
/// other mails' subjects.
async fn word_search_finds_more<W: World>(
    context: &PageContext<'_, W>,
    text: &str,
    exact_matches: &FoundMails,
) -> bool {
    // A mail's id is unambiguous, so there is nothing more to find.
    if exact_matches.items.iter().any(|mail| text.contains(&mail.id)) {
        return false;
    }
    let found = context.read::<FoundByParts>(&Fields::of(&[("q", text)])).await;
    let is_exact_match = |id: &str| exact_matches.items.iter().any(|mail| mail.id == id);
    found.is_ok_and(|found| found.items.iter().any(|mail| !is_exact_match(&mail.id)))
}

/// Whether an address without mails seems to be incomplete, such as `ada@example.co`. That is so if it has no
/// suppression (`entries`) or refused mail either, and the word search finds a mail.
async fn is_part_of_an_address<W: World>(context: &PageContext<'_, W>, text: &str, hash: &str) -> bool {
    let record = context.read::<Recipient>(&Fields::of(&[("recipientHash", hash)])).await;
    if !record.is_ok_and(|record| record.entries.is_empty() && record.refused.is_empty()) {
        return false;
    }
    let found = context
        .read::<FoundByParts>(&Fields::of(&[("q", text), ("limit", "1")]))
        .await;
    found.is_ok_and(|found| !found.items.is_empty())
}

/// Redirects to the word search. The words are passed in a cookie, and the URL has only a number that refers to them.
fn redirect_to_word_search(visit: &Visit<'_>, text: &str) -> Response {
    let (cookie, number) = visit
        .session
        .remember_search(visit.config, visit.cookies, text, visit.now);
    redirect(&url("find", &[("search", &number)])).with_header("set-cookie", cookie)
}

/// Lists the mails that the URL selects.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>) -> Response {
    // This list uses the search. An operator whose role may not search gets the list of sent mails instead.
    if !context.visit.may_open("/dashboard/search") {
        return redirect(&url(
            "mails",
            &[("which", "sent"), ("family", context.visit.given.get("family"))],
        ));
    }
    // The URL contains an address. Redirect to one with its hash.
    if context.visit.given.get("q").contains('@') {
        return find(context).await;
    }
    show_all(context).await
}

/// Renders the mails that match the query and filters. If the query is a recipient, the page also shows their
/// suppressions and refused mails.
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
    let is_suppressed = matches!(&recipient, Some(Ok(record)) if record.entries.iter().any(|entry| entry.in_force));
    if recipient.is_some() && !is_suppressed {
        for row in rows.iter_mut().take(SEND_AGAIN_ROWS_MAX) {
            let is_shown = revealed.mail(row.id).is_some_and(|mail| !mail.to.is_empty());
            if row.status == "sent" && is_shown && !matches!(can_send_again(context, row.id).await, CanSendAgain::No(_))
            {
                row.buttons = visit.button(
                    &url("send_again", &[("id", row.id), ("recipientHash", hash)]),
                    "Send again",
                );
            }
        }
    }
    let may_erase = !hash.is_empty() && visit.may_open("/dashboard/forget");
    // Erasing a person's data needs their address. If no stored mail has it, pass no hash, so that the form asks for
    // it.
    let is_stored = may_erase && matches!(address_of(context.world, visit.config, hash).await, Ok(Some(_)));
    let stored_as = if is_stored { hash } else { "" };
    let title = match (hash, controls::address_of(visit, &revealed.mails, hash)) {
        ("", _) if given.has("q") => plain("Search results"),
        ("", _) => plain("Mails"),
        (_, Some(address)) => html! { "Mails to " (address) },
        (_, None) => html! { "Mails to recipient " (short(hash)) },
    };
    // The text to show if the table is empty. `next` is the cursor of the next page, and empty on the last one.
    let empty = match or_empty(&found.next) {
        "" if FILTERS.iter().any(|name| given.has(name)) => "No mail matches these filters.",
        "" if matches!(&recipient, Some(Ok(record)) if !record.refused.is_empty()) => {
            "No mail to this address was recorded."
        }
        "" if !hash.is_empty() => {
            "No mail went to exactly this address. It may have been mistyped when the mail was sent, so search for the name, or for the part before the @."
        }
        "" => "There are no mails here yet.",
        _ => "None of the mails that were looked through matches. The next page looks further back.",
    };
    let body = html! {
        @if let Some(recipient) = &recipient { (controls::suppressions_of(visit, recipient)) }
        @if let Some(Ok(record)) = &recipient { (troubles::refused_mails(visit, &record.refused)) }
        // `usize::MAX` makes the list of all mails always show its filters.
        (filters(visit, "mails", if given.has("q") { rows.len() } else { usize::MAX }))
        @if let Some(refused) = &refused {
            (alert(refusal(refused)))
        } @else {
            @if !rows.is_empty() {
                (personal::reveal_form(visit, "Recipients and subjects are hidden.", "Show recipients and subjects"))
            }
            (mail_table(visit, &rows, &revealed, "Recorded", empty))
            (paging("mails", given, found.next.as_deref()))
        }
        @if let Some(recipient) = &recipient {
            (controls::recipient(visit, recipient.as_ref().ok(), stored_as))
        } @else if given.get("state") == "waiting" && !rows.is_empty() {
            (buttons(&[visit.button(
                &url("mails", &[("which", "waiting"), ("family", given.get("family"))]),
                "See what they wait for"
            )]))
        }
    };
    visit.page(refused.map_or(200, |refused| refused.status), "/mails", &title, &body)
}

/// Renders the filter form. It is omitted if the page has few `rows` and no filter is set.
pub(super) fn filters(visit: &Visit<'_>, page: &str, rows: usize) -> Markup {
    let given = &visit.given;
    if rows <= UNFILTERED_ROWS_MAX && !FILTERS.iter().any(|name| given.has(name)) {
        return html! {};
    }
    let mut states = vec![("", "All states")];
    states.extend(STATES.iter().map(|(state, name, _)| (*state, *name)));
    let names: BTreeSet<&str> = visit.config.producers.names().gather();
    let apps = Vec::from_iter(
        [("", "All apps")]
            .into_iter()
            .chain(names.iter().map(|name| (*name, *name))),
    );
    // The first ten characters of a time are its date.
    let day = |name: &str| given.get(name).get(..10).unwrap_or_default();
    html! {
        form.filters action=(url(page, &[])) {
            @for name in ["q", "search"] { (hidden(name, given.get(name))) }
            (select("State", "state", &states, given.get("state"), Need::Optional))
            (family_filter(visit.config, given))
            @if names.len() > 1 || given.has("app") { (select("App", "app", &apps, given.get("app"), Need::Optional)) }
            (input("From (UTC)", "recordedFrom", "date", day("recordedFrom"), Need::Optional))
            (input("Until (UTC)", "recordedUntil", "date", day("recordedUntil"), Need::Optional))
            button.quiet { "Filter" }
            @if FILTERS.iter().any(|name| given.has(name)) {
                (link(&url(page, &["q", "search"].map(|name| (name, given.get(name)))), "Clear the filters"))
            }
        }
    }
}
