//! What the handler of an operation takes, and what it returns.

use super::failure::database_failed;
use crate::config::Config;
use crate::http::auth::Operator;
use crate::http::message::{Request, Response};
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

/// Why a request failed.
pub(crate) enum Failure {
    /// It is refused with this answer.
    Refused(Response),
    /// The database failed.
    Database(DatabaseError),
}

impl Failure {
    /// The answer to a request that is no operation.
    pub(crate) fn answer<W: World>(self, world: &W) -> Response {
        match self {
            Self::Refused(answer) => answer,
            Self::Database(error) => database_failed(world, &error),
        }
    }
}

impl From<Response> for Failure {
    fn from(refusal: Response) -> Self {
        Self::Refused(refusal)
    }
}

impl From<DatabaseError> for Failure {
    fn from(error: DatabaseError) -> Self {
        Self::Database(error)
    }
}
