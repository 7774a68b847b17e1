//! Parses `APP_WEBHOOK_URL` and its related settings into the endpoints at which apps receive events about their mails.
//!
//! There are two kinds of endpoint. Both can use a service binding, Cloudflare's direct link to another Worker:
//!
//! - A *webhook* gets signed HTTP requests, through its binding if it has one, and otherwise over the internet.
//! - A *handler* is an app's method `onEvent`, and is always called through a binding.
//!
//! The settings are lists. An entry such as `shop:https://shop.example/hook` belongs to the endpoint of the app `shop`.
//! One without a name belongs to the *shared* endpoint, which serves the apps that have none of their own.

use super::app_handlers::{self, Handler};
use super::apps::App;
use super::read::{self, Lookup, SettingError};
use super::tokens::{TokenList, is_name};
use crate::mail::app_event::AppEventType;
use crate::provider::webhook_secrets::{SigningKeys, WebhookSecrets};

/// The name of the shared endpoint.
pub(super) const SHARED: &str = "";

const URLS: &str = "APP_WEBHOOK_URL";
const SECRETS: &str = "APP_WEBHOOK_SECRETS";
const EVENTS: &str = "APP_WEBHOOK_EVENTS";
const FORWARD: &str = "APP_WEBHOOK_FORWARD";
/// The types of Resend events that Sealpost never creates, but forwards if `APP_WEBHOOK_FORWARD` is on. An entry that
/// ends in a dot is a prefix, since Resend keeps adding types.
const FORWARDED_TYPES: [&str; 7] = [
    "email.received",
    "email.scheduled",
    "contact.",
    "domain.",
    "inbox.",
    "suppression.",
    "topic.",
];
/// The service binding of the shared webhook. An app's own is named like `APP_WEBHOOK_SHOP`.
const BINDING: &str = "APP_WEBHOOK";
/// The URL used with that binding if none is set. The binding decides the destination, so only the path matters.
const BINDING_URL: &str = "https://app.internal/";

/// An endpoint for events. It has no `Debug`, because it has secrets, and its address may hold a token.
#[derive(Clone, Default)]
pub struct AppEndpoint {
    /// The app whose events it gets; empty for the shared endpoint.
    pub name: String,
    /// Its address; empty for a handler.
    pub url: String,
    /// The service binding that reaches it, if there is one.
    pub binding: Option<String>,
    /// Whether that binding's method `onEvent` is called, which needs no signature.
    pub is_handler: bool,
    /// Each event is signed with all these keys. Without any, a webhook's events wait and raise an alarm.
    pub keys: Option<SigningKeys>,
    /// The subscribed event types, each an exact name or a pattern such as `email.*`. An empty list means all types.
    types: Vec<String>,
    /// Whether it also gets the provider's events that are not about a mail from Sealpost.
    pub gets_forwarded: bool,
}

impl AppEndpoint {
    /// Whether it wants events of this type.
    pub fn wants(&self, event_type: &str) -> bool {
        self.types.is_empty() || self.types.iter().any(|wanted| matches_pattern(wanted, event_type))
    }
}

fn matches_pattern(wanted: &str, event_type: &str) -> bool {
    match wanted.strip_suffix('*') {
        Some(prefix) if prefix.ends_with('.') => event_type.starts_with(prefix),
        _ => wanted == event_type,
    }
}

/// A webhook as it is written in the settings, before validation.
#[derive(serde::Serialize)]
pub(super) struct WebhookSetting {
    pub(super) name: String,
    /// `None` where only its binding is set.
    #[serde(skip_serializing_if = "Option::is_none")]
    url: Option<String>,
    types: Vec<String>,
}

/// Lists the entries of `APP_WEBHOOK_URL`, and the shared webhook if only its service binding is configured.
pub(super) fn webhook_settings(lookup: &dyn Lookup) -> Vec<WebhookSetting> {
    let [urls, types] = [URLS, EVENTS].map(|name| lookup.list(name).unwrap_or_default());
    let mut urls: Vec<_> = entries(&urls).map(|(name, url)| (name, Some(url))).collect();
    if lookup.optional(BINDING).is_some() && !urls.iter().any(|(name, _)| *name == SHARED) {
        urls.push((SHARED, None));
    }
    let endpoint = |(name, url): (&str, Option<&str>)| WebhookSetting {
        name: name.to_owned(),
        url: url.map(str::to_owned),
        types: types_of(&types, name),
    };
    urls.into_iter().map(endpoint).collect()
}

/// The names of the endpoints that have a secret.
pub(super) fn names_with_secret(lookup: &dyn Lookup) -> Vec<String> {
    let secrets = lookup.list(SECRETS).unwrap_or_default();
    entries(&secrets).map(|(name, _)| name.to_owned()).collect()
}

/// Reads and validates all endpoints. `app_tokens` has the apps' tokens, and `apps` their rules.
///
/// An endpoint may name an app that has no token, because that app's earlier mails can still cause events.
pub(super) fn read(
    lookup: &dyn Lookup,
    app_tokens: &TokenList,
    apps: &[App],
) -> Result<Vec<AppEndpoint>, SettingError> {
    let type_list = lookup.list(EVENTS).unwrap_or_default();
    let webhooks = webhook_settings(lookup);
    let handlers = app_handlers::read(lookup, &app_tokens.bound, apps, &webhooks)?;
    let mut endpoints = webhook_endpoints(lookup, webhooks)?;
    for Handler { name, binding } in &handlers {
        let mut types = types_of(&type_list, name);
        // If only one app uses the binding `APP_EVENTS`, the same `onEvent` can be both that app's endpoint and the
        // shared one. Types listed without a name must then filter both, or the method would still get every type for
        // the app's mails. A list under the app's name takes precedence.
        let also_serves_shared = handlers
            .iter()
            .any(|other| other.name == SHARED && other.binding == *binding);
        if types.is_empty() && also_serves_shared {
            types = types_of(&type_list, SHARED);
        }
        endpoints.push(AppEndpoint {
            name: name.clone(),
            binding: Some(binding.clone()),
            is_handler: true,
            types: validate_types(types)?,
            ..AppEndpoint::default()
        });
    }
    let forwards = lookup.switch(FORWARD, false)?;
    // Without any endpoint, as in an app's tests, the remaining settings are ignored.
    if endpoints.is_empty() {
        return Ok(endpoints);
    }
    let is_endpoint = |name: &str| endpoints.iter().any(|endpoint| endpoint.name == name);
    if !subscriptions(&type_list).all(|(name, _)| is_endpoint(name)) {
        let rule = "has an entry for no endpoint of APP_WEBHOOK_URL; that of an app's own endpoint is name:type, type";
        return Err(SettingError::invalid(EVENTS, rule));
    }
    if forwards {
        decide_forwarding(&mut endpoints, app_tokens, apps)?;
    }
    Ok(endpoints)
}

/// Validates the webhooks, and adds their bindings and signing keys.
fn webhook_endpoints(lookup: &dyn Lookup, webhooks: Vec<WebhookSetting>) -> Result<Vec<AppEndpoint>, SettingError> {
    let secrets = lookup.list(SECRETS).unwrap_or_default();
    let mut endpoints: Vec<AppEndpoint> = Vec::new();
    for WebhookSetting { name, url, types } in webhooks {
        let url = url.unwrap_or(BINDING_URL.to_owned());
        // The URL is validated but kept as written, because a trailing slash matters to many apps.
        read::webhook_url(URLS, &url)?;
        let has_valid_name = name == SHARED || is_name(&name);
        if !has_valid_name || endpoints.iter().any(|other| other.name == name) {
            return Err(SettingError::invalid(
                URLS,
                "must have one common address, and one name:address for each app",
            ));
        }
        // The shared endpoint's empty name gives `APP_WEBHOOK_`, hence the trim.
        let binding = binding_of(BINDING, &name).trim_end_matches('_').to_owned();
        // An app called url, secrets, events or forward can have no binding, since those names are settings.
        let is_setting = [URLS, SECRETS, EVENTS, FORWARD].contains(&binding.as_str());
        endpoints.push(AppEndpoint {
            binding: (!is_setting && lookup.has_binding(&binding)).then_some(binding),
            keys: signing_keys(&secrets, &name)?,
            types: validate_types(types)?,
            name,
            url,
            ..AppEndpoint::default()
        });
    }
    Ok(endpoints)
}

/// Decides which endpoint, if any, gets the forwarded events. They belong to no app, so they must not reach an
/// *isolated* app, which may see only its own mails (`mails=own`). The first case that applies decides:
///
/// 1. There is a shared endpoint: it gets them.
/// 2. There are several endpoints, or the only one is an isolated app's: the settings are invalid.
/// 3. The only endpoint names a known app: it gets them.
/// 4. It names an unknown app: nobody gets them, because `shpo` may be a typo for the isolated app `shop`.
fn decide_forwarding(endpoints: &mut [AppEndpoint], app_tokens: &TokenList, apps: &[App]) -> Result<(), SettingError> {
    let is_isolated = |name: &str| apps.iter().any(|app| app.name == name && app.has_own_mails);
    let is_only_endpoint = endpoints.len() == 1;
    let rule = "needs an address without an app's name in APP_WEBHOOK_URL";
    let target = endpoints
        .iter_mut()
        .find(|endpoint| endpoint.name == SHARED || (is_only_endpoint && !is_isolated(&endpoint.name)))
        .ok_or(SettingError::invalid(FORWARD, rule))?;
    target.gets_forwarded = target.name == SHARED || app_tokens.has_name(&target.name);
    Ok(())
}

/// The name of an app's own binding, such as `APP_EVENTS_MY_SHOP` for `my-shop`.
pub(super) fn binding_of(stem: &str, app: &str) -> String {
    format!("{stem}_{app}").to_ascii_uppercase().replace('-', "_")
}

/// Splits `APP_WEBHOOK_EVENTS` into `(endpoint's name, types)` pairs. A name applies until the next one, so
/// `a, shop:b, c` gives `a` to the shared endpoint, and both `b` and `c` to `shop`.
fn subscriptions(list: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut current_name = SHARED;
    entries(list).map(move |(name, types)| {
        if !name.is_empty() {
            current_name = name;
        }
        (current_name, types)
    })
}

/// The event types to which the named endpoint subscribes.
fn types_of(list: &str, name: &str) -> Vec<String> {
    subscriptions(list)
        .filter(|(subscriber, _)| *subscriber == name)
        .flat_map(|(_, types)| types.split_whitespace())
        .map(str::to_owned)
        .collect()
}

/// Rejects an unknown event type, because with a typo the app would silently miss the events.
fn validate_types(types: Vec<String>) -> Result<Vec<String>, SettingError> {
    let is_known = |wanted: &String| {
        let is_forwarded = |known: &&str| known == wanted || (known.ends_with('.') && wanted.starts_with(known));
        AppEventType::ALL
            .iter()
            .any(|known| matches_pattern(wanted, known.as_str()))
            || FORWARDED_TYPES.iter().any(is_forwarded)
    };
    if !types.iter().all(is_known) {
        let rule = "must be types of docs/events.md, such as email.delivered or email.*, comma separated";
        return Err(SettingError::invalid(EVENTS, rule));
    }
    Ok(types)
}

/// Returns the named endpoint's signing keys from the list `secrets`; `None` if it has none.
fn signing_keys(secrets: &str, name: &str) -> Result<Option<SigningKeys>, SettingError> {
    let matching = entries(secrets)
        .filter(|(app, _)| *app == name)
        .map(|(_, secret)| secret);
    let matching = matching.collect::<Vec<_>>().join(",");
    // `Open` means that there are valid secrets, and `Closed` that there are none.
    match WebhookSecrets::parse(Some(matching.as_str()).filter(|matching| !matching.is_empty())) {
        WebhookSecrets::Open(keys) => Ok(Some(keys)),
        WebhookSecrets::Closed => Ok(None),
        WebhookSecrets::Malformed => Err(SettingError::invalid(
            SECRETS,
            "must have 1 to 8 of whsec_base64 for each endpoint, comma separated; those for an app's own endpoint as name:whsec_base64",
        )),
    }
}

/// Splits a list into `(name, value)` pairs. The name is empty if there is none; `https:` does not count as one.
fn entries(list: &str) -> impl Iterator<Item = (&str, &str)> {
    let entries = list.split([',', '\n']).map(str::trim).filter(|entry| !entry.is_empty());
    entries.map(|entry| match entry.split_once(':') {
        Some((name, value)) if !value.starts_with("//") => (name.trim(), value.trim()),
        _ => (SHARED, entry),
    })
}

#[cfg(test)]
mod tests {
    use super::AppEndpoint;
    use crate::config::tests::read;

    #[test]
    fn an_endpoint_wants_its_own_types_and_one_gets_the_forwarded_events() {
        let tokens = format!("shop:{}", "a".repeat(64));
        // Returns for each endpoint: (gets forwarded events, [wants `email.sent`, wants `sealpost.unknown`]).
        let endpoints = |urls: &str, rules: &str, types: &str| {
            let config = read(&[
                ("PRODUCER_TOKENS", &tokens),
                ("PRODUCER_RULES", rules),
                ("APP_WEBHOOK_URL", urls),
                ("APP_WEBHOOK_EVENTS", types),
                ("APP_WEBHOOK_FORWARD", "on"),
            ]);
            let summary = |one: &AppEndpoint| {
                (
                    one.gets_forwarded,
                    ["email.sent", "sealpost.unknown"].map(|kind| one.wants(kind)),
                )
            };
            config.map(|config| Vec::from_iter(config.app_endpoints.iter().map(summary)))
        };
        let (own, both) = ("shop:https://a.example", "shop:https://a.example, https://b.example");
        assert_eq!(
            endpoints(both, "", "shop: contact.created, email.*"),
            Ok(vec![(false, [true, false]), (true, [true, true])])
        );
        assert_eq!(
            endpoints(both, "", "sealpost.unknown"),
            Ok(vec![(false, [true, true]), (true, [false, true])])
        );
        assert_eq!(endpoints(own, "", ""), Ok(vec![(true, [true, true])]));
        assert_eq!(
            endpoints(own, "", "shop:email.sent, contact.*"),
            Ok(vec![(true, [true, false])])
        );
        // `shpo` is a typo for the isolated app `shop`, so nothing is forwarded to it.
        assert_eq!(
            endpoints("shpo:https://a.example", "shop: mails=own", ""),
            Ok(vec![(false, [true, true])])
        );
        assert_eq!(endpoints("", "", "email.*"), Ok(vec![]));
        // Invalid combinations, each with the setting that the error must name.
        for (urls, rules, types, setting) in [
            (own, "shop: mails=own", "", "APP_WEBHOOK_FORWARD"),
            (own, "", "email.sent", "APP_WEBHOOK_EVENTS"),
            (both, "", "email.deliverd", "APP_WEBHOOK_EVENTS"),
            (both, "", "email", "APP_WEBHOOK_EVENTS"),
            (both, "shop: resend=contacts,api-keys", "", "PRODUCER_RULES"),
        ] {
            let error = endpoints(urls, rules, types).unwrap_err().to_string();
            assert!(error.starts_with(setting), "{error}");
        }
    }
}
