//! The steps that the operators' subcommands share: calling the Worker, prompting and printing the response.

use core::time::Duration;

use anyhow::Context as _;
use clap::ArgMatches;
use serde_json::{Map, Value};

use super::command_line::{JSON, WATCH};
use super::exit::{DONE, REFUSED};
use super::host::{Host, Request, Stream};
use super::response::{Response, text};
use super::settings::Settings;
use super::{answers, show, views};
use sealpost::db::hrana::Reply;
use sealpost::operate::catalogue::{Call, Effect, ORDER_ID, Operation};
use sealpost::operate::wording::mail::ROLE_SHOWS_NO_CONTENT;

/// The timeout of one request, including its body. It allows for `unknown look-up`, which may spend 90 seconds
/// querying the provider.
const TIMEOUT_MS: u32 = 120_000;
/// The size limit for a response. A full page of a hundred entries is far smaller.
pub(super) const RESPONSE_BYTES_MAX: u32 = 4 * 1024 * 1024;
/// The most attempts to send a change.
const ATTEMPTS_MAX: u32 = 3;
/// The delay between attempts, long enough for a busy database or a deployment to finish.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Random bytes of a change's id, enough to rule out collisions.
const ID_BYTES: usize = 12;

/// The outcome of sending a change.
pub(super) enum Outcome {
    /// The Worker's response.
    Responded(Response),
    /// An earlier attempt applied the change, but its response was lost.
    AppliedEarlier,
}

/// Attached to an error when the database certainly wrote nothing, for example because it is closed for a restore.
#[derive(Debug, thiserror::Error)]
#[error("the database cannot be used now")]
struct NothingWritten;

/// One run of a subcommand that calls the Worker's operator API.
pub(super) struct Invocation<'a, H> {
    pub(super) host: &'a H,
    pub(super) settings: Settings,
    /// The endpoint that the subcommand calls.
    pub(super) operation: &'a Operation,
    /// The catalogue's arguments, as they were typed.
    pub(super) typed: Map<String, Value>,
    pub(super) matches: &'a ArgMatches,
}

impl<H: Host> Invocation<'_, H> {
    pub(super) fn has_flag(&self, name: &str) -> bool {
        self.matches.get_flag(name)
    }

    /// The text of an argument; empty if it is not given, or the subcommand has none of this name.
    pub(super) fn argument(&self, name: &str) -> &str {
        self.typed.get(name).and_then(Value::as_str).unwrap_or_default()
    }

    /// The seconds between two requests of `--watch`.
    pub(super) fn watch_seconds(&self) -> Option<u64> {
        // Not every subcommand has `--watch`, so `get_one` could panic.
        self.matches.try_get_one(WATCH).ok().flatten().copied()
    }

    /// Sends one request with this `Accept` header, and returns the raw reply.
    pub(super) async fn exchange(
        &self,
        call: &Call,
        accept: &'static str,
        response_bytes_max: u32,
    ) -> anyhow::Result<Reply> {
        let url = &self.settings.url;
        let separator = if call.query.is_empty() { "" } else { "?" };
        let request = Request {
            method: call.method.as_str(),
            url: format!("{url}{}{separator}{}", call.path, call.query),
            token: Some(self.settings.token.clone()),
            body: call.body.clone(),
            timeout_ms: TIMEOUT_MS,
            accept,
            response_bytes_max,
        };
        let sent = self.host.exchange(request).await;
        sent.with_context(|| format!("the Worker at {url} did not respond"))
    }

    /// Sends one request and parses the JSON response. A 5xx status is an error, whereas a 4xx response is returned.
    pub(super) async fn call(&self, call: &Call) -> anyhow::Result<Response> {
        let url = &self.settings.url;
        let reply = self.exchange(call, "application/json", RESPONSE_BYTES_MAX).await?;
        let status = reply.status;
        let body = serde_json::from_slice::<Value>(&reply.body)
            .ok()
            .filter(Value::is_object)
            .with_context(|| format!("{url} responded with {status}, and not as Sealpost does"))?;
        if status >= 500 {
            let code = body.get("code").and_then(Value::as_str).unwrap_or("unknown");
            let detail = show::printable(text(&body, "detail"));
            let error = anyhow::anyhow!("the Worker failed with {status} ({code}). {detail}");
            // The Worker uses this code if the database has the wrong schema, or accepts no writes during a restore.
            return Err(if code == "schema_mismatch" {
                error.context(NothingWritten)
            } else {
                error
            });
        }
        Ok(Response { status, body })
    }

    /// Sends the subcommand's operation to the Worker once.
    pub(super) async fn request(&self, arguments: &Map<String, Value>) -> anyhow::Result<Response> {
        self.call(&self.operation.call(arguments)?).await
    }

    /// Runs another read for the sake of the answer; `None` if it fails or is refused.
    ///
    /// One that shows personal data is logged with this subcommand's `--note`, and is left out with `--watch`, which
    /// would fill the log.
    pub(super) async fn also_ask(&self, name: &str, arguments: Value) -> Option<Value> {
        let (operation, Value::Object(mut arguments)) = (Operation::named(name)?, arguments) else {
            return None;
        };
        if operation.effect == Effect::Reveals {
            self.watch_seconds().is_none().then_some(())?;
            let note = Some(self.argument("note")).filter(|note| !note.is_empty());
            arguments.extend(note.map(|note| ("note".to_owned(), note.into())));
        }
        let response = self.call(&operation.call(&arguments).ok()?).await.ok()?;
        if response.has_code("role_too_low") {
            self.host.print_status(ROLE_SHOWS_NO_CONTENT);
        }
        (!response.is_refused()).then_some(response.body)
    }

    /// Sends a change, such as a cancellation, and repeats it while no response comes. All attempts carry the same
    /// random id (`orderId`), so the Worker applies the change only once.
    ///
    /// # Errors
    /// The outcome is still unknown after the last attempt, or the database cannot be used at all.
    pub(super) async fn send_change(&self, arguments: &Map<String, Value>) -> anyhow::Result<Outcome> {
        let mut id = [0_u8; ID_BYTES];
        getrandom::fill(&mut id).context("this machine has no randomness")?;
        let mut arguments = arguments.clone();
        arguments.insert(ORDER_ID.to_owned(), hex::encode(id).into());
        let call = self.operation.call(&arguments)?;
        let mut attempts = 1;
        loop {
            match self.call(&call).await {
                // `order_known` means that the Worker has already run an operation with this id.
                Ok(response) if attempts > 1 && response.has_code("order_known") => return Ok(Outcome::AppliedEarlier),
                Ok(response) => return Ok(Outcome::Responded(response)),
                // After a retry this error proves nothing, because an earlier attempt may have applied the change.
                Err(error) if attempts == 1 && error.is::<NothingWritten>() => return Err(error),
                Err(_) if attempts < ATTEMPTS_MAX => {
                    attempts += 1;
                    self.host.sleep(RETRY_DELAY).await;
                }
                Err(error) => {
                    let target = &self.settings.flag;
                    return Err(error).context(format!(
                        "nobody knows whether it was carried out; look at `sealpost audit{target}` before you give it again"
                    ));
                }
            }
        }
    }

    /// Shows the result of a dry run, and returns whether the user confirms it.
    pub(super) async fn confirm(&self, dry_run: &Value) -> bool {
        let preview = self.text_of(dry_run, Stream::Errors).await;
        let Some(input) = self.host.prompt(&format!("{preview}\nDo it? [y/N] ")).await else {
            self.host
                .print_status("nothing was changed. Say --yes to do it, or --dry-run to see what it would do.");
            return false;
        };
        matches!(input.trim(), "y" | "Y" | "yes")
    }

    /// Prints a response, and returns the exit code.
    pub(super) async fn print_response(&self, response: &Response) -> u8 {
        if response.is_refused() && !self.has_flag(JSON) {
            self.print_refusal(&response.body);
        } else {
            self.print_body(&response.body).await;
        }
        if response.is_refused() { REFUSED } else { DONE }
    }

    /// Prints to standard error why the Worker refused.
    pub(super) fn print_refusal(&self, body: &Value) {
        let reason = format!("{} ({})", text(body, "detail"), text(body, "code"));
        self.host.print_status(&show::printable(&reason));
    }

    /// Prints a result as JSON or as text, and returns whether the output is still open.
    pub(super) async fn print_body(&self, body: &Value) -> bool {
        let output = if self.has_flag(JSON) {
            show::json(body)
        } else {
            self.text_of(body, Stream::Output).await
        };
        self.host.print_line(&output)
    }

    async fn text_of(&self, body: &Value, stream: Stream) -> String {
        let fields = || show::text(&views::for_terminal(self.operation, body), self.host.columns(stream));
        answers::text(self, body, stream).await.unwrap_or_else(fields)
    }
}
