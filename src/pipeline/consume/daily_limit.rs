//! Enforces each app's daily limit (`per_day`) on the mails that a queue consumer has claimed (leased), the most urgent
//! first. It does no IO.
//!
//! The limit counts recipients. A mail's *place* is how much of the day's quota its app had used before it. With a
//! limit of 100, a mail at place 99 goes out however many recipients it has, and the next one waits. A mail that
//! already has a place keeps it, so a retry is not counted twice.

use std::collections::BTreeMap;

use super::decide::SHORT_WAIT;
use super::next_state::NotCalled;
use super::request::ProviderRequest;
use crate::db::daily::Allowance;
use crate::mail::daily::{NEVER, QuotaPosition};
use crate::mail::time::Millis;
use crate::mail::wait::Wait;

/// The daily quota that is available to the mails of one claim.
pub(super) struct DailyQuota {
    /// The app's limit and usage, for each claimed mail that is subject to a limit.
    allowances: Vec<Allowance>,
    /// The number of recipients that this claim has added so far, by app.
    added_by_app: BTreeMap<usize, i64>,
}

impl DailyQuota {
    pub(super) const fn new(allowances: Vec<Allowance>) -> Self {
        Self {
            allowances,
            added_by_app: BTreeMap::new(),
        }
    }

    /// Assigns places to a request's mails. Returns `None` if all may go out, and otherwise the reason why each has to
    /// wait.
    ///
    /// A request that the provider may have accepted is exempt. It was counted before, and is safe to retry only for a
    /// limited time, after which its mails' outcome would stay unknown.
    pub(super) fn reserve_or_defer(&self, request: &mut ProviderRequest, now: Millis) -> Option<Vec<NotCalled>> {
        if self.allowances.is_empty() || request.is_in_doubt() {
            return None;
        }
        // Count on a copy. `take` updates the real counts, once the request is certain to go out.
        let mut added_by_app = self.added_by_app.clone();
        let is_urgent = request.is_urgent();
        // A mail that is within the limit waits only if another mail of its batch is not.
        let mut reasons = vec![NotCalled::BatchStopped; request.mails.len()];
        for (claimed, reason) in request.mails.iter_mut().zip(&mut reasons) {
            let Some(allowance) = self.allowance_of(&claimed.mail.id) else {
                continue;
            };
            // A deliberate second copy of a mail is exempt, since its first copy was counted.
            if claimed.mail.first_copy_provider.is_some() {
                continue;
            }
            let used_before = allowance.place.unwrap_or_else(|| {
                let added = fetch_and_add(&mut added_by_app, allowance.app, claimed.recipients());
                allowance.used.saturating_add(added)
            });
            claimed.quota_position = Some(QuotaPosition {
                app: allowance.app,
                day: allowance.day,
                used_before,
            });
            if used_before >= allowance.ceiling {
                // Other consumers' mails count as `used` before they are sent and `counted`. With a limit of 100, 98
                // counted and 101 used, some quota may yet come free, so an urgent mail checks again shortly.
                *reason = if is_urgent && allowance.counted < allowance.ceiling.min(allowance.used) {
                    NotCalled::Waits(Wait::RateLimited, now.plus(SHORT_WAIT))
                } else {
                    // The mail gets no due time. The scheduled job wakes it when quota is available.
                    NotCalled::Waits(Wait::AppLimit, NEVER)
                };
            }
        }
        reasons
            .iter()
            .any(|reason| *reason != NotCalled::BatchStopped)
            .then_some(reasons)
    }

    /// Charges the quota for a request that is ready to go out.
    pub(super) fn take(&mut self, request: &ProviderRequest) {
        for claimed in &request.mails {
            let is_new = self
                .allowance_of(&claimed.mail.id)
                .is_some_and(|allowance| allowance.place.is_none());
            if is_new && let Some(place) = claimed.quota_position {
                fetch_and_add(&mut self.added_by_app, place.app, claimed.recipients());
            }
        }
    }

    fn allowance_of(&self, id: &str) -> Option<&Allowance> {
        self.allowances.iter().find(|allowance| allowance.id == id)
    }
}

/// Adds to an app's count, and returns the previous count.
fn fetch_and_add(added_by_app: &mut BTreeMap<usize, i64>, app: usize, recipients: i64) -> i64 {
    let sum = added_by_app.entry(app).or_default();
    core::mem::replace(sum, sum.saturating_add(recipients))
}
