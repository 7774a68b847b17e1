//! A gate for worlds that have no form users.

use sealpost::ports::{Gate, Proof};

/// Everybody may pass, and everybody is a person.
#[derive(Clone, Copy, Debug, Default)]
pub struct OpenGate;

impl Gate for OpenGate {
    async fn has_room(&self, _visitor: &str) -> bool {
        true
    }

    async fn is_person(&self, _proof: Proof<'_>) -> Option<bool> {
        Some(true)
    }
}
