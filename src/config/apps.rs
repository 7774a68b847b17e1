//! Parses `PRODUCER_RULES`, which restricts the apps ("producers") that submit mails. For example, `shop:
//! families=receipt per_day=5000` limits the app `shop` to one family and a daily quota.
//!
//! Rules can also be stored with a token, in the Worker secret that holds it. If an app has rules in both places, its
//! entry in `PRODUCER_RULES` replaces the token's rules entirely. The methods of `Config` that apply an app's rules are
//! here too.

use super::read::{self, Lookup, SettingError};
use super::tokens::{TokenList, is_name};
use super::{Config, Policy};
use crate::mail::daily::DailyLimit;
use crate::provider::resend::areas;

const NAME: &str = "PRODUCER_RULES";

/// The highest `per_day`, in mails.
const PER_DAY_MAX: u32 = 1_000_000_000;

/// For each rule, the word which says that an app does not have it. It changes nothing in the Worker: `deploy` and
/// `token add` ask for it where leaving the rule out may be an oversight.
pub(super) const LIFTING_WORDS: [&str; 5] = [
    "mails=shared",
    "families=*",
    "senders=*",
    "per_day=unlimited",
    "resend=none",
];

/// An app and its rules. Without rules it may use all app endpoints, except those that are forwarded to Resend.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct App {
    /// The name of its token or service binding. A token need not have a name. Its app then goes by the token's *id*,
    /// the beginning of its hash.
    pub name: String,
    /// The ids of its tokens. They find the mails that were recorded before the tokens were given a name.
    pub tokens: Vec<String>,
    /// `mails=own`: it can access only the mails that it submitted, and has its own namespace for idempotency keys.
    pub has_own_mails: bool,
    /// `families=`: the only families that it may use.
    families: Option<Vec<String>>,
    /// `senders=`: the only domains that its mails may come from.
    sender_domains: Option<Vec<String>>,
    /// `per_day=`: how many mails it may send on one day.
    pub per_day: Option<u32>,
    /// `resend=`: the areas of Resend's API, such as `contacts`, for which Sealpost proxies this app's requests.
    pub resend_areas: Vec<&'static str>,
    /// Its rules as they were written.
    pub rules: String,
    /// Whether the rules come from `PRODUCER_RULES`, as opposed to a token's secret.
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

    /// Returns the restrictions that would be removed or loosened if the rules of `other` replaced this app's. For
    /// `per_day=5` replaced by `per_day=6`, that is `per_day=5`.
    pub(super) fn dropped_by(&self, other: &Self) -> Vec<String> {
        let mut dropped = Vec::new();
        if self.has_own_mails && !other.has_own_mails {
            dropped.push("mails=own".to_owned());
        }
        for (rule, allowed, other_allowed) in [
            ("families", &self.families, &other.families),
            ("senders", &self.sender_domains, &other.sender_domains),
        ] {
            let Some(allowed) = allowed else { continue };
            let allows_more = |list: &Vec<String>| list.iter().any(|entry| !allowed.contains(entry));
            if other_allowed.as_ref().is_none_or(allows_more) {
                dropped.push(format!("{rule}={}", allowed.join(",")));
            }
        }
        if let Some(limit) = self.per_day
            && other.per_day.is_none_or(|other_limit| other_limit > limit)
        {
            dropped.push(format!("per_day={limit}"));
        }
        dropped
    }

    /// Whether it may use this family.
    pub fn may_use(&self, family: &str) -> bool {
        self.families()
            .is_none_or(|families| families.iter().any(|name| name == family))
    }

    /// Whether the app may send from this mailbox, which must already be validated: `a@domain` or `Name <a@domain>`.
    pub fn may_send_from(&self, mailbox: &str) -> bool {
        let domain = mailbox.rsplit('@').next().unwrap_or_default().trim_end_matches('>');
        self.sender_domains
            .as_ref()
            .is_none_or(|domains| domains.iter().any(|allowed| allowed == domain))
    }
}

impl Config {
    /// Returns the configuration for a request from the named app, with that app and its rules as the `caller`.
    pub fn for_app(&self, name: &str) -> Self {
        let app_with_rules = self.apps.iter().find(|app| app.name == name).cloned();
        let app = App {
            name: name.to_owned(),
            tokens: self.app_tokens.token_ids_of(name),
            ..app_with_rules.unwrap_or_default()
        };
        Self {
            caller: Some(app),
            ..self.clone()
        }
    }

    /// Whether `PRODUCER_RULES` or `APP_WEBHOOK_URL` mentions an app that has neither a token nor a service binding.
    pub fn names_an_app_without_token(&self) -> bool {
        let with_endpoint = self.app_endpoints.iter().map(|endpoint| &endpoint.name);
        let mut names = self.apps.iter().map(|app| &app.name).chain(with_endpoint);
        // The empty name belongs to the endpoint that all apps share.
        names.any(|name| !name.is_empty() && !self.app_tokens.has_name(name))
    }

    /// If the caller is restricted to its own mails (`mails=own`), the names under which they may be recorded.
    pub fn isolated_caller(&self) -> Option<Vec<String>> {
        let app = self.caller.as_ref()?;
        app.has_own_mails.then(|| app.names())
    }

    /// Whether the calling app's rules allow this family. A request without an app may use all.
    pub fn caller_may_use(&self, family: &str) -> bool {
        self.caller.as_ref().is_none_or(|app| app.may_use(family))
    }

    /// The ids of the calling app's tokens.
    pub fn caller_tokens(&self) -> Vec<String> {
        self.caller.as_ref().map(|app| app.tokens.clone()).unwrap_or_default()
    }

    /// All [names](App::names) of the apps with `mails=own`. No other app receives events about their mails.
    pub fn isolated_app_names(&self) -> Vec<String> {
        let isolated_apps = self.apps.iter().filter(|app| app.has_own_mails);
        isolated_apps.flat_map(App::names).collect()
    }
}

const RULES: &str = "must be like 'mails=own families=a,b senders=shop.example per_day=5000 resend=contacts' for an app, with each rule once";

const MALFORMED: SettingError = SettingError::invalid(
    NAME,
    "must be like shop: mails=own; blog: families=a,b; with each app once",
);

/// Reads the ways in which apps authenticate: their tokens, and the service bindings named in `BINDING_APPS`.
pub(super) fn app_tokens(lookup: &dyn Lookup) -> Result<TokenList, SettingError> {
    const BOUND: &str = "BINDING_APPS";
    let mut app_tokens = TokenList::read(lookup, "PRODUCER_TOKENS", |rules| parse(rules).is_ok())?;
    let list = lookup.list(BOUND);
    for name in list.iter().flat_map(|list| list.split(',')).map(str::trim) {
        if !is_name(name) || app_tokens.bound.iter().any(|other| other == name) {
            let rule = "must be names of apps, comma separated, each once and of 1 to 32 letters, digits, - and _";
            return Err(SettingError::invalid(BOUND, rule));
        }
        app_tokens.bound.push(name.to_owned());
    }
    Ok(app_tokens)
}

/// Reads rules such as `shop: mails=own families=receipt,emails senders=shop.example; blog: mails=own`.
///
/// An app that is not listed gets the rules in its token's secret. Rules for a name without a token are kept, so that a
/// removed app's mails stay private.
pub(super) fn read(lookup: &dyn Lookup, app_tokens: &TokenList) -> Result<Vec<App>, SettingError> {
    let app_of = |name: &str, rules: &str, is_in_settings| {
        parse(rules).map(|app| App {
            name: name.to_owned(),
            tokens: app_tokens.token_ids_of(name),
            is_in_settings,
            ..app
        })
    };
    let text = lookup.optional(NAME).unwrap_or_default();
    let mut apps: Vec<App> = Vec::new();
    for entry in read::entries(&text) {
        let (name, rules) = entry.ok_or(MALFORMED)?;
        let app = app_of(name, rules, true)?;
        if !is_name(name) || rules.is_empty() || apps.iter().any(|other| other.name == name) {
            return Err(MALFORMED);
        }
        apps.push(app);
    }
    for token in app_tokens.all() {
        if !token.rules.is_empty() && apps.iter().all(|app| app.name != token.name) {
            apps.push(app_of(&token.name, &token.rules, false)?);
        }
    }
    Ok(apps)
}

/// Builds the `per_day` limits. An app with no token or binding left gets a limit of 0, which holds its waiting mails:
/// the removed token may have leaked.
pub(super) fn daily_limits(apps: &[App], app_tokens: &TokenList, policy: &Policy) -> Vec<DailyLimit> {
    let limit = |app: &App| {
        let per_day = app.per_day?;
        let has_token = app_tokens.usable_names().contains(&app.name);
        Some(DailyLimit {
            // Part of the quota is reserved for these families, such as sign-in codes.
            urgent: policy.urgent_families().filter(|family| app.may_use(family)).collect(),
            names: app.names(),
            per_day: if has_token { per_day } else { 0 },
        })
    };
    apps.iter().filter_map(limit).collect()
}

/// Fails if `PRODUCER_RULES` names an unknown family. Rules in token secrets are not checked, since a secret may
/// outlive a family.
pub(super) fn check_families(apps: &[App], policy: &Policy) -> Result<(), SettingError> {
    let apps_in_settings = apps.iter().filter(|app| app.is_in_settings);
    policy.check_family_names(NAME, apps_in_settings.filter_map(App::families).flatten())
}

/// Spaces separate rules, so this removes those around the commas within a list.
fn with_tight_lists(rules: &str) -> String {
    rules.split(',').map(str::trim).collect::<Vec<_>>().join(",")
}

/// Returns those of `rules` that set the same thing as `rule`, such as `per_day=5` for `per_day=100`.
pub(super) fn rules_like(rule: &str, rules: &str) -> Vec<String> {
    let is_alike = |other: &&str| other.split('=').next() == rule.split('=').next();
    let rules = with_tight_lists(rules);
    rules.split_whitespace().filter(is_alike).map(str::to_owned).collect()
}

/// Parses the rules of one app. The caller fills in the name.
pub(super) fn parse(rules: &str) -> Result<App, SettingError> {
    let invalid_rule = |rule| SettingError::invalid(NAME, rule);
    let rules = with_tight_lists(rules);
    let mut app = App::default();
    for rule in rules.split_whitespace() {
        if LIFTING_WORDS.contains(&rule) {
            if rules_like(rule, &rules).len() > 1 {
                return Err(invalid_rule(RULES));
            }
            continue;
        }
        match rule.split_once('=') {
            Some(("mails", "own")) => app.has_own_mails = true,
            Some(("families", list)) if app.families.is_none() => {
                app.families = Some(list.split(',').map(str::to_owned).collect());
            }
            Some(("senders", list)) if app.sender_domains.is_none() => {
                let domains: Option<_> = list.split(',').map(read::domain).collect();
                app.sender_domains = Some(domains.ok_or(invalid_rule("has a sender that is no domain"))?);
            }
            Some(("per_day", number)) if app.per_day.is_none() => {
                let mails = number.parse().ok().filter(|mails| *mails <= PER_DAY_MAX);
                app.per_day = Some(mails.ok_or(invalid_rule(
                    "must have after per_day= a number from 0 to 1000000000, in digits alone",
                ))?);
            }
            Some(("resend", list)) if app.resend_areas.is_empty() => {
                let known: Option<_> = list.split(',').map(areas::named).collect();
                app.resend_areas = known.ok_or(invalid_rule(areas::RULE))?;
            }
            _ => return Err(invalid_rule(RULES)),
        }
    }
    Ok(App { rules, ..app })
}
