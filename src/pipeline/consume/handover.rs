//! The last step of a dialogue with a mail server. Its attempt is opened as ruled out, and counts only from the transaction before
//! that step, so a crash leaves no mail in doubt that the server cannot have. Calls that wait together share the transaction.

use core::cell::{Cell, RefCell};
use core::time::Duration;
use std::rc::Rc;

use futures_util::lock::Mutex;

use super::request::ClaimedMail;
use super::run::Claim;
use crate::config::Timing;
use crate::db::consume::change::Change;
use crate::db::consume::open::hand_over;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::ports::handover::{Handover, Waited};
use crate::ports::{Clock as _, Log as _, World};

/// With less than the timeout divided by this left for the last reply, the mail would more likely be unknown than sent.
const LAST_REPLY_SHARE: u32 = 5;

/// What the dialogues of one round share.
#[derive(Default)]
pub(super) struct Handovers {
    /// The attempts that wait for the next transaction.
    waiting: RefCell<Vec<String>>,
    /// The results since the last one.
    pub(super) finished: RefCell<Vec<Change>>,
    /// The attempts that it lets count, once it has run. The first call that waits for it holds the lock, and runs it.
    next: RefCell<Rc<Mutex<Option<Vec<String>>>>>,
    /// Locked while a transaction runs.
    running: Mutex<()>,
}

/// The consumer's side of one dialogue.
pub(super) struct Dialogue<'a, W> {
    pub(super) world: &'a W,
    pub(super) timing: &'a Timing,
    pub(super) claim: &'a Claim,
    pub(super) shared: &'a Handovers,
    pub(super) claimed: &'a ClaimedMail,
    /// Whether we have ended it before its last step, so that its response says nothing.
    pub(super) is_called_off: Cell<bool>,
}

impl<W: World> Handover for Dialogue<'_, W> {
    fn waited(&self) -> Waited {
        let mail = &self.claimed.mail;
        let (now, deferrals) = (
            self.world.clock().now(),
            mail.refusals.iter().find_map(|those| those.deferrals),
        );
        let (tries, time) = deferrals.map_or_else(Default::default, |(tries, since)| {
            (tries, now.since(Millis::new(since)))
        });
        let left = mail
            .not_after
            .map(|end| Millis::new(end).since(now).saturating_sub(self.timing.tick));
        Waited::of(tries, time, left, self.claimed.is_last_try(), self.timing.backoff_base)
    }

    async fn begin(&self) -> Option<Duration> {
        let (shared, clock, attempt) = (self.shared, self.world.clock(), &self.claimed.attempt);
        shared.waiting.borrow_mut().push(attempt.clone());
        let next = Rc::clone(&shared.next.borrow());
        let mut begun = next.lock().await;
        if begun.is_none() {
            let _running = shared.running.lock().await;
            let (attempts, finished, _) = (shared.waiting.take(), shared.finished.take(), shared.next.take());
            let result = hand_over(
                self.world.database(),
                &self.claim.token,
                clock.now(),
                &attempts,
                &finished,
            )
            .await;
            let result = result.inspect_err(|error| self.world.log().warn(LogCode::OpenFailed, error.code()));
            *begun = Some(result.unwrap_or_default());
        }
        let left = self.claim.expires_at.minus(self.timing.skew).since(clock.now());
        let counts = begun.as_ref().is_some_and(|begun| begun.contains(attempt));
        let goes_on = counts && left >= self.timing.provider_timeout / LAST_REPLY_SHARE;
        self.is_called_off.set(!goes_on);
        goes_on.then(|| left.min(self.timing.last_reply_time()))
    }
}
