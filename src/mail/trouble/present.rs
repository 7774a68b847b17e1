//! Says for `causes` and the overview what is true now, where an alarm begins later or ends later. No rule asks this.

use super::{Facts, Finding, Level, Rules, SAMPLE_MAILS, Trouble, Unsent};

impl Facts {
    /// Whether this is a stall that has ended, and only keeps its alarm standing. A refused row still needs a person.
    pub fn is_over(&self, finding: &Finding, rules: &Rules<'_>) -> bool {
        let is_left = |mail: &Unsent| mail.is_a_row() && !mail.is_made_good(rules) && finding.subject.has(mail, rules);
        let stalls = self.stalls.iter().filter(|stall| stall.subject == finding.subject);
        let ended_at = stalls.filter_map(|stall| stall.ended_at).max();
        let fails_anew = |mail: &Unsent| mail.failing_since > ended_at && finding.subject.has(mail, rules);
        finding.level == Level::Remainder
            && finding.trouble != Trouble::RefusedBeforePause
            && !self.mails.iter().any(is_left)
            && !self.failures(rules).into_iter().any(|(mail, _)| fails_anew(mail))
    }

    /// The mails that have failed since their provider last accepted one, each with its code. Their addresses are not
    /// to blame, and nobody has dismissed an alarm since.
    pub fn failures(&self, rules: &Rules<'_>) -> Vec<(&Unsent, &str)> {
        let dismissed_at = self.dismissals.iter().map(|(.., at)| *at).fold(0, i64::max);
        let failures = self.mails.iter().filter(|mail| {
            let worked_at = self
                .accepted_at(&rules.provider_of(&mail.family), rules)
                .max(dismissed_at);
            mail.is_recorded() && !mail.blames_address() && mail.failing_since.or(mail.ended_at) > Some(worked_at)
        });
        Vec::from_iter(failures.map(|mail| (mail, mail.reason())))
    }

    /// Whether the refusals with this code were of rows of the app's outbox, all of which have been recorded since.
    pub fn has_repaired(&self, app: &str, code: &str, refusals: i64) -> bool {
        let rows = Vec::from_iter(
            self.mails
                .iter()
                .filter(|mail| mail.is_a_row() && mail.app == app && mail.cause == code),
        );
        // Any number of rows may stand behind a full sample.
        rows.iter().all(|row| row.is_repeated == Some(true))
            && rows.iter().map(|row| row.times).sum::<i64>() >= refusals.min(SAMPLE_MAILS)
    }
}
