//! Records the recipients whom a provider has refused one by one, as a mail server does.

use super::request::ClaimedMail;
use crate::db::consume::change::Change;
use crate::mail::proof::keys::{Secret, recipient_hash};
use crate::mail::status::Status;
use crate::provider::answer::RefusedRecipient;

/// Adds them to the change of their mail: those who do not exist are suppressed, and a mail that was or may have been accepted went
/// without them all.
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
    let hash = |one: &RefusedRecipient| recipient_hash(secret, &one.address);
    change.suppresses = refused.iter().filter(|one| one.is_unknown).map(hash).collect();
    if matches!(change.status, Status::Sent | Status::Unknown) {
        let hashes = Vec::from_iter(refused.iter().map(hash));
        let recipients = claimed.mail.recipients.iter().enumerate();
        let left_out = recipients.filter(|(at, one)| claimed.left_out.contains(at) || hashes.contains(&one.hash));
        change.leaves_out = left_out.map(|(at, _)| at).collect();
    }
    change
}
