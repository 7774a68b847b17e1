//! Says which missing mails the team has heard of. The rule about results is a lesser trouble than all others, so a
//! subject whose mails they have posted is listed, and gets no post of its own.

use super::results::{Latest, MISSING_MIN, Outcome, Tally};
use super::{Facts, Finding, Level, Rules, Stop, Subject, Trouble};
use crate::mail::blame::Blame;

/// A subject that is in trouble so far, with its last figures.
pub(super) type Watch<'a> = (&'a Stop, &'a Tally);

/// The stops of all alarms, also of those that have ended, and the other rules' findings.
pub(super) struct Posts<'a> {
    pub(super) stops: &'a [Stop],
    pub(super) found: &'a [Finding],
    pub(super) facts: &'a Facts,
    pub(super) rules: &'a Rules<'a>,
}

impl Posts<'_> {
    fn has(&self, subject: &Subject, mail: &Latest) -> bool {
        *subject == Subject::App(mail.own_app.clone())
            || *subject == Subject::Domain(mail.domain.clone())
            || subject.has_family(&mail.family, self.rules)
    }

    /// The other rule that may speak of this mail. None is about an address or a block.
    fn rule_for(&self, mail: &Latest) -> Option<Trouble> {
        let blames_set_up = mail.fault.is_some_and(Blame::is_set_up);
        match mail.result {
            _ if mail.fault.is_some_and(Blame::is_address) => None,
            Outcome::Arrived | Outcome::AddressRefused | Outcome::Blocked | Outcome::OnProvidersList => None,
            Outcome::Bounced => blames_set_up.then_some(Trouble::MailsBounced),
            Outcome::PutOff => (blames_set_up || self.rules.is_urgent(&mail.family)).then_some(Trouble::MailsDeferred),
            Outcome::NoResult => Some(Trouble::EventsMissing),
            Outcome::Dropped => Some(Trouble::MailsDropped),
            Outcome::Failed => Some(Trouble::MailsFailed),
            Outcome::Expired => Some(Trouble::MailsExpired),
        }
    }

    fn findings_about(&self, mail: &Latest) -> impl Iterator<Item = &Finding> {
        let rule = self.rule_for(mail);
        self.found.iter().filter(move |own| {
            own.is_news && rule.is_some_and(|rule| own.trouble == rule.as_str()) && self.has(&own.subject, mail)
        })
    }

    /// Those that were not dismissed.
    pub(super) fn watches(&self) -> impl Iterator<Item = Watch<'_>> {
        let watches = self.stops.iter().filter_map(|stop| Some((stop, stop.tally.as_ref()?)));
        watches.filter(|(stop, tally)| !self.facts.is_subject_dismissed(&stop.subject, tally.last_at))
    }

    /// Whether this missing mail does not count: a stop or a loss stands for it, or it was dismissed.
    pub(super) fn cover(&self, mail: &Latest) -> bool {
        // No stop says anything of a mail that was accepted, or that a block has kept from being tried.
        let is_stopped = |stop: &Stop| {
            let is_for_its_sender = matches!(stop.subject, Subject::Sender(_)) && mail.result == Outcome::Failed;
            (stop.level > Level::Result && !mail.is_accepted && mail.result != Outcome::Blocked)
                && (is_for_its_sender || self.has(&stop.subject, mail))
                && mail.ended_at.is_none_or(|at| stop.since <= at)
                && stop.until.is_none_or(|until| mail.at <= until)
        };
        self.stops.iter().any(is_stopped)
            || self.findings_about(mail).any(|finding| finding.level > Level::Result)
            || (self.rule_for(mail)).is_some_and(|rule| self.facts.is_dismissed(rule, mail.at))
            || self.facts.is_subject_dismissed(&mail.subject, mail.at)
    }

    pub(super) fn reported_at(&self, trouble: Trouble) -> Option<i64> {
        self.facts.alarm(trouble)?.reported_at
    }

    /// Whether posts have spoken of half of these missing mails, and the rest are no trouble. Theirs began at `since`.
    ///
    /// Another rule's alarm stands for a day, so it speaks only of trouble that has gone on since its post. A subject's
    /// later mails are no news of a wider one, since their alarm goes on counting them.
    pub(super) fn have_told_most(&self, missing: &[&Latest], since: i64) -> bool {
        let is_told = |mail: &&&Latest| {
            let watches = || {
                self.watches()
                    .filter(|(stop, own)| own.is_known && own.commonest == mail.result && self.has(&stop.subject, mail))
            };
            let counts_it = |(stop, _): Watch<'_>, at| {
                let is_sum = matches!(mail.subject, Subject::AllMail | Subject::App(_));
                mail.at <= at || is_sum || matches!(stop.subject, Subject::Domain(_))
            };
            (self.reported_at(Trouble::NotArriving)).is_some_and(|at| watches().any(|own| counts_it(own, at)))
                || self.findings_about(mail).any(|other| {
                    // A post names only what most servers object to.
                    other.fault.is_none_or(|named| mail.fault == Some(named))
                        && (watches().any(|(_, own)| own.is_half)
                            || self.reported_at(other.trouble).is_none_or(|at| since <= at))
                })
        };
        let untold = missing.len() - missing.iter().filter(is_told).count();
        2 * untold <= missing.len() && untold < MISSING_MIN
    }
}
