//! The types and helpers shared by all handlers of the operators' API.

use super::failure::database_failed;
use crate::config::Config;
use crate::db::operate::operator_log::Attribution;
use crate::db::publish::MailToPublish;
use crate::http::auth::Operator;
use crate::http::lists;
use crate::http::message::{Request, Response};
use crate::http::responses::{ProblemDocument, Time};
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// An alias for the main queue that works in every deployment.
pub(super) const MAIN_QUEUE: &str = "main";
/// The most mail ids in one request: a page of any list.
const IDS_MAX: usize = 100;

/// An authenticated operator's request, with everything that a handler may need.
pub(crate) struct Context<'a, W> {
    pub(crate) world: &'a W,
    pub(crate) config: &'a Config,
    pub(crate) request: &'a Request<'a>,
    pub(crate) operator: &'a Operator,
    /// The raw value of the path parameter, such as `{id}`; empty if the path has none.
    pub(crate) path_parameter: &'a str,
    /// The id under which the operation runs at most once, if the request has one.
    pub(crate) operation_id: Option<&'a str>,
    /// Whether its transactions are rolled back.
    pub(crate) is_dry_run: bool,
}

impl<W: World> Context<'_, W> {
    /// Checks the operator's note, and returns what the operator log records about this request: who, why and when.
    pub(crate) fn attribution<'b>(&'b self, note: Option<&'b str>) -> Result<Attribution<'b>, Response> {
        // The check returns `None` for a blank note, which is not recorded.
        let note = lists::note(note.map(str::to_owned))?.and(note);
        Ok(self.operator.attribution(note, self.world.now()))
    }

    /// The mail's id in the path. A malformed id is refused as not found.
    pub(crate) fn mail_id(&self) -> Result<&str, Response> {
        if is_outbox_id(self.path_parameter) {
            Ok(self.path_parameter)
        } else {
            Err(no_such_intent())
        }
    }

    /// Checks that the path names the main queue. Cloudflare's dead-letter queue is not accepted, because dead letters
    /// are stored in the database and not there.
    pub(crate) fn require_main_queue(&self) -> Result<(), Response> {
        if self.path_parameter == MAIN_QUEUE || self.path_parameter == self.config.queue_name {
            return Ok(());
        }
        Err(Response::problem(
            RefusalCode::NoSuchQueue,
            "Name the main queue: main, or as QUEUE_NAME has it.",
        ))
    }

    /// Parses a body whose only field is the optional `note`. The note itself is not validated here.
    pub(crate) fn only_note(&self) -> Result<Option<String>, Response> {
        #[derive(serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Arguments {
            note: Option<String>,
        }
        Ok(self.request.json_body::<Arguments>()?.note)
    }
}

/// Whether an argument lists 1 to [`IDS_MAX`] well-formed mail ids.
pub(super) fn are_mail_ids(ids: &[String]) -> bool {
    (1..=IDS_MAX).contains(&ids.len()) && ids.iter().all(|id| is_outbox_id(id))
}

/// Parses an optional RFC 3339 argument, and fails with `refusal` if it is malformed.
pub(super) fn optional_time(text: Option<&str>, refusal: impl Fn() -> Failure) -> Result<Option<Millis>, Failure> {
    text.map(Millis::parse_rfc3339).transpose().map_err(|_| refusal())
}

/// A successful response with its HTTP status and follow-up work. A handler can also return the bare response, which
/// means 200 and no follow-up.
pub(crate) struct Done<T> {
    pub(crate) response: T,
    pub(crate) status: u16,
    /// The mails to queue after the response is sent.
    pub(crate) to_publish: Vec<MailToPublish>,
    /// Whether to queue all due mails after the response, instead of waiting for the job that runs every minute.
    pub(crate) publishes_due: bool,
    /// Whether the operation was only a trial that changed nothing. The response is then marked as such.
    pub(crate) is_dry_run: bool,
}

impl<T> From<T> for Done<T> {
    fn from(response: T) -> Self {
        Self {
            response,
            status: 200,
            to_publish: Vec::new(),
            publishes_due: false,
            is_dry_run: false,
        }
    }
}

impl<T> Done<T> {
    pub(crate) fn map<U>(self, wrap: fn(T) -> U) -> Done<U> {
        Done {
            response: wrap(self.response),
            status: self.status,
            to_publish: self.to_publish,
            publishes_due: self.publishes_due,
            is_dry_run: self.is_dry_run,
        }
    }

    /// Requests that all due mails be queued after the response.
    pub(crate) fn then_publish_due(self) -> Self {
        Self {
            publishes_due: true,
            ..self
        }
    }
}

/// Why a request failed.
pub(crate) enum Failure {
    /// It is refused with this response.
    Refused(Response),
    /// The database failed.
    Database(DatabaseError),
}

impl Failure {
    pub(crate) fn refused(code: RefusalCode, detail: &'static str) -> Self {
        Self::Refused(Response::problem(code, detail))
    }

    pub(super) fn invalid_query(detail: &'static str) -> Self {
        Self::refused(RefusalCode::QueryInvalid, detail)
    }

    pub(super) fn invalid_selection(detail: &'static str) -> Self {
        Self::refused(RefusalCode::SelectionInvalid, detail)
    }

    /// Converts the failure to an HTTP response, for endpoints outside the operators' API.
    pub(crate) fn respond(self, world: &impl World) -> Response {
        match self {
            Self::Refused(response) => response,
            Self::Database(error) => database_failed(world, &error),
        }
    }
}

impl From<Response> for Failure {
    fn from(refusal: Response) -> Self {
        Self::Refused(refusal)
    }
}

impl From<ProblemDocument> for Failure {
    fn from(problem: ProblemDocument) -> Self {
        Self::Refused(problem.into())
    }
}

impl From<DatabaseError> for Failure {
    fn from(error: DatabaseError) -> Self {
        Self::Database(error)
    }
}

/// The error response for an unknown mail id.
pub(crate) fn no_such_intent() -> Response {
    Response::problem(
        RefusalCode::NoSuchIntent,
        "There is no intent with this id. Check the id and the environment.",
    )
}

/// Wraps a timestamp so that it is serialised as RFC 3339.
pub(crate) fn time(unix_ms: i64) -> Time {
    Time(Millis::new(unix_ms))
}
