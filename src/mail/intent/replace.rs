//! Validates `replace`, with which an intent ends the earlier mails of its key, and the fields that order it among the
//! other replacements of that key.

use super::IntentRequest;
use crate::mail::codes::FieldCode;
use crate::mail::message::fields::{self, request};
use crate::mail::order::Order;
use crate::mail::problem::{Fault, Problems};
use crate::mail::time::Millis;

const NOT_HERE: Fault = Fault::new(
    FieldCode::ReplaceInvalid,
    "Remove it; only send and the rows of an app's outbox can replace an email.",
);
const NO_REVISION: Fault = Fault::new(
    FieldCode::ReplaceInvalid,
    "Remove it; replace ends the earlier emails of the key, and needs no counter.",
);
const NO_MERGING: Fault = Fault::new(
    FieldCode::ReplaceInvalid,
    "Remove it; a replacement cannot be merged into another email.",
);
const ONLY_WITH_REPLACE: Fault = Fault::new(FieldCode::ReplaceInvalid, "Send this only with replace: true.");
const NUMBER_EXPECTED: Fault = Fault::new(FieldCode::ReplaceInvalid, "Send a whole number.");

request! {
    struct ReplaceRequest<'a> {
        /// Ends the mails that still wait under this key, and takes their place. If it equals the mail that waits or
        /// has left last, nothing new is sent.
        replace: Option<bool>,
        /// With `replace`: when the app first made this request, in Unix ms, so that a late retry undoes no newer one.
        /// By default it is the time of arrival.
        requested_at: Option<i64>,
        /// With `replace`: orders the requests of one millisecond.
        seq: Option<i64>,
    }
}

/// Says that an intent replaces the earlier mails of its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replacing {
    /// When the app asked for it, if it has said so.
    pub order: Option<Order>,
}

pub(super) fn check(
    intent: &IntentRequest<'_>,
    revision: u32,
    is_allowed: bool,
    problems: &mut Problems,
) -> Option<Replacing> {
    let ReplaceRequest {
        replace,
        requested_at,
        seq,
    } = &intent.replace;
    let replaces = replace.optional(problems, fields::flag) == Some(true);
    let [at, seq] = [requested_at, seq].map(|field| {
        field.optional(problems, |value| {
            let number = value.as_i64().ok_or(NUMBER_EXPECTED)?;
            replaces.then_some(number).ok_or(ONLY_WITH_REPLACE)
        })
    });
    for (is_wrong, path, fault) in [
        (!is_allowed, &replace.path, NOT_HERE),
        (revision > 0, &intent.mail_key.revision.path, NO_REVISION),
        (intent.send.id.is_sent(), &intent.send.id.path, NO_MERGING),
    ] {
        if replaces && is_wrong {
            problems.refuse(path, fault);
        }
    }
    let order = at.map(|at| Order {
        at: Millis::new(at),
        seq: seq.unwrap_or_default(),
    });
    replaces.then_some(Replacing { order })
}
