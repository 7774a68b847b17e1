//! Records the individual recipients that a provider has refused. An SMTP server, for example, can refuse one address
//! and accept the mail for the others.

use super::request::ClaimedMail;
use crate::db::consume::change::{Bounce, Change, Reply};
use crate::mail::attempt::Outcome;
use crate::mail::proof::keys::{Secret, recipient_hash};
use crate::mail::status::Status;
use crate::provider::response::RefusedRecipient;

/// Adds the refused recipients to a mail's state change.
///
/// Each becomes a `Bounce`. When the change is stored (`db::consume`), addresses that do not exist (`is_unknown`) are
/// suppressed. If the mail was or may have been accepted, all refused recipients are marked as left out, and the app
/// receives a bounce event for each.
///
/// If an SMTP server refuses one recipient, the app gets that event even while the mail waits for a second copy.
pub(super) fn with_refused(
    mut change: Change,
    claimed: &ClaimedMail,
    refused: &[RefusedRecipient],
    secret: &Secret,
) -> Change {
    change.leaves_out = !claimed.left_out.is_empty();
    // A retry addresses all recipients again. Suppressing a `to` address now could block the mail for the others.
    if refused.is_empty() || change.status == Status::Retry {
        return change;
    }
    change.bounces = Vec::from_iter(refused.iter().map(|recipient| Bounce {
        hash: recipient_hash(secret, &recipient.address),
        is_unknown: recipient.is_unknown,
        fault: recipient.blame,
        reply: Reply::of(&recipient.reply),
    }));
    if matches!(change.outcome, Outcome::Accepted | Outcome::Ambiguous) {
        let is_refused = |hash: &str| change.bounces.iter().any(|bounce| bounce.hash == hash);
        let recipients = claimed.mail.recipients.iter().enumerate();
        let left_out =
            recipients.filter(|(at, recipient)| claimed.left_out.contains(at) || is_refused(&recipient.hash));
        change.unreached_recipients = left_out.map(|(at, _)| at).collect();
    }
    change
}
