//! Two kinds of record can block a mail: a [`Pause`] delays it, and a [`Suppression`] keeps it from one recipient.
//! Either can be limited to one family.

use crate::mail::codes::provider::{ProviderCode, is_outage};
use crate::mail::time::Millis;

/// The scope of a suppression that covers every family with an unsubscribe link, also one that is added later. No
/// family's name has a hyphen.
pub const WITH_UNSUBSCRIBE: &str = "with-unsubscribe";

/// The time in `Pause::mail_probes_at` after an operator has lifted the pause.
const LIFTED: i64 = 0;

/// A circuit breaker that holds mails back during a fault, such as a provider's outage. When it expires, a single
/// request, the *probe*, tests whether the fault is gone. The probe is either a real mail or a *health check*, which
/// has no recipient and so risks no mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    /// The mails that are blocked: a family's name, `provider:NAME`, or `*` for all.
    pub scope: String,
    /// The code of the reason for pausing.
    pub reason: String,
    /// When it began (Unix ms).
    pub created_at: i64,
    /// When a real mail last failed with this fault (Unix ms). Long after that, another is tried even if health checks
    /// still fail, because the health check alone may be broken.
    pub mail_failed_at: i64,
    /// When it expires and a probe is due (Unix ms).
    pub until: i64,
    /// Whether a probe is running, so that the pause may end at any moment.
    pub probing: bool,
    /// From when a real mail is the probe (Unix ms), if health checks may miss the fault. [`Pause::state`] decodes it.
    pub mail_probes_at: Option<i64>,
}

/// What is known about a pause's fault, and so how it is tested once it has run out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PauseState {
    /// One mail's error has begun an outage. A health check comes first, and a mail probes from this time on.
    Untested(Millis),
    /// Health checks meet the fault, so they will show its end.
    SeenByChecks,
    /// Health checks may pass although mails fail, as with a used-up quota. A mail probes from this time on.
    MissedByChecks(Millis),
    /// A mail has been due to probe since this time, even one that could use another provider.
    AwaitsMail(Millis),
    /// An operator or a deployment has lifted it, so any mail may probe.
    Lifted,
}

impl PauseState {
    /// Whether a health check is the next test.
    pub const fn awaits_check(self) -> bool {
        matches!(self, Self::Untested(_) | Self::SeenByChecks)
    }
}

impl Pause {
    /// Whether the pause blocks only bulk mail and retries. Such a pause follows refusals that a few bad addresses
    /// could explain, which is too little evidence to stop all mail.
    pub fn is_partial(&self) -> bool {
        ProviderCode::is_partial_pause(&self.reason)
    }

    /// Whether it is for an outage, whose end only another call can show.
    pub fn is_for_an_outage(&self) -> bool {
        is_outage(&self.reason)
    }

    /// Decodes its columns.
    pub fn state(&self, now: Millis) -> PauseState {
        match self.mail_probes_at.map(Millis::new) {
            None => PauseState::SeenByChecks,
            Some(at) if at.get() == LIFTED => PauseState::Lifted,
            Some(at) if at <= now => PauseState::AwaitsMail(at),
            Some(at) if self.is_for_an_outage() && self.mail_failed_at == self.created_at => PauseState::Untested(at),
            Some(at) => PauseState::MissedByChecks(at),
        }
    }
}

/// An entry of the suppression list: a recipient who must not be mailed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suppression {
    /// The hash of the address.
    pub recipient_hash: String,
    /// The family that they must not get, [`WITH_UNSUBSCRIBE`], or `*` for all.
    pub family: String,
    /// Whether they have merely unsubscribed, which they can take back for one family.
    pub is_unsubscription: bool,
    /// When it ends (Unix ms); `None` for never.
    pub until: Option<i64>,
    /// When a person lifted it (Unix ms).
    pub lifted_at: Option<i64>,
    /// From when *requested* mail, which the recipient asks for, is exempt from this suppression (Unix ms).
    ///
    /// - 0 (at once) after a spam complaint: somebody who reported a newsletter still needs their password resets.
    /// - `None` (never) after a bounce, because no mail would arrive.
    /// - A later time if the complaint came during a temporary suppression of all mail, which must run out first.
    pub spares_from: Option<i64>,
    /// The comma-separated families that the recipient complained about. These are never exempt. One that had an
    /// unsubscribe link may follow [`WITH_UNSUBSCRIBE`] and a colon, and an empty name stands for an unknown family.
    pub complained_about: Option<String>,
}

impl Suppression {
    /// Whether a suppression with these columns applies now. The SQL equivalent is the fragment `suppression_in_force`.
    pub fn is_in_force(lifted_at: Option<i64>, until: Option<i64>, now: Millis) -> bool {
        lifted_at.is_none() && until.is_none_or(|until| until > now.get())
    }

    /// Whether the suppression blocks this family now. `all` are the suppressions that were read with it, and
    /// `has_link` says whether a family has an unsubscribe link. The SQL equivalent is the fragment
    /// `suppression_stops_intent`.
    pub(super) fn stops(
        &self,
        family: &str,
        is_requested: bool,
        has_link: &dyn Fn(&str) -> bool,
        all: &[Self],
        now: Millis,
    ) -> bool {
        let is_lift =
            |own: &Self| own.recipient_hash == self.recipient_hash && own.family == family && own.lifted_at.is_some();
        let covers = match self.family.as_str() {
            "*" => true,
            WITH_UNSUBSCRIBE => has_link(family) && !(self.is_unsubscription && all.iter().any(is_lift)),
            own => own == family,
        };
        let complaint = Complaint::of(self.complained_about.as_deref(), has_link);
        let is_named = self
            .complained_about
            .iter()
            .any(|list| list.split([',', ':']).any(|name| name == family));
        let is_spared = if has_link(family) {
            is_requested && complaint == Complaint::AboutOthers
        } else {
            is_requested || complaint == Complaint::AboutMailings
        };
        let is_exempt = is_spared && !is_named && self.spares_from.is_some_and(|from| from <= now.get());
        covers && Self::is_in_force(self.lifted_at, self.until, now) && !is_exempt
    }
}

/// What a person has complained about. Here a *mailing* is a family with an unsubscribe link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Complaint {
    /// Only mailings, so only mailings stop.
    AboutMailings,
    /// Mailings and other mail.
    AboutBoth,
    /// No mailing, as far as is known.
    AboutOthers,
}

impl Complaint {
    /// Reads [`Suppression::complained_about`].
    pub fn of(families: Option<&str>, has_link: &dyn Fn(&str) -> bool) -> Self {
        let names = families.unwrap_or_default().split(',');
        let is_mailing = |name: &str| name.contains(':') || has_link(name);
        match (names.clone().any(is_mailing), names.clone().all(is_mailing)) {
            (_, true) => Self::AboutMailings,
            (true, false) => Self::AboutBoth,
            (false, false) => Self::AboutOthers,
        }
    }
}
