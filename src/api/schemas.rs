//! The types that each route and operation takes and answers. `tests/docs/openapi.rs` writes their schemas into
//! `docs/openapi.json`, and the contract tests check the Worker's answers against that.

pub use schemars;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde_json::{Map, Value};

use super::emails::{errors, schema as email_request, send, stored};
use super::{events, flows, forms, letters, receipts, replays, resubscribe};
use crate::extras::flows::schema as flow_request;
use crate::http::answers::{Items, Paged, ProblemDocument};
use crate::mail::intent::schema as intent_request;
use crate::operate::{
    self, cancel, causes, explain, forget, health, mails, message, pauses, purge, queues, rates, reveal, search,
    send_again, story, suppressions, timeline, try_now, unknown, unreadable, watch, webhook,
};

/// The bodies of a route or an operation, by its method and path. The request of an operation follows from its arguments.
#[rustfmt::skip]
pub fn bodies(name: &str) -> Option<Bodies> {
    Some(match name {
        "POST /v1/intents" => json::<letters::Recorded>().takes::<intent_request::IntentsRequest>(),
        "GET /v1/intents" => json::<letters::Standings>(),
        "GET /v1/events" => json::<events::EventPage>(),
        "POST /v1/replays" => json::<replays::ReplayAnswer>().also(200).takes::<intent_request::ReplayRequest>(),
        "POST /v1/wake" => json::<letters::Standings>().takes::<letters::WakeRequest>(),
        "POST /v1/resubscribe" => json::<resubscribe::Resubscribed>().takes::<resubscribe::ResubscribeRequest>(),

        "POST /emails" => json::<send::EmailId>().takes::<email_request::EmailRequest>(),
        "POST /emails/batch" => json::<send::EmailBatch>().takes::<email_request::EmailBatchRequest>(),
        "GET /emails" => json::<stored::EmailList>(),
        "GET /emails/{id}" => json::<stored::WholeEmail>(),
        "PATCH /emails/{id}" => json::<stored::ChangedEmail>().takes::<email_request::EmailUpdateRequest>(),
        "POST /emails/{id}/cancel" => json::<stored::ChangedEmail>(),

        "POST /v1/flows/demo-requests" => json::<forms::FormRecorded>().takes::<flow_request::DemoRequest>(),
        "POST /v1/flows/applications" => json::<forms::FormRecorded>().takes::<flow_request::ApplicationRequest>(),
        "POST /v1/flows/pledges" => json::<forms::FormRecorded>().takes::<flow_request::PledgeRequest>(),
        "GET /v1/flows/applications" => json::<Paged<flows::ShownApplication>>(),
        "GET /v1/flows/applications/{id}" => json::<flows::ShownApplication>(),
        "POST /v1/flows/applications/{id}/decision" => json::<flows::Decided>().takes::<flow_request::DecisionRequest>(),
        "POST /v1/flows/invitations" => json::<flows::Invited>().takes::<flow_request::InvitationsRequest>(),
        "GET /v1/flows/invitations" => json::<Paged<flows::ShownInvitation>>(),
        "GET /v1/flows/invitations/{id}" => json::<flows::ShownInvitation>(),
        "POST /v1/flows/renewal-notices" => json::<flows::NoticesRecorded>().takes::<flow_request::NoticesRequest>(),

        "POST /v1/receipts/{provider}" => json::<receipts::Received>().takes::<Foreign>(),
        "POST /mcp" => json::<Foreign>().also(202).also(400).also(403).also(404).takes::<Foreign>(),
        "GET /health" => json::<health::Health>().also(503),
        "GET /metrics" => text("text/plain"),
        "GET /v1/unsubscribe/{token}" | "POST /v1/unsubscribe/{token}" => text(HTML),
        "GET /dashboard" | "POST /dashboard" | "GET /dashboard/{page}" | "POST /dashboard/{page}" => text(HTML),

        "GET /v1/alarms" => json::<Items<watch::RaisedAlarm>>(),
        "GET /v1/causes" => json::<Items<causes::Holdup>>(),
        "GET /v1/webhook/undelivered" => json::<Paged<webhook::UndeliveredEvent>>(),
        "POST /v1/webhook/retry" => json::<webhook::RetriedEvents>(),
        "GET /v1/queues" => json::<Items<queues::Queue>>(),
        "GET /v1/queues/{queue}/stats" => json::<queues::QueueStats>(),
        "GET /v1/mails" => json::<Paged<mails::Mail>>(),
        "GET /v1/queues/{queue}/dead-letters" => json::<Paged<queues::DeadMail>>(),
        "POST /v1/queues/{queue}/retry-dead" => json::<queues::RetriedMails>(),
        "POST /v1/queues/{queue}/try-now" => json::<try_now::Woken>(),
        "POST /v1/queues/{queue}/purge" => json::<purge::Purged>(),
        "GET /v1/explain/{id}" => json::<explain::Explained>(),
        "GET /v1/intents/{id}" => json::<story::Story>(),
        "POST /v1/intents/{id}/cancel" => json::<cancel::Canceled>(),
        "POST /v1/intents/{id}/reveal" => json::<reveal::Revealed>(),
        "GET /v1/intents/{id}/timeline" => json::<timeline::Timeline>(),
        "POST /v1/intents/{id}/message" => json::<message::ShownMessage>(),
        "POST /v1/intents/{id}/send-again" => json::<send_again::NewCopy>().also(202),
        "POST /v1/mails/search" => json::<search::FoundMails>(),
        "POST /v1/mails/reveal" => json::<Items<reveal::RevealedMail>>(),
        "GET /v1/rates" => json::<rates::Rates>(),
        "GET /v1/unknown" => json::<Paged<unknown::UnknownMail>>(),
        "POST /v1/unknown/{id}/resolve" => json::<unknown::Resolved>().also(202),
        "POST /v1/unknown/{id}/look-up" => json::<unknown::LookedUp>(),
        "GET /v1/suppressions" => json::<Paged<suppressions::Suppression>>(),
        "POST /v1/suppressions" | "POST /v1/suppressions/lift" => json::<suppressions::Suppression>(),
        "POST /v1/suppressions/look-up" => json::<suppressions::Recipient>(),
        "POST /v1/recipients/forget" => json::<forget::Forgotten>(),
        "GET /v1/parking" => json::<Paged<unreadable::Parked>>(),
        "GET /v1/parking/{hash}" => json::<unreadable::ParkedWithBody>(),
        "POST /v1/parking/{hash}/replay" => json::<unreadable::ReplayedInput>(),
        "POST /v1/parking/{hash}/discard" => json::<unreadable::Parked>(),
        "POST /v1/parking/discard" => json::<unreadable::Discarded>(),
        "GET /v1/pauses" => json::<Items<pauses::ShownPause>>(),
        "POST /v1/pauses" => json::<pauses::PauseSet>(),
        "POST /v1/pauses/{scope}/lift" => json::<pauses::PauseLifted>(),
        "GET /v1/undelivered" => json::<Paged<watch::UndeliveredMail>>(),
        "GET /v1/reconciliation" => json::<Items<watch::ReconciledDay>>(),
        "GET /v1/reconciliation/{day}" => json::<watch::Differences>(),
        "POST /v1/reconciliation/{day}/accept" => json::<watch::MissingAccepted>(),
        "GET /v1/audit" => json::<Paged<watch::LogEntry>>(),
        "GET /v1/replays" => json::<Items<operate::replays::ListedReplay>>(),
        "GET /v1/replays/{batch}" => json::<operate::replays::ReplaySummary>(),
        _ => return None,
    })
}

/// The media type of a page.
pub const HTML: &str = "text/html";
/// The schema of a refusal.
pub const PROBLEM: ToSchema = SchemaGenerator::subschema_for::<ProblemDocument>;
/// The schema of a refusal below `/emails`.
pub const RESEND_ERROR: ToSchema = SchemaGenerator::subschema_for::<errors::ResendError>;

/// An object that another specification describes: a provider's event, or a message of JSON-RPC.
type Foreign = Map<String, Value>;

/// Makes the schema of a type, and leaves those of its parts with the generator.
pub type ToSchema = fn(&mut SchemaGenerator) -> Schema;

/// What a route or an operation takes and answers.
pub struct Bodies {
    /// Its JSON request, if it takes one.
    pub request: Option<ToSchema>,
    /// The media type of its answer.
    pub media_type: &'static str,
    /// Its answer.
    pub answer: ToSchema,
    /// The statuses that this answer may have beside the usual one.
    pub other_statuses: Vec<u16>,
}

fn json<T: JsonSchema>() -> Bodies {
    Bodies {
        request: None,
        media_type: "application/json",
        answer: SchemaGenerator::subschema_for::<T>,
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
    fn takes<T: JsonSchema>(mut self) -> Self {
        self.request = Some(SchemaGenerator::subschema_for::<T>);
        self
    }

    fn also(mut self, status: u16) -> Self {
        self.other_statuses.push(status);
        self
    }
}
