//! Says which missing mails the team has heard of already. The rule about results is a lesser trouble than all others,
//! and posts only the rest.

use super::results::{Latest, Outcome, Told};
use super::{Facts, Finding, LATE_MS, Level, Rules, Stop, Subject, Trouble};
use crate::mail::blame::Blame;

/// The stops of all alarms, also of those that have ended, and the other rules' findings.
pub(super) struct Posts<'a> {
    pub(super) stops: &'a [Stop],
    pub(super) found: &'a [Finding],
    pub(super) facts: &'a Facts,
    pub(super) rules: &'a Rules<'a>,
}

impl Posts<'_> {
    fn is_covered(&self, mail: &Latest, stop: &Stop) -> bool {
        if stop.level == Level::Result {
            // One that lasts is judged anew.
            let judged_until = stop.until.map(|until| until.saturating_sub(LATE_MS));
            return Some(mail.at) <= judged_until && mail.is_of(&stop.subject, self.rules);
        }
        let is_its = match stop.subject {
            Subject::Sender(_) => mail.result == Outcome::Failed,
            _ => mail.is_of(&stop.subject, self.rules),
        };
        // No stop says anything of a mail that was accepted, or that a block has kept from being tried.
        is_its
            && !mail.is_accepted
            && mail.result != Outcome::Blocked
            && mail.ended_at.is_none_or(|at| stop.since <= at)
            && stop.until.is_none_or(|until| mail.at <= until)
    }

    fn is_reported(&self, mail: &Latest) -> bool {
        let code = match mail.result {
            _ if mail.fault.is_some_and(Blame::is_address) => return false,
            Outcome::Arrived | Outcome::Blocked | Outcome::OnProvidersList => return false,
            Outcome::Bounced => Trouble::MailsBounced,
            Outcome::PutOff => Trouble::MailsDeferred,
            Outcome::NoResult => Trouble::EventsMissing,
            Outcome::Dropped => Trouble::MailsDropped,
            Outcome::Failed => Trouble::MailsFailed,
            Outcome::Expired => Trouble::MailsExpired,
        };
        // A post about lost mails names their family. The others speak for all, so only of the mails before them.
        let told_at = self.facts.alarm(code).and_then(|alarm| alarm.told_at);
        let speaks_of_it = |finding: &Finding| match finding.level {
            Level::Apart => told_at.is_none_or(|at| mail.at <= at),
            _ => mail.is_of(&finding.subject, self.rules),
        };
        let mut found = self.found.iter();
        self.facts.is_dismissed(code, mail.at)
            || found.any(|finding| finding.trouble == code.as_str() && finding.is_news && speaks_of_it(finding))
    }
}

impl Told for Posts<'_> {
    fn watch_of(&self, subject: &Subject) -> Option<(Trouble, i64)> {
        self.facts.alarms.iter().find_map(|alarm| {
            let is_watch = |stop: &&Stop| stop.level == Level::Result && stop.until.is_none();
            let stop = alarm
                .stops
                .iter()
                .filter(is_watch)
                .find(|stop| stop.subject == *subject)?;
            let is_its = |own: &Trouble| *own == alarm.code.as_str() && own.entry().level == Level::Result;
            Some((Trouble::ALL.into_iter().find(is_its)?, stop.since))
        })
    }

    fn has_told_of(&self, mail: &Latest) -> bool {
        self.stops.iter().any(|stop| self.is_covered(mail, stop)) || self.is_reported(mail)
    }
}
