//! Finds a deployed Worker's URL, operator token and secrets in the project's folder, for example for `--env staging`.
//!
//! There are two sources. `wrangler.toml` is committed, and has each environment's `PUBLIC_URL`. `sealpost deploy` also
//! saves URL, token and secrets in `.sealpost/`, but those local files may be outdated or missing.

use core::time::Duration;

use anyhow::{Context as _, ensure};
use serde::Deserialize;
use serde_json::{Value, json};

use super::client::RESPONSE_BYTES_MAX;
use super::host::{Host, Request};
use super::settings::Settings;
use sealpost::api::secret_proof;
use sealpost::mail::proof::keys::{KeyRing, Secret};

/// What `PUBLIC_URL` contains until the first deployment.
const PLACEHOLDER: &str = "change-me";
/// The timeout of the request that tests whether a URL accepts a token.
const PROBE_TIMEOUT: Duration = Duration::from_secs(15);

/// The content of a file in `.sealpost/`. `sealpost dev` writes `dev.json`, and `sealpost deploy` writes
/// `deployed.json` or `deployed-ENVIRONMENT.json`.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SavedDeployment {
    pub(super) worker_url: Option<String>,
    pub(super) operator_token: Option<String>,
    key_secrets: Option<String>,
    recipient_secret: Option<String>,
}

impl SavedDeployment {
    /// Reads the file of the local servers that `sealpost dev` runs.
    pub(super) fn of_dev_server(host: &impl Host) -> Self {
        Self::read(host, &path(host, "dev")).unwrap_or_default()
    }

    fn read(host: &impl Host, path: &str) -> Option<Self> {
        // Some editors put a byte order mark before the JSON.
        serde_json::from_str(host.read(path).ok()??.trim_start_matches('\u{feff}')).ok()
    }
}

fn path(host: &impl Host, name: &str) -> String {
    let home = host.variable("SEALPOST_HOME").filter(|home| !home.is_empty());
    format!("{}/{name}.json", home.unwrap_or_else(|| in_project(host, ".sealpost")))
}

/// The path of a project file. The Node.js host sets `SEALPOST_PROJECT` if the project is not in the current folder.
fn in_project(host: &impl Host, file: &str) -> String {
    let folder = host.variable("SEALPOST_PROJECT").filter(|folder| !folder.is_empty());
    folder.map_or_else(|| file.to_owned(), |folder| format!("{folder}/{file}"))
}

/// Parses the project's `wrangler.toml`; `None` if it is missing or invalid.
fn project(host: &impl Host) -> Option<Value> {
    toml::from_str(&host.read(&in_project(host, "wrangler.toml")).ok()??).ok()
}

/// Finds the URL and token for an environment of `wrangler.toml`. `production` means the file's top level, unless an
/// environment has that name. `token` is the one that the user supplied.
pub(super) async fn find(host: &impl Host, environment: &str, token: Option<String>) -> anyhow::Result<Settings> {
    let project = project(host);
    let env_table = project.as_ref().and_then(|root| root.get("env")?.get(environment));
    let is_top_level = env_table.is_none() && environment == "production";
    let saved = SavedDeployment::read(host, &path(host, &format!("deployed-{environment}")))
        .or_else(|| SavedDeployment::read(host, &path(host, "deployed")).filter(|_| is_top_level))
        .unwrap_or_default();
    let table = if is_top_level { project.as_ref() } else { env_table };
    let env_tables = project
        .iter()
        .filter_map(|root| root.get("env")?.as_object())
        .flat_map(|root| root.values());
    let all_public_urls = Vec::from_iter(project.iter().chain(env_tables).filter_map(public_url));
    // Outside production, ignore a `PUBLIC_URL` that another environment also has. It was probably copied, and would
    // send a command meant for staging to production.
    let is_unambiguous =
        |url: &&str| environment == "production" || all_public_urls.iter().filter(|other| *other == url).count() == 1;
    let urls = [
        table.and_then(public_url).filter(is_unambiguous),
        saved.worker_url.as_deref(),
    ];
    let urls = distinct(urls.map(|url| Some(url?.trim().trim_end_matches('/'))));
    ensure!(
        !urls.is_empty(),
        "this folder has no address of {environment}: it needs a valid wrangler.toml with the PUBLIC_URL of that environment, which no other may share. Or give --url in place of --env"
    );
    // Either source may be outdated, so every combination of URL and token is a candidate.
    let tokens = distinct([saved.operator_token.as_deref(), token.as_deref().map(str::trim)]);
    let pairs = Vec::from_iter(
        urls.iter()
            .flat_map(|url| tokens.iter().map(move |token| (*url, *token))),
    );
    let (url, token) = choose_credentials(host, &pairs).await.with_context(|| {
        format!("this folder has no operator token of {environment}: set SEALPOST_OPERATOR_TOKEN. `sealpost token add NAME --role admin --env {environment}` makes one")
    })?;
    Ok(Settings {
        url: url.to_owned(),
        token: token.to_owned(),
    })
}

fn public_url(table: &Value) -> Option<&str> {
    let url = table.pointer("/vars/PUBLIC_URL")?.as_str()?;
    Some(url.trim().trim_end_matches('/')).filter(|url| !url.contains(PLACEHOLDER))
}

fn distinct(texts: [Option<&str>; 2]) -> Vec<&str> {
    let mut texts = Vec::from_iter(texts.into_iter().flatten().filter(|text| !text.is_empty()));
    texts.dedup();
    texts
}

/// Chooses among (URL, token) pairs by trying them. It prefers the first with admin rights, then the first that a
/// Worker accepts at all, then simply the first. A single pair is returned untested.
async fn choose_credentials<'a>(host: &impl Host, pairs: &[(&'a str, &'a str)]) -> Option<(&'a str, &'a str)> {
    let mut first_accepted = None;
    for &(url, token) in pairs.iter().filter(|_| pairs.len() > 1) {
        // This endpoint changes nothing, and checks the token even while the database is unavailable. Only an admin
        // gets the response with `holdsData`.
        let request = Request {
            method: "POST",
            url: format!("{url}/v1/backup/state"),
            token: Some(token.to_owned()),
            body: Some("{}".to_owned()),
            timeout: PROBE_TIMEOUT,
            accept: "application/json",
            response_bytes_max: RESPONSE_BYTES_MAX,
        };
        let Ok(reply) = host.exchange(request).await else {
            continue;
        };
        let body: Value = serde_json::from_slice(&reply.body).unwrap_or_default();
        if body.get("holdsData").is_some() {
            return Some((url, token));
        }
        // Any other error with a `code` comes from a Sealpost Worker that has accepted the token.
        if reply.status != 401 && body.get("code").is_some() {
            first_accepted = first_accepted.or(Some((url, token)));
        }
    }
    first_accepted.or(pairs.first().copied())
}

/// Lists the local sources (saved files and environment variables) that may hold the secrets needed to restore a
/// backup. Each secret is given as a hash, which the caller compares with the backup's.
pub(super) fn secrets(host: &impl Host) -> Value {
    let project = project(host).unwrap_or_default();
    let environments = project.get("env").and_then(Value::as_object).into_iter().flatten();
    let names = ["deployed".to_owned()]
        .into_iter()
        .chain(environments.map(|(name, _)| format!("deployed-{name}")));
    let files = names
        .map(|name| path(host, &name))
        .filter_map(|path| Some((SavedDeployment::read(host, &path)?, path)));
    let variables = SavedDeployment {
        key_secrets: host.variable("KEY_SECRETS"),
        recipient_secret: host.variable("RECIPIENT_SECRET"),
        ..SavedDeployment::default()
    };
    Value::from_iter(
        files
            .chain([(variables, "the environment".to_owned())])
            .map(|(saved, place)| {
                // `KEY_SECRETS` is a comma-separated list of `name:secret` entries, which a `KeyRing` holds and lists
                // as `accepted`. `RECIPIENT_SECRET` has no name, so it gets one here to fit the parser. `secret_proof`
                // hashes one secret.
                let ring = saved
                    .key_secrets
                    .and_then(|text| KeyRing::parse(text.trim().trim_end_matches([',', ' '])).ok());
                let recipient = saved
                    .recipient_secret
                    .and_then(|text| Secret::parse(&format!("recipient:{}", text.trim())).ok());
                json!({
                    "place": place,
                    "keySecrets": Vec::from_iter(ring.iter().flat_map(KeyRing::accepted).map(secret_proof)),
                    "recipientSecret": recipient.as_ref().map(secret_proof),
                })
            }),
    )
}
