//! What a mailer asks the consumer during a dialogue, in which a mail is taken at one known step and at no earlier one.

use core::time::Duration;

/// How long a mail has waited for recipients whom a server does not accept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Waited {
    /// Not yet for a few tries.
    Briefly,
    /// For a few tries.
    Tries,
    /// For longer than most greylisting lasts.
    Minutes,
    /// Until its last try.
    ToTheEnd,
}

/// The consumer's side of one dialogue.
pub trait Handover {
    /// How long the mail has waited for all its recipients.
    fn waited(&self) -> Waited;

    /// Stores that the mail may be taken from now on, and returns how long to wait for the reply that says so. After `None` the
    /// dialogue must end without that step. It is bounded in time, and must not be dropped before it returns.
    async fn begin(&self) -> Option<Duration>;
}
