//! `GET /v1/tokens`: lists the API tokens that the Worker accepts, by name and hash, with their rules (permissions,
//! such as `role=support`). The hashes are stored in Worker secrets, which Cloudflare never returns, so `sealpost
//! token` has to get the list from here.
//!
//! A token's *own* rules are stored beside its hash. Settings such as `PRODUCER_RULES` (a producer is an app) may
//! override them.

use super::handler::{Context, Failure};
use crate::config::{App, Operators, Token, TokenList, inspect};
use crate::http::responses::responses;

/// Lists the tokens of the apps, and then those of the operators.
#[allow(clippy::unused_async, reason = "the catalogue awaits every handler")]
pub(crate) async fn list<W>(context: Context<'_, W>) -> Result<Tokens, Failure> {
    let config = context.config;
    // Leave out event handlers, which are called through a service binding instead of a webhook URL.
    let webhooks = config.app_endpoints.iter().filter(|endpoint| !endpoint.is_handler);
    let endpoints = Vec::from_iter(webhooks.map(|endpoint| endpoint.name.as_str()));
    Ok(listing(&config.producers, &config.apps, &endpoints, &config.operators))
}

/// Lets the `sealpost` command parse Worker settings locally, and get their tokens in this endpoint's format.
pub fn parse_settings(given: &inspect::ToolSettings) -> serde_json::Value {
    inspect::parse(given, listing)
}

/// Builds the response. `endpoints` names the apps that have a webhook URL of their own.
fn listing(app_tokens: &TokenList, apps: &[App], endpoints: &[&str], operators: &Operators) -> Tokens {
    // Builds one entry. `settings` pairs each setting that can refer to a token with whether it refers to this one.
    let token_entry = |kind, token: &Token, rules, dropped, settings: &[(&'static str, bool)]| ListedToken {
        kind,
        name: token.name.clone(),
        hash: token.hash(),
        rules,
        own_rules: token.own_rules().to_owned(),
        dropped,
        secret: token.secret.clone(),
        named_in: settings
            .iter()
            .filter(|(_, is_named)| *is_named)
            .map(|(name, _)| *name)
            .collect(),
    };
    let app_named = |name: &str| apps.iter().find(|app| app.name == name);
    let rules_of = |name: &str| app_named(name).map(|app| app.rules.clone()).unwrap_or_default();
    // These apps call the Worker through a Cloudflare service binding, and need no token.
    let bound = app_tokens.bound.iter().map(|name| BoundApp {
        name: name.clone(),
        rules: rules_of(name),
    });
    let app_entries = app_tokens.all().iter().map(|token| {
        let app = app_named(&token.name);
        let has_endpoint = endpoints.contains(&token.name.as_str());
        let settings = [
            ("PRODUCER_RULES", app.is_some_and(|app| app.is_in_settings)),
            ("APP_WEBHOOK_URL", has_endpoint),
            ("BINDING_APPS", app_tokens.bound.contains(&token.name)),
        ];
        token_entry(
            "app",
            token,
            rules_of(&token.name),
            app.map(|app| token.dropped_by(app)).unwrap_or_default(),
            &settings,
        )
    });
    let operator_entries = operators.tokens.all().iter().map(|token| {
        let rules = format!("role={}", operators.role_of(token).as_str());
        let is_named = operators.rule_of(&token.name).is_some();
        token_entry("operator", token, rules, Vec::new(), &[("OPERATOR_RULES", is_named)])
    });
    Tokens {
        items: app_entries.chain(operator_entries).collect(),
        bound: bound.collect(),
        broken: [&app_tokens.broken[..], &operators.tokens.broken].concat(),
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
