//! `GET /v1/tokens`: lists the API tokens that the Worker accepts, with their rules (permissions). Cloudflare never
//! returns the Worker secrets that hold the tokens' hashes, so the command line has to get the list from here.
//!
//! Rules can be stored with a token (`own_rules`) and in a setting. The `rules` in effect are decided like this:
//!
//! - An app gets its entry in `PRODUCER_RULES`, or else the rules of the first of its tokens that has any.
//! - An operator gets the lower of the token's role and the role in `OPERATOR_RULES`, or `admin` if neither is set.
//!
//! For example, a token is stored with `per_day=100`, but `PRODUCER_RULES` gives its app `per_day=500`. The app may
//! then send 500 mails a day, and `dropped` lists `per_day=100` as a restriction that has no effect.

use super::handler::{Context, Failure};
use crate::config::{App, Operators, Token, TokenList, inspect};
use crate::http::responses::responses;

/// Lists the tokens of the apps, and then those of the operators.
///
/// It is `async` only because the catalogue awaits every handler.
pub(crate) async fn list<W>(context: Context<'_, W>) -> Result<Tokens, Failure> {
    let config = context.config;
    // Leave out event handlers, which are called through a service binding instead of a webhook URL.
    let webhooks = config.app_endpoints.iter().filter(|endpoint| !endpoint.is_handler);
    let endpoints = Vec::from_iter(webhooks.map(|endpoint| endpoint.name.as_str()));
    Ok(listing(&config.app_tokens, &config.apps, &endpoints, &config.operators))
}

/// Parses Worker settings locally for the `sealpost` command. The parser calls `listing` to build the result's `tokens`
/// member, so that it has the same format as this endpoint's response.
pub fn parse_settings(given: &inspect::ToolSettings) -> serde_json::Value {
    inspect::parse(given, listing)
}

/// Builds the response. `endpoints` names the apps that have a webhook URL of their own.
fn listing(app_tokens: &TokenList, apps: &[App], endpoints: &[&str], operators: &Operators) -> Tokens {
    let app_named = |name: &str| apps.iter().find(|app| app.name == name);
    let rules_of = |name: &str| app_named(name).map(|app| app.rules.clone()).unwrap_or_default();
    let mut items = Vec::new();
    for token in app_tokens.all() {
        let mut item = listed_token("app", token, rules_of(&token.name));
        if let Some(app) = app_named(&token.name) {
            item.dropped = token.dropped_by(app);
            if app.is_in_settings {
                item.named_in.push("PRODUCER_RULES");
            }
        }
        if endpoints.contains(&token.name.as_str()) {
            item.named_in.push("APP_WEBHOOK_URL");
        }
        if app_tokens.bound.contains(&token.name) {
            item.named_in.push("BINDING_APPS");
        }
        items.push(item);
    }
    for token in operators.tokens.all() {
        let rules = format!("role={}", operators.role_of(token).as_str());
        let mut item = listed_token("operator", token, rules);
        if operators.rule_of(&token.name).is_some() {
            item.named_in.push("OPERATOR_RULES");
        }
        items.push(item);
    }
    // These apps call the Worker through a Cloudflare service binding, and need no token.
    let bound = app_tokens.bound.iter().map(|name| BoundApp {
        name: name.clone(),
        rules: rules_of(name),
    });
    Tokens {
        items,
        bound: bound.collect(),
        broken: [&app_tokens.broken[..], &operators.tokens.broken].concat(),
    }
}

/// A token's entry, before the settings that name it or override its rules are added.
fn listed_token(kind: &'static str, token: &Token, rules: String) -> ListedToken {
    ListedToken {
        kind,
        name: token.name.clone(),
        hash: token.hash(),
        rules,
        own_rules: token.own_rules().to_owned(),
        dropped: Vec::new(),
        // This is the name of the Worker secret that holds the hash, not a secret value.
        secret: token.secret_name.clone(),
        named_in: Vec::new(),
    }
}

responses! {
    /// A token. The token itself is stored nowhere.
    struct ListedToken {
        /// `app` or `operator`.
        kind: &'static str,
        name: String,
        /// Its SHA-256 in hex.
        hash: String,
        /// The rules in effect for it.
        rules: String,
        /// The rules in its own secret.
        own_rules: String,
        /// The restrictions in `ownRules` that other rules of its app override.
        dropped: Vec<String>,
        /// The Worker's secret that has it.
        secret: String,
        /// The settings that name it.
        named_in: Vec<&'static str>,
    }

    /// An app that sends through its service binding.
    struct BoundApp {
        name: String,
        /// The rules in effect for it.
        rules: String,
    }

    /// All tokens.
    struct Tokens {
        items: Vec<ListedToken>,
        /// The apps of `BINDING_APPS`, which need no token.
        bound: Vec<BoundApp>,
        /// The secrets that should hold a token and cannot be read. They admit nobody.
        broken: Vec<String>,
    }
}
