//! Whether a mail goes on when a server has refused some of its recipients. Whoever is left out never gets it: another try would
//! bring the others a second mail.

use super::refusal::{about_us, is_final_for_the_recipient, may_be_ours};
use super::reply::Reply;
use super::responses::Step;
use crate::ports::handover::Waited;
use crate::provider::mime::Frozen;

/// One address of the envelope.
pub(super) struct Recipient<'a> {
    pub(super) email: &'a str,
    pub(super) is_copy: bool,
    /// The reply to its RCPT, unless that accepts it.
    pub(super) refusal: Option<Reply>,
}

/// Each address of a mail once, with those in `to` first.
pub(super) fn of(mail: &Frozen) -> Vec<Recipient<'_>> {
    let mut all: Vec<Recipient<'_>> = Vec::new();
    for (place, email) in mail.to.iter().chain(&mail.cc).chain(&mail.bcc).enumerate() {
        if !all.iter().any(|other| other.email.eq_ignore_ascii_case(email)) {
            all.push(Recipient {
                email,
                is_copy: place >= mail.to.len(),
                refusal: None,
            });
        }
    }
    all
}

/// Whether a reply to RCPT holds the mail whatever the other recipients get.
pub(super) fn holds_everybody(reply: &Reply) -> bool {
    reply.code < 400 || about_us(Step::Recipient, reply).is_some() || reply.words().say("too many recipients")
}

/// The reply for which nobody gets the mail now, once each RCPT is answered.
pub(super) fn obstacle<'a>(all: &'a [Recipient<'_>], waited: Waited) -> Option<&'a Reply> {
    let last_accepted = all.iter().rposition(|one| one.refusal.is_none());
    let reaches_to = all.iter().any(|one| !one.is_copy && one.refusal.is_none());
    let holding = all.iter().enumerate().find_map(|(place, one)| {
        let reply = one
            .refusal
            .as_ref()
            .filter(|reply| !is_final_for_the_recipient(reply))?;
        // A limit of our account may spare a local address, and may begin between two recipients.
        let needed = match (one.is_copy, may_be_ours(reply)) {
            _ if last_accepted.is_none() || !(one.is_copy || reaches_to) => return Some(reply),
            (_, false) if reply.is_permanent() && last_accepted > Some(place) => Waited::Briefly,
            (true, false) => Waited::Tries,
            (true, true) | (false, false) => Waited::Minutes,
            (false, true) => Waited::ToTheEnd,
        };
        (waited < needed).then_some(reply)
    });
    holding.or_else(|| all.last()?.refusal.as_ref().filter(|_| last_accepted.is_none()))
}
