//! The two reads that may take a second request: `status`, which adds the alarms, and a viewer's `find`.

use anyhow::Context as _;
use serde_json::{Map, Value};

use super::host::Host;
use super::invocation::Invocation;
use super::response::{Response, text};
use sealpost::mail::recipient_results::state_of;
use sealpost::operate::catalogue::Operation;

/// The member of `status` that lists the raised alarms.
pub(super) const ALARMS: &str = "alarms";
const FOR_VIEWERS: &str = "Your role can list emails by state, as in `sealpost find waiting` or `sealpost find bounced`, and give an email's id to `sealpost explain`.";

/// Sends a read, and whatever else its answer needs.
pub(super) async fn request(
    invocation: &Invocation<'_, impl Host>,
    arguments: &Map<String, Value>,
) -> anyhow::Result<Response> {
    let response = invocation.request(arguments).await?;
    match invocation.operation.name {
        "causes" if !response.is_refused() => with_alarms(invocation, response).await,
        "find" | "search" if response.has_code("role_too_low") => as_viewer(invocation, arguments, response).await,
        _ => Ok(response),
    }
}

async fn with_alarms(invocation: &Invocation<'_, impl Host>, mut causes: Response) -> anyhow::Result<Response> {
    let operation = Operation::named(ALARMS).context("the catalogue has no list of alarms")?;
    let mut alarms = invocation.call(&operation.call(&Map::new())?).await?;
    if alarms.is_refused() {
        return Ok(alarms);
    }
    if let (Some(members), Some(items)) = (causes.body.as_object_mut(), alarms.body.get_mut("items")) {
        members.insert(ALARMS.to_owned(), items.take());
    }
    Ok(causes)
}

/// A viewer may not search, so this takes the mails in the wanted state from one of the lists that a viewer may read.
async fn as_viewer(
    invocation: &Invocation<'_, impl Host>,
    arguments: &Map<String, Value>,
    mut refusal: Response,
) -> anyhow::Result<Response> {
    let mut arguments = arguments.clone();
    let state = arguments.remove("state").and(Some(invocation.argument("state")));
    let (name, which) = match state {
        Some("dead_letter") => ("dead_letters", None),
        Some("unknown") => ("unknown", None),
        Some("waiting") => ("mails", Some("waiting")),
        Some("bounced" | "failed" | "suppressed" | "expired") => ("mails", Some("unreached")),
        None if arguments.contains_key("bounceType") => ("mails", Some("unreached")),
        None | Some("sent" | "delayed" | "delivered" | "complained") => ("mails", Some("sent")),
        Some(_) => ("", None),
    };
    arguments.extend(which.map(|which| ("which".to_owned(), which.into())));
    // No such list takes words, or the filters by app and by the time of recording.
    let Some(call) = Operation::named(name).and_then(|list| list.call(&arguments).ok()) else {
        if let Some(Value::String(detail)) = refusal.body.get_mut("detail") {
            detail.extend([" ", FOR_VIEWERS]);
        }
        return Ok(refusal);
    };
    let mut page = invocation.call(&call).await?;
    if let Some((which, Value::Array(mails))) = which.zip(page.body.get_mut("items")) {
        mails.retain(|mail| state.is_none_or(|state| state == state_of(text(mail, "status"), text(mail, "delivery"))));
        match (which, state) {
            ("unreached", _) => invocation
                .host
                .print_status("Your role lists only those that are still owed."),
            (_, None) => invocation
                .host
                .print_status("Your role lists only the sent emails. See also `find waiting` and `find unreached`."),
            _ => {}
        }
    }
    Ok(page)
}
