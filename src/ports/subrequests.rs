//! Counts the *subrequests* of an invocation: its requests to the database, the queue, a provider or an app.
//!
//! The platform limits their number. An invocation has one counter, from which each step takes what it uses, and a step that can
//! be left to a later invocation begins only if the counter has what it needs. The constants say what that is. Repetitions by the
//! database's client are not seen here, so the larger steps keep some for them. The file store has a far wider limit of its own.

/// One transaction, call or post.
pub(crate) const REQUEST: usize = 1;
/// A transaction and its repetition.
pub(crate) const REPEATED: usize = 2;
/// An intake, its two publications, and the start of the webhook.
pub(crate) const INTAKE: usize = 12;
/// What a consumer keeps beside its calls: three round trips, their repetitions, and unreadable input.
pub(crate) const CONSUMER: usize = 8;
/// Claim, open, call, settle.
pub(crate) const POISON_MESSAGE: usize = 4;
/// The post of alarms, and the record of its result.
pub(crate) const ALARMS: usize = 2;
/// A page of the relay with up to a hundred mails: reserve, send, mark.
pub(crate) const PAGE: usize = 3;
/// An adoption of letters: read, record, send, mark.
pub(crate) const ADOPTION: usize = 4;
/// The read and the write that reconcile a day.
pub(crate) const RECONCILIATION: usize = 2;
/// The end of a tick: the queue's backlog, the tick's record, alarms, and a reconciliation or else the operator log.
pub(crate) const TICK_END: usize = REQUEST + REPEATED + ALARMS + RECONCILIATION;
/// The health checks of a tick: two transactions, and three calls for each of two providers.
pub(crate) const HEALTH_CHECKS: usize = 8;
/// A sweep of the file store: read the position, ask which objects no row names.
pub(crate) const FILE_SWEEP: usize = 2;
/// A look-up beside its calls: which mails are due, begin, finish, and one repetition.
pub(crate) const LOOK_UP: usize = 4;
/// An event of a provider: match, record, park.
pub(crate) const EVENT: usize = 3;
/// The end of a run of the webhook: a settle, the start of the next run, and a settle of the posts that were open.
pub(crate) const WEBHOOK_END: usize = REPEATED + REQUEST + REPEATED;

/// The counter of one invocation.
#[derive(Debug)]
pub(crate) struct Subrequests {
    pub(crate) left: usize,
}

impl Subrequests {
    pub(crate) const fn has(&self, needed: usize) -> bool {
        self.left >= needed
    }

    /// How many there are beyond those `kept` for something else.
    pub(crate) const fn beyond(&self, kept: usize) -> usize {
        self.left.saturating_sub(kept)
    }

    pub(crate) const fn take(&mut self, used: usize) {
        self.left = self.beyond(used);
    }

    /// Takes them if all are there, and returns whether they were.
    pub(crate) const fn try_take(&mut self, needed: usize) -> bool {
        let has = self.has(needed);
        if has {
            self.take(needed);
        }
        has
    }

    /// Gives back what was taken in advance.
    pub(crate) const fn give_back(&mut self, unused: usize) {
        self.left = self.left.saturating_add(unused);
    }
}
