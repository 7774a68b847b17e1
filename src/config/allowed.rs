//! Parses `ALLOWED_RECIPIENTS`, the only addresses and domains that an environment such as staging may mail, and
//! `REDIRECT_TO`, the mailbox that receives everybody else's mails instead.

use super::read::{self, Lookup, SettingError};
use crate::mail::message::address;
use crate::mail::message::recipients::AllowList;

const NAME: &str = "ALLOWED_RECIPIENTS";

/// Returns `None` if neither setting is set, so that everybody may be mailed. An empty list allows nobody.
pub(super) fn read(lookup: &dyn Lookup) -> Result<Option<AllowList>, SettingError> {
    let redirect_to = lookup
        .mailbox("REDIRECT_TO")?
        .and_then(|mailbox| address::parse(&mailbox).ok());
    let text = lookup.get(NAME);
    if text.is_none() && redirect_to.is_none() {
        return Ok(None);
    }
    let wrong = || SettingError::invalid(NAME, "must be addresses and @domains, comma separated");
    let (mut addresses, mut domains) = (Vec::new(), Vec::new());
    for entry in text.iter().flat_map(|text| text.split([',', '\n'])).map(str::trim) {
        match entry.strip_prefix('@') {
            Some(domain) => domains.push(read::domain(domain).ok_or_else(wrong)?),
            None if entry.is_empty() => {}
            // As an address, `*@example.com` would match nobody.
            None if entry.starts_with('*') => return Err(wrong()),
            None => addresses.push(address::parse(entry).map_err(|_| wrong())?),
        }
    }
    Ok(Some(AllowList {
        addresses,
        domains,
        redirect_to,
    }))
}
