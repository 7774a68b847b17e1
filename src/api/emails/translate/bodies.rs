//! The request bodies of the Resend-compatible API at `/emails`. Their comments go into the OpenAPI document.

#[cfg(feature = "schemas")]
use serde_json::{Value, json};

use crate::mail::message::fields::request;
#[cfg(feature = "schemas")]
use crate::mail::message::{
    address::Address, address::Addresses, attachment::ATTACHMENTS_MAX, head::REPLY_TO_MAX, recipients::RECIPIENTS_MAX,
    tags::USER_TAGS_MAX,
};

// `request!` makes every field a `Member`, an unvalidated JSON value with its path. The declared types are only for the
// OpenAPI schema. `foreign` allows unknown members, and other spellings of names.
request! {
    foreign

    /// A mail in Resend's form, with `template`, or with `subject` and one of `html` and `text`. `false`, an empty text and an
    /// empty list count as left out. A member may be spelt otherwise, such as `replyTo`, and other members are ignored.
    #[schemars(example = example())]
    struct EmailRequest<'a> {
        from: Option<Address>,
        to: Addresses<RECIPIENTS_MAX>,
        cc: Option<Addresses<RECIPIENTS_MAX>>,
        bcc: Option<Addresses<RECIPIENTS_MAX>>,
        reply_to: Option<Addresses<REPLY_TO_MAX>>,
        subject: Option<String>,
        html: Option<String>,
        text: Option<String>,
        template: Option<EmailTemplate<'static>>,
        headers: Option<std::collections::BTreeMap<String, String>>,
        /// The tag `sealpost_family` chooses a family, and `sealpost_locale` a language.
        #[schemars(length(max = USER_TAGS_MAX))]
        tags: Option<Vec<Tag>>,
        #[schemars(length(max = ATTACHMENTS_MAX))]
        attachments: Option<Vec<EmailAttachment<'static>>>,
        /// An ISO 8601 time, or a delay such as `in 5 minutes`.
        scheduled_at: Option<String>,
        /// One-time codes and links in the mail, which no operator sees. Resend has no such member, so an SDK may drop it.
        secret: Option<std::collections::BTreeMap<String, String>>,
        // Sealpost does not support Resend's topics. The member is declared so that it is refused instead of ignored.
        #[schemars(skip)]
        topic_id: Option<String>,
    }

    /// Another time for a scheduled mail.
    #[schemars(example = json!({ "scheduled_at": "in 2 hours" }))]
    struct EmailUpdateRequest<'a> {
        /// An ISO 8601 time, or a delay such as `in 5 minutes`.
        scheduled_at: String,
    }

    /// A template of the project; those that are stored at Resend are not used.
    struct EmailTemplate<'a> {
        /// The name of its family.
        id: String,
        variables: Option<serde_json::Map<String, Value>>,
    }

    /// A file, with either `content` or `path`.
    struct EmailAttachment<'a> {
        filename: Option<String>,
        content: Option<crate::mail::message::attachment::Upload>,
        path: Option<String>,
        content_type: Option<String>,
        content_id: Option<String>,
        /// An older name of `content_id`.
        inline_content_id: Option<String>,
    }
}

#[cfg(feature = "schemas")]
#[derive(schemars::JsonSchema)]
#[schemars(inline)]
#[allow(dead_code, reason = "only its schema is used")]
struct Tag {
    name: String,
    value: String,
}

/// The mails of a batch.
#[cfg(feature = "schemas")]
#[derive(schemars::JsonSchema)]
#[schemars(example = [example()])]
#[allow(dead_code, reason = "only its schema is used")]
pub(crate) struct EmailBatchRequest(
    #[schemars(length(min = 1, max = crate::mail::intent::INTENTS_MAX))] Vec<EmailRequest<'static>>,
);

#[cfg(feature = "schemas")]
fn example() -> Value {
    json!({ "to": "ada@example.org", "subject": "Your order is on its way", "text": "It arrives on Monday." })
}
