//! Decides about a mail with several recipients that the provider refused because one of them is on its own suppression
//! list. The refusal proves that nothing went out, and does not say who it is.

use std::collections::BTreeSet;

use super::next_state::{MailContext, SHORT_WAIT, retry};
use crate::config::Timing;
use crate::db::consume::change::{Change, GivesUp};
use crate::mail::codes::Cause;
use crate::mail::order::Gather;
use crate::mail::status::Status;
use crate::provider::Provider;
use crate::provider::code::ProviderCode;

/// Replaces the failure of such a mail, which would blame its first recipient. Any other change stays as it is.
///
/// The mail is first tried without `cc` and `bcc`. If several are still left, an operator has to find out who is
/// suppressed. The request is given up then too, so that a retry names everybody again.
pub(super) fn spare_other_recipients(
    change: Change,
    context: &MailContext<'_>,
    (provider, body): (&dyn Provider, &str),
    timing: &Timing,
) -> Change {
    let is_suppressed = change.status == Status::Failed && change.cause == ProviderCode::SuppressedByProvider.as_str();
    if !is_suppressed || context.ambiguous_attempts > 0 {
        return change;
    }
    // The body counts, because `REDIRECT_TO` can add an address to it.
    let named = provider.summarize(body).into_iter().flat_map(|mail| mail.recipients);
    let named: BTreeSet<String> = named.map(|address| address.to_ascii_lowercase()).gather();
    if named.len() < 2 {
        return change;
    }
    let given_up = |cause: Cause| Change {
        cause: cause.as_str(),
        error: Some(cause.as_str()),
        gives_up: Some(GivesUp::Outdated),
        ..change
    };
    let recipients = context.claimed.mail.recipients.iter().enumerate();
    let copies: Vec<usize> = recipients.filter(|(_, one)| !one.is_to).map(|(at, _)| at).collect();
    if copies.iter().all(|at| context.claimed.left_out.contains(at)) {
        return Change {
            status: Status::DeadLetter,
            dead_class: Some("recipient"),
            ..given_up(Cause::SuppressedRecipientUnclear)
        };
    }
    let without_copies = Change {
        leaves_out: copies,
        counts_as_try: false,
        ..given_up(Cause::CopiesLeftOut)
    };
    retry(without_copies, context, SHORT_WAIT, timing)
}
