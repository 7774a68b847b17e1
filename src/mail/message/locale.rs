//! Parses the language tag (BCP 47) of a mail, such as `de-AT`, and finds its writing direction.

/// The maximum length of a tag: the size that RFC 5646 requires programs to support.
pub const LOCALE_BYTES_MAX: usize = 35;

/// Languages that are written from right to left, unless a tag names another script.
const RIGHT_TO_LEFT_LANGUAGES: [&str; 12] = ["ar", "ckb", "dv", "fa", "he", "iw", "ks", "ps", "sd", "ug", "ur", "yi"];
const RIGHT_TO_LEFT_SCRIPTS: [&str; 7] = ["Adlm", "Arab", "Hebr", "Nkoo", "Rohg", "Syrc", "Thaa"];

/// Normalises a language tag; `None` if it is invalid. Any case is accepted, and underscores as in `de_AT`.
pub fn parse(text: &str) -> Option<String> {
    if text.len() > LOCALE_BYTES_MAX {
        return None;
    }
    let lower = text.to_ascii_lowercase();
    let is_letters = |part: &str| part.bytes().all(|byte| byte.is_ascii_lowercase());
    let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    let is_subtag = |part: &str, length_min| {
        (length_min..=8).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_alphanumeric())
    };
    // The parts come in a fixed order, and all but the first are optional: language (`zh`), script (`Hant`), region
    // (`TW` or `419`), and variant (`valencia` or `1996`).
    let mut parts = lower.split(['-', '_']).peekable();
    let mut tag = vec![
        parts
            .next_if(|part| matches!(part.len(), 2 | 3) && is_letters(part))?
            .to_owned(),
    ];
    let script = parts.next_if(|part| part.len() == 4 && is_letters(part));
    let script = script.and_then(|script| script.split_at_checked(1));
    tag.extend(script.map(|(first, rest)| first.to_ascii_uppercase() + rest));
    let region = parts.next_if(|part| (part.len() == 2 && is_letters(part)) || (part.len() == 3 && is_digits(part)));
    tag.extend(region.map(str::to_ascii_uppercase));
    let variant = parts.next_if(|part| is_subtag(part, 5) || (part.len() == 4 && is_digits(part)));
    tag.extend(variant.map(str::to_owned));
    // Unicode's extension chooses digits, calendar and clock, as in `ar-u-nu-latn`.
    if parts.next_if_eq(&"u").is_some() {
        tag.extend(["u", parts.next_if(|key| key.len() == 2 && is_letters(key))?].map(str::to_owned));
        tag.extend(core::iter::from_fn(|| parts.next_if(|part| is_subtag(part, 2))).map(str::to_owned));
    }
    parts.next().is_none().then(|| tag.join("-"))
}

/// The value of HTML's attribute `dir` for a tag from [`parse`].
pub fn direction(tag: &str) -> &'static str {
    let mut parts = tag.split('-');
    let language = parts.next().unwrap_or_default();
    let is_right_to_left = match parts.next() {
        Some(script) if script.len() == 4 => RIGHT_TO_LEFT_SCRIPTS.contains(&script),
        _ => RIGHT_TO_LEFT_LANGUAGES.contains(&language),
    };
    if is_right_to_left { "rtl" } else { "ltr" }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_tag_is_read_as_apps_write_it() {
        for (text, tag, dir) in [
            ("de", "de", "ltr"),
            ("de_at", "de-AT", "ltr"),
            ("ZH-hant-tw", "zh-Hant-TW", "ltr"),
            ("es-419", "es-419", "ltr"),
            ("ca-ES-valencia", "ca-ES-valencia", "ltr"),
            ("ar-EG-u-nu-latn", "ar-EG-u-nu-latn", "rtl"),
            ("pa-Arab", "pa-Arab", "rtl"),
            ("sd-Deva", "sd-Deva", "ltr"),
        ] {
            assert_eq!((parse(text).as_deref(), direction(tag)), (Some(tag), dir));
        }
        for wrong in [
            "",
            "d",
            "german",
            "de-",
            "de-A",
            "de,en",
            "de_DE.UTF-8",
            "de-u",
            "de\"",
            "../de",
        ] {
            assert_eq!(parse(wrong), None, "{wrong}");
        }
    }

    proptest! {
        #[test]
        fn a_tag_is_stable_and_fits_an_attribute_and_a_url(text in "[a-zA-Z]{2,3}([-_][a-zA-Z0-9\"é]{1,5}){0,4}") {
            if let Some(tag) = parse(&text) {
                prop_assert!(tag.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-'));
                prop_assert_eq!(parse(&tag), Some(tag));
            }
        }
    }
}
