//! Says whose fault a pause is for: one family's, or its provider's.
//!
//! With several providers and no fallback, a provider's fault is stored as a pause of each of its families, since the
//! statements that guard a send do not know a family's provider. People see those as one pause, `provider:NAME`.

use crate::mail::codes::provider::ProviderCode;
use crate::mail::family::Family;
use crate::mail::pause_end::PauseEnd;
use crate::mail::providers::{PAUSE_PREFIX, Providers, pause_scope};

/// Whether a fault that a mail of this family has met may lie in what that family sends.
pub fn may_be_of_one_family(reason: &str, family: Option<&Family>) -> bool {
    let has_own_sender = family.is_some_and(|family| family.from.is_some());
    ProviderCode::is_partial_pause(reason)
        || ProviderCode::UnclearDelivery == reason
        || (ProviderCode::DomainNotVerified == reason && has_own_sender)
}

/// Whether a provider's fault is stored as a pause of each of its families.
pub fn is_spread(providers: &Providers) -> bool {
    providers.are_several() && providers.fallback.is_none()
}

/// The scope of the mail that a stored pause's fault concerns. `refused` is the family of the mail that has met its fault.
pub fn scope_of_fault(scope: &str, reason: &str, refused: Option<&Family>, providers: &Providers) -> String {
    let is_family = scope != "*" && !scope.starts_with(PAUSE_PREFIX);
    let is_for_provider = PauseEnd::of(reason) == PauseEnd::Probe
        && !may_be_of_one_family(reason, refused.filter(|family| family.name == scope));
    if is_spread(providers) && is_family && is_for_provider {
        return pause_scope(providers.of_family(scope));
    }
    scope.to_owned()
}

/// The scope under which people see a stored pause. `all` has each pause's scope and that of its fault. A family that
/// is paused alone keeps its name, since nothing else is held, and its sender or provider may have changed since.
pub fn shown_scope(scope: &str, all: &[(&str, String)]) -> String {
    let own = all
        .iter()
        .find(|(stored, _)| *stored == scope)
        .map_or(scope, |(_, fault)| fault);
    let is_shared = all
        .iter()
        .any(|(stored, fault)| fault == own && ![scope, own].contains(stored));
    if is_shared { own } else { scope }.to_owned()
}
