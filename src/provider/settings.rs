//! How a provider reads its own settings.

use std::collections::BTreeMap;

/// The deployment's variables, secrets and bindings.
pub trait Settings {
    /// A setting's value; `None` if it is not set or empty.
    fn optional(&self, name: &str) -> Option<String>;

    /// An `https://` address, or an `http://` one on this machine, without a trailing slash.
    ///
    /// # Errors
    /// If it is missing, or no such address.
    fn address(&self, name: &'static str) -> Result<String, BadSetting>;

    /// A setting's value.
    ///
    /// # Errors
    /// If it is missing.
    fn required(&self, name: &'static str) -> Result<String, BadSetting> {
        self.optional(name).ok_or(BadSetting::Missing(name))
    }
}

/// A setting with which a provider cannot be reached. It never has the value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadSetting {
    /// This one is not set.
    Missing(&'static str),
    /// This one breaks this rule.
    Invalid(&'static str, &'static str),
}

/// The values of a provider's settings.
#[derive(Clone, Default)]
pub struct Access {
    /// Its address, without a trailing slash.
    pub url: String,
    /// Its key.
    pub key: String,
    /// The key that may read mails back. Without it, only an operator's look-up reads, with the sending key.
    pub reading_key: Option<String>,
    /// Further settings of its own, by their names.
    pub others: BTreeMap<&'static str, String>,
}

impl Access {
    /// One of the further settings.
    pub fn other(&self, name: &str) -> Option<&str> {
        self.others.get(name).map(String::as_str)
    }
}

impl core::fmt::Debug for Access {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Access(..)")
    }
}
