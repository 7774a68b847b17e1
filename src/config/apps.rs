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
    /// Its rules as they were written.
    pub rules: String,
    /// Whether they stand in `PRODUCER_RULES`, and not in the secret of one of its tokens.
    pub is_in_settings: bool,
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

const MALFORMED: SettingError = SettingError::invalid(
    NAME,
    "must be like shop: mails=own families=a,b senders=shop.example resend=contacts; with each app and each rule once",
);

/// Reads rules such as `shop: mails=own families=receipt,emails senders=shop.example; blog: mails=own`. An app that is not among them
/// has the rules in the secrets of its tokens.
pub(super) fn read(lookup: &dyn Lookup, producers: &TokenList, policy: &Policy) -> Result<Vec<App>, SettingError> {
    let wrong = |rule| SettingError::invalid(NAME, rule);
    let app_of = |name: &str, rules: &str, is_in_settings| {
        parse(rules).map(|app| App {
            name: name.to_owned(),
            tokens: producers.unnamed_of(name),
            is_in_settings,
            ..app
        })
    };
    let text = read::optional(lookup, NAME).unwrap_or_default();
    let mut apps: Vec<App> = Vec::new();
    for entry in read::entries(&text) {
        let (name, rules) = entry.ok_or(MALFORMED)?;
        // A misspelt name would leave the token without its rules.
        if !producers.has_name(name) {
            return Err(wrong(
                "names an app that has no token in PRODUCER_TOKENS; a token is named as name:hash",
            ));
        }
        let app = app_of(name, rules, true)?;
        if app.families.iter().flatten().any(|name| policy.family(name).is_none()) {
            return Err(wrong("names a family that families.toml does not have"));
        }
        if rules.is_empty() || apps.iter().any(|other| other.name == name) {
            return Err(MALFORMED);
        }
        apps.push(app);
    }
    for token in producers.all() {
        if !token.rules.is_empty() && apps.iter().all(|app| app.name != token.name) {
            apps.push(app_of(&token.name, &token.rules, false)?);
        }
    }
    Ok(apps)
}

/// Reads the rules of one app, which gets no name.
pub(super) fn parse(rules: &str) -> Result<App, SettingError> {
    let wrong = |rule| SettingError::invalid(NAME, rule);
    let rules = rules.split(',').map(str::trim).collect::<Vec<_>>().join(",");
    let mut app = App::default();
    for rule in rules.split_whitespace() {
        match rule.split_once('=') {
            Some(("mails", "own")) => app.has_own_mails = true,
            Some(("families", list)) if app.families.is_none() => {
                app.families = Some(list.split(',').map(str::to_owned).collect());
            }
            Some(("senders", list)) if app.sender_domains.is_none() => {
                let domains: Option<_> = list.split(',').map(read::domain).collect();
                app.sender_domains = Some(domains.ok_or_else(|| wrong("has a sender that is no domain"))?);
            }
            Some(("resend", list)) if app.resend_areas.is_empty() => {
                let known: Option<_> = list.split(',').map(areas::named).collect();
                app.resend_areas = known.ok_or_else(|| wrong(areas::RULE))?;
            }
            _ => return Err(MALFORMED),
        }
    }
    Ok(App { rules, ..app })
}
