//! The request and response types of each route and operation. `tests/docs/openapi.rs` writes their schemas into
//! `docs/openapi.json`, and the contract tests check the Worker's responses against that file.

pub use schemars;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde_json::{Map, Value};

use super::emails::{errors, send, stored, translate};
use super::{events, flows, forms, intents, letterbox, provider_events, replays, resubscribe};
use crate::flows::{applications, demo_requests, invitations, pledges, renewals};
use crate::http::responses::{Paged, ProblemDocument};
use crate::mail::intent;
use crate::operate::catalogue::{Operation, response_schema};
use crate::operate::health;

/// Returns the body types for a method and path, such as `GET /health`.
///
/// `json::<T>()` gives the type of the response. The routes of operators' actions (*operations*) are not listed here:
/// their types come from `operate::catalogue`.
#[rustfmt::skip]
pub fn bodies(name: &str) -> Option<Bodies> {
    Some(match name {
        "POST /v1/intents" => json::<intents::Recorded>().with_request::<intent::IntentsRequest>(),
        "GET /v1/intents" => json::<letterbox::IntentStates>(),
        "GET /v1/events" => json::<events::EventPage>(),
        "POST /v1/replays" => json::<replays::ReplayResponse>().or_status(200).with_request::<intent::replay::ReplayBody>(),
        "POST /v1/wake" => json::<letterbox::IntentStates>().with_request::<letterbox::WakeRequest>(),
        "POST /v1/resubscribe" => json::<resubscribe::Resubscribed>().with_request::<resubscribe::ResubscribeRequest>(),

        "POST /emails" => json::<send::EmailId>().with_request::<translate::bodies::EmailRequest>(),
        "POST /emails/batch" => json::<send::EmailBatch>().with_request::<translate::bodies::EmailBatchRequest>(),
        "GET /emails" => json::<stored::EmailList>(),
        "GET /emails/{id}" => json::<stored::WholeEmail>(),
        "PATCH /emails/{id}" => json::<stored::ChangedEmail>().with_request::<translate::bodies::EmailUpdateRequest>(),
        "POST /emails/{id}/cancel" => json::<stored::ChangedEmail>(),

        "POST /v1/flows/demo-requests" => json::<forms::FormRecorded>().with_request::<demo_requests::DemoRequest>(),
        "POST /v1/flows/applications" => json::<forms::FormRecorded>().with_request::<applications::ApplicationRequest>(),
        "POST /v1/flows/pledges" => json::<forms::FormRecorded>().with_request::<pledges::PledgeRequest>(),
        "GET /v1/flows/applications" => json::<Paged<flows::ShownApplication>>(),
        "GET /v1/flows/applications/{id}" => json::<flows::ShownApplication>(),
        "POST /v1/flows/applications/{id}/decision" => json::<flows::Decided>().with_request::<applications::DecisionRequest>(),
        "POST /v1/flows/invitations" => json::<flows::Invited>().with_request::<invitations::InvitationsRequest>(),
        "GET /v1/flows/invitations" => json::<Paged<flows::ShownInvitation>>(),
        "GET /v1/flows/invitations/{id}" => json::<flows::ShownInvitation>(),
        "POST /v1/flows/renewal-notices" => json::<flows::NoticesRecorded>().with_request::<renewals::NoticesRequest>(),

        "POST /v1/receipts/{provider}" => json::<provider_events::Received>().with_request::<ExternalObject>(),
        "POST /mcp" => json::<ExternalObject>().or_status(202).or_status(400).or_status(403).or_status(404).with_request::<ExternalObject>(),
        "GET /health" => json::<health::Health>().or_status(503),
        "GET /metrics" => text("text/plain"),
        "GET /v1/unsubscribe/{token}" | "POST /v1/unsubscribe/{token}" => text(HTML),
        "GET /dashboard" | "POST /dashboard" | "GET /dashboard/{page}" | "POST /dashboard/{page}" => text(HTML),

        _ => {
            let (method, path) = name.split_once(' ')?;
            let (operation, _) = Operation::at(method, path)?;
            let bodies = Bodies { response: response_schema(operation)?, ..json::<ExternalObject>() };
            // These may record a new mail.
            if matches!(operation.name, "send_again" | "resolve") { bodies.or_status(202) } else { bodies }
        }
    })
}

/// The media type of a page.
pub const HTML: &str = "text/html";
/// The schema of a refusal.
pub const PROBLEM: ToSchema = SchemaGenerator::subschema_for::<ProblemDocument>;
/// The schema of a refusal below `/emails`.
pub const RESEND_ERROR: ToSchema = SchemaGenerator::subschema_for::<errors::ResendError>;

/// An object that another specification describes: a provider's event, or a message of JSON-RPC.
type ExternalObject = Map<String, Value>;

/// Generates the schema of a type, and registers the schemas of its nested types with the generator.
pub type ToSchema = fn(&mut SchemaGenerator) -> Schema;

/// The request and response bodies of a route or an operation.
pub struct Bodies {
    /// Its JSON request, if it takes one.
    pub request: Option<ToSchema>,
    /// The media type of its response.
    pub media_type: &'static str,
    /// Its response.
    pub response: ToSchema,
    /// The statuses that this response may have beside the usual one.
    pub other_statuses: Vec<u16>,
}

fn json<T: JsonSchema>() -> Bodies {
    Bodies {
        request: None,
        media_type: "application/json",
        response: SchemaGenerator::subschema_for::<T>,
        other_statuses: Vec::new(),
    }
}

fn text(media_type: &'static str) -> Bodies {
    Bodies {
        media_type,
        ..json::<String>()
    }
}

impl Bodies {
    fn with_request<T: JsonSchema>(mut self) -> Self {
        self.request = Some(SchemaGenerator::subschema_for::<T>);
        self
    }

    fn or_status(mut self, status: u16) -> Self {
        self.other_statuses.push(status);
        self
    }
}
