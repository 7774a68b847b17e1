//! `APP_EVENTS`: service bindings to an app's method `onEvent`. Each serves endpoints that have no address, under the names that they
//! would have with one, so waiting events follow an app from its address to its handler and back.

use super::app_endpoints::{Written, binding_of};
use super::apps::App;
use super::read::{Lookup, SettingError};

const BINDING: &str = "APP_EVENTS";

/// An endpoint that a handler serves.
#[derive(serde::Serialize)]
pub(super) struct Handler {
    /// The app whose events it gets; empty for the common endpoint.
    pub(super) name: String,
    pub(super) binding: String,
}

/// `APP_EVENTS_SHOP` leads to the bound app `shop`. `APP_EVENTS` leads to the only bound app, if there is just one, and serves the
/// common endpoint unless that app is kept apart.
pub(super) fn read(
    lookup: &dyn Lookup,
    bound: &[String],
    apps: &[App],
    addressed: &[Written],
) -> Result<Vec<Handler>, SettingError> {
    let is_set = |binding: &str| lookup.get(binding).is_some_and(|value| !value.trim().is_empty());
    let own = bound.iter().map(|name| (name.as_str(), binding_of(BINDING, name)));
    let mut offered = Vec::from_iter(own.filter(|(_, binding)| is_set(binding)));
    if offered
        .iter()
        .any(|one| offered.iter().any(|other| one.0 != other.0 && one.1 == other.1))
    {
        let rule = "has names that differ only in case, - and _, whose events would reach one handler";
        return Err(SettingError::invalid("BINDING_APPS", rule));
    }
    if is_set(BINDING) {
        let only = bound.first().filter(|_| bound.len() == 1 && offered.is_empty());
        offered.extend(only.map(|name| (name.as_str(), BINDING.to_owned())));
        if !apps.iter().any(|app| Some(&app.name) == only && app.has_own_mails) {
            offered.push(("", BINDING.to_owned()));
        }
    }
    let free = offered
        .iter()
        .filter(|(name, _)| addressed.iter().all(|one| one.name != *name));
    let handlers = Vec::from_iter(free.map(|(name, binding)| Handler {
        name: (*name).to_owned(),
        binding: binding.clone(),
    }));
    if offered
        .iter()
        .any(|(_, binding)| handlers.iter().all(|one| one.binding != *binding))
    {
        let rule = "would get no event, because APP_WEBHOOK_URL or APP_WEBHOOK takes them. Remove one of the two, or give an app of BINDING_APPS a binding of its own, such as APP_EVENTS_SHOP";
        return Err(SettingError::invalid(BINDING, rule));
    }
    Ok(handlers)
}

#[cfg(test)]
mod tests {
    use crate::config::AppEndpoint;
    use crate::config::tests::read;

    #[test]
    fn a_handler_serves_the_endpoints_that_have_no_address() {
        let (common, own, apart) = ("https://a.example", "a:https://a.example", "a: mails=own");
        for (bound, binding, urls, rules, wanted) in [
            ("", "APP_EVENTS", "", "", Ok(vec![""])),
            ("a", "APP_EVENTS", "", "", Ok(vec!["a", ""])),
            ("a", "APP_EVENTS", "", apart, Ok(vec!["a"])),
            ("a", "APP_EVENTS", common, "", Ok(vec!["a"])),
            ("a", "APP_EVENTS", own, "", Ok(vec![""])),
            ("a, b", "APP_EVENTS", "", apart, Ok(vec![""])),
            ("a, b-c,", "APP_EVENTS_B_C", common, "", Ok(vec!["b-c"])),
            ("a, b", "APP_EVENTS", common, "", Err("APP_EVENTS")),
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
                let handlers = config.app_endpoints.iter().filter(|one| one.is_handler);
                Vec::from_iter(handlers.map(|one| one.name.as_str()))
            });
            assert_eq!(served.map_err(super::SettingError::setting), wanted, "{set:?}");
        }
    }

    #[test]
    fn the_common_types_hold_for_all_that_the_common_handler_gets() {
        let config = read(&[
            ("BINDING_APPS", "a"),
            ("APP_EVENTS", "set"),
            ("APP_WEBHOOK_EVENTS", "email.bounced"),
        ]);
        let wants = |one: &AppEndpoint| ["email.sent", "email.bounced"].map(|kind| one.wants(kind));
        assert_eq!(
            Vec::from_iter(config.unwrap().app_endpoints.iter().map(wants)),
            [[false, true]; 2]
        );
    }
}
