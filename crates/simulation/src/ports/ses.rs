//! The simulation's model of Amazon SES, which has no idempotency keys. Its events are not simulated. Each accepted
//! mail is reported to the oracle, the invariant checker.

use sealpost::ports::CallResult;
use sealpost_provider_model::fault::FaultKind as Kind;
use serde_json::{Value as Json, json};

use super::mailer::SimMailer;
use crate::oracle::CallId;
use crate::script::Scripted;
use Act::{Cut, Error, Hang};

/// A way in which SES fails. For a cut or hanging connection, the flag says whether SES accepted the mail first.
#[derive(Clone, Copy)]
pub enum Act {
    /// A status, a name, and a message in which `FROM` and `TO` stand for the addresses.
    Error(u16, &'static str, &'static str),
    Cut {
        accepts: bool,
    },
    Hang {
        accepts: bool,
    },
}

/// Maps the simulation's generic fault kinds to a name for the report and a behaviour of SES. Kinds that SES lacks,
/// such as `OkHtml`, are reused for unrelated faults that only SES has.
#[rustfmt::skip]
pub const FAULTS: [(&[Kind], &str, Act); 14] = [
    (&[Kind::InvalidKey], "ses: wrong key", Error(403, "UnrecognizedClientException", "The security token is invalid.")),
    (&[Kind::UnverifiedDomain], "ses: sender not verified", Error(400, "MessageRejected",
        "Email address is not verified. The following identities failed the check in region EU-WEST-1: FROM")),
    (&[Kind::Conflict, Kind::ConflictHtml], "ses: sandbox", Error(400, "MessageRejected",
        "Email address is not verified. The following identities failed the check in region EU-WEST-1: TO")),
    (&[Kind::RateLimit], "ses: too fast", Error(429, "TooManyRequestsException", "Maximum sending rate exceeded.")),
    (&[Kind::DailyQuota], "ses: the day's quota", Error(429, "TooManyRequestsException", "Daily message quota exceeded.")),
    (&[Kind::MonthlyQuota, Kind::OkHtml], "ses: rejected in unknown words", Error(400, "MessageRejected", "Your tenant is under review.")),
    (&[Kind::InProgress, Kind::OkNullId], "ses: an unknown error", Error(400, "AllowanceException", "None is left.")),
    (&[Kind::OkWithoutId], "ses: sending paused", Error(400, "SendingPausedException", "Sending is paused.")),
    (&[Kind::Refuse], "ses: a virus", Error(400, "MessageRejected", "Message contains a virus.")),
    (&[Kind::ServiceUnavailable, Kind::InternalError, Kind::BadGatewayHtml], "ses: 503", Error(503, "ServiceUnavailable", "")),
    (&[Kind::RefuseConnection, Kind::NoContent], "ses: connection refused", Cut { accepts: false }),
    (&[Kind::AcceptThenDrop, Kind::TruncatedJson], "ses: accepted, connection cut", Cut { accepts: true }),
    (&[Kind::Stall, Kind::StallAfterHeaders], "ses: never answered", Hang { accepts: false }),
    (&[Kind::AcceptThenStall, Kind::StallBodyAccepted, Kind::HoldAccepted, Kind::Slow], "ses: accepted, never answered", Hang { accepts: true }),
];

/// The response to a health check, which is a request without a recipient.
const NO_RECIPIENT: Act = Error(400, "BadRequestException", "Missing required header 'To'.");

/// Handles one request. `call` is the oracle's id for it, or `None` for a health check. `scripted` lets a test crash
/// the Worker just before or after the request takes effect.
pub(super) async fn exchange(
    mailer: &SimMailer,
    call: Option<CallId>,
    body: &str,
    fault: Option<Kind>,
    scripted: Scripted,
) -> CallResult {
    let (sim, began) = (&mailer.sim, mailer.sim.now());
    let mail: Json = serde_json::from_str(body).expect("a frozen body is JSON");
    let text = |value: &Json| value.as_str().unwrap_or_default().to_owned();
    let lists = ["to", "cc", "bcc"]
        .into_iter()
        .filter_map(|field| mail[field].as_array());
    let to = Vec::from_iter(lists.flatten().map(text));
    sim.kernel.sleep(sim.latency()).await;
    scripted.before(sim).await;
    let fault = fault.and_then(|kind| FAULTS.iter().find(|(kinds, ..)| kinds.contains(&kind)));
    let act = fault
        .inspect(|(_, name, _)| mailer.record_fault(name))
        .map(|(.., act)| *act);
    let id = format!("0102-{}-000000", call.unwrap_or_default());
    // A real mail is accepted if there is no fault, or if the fault strikes only after acceptance.
    if let (Some(call), None | Some(Cut { accepts: true } | Hang { accepts: true })) = (call, act) {
        sim.note(|| format!("the provider accepts {id}"));
        sim.oracle.check_acceptance(call, &to, &id);
    }
    scripted.after(sim).await;
    sim.response_delay(sim.latency()).await;
    let (status, body) = match act.or(to.is_empty().then_some(NO_RECIPIENT)) {
        None => (200, json!({ "MessageId": id })),
        Some(Error(status, name, message)) => {
            let message = message
                .replace("FROM", &text(&mail["from"]))
                .replace("TO", &to.join(", "));
            (status, json!({ "__type": name, "message": message }))
        }
        Some(Cut { .. }) => return CallResult::Disconnected,
        Some(Hang { .. }) => {
            sim.kernel.sleep_until(began + mailer.timeout).await;
            return CallResult::TimedOut;
        }
    };
    CallResult::Response {
        status,
        headers: Vec::new(),
        body: Some(body.to_string().into_bytes()),
    }
}
