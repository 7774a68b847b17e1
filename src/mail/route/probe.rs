//! Decides whether a mail should test a provider that was paused after failures.
//!
//! When the pause expires, one real mail, the *probe*, can test the provider. But if that call times out, the mail is
//! *in doubt*: it may have been accepted, so sending it through the other provider could duplicate it. Health checks,
//! which send no mail, are therefore preferred. With Resend as the provider and SMTP as the fallback:
//!
//! | Resend's pause                                 | SMTP    | A new mail                          |
//! |------------------------------------------------|---------|-------------------------------------|
//! | in force                                       | working | goes by SMTP                        |
//! | in force                                       | paused  | waits for the pause that ends first |
//! | expired, and left to health checks             | working | goes by SMTP                        |
//! | expired, and due for a test with a real mail   | working | probes Resend                       |

use core::time::Duration;

use super::{HEALTH_CHECK_POLL, Millis, Pause, Route, Verdict, Wait, Waiting, has_failed, pause_scope};

/// For this many claims (pick-ups by a consumer), a mail retries a provider that refused it temporarily, instead of
/// probing one that could leave it in doubt.
const CLAIMS_BEFORE_RISKY_PROBE: u32 = 3;
/// The largest factor by which the interval between risky probes grows during a long outage.
const PROBE_INTERVAL_GROWTH_MAX: u32 = 8;
/// How long failing health checks are believed, in multiples of a first pause's length. After that a mail probes the
/// provider, because only the health check may be broken.
const TRUSTED_CHECK_PAUSES: u32 = 45;

/// The risk of an attempt at a provider, from lowest to highest.
#[derive(PartialEq, PartialOrd)]
enum Risk {
    NotPaused,
    /// It has refused several mails, perhaps only for bad addresses. Such a *partial* pause blocks just bulk mail, and
    /// retries of refused mails that are not urgent.
    PartiallyPaused,
    /// Its pause has expired, and a real mail should probe it from this time on (Unix ms). Sooner is safer.
    AwaitsProbe(i64),
    /// Its pause blocks the mail, or has expired but is left to health checks, which have not ended it.
    Down,
}

impl<'a> Route<'_, 'a> {
    /// Decides whether the mail uses a provider whose pause does not block it, usually because the pause has expired.
    /// `candidates` are all providers that the mail may use. The first case that applies decides:
    ///
    /// 1. Another provider has a lower `Risk`, and has neither refused this mail nor left it in doubt. The mail passes
    ///    over this one, unless it volunteers for a probe that is due.
    /// 2. A probe is due, or the mail has no other provider. The mail uses this one.
    /// 3. The pause is for a failure such as a timeout, so a call could leave the mail in doubt. The mail waits for a
    ///    health check. If those cannot detect the fault, it waits only during its first few claims.
    /// 4. Otherwise the mail uses this provider. After a clear failure, such as a rate limit, that risks little.
    pub(super) fn probe_verdict(&self, pause: &'a Pause, provider: &str, candidates: &[&str]) -> Verdict<'a> {
        let is_probe_due = self.needs_mail_as_probe(pause);
        let has_safer_provider = candidates
            .iter()
            .any(|other| !has_failed(self.mail, other) && self.risk(other) < self.risk(provider));
        if has_safer_provider {
            // Some mail has to probe, but each volunteers only the first time that a consumer picks it up. Probes are
            // sent last and may miss their turn, so a mail that always volunteered might never be sent.
            let volunteers = is_probe_due && self.mail.claim_count <= 1;
            return if volunteers { Verdict::Use } else { Verdict::PassOver };
        }
        if is_probe_due || candidates.len() == 1 {
            return Verdict::Use;
        }
        let could_end_in_doubt = self.conditions.settings.providers.is_for_ambiguous_failure(pause);
        // A pause has no fixed time for a probe (`mail_probes_at`) if health checks are expected to detect its fault.
        let checks_detect_fault = pause.mail_probes_at.is_none();
        let can_put_off_probe = checks_detect_fault || self.mail.claim_count <= CLAIMS_BEFORE_RISKY_PROBE;
        if could_end_in_doubt && can_put_off_probe {
            return Verdict::Wait(Waiting::for_pause(
                Wait::ProviderDown,
                pause,
                self.now.plus(HEALTH_CHECK_POLL),
            ));
        }
        Verdict::Use
    }

    /// Whether it is time to test a paused provider with a real mail instead of health checks. There are two cases:
    ///
    /// - Health checks cannot detect the fault, as with a used-up quota. The pause then names the time.
    /// - They can, as with a server that is down. A mail then probes only long after the last real mail failed.
    fn needs_mail_as_probe(&self, pause: &Pause) -> bool {
        if let Some(at) = pause.mail_probes_at {
            return at <= self.now.get();
        }
        let failed_at = Millis::new(pause.mail_failed_at);
        let checks_trusted_for = probe_interval(
            self.conditions.settings.pause.saturating_mul(TRUSTED_CHECK_PAUSES),
            failed_at.since(Millis::new(pause.created_at)),
        );
        failed_at.plus(checks_trusted_for) <= self.now
    }

    fn risk(&self, provider: &str) -> Risk {
        match self.conditions.pause(&pause_scope(provider)) {
            None => Risk::NotPaused,
            Some(pause) if self.pause_wait(Wait::ProviderDown, pause, provider).is_some() => Risk::Down,
            Some(pause) if pause.is_partial() => Risk::PartiallyPaused,
            Some(pause) => pause.mail_probes_at.map_or(Risk::Down, Risk::AwaitsProbe),
        }
    }
}

/// Returns the interval until the next risky probe. It starts at `first` and grows with the `age` of the pause, so that
/// a long outage leaves few mails in doubt.
pub fn probe_interval(first: Duration, age: Duration) -> Duration {
    age.clamp(first, first.saturating_mul(PROBE_INTERVAL_GROWTH_MAX))
}
