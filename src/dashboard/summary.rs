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
    let tasks = tasks(troubles.stats.as_ref(), undelivered.ok(), events.ok());
    let body = html! { ul.tiles { @for task in &tasks { (task.tile()) } } (troubles.shown) };
    context.visit.page(200, "attention", &"Needs attention", &body)
}

/// Renders the tiles of the tasks that are not empty. The mails that lack a delivery report are not read for it.
pub(super) fn open_tasks(stats: Option<&QueueStats>, events: Option<Paged<UndeliveredEvent>>) -> Markup {
    html! { @for task in tasks(stats, None, events).iter().filter(|task| !task.is_empty()) { (task.tile()) } }
}

/// Counts each kind of task. An argument is `None` if reading it failed or the page does not need it. Its count is then
/// left out.
fn tasks(
    stats: Option<&QueueStats>,
    undelivered: Option<Paged<UndeliveredMail>>,
    events: Option<Paged<UndeliveredEvent>>,
) -> Vec<Task> {
    let task = |name, path, explanation: &str, count: i64, tone| Task {
        name,
        path,
        explanation: explanation.to_owned(),
        figure: grouped(count),
        tone,
    };
    let of_mails = stats.map(|stats| {
        // A dead letter is a mail stuck on a fault of ours (`pipeline`) or on a provider's refusal (`recipient`).
        let stuck = stats.dead.pipeline.saturating_add(stats.dead.recipient);
        let for_address = stats.unreached.saturating_sub(stats.unreached_for_set_up);
        [
            task("Decide", "unknown", "may have gone out", stats.unknown, Tone::Bad),
            task("Retry or cancel", "dead_letters", "stuck", stuck, Tone::Bad),
            task(
                "Check the address",
                ADDRESS_FAULTS,
                "bounced, put off or stopped in 24 hours",
                for_address,
                Tone::Warn,
            ),
        ]
    });
    let of_set_up = set_up_task(stats, undelivered, events);
    of_mails.into_iter().flatten().chain(of_set_up).collect()
}

/// The task "Check the set-up", which adds up four lists: mails that failed on the sending side, unreadable
/// input, `events` that the app's webhook has not accepted, and `undelivered` mails, which lack a final report.
///
/// The tile takes its link and colour from the first list that has entries. If all are empty, it links to the first
/// that was read. If none was read, there is no tile.
fn set_up_task(
    stats: Option<&QueueStats>,
    undelivered: Option<Paged<UndeliveredMail>>,
    events: Option<Paged<UndeliveredEvent>>,
) -> Option<Task> {
    // Only the first page of a list is counted. A "+" shows that there are more.
    let has_more = events.iter().any(|page| page.next.is_some()) || undelivered.iter().any(|page| page.next.is_some());
    let input_count = stats.map(|stats| stats.quarantined);
    let event_count = events.map(|page| page.items.len().saturating_as());
    let mail_count = undelivered.map(|page| page.items.len().saturating_as());
    let lists = [
        (
            stats.map(|stats| stats.unreached_for_set_up),
            SET_UP_FAULTS,
            "failed, bounced or expired in 24 hours",
            Tone::Bad,
        ),
        (input_count, "parking", "unreadable input", Tone::Bad),
        (
            event_count,
            "undelivered_events",
            "refused by the app's webhook",
            Tone::Bad,
        ),
        (mail_count, "undelivered", "without a report", Tone::Warn),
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
    let (path, tone) = first_with_entries.or(first_read)?;
    if descriptions.is_empty() {
        descriptions.push("reports, input and events");
    }
    let figure = grouped(total) + if has_more { "+" } else { "" };
    Some(Task {
        name: "Check the set-up",
        path,
        explanation: descriptions.join(", "),
        figure,
        tone,
    })
}

/// A kind of task, with the page that lists them.
struct Task {
    name: &'static str,
    path: &'static str,
    explanation: String,
    figure: String,
    tone: Tone,
}

impl Task {
    fn is_empty(&self) -> bool {
        self.figure == "0"
    }

    fn tile(&self) -> Markup {
        let tone = if self.is_empty() { Tone::Plain } else { self.tone };
        let page = format!("/dashboard/{}", self.path);
        tile(self.name, &page, &self.figure, &self.explanation, tone)
    }
}
