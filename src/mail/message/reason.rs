//! Redacts a provider's error text about a sensitive mail. Operators need the reason, but the text may quote the mail:
//! `554 Spam: 450913 rejected` becomes `554 Spam: ****** rejected`.
//!
//! This uses an allow list instead of searching for secrets, so truncated or encoded quotes are hidden too. A word is
//! kept only if it is a recipient, a status code, a common word of such replies, or an ordinary word that the mail does
//! not contain.

use super::secrets::HIDDEN_CODE;

/// Common words of error replies, which are kept even if the mail contains them.
const COMMON: &str = "a able accept accepted access account address after again all allowed an and any api are as at attachment \
    authentication bad be because been blocked bounce bounced but by can cannot check closed connection contact content could data \
    deferred deliver delivered delivery denied did disabled dkim dmarc do does doesn domain due email error exceeded exist expired \
    failed failure field for found from full future general hard has have here host if in inactive inbox invalid ip is it key large \
    later limit list listed local mail mailbox mailing many message messages might more no not of on or our out over permanent please \
    policy provider quota rate reach reason recipient recommend refused rejected relay removing reputation s send sender sending sent \
    server service size smtp space spam spf storage such suppressed suppression suspended t table temporarily temporary that the this \
    to too tried try unable unavailable unknown user valid verified virus was we with you your";

/// Redacts every word of `reply` that may be quoted from the mail. `mail` is the mail's whole text; if it is `None`,
/// the mail is assumed to contain every word.
pub fn without_quotes(reply: &str, mail: Option<&str>, recipients: &[&str]) -> String {
    let mail = mail.map(str::to_lowercase);
    Vec::from_iter(reply.lines().map(|line| redact_line(line, mail.as_deref(), recipients))).join("\n")
}

/// Redacts one line. `mail` is in lower case.
fn redact_line(line: &str, mail: Option<&str>, recipients: &[&str]) -> String {
    let mut words = line.split_whitespace().peekable();
    let mut shown = Vec::new();
    while let Some(word) = words.next() {
        let text = trim_punctuation(word);
        let is_recipient = recipients
            .iter()
            .any(|recipient| trim_punctuation(recipient).eq_ignore_ascii_case(text));
        // A word such as `550-5.2.2` or `validation_error` is kept if all its parts are safe.
        let mut parts = text.split(['-', '_', ';', '\'', '\u{2019}']);
        // A number such as `450` may be an SMTP reply code, or half of the one-time code `450 913`. If the mail
        // contains it, it is kept only where a reply code belongs: at the start of a line (perhaps after `smtp;`), or
        // with an enhanced status code, as in `450-4.2.0` and `450 4.2.0`.
        let expects_reply_code = matches!(shown.as_slice(), [] | ["smtp;"])
            || parts.clone().any(is_enhanced_code)
            || words
                .peek()
                .is_some_and(|next| is_enhanced_code(trim_punctuation(next)));
        if is_recipient || parts.all(|part| is_safe(part, mail) || (expects_reply_code && is_reply_code(part))) {
            shown.push(word);
        } else if shown.last() != Some(&HIDDEN_CODE) {
            // Consecutive redacted words share one placeholder.
            shown.push(HIDDEN_CODE);
        }
    }
    shown.join(" ")
}

/// Whether a word reveals nothing of the mail, whose text is given in lower case.
fn is_safe(word: &str, mail: Option<&str>) -> bool {
    let lower_case = word.to_lowercase();
    is_enhanced_code(word)
        || COMMON.split(' ').any(|common| common == lower_case)
        || ((is_plain(word) || is_reply_code(word)) && mail.is_some_and(|mail| !mail.contains(&lower_case)))
}

fn trim_punctuation(word: &str) -> &str {
    word.trim_matches(|letter: char| letter.is_ascii_punctuation())
}

/// Whether this is an ordinary word: only letters, in lower case, upper case or capitalised. Encoded text is not.
fn is_plain(word: &str) -> bool {
    word.starts_with(char::is_alphabetic)
        && (word.chars().skip(1).all(char::is_lowercase) || word.chars().all(char::is_uppercase))
}

/// Whether this is an SMTP reply code, such as `550`.
fn is_reply_code(word: &str) -> bool {
    matches!(word.as_bytes(), [b'2' | b'4' | b'5', b'0'..=b'7', b'0'..=b'9'])
}

/// Whether this is an enhanced status code, such as `5.1.1` (RFC 3463).
fn is_enhanced_code(word: &str) -> bool {
    matches!(word.as_bytes(), [b'2' | b'4' | b'5', b'.', b'0'..=b'7', b'.', detail @ ..]
        if (1..=3).contains(&detail.len()) && detail.iter().all(u8::is_ascii_digit))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const MAIL: &str = "Your code is 450913, or say Otter Lamp. Confirm the address: https://a.example/r/550abcdefgh";

    #[test]
    fn the_providers_reason_is_kept() {
        for reply in [
            "550 5.1.1 <Ada@example.org>: Recipient address rejected: User unknown in virtual mailbox table",
            "smtp; 550 Postfach voll",
            "550-5.2.2 The recipient's inbox is out of storage space.\n550 5.2.2 Please try later",
            "validation_error: The `to` field is malformed.",
        ] {
            assert_eq!(without_quotes(reply, Some(MAIL), &["ada@example.org"]), reply);
        }
    }

    #[test]
    fn a_quote_is_hidden_in_any_encoding() {
        for quote in [
            "450 913",
            "\"OTTER lamp\"",
            "abcde...",
            "=?UTF-8?B?NDUwOTEz?=",
            "NDUwOTEz",
            "https://short.example/xyz",
            "payslip.pdf",
        ] {
            for mail in [Some(MAIL), None] {
                let shown = without_quotes(&format!("554 Spam: {quote} rejected"), mail, &[]);
                assert_eq!(shown, "554 Spam: ****** rejected", "{quote}");
            }
        }
    }

    proptest! {
        #[test]
        fn a_quoted_secret_is_hidden_whatever_surrounds_it(
            before in "(.{0,12}[ :=/\"-])?", secret in "[a-z]{2}q[a-z]{6}|[0-9]{4,8}|[a-zA-Z0-9_-]{12}", after in "([ .,&-].{0,12})?",
        ) {
            let shown = without_quotes(&format!("{before}{secret}{after}"), Some(&format!("Use {secret}.")), &[]);
            prop_assert!(!shown.contains(&secret), "{shown}");
        }
    }
}
