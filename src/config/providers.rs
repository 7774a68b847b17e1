//! Reads which provider sends each family of mails (`PROVIDER`, such as `resend,newsletter:ses`), the
//! `FALLBACK_PROVIDER`, and each provider's credentials and rate limit.

use std::collections::BTreeMap;

use super::policy::Policy;
use super::read::{self, Lookup, SettingError};
use super::timing::{CALLS_PER_SECOND_MAX, Timing};
use crate::mail::providers::{Account, Providers};
use crate::provider::settings::{BadSetting, Settings};
use crate::provider::{self, Access, Provider};

const NAME: &str = "PROVIDER";
const FALLBACK: &str = "FALLBACK_PROVIDER";
/// The provider where `PROVIDER` is not set.
const DEFAULT: &str = "resend";

/// Reads which provider sends which family (kind of mail). The first entry is the default provider (`usual`). The
/// result's `accounts` is left empty for the function `read` to fill.
pub(super) fn read_assignment(lookup: &dyn Lookup) -> Result<Providers, SettingError> {
    let invalid_list = || {
        let rule = "must name a provider (resend, cloudflare, ses or smtp), and may go on with family:provider for families that go out through another, comma separated";
        SettingError::invalid(NAME, rule)
    };
    let text = read::list(lookup, NAME).unwrap_or_else(|| DEFAULT.to_owned());
    let named = |name: &str| {
        provider::named(name.trim())
            .map(Provider::name)
            .ok_or_else(invalid_list)
    };
    let mut entries = text.split(',');
    let usual = named(entries.next().unwrap_or_default())?;
    let mut of_families = BTreeMap::new();
    for entry in entries {
        let (family, provider) = entry.split_once(':').ok_or_else(invalid_list)?;
        of_families.insert(family.trim().to_owned(), named(provider)?);
    }
    let fallback = read::optional(lookup, FALLBACK).map(|name| {
        // The fallback is useful only if at least one family normally uses a different provider.
        let is_another = |fallback: &&str| of_families.values().chain([&usual]).any(|primary| primary != fallback);
        let rule = "must name one provider (resend, cloudflare, ses or smtp), and another one than PROVIDER";
        named(&name)
            .ok()
            .filter(is_another)
            .ok_or(SettingError::invalid(FALLBACK, rule))
    });
    Ok(Providers {
        accounts: Vec::new(),
        usual,
        fallback: fallback.transpose()?,
        of_families,
    })
}

/// Returns the providers with their capabilities, and the URL and credentials (`Access`) of each configured one.
///
/// A configured provider stays usable even if no family uses it, because requests that were stored for it may still
/// need retries.
pub(super) fn read(
    lookup: &dyn Lookup,
    policy: &Policy,
    timing: &Timing,
) -> Result<(Providers, BTreeMap<&'static str, Access>), SettingError> {
    let mut providers = read_assignment(lookup)?;
    if providers.of_families.keys().any(|name| policy.family(name).is_none()) {
        return Err(SettingError::invalid(
            NAME,
            "names a family that families.toml does not have",
        ));
    }
    let mut credentials = BTreeMap::new();
    for provider in provider::ALL {
        let name = provider.name();
        let is_needed = providers.in_use().any(|other| other == name);
        // Bad credentials are an error only for a provider in use. A hidden setting is a deployed secret that the check
        // before a deployment cannot read, and so cannot validate.
        let access = match provider.access(&ProviderSettings(lookup)) {
            Err(BadSetting::Missing(name)) if is_needed => return Err(SettingError::Missing(name)),
            Err(BadSetting::Invalid(name, rule)) if is_needed && !lookup.is_hidden(name) => {
                return Err(SettingError::invalid(name, rule));
            }
            access => access.ok(),
        };
        let rate_limit = provider.rate_limit_setting();
        // Without a rate limit of its own (`None`), the provider gets the general one. The default of 0 is never used.
        let rate_limit =
            read::optional(lookup, rate_limit).map(|_| read::number(lookup, rate_limit, 0, (0, CALLS_PER_SECOND_MAX)));
        providers.accounts.push(Account {
            provider: name,
            // Whether the provider is configured, so that mails can go out through it.
            is_open: access.is_some(),
            // How long the provider recognises a retry by its idempotency key.
            window: timing.window_of(provider.idempotency_key_lifetime()),
            takes_batches: provider.takes_batches(),
            reports_delivery: provider.reports_delivery(),
            // True for SMTP, where an outage shows before the mail is transmitted.
            has_dialogue: provider.has_dialogue(),
            calls_per_second: rate_limit.transpose()?.map(az::saturating_cast),
        });
        credentials.extend(access.map(|access| (name, access)));
    }
    Ok((providers, credentials))
}

/// Lets a provider's module read its settings without depending on `config`.
struct ProviderSettings<'a>(&'a dyn Lookup);

impl Settings for ProviderSettings<'_> {
    fn optional(&self, name: &str) -> Option<String> {
        read::optional(self.0, name)
    }

    fn required(&self, name: &'static str) -> Result<String, BadSetting> {
        read::required(self.0, name).map_err(|_| BadSetting::Missing(name))
    }

    fn address(&self, name: &'static str) -> Result<String, BadSetting> {
        self.required(name)?;
        read::address(self.0, name).map_err(|_| BadSetting::Invalid(name, read::ADDRESS_RULE))
    }
}
