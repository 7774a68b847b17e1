//! Protects public forms from spam with the platform's rate limiter and with Turnstile, Cloudflare's captcha.

use core::time::Duration;

use serde_json::{Value, json};
use worker::{Env, Headers};

use super::net::{post_json, read, time_limit};
use sealpost::ports::{Gate, Proof, RateLimit};

/// The binding of the rate limiter. Without it, public forms are closed.
const LIMITER: &str = "FORM_LIMITER";
/// How long a visitor waits for the Turnstile check.
const CHECK_TIME_MAX: Duration = Duration::from_secs(5);
/// The size limit for Turnstile's response. A real one has a few hundred bytes.
const CHECK_BYTES_MAX: usize = 16 * 1024;

/// The rate limiter and the Turnstile check.
pub(super) struct EdgeGate(pub(super) Env);

impl Gate for EdgeGate {
    async fn rate_limit(&self, visitor: &str) -> RateLimit {
        let Ok(limiter) = self.0.rate_limiter(LIMITER) else {
            return RateLimit::Missing;
        };
        match limiter.limit(visitor.to_owned()).await {
            Ok(outcome) if outcome.success => RateLimit::Within,
            Ok(_) => RateLimit::Exceeded,
            Err(_) => RateLimit::Failed,
        }
    }

    /// Verifies the visitor's captcha token. Returns `None` if Turnstile is unreachable or gives no verdict.
    async fn is_person(&self, proof: Proof<'_>) -> Option<bool> {
        let body = json!({
            "secret": proof.secret,
            "response": proof.token,
            "remoteip": proof.visitor,
            // A UUID of the submitted form, which lets the same token be checked again for that form.
            "idempotency_key": proof.key,
        });
        let signal = time_limit(CHECK_TIME_MAX);
        let response = post_json(proof.url, Headers::new(), body.to_string(), &signal)
            .await
            .ok()?;
        let result = read(response, CHECK_BYTES_MAX).await?;
        let result: Value = serde_json::from_slice(&result).ok()?;
        let passed = result.get("success")?.as_bool()?;
        let codes = result.get("error-codes").and_then(Value::as_array);
        // These errors are our fault or Turnstile's, so they are no verdict on the visitor.
        let service_errors = [
            "missing-input-secret",
            "invalid-input-secret",
            "bad-request",
            "internal-error",
        ];
        let has_service_error = codes
            .into_iter()
            .flatten()
            .filter_map(Value::as_str)
            .any(|code| service_errors.contains(&code));
        (passed || !has_service_error).then_some(passed)
    }
}
