//! Judges the result alone: half of the latest mails of a subject have not arrived, whatever the cause.
//!
//! The subjects are all mail, each app, each family and each domain. This rule is the backstop for the others' excuses,
//! so it has none but a person's order, which the sample leaves out.

use core::cmp::Reverse;
use std::collections::BTreeSet;

use az::SaturatingAs as _;

use super::arrival::SEVERAL_PEOPLE;
use super::{Facts, Finding, LATE_MS, Rules, Subject, Trouble};
use crate::mail::blame::Blame;
use crate::mail::sorting::StableSort;
use crate::mail::string_enum::string_enum;
use crate::mail::time::DAY_MS;

/// For how long a mail counts.
pub const COUNTS_FOR_MS: i64 = 7 * DAY_MS;
/// How many mails are the latest.
const LATEST_MAILS: usize = 12;
/// All of this time are, if that is more, so that a burst of bots does not decide for a busy app.
pub const BUSY_MS: i64 = 300_000;
/// Trouble begins if half of them are missing, which is at least so many.
pub const MISSING_MIN: usize = LATEST_MAILS / 2;
/// It ends once at most one in so many is.
const OVER_AT_ONE_IN: usize = 6;

string_enum! {
    /// What has become of a mail.
    pub enum Outcome {
        /// It was delivered, or accepted by a provider that reports no deliveries.
        Arrived = "arrived",
        /// The receiving server has refused it.
        Bounced = "bounced",
        /// The provider has refused its address.
        AddressRefused = "address_refused",
        /// A server keeps putting it off.
        PutOff = "put_off",
        /// The provider has reported nothing.
        NoResult = "no_result",
        /// Sealpost has blocked its recipient, for a bounce or a spam report.
        Blocked = "blocked",
        /// The provider has blocked its recipient.
        OnProvidersList = "on_providers_list",
        /// The provider has accepted it, and then not sent it.
        Dropped = "dropped",
        /// The provider has refused it.
        Failed = "failed",
        /// Its deadline has passed.
        Expired = "expired",
    }
}

impl Outcome {
    /// The trouble of a subject where this is the commonest outcome.
    pub(super) const fn trouble(self) -> Trouble {
        match self {
            Self::Bounced | Self::AddressRefused => Trouble::HalfBounced,
            Self::PutOff => Trouble::HalfPutOff,
            Self::NoResult | Self::Arrived => Trouble::HalfWithoutResult,
            Self::Blocked | Self::OnProvidersList | Self::Dropped | Self::Failed | Self::Expired => {
                Trouble::HalfDropped
            }
        }
    }
}

/// One of a subject's latest mails. Times are Unix ms.
#[derive(Clone, Debug)]
pub struct Latest {
    /// That subject. A mail is listed once for each.
    pub subject: Subject,
    /// Its id.
    pub id: String,
    /// Its family.
    pub family: String,
    /// Its app.
    pub own_app: String,
    /// The hash of its recipient.
    pub person: String,
    /// Their domain, as in [`Subject::Domain`].
    pub domain: String,
    /// When it was due.
    pub at: i64,
    /// When it was accepted or given up.
    pub ended_at: Option<i64>,
    /// Whether a provider has accepted it.
    pub is_accepted: bool,
    /// What has become of it.
    pub result: Outcome,
    /// Whom its last refusal blames.
    pub fault: Option<Blame>,
    /// Whether a mail of its subject has just gone missing.
    pub is_fresh: bool,
}

impl Latest {
    fn is_missing(&self) -> bool {
        self.result != Outcome::Arrived
    }

    /// Whether it is a mail of this subject.
    pub(super) fn is_of(&self, subject: &Subject, rules: &Rules<'_>) -> bool {
        *subject == Subject::App(self.own_app.clone())
            || *subject == Subject::Domain(self.domain.clone())
            || subject.has_family(&self.family, rules)
    }
}

/// What a post says about a subject. Its alarm stores that, so that most ticks need not read the mails again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// How many of the latest mails are missing.
    pub missing: i64,
    /// How many there are from the first of those on, which says more than twelve.
    pub of: i64,
    /// How many of those that were read have gone missing since the trouble began, and count for no other subject of
    /// its alarm.
    pub in_all: i64,
    /// The commonest outcome of the latest missing ones.
    pub commonest: Outcome,
    /// How many have that.
    pub alike: i64,
    /// The newest of those.
    pub outbox_id: String,
    /// Whom its refusal blames.
    pub fault: Option<Blame>,
    /// The outcomes of the latest missing ones that its alarm has named for it.
    pub causes: Vec<Outcome>,
    /// When the newest missing mail was due (Unix ms).
    pub last_at: i64,
    /// When it last had news for a reminder (Unix ms).
    pub news_at: i64,
    /// When the newest missing mail of its first post was due (Unix ms), or 0 if it has joined an alarm without a post.
    pub posted_until: i64,
}

/// A subject whose trouble has an alarm. It keeps the code with which it began.
#[derive(Clone, Copy)]
pub(super) struct Watch<'a> {
    pub(super) trouble: Trouble,
    pub(super) subject: &'a Subject,
    pub(super) since: i64,
    pub(super) tally: &'a Tally,
}

impl Watch<'_> {
    fn finding(self, rules: &Rules<'_>) -> Finding {
        let is_a_cause = self.tally.causes.contains(&self.tally.commonest);
        let finding = Finding {
            is_known: !is_a_cause,
            out_of: self.tally.of,
            mails: self.tally.in_all,
            last_at: self.tally.news_at,
            outbox_id: Some(self.tally.outbox_id.clone()),
            tally: Some(self.tally.clone()),
            ..Finding::new(self.trouble, self.tally.missing, self.since)
        };
        let reason = if is_a_cause { self.tally.commonest.as_str() } else { "" };
        finding.about(self.subject.clone(), reason, rules)
    }
}

/// What the alarms have said so far.
pub(super) trait Told {
    /// The subjects that they watch.
    fn watches(&self) -> Vec<Watch<'_>>;
    /// Whether another alarm stands for this missing mail, or has done so.
    fn covers(&self, mail: &Latest) -> bool;
    /// Whether a rule for fewer people has posted it.
    fn has_posted(&self, mail: &Latest) -> bool;
    /// Whether an operator has dismissed an alarm about it.
    fn has_dismissed(&self, mail: &Latest) -> bool;
}

/// The mails of one subject that count, the newest first.
struct Sample<'a> {
    subject: &'a Subject,
    watch: Option<Watch<'a>>,
    mails: Vec<&'a Latest>,
}

impl<'a> Sample<'a> {
    /// A person's urgent mails count once. At a domain all their mails do, unless it is the sender's own, where one
    /// address may take the team's mail.
    fn of(rows: &'a [Latest], watches: &[Watch<'a>], told: &dyn Told, rules: &Rules<'_>) -> Option<Self> {
        let subject = &rows.first()?.subject;
        let watch = watches.iter().copied().find(|watch| watch.subject == subject);
        let counts_people = matches!(subject, Subject::Domain(name) if !name.contains('.'));
        let counts_once = |mail: &Latest| counts_people || rules.family(&mail.family).is_some_and(|own| own.urgent);
        let mut mails = Vec::<&Latest>::new();
        for mail in rows {
            let is_repeated =
                counts_once(mail) && mails.iter().any(|new| new.person == mail.person && counts_once(new));
            // The dismissal of another alarm takes no mail from a watch.
            let is_watched = watch.is_some_and(|watch| watch.since <= mail.at);
            let is_dismissed = mail.is_missing() && !is_watched && told.has_dismissed(mail);
            if !is_repeated && !is_dismissed {
                mails.push(mail);
            }
        }
        Some(Self { subject, watch, mails })
    }

    /// When the newest mail was due with which half were missing.
    fn half_missing_at(&self) -> Option<i64> {
        let mut starts = self.mails.iter().enumerate();
        let (_, mail) = starts.find(|(start, mail)| {
            let earlier = self.mails.iter().skip(*start).take(LATEST_MAILS);
            mail.is_missing() && earlier.filter(|mail| mail.is_missing()).count() >= MISSING_MIN
        })?;
        Some(mail.at)
    }

    /// Whether its fault may be another one, even if the words are the same: since the other's trouble was posted or
    /// began, that has spared several mails, and has had several that are not its own. After a recovery, this may cost
    /// a needless post.
    fn may_differ_from(&self, other: &Self, since: i64, rules: &Rules<'_>) -> bool {
        let has_several = |is_one: &dyn Fn(&Latest) -> bool| {
            let mails = other.mails.iter().filter(|mail| since < mail.at && is_one(mail));
            mails.count().saturating_as::<i64>() >= SEVERAL_PEOPLE
        };
        has_several(&|mail| !mail.is_missing()) && has_several(&|mail| !mail.is_of(self.subject, rules))
    }

    /// The trouble that begins now, and its time. Half must be missing without the mails that are explained, or with
    /// them if they are the fewer. For the latter, a subject that has been posted explains its mails of any outcome.
    fn beginning(
        &self,
        all: &Share<'_>,
        is_explained: &dyn Fn(&Latest, bool) -> bool,
        now: i64,
    ) -> Option<(Trouble, i64)> {
        let mut news = self.mails.clone();
        news.retain(|mail| !(mail.is_missing() && is_explained(mail, false)));
        let news = Share::of(&news, now);
        let unexplained = all.missing.iter().filter(|mail| !is_explained(mail, true)).count();
        (news.is_half() || (all.is_half() && 2 * unexplained > all.missing.len())).then_some(())?;
        Some((commonest(&news.missing)?.result.trouble(), news.missing.last()?.at))
    }

    /// Whether this outcome is no news of it, because another subject's alarm has named that. All mail and an app only
    /// add up the others. A family or a domain may have a fault of its own, in the same words as some bots.
    fn leaves_to(&self, other: &Tally, outcome: Outcome) -> bool {
        matches!(self.subject, Subject::AllMail | Subject::App(_)) && other.causes.contains(&outcome)
    }

    /// The outcomes that are named for it. The commonest changes back and forth. So after the first post, it is a cause
    /// only if it alone is trouble.
    fn causes(&self, share: &Share<'_>, watches: &[Watch<'_>], rules: &Rules<'_>) -> Vec<Outcome> {
        let mut causes = self.watch.map(|watch| watch.tally.causes.clone()).unwrap_or_default();
        causes.retain(|cause| share.missing.iter().any(|mail| mail.result == *cause));
        let new = commonest(&share.missing)
            .map(|mail| mail.result)
            .filter(|own| !causes.contains(own));
        let news = share.missing.iter().filter(|mail| {
            let is_named =
                |other: &Watch<'_>| self.leaves_to(other.tally, mail.result) && mail.is_of(other.subject, rules);
            Some(mail.result) == new && !watches.iter().any(is_named)
        });
        causes.extend(new.filter(|_| self.watch.is_none() || news.count() >= MISSING_MIN));
        causes
    }

    /// The ids of those that have gone missing since its trouble began.
    fn missed(&self, share: &Share<'_>, since: i64) -> impl Iterator<Item = &'a str> {
        let from = share.missing.last().map_or(since, |first| first.at.min(since));
        let missed = self
            .mails
            .iter()
            .filter(move |mail| mail.is_missing() && mail.at >= from);
        missed.map(|mail| mail.id.as_str())
    }

    fn tally(
        &self,
        share: &Share<'_>,
        since: i64,
        in_all: usize,
        causes: Vec<Outcome>,
        posted_until: i64,
    ) -> Option<Tally> {
        let example = commonest(&share.missing)?;
        let alike = || self.mails.iter().filter(|mail| mail.result == example.result);
        // An app that keeps writing to the same blocked people gets no reminder.
        let is_first = |mail: &&&Latest| !alike().any(|other| other.person == mail.person && other.at < mail.at);
        let new_person = alike().find(is_first).filter(|_| share.is_half());
        let latest_alike = share.missing.iter().filter(|mail| mail.result == example.result);
        Some(Tally {
            missing: share.missing.len().saturating_as(),
            of: share.of_shown.saturating_as(),
            in_all: in_all.saturating_as(),
            commonest: example.result,
            alike: latest_alike.count().saturating_as(),
            outbox_id: example.id.clone(),
            fault: example.fault,
            causes,
            last_at: share.missing.first()?.at,
            news_at: new_person.map_or(since, |mail| mail.at.max(since)),
            posted_until,
        })
    }
}

/// The latest of some mails.
struct Share<'a> {
    /// Those that have not arrived.
    missing: Vec<&'a Latest>,
    /// How many are the latest, even if fewer were read.
    of: usize,
    /// How many there are from the first missing one on.
    of_shown: usize,
}

impl<'a> Share<'a> {
    fn of(mails: &[&'a Latest], now: i64) -> Self {
        let busy_since = now.saturating_sub(LATE_MS + BUSY_MS);
        let of = LATEST_MAILS.max(mails.iter().filter(|mail| mail.at > busy_since).count());
        let latest = mails.get(..of).unwrap_or(mails);
        Self {
            missing: latest.iter().copied().filter(|mail| mail.is_missing()).collect(),
            of,
            of_shown: latest
                .iter()
                .rposition(|mail| mail.is_missing())
                .map_or(0, |first| first + 1),
        }
    }

    const fn is_half(&self) -> bool {
        2 * self.missing.len() >= self.of
    }
}

fn commonest<'a>(mails: &[&'a Latest]) -> Option<&'a Latest> {
    let count = |mail: &Latest| mails.iter().filter(|other| other.result == mail.result).count();
    mails.iter().copied().max_by_key(|mail| (count(mail), mail.at))
}

/// The samples in the order in which they may explain each other. One fault shows in several subjects. It is posted for
/// the one with the most missing mails that no watch has and the fewest others, and among equals for the narrowest.
fn ranked<'a>(mut samples: Vec<Sample<'a>>, watches: &[Watch<'_>], rules: &Rules<'_>, now: i64) -> Vec<Sample<'a>> {
    samples.order_by_key(|sample| {
        let mut news = sample.mails.clone();
        news.retain(|mail| {
            let mut watches = watches.iter();
            !watches.any(|watch| mail.result == watch.tally.commonest && mail.is_of(watch.subject, rules))
        });
        let Share { missing, of_shown, .. } = Share::of(&news, now);
        let balance = (2 * missing.len()).saturating_as::<i64>() - of_shown.saturating_as::<i64>();
        let width = [
            matches!(sample.subject, Subject::App(_)),
            *sample.subject == Subject::AllMail,
            matches!(sample.subject, Subject::Family(_)),
        ];
        (sample.watch.is_none(), Reverse(balance), width)
    });
    samples
}

pub(super) fn find(told: &dyn Told, facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let mut watches = told.watches();
    watches.retain(|watch| !facts.is_dismissed(watch.trouble, watch.tally.last_at));
    let rows = facts.latest.chunk_by(|one, next| one.subject == next.subject);
    let samples = rows.filter_map(|rows| Sample::of(rows, &watches, told, rules));
    let samples = ranked(samples.collect(), &watches, rules, now);

    let (mut found, mut explaining) = (Vec::<Finding>::new(), Vec::<(&Sample<'_>, i64, Tally)>::new());
    let mut counted = BTreeSet::new();
    for sample in &samples {
        // A subject in trouble explains what it has posted, and later mails while half of its own are missing.
        let explained = Vec::from_iter(explaining.iter().map(|(other, since, tally)| {
            let until = other
                .half_missing_at()
                .filter(|_| !sample.may_differ_from(other, *since, rules));
            (other.subject, until, tally)
        }));
        let is_explained = |mail: &Latest, whatever_its_outcome: bool| {
            let mut subjects = explained.iter().filter(|(subject, ..)| mail.is_of(subject, rules));
            told.covers(mail)
                || subjects.any(|(_, until, tally)| {
                    let fits = mail.result == tally.commonest
                        || sample.leaves_to(tally, mail.result)
                        || (whatever_its_outcome && tally.posted_until > 0);
                    mail.at <= tally.posted_until || (Some(mail.at) <= *until && fits)
                })
        };
        let (subject, share) = (sample.subject, Share::of(&sample.mails, now));
        let trouble = match sample.watch {
            Some(watch) => (share.missing.len() * OVER_AT_ONE_IN > share.of).then_some((watch.trouble, watch.since)),
            None => sample.beginning(&share, &is_explained, now),
        };
        let (Some((trouble, since)), Some(newest)) = (trouble, share.missing.first()) else {
            continue;
        };
        // A subject takes over without a post from one whose watch ends now.
        let was_watched = |mail: &Latest| {
            let mut ending = watches
                .iter()
                .filter(|watch| found.iter().all(|own| own.subject != *watch.subject));
            sample.watch.is_none()
                && ending.any(|watch| mail.at <= watch.tally.last_at && mail.is_of(watch.subject, rules))
        };
        let known = share
            .missing
            .iter()
            .filter(|mail| told.has_posted(mail) || was_watched(mail));
        let is_known = 2 * known.count() > share.missing.len();
        if sample.watch.is_none() && !newest.is_fresh && !share.missing.iter().any(|mail| was_watched(mail)) {
            continue;
        }
        let posted_until = match sample.watch {
            Some(watch) => watch.tally.posted_until,
            None if is_known => 0,
            None => newest.at,
        };
        let uncounted = sample.missed(&share, since).filter(|id| counted.insert((trouble, *id)));
        let causes = sample.causes(&share, &watches, rules);
        let Some(tally) = &sample.tally(&share, since, uncounted.count(), causes, posted_until) else {
            continue;
        };
        let watch = Watch {
            trouble,
            subject,
            since,
            tally,
        };
        let finding = watch.finding(rules);
        found.push(Finding {
            is_known: is_known || finding.is_known,
            ..finding
        });
        explaining.push((sample, since.max(posted_until), tally.clone()));
    }

    // A watch goes on while its mails were not read, unless enough have arrived since.
    for watch in &watches {
        let mails = samples
            .iter()
            .filter(|sample| sample.subject == watch.subject)
            .flat_map(|sample| &sample.mails);
        let arrivals = mails.filter(|mail| !mail.is_missing()).count();
        let goes_on = facts.latest_read_from.is_none_or(|from| watch.since < from)
            && arrivals < LATEST_MAILS - LATEST_MAILS / OVER_AT_ONE_IN
            && now.saturating_sub(watch.tally.last_at) < COUNTS_FOR_MS
            && found.iter().all(|own| own.subject != *watch.subject);
        found.extend(goes_on.then(|| watch.finding(rules)));
    }
    found
}
