//! `GET /v1/tokens`: the tokens that the Worker admits. Cloudflare shows no secret, so `sealpost token` has no other way to know them.

use super::handler::{Context, Failure};
use crate::config::Token;
use crate::http::answers::answers;

/// Lists the tokens of the apps, and then those of the operators.
#[allow(clippy::unused_async, reason = "the catalogue awaits every handler")]
pub(crate) async fn list<W>(context: Context<'_, W>) -> Result<Tokens, Failure> {
    let config = context.config;
    let listed = |kind, token: &Token, rules, settings: &[(&'static str, bool)]| ListedToken {
        kind,
        name: token.name.clone(),
        hash: token.hash(),
        rules,
        secret: token.secret.clone(),
        named_in: settings
            .iter()
            .filter(|(_, is_named)| *is_named)
            .map(|(name, _)| *name)
            .collect(),
    };
    let apps = config.producers.all().iter().map(|token| {
        let app = config.apps.iter().find(|app| app.name == token.name);
        let has_endpoint = config.app_endpoints.iter().any(|endpoint| endpoint.name == token.name);
        let settings = [
            ("PRODUCER_RULES", app.is_some_and(|app| app.is_in_settings)),
            ("APP_WEBHOOK_URL", has_endpoint),
        ];
        listed(
            "app",
            token,
            app.map(|app| app.rules.clone()).unwrap_or_default(),
            &settings,
        )
    });
    let operators = config.operators.tokens.all().iter().map(|token| {
        let rules = format!("role={}", config.operators.role_of(token).as_str());
        let is_named = config.operators.rule_of(&token.name).is_some();
        listed("operator", token, rules, &[("OPERATOR_RULES", is_named)])
    });
    Ok(Tokens {
        items: apps.chain(operators).collect(),
        broken: [&config.producers.broken[..], &config.operators.tokens.broken].concat(),
    })
}

answers! {
    /// A token. The token itself is stored nowhere.
    struct ListedToken {
        /// `app` or `operator`.
        kind: &'static str,
        name: String,
        /// Its SHA-256 in hex.
        hash: String,
        /// The rules that hold for it.
        rules: String,
        /// The Worker's secret that has it.
        secret: String,
        /// The settings that name it. They need a token of this name.
        named_in: Vec<&'static str>,
    }

    /// All tokens.
    struct Tokens {
        items: Vec<ListedToken>,
        /// The secrets that should hold a token and cannot be read. They admit nobody.
        broken: Vec<String>,
    }
}
