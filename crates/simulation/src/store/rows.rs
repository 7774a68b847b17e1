//! These are the database's rows as the oracle, the simulation's invariant checker, reads them.

/// The columns of a mail's `outbox` row that the oracle checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutboxRow {
    pub id: String,
    /// The idempotency key for the provider.
    pub key: String,
    /// Its family.
    pub family: String,
    pub status: String,
    pub cause: String,
    /// The token and expiry of the claim, a consumer's temporary lock on the mail.
    pub claim_token: Option<String>,
    pub expires_at: Option<i64>,
    /// When the relay must next look at the mail. `None` once the mail is finished.
    pub relay_at: Option<i64>,
    pub next_attempt_at: Option<i64>,
    pub not_before: Option<i64>,
    pub not_after: Option<i64>,
    /// The hash of the mail's stored provider request.
    pub request_hash: Option<String>,
    /// The provider account of that request.
    pub provider_account: Option<String>,
    /// The provider of that request.
    pub provider: Option<String>,
    /// The id of that request, if it is a batch.
    pub batch: Option<String>,
    /// Its place in that request.
    pub position: Option<i64>,
    pub message_id: Option<String>,
    pub recipient_hash: String,
    pub updated_at: i64,
    /// The delivery status that the provider reported, such as `bounced`.
    pub delivery: Option<String>,
    /// The id of the original, if an operator sent it again because its outcome was unknown.
    pub resend_of: Option<String>,
    /// The id of the original, if this mail is an operator's copy.
    pub copy_of: Option<String>,
    /// For a copy to one address, the hash of the recipient for whom it stands. It is empty if that is nobody.
    pub copy_for: Option<String>,
    /// When an operator resolved its unknown outcome.
    pub resolved_at: Option<i64>,
    pub seq: i64,
    /// How often the mail was put into the queue.
    pub publish_count: i64,
    /// The number of attempts that the provider may have accepted.
    pub doubts: i64,
    pub revision: i64,
    /// Whether this is bulk mail, which only the relay publishes.
    pub bulk: bool,
    pub priority: u8,
    pub created_at: i64,
}

impl OutboxRow {
    pub fn is_held_by_a_pause(&self) -> bool {
        self.status == "retry" && ["paused", "provider_down", "provider_refuses"].contains(&self.cause.as_str())
    }
}

/// A row of `pauses`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PauseRow {
    pub reason: String,
    pub until: i64,
    /// The token of the invocation that is testing whether the pause can end.
    pub probe: Option<String>,
    /// How often in a row the pause was renewed.
    pub strikes: i64,
    pub created_at: i64,
}

impl PauseRow {
    /// Whether the pause lets most mail through. It then holds only bulk mail, and non-urgent mail that was refused
    /// before.
    pub fn is_partial(&self) -> bool {
        ["refusal_unexplained", "testing_recipient", "provider_refuses"].contains(&self.reason.as_str())
    }
}

/// The columns of an `attempts` row that the oracle checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AttemptRow {
    pub outbox_id: String,
    /// The token of the claim under which the attempt was made.
    pub claim_token: String,
    /// `None` until the result of the provider call is stored.
    pub outcome: Option<String>,
    /// Whether acceptance is ruled out: by an operator, by a later refusal, or because SMTP has not reached the final
    /// dot.
    pub is_ruled_out: bool,
    /// The idempotency key of the attempt's provider request.
    pub request: String,
}

impl AttemptRow {
    /// Whether the outcome is anything but a clear refusal, so that the mail may have been accepted.
    pub fn is_unclear(&self) -> bool {
        !matches!(self.outcome.as_deref(), Some("throttled" | "not_sent" | "refused"))
    }
}

/// A mail's change of status, as the database's triggers logged it.
pub struct EventRow {
    pub seq: i64,
    pub outbox_id: String,
    pub from: Option<String>,
    pub to: String,
    pub cause: String,
    pub at: i64,
}

/// A provider event that was matched to a mail, or an unsubscription.
pub struct ProviderEventRow {
    pub unique_name: String,
    pub outbox_id: String,
    pub event_type: String,
    pub at: i64,
    pub recorded_at: i64,
}
