//! The input and output types of the provider model, the fake Resend API.
//!
//! A send has two steps. `Model::arrive` validates a `Call` and returns an `Arrival`. If that holds a `Ticket`,
//! `Model::finish` accepts the mail and returns the `WireResponse`.

use super::effect::Wire;
use super::list::Validation;
use super::response::Reply;

/// The settings of the model.
#[derive(Clone, Copy, Debug)]
pub struct Settings {
    /// Requests a second; 0 for no limit. The model's default is 10, whereas Resend's own is 5.
    pub per_second: u32,
    /// Whether `@example.com` and `@test.com` may receive; Resend refuses them.
    pub example_domains_allowed: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            per_second: 10,
            example_domains_allowed: true,
        }
    }
}

/// The parts of an HTTP request that the model reads.
#[derive(Clone, Copy, Debug, Default)]
pub struct Call<'a> {
    /// The `Authorization` header.
    pub authorization: Option<&'a str>,
    /// The `User-Agent` header.
    pub user_agent: Option<&'a str>,
    /// The `Idempotency-Key` header.
    pub idempotency_key: Option<&'a str>,
    /// The body, byte for byte.
    pub body: &'a [u8],
    /// For a batch, how invalid mails are handled. `None` for a single mail.
    pub batch: Option<Validation>,
    /// Whether the request came through Cloudflare's binding: see [`super::binding`].
    pub is_binding: bool,
}

impl Call<'_> {
    /// The path of the endpoint that received this send.
    pub(super) const fn send_path(&self) -> &'static str {
        match self.batch {
            Some(_) => "/emails/batch",
            None if self.is_binding => "/binding",
            None => "/emails",
        }
    }
}

/// Identifies a send in progress. Numbers are never reused, so a ticket from before a reset matches no send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket(pub(super) u64);

/// A response, and how the network delivers it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WireResponse {
    /// The response.
    pub reply: Reply,
    /// Whether the response arrives, stalls or is lost.
    pub wire: Wire,
}

impl WireResponse {
    /// A response that arrives completely.
    pub(super) const fn whole(reply: Reply) -> Self {
        Self {
            reply,
            wire: Wire::Whole,
        }
    }

    /// The status that reaches the client, unless the connection is closed or the headers are withheld.
    pub(super) const fn received_status(&self) -> Option<u16> {
        match self.wire {
            Wire::Whole | Wire::StallBody => Some(self.reply.status),
            Wire::Cut | Wire::Stall | Wire::AfterRelease => None,
        }
    }
}

/// The result of the first step of a send.
#[derive(Debug)]
pub struct Arrival {
    /// The delay that an injected fault adds, in milliseconds.
    pub wait_ms: u64,
    /// The step that follows the delay.
    pub next: Next,
}

/// How a send continues after its arrival.
#[derive(Debug)]
pub enum Next {
    /// The request was refused or hit by a fault. No mail is accepted.
    Responded(WireResponse),
    /// The send is in progress, and a new idempotency key is locked. Complete it with [`super::model::Model::finish`].
    Running {
        /// For [`super::model::Model::finish`].
        ticket: Ticket,
        /// Whether the fault `hold` applies: the send must not finish before the test releases it (`POST /_/release`).
        held: bool,
    },
}
