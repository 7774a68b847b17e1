//! `APP_WEBHOOK_URL` and `APP_WEBHOOK_SECRETS`: where the apps get their events. An entry of either may begin with an app's name.

use super::read::{self, Lookup, SettingError};
use super::tokens::TokenList;
use crate::provider::webhook_secrets::{SigningKeys, WebhookSecrets};

const URLS: &str = "APP_WEBHOOK_URL";
const SECRETS: &str = "APP_WEBHOOK_SECRETS";
/// The service binding of the common endpoint. That of an app has the app's name after it.
const BINDING: &str = "APP_WEBHOOK";
/// The address for that binding where none is set. Only its path reaches anybody.
const BINDING_URL: &str = "https://app.internal/";

/// An endpoint for events. `Debug` shows neither its address, which may hold a token, nor its secrets.
#[derive(Clone)]
pub struct AppEndpoint {
    /// The app whose events it gets; empty for the common endpoint.
    pub name: String,
    /// Its address.
    pub url: String,
    /// The service binding that reaches it, if there is one.
    pub binding: Option<String>,
    /// Each of them signs. Without any, its events wait and raise the alarm, and mail still goes out.
    pub keys: Option<SigningKeys>,
}

impl core::fmt::Debug for AppEndpoint {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(out, "AppEndpoint({:?})", self.name)
    }
}

pub(super) fn read(lookup: &dyn Lookup, producers: &TokenList) -> Result<Vec<AppEndpoint>, SettingError> {
    let secrets = read::list(lookup, SECRETS);
    let urls = read::list(lookup, URLS).unwrap_or_default();
    let mut urls: Vec<(&str, &str)> = entries(&urls).collect();
    if read::optional(lookup, BINDING).is_some() && !urls.iter().any(|(name, _)| name.is_empty()) {
        urls.push(("", BINDING_URL));
    }
    let mut endpoints: Vec<AppEndpoint> = Vec::new();
    for (name, url) in urls {
        // As it is written: for many apps a path with a slash at its end is another path.
        read::hook(&|_: &str| Some(url.to_owned()), URLS)?.ok_or(SettingError::Missing(URLS))?;
        if endpoints.iter().any(|other| other.name == name) {
            return Err(SettingError::invalid(
                URLS,
                "must have one common address, and one name:address for each app",
            ));
        }
        if !name.is_empty() && producers.hashes_called(name).next().is_none() {
            return Err(SettingError::invalid(
                URLS,
                "names an app that has no token in PRODUCER_TOKENS; a token is named as name:hash",
            ));
        }
        let binding = format!("{BINDING}_{name}")
            .trim_end_matches('_')
            .to_ascii_uppercase()
            .replace('-', "_");
        endpoints.push(AppEndpoint {
            name: name.to_owned(),
            url: url.to_owned(),
            // An app that is called url or secrets has none: those names are the settings.
            binding: Some(binding).filter(|binding| {
                ![URLS, SECRETS].contains(&binding.as_str()) && read::optional(lookup, binding).is_some()
            }),
            keys: keys(secrets.as_deref().unwrap_or_default(), name)?,
        });
    }
    Ok(endpoints)
}

fn keys(secrets: &str, name: &str) -> Result<Option<SigningKeys>, SettingError> {
    let own = entries(secrets)
        .filter(|(app, _)| *app == name)
        .map(|(_, secret)| secret);
    let own = own.collect::<Vec<_>>().join(",");
    match WebhookSecrets::parse(Some(own.as_str()).filter(|own| !own.is_empty())) {
        WebhookSecrets::Open(keys) => Ok(Some(keys)),
        WebhookSecrets::Closed => Ok(None),
        WebhookSecrets::Malformed => Err(SettingError::invalid(
            SECRETS,
            "must have 1 to 8 of whsec_base64 for each endpoint, comma separated; those for an app's own endpoint as name:whsec_base64",
        )),
    }
}

/// The entries of a list, each with the name before its colon. The scheme of an address is no name.
fn entries(list: &str) -> impl Iterator<Item = (&str, &str)> {
    let entries = list.split([',', '\n']).map(str::trim).filter(|entry| !entry.is_empty());
    entries.map(|entry| match entry.split_once(':') {
        Some((name, value)) if !value.starts_with("//") => (name.trim(), value.trim()),
        _ => ("", entry),
    })
}
