//! Renewal notices, which are sent ahead of the charge, within the family's window.

use serde_json::{Map, Value, json};

use super::{checked, intents_of, text};
use crate::config::{Config, Owners};
use crate::db::intake::revisions::RevisionKey;
use crate::mail::codes::FieldCode;
use crate::mail::intent::Intent;
use crate::mail::message::fields::{self, Fields};
use crate::mail::message::letter::Body;
use crate::mail::problem::{Fault, Pointer, Problem, Problems};
use crate::mail::proof::keys::{business_keys, facts_for};
use crate::mail::time::{Millis, written_offset_ms};
use crate::pipeline::intake::{Accepted, IntakeError, record_parsed};
use crate::pipeline::quiet_hours::is_zone;
use crate::ports::{World, Zones};

/// Notices in one request: as many as an intake records.
pub const NOTICES_MAX: usize = 100;

/// The default `kind` of a notice, for apps that send only one in a period.
const KIND: &str = "renewal";

/// The member of the data that says the day.
const RENEWS_ON: &str = "renewsOn";

/// How many lower revisions a correction looks for by their business keys, beside revision 0. That finds notices without a fact
/// key: those of `/v1/intents` and of earlier versions.
const REVISIONS_BELOW_MAX: u32 = 16;

const NOTICES_EXPECTED: Fault = Fault::new(FieldCode::NoticesExpected, "Send a list of 1 to 100 notices.");
const REVISION_INVALID: Fault = Fault::new(FieldCode::RevisionInvalid, "Send a whole number from 0 to 4294967295.");

/// Records renewal notices. A duplicate changes nothing. A known notice with other content refuses the whole request, because a
/// correction needs a higher revision. Lower revisions of a notice that still wait are canceled.
///
/// # Errors
/// [`IntakeError`]; except for an ambiguous database error nothing was written.
pub async fn owe_notices<W: World>(world: &W, config: &Config, request: &Value) -> Result<Accepted, IntakeError> {
    let mut problems = Problems::default();
    let mut drafts = Vec::new();
    let root = Pointer::default();
    if let Some(fields) = Fields::open(request, &root, |name| name == "notices", &mut problems) {
        let list = fields.required("notices", &mut problems, |value| match value.as_array() {
            Some(list) if (1..=NOTICES_MAX).contains(&list.len()) => Ok(list),
            _ => Err(NOTICES_EXPECTED),
        });
        for (index, notice) in list.into_iter().flatten().enumerate() {
            let place = fields.place("notices").index(index);
            drafts.extend(draft(world.zones(), notice, &place, &mut problems));
        }
    }
    let drafts = checked((!drafts.is_empty()).then_some(drafts), problems)?;
    let mut intents = Vec::with_capacity(drafts.len());
    for (index, (draft, day)) in drafts.iter().enumerate() {
        let read = intents_of(world, config, core::slice::from_ref(draft));
        let read = read.map_err(|error| named(error, Some(index)))?;
        for mut intent in read {
            intent.refusal = intent
                .refusal
                .map(|problem| with_paths_of_notices(problem, Some(index)));
            intents.push(on_day(intent, day));
        }
    }
    record_parsed(world, config, &intents, &revision_keys(config, &intents))
        .await
        .map_err(|error| named(error, None))
}

/// The keys under which revisions of these notices may be recorded, in each key space that the app has had.
fn revision_keys(config: &Config, intents: &[Intent]) -> Vec<RevisionKey> {
    let owners = Owners::of_caller(config);
    let mut keys = Vec::new();
    let mut seen: Vec<Option<String>> = Vec::with_capacity(intents.len());
    for Intent {
        family,
        identity,
        revision,
        ..
    } in intents
    {
        let spaces = owners.key_spaces(family);
        let name = facts_for(&config.keys, &spaces.current, identity).into_iter().next();
        let fact = seen.iter().position(|other| *other == name).unwrap_or(seen.len());
        seen.push(name);
        let nearest = revision.saturating_sub(REVISIONS_BELOW_MAX).max(1)..=*revision;
        for space in spaces.former().chain([spaces.current.as_str()]) {
            let is_stored = space == spaces.current || spaces.stored.iter().any(|stored| stored == space);
            let is_shared = spaces.shared.as_deref() == Some(space);
            let key_of = |key, secret_id| RevisionKey {
                fact,
                key,
                secret_id,
                is_shared,
            };
            // There is one fact key for each secret and spelling, in the order of the business keys.
            let mut fact_keys = facts_for(&config.keys, space, identity).into_iter();
            for secret in config.keys.accepted() {
                for (first, fact_key) in business_keys(secret, space, identity, 0)
                    .into_iter()
                    .zip(&mut fact_keys)
                {
                    keys.extend([
                        key_of(first, None),
                        key_of(fact_key, is_stored.then(|| secret.id().to_owned())),
                    ]);
                }
                let later = nearest
                    .clone()
                    .flat_map(|revision| business_keys(secret, space, identity, revision));
                keys.extend(later.map(|key| key_of(key, None)));
            }
        }
    }
    keys
}

fn named(error: IntakeError, index: Option<usize>) -> IntakeError {
    match error {
        IntakeError::Request(problem) => IntakeError::Request(with_paths_of_notices(problem, index)),
        IntakeError::Database(_) => error,
    }
}

/// Rewrites the paths of errors from intents to notices; the last name is the same in both. Without `index`, the path already has
/// the position in the list.
fn with_paths_of_notices(mut problem: Problem, index: Option<usize>) -> Problem {
    for wrong in &mut problem.errors {
        wrong.path = match index {
            Some(index) => {
                let name = wrong.path.rsplit('/').next().unwrap_or_default();
                format!("/notices/{index}/{name}")
            }
            None => wrong.path.replacen("/intents/", "/notices/", 1),
        };
    }
    problem
}

/// Puts the recipient's local day into the notice. The fingerprint keeps the day in UTC and texts without invisible marks, so
/// that every spelling of an instant or a text is a duplicate.
fn on_day(mut intent: Intent, day: &str) -> Intent {
    if let Body::Data(data) = &mut intent.letter.body {
        let mut meant = data.clone();
        for value in meant.values_mut() {
            if let Value::String(line) = value {
                *line = text::compared(line);
            }
        }
        data.insert(RENEWS_ON.to_owned(), json!(day));
        intent.meant = Some(Body::Data(meant));
    }
    intent
}

/// Shifts an instant to the recipient's local time: by their zone, or else by the offset that it was written with.
fn on_their_clock(zones: &impl Zones, zone: Option<&str>, written: &str, at: Millis) -> Millis {
    let zone = zone.filter(|zone| is_zone(zones, zone));
    let ahead_ms = zone
        .and_then(|zone| zones.offset(zone, at))
        .map(|seconds| i64::from(seconds).saturating_mul(1_000))
        .or_else(|| written_offset_ms(written));
    ahead_ms.and_then(|ms| at.shifted(ms)).unwrap_or(at)
}

/// Builds the intent of a notice, and the local day that it names.
fn draft(zones: &impl Zones, notice: &Value, place: &Pointer, problems: &mut Problems) -> Option<(Value, String)> {
    let known = |name: &str| {
        matches!(
            name,
            "subscriptionId"
                | "periodStart"
                | "kind"
                | "revision"
                | "email"
                | "name"
                | "chargeAt"
                | "timeZone"
                | "plan"
                | "amount"
                | "manageUrl"
                | "cancelBy"
                | "paymentMethod"
                | "cancelUrl"
        )
    };
    let fields = Fields::open(notice, place, known, problems)?;
    let subscription = fields.required("subscriptionId", problems, text::line);
    let period = fields.required("periodStart", problems, text::line);
    let kind = text::filled(&fields, "kind", problems, text::line);
    let revision = fields.optional("revision", problems, |value| {
        let number = value.as_u64().and_then(|number| u32::try_from(number).ok());
        number.ok_or(REVISION_INVALID)
    });
    let email = fields.required_address("email", problems);
    let name = fields.required("name", problems, text::person);
    let charge_at = fields.required("chargeAt", problems, |value| {
        Ok((fields::time(value)?, fields::text(value)?))
    });
    let zone = text::filled(&fields, "timeZone", problems, text::line);
    let plan = fields.required("plan", problems, text::line);
    let amount = fields.required("amount", problems, text::line);
    let manage_url = fields.required("manageUrl", problems, text::link);
    let cancel_url = text::filled(&fields, "cancelUrl", problems, text::link);
    let cancel_by = text::filled(&fields, "cancelBy", problems, text::line);
    let method = text::filled(&fields, "paymentMethod", problems, text::line);
    let ((charge_at, written), email, name) = (charge_at?, email?, name?);
    let mut data = Map::new();
    data.insert("customerName".to_owned(), json!(name));
    data.insert("plan".to_owned(), json!(plan?));
    data.insert("amount".to_owned(), json!(amount?));
    data.insert(RENEWS_ON.to_owned(), json!(text::day(charge_at)));
    data.insert("manageUrl".to_owned(), json!(manage_url?));
    for (name, text) in [("cancelBy", cancel_by), ("paymentMethod", method)] {
        if let Some(text) = text {
            data.insert(name.to_owned(), json!(text));
        }
    }
    let mut draft = json!({
        "family": "renewal_notice",
        "key": {
            "subscriptionId": text::compared(&subscription?),
            "periodStart": text::compared(&period?),
            "kind": text::compared(kind.as_deref().unwrap_or(KIND)),
        },
        "revision": revision.unwrap_or(0),
        "to": { "email": email.email, "name": text::compared(&name) },
        "businessAt": charge_at.to_string(),
        "data": data,
    });
    let day = text::day(on_their_clock(zones, zone.as_deref(), written, charge_at));
    if let Value::Object(members) = &mut draft {
        // A signed link that a corrected notice must repeat.
        if let Some(url) = cancel_url {
            members.insert("secret".to_owned(), json!({ "cancelUrl": url }));
        }
        if let Some(zone) = zone {
            members.insert("timeZone".to_owned(), json!(zone));
        }
    }
    Some((draft, day))
}
