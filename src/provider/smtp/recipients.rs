//! Decides whether to send a mail anyway when the SMTP server has refused some of its recipients.
//!
//! A recipient who is left out never gets the mail, because a later attempt would send the others a duplicate. So if a
//! refusal may be temporary, the whole mail is retried for a while first. For example, if `to` is accepted but a `bcc`
//! gets "450 Domain not found", nobody gets the mail for three attempts, and the fourth is sent without the `bcc`.
//!
//! `Waited` grades how long a mail has been retried. In ascending order, and with the default settings:
//!
//! - `Briefly`: fewer than three attempts.
//! - `Tries`: at least three attempts.
//! - `Minutes`: 8 minutes, which outlasts most greylisting.
//! - `ToTheEnd`: 80 minutes, which outlasts an hourly limit, or until just before the mail's deadline.

use super::refusal::{account_or_server_fault, is_final_for_the_recipient, may_be_account_or_server_fault};
use super::reply::Reply;
use super::responses::Step;
use crate::ports::handover::Waited;
use crate::provider::mime::Frozen;

/// One address of the envelope.
pub(super) struct Recipient<'a> {
    pub(super) email: &'a str,
    /// Whether the address is in `cc` or `bcc` rather than `to`.
    pub(super) is_copy: bool,
    /// The server's reply to `RCPT TO`, if it refused this address.
    pub(super) refusal: Option<Reply>,
}

/// Lists the recipients of a stored request without duplicates, those in `to` first.
pub(super) fn of(mail: &Frozen) -> Vec<Recipient<'_>> {
    let mut recipients: Vec<Recipient<'_>> = Vec::new();
    for (index, email) in mail.to.iter().chain(&mail.cc).chain(&mail.bcc).enumerate() {
        if !recipients.iter().any(|other| other.email.eq_ignore_ascii_case(email)) {
            recipients.push(Recipient {
                email,
                is_copy: index >= mail.to.len(),
                refusal: None,
            });
        }
    }
    recipients
}

/// Whether a reply to `RCPT TO` stops the whole mail: it is a protocol error, concerns our account or the server, or
/// limits the number of recipients.
pub(super) fn stops_whole_mail(reply: &Reply) -> bool {
    reply.code < 400
        || account_or_server_fault(Step::Recipient, reply).is_some()
        || reply.words().contains_any("too many recipients")
}

/// Returns the refusal that stops this attempt, or `None` to send to the accepted recipients. `waited` is how long the
/// mail has already been retried.
pub(super) fn blocking_refusal<'a>(recipients: &'a [Recipient<'_>], waited: Waited) -> Option<&'a Reply> {
    let last_accepted = recipients.iter().rposition(|recipient| recipient.refusal.is_none());
    let is_any_to_accepted = recipients
        .iter()
        .any(|recipient| !recipient.is_copy && recipient.refusal.is_none());
    let refusal_to_wait_for = recipients.iter().enumerate().find_map(|(index, recipient)| {
        // A recipient who can never get the mail, such as an unknown user, is not worth waiting for.
        let reply = recipient
            .refusal
            .as_ref()
            .filter(|reply| !is_final_for_the_recipient(reply))?;
        // How long the mail must have waited before this recipient is left out. It waits longer for `to` than for a
        // copy, and longer if our account may be the cause. Other accepted recipients do not rule that out: a sending
        // limit may exempt local addresses, or be reached between two recipients.
        let required_wait = match (recipient.is_copy, may_be_account_or_server_fault(reply)) {
            // Always stop if nobody was accepted, or if this recipient is in `to` and only copies were accepted.
            _ if last_accepted.is_none() || !(recipient.is_copy || is_any_to_accepted) => return Some(reply),
            // A permanent refusal followed by an accepted recipient is specific to this address, so do not wait.
            (_, false) if reply.is_permanent() && last_accepted > Some(index) => Waited::Briefly,
            (true, false) => Waited::Tries,
            (true, true) | (false, false) => Waited::Minutes,
            (false, true) => Waited::ToTheEnd,
        };
        (waited < required_wait).then_some(reply)
    });
    // If every recipient was refused for good, there is nobody to send to. Report the last refusal.
    refusal_to_wait_for.or_else(|| recipients.last()?.refusal.as_ref().filter(|_| last_accepted.is_none()))
}
