//! The settings of the public form endpoints, such as the demo request, which browsers call without a token.

use super::read::{self, Lookup, SettingError};
use crate::mail::message::address;
use crate::render::Sender;

/// The most entries in `FORM_ORIGINS`.
const ORIGINS_MAX: usize = 16;
/// Characters of the company's name.
const COMPANY_CHARS_MAX: usize = 120;
/// The verification URL of Turnstile, Cloudflare's CAPTCHA.
const TURNSTILE_URL: &str = "https://challenges.cloudflare.com/turnstile/v0/siteverify";

/// The form settings. They have no `Debug`, because one is a secret.
#[derive(Clone)]
pub struct Forms {
    /// `FORM_ORIGINS`: the origins of pages that may send forms from a browser. Empty means that the public endpoints are closed.
    pub origins: Vec<String>,
    /// `TEAM_MAIL`: the address that is notified of demo requests. The default is the reply address, or else the
    /// sender.
    pub team: String,
    /// `TURNSTILE_SECRET`: if set, a public form must include a Turnstile token.
    pub turnstile_secret: Option<String>,
    /// `TURNSTILE_URL`: where the tokens are checked.
    pub turnstile_url: String,
}

impl Forms {
    pub(super) fn read(lookup: &dyn Lookup, sender: &Sender) -> Result<Self, SettingError> {
        let reply_address = sender.reply_to.as_ref().unwrap_or(&sender.from);
        Ok(Self {
            origins: Self::origins(lookup)?,
            team: lookup.mailbox("TEAM_MAIL")?.unwrap_or_else(|| reply_address.clone()),
            turnstile_secret: lookup.optional("TURNSTILE_SECRET"),
            turnstile_url: lookup.address_or("TURNSTILE_URL", TURNSTILE_URL)?,
        })
    }

    /// Reads only the origins, so that responses can have CORS headers even while other settings are invalid.
    pub(crate) fn origins(lookup: &dyn Lookup) -> Result<Vec<String>, SettingError> {
        const NAME: &str = "FORM_ORIGINS";
        const RULE: &str = "must be up to 16 origins such as https://www.example.com, comma separated";
        let text = lookup.optional(NAME).unwrap_or_default();
        let mut origins = Vec::new();
        for origin in text.split(',').map(str::trim).filter(|origin| !origin.is_empty()) {
            let origin = normalise_origin(origin);
            let is_origin = read::origin(&origin).as_ref() == Some(&origin);
            if !is_origin || origins.len() >= ORIGINS_MAX {
                return Err(SettingError::invalid(NAME, RULE));
            }
            origins.push(origin);
        }
        Ok(origins)
    }
}

/// Normalises an origin as browsers send it: in lower case, without a trailing slash or a default port.
fn normalise_origin(origin: &str) -> String {
    let origin = origin.to_ascii_lowercase();
    let origin = origin.strip_suffix('/').unwrap_or(&origin);
    let port = if origin.starts_with("https:") { ":443" } else { ":80" };
    origin.strip_suffix(port).unwrap_or(origin).to_owned()
}

/// `COMPANY_NAME`: the sender's name in templates. The default comes from the sender's mailbox.
pub(super) fn company(lookup: &dyn Lookup, from: &str) -> Result<String, SettingError> {
    let name = lookup.parsed("COMPANY_NAME", "must be one line of at most 120 characters", |name| {
        let is_valid = name.chars().count() <= COMPANY_CHARS_MAX && !name.contains(char::is_control);
        is_valid.then(|| name.to_owned())
    })?;
    Ok(name.unwrap_or_else(|| name_or_domain(from)))
}

/// Returns a mailbox's display name, or else its domain.
fn name_or_domain(mailbox: &str) -> String {
    match address::parse(mailbox) {
        Ok(address::Address { name: Some(name), .. }) => name,
        Ok(address::Address { email, .. }) => email.rsplit('@').next().unwrap_or_default().to_owned(),
        Err(_) => mailbox.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn origins(text: &str) -> Option<Vec<String>> {
        Forms::origins(&|_: &str| Some(text.to_owned())).ok()
    }

    #[test]
    fn an_origin_is_scheme_host_and_port_and_nothing_else() {
        assert_eq!(origins(""), Some(Vec::new()));
        assert_eq!(
            origins(" https://WWW.example.com ,http://localhost:5173, https://a.example:443/, https://b.example/,"),
            Some(
                [
                    "https://www.example.com",
                    "http://localhost:5173",
                    "https://a.example",
                    "https://b.example"
                ]
                .map(str::to_owned)
                .to_vec()
            )
        );
        for wrong in [
            "*",
            "null",
            "https://www.example.com//",
            "https://a.example/x",
            "http://a.example",
            "a.example",
        ] {
            assert_eq!(origins(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn the_company_defaults_to_the_display_name_or_domain() {
        assert_eq!(name_or_domain("\"Example Ltd\" <mail@example.com>"), "Example Ltd");
        assert_eq!(name_or_domain("mail@example.com"), "example.com");
    }
}
