//! The dashboard's "Needs attention" summary: the current problems, and a tile with a count for each kind of task.

use az::SaturatingAs;
use futures_util::future::join3;
use maud::{Markup, html};

use super::fields::Fields;
use super::format::grouped;
use super::frame::PageContext;
use super::menu::{ADDRESS_FAULTS, SET_UP_FAULTS};
use super::parts::{Tone, tile};
use super::troubles;
use crate::http::message::Response;
use crate::http::responses::Paged;
use crate::operate::queues::QueueStats;
use crate::operate::reconciliation::UndeliveredMail;
use crate::operate::webhook::UndeliveredEvent;
use crate::ports::World;

/// Shows the summary page: the current problems, and the size of each list.
pub(super) async fn show(context: &PageContext<'_, impl World>) -> Response {
    let no_arguments = Fields::default();
    let (troubles, undelivered, events) = join3(
        troubles::read(context),
        context.read::<Paged<UndeliveredMail>>(&no_arguments),
        context.read::<Paged<UndeliveredEvent>>(&no_arguments),
    )
    .await;
    let body = html! { (tiles(troubles.stats.as_ref(), undelivered.ok(), events.ok())) (troubles.shown) };
    context.visit.page(200, "attention", &"Needs attention", &body)
}

/// Renders a tile with a count for each kind of task. An argument is `None` if reading it failed or the page does not
/// need it. Its count is then left out.
pub(super) fn tiles(
    stats: Option<&QueueStats>,
    undelivered: Option<Paged<UndeliveredMail>>,
    events: Option<Paged<UndeliveredEvent>>,
) -> Markup {
    html! {
        ul.tiles {
            @if let Some(QueueStats { unknown, dead, unreached, unreached_for_set_up, .. }) = stats {
                (task_tile("Decide", "unknown", "mails that may have gone out", &grouped(*unknown), Tone::Bad))
                // A dead letter is a mail stuck on a fault of ours (`pipeline`) or on a provider's refusal
                // (`recipient`).
                (task_tile(
                    "Retry or cancel",
                    "dead_letters",
                    "mails that are stuck",
                    &grouped(dead.pipeline.saturating_add(dead.recipient)),
                    Tone::Bad
                ))
                (task_tile(
                    "Check the address",
                    ADDRESS_FAULTS,
                    "bounced, put off or stopped in 24 hours",
                    &grouped(unreached.saturating_sub(*unreached_for_set_up)),
                    Tone::Warn
                ))
            }
            (configuration_tile(stats, undelivered, events))
        }
    }
}

/// Renders the tile "Check the set-up", which adds up four lists: mails that failed on the sending side, unreadable
/// input, `events` that the app's webhook has not accepted, and `undelivered` mails, which lack a final report.
///
/// The tile takes its link and colour from the first list that has entries. If all are empty, it links to the first
/// that was read. If none was read, there is no tile.
fn configuration_tile(
    stats: Option<&QueueStats>,
    undelivered: Option<Paged<UndeliveredMail>>,
    events: Option<Paged<UndeliveredEvent>>,
) -> Markup {
    // Only the first page of a list is counted. A "+" shows that there are more.
    let has_more = events.iter().any(|page| page.next.is_some()) || undelivered.iter().any(|page| page.next.is_some());
    let input_count = stats.map(|stats| stats.quarantined);
    let event_count = events.map(|page| page.items.len().saturating_as());
    let mail_count = undelivered.map(|page| page.items.len().saturating_as());
    let lists = [
        (
            stats.map(|stats| stats.unreached_for_set_up),
            SET_UP_FAULTS,
            "mails that failed or expired in 24 hours",
            Tone::Bad,
        ),
        (input_count, "parking", "unreadable input", Tone::Bad),
        (
            event_count,
            "undelivered_events",
            "events that the app refused",
            Tone::Bad,
        ),
        (mail_count, "undelivered", "mails without a report", Tone::Warn),
    ];
    let (mut first_read, mut first_with_entries) = (None, None);
    let (mut total, mut descriptions) = (0_i64, Vec::new());
    for (count, path, description, tone) in lists {
        let Some(count) = count else { continue };
        first_read = first_read.or(Some((path, tone)));
        if count > 0 {
            first_with_entries = first_with_entries.or(Some((path, tone)));
            descriptions.push(description);
        }
        total += count;
    }
    let Some((path, tone)) = first_with_entries.or(first_read) else {
        return html! {};
    };
    if descriptions.is_empty() {
        descriptions.push("reports, input and events");
    }
    let figure = grouped(total) + if has_more { "+" } else { "" };
    task_tile("Check the set-up", path, &descriptions.join(", "), &figure, tone)
}

fn task_tile(name: &str, path: &str, explanation: &str, figure: &str, tone: Tone) -> Markup {
    let tone = if figure == "0" { Tone::Plain } else { tone };
    tile(name, &format!("/dashboard/{path}"), figure, explanation, tone)
}
