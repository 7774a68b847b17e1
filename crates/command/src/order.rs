//! An order that is given until it is known what became of it: under one id, so that it is carried out once.

use core::time::Duration;

use anyhow::Context as _;
use serde_json::{Map, Value};

use super::client::{Client, Said};
use super::host::Host;
use sealpost::operate::catalogue::{ORDER_ID, Operation};

/// How often an order is given that gets no answer.
const TRIES_MAX: u32 = 3;
/// Between two of them: a database that was busy, or a Worker that was deployed, is there again.
const PAUSE: Duration = Duration::from_secs(1);
/// Bytes of an id: nobody else chooses the same.
const ID_BYTES: usize = 12;

/// What became of an order.
pub(super) enum Given {
    /// The Worker's answer.
    Answered(Said),
    /// It was carried out, and the answer to it was lost.
    Done,
}

/// Gives an order.
///
/// # Errors
/// Where nobody knows what became of it.
pub(super) async fn give(
    client: &Client<'_, impl Host>,
    operation: &Operation,
    arguments: &Map<String, Value>,
) -> anyhow::Result<Given> {
    let mut arguments = arguments.clone();
    arguments.insert(ORDER_ID.to_owned(), id()?.into());
    let call = operation.call(&arguments)?;
    let mut tries = 1;
    loop {
        match client.ask(&call).await {
            Ok(said) if tries > 1 && said.says("order_known") => return Ok(Given::Done),
            Ok(said) => return Ok(Given::Answered(said)),
            Err(_) if tries < TRIES_MAX => {
                tries += 1;
                client.host.sleep(PAUSE).await;
            }
            Err(error) => {
                return Err(error).context(
                    "nobody knows whether it was carried out; look at `sealpost audit` before you give it again",
                );
            }
        }
    }
}

fn id() -> anyhow::Result<String> {
    let mut bytes = [0_u8; ID_BYTES];
    getrandom::fill(&mut bytes).context("this machine has no randomness")?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}
