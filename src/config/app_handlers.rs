//! Reads from the settings which handlers receive the events about mails, such as a bounce. A handler is an app's
//! method `onEvent`, called over a service binding, and is the alternative to a webhook URL.
//!
//! Each event goes to one *endpoint*, which is a handler or a webhook. An app may have its own endpoint for the mails
//! that it submitted. All other events go to the *shared* endpoint. An app is *bound* if `BINDING_APPS` lists it.
//!
//! The binding `APP_EVENTS_SHOP` is the handler of the bound app `shop`.
//!
//! The binding `APP_EVENTS` is the default handler. It serves the shared endpoint. If exactly one app is bound and has
//! no handler of its own, it serves that app too. If that app is *isolated* (`mails=own`: it may see only its own
//! mails), the default handler serves that app alone.
//!
//! An endpoint that has a webhook URL never uses a handler.

use super::app_endpoints::{SHARED, WebhookSetting, binding_of};
use super::apps::App;
use super::read::{Lookup, SettingError};

const BINDING: &str = "APP_EVENTS";

/// An endpoint, and the binding of the handler that serves it.
#[derive(serde::Serialize)]
pub(super) struct Handler {
    /// The app's name, or empty for the shared endpoint. Waiting events are stored under this name, so they still
    /// arrive after an app changes from a webhook to a handler, or back.
    pub(super) name: String,
    pub(super) binding: String,
}

/// Reads the handlers of the `bound` apps and the shared endpoint. `apps` has the apps' rules, and `webhooks` are the
/// endpoints that have a URL.
pub(super) fn read(
    lookup: &dyn Lookup,
    bound: &[String],
    apps: &[App],
    webhooks: &[WebhookSetting],
) -> Result<Vec<Handler>, SettingError> {
    let handler_if_set = |name: &str, binding: &str| {
        lookup.has_binding(binding).then(|| Handler {
            name: name.to_owned(),
            binding: binding.to_owned(),
        })
    };

    // First, the apps that have a binding of their own.
    let mut handlers: Vec<Handler> = Vec::new();
    for app_handler in bound
        .iter()
        .filter_map(|app| handler_if_set(app, &binding_of(BINDING, app)))
    {
        if handlers.iter().any(|other| other.binding == app_handler.binding) {
            let rule = "has names that differ only in case, - and _, whose events would reach one handler";
            return Err(SettingError::invalid("BINDING_APPS", rule));
        }
        handlers.push(app_handler);
    }

    // Then the default handler: for the only bound app, and for the shared endpoint.
    let mut serves_isolated_app = false;
    if let [only_app] = bound
        && handlers.is_empty()
    {
        handlers.extend(handler_if_set(only_app, BINDING));
        serves_isolated_app = apps.iter().any(|app| app.name == *only_app && app.has_own_mails);
    }
    if !serves_isolated_app {
        handlers.extend(handler_if_set(SHARED, BINDING));
    }

    // A webhook URL takes precedence over a handler. If that leaves a binding unused, the settings are a mistake.
    let has_webhook = |handler: &Handler| webhooks.iter().any(|webhook| webhook.name == handler.name);
    let (overridden, active): (Vec<_>, _) = handlers.into_iter().partition(has_webhook);
    let has_unused_binding = |handler: &Handler| active.iter().all(|other| other.binding != handler.binding);
    if overridden.iter().any(has_unused_binding) {
        let rule = "would get no event, because APP_WEBHOOK_URL or APP_WEBHOOK takes them. Remove one of the two, or give an app of BINDING_APPS a binding of its own, such as APP_EVENTS_SHOP";
        return Err(SettingError::invalid(BINDING, rule));
    }
    Ok(active)
}

#[cfg(test)]
mod tests {
    use crate::config::AppEndpoint;
    use crate::config::tests::read;

    #[test]
    fn a_handler_serves_the_endpoints_that_have_no_webhook_url() {
        let (shared, own, isolated) = ("https://a.example", "a:https://a.example", "a: mails=own");
        // `wanted` lists the endpoints that the binding serves ("" is the shared one), or names the invalid setting.
        for (bound, binding, urls, rules, wanted) in [
            ("", "APP_EVENTS", "", "", Ok(vec![""])),
            ("a", "APP_EVENTS", "", "", Ok(vec!["a", ""])),
            ("a", "APP_EVENTS", "", isolated, Ok(vec!["a"])),
            ("a", "APP_EVENTS", shared, "", Ok(vec!["a"])),
            ("a", "APP_EVENTS", own, "", Ok(vec![""])),
            ("a, b", "APP_EVENTS", "", isolated, Ok(vec![""])),
            ("a, b-c,", "APP_EVENTS_B_C", shared, "", Ok(vec!["b-c"])),
            ("a, b", "APP_EVENTS", shared, "", Err("APP_EVENTS")),
            ("a", "APP_EVENTS_A", own, "", Err("APP_EVENTS")),
            ("a, A", "APP_EVENTS_A", "", "", Err("BINDING_APPS")),
            ("a, a", "APP_EVENTS", "", "", Err("BINDING_APPS")),
            ("a,,b", "APP_EVENTS", "", "", Err("BINDING_APPS")),
            ("*", "APP_EVENTS", "", "", Err("BINDING_APPS")),
        ] {
            let set = [
                ("BINDING_APPS", bound),
                (binding, "set"),
                ("APP_WEBHOOK_URL", urls),
                ("PRODUCER_RULES", rules),
            ];
            let config = read(&set);
            let served = config.as_ref().map(|config| {
                let handlers = config.app_endpoints.iter().filter(|endpoint| endpoint.is_handler);
                Vec::from_iter(handlers.map(|endpoint| endpoint.name.as_str()))
            });
            assert_eq!(served.map_err(super::SettingError::setting), wanted, "{set:?}");
        }
    }

    #[test]
    fn the_shared_event_types_apply_to_every_endpoint_of_the_default_handler() {
        let config = read(&[
            ("BINDING_APPS", "a"),
            ("APP_EVENTS", "set"),
            ("APP_WEBHOOK_EVENTS", "email.bounced"),
        ]);
        let wants = |endpoint: &AppEndpoint| ["email.sent", "email.bounced"].map(|kind| endpoint.wants(kind));
        assert_eq!(
            Vec::from_iter(config.unwrap().app_endpoints.iter().map(wants)),
            [[false, true]; 2]
        );
    }
}
