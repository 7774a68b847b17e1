//! What the handler of an operation takes, and what it returns.

use super::failure::database_failed;
use crate::config::Config;
use crate::db::publish::Reservation;
use crate::http::auth::Operator;
use crate::http::message::{Request, Response};
use crate::http::responses::ProblemDocument;
use crate::mail::codes::RefusalCode;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// An operator's request. Each handler takes out of it what it needs.
pub(crate) struct Context<'a, W> {
    pub(crate) world: &'a W,
    pub(crate) config: &'a Config,
    pub(crate) request: &'a Request<'a>,
    pub(crate) operator: &'a Operator,
    /// The value of the path's placeholder, as it was sent; empty where the operation's path has none.
    pub(crate) value: &'a str,
    /// The id under which the operation runs at most once, if the request has one.
    pub(crate) order_id: Option<&'a str>,
}

impl<W> Context<'_, W> {
    /// The unchecked note of an operation that takes nothing else in its body.
    pub(crate) fn only_note(&self) -> Result<Option<String>, Response> {
        #[derive(serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Arguments {
            note: Option<String>,
        }
        Ok(self.request.json_body::<Arguments>()?.note)
    }
}

/// An operation's response with what goes with it. A handler that has nothing to add returns the response alone.
pub(crate) struct Done<T> {
    pub(crate) response: T,
    pub(crate) status: u16,
    /// As in a [`Response`].
    pub(crate) to_publish: Vec<Reservation>,
    pub(crate) sweeps: bool,
    pub(crate) is_dry_run: bool,
}

impl<T> From<T> for Done<T> {
    fn from(response: T) -> Self {
        Self {
            response,
            status: 200,
            to_publish: Vec::new(),
            sweeps: false,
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
            sweeps: self.sweeps,
            is_dry_run: self.is_dry_run,
        }
    }

    /// The same, after which the mails that are due go to the queue.
    pub(crate) fn then_sweep(self) -> Self {
        Self { sweeps: true, ..self }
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

    /// The response to a request that is no operation.
    pub(crate) fn respond<W: World>(self, world: &W) -> Response {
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
