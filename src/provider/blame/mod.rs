//! Decides the [`Blame`] for a provider's response, for a bounce, and for Sealpost's own refusal of a mail. The caller
//! stores it.

mod bounce;
mod listed;
mod objection;
mod own_refusal;
mod reply;
#[cfg(test)]
mod tests;

pub use bounce::of_bounce;
pub use listed::{ListedReply, Verdict, of_listed};
pub use own_refusal::of_own_refusal;
pub(super) use reply::{GREYLISTING, NO_SUCH_USER, Said, US_OR_THE_SERVER};

use super::response::ProviderResponse;
use crate::mail::blame::Blame;
use crate::mail::codes::provider::ProviderCode as Code;

/// The blame that a provider's error text suggests.
pub(super) fn of_text(text: &str) -> Blame {
    Said::of(text).blame()
}

/// The blame for the response to one mail. `by_words` is what its text suggests, if it has one.
///
/// An outage, a limit or a pause for the account says nothing about the mail that has met it, and gives `None`. The mail
/// then keeps its blame, so that a mistyped address remains one.
pub fn of_response(response: &ProviderResponse, by_words: Option<Blame>, has_several_to: bool) -> Option<Blame> {
    use ProviderResponse::{Accepted, Ambiguous, Declined, Malformed, Misconfigured, Refused, Unexplained};
    let code = match *response {
        // The text is about the recipients who were left out.
        Accepted { .. } => return by_words,
        Ambiguous {
            code: Code::UnclearDelivery,
            ..
        } => return Some(Blame::Address),
        Unexplained { .. } => return Some(by_words.unwrap_or(Blame::Unclear)),
        Refused { code } | Malformed { code } | Declined { code } => code,
        Ambiguous { .. }
        | Misconfigured { .. }
        | ProviderResponse::Throttled { .. }
        | ProviderResponse::Unavailable { .. }
        | ProviderResponse::InProgress { .. }
        | ProviderResponse::PayloadConflict => return None,
    };
    // Providers also use their general codes for an address that they do not take.
    let general_codes = [
        Code::RefusedByServer,
        Code::ValidationError,
        Code::InvalidParameter,
        Code::BadRequest,
        Code::Unprocessable,
        Code::RequestRefused,
    ];
    Some(if general_codes.contains(&code) {
        by_words.unwrap_or(Blame::Unclear)
    } else if code == Code::RecipientUnknown {
        Blame::NoSuchAddress
    } else if code == Code::DeferredByServer {
        by_words
            .filter(|blame| *blame != Blame::Unclear)
            .unwrap_or(Blame::Address)
    } else if code == Code::SuppressedByProvider {
        // The provider does not say whom it suppresses, and the others in `to` have lost their mail too.
        if has_several_to { Blame::Unclear } else { Blame::Address }
    } else if code == Code::RequestTooLarge {
        Blame::TooLarge
    } else {
        Blame::SetUp
    })
}

/// The blame for a mail whose recipients were refused one by one.
pub(super) fn of_all(blames: impl Iterator<Item = Blame>) -> Option<Blame> {
    blames.reduce(|one, other| match (one.is_address(), other.is_address()) {
        (true, true) if one != other => Blame::Address,
        (true, _) => other,
        (false, _) => one,
    })
}
