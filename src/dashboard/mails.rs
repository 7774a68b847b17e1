//! A table of mails, as every list of mails shows it.

use maud::{Markup, html};
use serde_json::Value;

use super::frame::Visit;
use super::members::Members as _;
use super::parts::{alert, foreign, mail_link, mail_url, plain, split_mailbox, table};
use super::personal::of_mail;
use super::states::{UNCLEAR, state_badge};
use super::words::{phrase, refusal, when};
use crate::mail::reach::state_of;

/// Recipients that a row names; the mail's page has them all.
const RECIPIENTS_SHOWN: usize = 2;

/// Mails, and how to show them.
pub(super) struct MailTable<'a> {
    pub(super) mails: &'a [Value],
    /// Their recipients and subjects; null while personal data is hidden.
    pub(super) revealed: &'a Value,
    /// The status of all mails, for a list whose entries have none.
    pub(super) status: &'a str,
    /// The name of the column of times, and the member that it shows.
    pub(super) time: (&'a str, &'a str),
    /// What to say if there are no mails.
    pub(super) empty: &'a str,
    /// The button of a row, if it has one.
    pub(super) action: &'a dyn Fn(&Value) -> Markup,
}

impl<'a> MailTable<'a> {
    /// A table of mails by the time when they were recorded, without buttons.
    pub(super) fn of(mails: &'a [Value], revealed: &'a Value, empty: &'a str) -> Self {
        Self {
            mails,
            revealed,
            status: "",
            time: ("Recorded", "createdAt"),
            empty,
            action: &|_| html! {},
        }
    }

    pub(super) fn show(&self, visit: &Visit<'_>) -> Markup {
        let is_revealed = !self.revealed.items().is_empty();
        let columns = [
            "Recipient",
            if is_revealed { "Subject" } else { "Mail" },
            "State",
            "Family",
            self.time.0,
            "",
        ];
        let cells = |mail: &Value| {
            let id = mail.text("id");
            let personal = of_mail(self.revealed, id);
            let status = mail.member("status").as_str().unwrap_or(self.status);
            let state = state_of(status, mail.text("delivery"));
            vec![
                recipients(&personal.texts("to")),
                html! {
                    @match personal.text("subject") {
                        "" => {
                            (mail_link(id)) @if is_revealed && personal.list("to").is_empty() {
                                small { "Its text is not stored any more." }
                            }
                        }
                        subject => a href=(mail_url(id)) { (foreign(subject)) },
                    }
                    @if !mail.text("resendOf").is_empty() { small { "Repeats an earlier mail" } }
                },
                html! { (state_badge(state)) (reason(visit, mail, status)) },
                plain(mail.text("family")),
                when(mail, self.time.1, visit.now),
                (self.action)(mail),
            ]
        };
        html! {
            @if self.revealed.is_refusal() { (alert(refusal(self.revealed))) }
            div.mails { (table(&columns, self.mails, self.empty, &cells)) }
        }
    }
}

/// Shows the addresses of some mailboxes, without their names.
fn recipients(mailboxes: &[&str]) -> Markup {
    html! {
        @for (place, mailbox) in mailboxes.iter().take(RECIPIENTS_SHOWN).enumerate() {
            @if place > 0 { ", " }
            (foreign(split_mailbox(mailbox).1))
        }
        @if mailboxes.len() > RECIPIENTS_SHOWN { " and " (mailboxes.len().saturating_sub(RECIPIENTS_SHOWN)) " more" }
    }
}

/// Says why a mail has not gone out, and until when it waits.
fn reason(visit: &Visit<'_>, mail: &Value, status: &str) -> Markup {
    let is_later = mail.time("waitsUntil").is_some_and(|until| until > visit.now);
    html! {
        @match mail.text("cause") {
            _ if mail.flag("unclear") => small { (UNCLEAR) },
            _ if matches!(status, "sent" | "external" | "shadowed") => {}
            "recorded" if is_later => small { "Scheduled: " (when(mail, "waitsUntil", visit.now)) },
            "recorded" | "recipient_suppressed" | "" => {}
            cause => small { (phrase(cause)) @if is_later { ", next try " (when(mail, "waitsUntil", visit.now)) } },
        }
    }
}
