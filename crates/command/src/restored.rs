//! `sealpost resolve --restored`: applies one decision to all mails whose outcome is unknown because of a restore.
//!
//! A mail that was still waiting in a backup may have been sent since, so a restore can leave it `unknown`. The
//! operator's *verdict* is then `not_sent` or `send_again`. Each mail is resolved by its own request, which is checked
//! and logged separately, so an interrupted run can simply be repeated.

use std::collections::BTreeMap;

use anyhow::{Context as _, ensure};
use clap::{Arg, ArgAction, ArgMatches, Command};
use serde_json::{Map, Value, json};

use super::client::Client;
use super::command_line::{DRY, JSON, YES};
use super::exit::{DONE, NO_EFFECT, NOT_CONFIRMED};
use super::host::{Host, Stream};
use super::operate::{is_confirmed, print_response, print_status, width};
use super::send::{Outcome, send};
use super::show;
use sealpost::operate::catalogue::Operation;

pub(super) const RESOLVE: &str = "resolve";
/// Both the name of the flag and the `cause` of the mails that it selects.
const RESTORED: &str = "restored";
const FAMILY: &str = "family";
const ID: &str = "id";
/// The page size for listing mails. Progress is printed at the same interval.
const PAGE_MAILS: usize = 100;

pub(super) fn with_arguments(command: Command) -> Command {
    command
        .mut_arg(ID, |id| id.required(false).required_unless_present(RESTORED))
        .arg(
            Arg::new(RESTORED)
                .long(RESTORED)
                .action(ArgAction::SetTrue)
                .conflicts_with_all([ID, "messageId"])
                .help("In place of one mail, all that a restore has made unknown"),
        )
        .arg(
            Arg::new(FAMILY)
                .long(FAMILY)
                .value_name("FAMILY")
                .conflicts_with(ID)
                .help("With --restored, only those of this family"),
        )
}

pub(super) fn is_requested(operation: &Operation, matches: &ArgMatches) -> bool {
    operation.name == RESOLVE && matches.get_flag(RESTORED)
}

/// Lists the mails, prompts for confirmation, resolves them one by one, and returns the exit code.
pub(super) async fn resolve(
    client: &Client<'_, impl Host>,
    operation: &Operation,
    mut arguments: Map<String, Value>,
    matches: &ArgMatches,
) -> anyhow::Result<u8> {
    let (host, as_json) = (client.host, matches.get_flag(JSON));
    let verdict = arguments.get("verdict").cloned().unwrap_or_default();
    ensure!(
        verdict != "sent",
        "the verdict sent needs the --message-id of one mail. Nothing was changed"
    );
    let print = |result: &Value| {
        let text = if as_json {
            show::json(result)
        } else {
            show::text(result, width(host, Stream::Output))
        };
        host.write(Stream::Output, &format!("{text}\n"));
    };

    // Page through all unknown mails. Collect the matching ids, and count them by family (kind of mail) for the
    // preview.
    let list = Operation::named("unknown").context("the catalogue has no list of unknown mails")?;
    let only_family = matches.get_one::<String>(FAMILY);
    let (mut ids, mut families) = (Vec::new(), BTreeMap::<String, usize>::new());
    let mut page = Map::from_iter([("limit".to_owned(), PAGE_MAILS.into())]);
    loop {
        let list_response = client.ask(&list.call(&page)?).await?;
        if list_response.is_refused() {
            return Ok(print_response(host, list, &list_response, as_json));
        }
        for mail in list_response
            .body
            .get("items")
            .and_then(Value::as_array)
            .into_iter()
            .flatten()
        {
            let text = |name| mail.get(name).and_then(Value::as_str).unwrap_or_default();
            if text("cause") == RESTORED && only_family.is_none_or(|family| family == text(FAMILY)) {
                ids.push(text(ID).to_owned());
                *families.entry(text(FAMILY).to_owned()).or_default() += 1;
            }
        }
        match list_response.body.get("next").filter(|next| !next.is_null()) {
            Some(next) => page.insert("after".to_owned(), next.clone()),
            None => break,
        };
    }
    let families = Vec::from_iter(
        families
            .iter()
            .map(|(family, mails)| json!({ "family": family, "mails": mails })),
    );
    let plan = json!({ "dryRun": true, "verdict": verdict, "mails": ids.len(), "items": families });
    if matches.get_flag(DRY) {
        print(&plan);
        return Ok(DONE);
    }
    if !ids.is_empty() && !matches.get_flag(YES) && !is_confirmed(host, &plan).await {
        return Ok(NOT_CONFIRMED);
    }

    let mut refused = Vec::new();
    for (index, id) in ids.iter().enumerate() {
        if index > 0 && index % PAGE_MAILS == 0 {
            print_status(host, &format!("{index} of {} mails", ids.len()));
        }
        arguments.insert(ID.to_owned(), id.as_str().into());
        match send(client, operation, &arguments).await? {
            // A conflict concerns only this mail, so continue. Any other refusal would apply to the remaining mails
            // too.
            Outcome::Responded(response) if response.is_conflict() => {
                refused.push(json!({ "id": id, "refused": response.body.get("code") }));
            }
            Outcome::Responded(response) if response.is_refused() => {
                return Ok(print_response(host, operation, &response, as_json));
            }
            Outcome::Responded(_) | Outcome::AppliedEarlier => {}
        }
    }
    let resolved = ids.len() - refused.len();
    print(&json!({ "verdict": verdict, "resolved": resolved, "items": refused }));
    Ok(if resolved == 0 && !ids.is_empty() {
        NO_EFFECT
    } else {
        DONE
    })
}
