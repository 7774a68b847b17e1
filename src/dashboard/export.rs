//! Saves a list of mails as a CSV file. It pages through the operations that the list's page runs, so the same roles,
//! masks and lines of the operator log apply.

use maud::{Markup, html};

use super::csv::{BYTE_ORDER_MARK, line};
use super::fields::Fields;
use super::format::{counted, or_empty};
use super::frame::{PageContext, Visit, text_response};
use super::mails::MailRow;
use super::parts::refusal_with_link;
use super::personal::Revealed;
use crate::http::lists::{LIMIT_MAX, query_invalid};
use crate::http::message::Response;
use crate::mail::recipient_results::state_of;
use crate::operate::catalogue::OperationResponse;
use crate::operate::reveal::RevealedMail;
use crate::operate::wording::lists::split_mailbox;
use crate::ports::World;

/// The most pages in one file. Each takes two round trips, and the free plan allows a request 50.
const PAGES_MAX: usize = 10;
/// The same for a search by words, whose pages take about six.
const WORD_SEARCH_PAGES_MAX: usize = 5;

/// The operations that list mails.
const LISTS: [&str; 6] = ["search", "find", "mails", "unknown", "dead_letters", "undelivered"];
/// The columns that a file has only while personal data is shown.
const PERSONAL_COLUMNS: [&str; 6] = ["to", "cc", "bcc", "left_out", "subject", "recipient_states"];
/// More of those, which follow `bounce_type`. `npm/suppress/own-export.ts` reads `suppressions`.
///
/// `recipient_bounce_types` has each recipient's bounce type, if they have fared differently. `suppressions` has the
/// recipients who are now suppressed for good after a bounce or complaint, such as `bounced: ada@example.com`.
const LAST_PERSONAL_COLUMNS: [&str; 2] = ["recipient_bounce_types", "suppressions"];

fn pages_max(list: &str) -> usize {
    if list == "find" {
        WORD_SEARCH_PAGES_MAX
    } else {
        PAGES_MAX
    }
}

/// Renders the button that saves this page's list from its start, with its filters.
pub(super) fn button(visit: &Visit<'_>, list: &str) -> Markup {
    // What was posted must stay out of URLs, and so must the words of a search.
    if visit.is_posted {
        return html! {};
    }
    let text = if list == "search" { visit.params.get("q") } else { "" };
    let selection = visit.params.with("q", text).with("after", "").with("list", list);
    html! {
        p.buttons {
            (visit.button(&selection.url("export"), "Save as CSV"))
            small {
                "Up to " (counted(pages_max(list) * LIMIT_MAX, "email"))
                @if visit.reveal_note.is_some() { ", with personal data (logged)." } @else { ", without personal data." }
            }
        }
    }
}

/// Responds with the file. If any page of it cannot be read, there is no file.
pub(super) async fn download(context: &PageContext<'_, impl World>) -> Response {
    file(context).await.unwrap_or_else(|refused| {
        let body = refusal_with_link(&refused, "/dashboard/mails", "Show all emails");
        context
            .visit
            .page(refused.status, "mails", &"This list cannot be saved", &body)
    })
}

async fn file(context: &PageContext<'_, impl World>) -> Result<Response, Response> {
    let (visit, params) = (&context.visit, &context.visit.params);
    let list = params.get("list");
    let arguments = arguments(visit, list).ok_or_else(query_invalid)?;
    let columns = columns(visit, list);
    let mut text = BYTE_ORDER_MARK.to_owned() + &line(&columns, columns.len());
    let mut after = params.get("after").to_owned();
    for _ in 0..pages_max(list) {
        let response = context.run(list, &arguments.with("after", &after)).await?;
        let (rows, next) = rows_of(&response).ok_or_else(query_invalid)?;
        let revealed = Revealed::read(context, &Vec::from_iter(rows.iter().map(|row| row.id))).await?;
        text.extend(
            rows.iter()
                .map(|row| mail_line(visit, row, revealed.mail(row.id), columns.len())),
        );
        next.clone_into(&mut after);
        if after.is_empty() {
            break;
        }
    }
    let mut name = format!("mails-{}", visit.zone.rfc3339(visit.now).get(..10).unwrap_or_default());
    if !after.is_empty() {
        let rest = or_empty(&visit.config.public_url).to_owned() + &params.with("after", &after).url("export");
        text += &line(
            &[&format!("This file is incomplete. The list goes on at {rest}")],
            columns.len(),
        );
        name += "-incomplete";
    }
    Ok(text_response(200, "text/csv; charset=utf-8", text)
        .with_header("content-disposition", format!("attachment; filename=\"{name}.csv\""))
        .uncached())
}

/// The arguments of the list's operation; `None` if there is no such list, or the words of a search have expired.
fn arguments(visit: &Visit<'_>, list: &str) -> Option<Fields> {
    let arguments = visit.params.with("limit", &LIMIT_MAX.to_string());
    if list == "find" {
        let words = visit
            .session
            .words(visit.cookies, visit.params.get("search"), visit.now)?;
        return Some(arguments.with("q", &words).with("note", visit.note()));
    }
    // The link to the rest of a list would drop an address, and so select other mails.
    (LISTS.contains(&list) && !visit.is_posted && !arguments.get("q").contains('@')).then_some(arguments)
}

fn columns(visit: &Visit<'_>, list: &str) -> Vec<&'static str> {
    let time = match (list, visit.params.get("which")) {
        ("search" | "find", _) | ("mails", "" | "waiting") => "created_at",
        ("undelivered", _) | ("mails", "sent") => "sent_at",
        _ => "since",
    };
    let mut columns = vec!["id", time, "family", "state", "cause"];
    if visit.reveal_note.is_some() {
        columns.extend(PERSONAL_COLUMNS);
    }
    columns.push("bounce_type");
    if visit.reveal_note.is_some() {
        columns.extend(LAST_PERSONAL_COLUMNS);
    }
    columns
}

/// Returns a page's mails, and the cursor of the next page, which is empty after the last.
fn rows_of(response: &OperationResponse) -> Option<(Vec<MailRow<'_>>, &str)> {
    macro_rules! of_any {
        ($($list:ident),*) => {$(
            if let OperationResponse::$list(page) = response {
                return Some((page.items.iter().map(MailRow::from).collect(), or_empty(&page.next)));
            }
        )*};
    }
    of_any!(Search, Find, Mails, Unknown, DeadLetters, Undelivered);
    None
}

/// The list's time (`created_at`, `sent_at` or `since`) has the zone's offset, and the subject has its one-time codes
/// masked. `recipient_states` has each recipient's state, if they differ or it is `unclear` whose mail bounced.
fn mail_line(visit: &Visit<'_>, row: &MailRow<'_>, personal: Option<&RevealedMail>, width: usize) -> String {
    let time = row.time.map(|time| visit.zone.rfc3339(time.0)).unwrap_or_default();
    let last = personal.map(last_personal_cells).unwrap_or_default();
    let personal = personal.map(personal_cells).unwrap_or_default();
    let mut cells = vec![row.id, &time, row.family, state_of(row.status, row.delivery), row.cause];
    if visit.reveal_note.is_some() {
        cells.extend(personal.iter().map(String::as_str));
    }
    cells.push(row.bounce_type.unwrap_or_default());
    cells.extend(last.iter().map(String::as_str));
    line(&cells, width)
}

fn personal_cells(mail: &RevealedMail) -> [String; PERSONAL_COLUMNS.len()] {
    let [to, cc, bcc, left_out] = [&mail.to, &mail.cc, &mail.bcc, &mail.left_out]
        .map(|mailboxes| Vec::from_iter(mailboxes.iter().map(|mailbox| split_mailbox(mailbox).1)).join(", "));
    let states = mail.states.iter().map(|one| {
        let state = if one.unclear { "unclear" } else { one.state };
        format!("{}: {state}", split_mailbox(&one.mailbox).1)
    });
    let subject = or_empty(&mail.subject).to_owned();
    [to, cc, bcc, left_out, subject, Vec::from_iter(states).join(", ")]
}

fn last_personal_cells(mail: &RevealedMail) -> [String; LAST_PERSONAL_COLUMNS.len()] {
    let types = mail
        .states
        .iter()
        .filter_map(|one| Some(format!("{}: {}", split_mailbox(&one.mailbox).1, one.bounce_type?)));
    // The reason comes first, so that no address gets the apostrophe that guards against formulas.
    let suppressions = mail
        .suppressions
        .iter()
        .map(|one| format!("{}: {}", one.reason, split_mailbox(&one.mailbox).1));
    [
        Vec::from_iter(types).join(", "),
        Vec::from_iter(suppressions).join(", "),
    ]
}
