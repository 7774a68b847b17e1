//! Gathers the facts (a `Case`) from which `decide` works out what a provider's response means for one mail.
//!
//! The response alone is not enough. A refusal may be the fault of this mail, of one of its recipients, or of our whole
//! account, and there may or may not be another provider to try.

use std::collections::BTreeSet;

use super::breaker::Breaker;
use super::decide::{Case, History, Recipients, Role, Sender};
use super::request::ClaimedMail;
use crate::config::Config;
use crate::mail::blame::Blame;
use crate::mail::message::address;
use crate::mail::route::providers_of;
use crate::mail::sorting::Gather;
use crate::provider::Provider;
use crate::provider::summary::MailSummary;

/// `sent` has the senders and recipients as the provider saw them. They can differ from the mail's own, as when the
/// setting `REDIRECT_TO` adds an address. `breaker` is the circuit breaker, which pauses sending after failures.
pub(super) fn gather_case(
    claimed: &ClaimedMail,
    history: History,
    provider: &dyn Provider,
    sent: &[MailSummary],
    by_words: Option<Blame>,
    breaker: &Breaker<'_>,
    config: &Config,
) -> Case {
    let (mail, name, providers) = (&claimed.mail, provider.name(), &config.providers);
    let addresses = sent.iter().flat_map(|summary| &summary.recipients);
    // `gather` works like `collect`.
    let addresses: BTreeSet<String> = addresses.map(|address| address.to_ascii_lowercase()).gather();
    let refused_at = mail.refusals_by(name).and_then(|refusals| refusals.last_at);
    // The candidates for a family are its primary provider, and then the fallback.
    let rank = providers
        .candidates_for(&mail.family)
        .position(|candidate| candidate == name);
    Case {
        history,
        role: match rank {
            // The settings have changed since the request for this provider was stored.
            None => Role::Former,
            Some(_) if providers.fallback.is_none() => Role::Only,
            Some(0) => Role::Primary,
            Some(_) => Role::Fallback,
        },
        sender: classify_sender(claimed, provider, sent, config),
        recipients: if addresses.len() < 2 {
            Recipients::One
        } else if claimed.cc_and_bcc_positions().all(|at| claimed.left_out.contains(&at)) {
            // The mail has no `cc` or `bcc`, or they were all left out of the request. So all addresses are in `to`.
            Recipients::Several
        } else {
            Recipients::WithCcOrBcc
        },
        is_last_attempt: claimed.is_last_attempt(),
        has_bad_address: by_words.is_some_and(Blame::is_address),
        was_refused: refused_at.is_some(),
        // If the provider has accepted other mail since it refused this one, this mail is probably at fault.
        others_accepted_since: breaker.has_accepted_others_since(mail, name),
        may_fall_back: providers_of(mail, providers).len() > 1 && !providers.is_fallback_of(&mail.family, name),
        // How long until the mail's other provider is available, if it has one: zero unless that one is paused.
        other_provider_in: breaker.route(mail, history.now).other_provider_in(name),
        // Some kinds of mail prefer a duplicate to a loss, and may be sent once more after an unclear result.
        may_go_twice: config.send_settings().may_go_twice(mail) && !history.is_a_batch,
    }
}

/// Compares the sender of the request that was `sent` with the configured ones. If the provider refuses a sender as
/// unverified, this shows whether that affects all mail (`Usual`), one family's, or only some mails.
fn classify_sender(claimed: &ClaimedMail, provider: &dyn Provider, sent: &[MailSummary], config: &Config) -> Sender {
    // The part of a sender that this provider verifies: the whole address, or only its domain.
    let identity = |mailbox: &str| {
        let email = address::parse(mailbox).ok()?.lowercase();
        let domain = email.rsplit('@').next()?.to_owned();
        Some(if provider.authorises_each_sender() {
            email
        } else {
            domain
        })
    };
    let are_among = |configured: &[&str]| {
        let mut senders = sent.iter().filter_map(|mail| mail.from.as_deref());
        senders.all(|sender| configured.iter().any(|known| identity(sender) == identity(known)))
    };
    let usual = config.sender.from.as_str();
    if are_among(&[usual]) {
        Sender::Usual
    } else if are_among(&[usual, claimed.family.and_then(|family| family.from).unwrap_or(usual)]) {
        Sender::OfFamily
    } else if !claimed.own_sender {
        // The app named no sender, so this one came from settings that have changed since.
        Sender::Former
    } else if provider.authorises_each_sender() {
        Sender::CustomAddress
    } else {
        Sender::CustomDomain
    }
}
