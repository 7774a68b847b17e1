//! Decides whether a mail that a pause holds comes back by itself, or sleeps until it is woken.
//!
//! A mail that comes back after the pause has run out tests the provider. That ends a brief fault within seconds, but
//! costs a call and a queue operation each time. So a mail does it only for about as long as an app would retry a
//! direct call. After that, newer mails and the relay make the tests.

use core::time::Duration;

use az::SaturatingAs;

use super::{Mail, Millis};

/// For this long a mail, or an outage, is new. A direct call's retries after 1, 2 and 4 seconds fit into it.
pub const NEW_FOR: Duration = Duration::from_secs(12);
/// A mail comes back after this many claims however old it is, since the queue may have brought it late.
const FIRST_CLAIMS: u32 = 2;
/// After a failed test, a mail makes its next when its age is a multiple of this. That is three calls in all, none of
/// them five seconds later than one of the direct call's four.
const TEST_INTERVAL: Duration = Duration::from_millis(4_500);
/// Most outages are brief, so an urgent mail that has met the start of one comes back once more at this age.
const BRIEF_OUTAGE: Duration = Duration::from_secs(30);
/// A server's limit often counts the mails of a minute. The next tick would come just too early for that.
const USUAL_LIMIT_PERIOD: Duration = Duration::from_secs(60);

/// What is known about a mail's wait for a pause.
#[derive(Clone, Copy, Debug, Default)]
pub struct Held {
    /// When the mail may test the pause.
    pub until: Millis,
    /// Whether the mail's family is urgent.
    pub is_urgent: bool,
    /// Whether another mail of this claim comes back for the same pauses.
    pub is_represented: bool,
    /// Whether this consumer has just tested the pause.
    pub was_tested: bool,
    /// When the fault began, if it is one that ends by itself.
    pub fault_began_at: Option<Millis>,
}

/// Whether an app that calls its provider directly would still be trying to send the mail at this time. A mail
/// that no pause has held counts as new, since the queue may have brought it late.
pub fn is_new(mail: &Mail, at: Millis) -> bool {
    at.since(Millis::new(mail.first_due_at)) < NEW_FOR || !mail.was_held
}

impl Held {
    /// When the mail comes back by itself, or `None` if it sleeps. These come back:
    ///
    /// - an urgent mail while it is new or in its first claims, and once more in a brief outage;
    /// - one ordinary mail of the claim, in its first claims;
    /// - one mail of the claim that has begun the pause, so that one error does not stop a backlog until the next tick.
    ///   If its test fails, it tries once more after a minute.
    pub fn comes_back_at(&self, mail: &Mail, now: Millis) -> Option<Millis> {
        let first_due_at = Millis::new(mail.first_due_at);
        let mut at = self.until;
        if self.was_tested {
            let intervals = now.since(first_due_at).as_millis() / TEST_INTERVAL.as_millis() + 1;
            at = at.max(first_due_at.plus(TEST_INTERVAL.saturating_mul(intervals.saturating_as())));
        }
        let speaks_for_itself = self.is_urgent || !self.is_represented;
        let is_in_first_claims = !mail.bulk && mail.claim_count <= FIRST_CLAIMS;
        if (speaks_for_itself && is_in_first_claims) || (self.is_urgent && at.since(first_due_at) < NEW_FOR) {
            return Some(at);
        }
        let began_at = self.fault_began_at?;
        if !self.is_represented && began_at == now {
            Some(at)
        } else if self.is_urgent && !mail.was_woken && now.since(first_due_at.min(began_at)) < BRIEF_OUTAGE {
            Some(at.max(first_due_at.plus(BRIEF_OUTAGE)))
        } else {
            (self.was_tested && !self.is_represented && now.since(began_at) < NEW_FOR)
                .then_some(at.max(began_at.plus(USUAL_LIMIT_PERIOD)))
        }
    }
}
