//! Enforces each app's daily limit (`per_day`) on the mails that a consumer has claimed, the most urgent first. It does
//! no IO.
//!
//! The limit counts recipients. A mail's *place* is how much of the day's quota its app had used before it, and the
//! mail may go out if that is below the limit. A mail that already has a place keeps it, so a retry is not counted
//! twice.

use std::collections::BTreeMap;

use super::decide::SHORT_WAIT;
use super::next_state::NotCalled;
use super::request::ProviderRequest;
use crate::db::daily::Allowance;
use crate::mail::daily::{NEVER, Place};
use crate::mail::time::Millis;
use crate::mail::wait::Wait;

/// The daily quota that is available to the mails of one claim.
pub(super) struct DailyQuota {
    /// The app's limit and usage, for each claimed mail that is subject to a limit.
    allowances: Vec<Allowance>,
    /// The number of recipients that this claim has added so far, by app.
    taken: BTreeMap<usize, i64>,
}

impl DailyQuota {
    pub(super) const fn new(allowances: Vec<Allowance>) -> Self {
        Self {
            allowances,
            taken: BTreeMap::new(),
        }
    }

    /// Assigns places to a request's mails. Returns `None` if all may go out, and otherwise the reason why each has to
    /// wait.
    ///
    /// A request that the provider may have accepted is exempt: it was counted before, and delaying its retry would
    /// make its mails `unknown`.
    pub(super) fn place(&self, request: &mut ProviderRequest, now: Millis) -> Option<Vec<NotCalled>> {
        if self.allowances.is_empty() || request.is_in_doubt() {
            return None;
        }
        let (mut taken, mut reasons, is_urgent) = (self.taken.clone(), Vec::new(), request.is_urgent());
        for claimed in &mut request.mails {
            let own = self
                .of(&claimed.mail.id)
                .filter(|_| claimed.mail.first_copy_provider.is_none());
            let over = own.filter(|own| {
                let next = || own.used.saturating_add(add(&mut taken, own.app, claimed.recipients()));
                let used_before = own.place.unwrap_or_else(next);
                claimed.place = Some(Place {
                    app: own.app,
                    day: own.day,
                    used_before,
                });
                used_before >= own.ceiling
            });
            reasons.push(match over {
                // The limit is reached only because `used` includes mails that other consumers hold, and may be about
                // to release. An urgent mail therefore checks again shortly.
                Some(own) if is_urgent && own.counted < own.ceiling.min(own.used) => {
                    NotCalled::Waits(Wait::RateLimited, now.plus(SHORT_WAIT))
                }
                Some(_) => NotCalled::Waits(Wait::AppLimit, NEVER),
                None => NotCalled::BatchStopped,
            });
        }
        reasons
            .iter()
            .any(|reason| *reason != NotCalled::BatchStopped)
            .then_some(reasons)
    }

    /// Charges the quota for a request that is ready to go out.
    pub(super) fn take(&mut self, request: &ProviderRequest) {
        for claimed in &request.mails {
            let is_new = self.of(&claimed.mail.id).is_some_and(|own| own.place.is_none());
            if let Some(place) = claimed.place.filter(|_| is_new) {
                add(&mut self.taken, place.app, claimed.recipients());
            }
        }
    }

    fn of(&self, id: &str) -> Option<&Allowance> {
        self.allowances.iter().find(|one| one.id == id)
    }
}

/// Adds to an app's count, and returns the previous count.
fn add(taken: &mut BTreeMap<usize, i64>, app: usize, recipients: i64) -> i64 {
    let sum = taken.entry(app).or_default();
    core::mem::replace(sum, sum.saturating_add(recipients))
}
