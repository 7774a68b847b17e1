//! `POST /v1/recipients/forget`: removes one person's personal data, and says what it removed.

use az::SaturatingAs;
use serde::Deserialize;

use super::handler::{Context, Failure};
use crate::db::operate::forget::{Person, Removed, forget};
use crate::http::answers::answers;
use crate::http::lists::note;
use crate::mail::codes::RefusalCode;
use crate::mail::message::address;
use crate::mail::proof::keys::recipient_hash;
use crate::pipeline::files::delete_unnamed;
use crate::ports::{Clock as _, World};

/// The warning where some data had to stay.
const STILL_THERE: &str =
    "Mails to this person are still owed, or nobody has decided about them. Run this again when they are over.";

/// The warning where other texts name the person.
const MENTIONS_STAY: &str = "Mails to the team or letters in the letterbox name this person, and are not finished. Run this again when they are.";

/// The warning where a request has to stay as it is.
const SHARED_CALL_STAYS: &str = "This person's address and text are still in the stored request of a shared call, whose other mails are still owed. Run this again when those are over.";

/// The warning where R2 failed.
const FILES_STAY: &str =
    "Some files could not be deleted in R2. The relay deletes them once it can, after an hour at the earliest.";

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct ForgetArguments {
    address: String,
    #[serde(default)]
    keep_pledges: bool,
    note: Option<String>,
}

/// Removes a person's data.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<Forgotten, Failure> {
    let Context { world, config, .. } = context;
    let arguments: ForgetArguments = context.request.json_body()?;
    let Ok(address) = address::parse(&arguments.address) else {
        return Err(Failure::refused(
            RefusalCode::AddressInvalid,
            "Send one address, as an intent has it in to.",
        ));
    };
    let note = note(arguments.note)?;
    let hash = recipient_hash(&config.recipient_secret, &address);
    let team_hash = address::parse(&config.forms.team)
        .map_or_else(|_| hash.clone(), |team| recipient_hash(&config.recipient_secret, &team));
    let person = Person {
        recipient_hash: &hash,
        team_hash: &team_hash,
        address: &address,
        keeps_pledges: arguments.keep_pledges,
    };
    let attribution = context.operator.attribution(note.as_deref(), world.clock().now());
    let done = forget(world.database(), person, &attribution).await?;
    let are_files_gone = world.is_dry_run() || delete_unnamed(world, &done.objects).await;
    let warnings = [
        (done.kept.unfinished > 0).then_some(STILL_THERE),
        (done.kept.mentions > 0).then_some(MENTIONS_STAY),
        (done.kept.shared > 0).then_some(SHARED_CALL_STAYS),
        (!are_files_gone).then_some(FILES_STAY),
    ];
    let warning = warnings.into_iter().flatten().collect::<Vec<_>>().join(" ");
    Ok(Forgotten {
        recipient_hash: hash,
        removed: done.removed,
        open: done
            .kept
            .unfinished
            .saturating_add(done.kept.shared)
            .saturating_as::<i64>(),
        mentions: done.kept.mentions,
        warning: Some(warning).filter(|warning| !warning.is_empty()),
    })
}

answers! {
    /// What was removed of one person's data.
    struct Forgotten {
        recipient_hash: String,
        removed: Removed,
        /// Mails whose data had to stay: they are still owed or undecided, or share a call with mails that are still owed.
        open: i64,
        /// Unfinished mails to the team, and waiting letters of the letterbox, that name the person. They stay too.
        mentions: usize,
        warning: Option<String>,
    }
}
