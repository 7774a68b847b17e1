//! `RESEND_IDS` and `RESEND_ACCOUNT_KEY`: how Resend's API is served to apps.

use super::read::{self, Lookup, SettingError};
use crate::provider::Access;

/// Where Resend is if `PROVIDER_URL` is not set, as it need not be where another provider sends.
const URL_DEFAULT: &str = "https://api.resend.com";

/// The settings of Resend's API. `Debug` shows no key.
#[derive(Clone, Debug)]
pub struct ResendApi {
    /// Whether new mails through `/emails` get UUIDs.
    pub has_uuids: bool,
    /// Where and with which key requests for contacts, domains and the like are passed on.
    pub account: Option<Access>,
}

pub(super) fn read(lookup: &dyn Lookup) -> Result<ResendApi, SettingError> {
    let has_uuids = match read::optional(lookup, "RESEND_IDS").as_deref() {
        None | Some("prefixed") => false,
        Some("uuid") => true,
        Some(_) => return Err(SettingError::invalid("RESEND_IDS", "must be uuid or prefixed")),
    };
    let account = read::optional(lookup, "RESEND_ACCOUNT_KEY").map(|key| {
        let url = read::optional(lookup, "PROVIDER_URL").map(|_| read::address(lookup, "PROVIDER_URL"));
        Ok::<_, SettingError>(Access {
            url: url.transpose()?.unwrap_or_else(|| URL_DEFAULT.to_owned()),
            key,
            ..Access::default()
        })
    });
    Ok(ResendApi {
        has_uuids,
        account: account.transpose()?,
    })
}
