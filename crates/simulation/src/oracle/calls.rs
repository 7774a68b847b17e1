//! The part of the simulation's oracle (its checker of invariants) that checks each call to a mail provider.
//!
//! A fact is a business event that should cause one mail, a row is that mail in `outbox`, and `key` is the call's
//! idempotency key. A batch call carries several rows. A call is *unclear* if the Worker cannot tell whether the
//! provider accepted it, as after a timeout. Its mails are then in doubt, until a late response or an event proves them
//! sent. The invariants are:
//!
//! - A resend (a new mail that an operator sends in place of one in doubt) stops once its original is proved sent.
//! - Every call under one key sends the bytes that were frozen before the first call. Violation messages call this
//!   stored request "the seal".
//! - A call needs a live claim, the right account and a permitted time.
//! - No call goes to an address that was suppressed before the claim.

use sha2::{Digest as _, Sha256};

use super::{Claim, Invocation, KnownOutcome, Oracle, Role, State};
use crate::full_messages::REQUESTED_FAMILY;
use crate::invariant::Invariant;
use crate::store::OutboxRow;
use crate::times::is_quiet;
use sealpost::config::policy::Policy;
use sealpost::mail::family::Mode;
use sealpost::ports::CallResult;

/// An index into the oracle's list of calls.
pub type CallId = usize;

/// A call to a provider, as the simulation observed it.
#[derive(Clone, Debug)]
pub struct Call {
    /// The idempotency key.
    pub key: String,
    pub provider: &'static str,
    pub at: i64,
    /// What the Worker could conclude. `None` while the call is running, or if the Worker crashed.
    pub learned: Option<KnownOutcome>,
    /// Whether the provider accepted a mail in this call.
    pub accepted: bool,
    /// The ids of its rows.
    pub rows: Vec<String>,
    /// The tokens of the claims that its rows had at its start.
    pub claims: Vec<String>,
    /// Whether the Worker has stopped waiting for the response.
    pub has_ended: bool,
}

impl Call {
    /// Whether the Worker cannot tell if the provider accepted the call.
    pub fn is_unclear(&self) -> bool {
        matches!(self.learned, None | Some(KnownOutcome::Doubt))
    }
}

/// A call that is starting.
#[derive(Clone, Copy)]
struct NewCall<'a> {
    who: Invocation,
    now: i64,
    key: &'a str,
    body: &'a str,
    provider: &'a str,
    provider_account: &'a str,
}

impl Oracle {
    /// Checks and records a call that is starting.
    pub fn check_call_start(
        &self,
        who: Invocation,
        now: i64,
        key: &str,
        body: &str,
        provider: &'static str,
        provider_account: &str,
    ) -> CallId {
        let mut state = self.inner.borrow_mut();
        let state = &mut *state;
        state.check_same_bytes(key, body, provider);
        for fact in state.facts_in(body) {
            state.check_recipients_and_files(&fact, key, body);
            state.check_single_key(&fact, key);
        }
        state.check_link_in_request(key, body);
        state.check_call_allowed(NewCall {
            who,
            now,
            key,
            body,
            provider,
            provider_account,
        });
        state.check_rate_limits(who, now, key, provider);
        state.check_priority_order(who, key, provider);
        state.check_single_probe_call(who, key);
        state.charge_daily_limit(who, now, key);
        // Count inline sends for the coverage report: the invocation that recorded the mail calls the provider itself.
        if who.role == Role::Intake {
            state.report.count_situation(match provider {
                "cloudflare" => "at once: a call to Cloudflare",
                "resend" => "at once: a call to Resend",
                _ => "at once: a call to SES or a mail server",
            });
        }
        let rows = state.rows_for_key(key);
        state.calls.push(Call {
            key: key.to_owned(),
            provider,
            at: now,
            learned: None,
            accepted: false,
            claims: rows.iter().filter_map(|row| row.claim_token.clone()).collect(),
            rows: rows.into_iter().map(|row| row.id).collect(),
            has_ended: false,
        });
        state.calls.len() - 1
    }

    /// Checks that the calling version of the Worker sends only families that its `policy` enables.
    ///
    /// After a rollback, the Worker may meet a mail whose family it does not know at all. It may call for such a mail
    /// in two cases:
    ///
    /// - The mail is in doubt from an earlier call, whose outcome only a retry reveals.
    /// - The mail is already `sent`, and its batch is being retried for the other members.
    pub fn check_families_live(&self, policy: &Policy, key: &str) {
        let mut state = self.inner.borrow_mut();
        for row in state.rows_for_key(key) {
            // The count includes the attempt of this call, which has no outcome yet.
            let has_earlier_unclear_call = state.unclear_attempts(&row) > 1;
            let may_send = match policy.family(&row.family) {
                Some(family) => family.mode == Mode::Live,
                None => has_earlier_unclear_call || row.status == "sent",
            };
            if !may_send {
                let what = format!("a call for {} by a version that does not send its family", row.id);
                state.add_violation(Invariant::OnlyPermittedCalls, what);
            }
        }
    }

    /// Records that the provider refused a call's body as malformed, so that no call under its key can be accepted.
    pub fn record_malformed(&self, call: CallId) {
        let mut state = self.inner.borrow_mut();
        let key = state.calls[call].key.clone();
        state.malformed.insert(key);
    }

    /// Whether the provider has refused the bytes of this call before.
    pub fn is_malformed(&self, call: CallId) -> bool {
        let state = self.inner.borrow();
        state.malformed.contains(&state.calls[call].key)
    }

    /// Records the response, timeout or disconnection with which a call ended for the Worker.
    pub fn record_call_end(&self, call: CallId, response: &CallResult) {
        let call = &mut self.inner.borrow_mut().calls[call];
        call.has_ended = true;
        call.learned = Some(match call.provider {
            // The simulated SMTP server has already reported the outcome.
            "smtp" => call.learned.unwrap_or(KnownOutcome::Doubt),
            _ => classify_response(response),
        });
    }
}

impl State {
    fn check_same_bytes(&mut self, key: &str, body: &str, provider: &str) {
        self.report.checked(Invariant::SameBytesOnRetry);
        let of_provider = format!("{provider} {key}");
        match self.bodies.get(&of_provider) {
            Some(first) if first != body => {
                self.add_violation(
                    Invariant::SameBytesOnRetry,
                    "two requests under one key differ".to_owned(),
                );
            }
            Some(_) => {}
            None => {
                self.bodies.insert(of_provider, body.to_owned());
            }
        }
    }

    /// Returns the token of this invocation's claim, if the row became `sent` while the invocation had an attempt open.
    ///
    /// For example, a call times out, and a Worker claims the mail to retry it. A delivery event then proves that the
    /// first call succeeded, which ends the claim. The Worker does not notice, and calls. That is harmless, because it
    /// repeats the same bytes under the same key, so the call is checked against the claim that ended.
    fn token_of_claim_ended_by_proof(&self, who: Invocation, row: &OutboxRow) -> Option<String> {
        let mut open = self
            .attempts
            .values()
            .filter(|attempt| row.status == "sent" && attempt.outbox_id == row.id && attempt.outcome.is_none())
            .map(|attempt| &attempt.claim_token);
        open.find(|token| self.made_claim(who, token)).cloned()
    }

    fn check_call_allowed(&mut self, call: NewCall<'_>) {
        self.report.checked(Invariant::OnlyPermittedCalls);
        let rows = self.rows_for_key(call.key);
        if rows.is_empty() {
            self.add_violation(Invariant::OnlyPermittedCalls, "a call without a row".to_owned());
        }
        for row in rows {
            // Retrying a batch does not send its `sent` members again: the provider recognises the key and returns the
            // same ids.
            if row.batch.is_some()
                && row.status == "sent"
                && self.token_of_claim_ended_by_proof(call.who, &row).is_none()
            {
                self.report.count_situation("batch: repeated with a mail that is sent");
                continue;
            }
            self.check_call_allowed_for(call, &row);
        }
    }

    /// Checks a call for one of its rows: the claim, the account, the bytes, the time and the suppressions.
    fn check_call_allowed_for(&mut self, call: NewCall<'_>, row: &OutboxRow) {
        let token = row
            .claim_token
            .clone()
            .or_else(|| self.token_of_claim_ended_by_proof(call.who, row));
        let token = token.as_ref();
        self.check_frozen_bytes(call.body, row);
        self.check_resend_is_needed(call, row, token);
        for what in self.permission_violations(call, row, token) {
            self.add_violation(Invariant::OnlyPermittedCalls, format!("a call for {} {what}", row.id));
        }
        self.check_not_suppressed(call, row, token);
    }

    /// Returns the claim with this token, if this invocation made it.
    fn claim_made_by(&self, who: Invocation, token: Option<&String>) -> Option<Claim> {
        let claim = *self.claims.get(token?)?;
        (claim.invocation == who.invocation).then_some(claim)
    }

    fn check_frozen_bytes(&mut self, body: &str, row: &OutboxRow) {
        let assembled = row
            .request_hash
            .as_ref()
            .and_then(|request_hash| self.assembled.get(request_hash));
        // A frozen request with stored files has placeholders, so its hash differs from the body's. Compare such a body
        // with the request that the oracle assembled.
        let is_frozen_body = match assembled {
            Some(assembled) => assembled == body,
            None => row.request_hash == Some(hex::encode(Sha256::digest(body.as_bytes()))),
        };
        if !is_frozen_body {
            self.add_violation(
                Invariant::SameBytesOnRetry,
                format!("{} is called with bytes that were not sealed", row.id),
            );
        }
    }

    /// Returns the ways in which a call violates `OnlyPermittedCalls` for this row, whose claim has `token`.
    fn permission_violations(&self, call: NewCall<'_>, row: &OutboxRow, token: Option<&String>) -> Vec<&'static str> {
        let NewCall {
            who,
            now,
            provider,
            provider_account,
            ..
        } = call;
        let mut problems = Vec::new();
        if self.claim_made_by(who, token).is_none() {
            problems.push("without its claim");
        }
        let worker_now = who.clock_at(now);
        let end = token.and_then(|token| self.claim_ends.get(token)).copied();
        if end.is_some_and(|end| worker_now + self.settings.call_ms > end) {
            problems.push("that outlasts its claim");
        }
        if row.provider_account.as_deref() != Some(provider_account) {
            problems.push("through another account than the seal's");
        }
        // Prefer the provider that the request had at the claim. The row's provider is overwritten if an
        // earlier copy through the other provider proves to be sent.
        let provider_at_claim = self.provider_at_claim.get(&row.id).unwrap_or(&row.provider);
        if provider_at_claim.as_deref() != Some(provider) {
            problems.push("through another provider than the seal's");
        }
        if row.not_before.is_some_and(|at| now + self.settings.skew_ms < at) {
            problems.push("before its time");
        }
        if row.not_after.is_some_and(|at| now - self.settings.skew_ms >= at) {
            problems.push("after its time");
        }
        problems.extend(self.timing_violations(&row.id, worker_now));
        problems.extend(self.retry_violations(call));
        problems
    }

    /// Returns the ways in which a call could duplicate an earlier, unclear one.
    fn retry_violations(&self, call: NewCall<'_>) -> Vec<&'static str> {
        let NewCall { now, key, provider, .. } = call;
        let mut problems = Vec::new();
        let unclear_calls = || self.calls.iter().filter(|call| call.key == key && call.is_unclear());
        if unclear_calls().any(|call| call.provider != provider) {
            problems.push("that another provider may have taken");
        }
        let first_unclear_at = unclear_calls().map(|call| call.at).min();
        // An unclear call may be retried only during the window in which the provider remembers its key. A provider
        // without a window would send the mail again, however soon the retry came.
        let is_forgotten = |called_at: i64| match self.settings.windows_ms.get(provider) {
            None | Some(0) => now >= called_at,
            Some(window_ms) => now - called_at > window_ms + self.settings.skew_ms,
        };
        if first_unclear_at.is_some_and(is_forgotten) {
            problems.push("after the window of an attempt in doubt");
        }
        problems
    }

    /// Checks that a resend stops once its original is proved sent. The cases are:
    ///
    /// - The proof came after the claim: the call is allowed, because the Worker decides from what the claim read.
    /// - The resend was itself in doubt under this key: the call is allowed, because only a retry reveals its outcome.
    /// - Otherwise the call is a needless duplicate.
    fn check_resend_is_needed(&mut self, call: NewCall<'_>, row: &OutboxRow, token: Option<&String>) {
        let claim = self.claim_made_by(call.who, token);
        // Transactions are numbered in order.
        let was_sent_before_claim = |id: &str| match (self.sent_in_transaction.get(id), claim) {
            (Some(sent_in_transaction), Some(claim)) => *sent_in_transaction < claim.transaction,
            _ => false,
        };
        let was_in_doubt = token.is_some_and(|token| {
            self.claimed_with_unclear_request
                .contains(&(token.clone(), row.id.clone(), call.key.to_owned()))
        });
        if self.original_was_proved_sent(&row.id, was_sent_before_claim) && !was_in_doubt {
            self.report.checked(Invariant::OneMailPerFact);
            let what = format!("a call for {}, whose first mail was proved before its claim", row.id);
            self.add_violation(Invariant::OneMailPerFact, what);
        }
    }

    fn check_not_suppressed(&mut self, call: NewCall<'_>, row: &OutboxRow, token: Option<&String>) {
        let Some(suppressing_transaction) = self.suppressed_since(row, call.body) else {
            return self.count_requested_mail_coverage(row, call.body);
        };
        self.report.checked(Invariant::SuppressionsRespected);
        let claim = self.claim_made_by(call.who, token);
        // The one exception is a batch of non-bulk mails that may have been accepted: only an identical retry reveals
        // the outcome of its other mails.
        let is_in_doubt = token.is_some_and(|token| self.was_claimed_in_doubt(token, row));
        if row.batch.is_some() && !row.bulk && is_in_doubt {
            self.report
                .count_situation("shared: repeated in spite of a suppression");
        } else if claim.is_some_and(|claim| suppressing_transaction < claim.transaction) {
            self.add_violation(
                Invariant::SuppressionsRespected,
                format!("a call for {} whose recipient was suppressed", row.id),
            );
        }
    }

    /// Counts the case that mail which its recipient asked for passes a suppression of all families (`*`).
    fn count_requested_mail_coverage(&mut self, row: &OutboxRow, body: &str) {
        if self.is_suppressed(&row.recipient_hash, "*")
            && row.family == REQUESTED_FAMILY
            && self
                .recipients_of(row)
                .first()
                .is_some_and(|first| body.contains(&first.address))
        {
            self.report.count_situation("requested: sent in spite of a complaint");
        }
    }

    /// Returns the ways in which a call at `now`, on the caller's clock, violates the mail's window or quiet hours.
    /// These come from the fact, because the row could be wrong.
    fn timing_violations(&self, id: &str, now: i64) -> Vec<&'static str> {
        let Some(expected_mail) = self.fact_of.get(id).and_then(|fact| self.facts.get(fact)) else {
            return Vec::new();
        };
        let times = &expected_mail.times;
        let mut problems = Vec::new();
        if times.opens.is_some_and(|at| now < at) {
            problems.push("before its window opens");
        }
        if times.closes.is_some_and(|at| now >= at) {
            problems.push("after its window closed");
        }
        if times.quiet.is_some_and(|hours| is_quiet(hours, now)) {
            problems.push("in its quiet hours");
        }
        problems
    }
}

/// Classifies a response. This is deliberately simple, and independent of the Worker's own classification.
fn classify_response(response: &CallResult) -> KnownOutcome {
    match response {
        CallResult::TimedOut | CallResult::Disconnected => KnownOutcome::Doubt,
        CallResult::Response { status, body, .. } => {
            let json = body
                .as_ref()
                .and_then(|body| serde_json::from_slice::<serde_json::Value>(body).ok());
            let is_id = |json: &serde_json::Value| {
                let id = ["id", "messageId", "MessageId"]
                    .iter()
                    .find_map(|name| json[name].as_str());
                id.is_some_and(|id| !id.is_empty())
            };
            let is_list = |json: &serde_json::Value| {
                let list = json["data"].as_array();
                list.is_some_and(|list| !list.is_empty() && list.iter().all(is_id))
            };
            let id = json.as_ref().is_some_and(|json| is_id(json) || is_list(json));
            match status {
                200..=299 if id => KnownOutcome::Accepted,
                200..=299 | 408 | 409 | 421 | 425 | 500..=599 => KnownOutcome::Doubt,
                // A 400 without JSON may come from a proxy, and so proves nothing.
                400 if json.is_none() => KnownOutcome::Doubt,
                _ => KnownOutcome::NotAccepted,
            }
        }
    }
}
