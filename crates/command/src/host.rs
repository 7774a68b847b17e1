//! What the command asks of the machine that it runs on.

use core::time::Duration;

use serde_json::{Map, Value};

use sealpost::ports::Clock;

/// Where text goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stream {
    /// Standard output: what was asked for.
    Output,
    /// Standard error: everything else.
    Errors,
}

/// One request over HTTP. Redirects are not followed: a token goes to the address that was named, and nowhere else.
#[derive(Clone, Debug)]
pub struct Request {
    /// `GET` or `POST`.
    pub method: &'static str,
    /// The whole address.
    pub url: String,
    /// Goes out as a bearer token.
    pub token: Option<String>,
    /// JSON.
    pub body: Option<String>,
    /// For the whole exchange, the answer's body included.
    pub timeout: Duration,
    /// Bytes of an answer that are read; a longer one is an error.
    pub answer_bytes_max: u32,
}

/// An answer over HTTP.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// Its status.
    pub status: u16,
    /// Its body.
    pub body: Vec<u8>,
}

/// Why there is no whole answer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoReply {
    /// The time ran out.
    #[error("no answer in time")]
    TimedOut,
    /// No connection, or it broke; with what the machine says of it.
    #[error("{0}")]
    Disconnected(String),
}

/// The machine.
#[allow(
    async_fn_in_trait,
    reason = "every implementation is single-threaded; no caller needs a Send bound"
)]
pub trait Host: Clock + Clone {
    /// A variable of the environment.
    fn variable(&self, name: &str) -> Option<String>;

    /// The text of a file; `None` where there is none.
    ///
    /// # Errors
    /// What the machine says of a file that it cannot read.
    fn read(&self, path: &str) -> Result<Option<String>, String>;

    /// Writes a text, and says whether anybody still reads: a pipe that was closed is no failure.
    fn write(&self, stream: Stream, text: &str) -> bool;

    /// Columns of the terminal that shows a stream; `None` where it is no terminal.
    fn columns(&self, stream: Stream) -> Option<u16>;

    /// Asks on standard error, and gives the line that a person types; `None` where nobody can, and nothing was asked.
    async fn ask(&self, question: &str) -> Option<String>;

    /// Makes one request.
    ///
    /// # Errors
    /// [`NoReply`]; the request may have been worked off all the same.
    async fn exchange(&self, request: Request) -> Result<Reply, NoReply>;

    /// Carries out a verb that is not the program's own, with its options as texts, and gives the exit code.
    async fn run(&self, verb: &str, options: Map<String, Value>) -> u8;
}
