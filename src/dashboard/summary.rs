//! The dashboard's "Needs attention" summary: the current problems, and a tile with a count for each kind of task.

use az::SaturatingAs;
use futures_util::future::join3;
use maud::{Markup, html};

use super::fields::Fields;
use super::format::grouped;
use super::frame::PageContext;
use super::parts::{Tone, tile};
use super::troubles;
use crate::http::message::Response;
use crate::http::responses::Paged;
use crate::operate::queues::QueueStats;
use crate::operate::reconciliation::UndeliveredMail;
use crate::operate::webhook::UndeliveredEvent;
use crate::ports::World;

/// Shows the summary page: the current problems, and the size of each list.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>) -> Response {
    let no_arguments = Fields::default();
    let (troubles, undelivered, events) = join3(
        troubles::read(context),
        context.read::<Paged<UndeliveredMail>>(&no_arguments),
        context.read::<Paged<UndeliveredEvent>>(&no_arguments),
    )
    .await;
    let body = html! { (tiles(troubles.stats.as_ref(), undelivered.ok(), events.ok())) (troubles.shown) };
    context.visit.page(200, "/attention", &"Needs attention", &body)
}

/// Renders a tile with a count for each kind of task. An argument is `None` if it was not read, and is then left out.
pub(super) fn tiles(
    stats: Option<&QueueStats>,
    undelivered: Option<Paged<UndeliveredMail>>,
    events: Option<Paged<UndeliveredEvent>>,
) -> Markup {
    html! {
        ul.tiles {
            @if let Some(QueueStats { unknown, dead, unreached, .. }) = stats {
                (task_tile("Decide", "unknown", "mails that may have gone out", &grouped(*unknown), Tone::Bad))
                // Dead letters have two classes: a fault on our side (`pipeline`), or a refusal by the provider.
                (task_tile(
                    "Retry or cancel",
                    "dead_letters",
                    "mails that are stuck",
                    &grouped(dead.pipeline.saturating_add(dead.recipient)),
                    Tone::Bad
                ))
                (task_tile(
                    "Check the address",
                    "mails?which=unreached",
                    "bounced or stopped in 24 hours",
                    &grouped(*unreached),
                    Tone::Warn
                ))
            }
            (configuration_tile(stats, undelivered, events))
        }
    }
}

/// Renders the tile that three lists share. It links to the first of them that has entries.
fn configuration_tile(
    stats: Option<&QueueStats>,
    undelivered: Option<Paged<UndeliveredMail>>,
    events: Option<Paged<UndeliveredEvent>>,
) -> Markup {
    // Only the first page of a list is counted. A "+" shows that there are more.
    let mut has_more = false;
    let mut lists = Vec::new();
    if let Some(stats) = stats {
        lists.push(("parking", stats.quarantined, "unreadable input"));
    }
    if let Some(page) = events {
        lists.push((
            "undelivered_events",
            page.items.len().saturating_as(),
            "events that the app refused",
        ));
        has_more |= page.next.is_some();
    }
    if let Some(page) = undelivered {
        lists.push((
            "undelivered",
            page.items.len().saturating_as(),
            "mails without a report",
        ));
        has_more |= page.next.is_some();
    }
    let Some(&(path, ..)) = lists.iter().find(|(_, count, _)| *count > 0).or(lists.first()) else {
        return html! {};
    };
    let (mut total, mut descriptions) = (0_i64, Vec::new());
    for (_, count, description) in lists {
        total = total.saturating_add(count);
        if count > 0 {
            descriptions.push(description);
        }
    }
    if descriptions.is_empty() {
        descriptions.push("reports, input and events");
    }
    let figure = grouped(total) + if has_more { "+" } else { "" };
    let tone = if path == "undelivered" { Tone::Warn } else { Tone::Bad };
    task_tile("Check the set-up", path, &descriptions.join(", "), &figure, tone)
}

fn task_tile(name: &str, path: &str, explanation: &str, figure: &str, tone: Tone) -> Markup {
    let tone = if figure == "0" { Tone::Plain } else { tone };
    tile(name, &format!("/dashboard/{path}"), figure, explanation, tone)
}
