//! The dashboard's results page for a search by part of an address, a name or a subject.
//!
//! The search words may be personal data, so they are kept in a cookie. The URL's parameter `search` only has a number
//! that identifies the search in that cookie.

use maud::html;

use super::format::moment;
use super::frame::{PageContext, redirect};
use super::mails::{MailRow, mail_list};
use super::parts::{buttons, refusal_alert, untrusted};
use super::personal::Revealed;
use super::search::{filters, needs_filters};
use super::troubles::refused_mails;
use crate::http::message::Response;
use crate::http::responses::Time;
use crate::operate::find::WordSearchResults;
use crate::ports::World;

/// Shows a page of matching mails. If the search words have expired, it redirects to the list of all mails.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>) -> Response {
    // Remove `q` from the request's fields, so that no link on this page contains search words.
    let (visit, params) = (&context.visit, &context.visit.params.with("q", ""));
    let words = visit.session.words(visit.cookies, params.get("search"), visit.now);
    let Some(words) = &words else {
        return redirect("/dashboard/mails");
    };
    let title = html! { "Mails with “" (untrusted(words)) "”" };
    // The search is logged.
    let arguments = params.with("q", words).with("note", visit.note());
    let found: WordSearchResults = match context.read(&arguments).await {
        Ok(found) => found,
        Err(refused) => return visit.page(refused.status, "mails", &title, &refusal_alert(&refused)),
    };
    // The mails' recipients and subjects; empty while personal data is hidden.
    let revealed = Revealed::of(context, &Vec::from_iter(found.items.iter().map(|mail| &*mail.id))).await;
    let rows = Vec::from_iter(found.items.iter().map(MailRow::from));
    let empty = "No mail has all these words in its recipients' addresses and names, or in its subject. Try fewer words. An id or a key has to be whole. Tags and texts are not searched. For a mail with a one-time code or link, search for its recipient.";
    let next_page_button = found
        .next
        .as_ref()
        .map(|next| visit.button(&params.with("after", next).url("find"), "Look further back"));
    let body = html! {
        (refused_mails(visit, &found.refused))
        @if needs_filters(params, rows.len()) { (filters(visit, "find")) }
        (mail_list(visit, &rows, &revealed, "Recorded", empty))
        p { small {
            @match found.looked_back_to {
                Some(Time(at)) if found.next.is_some() => {
                    "The search looked back to " (moment(&at.to_string())) "."
                }
                _ => "The search looked through all mails.",
            }
            " Only a whole address, id or key finds those whose content has been deleted."
        } }
        (buttons(next_page_button.as_slice()))
    };
    visit.page(200, "mails", &title, &body)
}
