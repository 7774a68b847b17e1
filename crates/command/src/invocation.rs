//! The steps that the operators' subcommands share: calling the Worker, prompting and printing the response.

use clap::ArgMatches;
use serde_json::{Map, Value};

use super::client::{Client, Response};
use super::command_line::JSON;
use super::host::{Host, Stream};
use super::members::text;
use super::{show, views};
use sealpost::operate::catalogue::Operation;

/// One run of a subcommand that calls the Worker's operator API.
pub(super) struct Invocation<'a, H> {
    pub(super) host: &'a H,
    pub(super) client: Client<'a, H>,
    /// The endpoint that the subcommand calls.
    pub(super) operation: &'a Operation,
    pub(super) matches: &'a ArgMatches,
}

impl<H: Host> Invocation<'_, H> {
    pub(super) fn has_flag(&self, name: &str) -> bool {
        self.matches.get_flag(name)
    }

    /// Sends the operation to the Worker once.
    pub(super) async fn request(&self, arguments: &Map<String, Value>) -> anyhow::Result<Response> {
        self.client.request(&self.operation.call(arguments)?).await
    }

    /// Shows the result of a dry run, and returns whether the user confirms it.
    pub(super) async fn confirm(&self, dry_run: &Value) -> bool {
        let preview = show::text(dry_run, self.host.columns(Stream::Errors));
        let Some(input) = self.host.prompt(&format!("{preview}\nDo it? [y/N] ")).await else {
            self.host
                .print_status("nothing was changed. Say --yes to do it, or --dry-run to see what it would do.");
            return false;
        };
        matches!(input.trim(), "y" | "Y" | "yes")
    }

    /// Prints a response, and returns the exit code.
    pub(super) fn print_response(&self, response: &Response) -> u8 {
        if response.is_refused() && !self.has_flag(JSON) {
            self.print_refusal(&response.body);
        } else {
            self.print_body(&response.body);
        }
        response.exit_code()
    }

    /// Prints to standard error why the Worker refused.
    pub(super) fn print_refusal(&self, body: &Value) {
        let reason = format!("{} ({})", text(body, "detail"), text(body, "code"));
        self.host.print_status(&show::printable(&reason));
    }

    /// Prints a result as JSON or as text, and returns whether the output is still open.
    pub(super) fn print_body(&self, body: &Value) -> bool {
        let output = if self.has_flag(JSON) {
            show::json(body)
        } else {
            show::text(
                &views::for_terminal(self.operation, body),
                self.host.columns(Stream::Output),
            )
        };
        self.host.print_line(&output)
    }
}
