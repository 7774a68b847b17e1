//! Verifies that a webhook request is an SNS message from the configured topic, through which SES delivers its events.
//!
//! SNS signs the messages of every AWS customer, so the topic is checked as well as the signature. The certificate is
//! trusted because it is fetched over HTTPS from SNS's own host.
//!
//! Source: <https://docs.aws.amazon.com/sns/latest/dg/sns-verify-signature-of-message.html>.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rsa::pkcs1::DecodeRsaPublicKey as _;
use rsa::{Pkcs1v15Sign, PublicKey};
use serde::Deserialize;
use sha1::Sha1;
use sha2::{Digest as _, Sha256};
use x509_cert::Certificate;
use x509_cert::der::DecodePem as _;

use super::{REGION, TOPIC, URL};
use crate::mail::codes::RefusalCode;
use crate::mail::id::{is_ascii_word, is_provider_message_id};
use crate::provider::ProviderSettings;
use crate::provider::webhook::{Trust, Verified, WebhookRefusal};

const CLOSED: WebhookRefusal = WebhookRefusal {
    code: RefusalCode::ProviderEventEndpointClosed,
    detail: "SES_TOPIC_ARN is not set, or SES is not configured.",
};
const MALFORMED: WebhookRefusal = WebhookRefusal {
    code: RefusalCode::SignatureMalformed,
    detail: "Send a signed message of SNS. Turn raw message delivery off.",
};
const INVALID: WebhookRefusal = WebhookRefusal {
    code: RefusalCode::SignatureInvalid,
    detail: "The message is not signed by SNS for the topic in SES_TOPIC_ARN.",
};

/// The JSON body of an SNS request. `message` contains the SES event.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Envelope<'a> {
    r#type: String,
    message_id: &'a str,
    topic_arn: String,
    subject: Option<String>,
    message: String,
    timestamp: String,
    token: Option<String>,
    #[serde(rename = "SubscribeURL")]
    subscribe_url: Option<String>,
    signature_version: String,
    signature: String,
    #[serde(rename = "SigningCertURL", alias = "SigningCertUrl")]
    signing_cert_url: String,
}

impl<'a> Envelope<'a> {
    /// Parses a message, and checks that it names our topic and that its URLs point to SNS.
    ///
    /// `settings` is `None` if SES is not configured. Its method `other` reads a setting by name.
    fn parse(settings: Option<&ProviderSettings>, body: &'a [u8]) -> Result<Self, WebhookRefusal> {
        let settings = settings.ok_or(CLOSED)?;
        let topic = settings.other(TOPIC).ok_or(CLOSED)?;
        let envelope: Self = serde_json::from_slice(body).map_err(|_| MALFORMED)?;
        // Allow no query string: with one, an attacker could make the SNS API echo a certificate of their choice.
        let is_file = |path: &str| path.ends_with(".pem") && is_ascii_word(path, b"-_./");
        let is_ours = envelope.topic_arn == topic
            && is_provider_message_id(envelope.message_id)
            && path_at_sns(settings, &envelope.signing_cert_url).is_some_and(is_file)
            && envelope
                .subscribe_url
                .as_deref()
                .is_none_or(|url| path_at_sns(settings, url).is_some());
        if is_ours { Ok(envelope) } else { Err(INVALID) }
    }

    /// Builds the signed string: the name and value of each member that is present.
    fn string_to_sign(&self) -> String {
        let members = [
            ("Message", Some(self.message.as_str())),
            ("MessageId", Some(self.message_id)),
            ("Subject", self.subject.as_deref()),
            ("SubscribeURL", self.subscribe_url.as_deref()),
            ("Timestamp", Some(&self.timestamp)),
            ("Token", self.token.as_deref()),
            ("TopicArn", Some(&self.topic_arn)),
            ("Type", Some(&self.r#type)),
        ];
        let lines = members
            .into_iter()
            .filter_map(|(name, value)| Some([name, "\n", value?, "\n"]));
        lines.flatten().collect()
    }

    /// Returns `Some` if the signature matches the public key in this PEM certificate.
    fn verify_signature(&self, certificate: &[u8]) -> Option<()> {
        let certificate = Certificate::from_pem(certificate.trim_ascii()).ok()?;
        let key = &certificate
            .tbs_certificate()
            .subject_public_key_info()
            .subject_public_key;
        let key = PublicKey::from_pkcs1_der(key.as_bytes()?).ok()?;
        let text = self.string_to_sign();
        let (scheme, hash) = match self.signature_version.as_str() {
            "1" => (Pkcs1v15Sign::new::<Sha1>(), Sha1::digest(&text).to_vec()),
            "2" => (Pkcs1v15Sign::new::<Sha256>(), Sha256::digest(&text).to_vec()),
            _ => return None,
        };
        key.verify(scheme, &hash, &STANDARD.decode(&self.signature).ok()?).ok()
    }
}

/// Returns a URL's path, or `None` unless it points to SNS in our region. If the setting `SES_URL` names an emulator
/// for tests, that address (`settings.url`) counts as SNS too.
fn path_at_sns<'a>(settings: &ProviderSettings, url: &'a str) -> Option<&'a str> {
    let sns = format!(
        "https://sns.{}.amazonaws.com/",
        settings.other(REGION).unwrap_or_default()
    );
    match url.strip_prefix(&sns) {
        None if settings.other(URL).is_some() => url.strip_prefix(&settings.url)?.strip_prefix('/'),
        path => path,
    }
}

/// Returns the validated URL from which the caller must fetch the certificate for `verify`.
pub(super) fn certificate_url(settings: Option<&ProviderSettings>, body: &[u8]) -> Result<String, WebhookRefusal> {
    Envelope::parse(settings, body).map(|envelope| envelope.signing_cert_url)
}

/// Verifies a message's topic and signature. Its age is not checked, because a replayed event changes nothing.
pub(super) fn verify<'a>(trust: Trust<'_>, body: &'a [u8]) -> Result<Verified<'a>, WebhookRefusal> {
    let envelope = Envelope::parse(trust.access, body)?;
    envelope.verify_signature(trust.certificate).ok_or(INVALID)?;
    Ok(Verified {
        event_id: envelope.message_id,
    })
}

/// Returns the URL that confirms a new subscription. An unsubscribe notice has such a URL too, but fetching that one
/// would subscribe again.
pub(super) fn confirmation_url(body: &[u8]) -> Option<String> {
    let envelope: Envelope<'_> = serde_json::from_slice(body).ok()?;
    if envelope.r#type == "SubscriptionConfirmation" {
        envelope.subscribe_url
    } else {
        None
    }
}
