//! Sends an operator's change (such as a cancellation) to the Worker, and retries if no response arrives. All attempts
//! carry the same random id (`orderId`), so the Worker applies the change only once.

use core::time::Duration;

use anyhow::Context as _;
use serde_json::{Map, Value};

use super::client::{NothingWritten, Response};
use super::host::Host;
use super::invocation::Invocation;
use sealpost::operate::catalogue::ORDER_ID;

/// The maximum number of attempts.
const ATTEMPTS_MAX: u32 = 3;
/// The delay between attempts, long enough for a busy database or a deployment to finish.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Random bytes of an operation's id, enough to rule out collisions.
const ID_BYTES: usize = 12;

/// The outcome of an operation.
pub(super) enum Outcome {
    /// The Worker's response.
    Responded(Response),
    /// An earlier attempt applied the change, but its response was lost.
    AppliedEarlier,
}

/// Sends an operation, and repeats it while no response comes.
///
/// # Errors
/// The outcome is still unknown after the last attempt, or the database cannot be used at all.
pub(super) async fn send(
    invocation: &Invocation<'_, impl Host>,
    arguments: &Map<String, Value>,
) -> anyhow::Result<Outcome> {
    let mut arguments = arguments.clone();
    arguments.insert(ORDER_ID.to_owned(), random_id()?.into());
    let call = invocation.operation.call(&arguments)?;
    let mut attempts = 1;
    loop {
        match invocation.client.request(&call).await {
            // `order_known` means that the Worker has already run an operation with this id.
            Ok(response) if attempts > 1 && response.has_code("order_known") => return Ok(Outcome::AppliedEarlier),
            Ok(response) => return Ok(Outcome::Responded(response)),
            // After a retry this error proves nothing, because an earlier attempt may have applied the change.
            Err(error) if attempts == 1 && error.is::<NothingWritten>() => return Err(error),
            Err(_) if attempts < ATTEMPTS_MAX => {
                attempts += 1;
                invocation.host.sleep(RETRY_DELAY).await;
            }
            Err(error) => {
                return Err(error).context(
                    "nobody knows whether it was carried out; look at `sealpost audit` before you give it again",
                );
            }
        }
    }
}

fn random_id() -> anyhow::Result<String> {
    let mut bytes = [0_u8; ID_BYTES];
    getrandom::fill(&mut bytes).context("this machine has no randomness")?;
    Ok(hex::encode(bytes))
}
