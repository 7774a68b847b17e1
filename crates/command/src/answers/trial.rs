//! Finds out by the Worker's dry run whether a next step may be offered. People run a step as it is printed, so it must
//! work, and a copy must have no warning of a second mail.

use serde_json::{Map, Value};

use crate::host::Host;
use crate::invocation::Invocation;
use crate::response::{Response, list, text};
use sealpost::operate::catalogue::{DRY_RUN, Operation};
use sealpost::operate::wording::Step;
use sealpost::operate::wording::outcomes::RetryCounts;

/// The result of the dry run.
#[derive(PartialEq, Eq)]
pub(super) enum Trial {
    Harmless,
    /// It is refused, because its recipient is suppressed.
    Suppressed,
    /// It has this warning.
    Warned(String),
    /// It is refused for another reason, or has failed.
    Other,
}

/// Tries a copy for the recipient with this hash, or for all if that is empty.
pub(super) async fn try_copy(invocation: &Invocation<'_, impl Host>, id: &str, recipient_hash: &str) -> Trial {
    let step = Step::new("", "send_again", &[("id", id), ("recipientHash", recipient_hash)]);
    match dry_run(invocation, &step).await {
        Some(response) if response.has_code("recipient_suppressed") => Trial::Suppressed,
        Some(response) if !response.is_refused() => match text(&response.body, "warning") {
            "" => Trial::Harmless,
            warning => Trial::Warned(warning.to_owned()),
        },
        Some(_) | None => Trial::Other,
    }
}

/// Whether the mail's state rules this step out. A role that is too low does not, since the step names its role.
pub(super) async fn must_fail(invocation: &Invocation<'_, impl Host>, step: &Step) -> bool {
    step.needs_trial()
        && dry_run(invocation, step).await.is_some_and(|response| {
            let results = Vec::from_iter(list(&response.body, "items").map(|mail| text(mail, "result")));
            let has_results = !results.is_empty();
            let counts = RetryCounts::of(results.into_iter());
            response.is_conflict() || (has_results && counts.retried == 0 && counts.closed == 0)
        })
}

/// `None` if no response has come.
async fn dry_run(invocation: &Invocation<'_, impl Host>, step: &Step) -> Option<Response> {
    let (operation, given) = step.call();
    let mut arguments = Map::from_iter(given.into_iter().map(|(name, value)| match name.as_str() {
        "ids" => (name, Value::from([value])),
        _ => (name, Value::from(value)),
    }));
    arguments.insert(DRY_RUN.to_owned(), true.into());
    // A verdict needs a note even in a dry run.
    if operation == "resolve" {
        arguments.insert("note".to_owned(), "dry run".into());
    }
    let call = Operation::named(operation)?.call(&arguments).ok()?;
    invocation.call(&call).await.ok()
}
