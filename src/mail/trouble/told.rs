//! Says which missing mails the team has heard of already. The rule about results is a lesser trouble than all others,
//! and posts only the rest.

use super::results::{Latest, Outcome, Told, Watch};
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
        let is_for_its_sender = matches!(stop.subject, Subject::Sender(_)) && mail.result == Outcome::Failed;
        // No stop says anything of a mail that was accepted, or that a block has kept from being tried.
        (is_for_its_sender || mail.is_of(&stop.subject, self.rules))
            && !mail.is_accepted
            && mail.result != Outcome::Blocked
            && mail.ended_at.is_none_or(|at| stop.since <= at)
            && stop.until.is_none_or(|until| mail.at <= until)
    }

    /// The other rules' findings for this mail and what has become of it. None is about an address or a block.
    fn findings_about(&self, mail: &Latest) -> impl Iterator<Item = &Finding> {
        let blames_set_up = mail.fault.is_some_and(Blame::is_set_up);
        let is_urgent = self.rules.family(&mail.family).is_some_and(|family| family.urgent);
        let trouble = match mail.result {
            _ if mail.fault.is_some_and(Blame::is_address) => None,
            Outcome::Arrived | Outcome::AddressRefused | Outcome::Blocked | Outcome::OnProvidersList => None,
            Outcome::Bounced => blames_set_up.then_some(Trouble::MailsBounced),
            Outcome::PutOff => (blames_set_up || is_urgent).then_some(Trouble::MailsDeferred),
            Outcome::NoResult => Some(Trouble::EventsMissing),
            Outcome::Dropped => Some(Trouble::MailsDropped),
            Outcome::Failed => Some(Trouble::MailsFailed),
            Outcome::Expired => Some(Trouble::MailsExpired),
        };
        let found = self.found.iter();
        found.filter(move |finding| {
            finding.is_news
                && trouble.is_some_and(|own| finding.trouble == own.as_str())
                && mail.is_of(&finding.subject, self.rules)
        })
    }
}

impl Told for Posts<'_> {
    fn watches(&self) -> Vec<Watch<'_>> {
        let mut watches = Vec::new();
        for alarm in &self.facts.alarms {
            let is_its = |own: &Trouble| *own == alarm.code.as_str() && own.entry().level == Level::Result;
            watches.extend(alarm.stops.iter().filter_map(|stop| {
                Some(Watch {
                    trouble: Trouble::ALL.into_iter().find(is_its)?,
                    subject: &stop.subject,
                    since: stop.since,
                    tally: stop.tally.as_ref()?,
                })
            }));
        }
        watches
    }

    fn covers(&self, mail: &Latest) -> bool {
        let is_loss = |finding: &Finding| finding.level > Level::Result;
        let losses = [
            (Outcome::Failed, Trouble::MailsFailed),
            (Outcome::Expired, Trouble::MailsExpired),
        ];
        let is_dismissed = |(result, trouble)| mail.result == result && self.facts.is_dismissed(trouble, mail.at);
        self.stops.iter().any(|stop| self.is_covered(mail, stop))
            || self.findings_about(mail).any(is_loss)
            || losses.into_iter().any(is_dismissed)
    }

    fn has_posted(&self, mail: &Latest) -> bool {
        self.findings_about(mail).any(|finding| {
            let told_at = self.facts.alarm(finding.trouble).and_then(|alarm| alarm.told_at);
            // A post names only what most servers object to.
            Some(mail.at) <= told_at && finding.fault.is_none_or(|named| mail.fault == Some(named))
        })
    }

    fn has_dismissed(&self, mail: &Latest) -> bool {
        // A subject's alarm has had one code for all outcomes, and its watch has ended soon after the dismissal.
        let has_ended_its_watch = |at: i64| {
            let mut stops = self.stops.iter();
            stops.any(|stop| {
                let ended = stop
                    .until
                    .is_some_and(|until| (at..at.saturating_add(LATE_MS)).contains(&until));
                stop.level == Level::Result && ended && mail.is_of(&stop.subject, self.rules)
            })
        };
        let mut dismissals = self.facts.dismissals.iter().filter(|(_, at)| mail.at <= *at);
        dismissals.any(|(code, at)| *code == mail.result.trouble().as_str() || has_ended_its_watch(*at))
    }
}
