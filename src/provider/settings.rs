//! The interface through which a provider reads its settings, such as its URL and API key, and the struct that holds
//! them.

use std::collections::BTreeMap;

/// The deployment's variables, secrets and bindings.
pub trait Settings {
    /// A setting's value; `None` if it is not set or empty.
    fn optional(&self, name: &str) -> Option<String>;

    /// Reads a URL setting, without a trailing slash. It must be `https://`, or `http://` on this machine.
    ///
    /// # Errors
    /// If the setting is missing or is not such a URL.
    fn address(&self, name: &'static str) -> Result<String, BadSetting>;

    /// A setting's value.
    ///
    /// # Errors
    /// If it is missing.
    fn required(&self, name: &'static str) -> Result<String, BadSetting> {
        self.optional(name).ok_or(BadSetting::Missing(name))
    }
}

/// A missing or invalid provider setting. The value is never included, because it may be a secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadSetting {
    /// The name of a setting that is not set.
    Missing(&'static str),
    /// The name of a setting, and the rule that its value breaks.
    Invalid(&'static str, &'static str),
}

/// The values of a provider's settings.
#[derive(Clone, Default)]
pub struct ProviderSettings {
    /// The provider's URL, without a trailing slash.
    pub url: String,
    /// The credential for sending: Resend's API key, the AWS secret key for SES, or the whole server URL for SMTP.
    pub key: String,
    /// The API key for looking up sent mails. Without it, look-ups run only at an operator's request, with the sending
    /// key.
    pub reading_key: Option<String>,
    /// Provider-specific settings, by name.
    pub others: BTreeMap<&'static str, String>,
}

impl ProviderSettings {
    /// Returns a provider-specific setting.
    pub fn other(&self, name: &str) -> Option<&str> {
        self.others.get(name).map(String::as_str)
    }
}

impl core::fmt::Debug for ProviderSettings {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("ProviderSettings(..)")
    }
}
