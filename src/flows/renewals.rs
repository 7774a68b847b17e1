//! The renewal flow: records notices that announce a subscription's next charge. Each becomes an intent, which is sent
//! within a configured period before the charge.
//!
//! An app corrects a notice by submitting it with a higher *revision*. If revision 0 says EUR 12 and is still waiting,
//! revision 1 with EUR 15 cancels it.

use serde_json::{Value, json};

use super::request::{Line, Link, Person, Rule, flow_request, required, rules};
use super::revision_keys::revision_keys;
use super::{parse_drafts, text};
use crate::config::Config;
use crate::mail::codes::FieldCode;
use crate::mail::intent::{Intent, invalid, revision, zone_error};
use crate::mail::json::without_nulls;
use crate::mail::message::address::Address;
use crate::mail::message::content::Body;
use crate::mail::message::fields::{self, Member};
use crate::mail::problem::{Fault, Problem, Problems};
use crate::mail::time::{Millis, written_offset_ms};
use crate::pipeline::intake::{Accepted, IntakeError, record_parsed};
use crate::pipeline::quiet_hours::is_zone;
use crate::ports::{World, Zones};

/// The most notices in one request: the same as the limit on mails in one API request.
pub const NOTICES_MAX: usize = 100;

/// The default `kind` of a notice, for apps that send only one in a period.
const DEFAULT_KIND: &str = "renewal";

/// The template variable for the date of the charge.
const RENEWS_ON: &str = "renewsOn";

const NOTICES_EXPECTED: Fault = Fault::new(FieldCode::NoticesExpected, "Send a list of 1 to 100 notices.");

// The request bodies. Each field's type names its validation rule, which `parse` applies.
flow_request! {
    /// Renewal notices that are recorded together, all or none.
    #[schemars(example = json!({ "notices": [{
        "subscriptionId": "sub-1", "periodStart": "2099-01-31", "email": "ada@example.org", "name": "Ada",
        "chargeAt": "2099-01-31T09:00:00Z", "plan": "Tea", "amount": "EUR 12", "manageUrl": "https://example.org/account",
    }] }))]
    struct NoticesRequest {
        notices: Notices,
    }

    /// The notice of one charge.
    struct Notice {
        subscription_id: Line,
        period_start: Line,
        /// Tells several notices of one period apart.
        kind: Option<Line>,
        /// A higher one corrects the notice.
        revision: Option<Revision>,
        email: Address,
        name: Person,
        charge_at: WrittenTime,
        /// The recipient's zone, by its IANA name.
        time_zone: Option<Line>,
        plan: Line,
        amount: Line,
        manage_url: Link,
        cancel_url: Option<Link>,
        cancel_by: Option<Line>,
        payment_method: Option<Line>,
    }
}

// The rules that only this flow uses, as `Name(JSON type) -> validated type = validator`. `WrittenTime` keeps the
// original text beside the instant, for the sake of its UTC offset.
rules! {
    #[schemars(length(min = 1, max = NOTICES_MAX))]
    Notices(Vec<Notice>) -> Vec<Notice> = |member, problems| {
        let entries = member.entries(NOTICES_MAX, NOTICES_EXPECTED, problems);
        Some(entries.filter_map(|entry| Notice::check(&entry, problems)).collect())
    };
    // A blank string is an invalid revision, whereas other optional fields treat it as absent.
    #[schemars(range(max = u32::MAX))]
    Revision(u32) -> u32 = required(revision), BLANK_IS_ABSENT = false;
    #[schemars(extend("format" = "date-time"))]
    WrittenTime(String) -> (Millis, String) =
        required(|value| Ok((fields::time(value)?, fields::text(value)?.to_owned())));
}

/// Records renewal notices, and cancels their lower revisions that still wait. A duplicate changes nothing. A known
/// notice with other content refuses the whole request, because a correction needs a higher revision.
///
/// The app sent notices, but errors are found in the intents built from them. So every error's path is rewritten to
/// point into the app's request, such as `/notices/2/plan`.
pub async fn record_notices<W: World>(world: &W, config: &Config, request: &Value) -> Result<Accepted, IntakeError> {
    let NoticesRequest { notices } = NoticesRequest::parse(request)?;
    let mut intents = Vec::with_capacity(notices.len());
    for (index, notice) in notices.iter().enumerate() {
        let (at, written) = &notice.charge_at;
        let day = text::day(to_local_time(world.zones(), notice.time_zone.as_deref(), written, *at));
        let in_this_notice = |problem| with_paths_in_notice(problem, index);
        for mut intent in parse_drafts(world, config, &[draft(notice)]).map_err(in_this_notice)? {
            // The template gets the day as text, so only this flow knows that the zone decides it.
            let unknown_zone = zone_error(&intent.notes, || true).map(|error| invalid(vec![error]));
            // `refusal` holds the errors that only the current settings cause. They are reported only if the notice is
            // new, because a duplicate may have been accepted under earlier settings.
            intent.refusal = intent.refusal.or(unknown_zone).map(in_this_notice);
            intents.push(with_local_date(intent, &day));
        }
    }
    // `revision_keys` are the keys by which the stored revisions of these notices are found.
    let mut result = record_parsed(world, config, &intents, &revision_keys(config, &intents)).await;
    if let Err(IntakeError::Request(problem)) = &mut result {
        for error in &mut problem.errors {
            error.path = error.path.replacen("/intents/", "/notices/", 1);
        }
    }
    result
}

/// Rewrites the error paths of an intent so that they point into the notice at `index`, keeping the field's name.
fn with_paths_in_notice(mut problem: Problem, index: usize) -> Problem {
    for error in &mut problem.errors {
        let name = error.path.rsplit('/').next().unwrap_or_default();
        error.path = format!("/notices/{index}/{name}");
    }
    problem
}

/// Replaces the UTC date of the charge with `day`, the recipient's local date.
///
/// An app may repeat `2099-01-31T23:00:00Z` as `2099-02-01T01:00:00+02:00`. That changes the local date, but must still
/// count as a duplicate. So notices are compared by a copy of the data (`fingerprint_body`), which keeps the UTC date.
/// Its texts are normalised, so that invisible characters make no difference either.
fn with_local_date(mut intent: Intent, day: &str) -> Intent {
    if let Body::Data(data) = &mut intent.content.body {
        let mut comparable_data = data.clone();
        for value in comparable_data.values_mut() {
            if let Value::String(line) = value {
                *line = text::for_comparison(line);
            }
        }
        data.insert(RENEWS_ON.to_owned(), json!(day));
        intent.fingerprint_body = Some(Body::Data(comparable_data));
    }
    intent
}

/// Shifts an instant to the recipient's local time: by their zone, or else by the offset that it was written with.
fn to_local_time(zones: &impl Zones, zone: Option<&str>, written: &str, at: Millis) -> Millis {
    let zone = zone.filter(|zone| is_zone(zones, zone));
    let ahead_ms = zone
        .and_then(|zone| zones.offset(zone, at))
        .map(|seconds| i64::from(seconds).saturating_mul(1_000))
        .or_else(|| written_offset_ms(written));
    ahead_ms.and_then(|ms| at.shifted(ms)).unwrap_or(at)
}

/// Builds the intent of a notice as unvalidated JSON. `key` identifies the notice across its revisions, and the sending
/// period is counted back from `businessAt`.
fn draft(notice: &Notice) -> Value {
    let (charge_at, _) = notice.charge_at;
    json!({
        "family": "renewal_notice",
        "key": {
            "subscriptionId": text::for_comparison(&notice.subscription_id),
            "periodStart": text::for_comparison(&notice.period_start),
            "kind": text::for_comparison(notice.kind.as_deref().unwrap_or(DEFAULT_KIND)),
        },
        "revision": notice.revision.unwrap_or(0),
        "to": { "email": notice.email.email, "name": text::for_comparison(&notice.name) },
        "businessAt": charge_at.to_string(),
        "timeZone": notice.time_zone,
        "data": without_nulls(json!({
            "customerName": notice.name,
            "plan": notice.plan,
            "amount": notice.amount,
            RENEWS_ON: text::day(charge_at),
            "manageUrl": notice.manage_url,
            "cancelBy": notice.cancel_by,
            "paymentMethod": notice.payment_method,
        })),
        // The cancellation link is signed, so it goes into the mail's `secret` data, which operators cannot see.
        "secret": notice.cancel_url.as_ref().map(|url| json!({ "cancelUrl": url })),
    })
}
