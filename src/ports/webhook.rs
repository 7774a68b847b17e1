//! The interface for delivering an event to an app, by HTTP or through a service binding.

use core::time::Duration;

/// One post of an event.
#[derive(Clone, Copy)]
pub struct Post<'a> {
    /// The endpoint's URL.
    pub url: &'a str,
    /// The service binding that carries it instead of the internet.
    pub binding: Option<&'a str>,
    /// Whether the event is passed to the bound Worker's `onEvent` method instead of being posted. A normal return
    /// counts as status 200.
    pub is_for_handler: bool,
    /// The event's id, which not every body has.
    pub event_id: &'a str,
    /// The headers of the signature.
    pub headers: &'a [(&'static str, String)],
    /// The event as JSON.
    pub body: &'a str,
    /// How long the endpoint may take.
    pub timeout: Duration,
}

/// Why an event was not delivered. Its text is the code that operators see.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PostError {
    /// The endpoint did not respond in time.
    #[error("timed_out")]
    TimedOut,
    /// There was no connection, or it broke.
    #[error("unreachable")]
    Unreachable,
    /// The endpoint responded with this status, which is not 2xx.
    #[error("http_{0}")]
    Status(u16),
    /// The binding leads to no method `onEvent`.
    #[error("handler_missing")]
    HandlerMissing,
    /// That method threw, or its Worker could not be reached.
    #[error("handler_failed")]
    HandlerFailed,
    /// `APP_WEBHOOK_SECRETS` has no secret for the endpoint, so nothing was posted.
    #[error("secret_missing")]
    SecretMissing,
    /// A newer version has recorded the event, and this one does not know its type.
    #[error("type_unknown")]
    TypeUnknown,
}

/// Posts events to an app.
pub trait WebhookSender {
    /// Makes exactly one request, follows no redirect, and returns the status of the response. Dropping the future ends the request.
    ///
    /// # Errors
    /// Why there is no status; the app may have got the event all the same.
    async fn post(&self, post: Post<'_>) -> Result<u16, PostError>;
}

/// The default sender, for which every post fails.
pub(super) struct NoSender;

impl WebhookSender for NoSender {
    async fn post(&self, _post: Post<'_>) -> Result<u16, PostError> {
        Err(PostError::Unreachable)
    }
}
