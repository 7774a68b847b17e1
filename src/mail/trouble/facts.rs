//! What the rules judge: plain rows and counts from the database, and the settings.

use super::alarm::Alarm;
use super::arrival::Accepted;
use super::results::Latest;
use super::stall::Stall;
use super::sweeps::Sweep;
use super::{Finding, Stop, Subject, Trouble};
use crate::mail::blame::Blame;
use crate::mail::codes::{Cause, FieldCode};
use crate::mail::facts::Pause;
use crate::mail::family::Family;
use crate::mail::providers::{Providers, pause_scope};
use crate::mail::string_enum::string_enum;
use crate::mail::wait::{Wait, is_for_a_pause};

/// How many mails are read from each place. A count that reaches this may be higher.
pub const SAMPLE_MAILS: i64 = 32;

string_enum! {
    /// What has become of a mail that has not gone out.
    pub enum Fate {
        /// It is unfinished.
        Waits = "waits",
        /// The provider has refused it.
        Failed = "failed",
        /// Its deadline has passed.
        Expired = "expired",
        /// It may have gone out.
        Unknown = "unknown",
        /// See `RefusalKind`.
        Request = "request",
        /// See `RefusalKind`.
        RowForNow = "row_for_now",
        /// See `RefusalKind`.
        RowForGood = "row_for_good",
    }
}

/// What one of Sealpost's own refusals means. The column `kind` has its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefusalKind {
    /// It is about an address, a repetition, or another mail of its request.
    Harmless = 0,
    /// The app has got an error.
    Request = 1,
    /// A row of an app's outbox is offered again after each deployment.
    RowForNow = 2,
    /// A row stays until somebody corrects it.
    RowForGood = 3,
    /// Like `RowForNow`, for a replacement or a cancellation. Even one is trouble.
    ChangeForNow = 4,
    /// The same for `RowForGood`.
    ChangeForGood = 5,
}

/// A mail that has not gone out, or is not known to have. Times are Unix ms.
#[derive(Clone, Debug)]
pub struct Unsent {
    /// Its id, if it was recorded.
    pub id: Option<String>,
    /// Its family.
    pub family: String,
    /// Its app.
    pub app: String,
    /// The hash of its recipient.
    pub person: String,
    /// Whether it is bulk mail.
    pub is_bulk: bool,
    /// What has become of it.
    pub fate: Fate,
    /// What it waits for or last waited for, or the code with which it was refused.
    pub cause: String,
    /// The last error of a waiting mail.
    pub error: Option<String>,
    /// Whom its last refusal blames.
    pub fault: Option<Blame>,
    /// The wrong field, if Sealpost has refused it.
    pub field: Option<String>,
    /// The subject of its sender, if the provider has refused that.
    pub sender: Option<String>,
    /// The provider that may have accepted it.
    pub doubted_at: Option<String>,
    /// How many mails it stands for. Sealpost's refusals for one person are stored as one.
    pub times: i64,
    /// The time for which the app has asked.
    pub due_at: i64,
    /// That time, or the end of its last intended wait.
    pub owed_since: i64,
    /// The same with its wait in the app's outbox, if it has had one.
    pub owed_as_row_since: Option<i64>,
    /// When it was first put off against everybody's will.
    pub failing_since: Option<i64>,
    /// When it is tried next.
    pub next_attempt_at: Option<i64>,
    /// Its deadline.
    pub not_after: Option<i64>,
    /// When it last changed.
    pub updated_at: i64,
    /// When it ended or was last refused.
    pub ended_at: Option<i64>,
    /// Whether an operator has replayed it.
    pub is_replayed: Option<bool>,
    /// Whether another mail has taken its place.
    pub is_repeated: Option<bool>,
    /// Whether it is a refused row that was to replace or cancel a mail.
    pub is_change: Option<bool>,
}

impl Unsent {
    pub(super) fn blames_address(&self) -> bool {
        self.fault.is_some_and(Blame::is_address)
    }

    pub(super) const fn is_recorded(&self) -> bool {
        self.id.is_some()
    }

    pub(super) const fn is_a_row(&self) -> bool {
        matches!(self.fate, Fate::RowForNow | Fate::RowForGood)
    }

    /// Whether it has been sent in another way, or will be because its missing family is deployed.
    pub(super) fn is_made_good(&self, rules: &Rules<'_>) -> bool {
        self.is_repeated == Some(true)
            || (self.is_a_row() && FieldCode::FamilyUnknown == &*self.cause && rules.family(&self.family).is_some())
    }

    /// Whether a person or a setting has ordered its wait.
    pub(super) fn waits_on_purpose(&self) -> bool {
        self.failing_since.is_none() && Wait::entry_of(&self.cause).is_some_and(|wait| wait.is_intended())
    }

    /// Whether it is in the queue.
    pub(super) fn is_queued(&self) -> bool {
        Cause::Published == &*self.cause
    }

    /// The code of what keeps it from going out; empty if nothing is known.
    pub(super) fn reason(&self) -> &str {
        match (self.fate, Wait::entry_of(&self.cause), &self.error) {
            // An error says more than the pause or the turn that has followed it.
            (Fate::Waits, Some(wait), Some(error))
                if wait.is_a_turn() || (is_for_a_pause(&self.cause) && !self.waits_on_purpose()) =>
            {
                error
            }
            (Fate::Waits, None, error) => error.as_deref().unwrap_or_default(),
            _ => &self.cause,
        }
    }
}

/// The last accepted mail of a family and an app, or a recent one of a sender.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the fields are as in `Unsent`")]
pub struct Acceptance {
    pub family: String,
    pub app: String,
    pub sender: Option<String>,
    pub at: i64,
}

/// A mail that was late when it came from an app's outbox. Times are Unix ms.
#[derive(Clone, Debug)]
pub struct LateHandOver {
    /// Its id.
    pub id: String,
    /// Its family.
    pub family: String,
    /// Its app.
    pub app: String,
    /// When it came.
    pub at: i64,
    /// When the app committed it.
    pub committed_at: i64,
    /// When Sealpost last refused a mail of that family to that person.
    pub refused_at: Option<i64>,
}

/// A row of `troubles/pauses.sql`.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the fields are columns")]
pub struct StoredPause {
    pub pause: Pause,
    pub is_by_operator: bool,
    /// 0 once it is lifted.
    pub strikes: i64,
    pub earlier_reason: Option<String>,
    pub outbox_id: Option<String>,
    pub family: Option<String>,
}

/// A row of `troubles/rates.sql`.
#[allow(missing_docs, reason = "the fields are columns")]
pub struct DayRates {
    pub day: i64,
    pub family: String,
    pub sent: i64,
    pub recipients: i64,
    pub bounced: i64,
    pub complained: i64,
}

/// A row of `troubles/app_limits.sql`.
#[allow(missing_docs, reason = "the fields are columns")]
pub struct AppLimit {
    pub app: String,
    pub per_day: i64,
    pub used: i64,
}

/// A row of `troubles/recipient_limits.sql`.
#[allow(missing_docs, reason = "the fields are columns")]
pub struct RecipientLimit {
    pub family: String,
    pub mails: i64,
    pub people: i64,
}

/// All that was read.
#[derive(Default)]
pub struct Facts {
    /// The troubles that need no more than a figure, which is 0 if all is well.
    pub counts: Vec<Finding>,
    /// The number of messages in the queue if the oldest of them is overdue, and otherwise 0.
    pub overdue_messages: i64,
    /// The last week's statistics.
    pub rates: Vec<DayRates>,
    /// The apps' daily limits.
    pub app_limits: Vec<AppLimit>,
    /// What `max_per_recipient` has stopped in the last hour.
    pub recipient_limits: Vec<RecipientLimit>,
    /// All pauses.
    pub pauses: Vec<StoredPause>,
    /// A sample of the mails that have not gone out.
    pub mails: Vec<Unsent>,
    /// A sample of the last day's late rows.
    pub late_hand_overs: Vec<LateHandOver>,
    /// The apps that use an outbox.
    pub sweeps: Vec<Sweep>,
    /// The last mails that have gone out.
    pub acceptances: Vec<Acceptance>,
    /// A sample of those that have bounced for the set-up, or are late and have no result; each the newest first.
    pub accepted: Vec<Accepted>,
    /// The latest mails of each subject of which many are missing, by subject and the newest first.
    pub latest: Vec<Latest>,
    /// The open stalls, and those that have ended.
    pub stalls: Vec<Stall>,
    /// When an operator has last dismissed each code, and each subject whose mail does not arrive.
    pub dismissals: Vec<(Trouble, Option<Subject>, i64)>,
    /// The alarms that stand. No rule looks at them.
    pub alarms: Vec<Alarm>,
    /// The stops of those that have ended.
    pub past_stops: Vec<Stop>,
}

impl Facts {
    /// When a mail of this subject was last accepted (Unix ms), or 0.
    pub(super) fn accepted_at(&self, subject: &Subject, rules: &Rules<'_>) -> i64 {
        let is_its = |last: &&Acceptance| match subject {
            Subject::Sender(sender) => last.sender.as_ref() == Some(sender),
            Subject::Requests { app, family } => last.app == *app && last.family == *family,
            // A provider that has been replaced will accept nothing any more.
            Subject::Provider(provider) if !rules.has_own_mail(provider) => true,
            Subject::AllMail
            | Subject::Provider(_)
            | Subject::InDoubtAt(_)
            | Subject::Family(_)
            | Subject::App(_)
            | Subject::Domain(_) => subject.has_family(&last.family, rules),
        };
        self.acceptances
            .iter()
            .filter(is_its)
            .map(|last| last.at)
            .fold(0, i64::max)
    }

    /// Whether an operator has dismissed this trouble's code at this time or later.
    pub(super) fn is_dismissed(&self, trouble: Trouble, since: i64) -> bool {
        let mut dismissals = self.dismissals.iter();
        dismissals.any(|(code, _, at)| *code == trouble.as_str() && since <= *at)
    }

    /// The same for a subject whose mail does not arrive.
    pub(super) fn is_subject_dismissed(&self, subject: &Subject, since: i64) -> bool {
        (self.dismissals.iter()).any(|(_, own, at)| own.as_ref() == Some(subject) && since <= *at)
    }

    /// The pauses that nobody has lifted, and that mails of this family may have to wait for.
    pub(super) fn pauses_of<'a>(
        &'a self,
        family: &'a str,
        rules: &'a Rules<'_>,
    ) -> impl Iterator<Item = &'a StoredPause> {
        self.pauses.iter().filter(move |stored| {
            let (scope, mut providers) = (stored.pause.scope.as_str(), rules.providers.candidates_for(family));
            stored.strikes > 0
                && (["*", family].contains(&scope) || providers.any(|provider| scope == pause_scope(provider)))
        })
    }

    /// Whether an operator has paused this family.
    pub(super) fn is_paused_by_operator(&self, family: &str, rules: &Rules<'_>, now: i64) -> bool {
        (self.pauses_of(family, rules)).any(|stored| stored.is_by_operator && now < stored.pause.until)
    }

    /// The standing alarm with this trouble's code.
    pub fn alarm(&self, trouble: Trouble) -> Option<&Alarm> {
        self.alarms.iter().find(|alarm| alarm.code == trouble.as_str())
    }
}

/// The settings by which facts are judged.
pub struct Rules<'a> {
    /// The providers.
    pub providers: &'a Providers,
    /// The deployed families.
    pub families: Vec<&'a Family>,
    /// The time between two ticks.
    pub tick_ms: i64,
    /// How many unreadable inputs are trouble; 0 if no number is.
    pub quarantined_alarm_at: i64,
    /// Whether alarms are posted, and not only logged.
    pub has_alarm_url: bool,
    /// Whether an app's silence is trouble. On a developer's machine, no cron trigger fires.
    pub watches_sweeps: bool,
}

impl Rules<'_> {
    pub(super) fn family(&self, name: &str) -> Option<&Family> {
        self.families.iter().copied().find(|family| family.name == name)
    }

    pub(super) fn is_urgent(&self, family: &str) -> bool {
        self.family(family).is_some_and(|family| family.urgent)
    }

    /// All mail of this family's provider.
    pub(super) fn provider_of(&self, family: &str) -> Subject {
        Subject::Provider(self.providers.of_family(family).to_owned())
    }

    fn has_own_mail(&self, provider: &str) -> bool {
        self.providers.usual == provider || self.providers.of_families.values().any(|own| *own == provider)
    }
}
