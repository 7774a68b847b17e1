//! Shares out what is left of each app's `per_day` among the mails of a claim, the most urgent first. It does no IO.

use std::collections::BTreeMap;

use super::decide::SHORT_WAIT;
use super::next_state::NotCalled;
use super::request::ProviderRequest;
use crate::db::daily::Allowance;
use crate::mail::daily::{NEVER, Place};
use crate::mail::time::Millis;
use crate::mail::wait::Wait;

/// What a claim may send of the apps that have a limit.
pub(super) struct DailyQuota {
    allowances: Vec<Allowance>,
    /// What its requests have taken so far, by app.
    taken: BTreeMap<usize, i64>,
}

impl DailyQuota {
    pub(super) const fn new(allowances: Vec<Allowance>) -> Self {
        Self {
            allowances,
            taken: BTreeMap::new(),
        }
    }

    /// Gives the mails of a request their places. If one is beyond its limit, it returns why each of them waits. A mail that may have
    /// gone out needs no place: it had one, and holding it back would make it `unknown`.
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
                // Another claim may hold a whole mailing, of which it is about to put most back.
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

    /// Takes the places of a request that is ready to go out.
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

/// Adds to what an app has taken, and returns what it had taken before.
fn add(taken: &mut BTreeMap<usize, i64>, app: usize, recipients: i64) -> i64 {
    let sum = taken.entry(app).or_default();
    core::mem::replace(sum, sum.saturating_add(recipients))
}
