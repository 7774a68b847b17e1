//! Renders the dashboard's "Controls" pages: suppressions (recipients who must get no mail), pauses of sending, the
//! settings of the families, and the tokens.
//!
//! A suppression or a pause applies to one family, or to all (`*`). A pause can also apply to a provider. To *lift*
//! either is to end it by hand. A `Visit` is the operator's current request for a page.

use az::SaturatingAs;
use maud::{Markup, html};

use super::fields::url;
use super::format::{duration, grouped, or_empty, phrase, scope, short};
use super::frame::{PageContext, Visit};
use super::parts::{
    Tone, alert, badge, buttons, facts, link, mail_link, mail_url, plain, recipient_link, refusal_alert, search_url,
    switch, table, untrusted,
};
use super::personal::{Revealed, reveal_form};
use crate::http::message::Response;
use crate::mail::message::address;
use crate::mail::proof::keys::recipient_hash;
use crate::operate::pauses::ShownPause;
use crate::operate::queues::{FamilySettings, Queue};
use crate::operate::reveal::RevealedMail;
use crate::operate::suppressions::{Recipient, Suppression, SuppressionChange};
use crate::operate::tokens::{ListedToken, Tokens};
use crate::operate::wording::lists::{split_mailbox, suppressed};
use crate::operate::wording::pause::{NOTHING_PAUSED, Pause};
use crate::ports::World;

/// Returns the address with this hash, if it is a recipient of one of the `revealed` mails, whose personal data the
/// operator has chosen to see. A suppression itself stores only the hash.
pub(super) fn address_of(visit: &Visit<'_>, revealed: &[RevealedMail], hash: &str) -> Option<Markup> {
    // `left_out` has the recipients to whom the mail was not sent.
    let mailboxes = revealed
        .iter()
        .flat_map(|mail| [&mail.to, &mail.cc, &mail.bcc, &mail.left_out])
        .flatten();
    let mut addresses = mailboxes.map(|mailbox| split_mailbox(mailbox).1);
    let is_match = |text: &&str| {
        address::parse(text).is_ok_and(|address| recipient_hash(&visit.config.recipient_secret, &address) == hash)
    };
    addresses.find(is_match).map(untrusted)
}

/// The button that lifts exactly this suppression, and not another family's or a newer one.
fn lift_button(visit: &Visit<'_>, entry: &Suppression) -> Markup {
    let since = entry.created_at.0.to_string();
    let selection = [
        ("recipientHash", &*entry.recipient_hash),
        ("family", &entry.family),
        ("createdAt", &since),
    ];
    html! { @if entry.in_force { (visit.button(&url("lift_suppression", &selection), "Lift")) } }
}

pub(super) async fn suppressions(context: &PageContext<'_, impl World>, items: &[Suppression]) -> Markup {
    let visit = &context.visit;
    let mail_ids = Vec::from_iter(items.iter().filter_map(|entry| entry.outbox_id.as_deref()));
    let revealed = Revealed::of(context, &mail_ids).await;
    let cells = |entry: &Suppression| {
        let (hash, mail) = (&entry.recipient_hash, or_empty(&entry.outbox_id));
        let revealed = revealed.mail(mail).map(core::slice::from_ref);
        vec![
            match address_of(visit, revealed.unwrap_or_default(), hash) {
                Some(address) => html! { a href=(search_url(hash)) { (address) } },
                None => recipient_link(hash),
            },
            html! {
                (phrase(&entry.reason)) @if !mail.is_empty() {
                    small { (link(&mail_url(mail), "See the email")) }
                }
            },
            plain(scope(&entry.stops)),
            visit.when(entry.created_at),
            match entry.lifted_at {
                Some(at) => html! { "Lifted " (visit.when(at)) },
                None => visit.when(entry.until),
            },
            lift_button(visit, entry),
        ]
    };
    let columns = ["Recipient", "Reason", "Applies to", "Since", "End", ""];
    html! {
        div.tools {
            (switch("suppressions", &visit.params, "all", &[("", "In force"), ("true", "Also those that have ended")]))
            (buttons(&[
                visit.button("/dashboard/suppress", "Suppress an address"),
                visit.button("/dashboard/import_suppressions", "Import a list"),
                visit.button("/dashboard/lift_bounces", "Undo bounces"),
                visit.button("/dashboard/forget?cancelWaiting=true", "Erase a person's data"),
            ]))
        }
        @if !mail_ids.is_empty() {
            (reveal_form(
                visit,
                "An address can be shown while the email that caused its suppression is stored.",
                "Show addresses"
            ))
        }
        (revealed.alert)
        (table(&columns, items, "Nobody is suppressed.", &cells))
    }
}

/// Warns of each suppression that is in force for one recipient.
pub(super) fn suppressions_of(visit: &Visit<'_>, recipient: &Result<Recipient, Response>) -> Markup {
    html! {
        @if let Err(refused) = recipient { (refusal_alert(refused)) }
        @for entry in recipient.iter().flat_map(|record| &record.entries).filter(|entry| entry.in_force) {
            p.note.bad.line {
                span {
                    b { (suppressed(&entry.stops)) }
                    " " (phrase(&entry.reason)) ", " (visit.when(entry.created_at)) "."
                    @if entry.until.is_some() { " It ends by itself: " (visit.when(entry.until)) "." }
                }
                (lift_button(visit, entry))
            }
        }
    }
}

/// Renders a recipient's suppression history, and the buttons to suppress them or erase their data.
///
/// `hash_to_erase` is their hash if a stored mail still contains their address. Otherwise it is empty, and the erasure
/// form asks for the address.
pub(super) fn recipient(visit: &Visit<'_>, recipient: Option<&Recipient>, hash_to_erase: &str) -> Markup {
    let blocks_all_mail = |entry: &Suppression| entry.in_force && entry.stops == "*";
    let cells = |change: &SuppressionChange| {
        vec![
            plain(&phrase(&change.change)),
            plain(&phrase(&change.reason)),
            plain(scope(&change.stops)),
            mail_link(or_empty(&change.outbox_id)),
            visit.when(change.at),
        ]
    };
    html! {
        p.buttons {
            @if let Some(record) = recipient.filter(|record| !record.entries.iter().any(blocks_all_mail)) {
                (visit.button(&url("suppress", &[("recipientHash", &record.recipient_hash)]), "Suppress this recipient"))
            }
            (visit.button(
                &url("forget", &[("recipientHash", hash_to_erase), ("cancelWaiting", "true")]),
                "Erase this person's data"
            ))
        }
        @if let Some(record) = recipient.filter(|record| !record.history.is_empty()) {
            h2 { "History of suppressions" }
            (table(&["Change", "Reason", "Applies to", "Caused by", "When"], &record.history, "", &cells))
        }
    }
}

pub(super) fn pauses(visit: &Visit<'_>, items: &[ShownPause]) -> Markup {
    let cells = |pause: &ShownPause| {
        let words = Pause {
            state: pause.state,
            reason: &pause.reason,
            strikes: pause.strikes,
            set_by: &pause.set_by,
        };
        let (state, can_be_lifted) = words.standing();
        let tone = match pause.state {
            "probing" => Tone::Info,
            _ if can_be_lifted => Tone::Warn,
            _ => Tone::Plain,
        };
        vec![
            plain(scope(&pause.scope)),
            badge(state, tone),
            html! {
                (phrase(&pause.reason))
                @if let Some(id) = &pause.caused_by { small { (link(&mail_url(id), "See the response")) } }
            },
            html! { (words.author()) small { (visit.when(pause.since)) } },
            match words.end() {
                Some((end, is_tested)) => html! {
                    (end)
                    @if is_tested && visit.is_future(Some(pause.until)) { small { "Next test " (visit.when(pause.until)) } }
                },
                None => visit.when(pause.until),
            },
            html! { @if can_be_lifted { (visit.button(&url("lift_pause", &[("scope", &pause.scope)]), "Lift")) } },
        ]
    };
    let columns = ["Applies to", "State", "Reason", "Set by", "End", ""];
    html! {
        (buttons(&[visit.button("/dashboard/pause", "Pause sending")]))
        (table(&columns, items, NOTHING_PAUSED, &cells))
    }
}

/// Renders the families' settings. They are part of the main queue's entry, which the operation `queues` lists first.
pub(super) fn families(queues: &[Queue]) -> Markup {
    let Some(Queue::Main(queue)) = queues.first() else {
        return html! {};
    };
    let limit = |number: u32, unit: &str| match number {
        0 => plain("None"),
        _ => html! { (grouped(number)) (unit) },
    };
    let cells = |family: &FamilySettings| {
        let FamilySettings { name, mode, .. } = *family;
        vec![
            link(&url("mails", &[("family", name)]), name),
            badge(&phrase(mode), if mode == "live" { Tone::Good } else { Tone::Warn }),
            html! { (family.priority) @if family.bulk { ", bulk" } },
            html! { (family.retry_limit) },
            limit(family.rate_per_minute, " a minute"),
        ]
    };
    let columns = ["Family", "Mode", "Priority", "Attempts", "Rate limit"];
    html! {
        (table(&columns, &queue.families, "There are no families.", &cells))
        h2 { "Settings for all families" }
        div.card {
            (facts(&[
                ("Rate limit", limit(queue.calls_per_second, " calls a second")),
                ("Calls at once", html! { (queue.calls_at_once) }),
                ("First retry after", html! { "up to " (duration(queue.backoff_base_ms.saturating_as())) }),
                ("Queue", plain(&queue.name)),
                ("Dead-letter queue", plain(&queue.dead_letter_queue)),
            ]))
        }
    }
}

pub(super) fn tokens(tokens: &Tokens) -> Markup {
    let cells = |token: &ListedToken| {
        vec![
            plain(&token.name),
            plain(&phrase(token.kind)),
            match token.rules.strip_prefix("role=") {
                Some(role) => plain(&phrase(role)),
                None if token.rules.is_empty() => plain("No limits"),
                None => html! { code { (token.rules) } },
            },
            html! { span.id { (short(&token.hash)) } },
        ]
    };
    html! {
        @for secret in &tokens.broken { (alert(&format!("The secret {secret} cannot be read, and admits nobody."))) }
        (table(&["Name", "Held by", "Role or rules", "Id"], &tokens.items, "There are no tokens.", &cells))
    }
}
