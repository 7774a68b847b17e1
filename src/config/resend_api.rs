//! The settings of Sealpost's Resend-compatible API: `RESEND_IDS` and `RESEND_ACCOUNT_KEY`.

use super::read::{Lookup, SettingError};
use crate::provider::ProviderSettings;

/// Resend's URL if `PROVIDER_URL` is not set, which is allowed when another provider sends the mails.
const URL_DEFAULT: &str = "https://api.resend.com";

/// The settings of Resend's API.
#[derive(Clone)]
pub struct ResendApi {
    /// `RESEND_IDS`: whether mails submitted to `/emails` get UUIDs, as at Resend, instead of ids such as `em_…`.
    pub has_uuids: bool,
    /// The URL and API key for forwarding requests about contacts, domains and the like to Resend.
    pub account: Option<ProviderSettings>,
}

pub(super) fn read(lookup: &dyn Lookup) -> Result<ResendApi, SettingError> {
    let has_uuids = match lookup.optional("RESEND_IDS").as_deref() {
        None | Some("prefixed") => false,
        Some("uuid") => true,
        Some(_) => return Err(SettingError::invalid("RESEND_IDS", "must be uuid or prefixed")),
    };
    let account = match lookup.optional("RESEND_ACCOUNT_KEY") {
        Some(key) => Some(ProviderSettings {
            url: lookup.address_or("PROVIDER_URL", URL_DEFAULT)?,
            key,
            ..ProviderSettings::default()
        }),
        None => None,
    };
    Ok(ResendApi { has_uuids, account })
}
