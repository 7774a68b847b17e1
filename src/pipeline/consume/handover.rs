//! The last step of a dialogue with a mail server. Its attempt is opened as ruled out, and counts only from the transaction before
//! that step, so a crash leaves no mail in doubt that the server cannot have. Calls that wait together share the transaction.

use core::cell::{Cell, RefCell};
use core::time::Duration;

use futures_util::lock::Mutex;

use super::request::ClaimedMail;
use super::run::Claim;
use crate::config::Timing;
use crate::db::consume::change::Change;
use crate::db::consume::open::hand_over;
use crate::mail::codes::LogCode;
use crate::ports::handover::{Handover, LeaveOut};
use crate::ports::{Clock as _, Log as _, World};

/// After so many refusals a mail goes without those in `cc` and `bcc` whom the server does not accept: about a minute.
const REFUSALS_FOR_COPIES: u32 = 3;
/// The same for those in `to`: about eight minutes, which outlasts most greylisting.
const REFUSALS_FOR_ANYBODY: u32 = 6;
/// With less than the timeout divided by this left for the last reply, the mail would more likely be unknown than sent.
const LAST_REPLY_SHARE: u32 = 5;

/// What the dialogues of one round share.
#[derive(Default)]
pub(super) struct Handovers {
    /// The attempts that wait for the next transaction.
    waiting: RefCell<Vec<String>>,
    /// The results since the last one.
    pub(super) finished: RefCell<Vec<Change>>,
    /// The attempts that count. It is locked during a transaction.
    begun: Mutex<Vec<String>>,
}

/// The consumer's side of one dialogue.
pub(super) struct Dialogue<'a, W> {
    pub(super) world: &'a W,
    pub(super) timing: &'a Timing,
    pub(super) claim: &'a Claim,
    pub(super) shared: &'a Handovers,
    pub(super) claimed: &'a ClaimedMail,
    /// Whether we have ended it before its last step, so that its answer says nothing.
    pub(super) is_called_off: Cell<bool>,
}

impl<W: World> Handover for Dialogue<'_, W> {
    fn may_leave_out(&self) -> LeaveOut {
        let refusals = self.claimed.mail.refusals.iter().map(|refusals| refusals.count);
        match refusals.max().unwrap_or(0) {
            _ if self.claimed.is_last_try() => LeaveOut::Anybody,
            REFUSALS_FOR_ANYBODY.. => LeaveOut::Anybody,
            REFUSALS_FOR_COPIES.. => LeaveOut::Copies,
            _ => LeaveOut::Nobody,
        }
    }

    async fn begin(&self) -> Option<Duration> {
        let (
            Self {
                world,
                timing,
                claim,
                shared,
                ..
            },
            attempt,
        ) = (self, &self.claimed.attempt);
        shared.waiting.borrow_mut().push(attempt.clone());
        let mut begun = shared.begun.lock().await;
        if shared.waiting.borrow().contains(attempt) {
            let (attempts, finished) = (shared.waiting.take(), shared.finished.take());
            match hand_over(
                world.database(),
                &claim.token,
                world.clock().now(),
                &attempts,
                &finished,
            )
            .await
            {
                Ok(attempts) => begun.extend(attempts),
                Err(error) => world.log().warn(LogCode::OpenFailed, error.code()),
            }
        }
        let left = claim.expires_at.minus(timing.skew).since(world.clock().now());
        let goes_on = begun.contains(attempt) && left >= timing.provider_timeout / LAST_REPLY_SHARE;
        self.is_called_off.set(!goes_on);
        goes_on.then(|| left.min(timing.last_reply_time()))
    }
}
