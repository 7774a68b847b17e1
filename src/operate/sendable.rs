//! Checks whether a mail can be sent again as a copy. `send_again.rs` checks before it records one, and a mail's page
//! checks so that it offers only what would work.

use crate::config::Config;
use crate::db::operate::message::Original;
use crate::mail::codes::RefusalCode;
use crate::mail::family::Family;
use crate::mail::intent::FamilyLookup as _;
use crate::mail::message::content::MailContent;
use crate::mail::status::{Phase, Status};
use crate::mail::time::Millis;
use crate::pipeline::intake::Families;
use crate::pipeline::view::MailView;
use crate::ports::World;

/// Why a mail is not sent again: the error code, and the message for the operator.
pub(super) type Obstacle = (RefusalCode, &'static str);

/// To whom a mail can be sent again. Suppressions are not considered here.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CanSendAgain {
    ToAnybody,
    /// Not to another address, because the mail has a one-time code or is hidden from operators.
    ToItsRecipients,
    /// To nobody, for this reason. The reason is empty if the mail could not be read.
    No(&'static str),
}

impl CanSendAgain {
    pub(crate) fn of(world: &impl World, config: &Config, mail: &Original, now: Millis) -> Self {
        match check_sendable(world, config, mail, now) {
            Ok((_, content)) if has_secrets(config, mail, &content) => Self::ToItsRecipients,
            Ok(_) => Self::ToAnybody,
            Err((_, why)) => Self::No(why),
        }
    }
}

/// Whether a copy could give somebody else a one-time code or link.
pub(super) fn has_secrets(config: &Config, mail: &Original, content: &MailContent) -> bool {
    MailView::of_content(&mail.stored, content, config).has_secrets()
}

/// Checks that a mail can be sent again, and returns its family's settings and the content for a copy. Suppressions
/// are not checked here.
pub(super) fn check_sendable<'a>(
    world: &impl World,
    config: &'a Config,
    source_mail: &Original,
    now: Millis,
) -> Result<(&'a Family, MailContent), Obstacle> {
    if source_mail.status.phase() == Phase::Open {
        return Err(UNFINISHED);
    }
    if source_mail.status == Status::Unknown {
        return Err(OUTCOME_UNKNOWN);
    }
    let mut content =
        MailContent::from_json(source_mail.stored.content.as_deref().ok_or(CONTENT_GONE)?).map_err(|_| UNREADABLE)?;
    content.recipients.drop_erased();
    if source_mail.not_after.is_some_and(|end| end <= now.get()) {
        return Err(TOO_LATE);
    }
    let family = config.policy.family(&source_mail.stored.family).ok_or(NOT_SENDABLE)?;
    // The configuration may have changed since the original was sent, so validate the mail as if its app submitted it
    // today. `shape` holds the family's rules for that app. Attachments (the empty slice) are not checked.
    let app_config = source_mail.app.as_deref().map(|app| config.for_app(app));
    let families = Families::of(world, app_config.as_ref().unwrap_or(config));
    let shape = families.shape(family.name).ok_or(NOT_SENDABLE)?;
    let is_valid = shape.has_template == source_mail.stored.template.is_some()
        && !shape.is_forbidden
        && families.allows_sender(shape, &content.head)
        && families.check_content(shape, &content, &[]).is_ok();
    if is_valid {
        Ok((family, content))
    } else {
        Err(NOT_SENDABLE)
    }
}

const UNFINISHED: Obstacle = (
    RefusalCode::NotFinished,
    "This email is still on its way. Wait for it, or cancel it first.",
);
const OUTCOME_UNKNOWN: Obstacle = (
    RefusalCode::NotFinished,
    "Nobody knows whether this email went out. Resolve it: the verdict send_again sends it once more.",
);
pub(super) const CONTENT_GONE: Obstacle = (
    RefusalCode::ContentGone,
    "The text of this email is no longer stored. The app has to send it anew.",
);
const UNREADABLE: Obstacle = (
    RefusalCode::ContentUnreadable,
    "The stored text of this email cannot be read. The app has to send it anew.",
);
const TOO_LATE: Obstacle = (
    RefusalCode::WindowClosed,
    "The time in which this email could be sent is over. The app has to send a new one.",
);
const NOT_SENDABLE: Obstacle = (
    RefusalCode::NotSendable,
    "This email no longer fits its family, its template, its provider or the rules of its app. The app has to send it anew.",
);
