//! A fake for the checks that protect public forms: the rate limit per visitor, and the Turnstile bot check.

use sealpost::ports::{Gate, Proof, RateLimit};

/// Never rate-limits a visitor. The bot check passes only for the token `person`.
pub struct TestGate;

impl Gate for TestGate {
    async fn rate_limit(&self, _visitor: &str) -> RateLimit {
        RateLimit::Within
    }

    async fn is_person(&self, proof: Proof<'_>) -> Option<bool> {
        Some(proof.token == "person")
    }
}
