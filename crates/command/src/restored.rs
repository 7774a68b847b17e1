//! `sealpost unknown resolve --restored`: applies one decision to all mails that a restore has made unknown.
//!
//! A mail that was still waiting in a backup may have been sent since, so a restore can leave it `unknown`. The
//! operator's *verdict* is then `not_sent` or `send_again`. Each mail is resolved by its own request, which is checked
//! and logged separately, so an interrupted run can simply be repeated.

use std::collections::BTreeMap;

use anyhow::{Context as _, ensure};
use clap::Command;
use serde_json::{Map, Value, json};

use super::args::{flag, option};
use super::command_line::{DRY, YES};
use super::exit::{DONE, NO_EFFECT, NOT_CONFIRMED};
use super::host::Host;
use super::invocation::{Invocation, Outcome};
use super::response::{list, text};
use sealpost::operate::catalogue::Operation;

/// Both the name of the flag and the `cause` of the mails that it selects.
pub(super) const RESTORED: &str = "restored";
const FAMILY: &str = "family";
const ID: &str = "id";
/// The page size for listing mails. Progress is printed at the same interval.
const PAGE_MAILS: usize = 100;

pub(super) fn with_arguments(command: Command) -> Command {
    command
        .mut_arg(ID, |id| id.required(false).required_unless_present(RESTORED))
        .arg(
            flag(RESTORED, "In place of one email, all that a restore has made unknown")
                .conflicts_with_all([ID, "messageId"]),
        )
        .arg(option(FAMILY, "FAMILY", "With --restored, only those of this family").conflicts_with(ID))
}

/// Lists the mails, prompts for confirmation, resolves them one by one, and returns the exit code.
pub(super) async fn resolve(
    invocation: &Invocation<'_, impl Host>,
    arguments: Map<String, Value>,
) -> anyhow::Result<u8> {
    let verdict = arguments.get("verdict").cloned().unwrap_or_default();
    ensure!(
        verdict != "sent",
        "the verdict sent needs the --message-id of one email. Nothing was changed"
    );

    // Page through all unknown mails. Collect the matching ids, and count them by family for the preview.
    let list_unknown = Operation::named("unknown").context("the catalogue has no list of unknown emails")?;
    let only_family = invocation.matches.get_one::<String>(FAMILY);
    let (mut ids, mut families) = (Vec::new(), BTreeMap::<String, usize>::new());
    let mut query = Map::from_iter([("limit".to_owned(), PAGE_MAILS.into())]);
    loop {
        let page = invocation.call(&list_unknown.call(&query)?).await?;
        if page.is_refused() {
            return Ok(invocation.print_response(&page).await);
        }
        for mail in list(&page.body, "items") {
            if text(mail, "cause") == RESTORED && only_family.is_none_or(|family| family == text(mail, FAMILY)) {
                ids.push(text(mail, ID).to_owned());
                *families.entry(text(mail, FAMILY).to_owned()).or_default() += 1;
            }
        }
        match page.next_cursor() {
            Some(next) => query.insert("after".to_owned(), next),
            None => break,
        };
    }
    let families = Vec::from_iter(
        families
            .iter()
            .map(|(family, mails)| json!({ "family": family, "mails": mails })),
    );
    let plan = json!({ "dryRun": true, "verdict": verdict, "mails": ids.len(), "items": families });
    if invocation.has_flag(DRY) {
        invocation.print_body(&plan).await;
        return Ok(DONE);
    }
    if !ids.is_empty() && !invocation.has_flag(YES) && !invocation.confirm(&plan).await {
        return Ok(NOT_CONFIRMED);
    }
    resolve_each(invocation, arguments, &ids).await
}

/// Sends one request for each mail, prints the totals, and returns the exit code.
async fn resolve_each(
    invocation: &Invocation<'_, impl Host>,
    mut arguments: Map<String, Value>,
    ids: &[String],
) -> anyhow::Result<u8> {
    let mut refused = Vec::new();
    for (index, id) in ids.iter().enumerate() {
        if index > 0 && index % PAGE_MAILS == 0 {
            invocation
                .host
                .print_status(&format!("{index} of {} emails", ids.len()));
        }
        arguments.insert(ID.to_owned(), id.as_str().into());
        match invocation.send_change(&arguments).await? {
            // A conflict with the mail's state concerns only this mail, so continue. Any other refusal would apply to
            // the remaining mails too.
            Outcome::Responded(response) if response.is_conflict() => {
                refused.push(json!({ "id": id, "refused": response.body.get("code") }));
            }
            Outcome::Responded(response) if response.is_refused() => {
                return Ok(invocation.print_response(&response).await);
            }
            Outcome::Responded(_) | Outcome::AppliedEarlier => {}
        }
    }
    let resolved = ids.len() - refused.len();
    invocation
        .print_body(&json!({ "verdict": arguments.get("verdict"), "resolved": resolved, "items": refused }))
        .await;
    Ok(if resolved == 0 && !ids.is_empty() {
        NO_EFFECT
    } else {
        DONE
    })
}
