//! Two kinds of record can block a mail: a [`Pause`] delays it, and a [`Suppression`] keeps it from one recipient.
//! Either can be limited to one *family*, which is a configured kind of mail.

use crate::mail::codes::Cause;
use crate::mail::codes::provider::ProviderCode;
use crate::mail::time::Millis;

/// The time in `Pause::mail_probes_at` after an operator has lifted the pause.
const LIFTED: i64 = 0;

/// A circuit breaker that blocks the mails in its scope. When it expires, one mail or health check, the *probe*, tests
/// whether the fault is gone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    /// The mails that are blocked: a family's name, `provider:NAME`, or `*` for all.
    pub scope: String,
    /// The code of the reason for pausing.
    pub reason: String,
    /// When it began (Unix ms).
    pub created_at: i64,
    /// When a real mail, as opposed to a health check, last failed with this fault (Unix ms).
    pub mail_failed_at: i64,
    /// When it ends (Unix ms).
    pub until: i64,
    /// Whether a probe is running, so that the pause may end at any moment.
    pub probing: bool,
    /// From when a real mail is used as the probe (Unix ms), even a mail that could use another provider.
    ///
    /// - `None`: no fixed time, because health checks, which send no mail, are expected to detect the fault.
    /// - A time: health checks may miss the fault.
    /// - `LIFTED`: at once, because an operator has lifted the pause.
    pub mail_probes_at: Option<i64>,
}

impl Pause {
    /// Whether the pause blocks only bulk mail and retries. Such a pause follows refusals that a few bad addresses
    /// could explain, which is too little evidence to stop all mail.
    pub fn is_partial(&self) -> bool {
        ProviderCode::is_partial_pause(&self.reason)
    }

    /// Whether an operator has lifted it, so that any mail may probe.
    pub fn is_lifted(&self) -> bool {
        self.mail_probes_at == Some(LIFTED)
    }

    /// Whether it waits for the provider's quota to be renewed.
    pub fn is_for_a_quota(&self) -> bool {
        Cause::ProviderDayQuota == self.reason.as_str() || Cause::ProviderMonthQuota == self.reason.as_str()
    }
}

/// An entry of the suppression list: a recipient who must not be mailed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suppression {
    /// The hash of the address.
    pub recipient_hash: String,
    /// The family that they must not get, or `*` for all.
    pub family: String,
    /// When it ends (Unix ms); `None` for never.
    pub until: Option<i64>,
    /// When a person lifted it (Unix ms).
    pub lifted_at: Option<i64>,
    /// From when it lets through mail that people ask for (`requested` families), such as password resets (Unix ms).
    ///
    /// After a spam complaint this is 0 (at once), and after a bounce `None` (never). If a complaint comes during a
    /// temporary block of all mail, it is the end of that block.
    pub spares_from: Option<i64>,
    /// The comma-separated families that the recipient complained about. These are never exempt.
    pub complained_about: Option<String>,
}

impl Suppression {
    /// Whether a suppression with these columns applies now. The SQL equivalent is the fragment `suppression_in_force`.
    pub fn is_in_force(lifted_at: Option<i64>, until: Option<i64>, now: Millis) -> bool {
        lifted_at.is_none() && until.is_none_or(|until| until > now.get())
    }

    /// Whether the suppression blocks this family now. The SQL equivalent is the fragment `suppression_stops_intent`.
    pub(super) fn stops(&self, family: &str, is_requested: bool, now: Millis) -> bool {
        let was_complained_about = self
            .complained_about
            .iter()
            .any(|list| list.split(',').any(|name| name == family));
        let is_exempt = is_requested && !was_complained_about && self.spares_from.is_some_and(|from| from <= now.get());
        (self.family == "*" || self.family == family)
            && Self::is_in_force(self.lifted_at, self.until, now)
            && !is_exempt
    }
}
