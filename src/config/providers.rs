//! `PROVIDER`: through which provider mails go out, all or those of some families; and how each is reached.

use std::collections::BTreeMap;

use super::policy::Policy;
use super::read::{self, Lookup, SettingError};
use super::timing::Timing;
use crate::mail::providers::{Account, Providers};
use crate::provider::{self, Access, Provider};

const NAME: &str = "PROVIDER";
/// The provider where `PROVIDER` is not set.
const DEFAULT: &str = "resend";

/// Reads which provider sends which family. A provider without families stays usable if it is configured, because mails that are
/// frozen for it still go out through it.
pub(super) fn read(
    lookup: &dyn Lookup,
    policy: &Policy,
    timing: &Timing,
) -> Result<(Providers, BTreeMap<&'static str, Access>), SettingError> {
    let wrong = || {
        let rule = "must name a provider, such as resend or cloudflare, and may go on with family:provider for families that go out through another, comma separated";
        SettingError::invalid(NAME, rule)
    };
    let text = read::list(lookup, NAME).unwrap_or_else(|| DEFAULT.to_owned());
    let named = |name: &str| provider::named(name.trim()).map(Provider::name).ok_or_else(wrong);
    let mut entries = text.split(',');
    let usual = named(entries.next().unwrap_or_default())?;
    let mut of_families = BTreeMap::new();
    for entry in entries {
        let (family, provider) = entry.split_once(':').ok_or_else(wrong)?;
        let family = family.trim();
        if policy.family(family).is_none() {
            let rule = "names a family that families.toml does not have";
            return Err(SettingError::invalid(NAME, rule));
        }
        of_families.insert(family.to_owned(), named(provider)?);
    }
    let (mut accounts, mut ways) = (Vec::new(), BTreeMap::new());
    for provider in provider::ALL {
        let name = provider.name();
        let is_needed = usual == name || of_families.values().any(|other| *other == name);
        let access = match access(lookup, provider) {
            Err(error) if is_needed => return Err(error),
            access => access.ok(),
        };
        accounts.push(Account {
            provider: name,
            is_open: access.is_some(),
            window: timing.window_of(provider.honours_keys_for()),
            takes_batches: provider.takes_batches(),
        });
        ways.extend(access.map(|access| (name, access)));
    }
    let providers = Providers {
        accounts,
        usual,
        of_families,
    };
    Ok((providers, ways))
}

fn access(lookup: &dyn Lookup, provider: &dyn Provider) -> Result<Access, SettingError> {
    let names = provider.settings();
    let url = names.url.map(|name| read::address(lookup, name)).transpose();
    let key = read::required(lookup, names.key);
    Ok(Access {
        url: url?.unwrap_or_default(),
        key: key?,
        reading_key: names.reading_key.and_then(|name| read::optional(lookup, name)),
    })
}
