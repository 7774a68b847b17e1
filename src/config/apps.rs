//! `PRODUCER_RULES`: what each app may do. An app is known by the name of its producer token.

use super::read::{self, Lookup, SettingError};
use super::tokens::TokenList;
use crate::config::policy::Policy;
use crate::provider::resend::areas;

const NAME: &str = "PRODUCER_RULES";

/// An app and its rules. Without rules it may do everything that a producer may, but reaches nothing at Resend.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct App {
    /// The name of its token, or the beginning of the token's hash.
    pub name: String,
    /// What its tokens would be called without that name: the beginnings of their hashes.
    pub tokens: Vec<String>,
    /// `mails=own`: it reaches only the mails that it recorded, and its keys are its own.
    pub has_own_mails: bool,
    /// `families=`: the only families that it may use.
    families: Option<Vec<String>>,
    /// `senders=`: the only domains that its mails may come from.
    sender_domains: Option<Vec<String>>,
    /// `resend=`: the areas of Resend's API that are passed on for it.
    pub resend_areas: Vec<&'static str>,
}

impl App {
    /// The names under which its mails may be recorded.
    pub fn names(&self) -> Vec<String> {
        [&self.name].into_iter().chain(&self.tokens).cloned().collect()
    }

    /// The only families that it may use, if it has that rule.
    pub fn families(&self) -> Option<&[String]> {
        self.families.as_deref()
    }

    /// Whether it may use this family.
    pub fn may_use(&self, family: &str) -> bool {
        self.families
            .as_ref()
            .is_none_or(|families| families.iter().any(|name| name == family))
    }

    /// Whether it may send from this mailbox, which is checked and so ends in its domain and perhaps a bracket.
    pub fn may_send_from(&self, mailbox: &str) -> bool {
        let domain = mailbox.rsplit('@').next().unwrap_or_default().trim_end_matches('>');
        self.sender_domains
            .as_ref()
            .is_none_or(|domains| domains.iter().any(|own| own == domain))
    }
}

/// Reads rules such as `shop: mails=own families=receipt,emails senders=shop.example; blog: mails=own`.
pub(super) fn read(lookup: &dyn Lookup, producers: &TokenList, policy: &Policy) -> Result<Vec<App>, SettingError> {
    let wrong = |rule| SettingError::invalid(NAME, rule);
    let malformed = || {
        wrong(
            "must be like shop: mails=own families=a,b senders=shop.example resend=contacts; with each app and each rule once",
        )
    };
    let text = read::optional(lookup, NAME).unwrap_or_default();
    let mut apps: Vec<App> = Vec::new();
    for entry in text.split([';', '\n']).filter(|entry| !entry.trim().is_empty()) {
        let (name, rules) = entry.split_once(':').ok_or_else(malformed)?;
        let mut app = App {
            name: name.trim().to_owned(),
            tokens: producers.unnamed_of(name.trim()),
            ..App::default()
        };
        // A misspelt name would leave the token without its rules.
        if producers.hashes_called(&app.name).next().is_none() {
            return Err(wrong(
                "names an app that has no token in PRODUCER_TOKENS; a token is named as name:hash",
            ));
        }
        let rules = rules.split(',').map(str::trim).collect::<Vec<_>>().join(",");
        for rule in rules.split_whitespace() {
            match rule.split_once('=') {
                Some(("mails", "own")) => app.has_own_mails = true,
                Some(("families", list)) if app.families.is_none() => {
                    let known = list.split(',').map(|name| policy.family(name).map(|_| name.to_owned()));
                    let known: Option<_> = known.collect();
                    app.families = Some(known.ok_or_else(|| wrong("names a family that families.toml does not have"))?);
                }
                Some(("senders", list)) if app.sender_domains.is_none() => {
                    let domains: Option<_> = list.split(',').map(read::domain).collect();
                    app.sender_domains = Some(domains.ok_or_else(|| wrong("has a sender that is no domain"))?);
                }
                Some(("resend", list)) if app.resend_areas.is_empty() => {
                    let known: Option<_> = list.split(',').map(areas::named).collect();
                    app.resend_areas = known.ok_or_else(|| wrong(areas::RULE))?;
                }
                _ => return Err(malformed()),
            }
        }
        if rules.is_empty() || apps.iter().any(|other| other.name == app.name) {
            return Err(malformed());
        }
        apps.push(app);
    }
    Ok(apps)
}
