//! Parses `ALLOWED_RECIPIENTS`, the only addresses and domains that an environment such as staging may mail, and
//! `REDIRECT_TO`, the mailbox that receives everybody else's mails instead. Also decides which environments are
//! productions, which alone should mail strangers.

use super::Config;
use super::read::{self, Lookup, SettingError};
use crate::mail::message::address;
use crate::mail::message::recipients::AllowList;

const NAME: &str = "ALLOWED_RECIPIENTS";
/// The value by which an environment says that it mails everybody.
const EVERYBODY: &str = "*";
/// The `ENVIRONMENT` that the local stack and the test client set.
const LOCAL_ENVIRONMENT: &str = "local";

impl Config {
    /// Whether this deployment serves real users: `ENVIRONMENT` is named so, or `ALLOWED_RECIPIENTS` is `*`. The local
    /// stack and the test client never do, although they read production's `wrangler.toml`.
    pub const fn is_production(&self) -> bool {
        self.is_production
    }
}

/// Whether an environment's name says that it serves real users. No name with a suffix does, since `prod-eu` and
/// `prod-copy` look alike.
pub fn is_production_name(name: &str) -> bool {
    ["production", "prod", "prd", "live"].contains(&name.to_ascii_lowercase().as_str())
}

/// See [`Config::is_production`].
pub(super) fn is_production(lookup: &dyn Lookup) -> bool {
    let environment = lookup.optional("ENVIRONMENT").unwrap_or_default();
    environment != LOCAL_ENVIRONMENT && (is_production_name(&environment) || names_everybody(lookup))
}

fn names_everybody(lookup: &dyn Lookup) -> bool {
    lookup.optional(NAME).as_deref() == Some(EVERYBODY)
}

/// Returns `None` if everybody may be mailed: neither setting is set, or the list is `*`. An empty list allows nobody.
pub(super) fn read(lookup: &dyn Lookup) -> Result<Option<AllowList>, SettingError> {
    let redirect_to = lookup
        .mailbox("REDIRECT_TO")?
        .and_then(|mailbox| address::parse(&mailbox).ok());
    let text = lookup.get(NAME);
    if redirect_to.is_none() && (text.is_none() || names_everybody(lookup)) {
        return Ok(None);
    }
    if names_everybody(lookup) {
        // Whoever sets `REDIRECT_TO` expects it to apply, and here it never would.
        return Err(SettingError::invalid(NAME, "must not be * while REDIRECT_TO is set"));
    }
    let wrong = || SettingError::invalid(NAME, "must be addresses and @domains, comma separated, or * alone");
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

#[cfg(test)]
mod tests {
    use crate::config::tests::{error_message, read};

    #[test]
    fn an_environment_is_a_production_by_its_name_or_its_word_unless_it_is_local() {
        let is_production = |settings: &[_]| read(settings).unwrap().is_production();
        for name in ["production", "Prod", "prd", "live"] {
            assert!(is_production(&[("ENVIRONMENT", name)]), "{name}");
        }
        for name in [
            "staging",
            "main",
            "pre-prod",
            "products",
            "live-test",
            "prod-uat",
            "prod-eu",
        ] {
            assert!(!is_production(&[("ENVIRONMENT", name)]), "{name}");
        }
        let everybody = ("ALLOWED_RECIPIENTS", " * ");
        assert!(is_production(&[("ENVIRONMENT", "main"), everybody]));
        assert!(!is_production(&[("ENVIRONMENT", "local"), everybody]));
        assert_eq!(read(&[everybody]).unwrap().allowed_recipients, None);
        assert!(error_message(&[everybody, ("REDIRECT_TO", "qa@b.example")]).contains("while REDIRECT_TO is set"));
        assert!(error_message(&[("ALLOWED_RECIPIENTS", "*, a@b.example")]).contains("* alone"));
    }

    #[test]
    fn a_list_of_allowed_recipients_that_names_nobody_allows_nobody() {
        assert_eq!(read(&[]).unwrap().allowed_recipients, None);
        for setting in [
            ("ALLOWED_RECIPIENTS", ""),
            ("ALLOWED_RECIPIENTS", " , "),
            ("REDIRECT_TO", "qa@b.example"),
        ] {
            assert!(
                !read(&[setting])
                    .unwrap()
                    .allowed_recipients
                    .unwrap()
                    .admits("a@b.example")
            );
        }
        for wrong in ["b.example", "*@b.example", "@*.example", "a@b.example; c@d.example"] {
            assert!(
                error_message(&[("ALLOWED_RECIPIENTS", wrong)]).starts_with("ALLOWED_RECIPIENTS "),
                "{wrong}"
            );
        }
    }
}
