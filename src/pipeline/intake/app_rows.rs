//! Reads the rows of an app's outbox: what each asks for, and which of them a later row of the same request has ended.

use core::time::Duration;

use serde_json::{Value, json};

use super::canceled_rows::placeholder;
use crate::config::Config;
use crate::db::intake::record::NewIntent;
use crate::mail::codes::{Cause, FieldCode};
use crate::mail::intent::{BODY_BYTES_MAX, Checks, FamilyLookup, Intent, MailKey, check_mail_key, read_document};
use crate::mail::message::attachment::{Extractor, Upload};
use crate::mail::order::{Order, REQUESTED_AT_MIN};
use crate::mail::problem::Problem;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::trouble::LATE_MAX;

/// A shorter wait in the app's table is usual, and not worth the rows that its place in the timeline takes.
const NOTED_WAIT_MIN: Duration = Duration::from_secs(5);

/// The members with which a row ends the earlier mails of its key.
const FLAGS: [&str; 2] = ["replace", "cancel"];

/// A row of an app's outbox.
pub(crate) struct Row {
    pub(crate) order: Order,
    /// As JSON. Each row is parsed by itself, so that a malformed one fails no other.
    pub(crate) intent: String,
    /// The app has canceled it. It is recorded all the same, because a sweep may be about to post it.
    pub(crate) is_canceled: bool,
}

/// How much of a row its mail has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Mail,
    /// See [`placeholder`].
    Placeholder,
}

/// Why a row is refused.
pub(crate) struct Objection {
    pub(crate) problem: Problem,
    /// Whether another deployment may accept it, such as one that has its family.
    pub(crate) depends_on_settings: bool,
}

/// What a row asks for.
pub(super) enum Wish {
    /// A plain mail or a replacement. A plain one may have a deferred refusal.
    Send(Box<Intent>, Form),
    /// To end the earlier mails of its key. It is a cancellation, or a replacement that is refused.
    End {
        key: MailKey,
        is_cancellation: bool,
        objection: Option<Objection>,
    },
    /// Nothing can be done for it.
    Refused { objection: Objection, is_change: bool },
}

impl Objection {
    pub(super) const fn by_settings(problem: Problem) -> Self {
        Self {
            problem,
            depends_on_settings: true,
        }
    }

    pub(super) fn of_form(problem: Problem) -> Self {
        Self {
            // A later release may know the field.
            depends_on_settings: problem.errors.iter().all(|error| error.code == FieldCode::FieldUnknown),
            problem,
        }
    }
}

impl Row {
    /// Parses the intent, and decodes its files as those of a request are.
    pub(crate) fn read(&self) -> Result<(Value, Vec<Upload>), Problem> {
        let (mut extractor, mut text) = (Extractor::new(1), Vec::new());
        extractor.push(self.intent.as_bytes(), &mut text);
        Ok((read_document(&text, BODY_BYTES_MAX)?, extractor.finish()))
    }

    pub(super) fn wish(&self, families: &dyn FamilyLookup, config: &Config) -> Wish {
        let (mut document, uploads) = match self.read() {
            Ok(read) => read,
            Err(problem) => return refused(Objection::of_form(problem), false),
        };
        normalise_flags(&mut document);
        let is_set = |name| document.get(name) == Some(&Value::Bool(true));
        if is_set("cancel") || (is_set("replace") && self.is_canceled) {
            return ending(&document, None, families, config);
        }
        let checked = Checks::new(families, &uploads).with_replace().committed(&document);
        if self.is_canceled
            && !checked.as_ref().is_ok_and(|intent| intent.refusal.is_none())
            && let Some(intent) = placeholder(&document, families, config)
        {
            return Wish::Send(Box::new(intent), Form::Placeholder);
        }
        let objection = match checked {
            Ok(Intent {
                refusal: Some(problem),
                replaces: Some(_),
                ..
            }) => Objection::by_settings(problem),
            Ok(mut intent) => {
                // A canceled mail needs no codes.
                intent.missing_codes.take_if(|_| self.is_canceled);
                return Wish::Send(Box::new(intent), Form::Mail);
            }
            Err(problem) => Objection::of_form(problem),
        };
        if is_set("replace") {
            ending(&document, Some(objection), families, config)
        } else {
            // A flag may be neither true nor false.
            refused(objection, FLAGS.iter().any(|name| document.get(name).is_some()))
        }
    }

    /// The notes of its new mail, with those about its wait. The commit comes first, where `waiting.sql` looks for it.
    pub(super) fn notes(&self, new: &NewIntent, now: Millis) -> Vec<(Cause, i64)> {
        let committed_at = self.order.at;
        let has_waited = (REQUESTED_AT_MIN..now.minus(NOTED_WAIT_MIN)).contains(&committed_at);
        let due_at = committed_at.max(Millis::new(new.not_before.unwrap_or_default()));
        // One that has expired on its way is lost, and not late.
        let is_late = has_waited && new.status == Status::Pending && due_at < now.minus(LATE_MAX);
        let notes = [
            has_waited.then_some((Cause::Committed, committed_at.get())),
            is_late.then_some((Cause::HandedOverLate, now.get())),
        ];
        notes.into_iter().flatten().chain(new.notes.iter().copied()).collect()
    }
}

/// SQL's functions for JSON write a boolean as 1 or 0. A flag that is off is removed.
fn normalise_flags(row: &mut Value) {
    let Some(members) = row.as_object_mut() else {
        return;
    };
    members.retain(|name, flag| {
        let is_flag = FLAGS.contains(&name.as_str());
        if is_flag && *flag == 1 {
            *flag = Value::Bool(true);
        }
        !(is_flag && (flag.is_null() || *flag == false || *flag == 0))
    });
}

const fn refused(objection: Objection, is_change: bool) -> Wish {
    Wish::Refused { objection, is_change }
}

/// The wish of a cancellation, or of a replacement with this objection. Only its family and key count. Apps may share
/// keys, so it ends nothing in a family that is not the app's.
fn ending(row: &Value, objection: Option<Objection>, families: &dyn FamilyLookup, config: &Config) -> Wish {
    let is_cancellation = objection.is_none();
    let key =
        json!({ "family": row.get("family"), "key": row.get("key"), "idempotencyKey": row.get("idempotencyKey") });
    let may_use = |family| config.caller.as_ref().is_none_or(|app| app.may_use(family));
    let own = match check_mail_key(&key, families) {
        Ok((key, Some(problem))) if !may_use(&key.family) => Objection::by_settings(problem),
        Ok((key, problem)) => {
            return Wish::End {
                key,
                is_cancellation,
                objection: objection.or_else(|| problem.map(Objection::by_settings)),
            };
        }
        Err(problem) => Objection::of_form(problem),
    };
    refused(objection.unwrap_or(own), true)
}

/// Says of each row whether a later one of this request replaces or cancels its key.
pub(super) fn overtaken(rows: &[Row], wishes: &[Wish], now: Millis) -> Vec<bool> {
    let is_change = |wish: &Wish| match wish {
        Wish::Send(intent, _) => intent.replaces.is_some(),
        Wish::End { .. } => true,
        Wish::Refused { .. } => false,
    };
    if !wishes.iter().any(is_change) {
        return vec![false; rows.len()];
    }
    let places = Vec::from_iter(rows.iter().zip(wishes).enumerate().map(|(at, (row, wish))| {
        let key = match wish {
            Wish::Send(intent, _) => Some((&intent.family, intent.identity.canonical())),
            Wish::End { key, .. } => Some((&key.family, key.identity.canonical())),
            Wish::Refused { .. } => None,
        };
        (key, (row.order.plausible(now), at), is_change(wish))
    }));
    Vec::from_iter(places.iter().map(|(key, place, _)| {
        let mut others = places.iter();
        others.any(|(other_key, other_place, is_change)| *is_change && other_place > place && other_key == key)
    }))
}
