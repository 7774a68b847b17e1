//! Says what ends a pause, and so what its time `until` means to a reader.

use super::codes::Cause;
use super::codes::provider::ProviderCode;
use super::rates::is_bounce_or_complaint_reason;

/// What ends a pause if nobody lifts it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PauseEnd {
    /// Its time, which an operator has chosen.
    Time,
    /// A probe that succeeds. Its time is only that of the next probe: a used-up month is tested every five minutes.
    Probe,
    /// Nothing. Its time means nothing.
    Never,
}

impl PauseEnd {
    /// Decides by the pause's reason.
    pub fn of(reason: &str) -> Self {
        let provider_causes = [
            Cause::ProviderDayQuota,
            Cause::ProviderMonthQuota,
            Cause::ProviderRateLimited,
            Cause::ProviderRefuses,
        ];
        if is_bounce_or_complaint_reason(reason) {
            Self::Never
        } else if ProviderCode::of(reason).is_some() || provider_causes.iter().any(|cause| *cause == reason) {
            Self::Probe
        } else {
            Self::Time
        }
    }
}
