//! Generates and validates ids. A mail has three:
//!
//! - The *outbox id* is Sealpost's own: a prefix and 24 base-32 digits (`inv_01hz…`), or a UUID.
//! - The *message id* is the one that the provider returns when it accepts the mail.
//! - The `Message-ID` header, `<{outbox id}.{environment}@{host}>`, carries the outbox id inside the mail.
//!
//! Attempts, requests and claims have ids of their own.

use az::SaturatingAs;
use data_encoding::Encoding;

use crate::mail::time::Millis;

/// The only source of randomness: ids, claim tokens, jitter.
pub trait Random {
    /// Fills the buffer with bytes nobody can predict.
    fn fill(&self, buffer: &mut [u8]);
}

/// The size of an outbox id before encoding: 4 bytes of time and 11 random ones, so ids neither collide nor can be
/// guessed.
const OUTBOX_BYTES: usize = 15;
/// Bytes of a claim token or an attempt id.
const TOKEN_RANDOM_BYTES: usize = 16;
/// The maximum length of a stored outbox id. It also bounds the id in a queue message.
pub const OUTBOX_ID_BYTES_MAX: usize = 64;

/// The longest provider message id that is accepted, in characters. The provider's own are UUIDs of 36.
pub const MESSAGE_ID_CHARS_MAX: usize = 128;

/// Lower-case Crockford-like digits: legal in a provider tag, in a URL and in an e-mail header, and no two look alike.
const BASE32: Encoding = data_encoding_macro::new_encoding! { symbols: "0123456789abcdefghjkmnpqrstvwxyz", };

/// Pass this as the prefix to get a UUID, as Resend's API returns. No real prefix is empty.
pub const UUID: &str = "";

/// The digits in each group of a UUID.
const UUID_GROUPS: [usize; 5] = [8, 4, 4, 4, 12];

/// Generates a mail's id from the prefix for its kind of mail (such as `inv`), the current second and a random part.
pub fn outbox_id(prefix: &str, now: Millis, random: &impl Random) -> String {
    if prefix == UUID {
        return uuid(now, random);
    }
    time_ordered_id::<OUTBOX_BYTES>(prefix, now, random)
}

/// Whether an id is a UUID.
pub fn is_uuid(id: &str) -> bool {
    id.split('-').map(str::len).eq(UUID_GROUPS) && id.bytes().all(|byte| byte == b'-' || byte.is_ascii_hexdigit())
}

/// Whether [`outbox_id`] could have generated this id: a prefix with 24 base-32 digits, or a UUID of version 7.
pub fn could_be_generated_here(id: &str) -> bool {
    let has_id_length = |bytes: Vec<u8>| bytes.len() == OUTBOX_BYTES;
    let is_ours = |(_, digits): (&str, &str)| BASE32.decode(digits.as_bytes()).is_ok_and(has_id_length);
    let has_version = id.split('-').nth(2).is_some_and(|group| group.starts_with('7'));
    id.rsplit_once('_').is_some_and(is_ours) || (is_uuid(id) && has_version)
}

/// Normalises an id for a look-up. UUIDs are stored in lower case, but some databases and languages print upper case.
pub fn normalise_id(id: &str) -> String {
    if is_uuid(id) {
        id.to_ascii_lowercase()
    } else {
        id.to_owned()
    }
}

/// A UUID of version 7 (RFC 9562, section 5.7): the current millisecond, then 74 random bits.
fn uuid(now: Millis, random: &impl Random) -> String {
    let mut bytes = [0; 10];
    random.fill(&mut bytes);
    let [version, random_a, variant, random_b, random_rest @ ..] = bytes;
    // The top bits of two random bytes are overwritten with the version, 7, and the variant, binary 10.
    let version_group = [version & 0x0f | 0x70, random_a];
    let variant_group = [variant & 0x3f | 0x80, random_b];
    // The timestamp's low six bytes fill the first two groups.
    let [_, _, time_high @ .., time_mid, time_low] = now.get().to_be_bytes();
    let groups: [&[u8]; 5] = [
        &time_high,
        &[time_mid, time_low],
        &version_group,
        &variant_group,
        &random_rest,
    ];
    groups.map(hex::encode).join("-")
}

/// A new claim's token, which nobody else can guess.
pub fn claim_token(random: &impl Random) -> String {
    random_id("clm", random)
}

/// The same for the inline send of a lone mail. `has_slot_in_time.sql` counts these by their prefix.
pub fn lone_claim_token(random: &impl Random) -> String {
    random_id("lone", random)
}

/// A new attempt's id.
pub fn attempt_id(now: Millis, random: &impl Random) -> String {
    time_ordered_id::<TOKEN_RANDOM_BYTES>("att", now, random)
}

/// A new batch request's id, which is its idempotency key at the provider. It never equals the key of a single mail.
pub fn batch_id(random: &impl Random) -> String {
    random_id("bat", random)
}

/// A new id for a database request. If the response is lost, a retry finds the rows already written by this id.
pub fn request_id(random: &impl Random) -> String {
    random_id("req", random)
}

/// Whether untrusted text has the syntax of an outbox id. The mail need not exist.
pub fn is_outbox_id(text: &str) -> bool {
    (8..=OUTBOX_ID_BYTES_MAX).contains(&text.len()) && is_ascii_word(text, b"_-")
}

/// Whether a text is not empty, and has only ASCII letters, digits and the given `punctuation`.
pub(crate) fn is_ascii_word(text: &str, punctuation: &[u8]) -> bool {
    !text.is_empty()
        && text
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || punctuation.contains(&byte))
}

/// Whether a text can be the provider's id of a mail, safe to store, look up and show.
pub fn is_provider_message_id(text: &str) -> bool {
    // An id of only dots would change the meaning of a URL path.
    let has_alphanumeric = text.bytes().any(|byte| byte.is_ascii_alphanumeric());
    text.len() <= MESSAGE_ID_CHARS_MAX && is_ascii_word(text, b"_-.") && has_alphanumeric
}

/// A provider's id as the database keeps it. Cloudflare's is the mail's `Message-ID`, so `<a@b.example>` becomes
/// `a_b.example`.
pub fn stored_message_id(text: &str) -> Option<String> {
    let text = text.trim().trim_start_matches('<').trim_end_matches('>');
    let id = text.replace(
        |character: char| !character.is_ascii_alphanumeric() && !"-.".contains(character),
        "_",
    );
    is_provider_message_id(&id).then_some(id)
}

/// Parses the outbox id and the environment from a `Message-ID` of ours, `<{outbox id}.{environment}@{host}>`.
///
/// The header alone proves nothing: a copy of a database has the same ids, and a recipient can write the same header.
///
/// `None` for a header that is not of this form. The angle brackets may be left out; the host is not looked at.
pub fn parse_message_id_header(header: &str) -> Option<(&str, &str)> {
    let text = header.trim();
    let text = match text.strip_prefix('<') {
        Some(rest) => rest.strip_suffix('>')?,
        None if text.ends_with('>') => return None,
        None => text,
    };
    let (local, host) = text.split_once('@')?;
    // Neither an id nor an environment has a dot.
    let (id, environment) = local.split_once('.')?;
    let has_valid_names = is_outbox_id(id) && is_ascii_word(environment, b"_-");
    (has_valid_names && !host.is_empty() && !host.contains('@')).then_some((id, environment))
}

/// Makes an id that begins with the current second. Ids of the same time are then neighbours in an index, so a batch of
/// mails changes a few pages instead of one for each mail.
fn time_ordered_id<const BYTES: usize>(prefix: &str, now: Millis, random: &impl Random) -> String {
    let mut bytes = [0; BYTES];
    random.fill(&mut bytes);
    let seconds = now.get().div_euclid(1_000).saturating_as::<u32>();
    for (byte, time_byte) in bytes.iter_mut().zip(seconds.to_be_bytes()) {
        *byte = time_byte;
    }
    format!("{prefix}_{}", BASE32.encode(&bytes))
}

fn random_id(prefix: &str, random: &impl Random) -> String {
    let mut bytes = [0; TOKEN_RANDOM_BYTES];
    random.fill(&mut bytes);
    format!("{prefix}_{}", BASE32.encode(&bytes))
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Fixed(u8);
    impl Random for Fixed {
        fn fill(&self, buffer: &mut [u8]) {
            buffer.fill(self.0);
        }
    }

    #[test]
    fn ids_are_legal_tags_and_are_recognised() {
        for byte in [0, 1, 0x5a, 0xff] {
            let id = outbox_id("inv", Millis::new(0), &Fixed(byte));
            assert_eq!(id.len(), 4 + 24, "{id}");
            assert!(is_outbox_id(&id), "{id}");
        }
        let others = [claim_token, batch_id, request_id].map(|name| name(&Fixed(0xff)));
        // 128 one-bits are 25 full digits (`z`) and three bits that are padded to `w`.
        assert_eq!(
            others,
            ["clm", "bat", "req"].map(|prefix| format!("{prefix}_{}w", "z".repeat(25)))
        );
        assert!(!is_outbox_id("inv"));
        assert!(!is_outbox_id("inv_012345é"));
        assert!(!is_outbox_id(&"x".repeat(65)));
    }

    #[test]
    fn an_id_has_a_fixed_form() {
        let id = outbox_id("inv", Millis::new(1_798_000_000_000), &Fixed(0x5a));
        assert_eq!(id, "inv_dcnmv02tb9d5mpjtb9d5mpjt");
        assert!(could_be_generated_here(&id));
        for other in [
            id.to_uppercase(),
            id.replace('p', "u"),
            format!("{id}00"),
            "inv_".to_owned(),
        ] {
            assert!(!could_be_generated_here(&other), "{other}");
        }
    }

    #[test]
    fn a_uuid_has_the_time_the_version_and_the_variant() {
        // The time of the example in RFC 9562, appendix A.6.
        let id = |byte| outbox_id(UUID, Millis::new(1_645_557_742_000), &Fixed(byte));
        assert_eq!(id(0), "017f22e2-79b0-7000-8000-000000000000");
        assert_eq!(id(0xff), "017f22e2-79b0-7fff-bfff-ffffffffffff");
        assert!(is_uuid(&id(0x5a)) && is_outbox_id(&id(0x5a)));
        assert!(!is_uuid(&outbox_id("em", Millis::new(0), &Fixed(0))));
    }

    #[test]
    fn mails_and_attempts_are_named_in_the_order_of_their_seconds() {
        let at = |second: i64| Millis::new(second * 1_000);
        let pairs = [(0, 1), (1_798_000_000, 1_798_000_001), (1_798_000_031, 1_798_000_032)];
        for (earlier, later) in pairs {
            let ids = |second, byte| {
                (
                    outbox_id("inv", at(second), &Fixed(byte)),
                    attempt_id(at(second), &Fixed(byte)),
                )
            };
            let (before, after) = (ids(earlier, 0xff), ids(later, 0));
            assert!(before.0 < after.0 && before.1 < after.1, "{before:?} {after:?}");
        }
    }

    #[test]
    fn a_message_id_of_ours_names_a_row_and_its_environment() {
        let id = outbox_id("inv", Millis::new(0), &Fixed(0x5a));
        for environment in ["production", "pre-prod_2", "-"] {
            for header in [
                format!("<{id}.{environment}@mail.example>"),
                format!(" <{id}.{environment}@mail.example>\r\n"),
                format!("{id}.{environment}@x"),
            ] {
                let names = parse_message_id_header(&header);
                assert_eq!(names, Some((id.as_str(), environment)), "{header:?}");
            }
        }
        for header in [
            "",
            "<>",
            "@",
            "<.@x>",
            "<inv_12345678@x>",
            "<inv_12345678.@x>",
            "<.test@x>",
            "<inv.test@x>",
            "<inv_12345678.test>",
            "<inv_12345678.test@>",
            "<inv_12345678.test@x@y>",
            "<inv_12345678.te.st@x>",
            "<inv_12345678.te st@x>",
            "<inv_12345678.tést@x>",
            "<inv_1234567é.test@x>",
            "<inv_12345678.test@x",
            "inv_12345678.test@x>",
            "<inv_12345678@x.test>",
        ] {
            assert_eq!(parse_message_id_header(header), None, "{header:?}");
        }
        assert_eq!(parse_message_id_header("<<inv_12345678.test@x>>"), None);
        let long = "x".repeat(OUTBOX_ID_BYTES_MAX + 1);
        assert_eq!(parse_message_id_header(&format!("<{long}.test@x>")), None);
    }
}
