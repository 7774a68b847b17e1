//! The limits of a hosting plan that stop the database: when each ends, and what people can do before that.

use core::time::Duration;

use super::time::{DAY_MS, Millis};

/// The length of the longest month.
const MONTH_DAYS_MAX: u32 = 31;

/// What the database's host counts, and has found used up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlanLimit {
    /// A day's requests, rows or duration of all Durable Objects on Cloudflare's free plan.
    CloudflareDay,
    /// What the account's owner allows its Durable Objects to cost in a billing period.
    CloudflareSpending,
    /// A calendar month's rows at Turso. Its limit on storage gives the same error.
    TursoMonth,
}

impl PlanLimit {
    /// When the host starts to count from zero. A billing period's end is not known, so this is its latest day.
    pub fn resets_at(self, now: Millis) -> Millis {
        let day = Duration::from_millis(DAY_MS.unsigned_abs());
        let today = Millis::new(now.get().div_euclid(DAY_MS).saturating_mul(DAY_MS));
        match self {
            Self::CloudflareDay => today.plus(day),
            Self::CloudflareSpending => today.plus(day.saturating_mul(MONTH_DAYS_MAX)),
            Self::TursoMonth => (1..=MONTH_DAYS_MAX)
                .map(|days| today.plus(day.saturating_mul(days)))
                .find(|midnight| matches!(midnight.date(), (_, _, 1)))
                .unwrap_or(today),
        }
    }

    /// Says what is used up, until when, and what ends it sooner.
    pub fn explain(self, now: Millis) -> String {
        let (year, month, day) = self.resets_at(now).date();
        let date = format!("{year}-{month:02}-{day:02}");
        match self {
            Self::CloudflareDay => format!(
                "A daily limit of Cloudflare's free plan for Durable Objects is used up. No email is accepted or sent until 00:00 UTC on {date}, or until the account changes to Workers Paid."
            ),
            Self::CloudflareSpending => "The Cloudflare account has reached its spending limit for Durable Objects. No email is accepted or sent until the limit is raised under Billing > Spend Management, or the billing period ends.".to_owned(),
            Self::TursoMonth => format!(
                "Turso blocks the database because its plan is used up. No email is accepted or sent until the plan is upgraded, or its rows are counted anew on {date}. A limit on storage does not end then: turso plan show says which it is."
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_resets_with_the_next_day_or_month() {
        let at = |text: &str| Millis::parse_rfc3339(text).unwrap();
        for (now, day, month) in [
            ("2026-01-01T00:00:00Z", "2026-01-02", "2026-02-01"),
            ("2028-02-28T12:00:00Z", "2028-02-29", "2028-03-01"),
            ("2026-12-31T23:59:59.999Z", "2027-01-01", "2027-01-01"),
        ] {
            for (limit, date) in [(PlanLimit::CloudflareDay, day), (PlanLimit::TursoMonth, month)] {
                assert_eq!(limit.resets_at(at(now)), at(&format!("{date}T00:00:00Z")));
                assert!(limit.explain(at(now)).contains(date));
            }
        }
    }
}
