//! The trait through which the `sealpost` command reaches files, the terminal and the network. The command runs as Wasm
//! inside Node.js, so it cannot use them directly.

use serde::Serialize;
use serde_json::{Map, Value};

use sealpost::db::hrana::Reply;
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
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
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
    pub timeout_ms: u32,
    /// The size limit for the response. A longer response is an error.
    #[serde(rename = "answerBytesMax")]
    pub response_bytes_max: u32,
}

/// Why no complete response arrived.
#[derive(Debug, thiserror::Error)]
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
    fn columns(&self, stream: Stream) -> Option<usize>;

    /// Prompts on standard error and returns the line that was typed; `None`, without a prompt, where there is no terminal.
    async fn prompt(&self, question: &str) -> Option<String>;

    /// Makes one request.
    ///
    /// # Errors
    /// [`NoReply`]; the server may have processed the request all the same.
    async fn exchange(&self, request: Request) -> Result<Reply, NoReply>;

    /// Runs a subcommand that the host implements, with its options as texts, and returns the exit code.
    async fn run(&self, verb: &str, options: Map<String, Value>) -> u8;

    /// An environment variable, unless it is empty.
    fn non_empty_variable(&self, name: &str) -> Option<String> {
        self.variable(name).filter(|value| !value.is_empty())
    }

    /// Prints a line to standard output, and returns whether the stream is still open.
    fn print_line(&self, line: &str) -> bool {
        self.write(Stream::Output, &format!("{line}\n"))
    }

    /// Prints progress or an error to standard error.
    fn print_status(&self, message: &str) {
        self.write(Stream::Errors, &format!("sealpost: {message}\n"));
    }
}
