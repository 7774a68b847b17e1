//! Records the recipients whom a provider has refused one by one, as a mail server does.

use super::request::ClaimedMail;
use crate::db::consume::change::{Bounce, Change, Reply};
use crate::mail::attempt::Outcome;
use crate::mail::proof::keys::{Secret, recipient_hash};
use crate::mail::status::Status;
use crate::provider::response::RefusedRecipient;

/// Adds them to the change of their mail: those who do not exist are suppressed, and a mail that was or may have been accepted went
/// without them all, which the app hears as a bounce for each.
pub(super) fn with_refused(
    mut change: Change,
    claimed: &ClaimedMail,
    refused: &[RefusedRecipient],
    secret: &Secret,
) -> Change {
    // The next try names them again. Suppressed, one in `to` could keep the mail from the others.
    if refused.is_empty() || change.status == Status::Retry {
        return change;
    }
    change.bounces = Vec::from_iter(refused.iter().map(|one| Bounce {
        hash: recipient_hash(secret, &one.address),
        is_unknown: one.is_unknown,
        reply: Reply::of(&one.reply),
    }));
    if matches!(change.outcome, Some(Outcome::Accepted | Outcome::Ambiguous)) {
        let is_refused = |hash: &str| change.bounces.iter().any(|bounce| bounce.hash == hash);
        let recipients = claimed.mail.recipients.iter().enumerate();
        let left_out = recipients.filter(|(at, one)| claimed.left_out.contains(at) || is_refused(&one.hash));
        change.leaves_out = left_out.map(|(at, _)| at).collect();
    }
    change
}
