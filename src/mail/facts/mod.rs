//! The data from which [`next_step`](super::next_step::next_step) decides whether to send a mail: the mail's database
//! row ([`Mail`]), and the [`Conditions`] around it, which are pauses, suppressed recipients and the deployed
//! configuration ([`SendSettings`]).
//!
//! Before the first attempt, the provider request is frozen. Once the provider may have accepted it, the request must
//! stay unchanged, because the provider deduplicates only identical requests.
//!
//! A *suppression* blocks mail to an address, as after a bounce, for one family or for all (`*`). Suppose that a mail
//! is addressed to Ada and Bob, and Bob is then suppressed. Normally it gets a new request without him. After a
//! timeout, a new request could reach Ada twice, so his suppression applies to the whole mail.

mod blocks;
mod row;
mod settings;

use super::providers::scopes_of;
use super::time::Millis;
pub use blocks::{Complaint, Pause, PauseState, Suppression, WITH_UNSUBSCRIBE};
pub use row::{Mail, Recipient};
pub use settings::SendSettings;

/// Everything besides a mail's own row that affects whether it is sent.
#[derive(Clone, Debug)]
pub struct Conditions<'a> {
    /// All pauses, including those that have run out.
    pub pauses: Vec<Pause>,
    /// The suppressions of the recipients.
    pub suppressions: Vec<Suppression>,
    /// The deployed configuration.
    pub settings: SendSettings<'a>,
    /// Whether the mail was received from the queue. For a bulk mail, this proves that its turn under the rate limit
    /// has come.
    pub is_dequeued: bool,
}

impl Conditions<'_> {
    /// The pause of this scope (a family, a provider, or `*` for all mail), even if it has run out.
    pub fn pause(&self, scope: &str) -> Option<&Pause> {
        self.pauses.iter().find(|pause| pause.scope == scope)
    }

    /// The pauses that apply to a call for this mail to this provider, even if they have run out.
    pub fn pauses_of(&self, mail: &Mail, provider: &str) -> impl Iterator<Item = &Pause> + use<'_> {
        let scopes = scopes_of(mail, provider);
        self.pauses.iter().filter(move |pause| scopes.contains(&pause.scope))
    }

    /// Returns the suppression that stops the whole mail. The cases are:
    ///
    /// - Its only recipient, or everybody in `to`, is suppressed. The suppression of the first is returned.
    /// - Its frozen request includes a suppressed recipient, and cannot be changed because it may have been accepted.
    /// - Otherwise nothing stops it, because any suppressed recipients can be left out.
    pub fn suppression_of(&self, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let mut to = mail.recipients.iter().filter(|recipient| recipient.is_to);
        // `recipients` is filled only if there are several. `recipient_hash` is always the first address in `to`.
        let has_one_recipient = mail.recipients.is_empty();
        if has_one_recipient || to.all(|recipient| self.suppression_of_one(&recipient.hash, mail, now).is_some()) {
            self.suppression_of_one(&mail.recipient_hash, mail, now)
        } else if mail.may_have_been_accepted() {
            self.suppression_in_request(mail, now)
        } else {
            None
        }
    }

    /// Returns the positions of the suppressed recipients, for a mail that has several.
    pub fn suppressed_positions(&self, mail: &Mail, now: Millis) -> Vec<usize> {
        mail.recipients
            .iter()
            .enumerate()
            .filter(|(_, recipient)| self.suppression_of_one(&recipient.hash, mail, now).is_some())
            .map(|(position, _)| position)
            .collect()
    }

    /// Returns a suppression of any recipient that the frozen request includes, for a mail that has several.
    pub(crate) fn suppression_in_request(&self, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let mut included_recipients = mail
            .recipients
            .iter()
            .enumerate()
            .filter(|(position, _)| !mail.left_out.contains(position));
        included_recipients.find_map(|(_, recipient)| self.suppression_of_one(&recipient.hash, mail, now))
    }

    /// Returns the suppression that blocks this mail for one recipient, preferring one that covers all families.
    pub fn suppression_of_one(&self, hash: &str, mail: &Mail, now: Millis) -> Option<&Suppression> {
        // Some suppressions let through mail that the person has asked for, such as a password reset.
        let is_requested = || self.settings.family_has(mail, |family| family.requested);
        let has_link = |name: &str| self.settings.has_unsubscribe_link(name);
        let stopping = self.suppressions.iter().filter(|suppression| {
            suppression.recipient_hash == hash
                && suppression.stops(&mail.family, is_requested(), &has_link, &self.suppressions, now)
        });
        stopping.max_by_key(|suppression| suppression.family == "*")
    }
}
