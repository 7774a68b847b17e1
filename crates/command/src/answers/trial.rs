//! Finds out by the Worker's dry run whether a next step may be offered. People run a step as it is printed, so it must
//! work, and a copy must have no warning of a second mail.

use serde_json::{Map, Value};

use crate::host::Host;
use crate::invocation::Invocation;
use crate::response::{Response, list, text};
use sealpost::operate::catalogue::{DRY_RUN, Operation};
use sealpost::operate::wording::Step;
use sealpost::operate::wording::outcomes::RetryCounts;

/// Whether a copy of the mail would be made without a warning.
pub(super) async fn is_copy_harmless(invocation: &Invocation<'_, impl Host>, id: &str) -> bool {
    let response = dry_run(invocation, &Step::new("", "send_again", &[("id", id)])).await;
    response.is_some_and(|response| !response.is_refused() && text(&response.body, "warning").is_empty())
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
