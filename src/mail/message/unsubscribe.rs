//! Signs and verifies the two values in an unsubscribe link:
//!
//! - The *token*, `{outbox id}.{proof}`, has the mail's id. The mail's row then gives the family to unsubscribe from
//!   and the hash of the recipient's address.
//! - The *subject*, `{family}.{recipient hash}.{proof}`, is unrelated to a subject line. It states who unsubscribes
//!   from what, so that the link still works if the row is deleted or lost. Some links in sent mails lack it.
//!
//! Each proof is a truncated HMAC. A link must work for years, so it does not expire, and is signed with the secret of
//! the recipient hash, which is never rotated. The token holds no personal data.

use crate::mail::id::is_outbox_id;
use crate::mail::proof::keys::Secret;
use crate::mail::proof::parts::Parts;

/// Domain separation: no other HMAC under the same secret is valid in a link.
const LABEL: &str = "sealpost/unsubscribe/1";
const SUBJECT_LABEL: &str = "sealpost/unsubscribe-subject/1";

/// The query parameter that has a link's subject.
pub const SUBJECT_PARAMETER: &str = "for";

/// Returns the token of one mail's link. It is safe in a URL as it is.
pub fn token(secret: &Secret, outbox_id: &str) -> String {
    Parts::new(secret, LABEL, &[outbox_id]).sign(outbox_id)
}

/// The outbox id of a token that we made; `None` for every other text.
pub fn verify<'a>(secret: &Secret, token: &'a str) -> Option<&'a str> {
    let (id, proof) = token.rsplit_once('.')?;
    (Parts::new(secret, LABEL, &[id]).matches(proof) && is_outbox_id(id)).then_some(id)
}

/// Returns the subject of one mail's link. It is safe in a URL as it is.
pub fn subject(secret: &Secret, outbox_id: &str, family: &str, recipient_hash: &str) -> String {
    let payload = format!("{family}.{recipient_hash}");
    // The proof covers the mail's id, so that the subject is valid only with that mail's token.
    Parts::new(secret, SUBJECT_LABEL, &[outbox_id, &payload]).sign(&payload)
}

/// The family and the recipient's hash of a subject that we made for this mail; `None` for every other text.
pub fn verify_subject<'a>(secret: &Secret, outbox_id: &str, subject: &'a str) -> Option<(&'a str, &'a str)> {
    let (payload, proof) = subject.rsplit_once('.')?;
    if !Parts::new(secret, SUBJECT_LABEL, &[outbox_id, payload]).matches(proof) {
        return None;
    }
    payload.rsplit_once('.')
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const ID: &str = "ann_0123456789abcdefghjkmnpq";

    fn secret() -> Secret {
        Secret::parse("recipient:ZmVkY2JhOTg3NjU0MzIxMA==").unwrap()
    }

    #[test]
    fn a_token_never_changes_because_mails_are_read_years_later() {
        let token = token(&secret(), ID);
        assert_eq!(token, "ann_0123456789abcdefghjkmnpq.GL_4ALpk4dVa4bGOO0CpTg");
        assert_eq!(verify(&secret(), &token), Some(ID));
    }

    #[test]
    fn a_foreign_truncated_or_extended_proof_is_rejected() {
        let secret = secret();
        let genuine = token(&secret, ID);
        let (_, proof) = genuine.split_once('.').unwrap();
        let other = format!("ann_0123456789abcdefghjkmnpr.{proof}");
        let doubled = format!("{genuine}{proof}");
        let mut wrong: Vec<String> = vec![
            String::new(),
            ".".to_owned(),
            ID.to_owned(),
            format!("{ID}."),
            other,
            doubled,
            format!("{genuine}="),
            format!("{genuine}."),
            format!(" {genuine}"),
            genuine.to_uppercase(),
            format!("x.{proof}"),
        ];
        // Also every truncation of the valid token.
        wrong.extend(
            genuine
                .char_indices()
                .map(|(end, _)| genuine.get(..end).unwrap().to_owned()),
        );
        for token in wrong {
            assert_eq!(verify(&secret, &token), None, "{token:?}");
        }
    }

    #[test]
    fn a_token_is_invalid_under_another_secret() {
        let other = Secret::parse("recipient:MDEyMzQ1Njc4OWFiY2RlZg==").unwrap();
        assert_eq!(verify(&other, &token(&secret(), ID)), None);
    }

    proptest! {
        #[test]
        fn every_token_is_verified_and_fits_a_url(id in "[a-z]{3,8}_[a-z0-9]{8,24}") {
            let token = token(&secret(), &id);
            prop_assert_eq!(verify(&secret(), &token), Some(id.as_str()));
            prop_assert!(token.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte)));
        }

        #[test]
        fn a_subject_is_valid_only_unchanged_and_for_its_mail(
            family in "[a-z_]{1,20}", hash in "[0-9a-f]{64}", at in 0_usize..200, replacement in "[A-Za-z0-9_.-]"
        ) {
            let genuine = subject(&secret(), ID, &family, &hash);
            prop_assert_eq!(verify_subject(&secret(), ID, &genuine), Some((family.as_str(), hash.as_str())));
            prop_assert_eq!(verify_subject(&secret(), "ann_0123456789", &genuine), None);
            let at = at % genuine.len();
            let mut changed = genuine.clone();
            changed.replace_range(at..=at, &replacement);
            prop_assert_eq!(verify_subject(&secret(), ID, &changed).is_some(), changed == genuine);
        }

        #[test]
        fn arbitrary_text_is_not_a_valid_token(text in "\\PC{0,90}") {
            prop_assert_eq!(verify(&secret(), &text), None);
        }

        #[test]
        fn a_changed_character_is_noticed(at in 0_usize..50, replacement in "[A-Za-z0-9_-]") {
            let genuine = token(&secret(), ID);
            let at = at % genuine.len();
            let mut changed = genuine.clone();
            changed.replace_range(at..=at, &replacement);
            prop_assert_eq!(verify(&secret(), &changed).is_some(), changed == genuine);
        }
    }
}
