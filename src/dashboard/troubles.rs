//! Renders the entries of `causes` at the top of the overview: the troubles, the gravest first, and then what is harmless.

use core::time::Duration;

use futures_util::future::join4;
use maud::{Markup, html};

use super::arrival;
use super::causes::{held_mails, holdup_card, mail_link};
use super::frame::{PageContext, Visit};
use super::parts::{Tone, alert, trouble_card};
use crate::db::monitoring::figures::Counted;
use crate::db::monitoring::samples::{self, Sample};
use crate::db::monitoring::troubles::Reader;
use crate::mail::trouble::sweeps::Sweep;
use crate::operate::causes;
use crate::operate::causes::listed::{self, ListedTrouble};
use crate::operate::mails::Mail;
use crate::operate::queues::{self, QueueStats};
use crate::operate::troubles;
use crate::operate::wording::trouble;
use crate::pipeline::advice::aimed;
use crate::ports::World;

/// How far back the monitoring samples are read.
const DAY: Duration = Duration::from_secs(86_400);

const NO_ALARM_URL: &str = "Alarms reach nobody, because ALARM_URL is not set. For a deployed project, run sealpost check to see how to connect a chat.";

/// The rendered problems, and the data read for them, which the pages reuse.
pub(super) struct Troubles {
    /// The list of problems, or a note that there are none.
    pub(super) shown: Markup,
    pub(super) stats: Option<QueueStats>,
    /// The monitoring samples of the last day.
    pub(super) samples: Vec<Sample>,
    /// The newest sent mails.
    pub(super) sent: Vec<Mail>,
    /// The apps whose sweeps are watched.
    pub(super) sweeps: Vec<Sweep>,
    /// How many mails were read to find the holdups. The more rows a page reads, the less often it refreshes.
    pub(super) held_mails_read: i64,
}

pub(super) async fn read(context: &PageContext<'_, impl World>) -> Troubles {
    let (world, visit, config) = (context.world, &context.visit, context.visit.config);
    let (list, stats, samples, sent) = join4(
        troubles::read(world, config, Reader::Operator),
        queues::count(world, config.policy, Counted::ForDashboard),
        samples::since(world.database(), visit.now.minus(DAY)),
        arrival::read_sent(context),
    )
    .await;
    let holdups = causes::holdups(world, config, &list).await;
    let all_reads_succeeded =
        list.measured.is_ok() && samples.is_ok() && stats.is_ok() && holdups.is_ok() && sent.is_some();
    let (holdups, sent) = (holdups.unwrap_or_default(), sent.unwrap_or_default());
    // Only a holdup of stored mails has the id of one as its `example`.
    let stored = holdups.iter().filter(|holdup| holdup.example.is_some());
    let unsent = list.measured.iter().flat_map(|measured| &measured.facts.mails);
    let accepted = list.measured.iter().flat_map(|measured| &measured.facts.accepted);
    let sampled = unsent.map(|_| 1).chain(accepted.map(|_| 1));
    let held_mails_read = stored.map(|holdup| holdup.mails).chain(sampled).sum();

    // Holdups with the same title arrive next to each other, and share a card.
    let cards_of = |trouble| {
        let cards = holdups.chunk_by(|one, next| (one.title, one.trouble) == (next.title, next.trouble));
        Vec::from_iter(cards.filter(|card| card.iter().all(|holdup| holdup.trouble == trouble)))
    };
    let troubles = listed::list(&list, config);
    let shown = html! {
        @if let Some(limit) = &list.plan_limit {
            (alert(&limit.detail))
        } @else if !all_reads_succeeded {
            (alert("The database does not respond. What is recorded is safe, but this page cannot show all of it now."))
        } @else if troubles.is_empty() && holdups.iter().all(|holdup| held_mails(holdup).is_harmless()) {
            (arrival::note(visit, &sent))
        } @else if troubles.is_empty() {
            p.note.warn { (trouble::HELD_UP) }
        }
        @for listed in &troubles {
            @let cards = if listed.is_over { Vec::new() } else { cards_of(Some(listed.trouble)) };
            @let tone = if listed.is_grave { Tone::Bad } else { Tone::Warn };
            div data-trouble=(listed.trouble) {
                @if cards.is_empty() { (own_card(visit, listed, tone)) }
                @for card in cards { (holdup_card(visit, card, tone)) }
            }
        }
        @if troubles.iter().any(|listed| !listed.is_over) { p { small { (trouble::UNTIL_OVER) } } }
        @if config.alarm_url.is_none() { p.note.warn.mild { (aimed(NO_ALARM_URL, config)) } }
        @for card in cards_of(None) { (holdup_card(visit, card, Tone::Plain)) }
    };
    Troubles {
        shown,
        stats: stats.ok(),
        samples: samples.unwrap_or_default(),
        sent,
        sweeps: list.measured.map(|measured| measured.facts.sweeps).unwrap_or_default(),
        held_mails_read,
    }
}

/// The card of a trouble that no waiting mails show.
fn own_card(visit: &Visit<'_>, listed: &ListedTrouble, tone: Tone) -> Markup {
    let line = html! {
        p {
            code { (listed.trouble) }
            @if let Some(size) = &listed.size { " · " (size) }
            @if !listed.concerns.is_empty() { " · " (listed.concerns.join(", ")) }
            @if !listed.fields.is_empty() { " · wrong or missing: " code { (listed.fields.join(", ")) } }
            @if listed.since.0 < visit.now { " · began " (visit.when(listed.since)) }
            (mail_link(listed.link.as_deref(), "See one of the emails"))
        }
    };
    let (tone, (advice, steps)) = match listed.is_over {
        true => (Tone::Info, (&*listed.text, Vec::new())),
        false => (tone, trouble::advice(listed.trouble, &listed.text, listed.since.0)),
    };
    let actions = Vec::from_iter(steps.iter().map(|step| visit.step(step)));
    trouble_card(
        trouble::label(listed.is_posted, listed.is_over),
        tone,
        listed.title,
        &line,
        advice,
        &actions,
    )
}
