//! The trait through which the `sealpost` command reaches files, the terminal and the network. The command runs as Wasm
//! inside Node.js, so it cannot use them directly.

use core::time::Duration;

use serde_json::{Map, Value};

use sealpost::ports::Clock;

/// Where text goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stream {
    /// Standard output, for the command's result.
    Output,
    /// Standard error: everything else.
    Errors,
}

/// One HTTP request. Redirects are not followed, so that a token goes only to the address that was named.
#[derive(Clone, Debug)]
pub struct Request {
    /// `GET` or `POST`.
    pub method: &'static str,
    /// The full URL.
    pub url: String,
    /// Goes out as a bearer token.
    pub token: Option<String>,
    /// JSON.
    pub body: Option<String>,
    /// The value of the `Accept` header.
    pub accept: &'static str,
    /// The timeout of the whole exchange, the response's body included.
    pub timeout: Duration,
    /// The size limit for the response. A longer response is an error.
    pub response_bytes_max: u32,
}

/// A response over HTTP.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// Its status.
    pub status: u16,
    /// Its body.
    pub body: Vec<u8>,
}

/// Why no complete response arrived.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoReply {
    /// The time ran out.
    #[error("no response in time")]
    TimedOut,
    /// The connection failed or broke; with the system's message.
    #[error("{0}")]
    Disconnected(String),
}

/// The machine that the command runs on.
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
    /// The system's message for a file that cannot be read.
    fn read(&self, path: &str) -> Result<Option<String>, String>;

    /// Writes a new file that only its owner can read.
    ///
    /// # Errors
    /// The system's message, also for a file that exists.
    fn save(&self, path: &str, bytes: &[u8]) -> Result<(), String>;

    /// Writes a text, and returns whether the stream is still open. A closed pipe is no failure.
    fn write(&self, stream: Stream, text: &str) -> bool;

    /// Columns of the terminal that shows a stream; `None` where it is no terminal.
    fn columns(&self, stream: Stream) -> Option<u16>;

    /// Prompts on standard error and returns the line that was typed; `None`, without a prompt, where there is no terminal.
    async fn ask(&self, question: &str) -> Option<String>;

    /// Makes one request.
    ///
    /// # Errors
    /// [`NoReply`]; the server may have processed the request all the same.
    async fn exchange(&self, request: Request) -> Result<Reply, NoReply>;

    /// Runs a subcommand that the host implements, with its options as texts, and returns the exit code.
    async fn run(&self, verb: &str, options: Map<String, Value>) -> u8;
}
