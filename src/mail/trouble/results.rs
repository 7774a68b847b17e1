//! Judges the result alone: too many of the latest mails of a subject have not arrived, whatever the cause.
//!
//! The subjects are all mail, each app, each family and each domain, and none knows of another. This rule is the
//! backstop for the others' excuses, so it has none but a person's order, which the sample leaves out.

use az::SaturatingAs as _;
use serde::{Deserialize, Serialize};

use super::told::{Posts, Watch};
use super::{Finding, LATE_MS, Rules, SAMPLE_MAILS, Subject, Trouble};
use crate::mail::blame::Blame;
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
/// For all mail, a quarter of so many is trouble too, until at most `QUARTER_OVER_AT` are missing.
const QUARTER_OF: usize = 32;
const QUARTER_OVER_AT: usize = 2;

string_enum! {
    /// What has become of a mail.
    #[derive(Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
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
}

impl Latest {
    fn is_missing(&self) -> bool {
        self.result != Outcome::Arrived
    }
}

/// What a post says about a subject. Its alarm stores that, so that most ticks need not read the mails again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// How many of the latest mails are missing.
    pub missing: i64,
    /// How many there are from the first of those on, which says more than twelve.
    pub of: i64,
    /// How many have gone missing since the trouble began, up to a full sample.
    pub in_all: i64,
    /// The commonest outcome of the latest missing ones.
    pub commonest: Outcome,
    /// How many have that.
    pub alike: i64,
    /// The newest of those.
    pub outbox_id: String,
    /// Whether its refusal blames its address.
    pub blames_address: bool,
    /// When the newest missing mail was due (Unix ms).
    pub last_at: i64,
    /// How many later ones have arrived.
    pub arrived_since: i64,
    /// Whether half of the latest mails are missing.
    pub is_half: bool,
    /// Whether a quarter of all mail has been missing.
    pub is_quarter: bool,
    /// Whether posts have spoken of most of its missing mails.
    pub is_known: bool,
}

impl Tally {
    fn finding(self, subject: &Subject, since: i64, rules: &Rules<'_>) -> Finding {
        let reason = self.commonest.as_str();
        let finding = Finding {
            is_known: self.is_known,
            out_of: self.of,
            mails: self.in_all,
            last_at: self.last_at,
            outbox_id: Some(self.outbox_id.clone()),
            ..Finding::new(Trouble::NotArriving, self.missing, since)
        };
        Finding {
            tally: Some(self),
            ..finding.about(subject.clone(), reason, rules)
        }
    }
}

/// The rows of one subject that count, the newest first. A person's urgent mails count once. At a domain all their
/// mails do, unless it is the sender's own, where one address may take the team's mail.
fn counted<'a>(rows: &'a [Latest], posts: &Posts<'_>) -> Vec<&'a Latest> {
    let counts_once = |mail: &Latest| {
        matches!(&mail.subject, Subject::Domain(name) if !name.contains('.')) || posts.rules.is_urgent(&mail.family)
    };
    let mut mails = Vec::<&Latest>::new();
    for mail in rows.iter().filter(|mail| !(mail.is_missing() && posts.cover(mail))) {
        if !(counts_once(mail) && mails.iter().any(|new| new.person == mail.person && counts_once(new))) {
            mails.push(mail);
        }
    }
    mails
}

/// Judges one subject's mails. `watch` is its trouble so far.
fn judge(mails: &[&Latest], watch: Option<Watch<'_>>, posts: &Posts<'_>, now: i64) -> Option<Finding> {
    let last = watch.map(|(_, tally)| tally);
    let latest = |count: usize| mails.get(..count).unwrap_or(mails);
    let missing = |count: usize| latest(count).iter().filter(|mail| mail.is_missing()).count();
    let busy_since = now.saturating_sub(LATE_MS + BUSY_MS);
    let of = LATEST_MAILS.max(mails.iter().filter(|mail| mail.at > busy_since).count());
    let is_half = 2 * missing(of) >= of;
    let is_quarter = mails.first()?.subject == Subject::AllMail
        && (4 * missing(QUARTER_OF) >= QUARTER_OF
            || (last.is_some_and(|last| last.is_quarter) && missing(QUARTER_OF) > QUARTER_OVER_AT));
    (is_half || is_quarter || (last.is_some() && missing(of) * OVER_AT_ONE_IN > of)).then_some(())?;

    let latest = latest(if is_quarter && !is_half { QUARTER_OF } else { of });
    let missing = Vec::from_iter(latest.iter().copied().filter(|mail| mail.is_missing()));
    let alike = |mail: &Latest| Vec::from_iter(missing.iter().copied().filter(|other| other.result == mail.result));
    // The commonest changes back and forth, so another outcome takes its place only if that alone is trouble.
    let is_named =
        |mail: &Latest| alike(mail).len() >= MISSING_MIN || last.is_none_or(|last| last.commonest == mail.result);
    let example = missing
        .iter()
        .max_by_key(|mail| (is_named(mail), alike(mail).len(), mail.at))?;
    let since = watch.map_or(missing.last()?.at, |(stop, _)| stop.since);
    let missed = |from: i64| mails.iter().filter(|mail| mail.is_missing() && mail.at >= from).count();
    let so_far = last.map_or(0, |last| last.in_all + missed(last.last_at + 1).saturating_as::<i64>());
    let last_at = missing.first()?.at.max(last.map_or(0, |last| last.last_at));
    // What only another alarm has spoken of is judged anew with each further mail, since that alarm may have ended.
    let stays_known = last.is_some_and(|last| {
        let is_reported = posts.reported_at(Trouble::NotArriving).is_some();
        last.is_known && last.commonest == example.result && (is_reported || last.last_at == last_at)
    });
    let tally = Tally {
        missing: missing.len().saturating_as(),
        of: (latest.iter().rposition(|mail| mail.is_missing())? + 1).saturating_as(),
        in_all: so_far.max(missed(since).saturating_as()).min(SAMPLE_MAILS),
        commonest: example.result,
        alike: alike(example).len().saturating_as(),
        outbox_id: example.id.clone(),
        blames_address: example.fault.is_some_and(Blame::is_address),
        last_at,
        arrived_since: latest.iter().position(|mail| mail.is_missing())?.saturating_as(),
        is_half,
        is_quarter,
        is_known: stays_known || posts.have_told_most(&alike(example), since),
    };
    Some(tally.finding(&example.subject, since, posts.rules))
}

pub(super) fn find(posts: &Posts<'_>, now: i64) -> Vec<Finding> {
    let (mut found, mut judged) = (Vec::new(), Vec::new());
    for rows in posts.facts.latest.chunk_by(|one, next| one.subject == next.subject) {
        let Some(Latest { subject, .. }) = rows.first() else {
            continue;
        };
        let mails = counted(rows, posts);
        let watch = posts.watches().find(|(stop, _)| stop.subject == *subject);
        let own = judge(&mails, watch, posts, now);
        judged.extend((own.is_some() || rows.len() >= MISSING_MIN).then_some(subject));
        found.extend(own);
    }
    // Only arrivals end a watch, since its mails may not have been read.
    for (stop, tally) in posts.watches() {
        let goes_on = !judged.contains(&&stop.subject) && now.saturating_sub(tally.last_at) < COUNTS_FOR_MS;
        found.extend(goes_on.then(|| tally.clone().finding(&stop.subject, stop.since, posts.rules)));
    }
    found
}
