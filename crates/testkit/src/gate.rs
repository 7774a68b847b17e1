//! Visitors as a test wants them.

use sealpost::ports::{Gate, Proof};

/// Lets everybody through who is a person.
pub struct TestGate;

impl Gate for TestGate {
    async fn has_room(&self, _visitor: &str) -> bool {
        true
    }

    async fn is_person(&self, proof: Proof<'_>) -> Option<bool> {
        Some(proof.token == "person")
    }
}
