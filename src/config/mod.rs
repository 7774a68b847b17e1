//! The Worker's configuration. It is read from the environment's variables and secrets, and validated as a whole before
//! any work is done.
//!
//! An *app* (a "producer" in the names of settings) submits mails, and a *provider*, such as Resend, sends them.

mod allowed;
mod app_endpoints;
mod app_handlers;
mod apps;
mod database;
mod forms;
pub mod inspect;
mod names;
mod operators;
mod own_secrets;
mod owners;
pub mod policy;
mod providers;
mod read;
mod resend_api;
pub mod timing;
mod tokens;

pub use allowed::is_production_name;
pub use app_endpoints::AppEndpoint;
pub use apps::App;
pub use forms::Forms;
pub use operators::{AccessApplication, Operators, Role};
pub use owners::{KeySpaces, Owners};
pub use read::{Lookup, SettingError};
pub use resend_api::ResendApi;
pub use timing::Timing;
pub use tokens::{Token, TokenList, is_name};

use std::collections::BTreeMap;
use std::sync::Arc;

use az::SaturatingAs;
use sha2::{Digest as _, Sha256};

use crate::config::policy::Policy;
use crate::mail::daily::DailyLimit;
use crate::mail::facts::SendSettings;
use crate::mail::message::recipients::AllowList;
use crate::mail::message::secrets::Secrets;
use crate::mail::proof::keys::{KeyRing, Secret};
use crate::mail::providers::Providers;
use crate::provider::ProviderSettings;
use crate::provider::webhook_secrets::WebhookSecrets;
use crate::render::Sender;

/// The whole configuration. Its `Debug` shows nothing, because many settings are secrets or personal data.
#[derive(Clone)]
pub struct Config {
    /// Who the mails are from, and the environment that every mail is tagged with.
    pub sender: Sender,
    /// The database's `http(s)` URL without a trailing slash; `None` if it is the Durable Object `DATABASE`.
    pub database_url: Option<String>,
    /// `DATABASE_LIMIT_MB`: the size that the Durable Object can reach.
    pub database_limit_mb: u64,
    /// `DATABASE_ALARM_MB`: the size of the Durable Object that raises an alarm.
    pub database_alarm_mb: u64,
    /// `AWAITED_BACKUP`: the id of the backup to restore before the Worker accepts mail, or `any_…` if any will do. It
    /// serves a move between databases, which `src/api/backup/phase.rs` explains.
    pub awaited_backup: Option<String>,
    /// `AWAITED_BACKUP` if it is `none_…`, which says that the Worker switched to this database without a backup.
    pub leave_mails_marker: Option<String>,
    /// `CLOUDFLARE_PLAN`: whether `deploy` has found the free plan.
    pub is_free_plan: bool,
    /// `DEPLOY_TARGET`: the flags with which a command reaches this deployment, such as `--env production`.
    pub deploy_target: Option<String>,
    /// `DEPLOYMENT_ID`: uniquely identifies this upload of the Worker.
    pub deployment: Option<String>,
    /// `DATABASE_EPOCH`: 0 at first, and then the time of the latest change of database (Unix ms).
    pub database_epoch: i64,
    /// The hash of `APP_WEBHOOK_SECRETS`, by which `sealpost deploy` knows whether its copy is current.
    pub app_webhook_sha256: Option<String>,
    /// The Worker's public URL, without a trailing slash. It is always set if mails go out with unsubscribe links.
    pub public_url: Option<String>,
    /// The provider of each family, and the fallback.
    pub providers: Providers,
    /// `PROVIDER_SCOPE`: a label for our account at the providers. A request that was stored for one account is never
    /// sent through another.
    pub provider_scope: String,
    /// The name of the main queue, by which the Worker recognises that queue's batches of messages.
    pub queue_name: String,
    /// Name of the dead-letter queue.
    pub dead_letter_queue_name: String,
    /// `EVENTS_QUEUE_NAME`: the queue into which Cloudflare Email Service puts its events.
    pub events_queue_name: Option<String>,
    /// `KEY_SECRETS`: the secrets with which mails' idempotency keys are hashed.
    pub keys: KeyRing,
    /// `RECIPIENT_SECRET`: the secret with which recipients' addresses are hashed.
    pub recipient_secret: Secret,
    /// The tokens and bindings of the apps that may submit mails.
    pub app_tokens: TokenList,
    /// The apps that have rules, such as `mails=own`, which confines an app to the mails that it submitted.
    pub apps: Vec<App>,
    /// The limits of the apps that have a `per_day` rule.
    pub daily_limits: Vec<DailyLimit>,
    /// Where the apps get their events.
    pub app_endpoints: Vec<AppEndpoint>,
    /// The settings of the Resend-compatible API.
    pub resend_api: ResendApi,
    /// The app that made the current request; see [`Config::for_app`].
    pub caller: Option<App>,
    /// The only people who may be mailed; `None` for everybody.
    pub allowed_recipients: Option<AllowList>,
    /// See [`Config::is_production`].
    pub is_production: bool,
    /// The operators, who may run operations and see the details of `/health`.
    pub operators: Operators,
    /// The secrets that sign the provider's events. If the setting is invalid, those events are refused, but mail still
    /// goes out.
    pub webhooks: WebhookSecrets,
    /// `PARKED_ALARM_AT`: how many quarantined inputs (unreadable ones, kept for an operator) make `/health` report a
    /// problem; 0 turns that off.
    pub quarantined_alarm_at: u32,
    /// `ALARM_URL`: where alarms are sent to, beside the log.
    pub alarm_url: Option<String>,
    /// The settings of the public form endpoints, such as the demo request.
    pub forms: Forms,
    /// Timeouts, rate limits and retention periods.
    pub timing: Timing,
    /// The families and templates of this deployment.
    pub policy: &'static Policy,
    /// Tokens for the database and the provider.
    pub credentials: Credentials,
}

impl core::fmt::Debug for Config {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Config(..)")
    }
}

/// Tokens that go out with our own requests.
#[derive(Clone)]
pub struct Credentials {
    /// For the database; a local one needs none.
    pub database: Option<String>,
    /// For each configured provider, by its name.
    pub providers: BTreeMap<&'static str, ProviderSettings>,
    /// A hash of `providers` and the sender, by which a pause shows whether a deployment may have cured it.
    pub hash: String,
    /// The values of all secret settings, for masking them in a provider's error messages.
    pub secrets: Arc<Secrets>,
}

impl Credentials {
    /// Returns the providers for which an API key with read access is configured, so that sent mails can be looked up.
    pub fn readable(&self) -> Vec<&'static str> {
        let readable = self.providers.iter().filter(|(_, access)| access.reading_key.is_some());
        readable.map(|(provider, _)| *provider).collect()
    }
}

/// The longest environment name. It is sent to the provider as a tag.
const ENVIRONMENT_BYTES_MAX: usize = 64;

/// The longest `PUBLIC_URL`. An unsubscribe link, which adds a path and a token, must fit a header line of 998 bytes.
const PUBLIC_URL_BYTES_MAX: usize = 512;
/// The highest `PARKED_ALARM_AT`: `/health` counts no further.
const QUARANTINED_ALARM_AT_MAX: u64 = 1_000;
/// The highest `DATABASE_EPOCH`, which JavaScript still reads exactly.
const EPOCH_MS_MAX: u64 = 1 << 52;
/// How `AWAITED_BACKUP` begins after `sealpost deploy --leave-mails`.
const LEAVE_MAILS_PREFIX: &str = "none_";
/// The `ALARM_URL` which says that there is none.
const NO_ALARM_URL: &str = "none";

impl Config {
    /// Reads and checks everything.
    ///
    /// # Errors
    /// [`SettingError`] names the first setting that is missing or wrong, and what it should be; never its value.
    pub fn read(lookup: &dyn Lookup) -> Result<Self, SettingError> {
        let sender = sender(lookup)?;
        let database_url = database::url(lookup)?;
        let policy = Policy::installed();
        let public_url = public_url(lookup, policy)?;
        let timing = Timing::read(lookup)?.for_families(policy);
        let (providers, access) = providers::read(lookup, policy, &timing)?;
        let app_tokens = apps::app_tokens(lookup)?;
        let apps = apps::read(lookup, &app_tokens)?;
        apps::check_families(&apps, policy)?;
        // The setting holds either the backup to wait for, or a marker which says that no backup will come.
        let (awaited_backup, leave_mails_marker) = match lookup.optional("AWAITED_BACKUP") {
            Some(marker) if marker.starts_with(LEAVE_MAILS_PREFIX) => (None, Some(marker)),
            backup => (backup, None),
        };
        let (keys, recipient_secret) = (keys(lookup)?, recipient_secret(lookup)?);
        let (database_limit_mb, database_alarm_mb) = database::sizes_mb(lookup)?;
        Ok(Self {
            forms: Forms::read(lookup, &sender)?,
            sender,
            public_url,
            database_url,
            database_limit_mb,
            database_alarm_mb,
            awaited_backup,
            leave_mails_marker,
            is_free_plan: lookup.optional("CLOUDFLARE_PLAN").as_deref() == Some("free"),
            deploy_target: lookup.optional("DEPLOY_TARGET"),
            deployment: lookup.optional("DEPLOYMENT_ID"),
            database_epoch: lookup.number("DATABASE_EPOCH", 0, (0, EPOCH_MS_MAX))?.saturating_as(),
            app_webhook_sha256: lookup
                .optional("APP_WEBHOOK_SECRETS")
                .map(|list| hex::encode(Sha256::digest(list))),
            providers,
            provider_scope: lookup.optional("PROVIDER_SCOPE").unwrap_or_else(|| "main".to_owned()),
            queue_name: lookup.required("QUEUE_NAME")?,
            dead_letter_queue_name: lookup.required("DEAD_LETTER_QUEUE_NAME")?,
            events_queue_name: lookup.optional("EVENTS_QUEUE_NAME"),
            app_endpoints: app_endpoints::read(lookup, &app_tokens, &apps)?,
            daily_limits: apps::daily_limits(&apps, &app_tokens, policy),
            apps,
            resend_api: resend_api::read(lookup)?,
            caller: None,
            allowed_recipients: allowed::read(lookup)?,
            is_production: allowed::is_production(lookup),
            app_tokens,
            operators: Operators::read(lookup)?,
            webhooks: WebhookSecrets::parse(lookup.list("WEBHOOK_SECRETS").as_deref()),
            quarantined_alarm_at: lookup
                .number("PARKED_ALARM_AT", 1, (0, QUARANTINED_ALARM_AT_MAX))?
                .saturating_as(),
            alarm_url: alarm_url(lookup)?,
            timing,
            policy,
            credentials: Credentials {
                database: lookup.optional("DATABASE_TOKEN"),
                hash: credentials_hash(lookup, &access),
                providers: access,
                secrets: Arc::new(own_secrets::read(lookup)),
            },
            // Their absence is reported last. `sealpost deploy` checks the settings with this function but cannot read
            // deployed secrets, so an earlier error about these would hide every other mistake.
            keys: keys.ok_or(SettingError::Missing("KEY_SECRETS"))?,
            recipient_secret: recipient_secret.ok_or(SettingError::Missing("RECIPIENT_SECRET"))?,
        })
    }

    /// Returns the settings that decide whether a mail is sent, delayed or stopped.
    pub fn send_settings(&self) -> SendSettings<'_> {
        SendSettings {
            families: self.policy.versions(),
            providers: &self.providers,
            provider_scope: &self.provider_scope,
            credentials_hash: &self.credentials.hash,
            pause: self.timing.pause,
            isolated_crashes_max: self.timing.isolated_crashes_max,
        }
    }
}

/// The hash is stored, so it includes a secret that keeps a weak password from being guessed by it.
fn credentials_hash(lookup: &dyn Lookup, providers: &BTreeMap<&'static str, ProviderSettings>) -> String {
    let mut hash = Sha256::new();
    let settings = ["RECIPIENT_SECRET", "PROVIDER", "MAIL_FROM"].map(|name| lookup.optional(name));
    let access = providers
        .values()
        .flat_map(|each| [&each.url, &each.key].into_iter().chain(each.others.values()));
    for text in settings.iter().flatten().chain(access) {
        hash.update(text);
        hash.update([0]);
    }
    hex::encode(hash.finalize())
}

fn sender(lookup: &dyn Lookup) -> Result<Sender, SettingError> {
    let environment = lookup.required("ENVIRONMENT")?;
    let legal = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_';
    if environment.len() > ENVIRONMENT_BYTES_MAX || !environment.bytes().all(legal) {
        return Err(SettingError::invalid(
            "ENVIRONMENT",
            "must be 1 to 64 letters, digits, - or _",
        ));
    }
    // `Lookup::mailbox` accepts an unset value, so check first that there is one.
    lookup.required("MAIL_FROM")?;
    let from = lookup.mailbox("MAIL_FROM")?.unwrap_or_default();
    Ok(Sender {
        company: forms::company(lookup, &from)?,
        from,
        reply_to: lookup.mailbox("MAIL_REPLY_TO")?,
        environment,
        message_id: lookup.switch("MESSAGE_ID_HEADER", true)?,
    })
}

fn alarm_url(lookup: &dyn Lookup) -> Result<Option<String>, SettingError> {
    const NAME: &str = "ALARM_URL";
    if lookup.optional(NAME).as_deref() == Some(NO_ALARM_URL) {
        return Ok(None);
    }
    lookup.hook(NAME)
}

fn keys(lookup: &dyn Lookup) -> Result<Option<KeyRing>, SettingError> {
    let keys = lookup.list("KEY_SECRETS").map(|list| KeyRing::parse(&list));
    keys.transpose()
        .map_err(|_| SettingError::invalid("KEY_SECRETS", "must be 1 to 8 of id:base64, comma separated"))
}

fn recipient_secret(lookup: &dyn Lookup) -> Result<Option<Secret>, SettingError> {
    // `Secret::parse` expects `id:base64`, but this setting has only the base64.
    lookup.parsed("RECIPIENT_SECRET", "must be base64 of at least 16 bytes", |text| {
        Secret::parse(&format!("recipient:{text}")).ok()
    })
}

/// Reads the base URL of links in mails. It is required if mails go out with unsubscribe links.
fn public_url(lookup: &dyn Lookup, policy: &Policy) -> Result<Option<String>, SettingError> {
    const NAME: &str = "PUBLIC_URL";
    let url = match lookup.parsed(NAME, read::ADDRESS_RULE, read::base_url)? {
        Some(url) => url,
        None if policy.has_unsubscribe_links() => return Err(SettingError::Missing(NAME)),
        None => return Ok(None),
    };
    if url.len() > PUBLIC_URL_BYTES_MAX {
        return Err(SettingError::invalid(NAME, "must have at most 512 bytes"));
    }
    if read::has_invalid_tld(&url) {
        // The placeholder from `wrangler.toml` would end up in sent mails, whose links would never work.
        return Err(SettingError::invalid(
            NAME,
            "must be the address of this Worker, not a placeholder under .invalid",
        ));
    }
    Ok(Some(url))
}

#[cfg(test)]
mod tests;
