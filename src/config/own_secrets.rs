//! Collects the values of our secret settings, so that they can be masked if a provider's error message quotes them.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use percent_encoding::percent_decode_str;
use url::Url;

use super::names;
use super::read::Lookup;
use crate::mail::message::secrets::Secrets;

pub(super) fn read(lookup: &dyn Lookup) -> Secrets {
    let names = names::all().filter(|name| names::is_secret(name));
    let values = names
        .filter_map(|name| lookup.optional(name))
        .filter(|value| value != super::NO_ALARM_URL);
    let strings_to_mask: Vec<String> = values.flat_map(|value| strings_to_mask(&value)).collect();
    Secrets::of(strings_to_mask.iter().map(String::as_str))
}

/// The strings to mask for one setting. For a URL, that is the password, both plain and as SMTP's `AUTH` encodes it.
/// For a list of `name:value` entries, it is each value.
fn strings_to_mask(value: &str) -> Vec<String> {
    let Some(url) = Url::parse(value).ok().filter(Url::has_host) else {
        let entries = value.split(',').filter_map(|entry| entry.rsplit(':').next());
        return entries.map(str::to_owned).collect();
    };
    let Some(password) = url.password() else {
        return Vec::new();
    };
    let [user, password] = [url.username(), password].map(|text| percent_decode_str(text).decode_utf8_lossy());
    vec![
        STANDARD_NO_PAD.encode(format!("\0{user}\0{password}")),
        STANDARD_NO_PAD.encode(password.as_bytes()),
        password.into_owned(),
    ]
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_key_or_a_password_is_hidden_as_it_was_sent() {
        let secrets = super::read(&|name: &str| match name {
            "SMTP_URL" => Some("smtps://me:p%40ss,w@mail.example".to_owned()),
            "KEY_SECRETS" => Some("k2:newer, k1:older,".to_owned()),
            "RESEND_API_KEY" => Some("re_123".to_owned()),
            "ALARM_URL" => Some("none".to_owned()),
            _ => None,
        });
        // The two base64 words are the SMTP password as `AUTH LOGIN` and `AUTH PLAIN` send it.
        assert_eq!(
            secrets.hide("mail.example k1 me p@ss,w cEBzcyx3 AG1lAHBAc3Msdw== older re_123 none"),
            "mail.example k1 me ****** ****** ******== ****** ****** none"
        );
    }
}
