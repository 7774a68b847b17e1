//! Fuzzes the parsing of envelopes: the JSON queue messages that carry a mail's id to the consumer.

use proptest::prelude::*;
use sealpost::mail::envelope::{BODY_BYTES_MAX, Envelope, EnvelopeError, KIND, NOT_TEXT_MARK, VERSION};
use sealpost::mail::id::{OUTBOX_ID_BYTES_MAX, is_outbox_id};
use serde_json::json;

use crate::document::{apply_mutations, mutations};
use crate::hostile::{self, MARK};

/// The member names that mutations may insert.
const NAMES: &[&str] = &["kind", "version", "outboxId", "telemetry"];

pub fn body() -> impl Strategy<Value = Option<String>> {
    let mutated = mutations(NAMES).prop_map(|mutations| {
        let envelope = json!({
            "kind": KIND, "version": VERSION, "outboxId": "inv_0123456789",
            "telemetry": { "traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01" },
        });
        String::from_utf8_lossy(&apply_mutations(&envelope, &mutations)).into_owned()
    });
    prop_oneof![
        8 => mutated.prop_map(Some),
        1 => hostile::text().prop_map(Some),
        1 => hostile::token().prop_map(Some),
        // The Worker uses this prefix to represent a queue message whose body is not a string.
        1 => hostile::text().prop_map(|text| Some(format!("{NOT_TEXT_MARK}{text}"))),
        // A valid envelope, padded to a length around the size limit.
        1 => (4_000_usize..5_000).prop_map(|length| {
            Some(format!("{}{}", Envelope::for_mail("inv_0123456789").to_body(), " ".repeat(length)))
        }),
        1 => Just(None),
    ]
}

proptest! {
    #[test]
    fn an_accepted_envelope_is_valid_and_round_trips(body in body()) {
        match Envelope::read(body.as_deref()) {
            Ok(envelope) => {
                let body = body.unwrap();
                let is_object = body.trim_start().starts_with('{');
                prop_assert!(is_object && body.len() <= BODY_BYTES_MAX);
                prop_assert_eq!((envelope.kind.as_str(), envelope.version), (KIND, VERSION));
                prop_assert!(is_outbox_id(&envelope.outbox_id));
                prop_assert!(envelope.outbox_id.len() <= OUTBOX_ID_BYTES_MAX);
                prop_assert_eq!(Envelope::read(Some(&envelope.to_body())), Ok(envelope));
            }
            Err(error) => {
                let text = error.to_string();
                // `MARK` occurs only in the input, so an error that contains it has echoed the input.
                prop_assert!(text.starts_with("envelope_") && !text.contains(MARK));
                if body.is_some_and(|body| body.trim_start().starts_with('[')) {
                    // A JSON array must be reported as unreadable, not as an envelope of another kind or version.
                    prop_assert!(matches!(error, EnvelopeError::Unreadable | EnvelopeError::TooLong));
                }
            }
        }
    }

    #[test]
    fn a_valid_id_fits_in_a_tag_and_an_envelope(id in prop_oneof![hostile::text(), "[a-zA-Z0-9_-]{0,70}"]) {
        if is_outbox_id(&id) {
            prop_assert!((8..=OUTBOX_ID_BYTES_MAX).contains(&id.len()));
            prop_assert!(sealpost::mail::message::tags::clean(&id).is_ok());
            let body = Envelope::for_mail(&id).to_body();
            prop_assert_eq!(Envelope::read(Some(&body)).unwrap().outbox_id, id);
        }
    }
}

#[test]
fn a_json_array_is_reported_as_unreadable() {
    for body in [r#"["sealpost-outbox",2]"#, r#"["sealpost-outbox",1]"#, r#"["x",null]"#] {
        assert_eq!(Envelope::read(Some(body)), Err(EnvelopeError::Unreadable), "{body}");
    }
}
