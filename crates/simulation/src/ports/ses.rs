//! The simulation's model of Amazon SES, which has no idempotency keys. Its events are not simulated. Each accepted
//! mail is reported to the oracle, the invariant checker.

use sealpost::ports::CallResult;
use sealpost_provider_model::fault::FaultKind as Kind;
use serde_json::{Value as Json, json};

use super::mailer::SimMailer;
use crate::oracle::CallId;
use crate::script::Scripted;
use Failure::{Cut, Error, Hang};

/// A way in which SES fails. For a cut or hanging connection, the flag says whether SES accepted the mail first.
#[derive(Clone, Copy)]
pub enum Failure {
    /// A status, a name, and a message in which `FROM` and `TO` stand for the addresses.
    Error(u16, &'static str, &'static str),
    Cut {
        accepts: bool,
    },
    Hang {
        accepts: bool,
    },
}

impl Failure {
    const fn accepts_mail(self) -> bool {
        match self {
            Error(..) => false,
            Cut { accepts } | Hang { accepts } => accepts,
        }
    }
}

pub struct SesFault {
    /// The name in the trace and the coverage report.
    pub name: &'static str,
    /// Runs draw the same fault kinds for every provider. Those that SES lacks select faults that only SES has.
    drawn_as: &'static [Kind],
    failure: Failure,
}

#[rustfmt::skip]
pub const FAULTS: [SesFault; 14] = [
    SesFault { name: "ses: wrong key", drawn_as: &[Kind::InvalidKey],
        failure: Error(403, "UnrecognizedClientException", "The security token is invalid.") },
    SesFault { name: "ses: sender not verified", drawn_as: &[Kind::UnverifiedDomain],
        failure: Error(400, "MessageRejected",
            "Email address is not verified. The following identities failed the check in region EU-WEST-1: FROM") },
    SesFault { name: "ses: sandbox", drawn_as: &[Kind::Conflict, Kind::ConflictHtml],
        failure: Error(400, "MessageRejected",
            "Email address is not verified. The following identities failed the check in region EU-WEST-1: TO") },
    SesFault { name: "ses: too fast", drawn_as: &[Kind::RateLimit],
        failure: Error(429, "TooManyRequestsException", "Maximum sending rate exceeded.") },
    SesFault { name: "ses: the day's quota", drawn_as: &[Kind::DailyQuota],
        failure: Error(429, "TooManyRequestsException", "Daily message quota exceeded.") },
    SesFault { name: "ses: rejected in unknown words", drawn_as: &[Kind::MonthlyQuota, Kind::OkHtml],
        failure: Error(400, "MessageRejected", "Your tenant is under review.") },
    SesFault { name: "ses: an unknown error", drawn_as: &[Kind::InProgress, Kind::OkNullId],
        failure: Error(400, "AllowanceException", "None is left.") },
    SesFault { name: "ses: sending paused", drawn_as: &[Kind::OkWithoutId],
        failure: Error(400, "SendingPausedException", "Sending is paused.") },
    SesFault { name: "ses: a virus", drawn_as: &[Kind::Refuse],
        failure: Error(400, "MessageRejected", "Message contains a virus.") },
    SesFault { name: "ses: 503", drawn_as: &[Kind::ServiceUnavailable, Kind::InternalError, Kind::BadGatewayHtml],
        failure: Error(503, "ServiceUnavailable", "") },
    SesFault { name: "ses: connection refused", drawn_as: &[Kind::RefuseConnection, Kind::NoContent],
        failure: Cut { accepts: false } },
    SesFault { name: "ses: accepted, connection cut", drawn_as: &[Kind::AcceptThenDrop, Kind::TruncatedJson],
        failure: Cut { accepts: true } },
    SesFault { name: "ses: never answered", drawn_as: &[Kind::Stall, Kind::StallAfterHeaders],
        failure: Hang { accepts: false } },
    SesFault { name: "ses: accepted, never answered",
        drawn_as: &[Kind::AcceptThenStall, Kind::StallBodyAccepted, Kind::HoldAccepted, Kind::Slow],
        failure: Hang { accepts: true } },
];

/// The response to a health check, which is a request without a recipient.
const NO_RECIPIENT: Failure = Error(400, "BadRequestException", "Missing required header 'To'.");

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
    let fault = fault.and_then(|kind| FAULTS.iter().find(|fault| fault.drawn_as.contains(&kind)));
    if let Some(fault) = fault {
        mailer.record_fault(fault.name);
    }
    let id = format!("0102-{}-000000", call.unwrap_or_default());
    if let Some(call) = call
        && fault.is_none_or(|fault| fault.failure.accepts_mail())
    {
        sim.note(|| format!("the provider accepts {id}"));
        sim.oracle.check_acceptance(call, &to, &id);
    }
    scripted.after(sim).await;
    sim.response_delay(sim.latency()).await;
    let failure = match fault {
        Some(fault) => Some(fault.failure),
        None if to.is_empty() => Some(NO_RECIPIENT),
        None => None,
    };
    let (status, body) = match failure {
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
