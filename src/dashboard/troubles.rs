//! Renders the current problems at the top of the dashboard's overview, each with advice and links to its mails and its
//! remedy.
//!
//! They come from three sources: the *causes* for which mails are held up (`Holdup`), the raised alarms, and the
//! troubles that `/health` reports. Where several describe one problem, only the most specific is shown. For example, a
//! cause with the provider's error hides the alarm "Mails are late".
//!
//! The *relay* is the job that queues due mails every minute; one run is a *tick*.

use core::time::Duration;

use futures_util::future::join3;
use maud::{Markup, html};

use super::alarms::alarm_card;
use super::causes::{holdup_card, is_typo};
use super::fields::{Fields, url};
use super::format::{counted, duration};
use super::frame::{PageContext, Visit};
use super::parts::{Tone, alert, badge, link, trouble_card};
use crate::db::monitoring::figures::Counted;
use crate::db::monitoring::samples::{self, Sample};
use crate::http::responses::Items;
use crate::mail::alarm::{ALARM_URL_FAILS, Alarm};
use crate::mail::time::{Millis, whole_ms};
use crate::operate::alarms::RaisedAlarm;
use crate::operate::causes::refused::RefusedMail;
use crate::operate::causes::{Class, Holdup};
use crate::operate::health::health;
use crate::operate::queues::{self, QueueStats};
use crate::ports::World;

/// How far back the monitoring samples are read.
const DAY: Duration = Duration::from_secs(86_400);

/// The prefix of the relay's trouble codes.
const RELAY: &str = "relay_";
/// Missed ticks after which the dashboard shows the relay as stopped. `/health` waits for more, because it pages people.
const TICKS_MISSED_MAX: u32 = 2;

/// The rendered problems, and the data read for them, which the pages reuse.
pub(super) struct Troubles {
    /// The list of problems, or a note that there are none.
    pub(super) shown: Markup,
    pub(super) stats: Option<QueueStats>,
    /// The monitoring samples of the last day. The relay writes them, so they also show whether it runs.
    pub(super) samples: Vec<Sample>,
    /// How many mails were read to find their causes.
    pub(super) held_mails_read: i64,
}

/// Reads the three sources, removes the overlap between them, and renders the problems, the harmless ones last.
pub(super) async fn read<W: World>(context: &PageContext<'_, W>) -> Troubles {
    let (visit, no_arguments) = (&context.visit, &Fields::default());
    let (stats, holdups, alarms) = join3(
        queues::count(context.world, Counted::ForDashboard),
        context.read::<Items<Holdup>>(no_arguments),
        context.read::<Items<RaisedAlarm>>(no_arguments),
    )
    .await;
    let samples = samples::since(context.world.database(), visit.now.minus(DAY)).await;
    let health = health(context.world, visit.config).await;
    let all_reads_succeeded = samples.is_ok() && stats.is_ok() && holdups.is_ok() && alarms.is_ok();
    let (stats, samples) = (stats.ok(), samples.unwrap_or_default());
    // The cause "alarms reach nobody" concerns no mails, so it is shown among the troubles of `/health` instead.
    let mut causes = holdups.map(|all| all.items).unwrap_or_default();
    causes.retain(|cause| cause.cause != ALARM_URL_FAILS);
    // Only a cause that concerns stored mails has the id of one as its `example`.
    let held_mails_read = causes
        .iter()
        .filter(|cause| cause.example.is_some())
        .map(|cause| cause.mails)
        .sum();
    let alarms = alarms.map(|all| all.items).unwrap_or_default();
    let mut codes: Vec<&str> = health.troubles.iter().map(|trouble| trouble.as_str()).collect();
    add_alarm_codes(&mut codes, &alarms, stats.as_ref());

    // The relay raises the alarms, so only its samples and `/health` can show that it has stopped.
    let since_last_tick = samples.last().map(|last| visit.now.since(Millis::new(last.seen_at)));
    let relay_has_stopped = since_last_tick
        .is_some_and(|time| time > visit.config.timing.tick.saturating_mul(TICKS_MISSED_MAX))
        || codes.iter().any(|code| code.starts_with(RELAY));
    // A stopped relay gets a card of its own, as does each cause.
    codes.retain(|code| !code.starts_with(RELAY) && !is_explained(code, &causes));

    let (typos, causes): (Vec<_>, Vec<_>) = causes.into_iter().partition(|cause| is_typo(cause, visit.now));
    let (mut faults, mut on_purpose) = (Vec::new(), Vec::new());
    // The causes arrive sorted so that equal titles are adjacent. Each such run is shown as one problem.
    for group in causes.chunk_by(|cause, next| cause.title == next.title) {
        let is_due_to_relay = relay_has_stopped && has_class(group, Class::Queue);
        if has_class(group, Class::OnPurpose) {
            on_purpose.push(group);
        } else if !is_due_to_relay {
            faults.push(group);
        }
    }
    let shown = html! {
        @if !all_reads_succeeded {
            (alert("The database does not respond. What is recorded is safe, but this page cannot show all of it now."))
        }
        @if relay_has_stopped { (relay_warning(since_last_tick.map(whole_ms), stats.as_ref())) }
        @for group in &faults { (holdup_card(visit, group)) }
        @for code in &codes { (alarm_card(visit, code, &alarms)) }
        @if all_reads_succeeded && !relay_has_stopped && faults.is_empty() && codes.is_empty() {
            p.note.good { "Mail is going out, and no alarm is raised." }
        }
        (holdup_card(visit, &typos))
        @for group in on_purpose { (holdup_card(visit, group)) }
    };
    Troubles {
        shown,
        stats,
        samples,
        held_mails_read,
    }
}

/// Adds the code of each raised alarm that `codes` lacks. Quarantined input counts even below its alarm's threshold.
fn add_alarm_codes(codes: &mut Vec<&str>, raised: &[RaisedAlarm], stats: Option<&QueueStats>) {
    let mut alarms = Vec::from_iter(raised.iter().map(|raised| raised.alarm));
    if stats.is_some_and(|stats| stats.quarantined > 0) {
        alarms.push(Alarm::InputQuarantined);
    }
    for alarm in alarms {
        if !codes.contains(&alarm.as_str()) {
            codes.push(alarm.as_str());
        }
    }
}

/// Whether one of the causes explains this alarm or trouble of `/health` better.
fn is_explained(code: &str, causes: &[Holdup]) -> bool {
    let has = |class| has_class(causes, class);
    match code {
        "provider_down" => has(Class::Provider),
        "provider_fails" => has(Class::Provider) || has(Class::Recovering),
        "sending_paused" => has(Class::Paused),
        "rows_late" => has(Class::Provider) || has(Class::Recovering) || has(Class::Queue) || has(Class::Ours),
        "dead_letters" => has(Class::Ours),
        "outcomes_unknown" => has(Class::Unknown),
        "webhook_fails" => has(Class::App),
        _ => false,
    }
}

fn has_class(causes: &[Holdup], class: Class) -> bool {
    causes.iter().any(|cause| cause.class == class)
}

/// Shows the refused mails of one recipient.
pub(super) fn refused_mails(visit: &Visit<'_>, refused: &[RefusedMail]) -> Markup {
    if refused.is_empty() {
        return html! {};
    }
    let lines = html! {
        @for mail in refused {
            p {
                (counted(mail.times, "mail")) " of the app " (mail.app)
                @if let Some(family) = &mail.family { " · " (family) }
                " · " code { (mail.code) } " · last " (visit.when(mail.last_at))
                br; strong { (mail.explanation) }
            }
        }
    };
    let advice = "The app may have sent the same mail in another request, so look for it below. If it is missing, give the code to the app's developers: only the app can send it. In a batch, the fault may lie in another mail.";
    trouble_card(
        &badge("Refused", Tone::Warn),
        "Mails to this recipient were refused",
        &lines,
        advice,
        &[],
    )
}

/// Renders the warning that the relay has stopped. `silent_ms` is the time since its last run.
fn relay_warning(silent_ms: Option<i64>, stats: Option<&QueueStats>) -> Markup {
    let waiting = stats.map_or(0, |stats| stats.ready.saturating_add(stats.delayed));
    let mails = html! {
        p {
            (link(&url("mails", &[("which", "waiting")]), &counted(waiting, "mail"))) " not sent yet"
            @if let Some(ms) = silent_ms { " · last run " (duration(ms)) " ago" }
        }
    };
    let advice = "New mails still go out, but scheduled mails and retries do not. Look at the Worker's cron triggers in the Cloudflare dashboard, and for relay_tick and configuration_invalid in its log.";
    trouble_card(&badge("Relay", Tone::Bad), "The relay has stopped", &mails, advice, &[])
}
