//! Redacts a mail's one-time codes and links from text that operators or apps see, such as a subject or a bounce
//! message.
//!
//! A secret is compared by its letters and digits alone, after escapes are decoded. So it is found in another case,
//! with other separators, percent-encoded, escaped for HTML or JSON, and inside a longer link.

mod links;
mod matching;

use std::collections::BTreeSet;

use serde_json::Value;
use url::Url;

use crate::mail::sorting::{Gather, StableSort};

/// The placeholder for a secret link. It is a valid URL, so that a template's link checks accept it.
pub const HIDDEN_LINK: &str = "https://hidden.invalid/";
/// The placeholder for any other secret.
pub const HIDDEN_CODE: &str = "******";

/// The texts to hide. It has no `Debug`, so that they cannot be logged.
#[derive(Clone, Default)]
pub struct Secrets(Vec<String>);

impl Secrets {
    /// Collects these secrets. For a link, it adds the normalised URL and the tokens in it, which may be quoted alone.
    ///
    /// For `https://a.example/ORD-4711?sig=Zx81kQpp0Zx8`, the link and `Zx81kQpp0Zx8` are hidden, but `ORD-4711` stays
    /// readable.
    pub fn of<'a>(values: impl IntoIterator<Item = &'a str>) -> Self {
        let mut all = Vec::new();
        for value in values.into_iter().map(str::trim) {
            all.push(value.to_owned());
            if let Ok(url) = Url::parse(value) {
                all.extend(links::likely_tokens(&url).into_iter().map(str::to_owned));
                all.push(url.to_string());
                all.extend(links::decoded_tokens(&url));
            }
        }
        Self(all)
    }

    /// Adds the forms into which a template transformed the secrets. `real` is the mail rendered with the secrets, and
    /// `redacted` with placeholders, so words and tokens that only `real` has derive from a secret.
    pub fn add_difference(&mut self, real: &str, redacted: &str) {
        // `gather` is this project's `collect` for sets and maps.
        let redacted_words: BTreeSet<&str> = words(redacted).gather();
        let derived_words: BTreeSet<&str> = words(real).filter(|word| !redacted_words.contains(word)).gather();
        for word in derived_words
            .into_iter()
            .filter(|word| word.contains(char::is_alphanumeric))
        {
            self.0.push(word.to_owned());
            if let Ok(url) = Url::parse(word) {
                let link_tokens = links::path_candidates(&url).chain(links::parameter_candidates(&url));
                self.0
                    .extend(link_tokens.filter(|token| !redacted.contains(token)).map(str::to_owned));
            }
        }
    }

    /// Adds each link in `text` that does not occur in `redacted`, the mail rendered with placeholders.
    ///
    /// This is for a mail that cannot be rendered as it was sent, for example because its template has changed. The old
    /// template may have built a link from a secret, so no unfamiliar link is safe to show.
    pub fn add_other_links(&mut self, text: &str, redacted: &str) {
        let is_link = |word: &&str| word.contains("://");
        let redacted_links: BTreeSet<Vec<u8>> = words(redacted).filter(is_link).map(matching::normalised).gather();
        let other_links =
            words(text).filter(|word| is_link(word) && !redacted_links.contains(&matching::normalised(word)));
        self.0.extend(other_links.map(str::to_owned));
    }

    /// Adds each word of `text` that has a digit and the length of a secret.
    ///
    /// This is for a corrected mail that repeats the original's code. The new code that the app sent with the
    /// correction is not stored, but may occur in a file's name, for example. Only its shape gives it away.
    pub fn add_alike(&mut self, text: &str) {
        let is_alike =
            |word: &&str| word.contains(char::is_numeric) && self.0.iter().any(|secret| secret.len() == word.len());
        let alike = text.split(|c: char| !c.is_alphanumeric()).chain(words(text));
        let alike: Vec<String> = alike.filter(is_alike).map(str::to_owned).collect();
        self.0.extend(alike);
    }

    /// Returns the text with every secret replaced by a placeholder.
    pub fn hide(&self, text: &str) -> String {
        if self.0.is_empty() {
            return text.to_owned();
        }
        let letters = matching::letters(text);
        let mut occurrences = Vec::new();
        for secret in &self.0 {
            for range in matching::find_occurrences(secret, text, &letters) {
                occurrences.push((range, stand_in(secret)));
            }
        }
        // Matches can overlap, as when a link contains a code. Sort them by start, longest first, so that overlapping
        // ones share the first one's placeholder.
        occurrences.order_by_key(|(range, _)| (range.start, core::cmp::Reverse(range.end)));
        let (mut hidden, mut copied_up_to) = (String::new(), 0);
        for (range, placeholder) in occurrences {
            if range.start >= copied_up_to {
                hidden.push_str(text.get(copied_up_to..range.start).unwrap_or_default());
                hidden.push_str(placeholder);
            }
            copied_up_to = copied_up_to.max(range.end);
        }
        hidden + text.get(copied_up_to..).unwrap_or_default()
    }
}

/// Returns all strings and numbers in a JSON value. The recursion is safe, because `json::read` limits the nesting
/// depth.
pub fn values_in(secret: &Value) -> Vec<String> {
    match secret {
        Value::Object(members) => members.values().flat_map(values_in).collect(),
        Value::Array(items) => items.iter().flat_map(values_in).collect(),
        Value::String(text) => vec![text.clone()],
        Value::Number(number) => vec![number.to_string()],
        Value::Null | Value::Bool(_) => Vec::new(),
    }
}

/// Applies `hide` to each text of a template's data, and hides the numbers that are among the `secrets`.
pub fn hide_in_data(value: &mut Value, secrets: &[String], hide: &dyn Fn(&str) -> String) {
    match value {
        Value::String(text) => *text = hide(text),
        Value::Number(number) if secrets.contains(&number.to_string()) => *value = HIDDEN_CODE.into(),
        Value::Array(items) => items.iter_mut().for_each(|item| hide_in_data(item, secrets, hide)),
        Value::Object(members) => members
            .values_mut()
            .for_each(|member| hide_in_data(member, secrets, hide)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// Returns the placeholder for this secret. A secret with a colon, as in `https:` or `myapp:`, counts as a link.
pub fn stand_in(secret: &str) -> &'static str {
    if secret.contains(':') { HIDDEN_LINK } else { HIDDEN_CODE }
}

/// The words of a text or of markup. A link is one word.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || matches!(c, '"' | '\'' | '<' | '>'))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const LINK: &str = "https://App.example:443/caf\u{e9}/reset?user=7&token=Zx81kQ-pp0";

    #[test]
    fn a_secret_is_found_however_it_is_written() {
        let secrets = Secrets::of([LINK, "482913", "k7", "?!?!"]);
        let encoded = |text: &str| String::from_iter(form_urlencoded::byte_serialize(text.as_bytes()));
        for form in [
            LINK.to_owned(),
            LINK.replace('\u{e9}', "&#233;"),
            LINK.replace('&', "&amp;").replace('/', "&#x2F;"),
            LINK.replace('&', "\\u0026").replace('/', "\\/"),
            Url::parse(LINK).unwrap().into(),
            encoded(LINK),
            encoded(&encoded(LINK)),
        ] {
            assert_eq!(
                secrets.hide(&format!("u={form}&v")),
                format!("u={HIDDEN_LINK}&v"),
                "{form}"
            );
        }
        for (text, wanted) in [
            ("Code 482913.", "Code ******."),
            ("482 913, 4-8-2-9-1-3", "******, ******"),
            ("100%482913", "100%******"),
            ("https://a.example/v?c=x482913", "https://a.example/v?c=x******"),
            ("/reset?utm=a&token=3DZX81KQ-PP0", "/reset?utm=a&token=3D******"),
            // A short secret is hidden only as a whole word, and digits that merely span two numbers stay readable.
            ("K7 and ok7 ?!?!", "****** and ok7 ******"),
            (
                "1482 9130 https://app.example/reset",
                "1482 9130 https://app.example/reset",
            ),
        ] {
            assert_eq!(secrets.hide(text), wanted);
        }
    }

    #[test]
    fn an_id_beside_a_token_stays() {
        let secrets = Secrets::of(["https://a.example/ORD-4711?user=usr_123&code=482913&sig=Zx81kQpp0Zx8"]);
        assert_eq!(secrets.hide("ORD-4711 usr_123 482913"), "ORD-4711 usr_123 ******");
        let secrets = Secrets::of(["https://a.example/#/verify?code=482913&sig=Zx81kQpp0Zx8"]);
        assert_eq!(secrets.hide("482913"), "******");
    }

    #[test]
    fn a_grouped_code_and_a_nested_token_are_hidden() {
        let secrets = Secrets::of(["482913"]);
        let gaps = "\u{a0} – · 🔑 %C2%B7 \\u2009 &#xA0; &#x2009; &#x200B; &#8239; &ensp; &shy; &ZeroWidthSpace;";
        for gap in gaps.split(' ') {
            assert_eq!(secrets.hide(&format!("é 482{gap}913{gap}")), format!("é ******{gap}"));
        }
        assert_eq!(secrets.hide("是482 913请"), "是******请");
        let secrets = Secrets::of(["https://a.example/?code=CfDJ8%2Fa1&next=%2Fr%2FZx81kQpp0Zx81kQpp0Zx8"]);
        assert_eq!(secrets.hide("CfDJ8/a1 Zx81kQpp0Zx81kQpp0Zx8"), "****** ******");
    }

    #[test]
    fn a_token_is_found_wherever_its_link_has_it() {
        for token in ["Zx81kQpp0", "qwertzuiopas", "482913"] {
            // `@` marks the token's position in the link.
            for link in ["reset-password/@?", "reset-password?token=@&", "r/@/new?", "#/r/@?"] {
                let link = link.replace('@', token);
                for other in [
                    "callbackURL=https%3A%2F%2Fa.example%2Fwelcome",
                    "callbackURL=myapp%3A%2F%2Fhome",
                    "utm_campaign=password_reset",
                ] {
                    let link = format!("https://a.example/{link}{other}");
                    let shown = Secrets::of([link.as_str()]).hide(&format!("Reset password: {token}"));
                    assert_eq!(shown, "Reset password: ******", "{link}");
                }
            }
        }
    }

    #[test]
    fn a_secret_that_a_template_transformed_is_hidden() {
        let mut secrets = Secrets::of(["482913"]);
        let mail = |code| format!(r#"Order 100200: <a href="https://a.example/100200?c={code}">go</a>"#);
        // The template has printed the code backwards.
        secrets.add_difference(&mail("319284"), &mail(HIDDEN_CODE));
        assert_eq!(
            secrets.hide("https://a.example/100200?c=319284 https://a.example/100200?utm=1&c=319284"),
            "https://hidden.invalid/ https://a.example/100200?utm=1&c=******"
        );
    }

    proptest! {
        #[test]
        fn a_secret_is_hidden_whatever_surrounds_it(
            before in "[%&#;\\\\u0-9a-f\u{e9} ]{0,12}", secret in "[%&;g-z4-9\u{e9}]{4,12}", after in "[%&#;0-9a-f ]{0,12}",
        ) {
            let hidden = Secrets::of([secret.as_str()]).hide(&format!("{before}{secret}{after}"));
            prop_assert!(!hidden.contains(&secret), "{hidden}");
        }
    }
}
