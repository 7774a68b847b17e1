//! Runs a change of which the Worker handles one page per request. It loops over the pages and adds up their results,
//! first in a dry run that the user confirms. An interrupted run can simply be repeated.

use anyhow::Context as _;
use serde_json::{Map, Value};

use super::command_line::{DRY, YES};
use super::exit::{DONE, NO_EFFECT, NOT_CONFIRMED};
use super::host::Host;
use super::invocation::{Invocation, Outcome};
use super::response::Response;
use sealpost::operate::catalogue::DRY_RUN;

/// Progress is printed each time this many more entries are done.
const PROGRESS_ENTRIES: usize = 1_000;

/// The sum of the pages so far.
pub(super) trait Total: Default {
    /// What the entries are, in the plural.
    const ENTRIES: &str;

    /// Adds a page.
    fn add(&mut self, host: &impl Host, page: &Value);

    /// How many entries were changed, and how many were left alone.
    fn counts(&self) -> (usize, usize);

    /// The result to print.
    async fn into_body(self, invocation: &Invocation<'_, impl Host>, is_dry_run: bool) -> Value;
}

/// Previews the change, applies it after confirmation, and returns the exit code.
pub(super) async fn run<T: Total>(
    invocation: &Invocation<'_, impl Host>,
    arguments: Map<String, Value>,
) -> anyhow::Result<u8> {
    let print = async |(total, had_no_effect): (Response, bool)| match invocation.print_response(&total).await {
        DONE if had_no_effect => NO_EFFECT,
        code => code,
    };
    if invocation.has_flag(DRY) || !invocation.has_flag(YES) {
        let preview = all_pages::<T>(invocation, arguments.clone(), true).await?;
        if invocation.has_flag(DRY) || preview.0.is_refused() {
            return Ok(print(preview).await);
        }
        if !invocation.confirm(&preview.0.body).await {
            return Ok(NOT_CONFIRMED);
        }
    }
    Ok(print(all_pages::<T>(invocation, arguments, false).await?).await)
}

/// Sends the operation for every page. Returns the total or the first refusal, and whether entries matched of which
/// none could be changed.
async fn all_pages<T: Total>(
    invocation: &Invocation<'_, impl Host>,
    mut arguments: Map<String, Value>,
    is_dry_run: bool,
) -> anyhow::Result<(Response, bool)> {
    let host = invocation.host;
    arguments.insert(DRY_RUN.to_owned(), is_dry_run.into());
    let (mut total, mut reported) = (T::default(), 0);
    loop {
        let sent = invocation
            .send_change(&arguments)
            .await
            .context("it is safe to run this command again")?;
        let Outcome::Responded(mut page) = sent else {
            // The page was applied, but its response was lost. Continue from the same cursor: no entry is changed
            // twice.
            host.print_status("a response did not arrive, so the count will be too low");
            continue;
        };
        if page.is_refused() {
            return Ok((page, false));
        }
        total.add(host, &page.body);
        let (changed, unchanged) = total.counts();
        if changed + unchanged >= reported + PROGRESS_ENTRIES {
            reported = changed + unchanged;
            host.print_status(&format!("{reported} {} so far", T::ENTRIES));
        }
        let Some(next) = page.next_cursor() else {
            page.body = total.into_body(invocation, is_dry_run).await;
            return Ok((page, changed == 0 && unchanged > 0));
        };
        arguments.insert("after".to_owned(), next);
    }
}
