//! Reads an intent's language and time zone. Apps pass on what a visitor's browser has told them, such as
//! `Etc/Unknown`, `en-US@posix` or a whole `Accept-Language`, and that must not cost the mail. So a value that cannot be
//! read is *left out*: the mail gets the default, and its history gets a note without the value.
//!
//! Neither field is part of the fingerprint, so leaving one out cannot change what counts as a duplicate.

use serde_json::Value;

use super::{FamilyLookup, IntentRequest};
use crate::mail::codes::{Cause, FieldCode};
use crate::mail::message::fields::Member;
use crate::mail::message::locale;
use crate::mail::problem::{Fault, FieldError, Pointer};
use crate::mail::time::quiet::is_zone_name;

const ZONE_NEEDED: Fault = Fault::new(
    FieldCode::TimeZoneUnknown,
    "Send the IANA name of a zone, such as Europe/Kyiv, or leave the field out to use the default. The zone decides a time that this email shows or waits for.",
);

/// What a mail keeps of its recipient's language and zone.
pub(super) struct Readable {
    pub(super) locale: Option<String>,
    pub(super) time_zone: Option<String>,
    /// A note for each of them that was sent and is not kept.
    pub(super) left_out: Vec<Cause>,
}

pub(super) fn readable(request: &IntentRequest<'_>, families: &dyn FamilyLookup) -> Readable {
    let mut left_out = Vec::new();
    let mut read = |member: &Member<'_>, note, parse: &dyn Fn(&str) -> Option<String>| {
        let kept = member.get().and_then(Value::as_str).and_then(parse);
        if member.is_sent() && kept.is_none() {
            left_out.push(note);
        }
        kept
    };
    let zone = |name: &str| (is_zone_name(name) && families.has_zone(name)).then(|| name.to_owned());
    Readable {
        locale: read(&request.locale, Cause::LocaleLeftOut, &locale::parse),
        time_zone: read(&request.schedule.time_zone, Cause::TimeZoneLeftOut, &zone),
        left_out,
    }
}

/// The error for a mail whose zone was left out although it `decides` a time, where the default could be hours or a day
/// wrong. Its path starts at the intent.
pub(crate) fn zone_error(left_out: &[Cause], decides: impl FnOnce() -> bool) -> Option<FieldError> {
    let is_needed = left_out.contains(&Cause::TimeZoneLeftOut) && decides();
    is_needed.then(|| ZONE_NEEDED.at(&Pointer::default().field("timeZone")))
}
