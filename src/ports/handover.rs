//! What a mailer asks the consumer during a dialogue, in which a mail is taken at one known step and at no earlier one.

use core::time::Duration;

/// Whom a mail may go without, among the recipients that a server has not accepted and may accept later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LeaveOut {
    /// Nobody: the mail is tried again for all.
    Nobody,
    /// Those in `cc` and `bcc`.
    Copies,
    /// Also those in `to`, if another one in `to` is accepted.
    Anybody,
}

/// The consumer's side of one dialogue.
pub trait Handover {
    /// Whom the mail may go without.
    fn may_leave_out(&self) -> LeaveOut;

    /// Stores that the mail may be taken from now on, and returns how long to wait for the reply that says so. After `None` the
    /// dialogue must end without that step. It is bounded in time, and must not be dropped before it returns.
    async fn begin(&self) -> Option<Duration>;
}
