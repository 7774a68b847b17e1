//! Configuration: read from the environment's variables and secrets, and checked as a whole before any work is done.

mod forms;
pub mod policy;
mod providers;
mod read;
pub mod timing;
mod tokens;

pub use forms::Forms;
pub use read::{Lookup, SettingError};
pub use timing::{Timing, TimingError};
pub use tokens::TokenList;

use std::collections::BTreeMap;

use crate::config::policy::Policy;
use crate::mail::family::Family;
use crate::mail::next_step::Program;
use crate::mail::proof::keys::{KeyRing, Secret};
use crate::mail::proof::signature::WebhookSecrets;
use crate::mail::providers::Providers;
use crate::provider::{self, Access};
use crate::render::Sender;

/// Everything the program is told from outside. `Debug` shows no secret.
#[derive(Clone, Debug)]
pub struct Config {
    /// Who the mails are from, and the environment that every mail is tagged with.
    pub sender: Sender,
    /// Where the database is, as an `http(s)` address without a trailing slash.
    pub database_url: String,
    /// Where recipients reach this Worker, without a trailing slash; there wherever a family that is sent has
    /// unsubscribe links.
    pub public_url: Option<String>,
    /// Which provider sends what.
    pub providers: Providers,
    /// The account at the providers. A mail that was frozen for one account is never sent through another.
    pub provider_scope: String,
    /// Name of the main queue, as the batch carries it.
    pub queue_name: String,
    /// Name of the dead-letter queue.
    pub dead_letter_queue_name: String,
    /// `EVENTS_QUEUE_NAME`: the queue into which Cloudflare Email Service puts its events.
    pub events_queue_name: Option<String>,
    /// Secrets of the business keys.
    pub keys: KeyRing,
    /// Secret of the recipient hash.
    pub recipient_secret: Secret,
    /// Who may record intents.
    pub producers: TokenList,
    /// Who may look at health and more.
    pub operators: TokenList,
    /// What the provider's events are signed with. A wrong setting closes that endpoint alone: mail goes on.
    pub webhooks: WebhookSecrets,
    /// `PARKED_ALARM_AT`: how many unreadable inputs make `/health` complain; 0 for none.
    pub parked_alarm_at: u32,
    /// `ALARM_URL`: where alarms are sent to, beside the log.
    pub alarm_url: Option<String>,
    /// What the flows and the public forms need.
    pub forms: Forms,
    /// All the times and numbers.
    pub timing: Timing,
    /// What this version of the program can do.
    pub policy: &'static Policy,
    /// Tokens for the database and the provider.
    pub credentials: Credentials,
}

/// Tokens that go out with our own requests.
#[derive(Clone)]
pub struct Credentials {
    /// For the database; a local one needs none.
    pub database: Option<String>,
    /// For the providers that are open, by their names.
    pub providers: BTreeMap<&'static str, Access>,
}

impl Credentials {
    /// The providers at which mails may be read back by the program itself.
    pub fn readable(&self) -> Vec<&'static str> {
        let readable = self.providers.iter().filter(|(_, access)| access.reading_key.is_some());
        readable.map(|(provider, _)| *provider).collect()
    }
}

impl core::fmt::Debug for Credentials {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Credentials(..)")
    }
}

/// Longest environment name; it travels as a tag.
const ENVIRONMENT_BYTES_MAX: usize = 64;

/// Longest public address: with path and token it has to fit a header line of 998 bytes.
const PUBLIC_URL_BYTES_MAX: usize = 512;
/// The most unreadable inputs that may be waited for: `/health` counts no further.
const PARKED_ALARM_AT_MAX: u64 = 1_000;

impl Config {
    /// Reads and checks everything.
    ///
    /// # Errors
    /// [`SettingError`] names the first setting that is missing or wrong, and what it should be; never its value.
    pub fn read(lookup: &dyn Lookup) -> Result<Self, SettingError> {
        let environment = read::required(lookup, "ENVIRONMENT")?;
        let legal = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_';
        if environment.len() > ENVIRONMENT_BYTES_MAX || !environment.bytes().all(legal) {
            return Err(SettingError::invalid(
                "ENVIRONMENT",
                "must be 1 to 64 letters, digits, - or _",
            ));
        }
        let database_url = read::address(lookup, "DATABASE_URL")?;
        let database = read::optional(lookup, "DATABASE_TOKEN");
        if database.is_none() && !read::is_loopback(&database_url) {
            return Err(SettingError::Missing("DATABASE_TOKEN"));
        }
        let policy = Policy::built_in();
        let public_url = public_url(lookup, policy)?;
        let from = read::mailbox(lookup, "MAIL_FROM")?.ok_or(SettingError::Missing("MAIL_FROM"))?;
        let sender = Sender {
            company: forms::company(lookup, &from)?,
            from,
            reply_to: read::mailbox(lookup, "MAIL_REPLY_TO")?,
            environment,
            message_id: read::switch(lookup, "MESSAGE_ID_HEADER", true)?,
        };
        let timing = Timing::read(lookup)?;
        let (providers, access) = providers::read(lookup, policy, &timing)?;
        Ok(Self {
            forms: Forms::read(lookup, &sender)?,
            sender,
            public_url,
            database_url,
            providers,
            provider_scope: read::optional(lookup, "PROVIDER_SCOPE").unwrap_or_else(|| "main".to_owned()),
            queue_name: read::required(lookup, "QUEUE_NAME")?,
            dead_letter_queue_name: read::required(lookup, "DEAD_LETTER_QUEUE_NAME")?,
            events_queue_name: read::optional(lookup, "EVENTS_QUEUE_NAME"),
            keys: KeyRing::parse(&read::list(lookup, "KEY_SECRETS").ok_or(SettingError::Missing("KEY_SECRETS"))?)
                .map_err(|_| SettingError::invalid("KEY_SECRETS", "must be 1 to 8 of id:base64, comma separated"))?,
            recipient_secret: Secret::parse(&format!("recipient:{}", read::required(lookup, "RECIPIENT_SECRET")?))
                .map_err(|_| SettingError::invalid("RECIPIENT_SECRET", "must be base64 of at least 16 bytes"))?,
            producers: TokenList::parse("PRODUCER_TOKENS", read::list(lookup, "PRODUCER_TOKENS"))?,
            operators: TokenList::parse("OPERATOR_TOKENS", read::list(lookup, "OPERATOR_TOKENS"))?,
            webhooks: WebhookSecrets::parse(read::list(lookup, "WEBHOOK_SECRETS").as_deref()),
            parked_alarm_at: u32::try_from(read::number(lookup, "PARKED_ALARM_AT", 1, (0, PARKED_ALARM_AT_MAX))?)
                .unwrap_or(u32::MAX),
            alarm_url: read::hook(lookup, "ALARM_URL")?,
            timing,
            policy,
            credentials: Credentials {
                database,
                providers: access,
            },
        })
    }

    /// What the program knows of itself when it decides about a mail.
    pub fn program(&self) -> Program<'_> {
        Program {
            kinds: self.policy.kinds(),
            providers: &self.providers,
            provider_scope: &self.provider_scope,
            lone_deaths_max: self.timing.lone_deaths_max,
        }
    }

    /// The times as they hold for one provider.
    pub fn timing_of(&self, provider: &str) -> Timing {
        Timing {
            window: self.providers.window(provider),
            ..self.timing
        }
    }

    /// What is paused where a provider takes nothing: everything, or the families that it sends.
    pub fn paused_with(&self, provider: &str) -> Vec<String> {
        let is_its_own = |family: &&Family| self.providers.of_family(family.name) == provider;
        if self.policy.families().all(|family| is_its_own(&family)) {
            return vec!["*".to_owned()];
        }
        let families = self.policy.families().filter(is_its_own);
        families.map(|family| family.name.to_owned()).collect()
    }

    /// Whether each provider that sends can tell what became of its mails.
    pub fn gets_events(&self) -> bool {
        let by_webhook = |name: &str| provider::named(name).is_some_and(|provider| provider.settings().url.is_some());
        let is_heard = |name: &str| {
            if by_webhook(name) {
                !matches!(self.webhooks, WebhookSecrets::Closed)
            } else {
                self.events_queue_name.is_some()
            }
        };
        let mut families = self.policy.families();
        families.all(|family| is_heard(self.providers.of_family(family.name)))
    }

    /// JSON array of the families whose mails go out together.
    pub fn list_families(&self) -> String {
        let goes_in_lists = |family: &&Family| family.batch && self.providers.takes_lists_of(family.name);
        let names: Vec<&str> = self
            .policy
            .families()
            .filter(goes_in_lists)
            .map(|family| family.name)
            .collect();
        serde_json::Value::from(names).to_string()
    }
}

/// Where links in mails lead. Without it no family that has such links may be sent.
fn public_url(lookup: &dyn Lookup, policy: &Policy) -> Result<Option<String>, SettingError> {
    const NAME: &str = "PUBLIC_URL";
    if read::optional(lookup, NAME).is_none() {
        return if policy.has_unsubscribe_links() {
            Err(SettingError::Missing(NAME))
        } else {
            Ok(None)
        };
    }
    let url = read::address(lookup, NAME)?;
    if url.len() > PUBLIC_URL_BYTES_MAX {
        return Err(SettingError::invalid(NAME, "must have at most 512 bytes"));
    }
    if read::is_reserved_to_fail(&url) {
        // The placeholder of the shipped file would be frozen into mails, and their links lead nowhere for ever.
        return Err(SettingError::invalid(
            NAME,
            "must be the address of this Worker, not a placeholder under .invalid",
        ));
    }
    Ok(Some(url))
}

#[cfg(test)]
mod tests;
