//! The provider for Amazon SES. It sends raw MIME messages with `SendEmail` of the API v2.
//!
//! SES has no idempotency keys, so a request that may have been accepted is never repeated. Sent mails cannot be looked
//! up. Events arrive through SNS, and carry our tags with the mail's id and environment.

mod events;
mod responses;
mod signing;
mod sns;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;
use sha2::{Digest as _, Sha256};

use super::mime::{self, Mime};
use super::outline::Outline;
use super::response::ProviderResponse;
use super::settings::{BadSetting, Settings};
use super::summary::MailSummary;
use super::webhook::{EventChannels, Trust, Verified, Webhook, WebhookRefusal};
use super::{Call, Provider, ProviderSettings, unverified_sender};
use crate::mail::delivery::{Details, EventKind, ParsedEvent};
use crate::mail::message::address::Address;
use crate::mail::message::tags::{self, ENVIRONMENT_TAG, OUTBOX_ID_TAG};
use crate::mail::problem::FieldError;
use crate::mail::rates::Tolerance;
use crate::mail::time::Millis;
use crate::ports::{CallResult, MailRequest};
use crate::render::Message;

const REGION: &str = "SES_REGION";
const KEY_ID: &str = "AWS_ACCESS_KEY_ID";
const SESSION_TOKEN: &str = "AWS_SESSION_TOKEN";
const CONFIGURATION_SET: &str = "SES_CONFIGURATION_SET";
const TOPIC: &str = "SES_TOPIC_ARN";
const URL: &str = "SES_URL";

/// The provider.
#[derive(Clone, Copy, Debug)]
pub struct Ses;

impl Provider for Ses {
    fn name(&self) -> &'static str {
        "ses"
    }

    /// Reads and validates the settings. In the result, `key` is the AWS secret key, and `others` has the rest by name.
    fn access(&self, settings: &dyn Settings) -> Result<ProviderSettings, BadSetting> {
        // Every setting is read before the first error is returned, and a missing secret key is reported last.
        let key = settings.required("AWS_SECRET_ACCESS_KEY");
        let values =
            [REGION, KEY_ID, SESSION_TOKEN, CONFIGURATION_SET, TOPIC, URL].map(|name| (name, settings.optional(name)));
        let region = settings.required(REGION)?;
        settings.required(KEY_ID)?;
        let mut access = ProviderSettings::default();
        for (name, value) in values {
            let Some(value) = value else { continue };
            if let Some(rule) = broken_rule(name, &value, &region) {
                return Err(BadSetting::Invalid(name, rule));
            }
            access.others.insert(name, value);
        }
        access.url = match access.other(URL) {
            Some(_) => settings.address(URL)?,
            None => format!("https://email.{region}.amazonaws.com"),
        };
        access.key = key?;
        Ok(access)
    }

    /// The bounce and complaint rates at which AWS reviews an account.
    fn tolerance(&self) -> Option<Tolerance> {
        Some(Tolerance {
            provider: "Amazon SES",
            // In hundredths of a percent: 5% and 0.1%.
            bounces: 500,
            complaints: 10,
        })
    }

    fn rate_limit_setting(&self) -> &'static str {
        "SES_PACE_PER_SECOND"
    }

    /// SES does not accept a custom `Message-ID` header.
    fn takes_message_id(&self) -> bool {
        false
    }

    /// Returns an error for the first field of the mail that cannot be sent as MIME.
    fn cannot_carry(&self, mail: &Outline<'_>) -> Option<FieldError> {
        mime::cannot_carry(mail)
    }

    fn has_events_configured(&self, access: &ProviderSettings, _channels: EventChannels) -> bool {
        access.other(TOPIC).is_some()
    }

    fn events_name_their_recipient(&self) -> bool {
        true
    }

    /// SES may allow one sender of a domain and refuse another.
    fn authorises_each_sender(&self) -> bool {
        true
    }

    /// Advice for the operator when a configuration error has paused sending.
    fn remedy(&self, code: &str) -> Option<&'static str> {
        Some(match code {
            "no_events" => {
                "Open the configuration set at SES. It must publish deliveries to the topic SES_TOPIC_ARN, whose subscription must be confirmed. If so, follow Accepted email without a result in docs/runbook.md."
            }
            "unauthorized" => {
                "Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY to a key whose policy allows ses:SendEmail and ses:SendRawEmail for the sender and the configuration set. Then lift the pause."
            }
            "domain_not_verified" => {
                "Verify the domain of the sender (the family's from, or else MAIL_FROM) at SES, in the region SES_REGION, and let the key's policy allow ses:SendEmail and ses:SendRawEmail for it. Then lift the pause."
            }
            "testing_recipient" => {
                "The account is in the sandbox of SES in this region, and may write only to verified addresses, or its IAM policy does not allow their identity or the sender's domain. Request production access, verify the recipients, or allow identity/*. Then lift the pause, or try the emails now."
            }
            "account_suspended" => {
                "AWS has paused sending for the account or the configuration set. See the SES console for the reason, and then lift the pause."
            }
            "endpoint_wrong" => {
                "Check that SES_CONFIGURATION_SET exists in SES_REGION, and SES_URL if it is set. Then lift the pause."
            }
            _ => return None,
        })
    }

    fn encode(&self, message: &Message<'_>) -> serde_json::Result<String> {
        mime::encode(message)
    }

    fn summarize(&self, body: &str) -> Vec<MailSummary> {
        mime::summarize(body)
    }

    fn health_check(&self, from: &str) -> String {
        mime::health_check(from)
    }

    /// Builds the signed request. The signature covers the body's hash, and is sent before the body. So the body is
    /// generated twice, once to hash it and once to send it, which keeps a large file's base64 out of memory.
    fn send_call<'a>(&self, access: &ProviderSettings, request: &MailRequest<'a>, now: Millis) -> Option<Call<'a>> {
        let mail = Mime::of(request.body)?;
        let (mut hash, mut bytes) = (Sha256::new(), 0usize);
        for piece in body(access, &mail)? {
            hash.update(&piece);
            bytes = bytes.saturating_add(piece.len());
        }
        let url = format!("{}/v2/email/outbound-emails", access.url);
        Some(Call::Post {
            headers: signing::headers(access, &url, &hex::encode(hash.finalize()), now)?,
            url,
            bytes,
            pieces: Box::new(body(access, &mail)?),
        })
    }

    fn classify(
        &self,
        response: &CallResult,
        body: &str,
        _batch_size: Option<usize>,
        _now: Millis,
    ) -> Vec<ProviderResponse> {
        // SES gives the same error for an unverified sender and an unverified recipient. To tell them apart, the
        // error's text is compared with the sender in `body`, the request that we sent.
        vec![unverified_sender::reclassify(
            responses::classify(response),
            response,
            body,
        )]
    }

    fn certificate_url(
        &self,
        access: Option<&ProviderSettings>,
        webhook: Webhook<'_>,
    ) -> Result<Option<String>, WebhookRefusal> {
        sns::certificate_url(access, webhook.body).map(Some)
    }

    fn verify_webhook<'a>(
        &self,
        trust: Trust<'_>,
        webhook: Webhook<'a>,
        _now: Millis,
    ) -> Result<Verified<'a>, WebhookRefusal> {
        sns::verify(trust, webhook.body)
    }

    fn confirmation_url(&self, body: &[u8]) -> Option<String> {
        sns::confirmation_url(body)
    }

    fn parse_event(&self, body: &[u8], environment: &str) -> ParsedEvent {
        events::read(body, environment)
    }

    fn event_details(&self, body: &[u8], event_type: EventKind, recipient: Option<&Address>) -> Details {
        events::details(body, event_type, recipient)
    }
}

/// Validates the value of a setting, and returns the rule that it breaks.
fn broken_rule(setting: &str, value: &str, region: &str) -> Option<&'static str> {
    let is_name = value
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    let is_region = is_name
        && value.split('-').count() >= 3
        && value.ends_with(|last: char| last.is_ascii_digit())
        && value == value.to_ascii_lowercase();
    let is_topic = match *Vec::from_iter(value.split(':')) {
        ["arn", _, "sns", topic_region, account, name] => {
            topic_region == region && !account.is_empty() && !name.is_empty()
        }
        _ => false,
    };
    Some(match setting {
        REGION if !is_region => "must be a region of AWS, such as eu-west-1",
        KEY_ID if !is_name => "must be the id of an access key: letters and digits",
        SESSION_TOKEN if !value.bytes().all(|byte| byte.is_ascii_graphic()) => "must be one word",
        CONFIGURATION_SET if !is_name => "must be a name of letters, digits, - and _",
        TOPIC if !is_topic => "must be the ARN of an SNS topic in SES_REGION: arn:aws:sns:REGION:ACCOUNT:NAME",
        _ => return None,
    })
}

/// Generates the request's JSON in chunks, so that the message is never in memory as a whole:
///
/// ```text
/// {"Destination":…,"Content":{"Raw":{"Data":"<the message in base64>"}}}
/// ```
fn body<'a>(access: &ProviderSettings, mail: &Mime<'a>) -> Option<impl Iterator<Item = String> + use<'a>> {
    // `frozen` is the stored request, with the mail's envelope, id and environment.
    let frozen = &mail.frozen;
    let tag = |name: &str, value: &str| Some(json!({ "Name": name, "Value": tags::clean(value).ok()? }));
    let mut head = json!({
        "Destination": { "ToAddresses": frozen.to, "CcAddresses": frozen.cc, "BccAddresses": frozen.bcc },
        "EmailTags": [tag(ENVIRONMENT_TAG, &frozen.environment)?, tag(OUTBOX_ID_TAG, &frozen.id)?],
        // SES replaces the message's `From` with this, so it includes the display name.
        "FromEmailAddress": frozen.sender,
    });
    if let Some(name) = access.other(CONFIGURATION_SET) {
        head.as_object_mut()?
            .insert("ConfigurationSetName".to_owned(), name.into());
    }
    // The first chunk is everything before the base64: `head` without its closing brace, and the start of `Content`.
    let start = format!(
        r#"{},"Content":{{"Raw":{{"Data":""#,
        head.to_string().strip_suffix('}')?
    );
    // The appended `None` marks the end of the message, where the last bytes are flushed and the JSON is closed.
    let mut remainder = Vec::new();
    let data = mail.pieces().map(Some).chain([None]).map(move |piece| {
        let Some(piece) = piece else {
            return STANDARD.encode(&remainder) + r#""}}}"#;
        };
        // Base64 encodes groups of three bytes, so carry the remainder over to the next chunk.
        remainder.extend_from_slice(piece.as_bytes());
        let whole = remainder.len() / 3 * 3;
        STANDARD.encode(remainder.drain(..whole).as_slice())
    });
    Some(core::iter::once(start).chain(data))
}

#[cfg(test)]
mod tests;
