//! Decides whether to send a mail anyway when the SMTP server has refused some of its recipients.
//!
//! A recipient who is left out never gets the mail, because a later attempt would send the others a duplicate. So if a
//! refusal may be temporary, the whole mail is retried for a while first. For example, if `to` is accepted but a `bcc`
//! gets "450 Domain not found", nobody gets the mail for three attempts, and the fourth is sent without the `bcc`.
//!
//! `RetryStage` grades how long a mail has been retried. In ascending order, and with the default settings:
//!
//! - `JustStarted`: fewer than three attempts.
//! - `SeveralAttempts`: at least three attempts.
//! - `PastGreylisting`: 8 minutes, which outlasts most greylisting.
//! - `LastChance`: 80 minutes, which outlasts an hourly limit, or until just before the mail's deadline.

use super::refusal::{account_or_server_fault, is_final_for_the_recipient};
use super::reply::Reply;
use super::responses::Step;
use crate::ports::handover::RetryStage;
use crate::provider::mime::Frozen;

/// One address of the envelope.
pub(super) struct Recipient<'a> {
    pub(super) email: &'a str,
    pub(super) is_cc_or_bcc: bool,
    /// The server's reply to `RCPT TO`, if it refused this address.
    pub(super) refusal: Option<Reply>,
}

impl Recipient<'_> {
    const fn is_accepted(&self) -> bool {
        self.refusal.is_none()
    }
}

/// Lists the recipients of a stored request without duplicates, those in `to` first.
pub(super) fn envelope(mail: &Frozen) -> Vec<Recipient<'_>> {
    let mut recipients: Vec<Recipient<'_>> = Vec::new();
    for (index, email) in mail.to.iter().chain(&mail.cc).chain(&mail.bcc).enumerate() {
        if !recipients.iter().any(|other| other.email.eq_ignore_ascii_case(email)) {
            recipients.push(Recipient {
                email,
                is_cc_or_bcc: index >= mail.to.len(),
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

/// Returns the refusal that stops this attempt, or `None` to send to the accepted recipients.
pub(super) fn blocking_refusal<'a>(recipients: &'a [Recipient<'_>], retry_stage: RetryStage) -> Option<&'a Reply> {
    let is_any_accepted = recipients.iter().any(Recipient::is_accepted);
    let is_any_to_accepted = recipients
        .iter()
        .any(|recipient| !recipient.is_cc_or_bcc && recipient.is_accepted());
    for (index, recipient) in recipients.iter().enumerate() {
        let Some(reply) = &recipient.refusal else { continue };
        // A recipient who can never get the mail, such as an unknown user, is not worth waiting for.
        if is_final_for_the_recipient(reply) {
            continue;
        }
        // A copy may be left out for the sake of anybody else, but an address in `to` only for another in `to`.
        let may_be_left_out = if recipient.is_cc_or_bcc {
            is_any_accepted
        } else {
            is_any_to_accepted
        };
        let is_later_one_accepted = recipients.iter().skip(index).any(Recipient::is_accepted);
        if !may_be_left_out || retry_stage < stage_for_leaving_out(recipient, reply, is_later_one_accepted) {
            return Some(reply);
        }
    }
    if is_any_accepted {
        return None;
    }
    // Every recipient was refused for good, so there is nobody to send to. Report the last refusal.
    recipients.last()?.refusal.as_ref()
}

/// How long the mail must have been retried before this refused recipient is left out.
fn stage_for_leaving_out(recipient: &Recipient<'_>, reply: &Reply, is_later_one_accepted: bool) -> RetryStage {
    if reply.said().may_be_account_or_server_fault() {
        // Accepted recipients do not rule out our account as the cause: a sending limit may exempt local addresses, or
        // be reached between two recipients.
        if recipient.is_cc_or_bcc {
            RetryStage::PastGreylisting
        } else {
            RetryStage::LastChance
        }
    } else if reply.is_permanent() && is_later_one_accepted {
        // The refusal is specific to this address, so do not wait.
        RetryStage::JustStarted
    } else if recipient.is_cc_or_bcc {
        RetryStage::SeveralAttempts
    } else {
        RetryStage::PastGreylisting
    }
}
