//! Protects public forms with the platform's rate limiter and with Turnstile.

use core::time::Duration;

use worker::{Env, Headers, RateLimiter};

use super::net::{post, read, time_limit};
use sealpost::ports::{Gate, Proof};

/// The binding of the rate limiter. Without it, forms have no limit.
const LIMITER: &str = "FORM_LIMITER";
/// How long a form user waits for the check.
const CHECK_TIME_MAX: Duration = Duration::from_secs(5);
/// Bytes of its response that are read; a real one has a few hundred.
const CHECK_BYTES_MAX: usize = 16 * 1024;

/// The rate limiter and the Turnstile check.
#[derive(Default)]
pub(super) struct EdgeGate {
    limiter: Option<RateLimiter>,
}

impl EdgeGate {
    pub(super) fn of(env: &Env) -> Self {
        Self {
            limiter: env.rate_limiter(LIMITER).ok(),
        }
    }
}

impl Gate for EdgeGate {
    /// If the rate limiter fails, the form is let through: it only guards against floods.
    async fn has_room(&self, visitor: &str) -> bool {
        match &self.limiter {
            Some(limiter) => match limiter.limit(visitor.to_owned()).await {
                Ok(outcome) => outcome.success,
                Err(_) => true,
            },
            None => true,
        }
    }

    async fn is_person(&self, proof: Proof<'_>) -> Option<bool> {
        let headers = Headers::new();
        headers.set("content-type", "application/json").ok()?;
        let body = serde_json::json!({
            "secret": proof.secret,
            "response": proof.token,
            "remoteip": proof.visitor,
            "idempotency_key": proof.key,
        });
        let signal = time_limit(CHECK_TIME_MAX);
        let response = post(proof.url, headers, body.to_string(), &signal).await.ok()?;
        let result = read(response, CHECK_BYTES_MAX).await?;
        let result: serde_json::Value = serde_json::from_slice(&result).ok()?;
        let passed = result.get("success")?.as_bool()?;
        let codes = result.get("error-codes").and_then(serde_json::Value::as_array);
        // An error in our own request says nothing about the visitor.
        let ours = [
            "missing-input-secret",
            "invalid-input-secret",
            "bad-request",
            "internal-error",
        ];
        let asked_wrongly = codes
            .into_iter()
            .flatten()
            .filter_map(serde_json::Value::as_str)
            .any(|code| ours.contains(&code));
        (passed || !asked_wrongly).then_some(passed)
    }
}
