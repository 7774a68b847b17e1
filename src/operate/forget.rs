//! `POST /v1/recipients/forget`: erases one person's personal data at their request. The response lists what was
//! removed, and warns about data that had to be kept, such as mails that are still waiting.

use az::SaturatingAs;
use serde::Deserialize;

use super::failure::already_applied;
use super::handler::{Context, Failure};
use super::suppressions::parse_address;
use crate::config::Config;
use crate::db::operate::forget::{Erasure, ErasureOptions, ErasureRequest, Removed, forget, newest_content};
use crate::db::operate::once;
use crate::http::responses::responses;
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::message::address::{self, Address};
use crate::mail::proof::keys::recipient_hash;
use crate::mail::status::Status;
use crate::pipeline::files::delete_unreferenced;
use crate::pipeline::view::MailView;
use crate::ports::database::DatabaseError;
use crate::ports::{Field, Level, Log as _, World};

const OUT_OF_REACH: &str = "Sealpost cannot reach an app's own table sealpost_outbox. If your app has one, delete this person's rows there too, or they may still be sent.";

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct ForgetArguments {
    address: Option<String>,
    recipient_hash: Option<String>,
    // First cancels the waiting mails that have no other recipient.
    #[serde(default)]
    cancel_waiting: bool,
    // Keeps what the person submitted through a website's pledge form.
    #[serde(default)]
    keep_pledges: bool,
    // Also erases other people's mails that contain the address.
    #[serde(default)]
    erase_elsewhere: bool,
    // The operator's note for the operator log.
    note: Option<String>,
}

/// Removes a person's data.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Forgotten, Failure> {
    let Context { world, config, .. } = context;
    let arguments: ForgetArguments = context.request.json_body()?;
    let address = match (&arguments.address, &arguments.recipient_hash) {
        (Some(address), None) => parse_address(address)?,
        // After a successful run no address can be found for the hash, so first check whether this request's
        // idempotency key (`operation_id`) has been used.
        (None, Some(_)) if once::is_used(world.database(), context.operation_id.unwrap_or_default()).await? => {
            return Err(already_applied().into());
        }
        (None, Some(hash)) => stored_address_of(world, config, hash).await?.ok_or_else(|| {
            Failure::refused(
                RefusalCode::NoSuchContent,
                "No email to this person is stored, or they are erased already. To look for their other data, give their address.",
            )
        })?,
        _ => {
            return Err(Failure::refused(
                RefusalCode::OperationInvalid,
                "Send either address or recipientHash.",
            ));
        }
    };
    let hash = recipient_hash(&config.recipient_secret, &address);
    let person = ErasureRequest {
        recipient_hash: &hash,
        team_hash: &team_hash(config, &hash),
        address: &address,
        options: ErasureOptions {
            keep_pledges: arguments.keep_pledges,
            cancel_waiting: arguments.cancel_waiting,
            erase_elsewhere: arguments.erase_elsewhere,
        },
        policy: config.policy,
    };
    let attribution = context.attribution(arguments.note.as_deref())?;
    let erasure = forget(world.database(), person, &attribution).await?;
    // Canceling leaves a mail `unknown` if the provider may already have accepted it. An operator must resolve that.
    for mail in erasure.stopped.iter().filter(|mail| mail.status == Status::Unknown) {
        world.log().write(
            Level::Alarm,
            LogCode::OutcomeUnknown,
            &[("outboxId", Field::Id(&mail.id))],
        );
    }
    // Delete the erased mails' attachments from R2, unless another mail still refers to them.
    let are_files_gone = world.is_dry_run() || delete_unreferenced(world, &erasure.objects).await;
    Ok(Forgotten {
        recipient_hash: hash,
        removed: erasure.removed,
        taken_out: erasure.taken_out,
        others_lose: erasure.lost_by_others,
        canceled: erasure
            .stopped
            .iter()
            .filter(|mail| mail.status == Status::Canceled)
            .count(),
        open: (erasure.retained.unfinished + erasure.retained.shared).saturating_as(),
        mentions: erasure.retained.mentions,
        elsewhere: erasure.elsewhere,
        warning: warning(&erasure, arguments.cancel_waiting, are_files_gone),
        out_of_reach: OUT_OF_REACH,
    })
}

/// A website form sends the visitor's data to the team's address, so mails to the team are searched too. Without a team
/// address, the person's own hash stands in.
pub(crate) fn team_hash(config: &Config, own_hash: &str) -> String {
    address::parse(&config.forms.team).map_or_else(
        |_| own_hash.to_owned(),
        |team| recipient_hash(&config.recipient_secret, &team),
    )
}

/// Describes the data that could not be erased, if there is any.
fn warning(erasure: &Erasure, cancels_waiting: bool, are_files_gone: bool) -> Option<String> {
    let in_other_mails = format!(
        "The address stays in {} of other people's emails until their retention ends, unless you have those erased too.",
        erasure.elsewhere
    );
    let mut warnings = Vec::new();
    if erasure.retained.unfinished > 0 {
        warnings.push(if cancels_waiting {
            "Some emails to this person stay: they have other recipients too, are being sent, or may have gone out. Run this again when they are over, or decided."
        } else {
            "Emails to this person are still waiting, or need an operator's decision. Run this again when they are finished."
        });
    }
    // The letterbox is a table in which apps insert mail requests.
    if erasure.retained.mentions > 0 {
        warnings.push("Emails to others or rows in the letterbox name this person, and are not finished. Run this again when they are.");
    }
    if erasure.elsewhere > 0 {
        warnings.push(&in_other_mails);
    }
    if !erasure.has_searched_all {
        warnings.push("Only the newest emails to other people were searched for the address. Older ones may have it until their retention ends.");
    }
    // A shared call is a batch request to the provider.
    if erasure.retained.shared > 0 {
        warnings.push("This person's address and text are still in the stored request of a shared call, whose other emails are not sent yet. Run this again when those have ended.");
    }
    if !are_files_gone {
        warnings.push(
            "Some files could not be deleted in R2. The relay deletes them once it can, after an hour at the earliest.",
        );
    }
    (!warnings.is_empty()).then(|| warnings.join(" "))
}

/// The address with this hash, if a stored mail has it.
pub(crate) async fn stored_address_of(
    world: &impl World,
    config: &Config,
    hash: &str,
) -> Result<Option<Address>, DatabaseError> {
    let hash = hash.to_ascii_lowercase();
    let mail = newest_content(world.database(), &hash).await?;
    let view = mail.as_ref().and_then(|mail| MailView::of(mail, config));
    let mut addresses = view
        .iter()
        .flat_map(MailView::specified_recipients)
        .map(|(_, address)| address);
    Ok(addresses
        .find(|address| recipient_hash(&config.recipient_secret, address) == hash)
        .cloned())
}

responses! {
    /// What was removed of one person's data.
    struct Forgotten {
        recipient_hash: String,
        removed: Removed,
        /// Other people's finished mails that had the person in `cc` or `bcc`. They stay, without that recipient.
        taken_out: usize,
        /// Those of the removed mails and letterbox rows that were for other people too, who lose them.
        others_lose: usize,
        /// Waiting mails that were canceled.
        canceled: usize,
        /// Mails whose data had to stay: they are unsent or unresolved, or share a batch with unsent mails.
        open: i64,
        /// Unfinished mails to others, and waiting letterbox rows, that name the person. They stay too.
        mentions: usize,
        /// Other people's mails that mention the address, as in their text. They stay without `eraseElsewhere`.
        elsewhere: usize,
        warning: Option<String>,
        /// What no erasure covers.
        out_of_reach: &'static str,
    }
}
