//! Exposes the Worker's own settings parser to the Node.js tools, such as `sealpost deploy`, with results as JSON.
//! `npm/lib/parser.mjs` has the types.
//!
//! The tools cannot read deployed secrets. Such a setting is *hidden*: it is assumed to be set, and its value is not
//! validated.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::read::{Lookup, SettingError};
use super::{
    App, Config, Forms, Operators, Policy, TokenList, WebhookSecrets, allowed, app_endpoints, app_handlers, apps,
    names, operators, providers,
};
use crate::mail::suggest;

/// The settings that a tool passes in, by name. A name with a null value is hidden, and so is every secret that is not
/// listed. It has no `Debug`, because it may hold secrets.
#[derive(serde::Deserialize)]
pub struct ToolSettings(BTreeMap<String, Option<String>>);

impl Lookup for ToolSettings {
    fn get(&self, name: &str) -> Option<String> {
        self.0.get(name)?.clone()
    }

    fn names(&self) -> Vec<String> {
        self.0.keys().cloned().collect()
    }

    fn is_hidden(&self, name: &str) -> bool {
        self.0.get(name).map_or_else(|| names::is_secret(name), Option::is_none)
    }
}

fn error_json(error: &SettingError) -> Value {
    let rule = if let SettingError::Invalid { rule, .. } = error {
        Some(rule)
    } else {
        None
    };
    json!({ "setting": error.setting(), "code": error.code(), "rule": rule, "message": error.to_string() })
}

/// Validates all settings as the Worker would. Returns `settings`, or the first error as `fault`.
pub fn check(settings: &ToolSettings) -> Value {
    match validate(settings) {
        Ok(valid) => json!({ "settings": valid }),
        Err(error) => json!({ "fault": error_json(&error) }),
    }
}

fn validate(settings: &dyn Lookup) -> Result<Value, SettingError> {
    match Config::read(settings) {
        // `Config::read` cannot finish without the values of these two secrets, and calls them missing if they are
        // hidden. It reports that last, so all other settings were valid.
        Err(SettingError::Missing(name @ ("KEY_SECRETS" | "RECIPIENT_SECRET"))) if settings.is_hidden(name) => {}
        Err(error) => return Err(error),
        Ok(_) => {}
    }
    // The Worker tolerates a malformed value, but a deployment should still report it.
    if let WebhookSecrets::Malformed = WebhookSecrets::parse(settings.list("WEBHOOK_SECRETS").as_deref()) {
        return Err(SettingError::invalid(
            "WEBHOOK_SECRETS",
            "must be the webhook's signing secret: whsec_ and base64",
        ));
    }
    let policy = Policy::installed();
    let providers = providers::read_assignment(settings)?;
    let sender = super::sender(settings)?;
    let provider_of = policy
        .families()
        .map(|family| (family.name, providers.of_family(family.name)));
    Ok(json!({
        "databaseUrl": super::database::url(settings)?,
        "publicUrl": super::public_url(settings, policy)?,
        "from": sender.from,
        "team": Forms::read(settings, &sender)?.team,
        "providerOf": provider_of.collect::<BTreeMap<_, _>>(),
        "fallback": providers.fallback,
    }))
}

/// Returns the value, or appends the error to `faults`.
fn value_or_report<T>(faults: &mut Vec<Value>, read: Result<T, SettingError>) -> Option<T> {
    read.inspect_err(|error| faults.push(error_json(error))).ok()
}

/// Parses the structured settings, such as rules and token lists, from a possibly incomplete configuration.
///
/// No setting is required, and the names of families are not checked. An invalid setting counts as empty, and is
/// reported in `faults`.
///
/// `list_tokens` formats the result's `tokens`. The operator API supplies it, so that the tools and the API list tokens
/// alike. It gets the apps' tokens, the apps' rules, the names of the apps' webhooks, and the operators.
pub fn parse<T: serde::Serialize>(
    settings: &ToolSettings,
    list_tokens: fn(&TokenList, &[App], &[&str], &Operators) -> T,
) -> Value {
    let settings: &dyn Lookup = settings;
    let faults = &mut Vec::new();
    // The sender is not part of the result. It is read only to report a mistake in it.
    value_or_report(faults, settings.mailbox("MAIL_FROM"));

    let app_tokens = value_or_report(faults, apps::app_tokens(settings)).unwrap_or_default();
    let apps = value_or_report(faults, apps::read(settings, &app_tokens)).unwrap_or_default();
    // An app gets events about its mails at a webhook (a URL) or a handler (a method behind a service binding).
    let webhooks = app_endpoints::webhook_settings(settings);
    let handlers = value_or_report(
        faults,
        app_handlers::read(settings, &app_tokens.bound, &apps, &webhooks),
    );
    let webhook_names = Vec::from_iter(webhooks.iter().map(|webhook| webhook.name.as_str()));
    let tokens = value_or_report(faults, Operators::read(settings))
        .map(|operators| list_tokens(&app_tokens, &apps, &webhook_names, &operators));

    // Only the apps in `PRODUCER_RULES` are listed, and not those whose rules are stored with a token.
    let apps_json = apps.iter().filter(|app| app.is_in_settings).map(
        |app| json!({ "name": app.name, "rules": app.rules, "families": app.families(), "resend": app.resend_areas }),
    );
    // Each rule gives an operator's role to a token, an address or an `@domain`. An error is dropped here, because
    // `Operators::read` has already reported it.
    let roles = operators::rules(settings).unwrap_or_default();
    let roles_json = roles.iter().map(|(name, role)| {
        json!({
            "name": name,
            "role": role.as_str(),
            "rank": *role as u8,
            "isToken": !name.contains('@'),
        })
    });

    // The only recipients who may get mail, if the deployment restricts them.
    let allowed = value_or_report(faults, allowed::read(settings)).flatten().map(|list| {
        let addresses = Vec::from_iter(list.addresses.into_iter().map(|address| address.email));
        json!({ "addresses": addresses, "domains": list.domains, "redirectTo": list.redirect_to.map(|to| to.email) })
    });
    let providers = value_or_report(faults, providers::read_assignment(settings))
        .map(|assignment| Vec::from_iter(assignment.in_use()));
    json!({
        "apps": Vec::from_iter(apps_json),
        "operators": Vec::from_iter(roles_json),
        "endpoints": webhooks,
        "handlers": handlers.unwrap_or_default(),
        // The apps that may call by service binding, without a token.
        "boundApps": app_tokens.bound,
        // The names of the webhooks that have a signing secret.
        "signed": app_endpoints::names_with_secret(settings),
        "tokens": tokens,
        "allowed": allowed,
        "providers": providers.unwrap_or_default(),
        "faults": faults,
    })
}

/// Whether a name is that of a setting or a secret, which known name is the nearest, and whether it is so near that it
/// must have been meant. That holds for `ALLOWED_RECIPIENT`, but not for `SENTRY_ENVIRONMENT`.
pub fn describe_name(name: &str) -> Value {
    let nearest = suggest::nearest(name, names::all().filter(|known| !replaces_a_word(name, known)));
    let meant = nearest
        .filter(|known| suggest::is_typo_of(name, known))
        .or_else(|| names::all().find(|known| inserts_a_word(name, known)));
    json!({
        "isKnown": names::is_known(name),
        "isSecret": names::is_secret(name),
        "nearest": meant.or(nearest),
        "meansNearest": meant.is_some(),
    })
}

/// Whether each name has a word that the other lacks, even misspelt. However many letters they share, they then mean
/// different things, like `SLACK_WEBHOOK_URL` and `APP_WEBHOOK_URL`.
fn replaces_a_word(name: &str, known: &str) -> bool {
    let name = name.to_ascii_uppercase();
    let has_own_word = |one: &str, other: &str| {
        one.split(['_', '-']).any(|word| {
            let is_alike = |theirs| strsim::osa_distance(word, theirs) <= word.len() / 2;
            !other.contains(word) && !other.split(['_', '-']).any(is_alike)
        })
    };
    has_own_word(&name, known) && has_own_word(known, &name)
}

/// Whether `name` is `known` with more in its middle, as `ALARM_WEBHOOK_URL` is `ALARM_URL`.
fn inserts_a_word(name: &str, known: &str) -> bool {
    known.match_indices('_').any(|(at, _)| {
        let parts = known.get(..=at).zip(known.get(at..));
        parts.is_some_and(|(start, end)| name.starts_with(start) && name.ends_with(end))
    })
}

/// Returns the restrictions in an app's rules `before` that `after` removes or loosens. Invalid rules count as no
/// restrictions.
pub fn dropped_restrictions(before: &str, after: &str) -> Vec<String> {
    let [before, after] = [before, after].map(|rules| apps::parse(rules).unwrap_or_default());
    before.dropped_by(&after)
}

/// Returns each of a token's `rules` that `entry`, its app's entry in `PRODUCER_RULES`, does not mention, and the word
/// that lifts it. If the token's rules are unknown, it may have any.
pub fn omitted_rules(rules: Option<&str>, entry: &str) -> Value {
    let omitted = apps::LIFTING_WORDS.iter().filter_map(|&lift| {
        let rule = match rules {
            Some(known) => Some(apps::rules_like(lift, known).into_iter().find(|rule| rule != lift)?),
            None => None,
        };
        apps::rules_like(lift, entry)
            .is_empty()
            .then(|| json!({ "rule": rule, "lift": lift }))
    });
    omitted.collect()
}

/// Returns the entry of `names` that `name` probably misspells.
pub fn nearest<'a>(name: &str, names: &'a [String]) -> Option<&'a str> {
    suggest::nearest(name, names.iter().map(String::as_str))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::tests::{REQUIRED, read};

    #[test]
    fn hidden_secrets_hide_no_mistake_in_another_setting() {
        let secrets = [
            ("AWS_ACCESS_KEY_ID", "A"),
            ("AWS_SECRET_ACCESS_KEY", "a"),
            ("SMTP_URL", "smtp://127.0.0.1:1"),
        ];
        // Set each setting in turn to two values that are often invalid. The check with hidden secrets must report the
        // same error as the Worker (`read`), which has the secrets.
        for provider in ["resend", "ses", "smtp"] {
            for changed in names::all().flat_map(|name| ["?", "1"].map(|value| (name, value))) {
                let set = [changed, ("PROVIDER", provider), ("SES_REGION", "eu-west-1")];
                let plain = REQUIRED.iter().filter(|(name, _)| !names::is_secret(name));
                // In the map the last duplicate wins, but in `read` the first, hence `rev`.
                let settings = plain
                    .chain(set.iter().rev())
                    .map(|&(name, value)| (name.to_owned(), Some(value.to_owned())));
                let before_upload = validate(&ToolSettings(settings.collect())).err();
                // This is the one malformed setting that the Worker tolerates.
                if changed.0 == "WEBHOOK_SECRETS" {
                    assert_eq!(before_upload.unwrap().setting(), changed.0);
                } else {
                    assert_eq!(before_upload, read(&[set, secrets].concat()).err(), "{set:?}");
                }
            }
        }
    }

    #[test]
    fn a_removed_or_loosened_restriction_counts_as_dropped() {
        let before = "mails=own families=a,b senders=a.example resend=contacts";
        assert_eq!(
            dropped_restrictions(before, "resend=contacts"),
            ["mails=own", "families=a,b", "senders=a.example"]
        );
        assert_eq!(
            dropped_restrictions(before, "mails=own families=b,c senders=A.example"),
            ["families=a,b"]
        );
        assert!(dropped_restrictions(before, "senders=a.example families=b mails=own").is_empty());
        assert!(dropped_restrictions("per_day=5", "per_day=5").is_empty());
        for wider in ["", "per_day=6"] {
            assert_eq!(dropped_restrictions("per_day=5", wider), ["per_day=5"]);
        }
    }

    #[test]
    fn an_entry_omits_the_rules_to_which_it_gives_no_value() {
        let rules = Some("mails=own families=a, b per_day=5 senders=*");
        assert_eq!(
            omitted_rules(rules, "per_day=100"),
            json!([
                { "rule": "mails=own", "lift": "mails=shared" },
                { "rule": "families=a,b", "lift": "families=*" },
            ])
        );
        assert_eq!(
            omitted_rules(rules, "mails=shared families=a,b,c per_day=unlimited"),
            json!([])
        );
        assert_eq!(
            omitted_rules(None, "mails=own families=a senders=* per_day=1"),
            json!([{ "rule": null, "lift": "resend=none" }])
        );
    }

    #[test]
    fn a_typo_means_a_setting_and_a_name_that_only_contains_one_does_not() {
        for (name, means_setting) in [
            ("ALLOWED_RECIPIENT", true),
            ("allowed_recipients", true),
            ("ALLOWED_RECIPIENTS_LIST", true),
            ("REDIRECT", true),
            ("ALARM_ULR", true),
            ("SENTRY_ENVIRONMENT", false),
            ("SUPPORT_EMAIL", false),
            ("OWN", false),
        ] {
            assert_eq!(describe_name(name)["meansNearest"], means_setting, "{name}");
        }
    }

    #[test]
    fn no_setting_with_another_meaning_is_suggested() {
        for (name, meant) in [
            ("ALARM_WEBHOOK_URL", Some("ALARM_URL")),
            ("ALERT_URL", Some("ALARM_URL")),
            ("DATABASE_AUTH_TOKEN", Some("DATABASE_TOKEN")),
            ("APP_WEBHOK_URL", Some("APP_WEBHOOK_URL")),
            ("ALOWEDRECIPIENTS", Some("ALLOWED_RECIPIENTS")),
            ("OPERATOR_ROLES", Some("OPERATOR_RULES")),
            ("SLACK_WEBHOOK_URL", None),
            ("CHAT_WEBHOOK_URL", None),
            ("BLOCKED_RECIPIENTS", None),
        ] {
            let described = describe_name(name);
            assert_eq!(described["nearest"], json!(meant), "{name}");
            assert_eq!(described["meansNearest"], meant.is_some(), "{name}");
        }
    }
}
