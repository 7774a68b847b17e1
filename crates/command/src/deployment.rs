//! Finds a deployed Worker's URL, operator token and secrets in the project's folder, for example for `--env staging`.
//!
//! There are two sources. `wrangler.toml` is committed, and has each environment's `PUBLIC_URL`. `sealpost deploy` also
//! saves URL, token and secrets in `.sealpost/`, but those local files may be outdated or missing, or be a copy
//! of another environment's. No command uses such a copy.

use anyhow::{Context as _, bail, ensure};
use serde::Deserialize;
use serde_json::{Value, json};

use super::host::{Host, Request};
use super::invocation::RESPONSE_BYTES_MAX;
use sealpost::api::secret_proof;
use sealpost::config::is_production_name;
use sealpost::mail::proof::keys::{KeyRing, Secret};

/// The name by which `--env` takes the local stack.
pub(super) const LOCAL: &str = "local";
const PRODUCTION: &str = "production";
/// The name of the top level of a `wrangler.toml` whose production is another environment.
const TOP_LEVEL: &str = "top-level";
/// What `PUBLIC_URL` contains until the first deployment.
const PLACEHOLDER: &str = "change-me";
/// The timeout of the request that tests whether a URL accepts a token.
const PROBE_TIMEOUT_MS: u32 = 15_000;

/// The content of a file in `.sealpost/`. `sealpost dev` writes `dev.json`, and `sealpost deploy` writes
/// `deployed.json` or `deployed-ENVIRONMENT.json`.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SavedDeployment {
    pub(super) worker_url: Option<String>,
    pub(super) operator_token: Option<String>,
    /// The name of the Worker that was uploaded.
    worker: Option<String>,
    key_secrets: Option<String>,
    recipient_secret: Option<String>,
}

impl SavedDeployment {
    /// Reads the file of the local servers that `sealpost dev` runs.
    pub(super) fn of_dev_server(host: &impl Host) -> Self {
        Self::read(host, "dev").unwrap_or_default()
    }

    fn read(host: &impl Host, name: &str) -> Option<Self> {
        let text = host.read(&path(host, name)).ok()??;
        // Some editors put a byte order mark before the JSON.
        serde_json::from_str(text.trim_start_matches('\u{feff}')).ok()
    }
}

fn path(host: &impl Host, name: &str) -> String {
    let home = host.non_empty_variable("SEALPOST_HOME");
    format!("{}/{name}.json", home.unwrap_or_else(|| in_project(host, ".sealpost")))
}

/// The path of a project file. The Node.js host sets `SEALPOST_PROJECT` if the project is not in the current folder.
fn in_project(host: &impl Host, file: &str) -> String {
    let folder = host.non_empty_variable("SEALPOST_PROJECT");
    folder.map_or_else(|| file.to_owned(), |folder| format!("{folder}/{file}"))
}

/// Parses the project's `wrangler.toml`; `None` if it is missing or invalid.
fn project(host: &impl Host) -> Option<Value> {
    toml::from_str(&host.read(&in_project(host, "wrangler.toml")).ok()??).ok()
}

/// The names and tables of the `[env.NAME]` sections of `wrangler.toml`.
fn environments(project: &Value) -> impl Iterator<Item = (&String, &Value)> {
    project.get("env").and_then(Value::as_object).into_iter().flatten()
}

/// The name of the top level of `wrangler.toml`.
pub(super) fn top_level_name(host: &impl Host) -> &'static str {
    let project = project(host).unwrap_or_default();
    let variable = |name: &str| Some(project.get("vars")?.get(name)?.as_str()?.trim());
    let runs_as_production =
        variable("ENVIRONMENT").is_none_or(is_production_name) || variable("ALLOWED_RECIPIENTS") == Some("*");
    let is_beside_production =
        environments(&project).any(|(name, _)| name == PRODUCTION || (is_production_name(name) && !runs_as_production));
    if is_beside_production { TOP_LEVEL } else { PRODUCTION }
}

/// An environment, with what `wrangler.toml` says about it and what this machine has saved under its name.
struct Environment {
    name: String,
    worker: Option<String>,
    public_url: Option<String>,
    /// The path of `saved`.
    file: String,
    saved: SavedDeployment,
}

impl Environment {
    /// Reads `[env.NAME]`, which may be missing, or the top level for `None`.
    fn read(host: &impl Host, project: &Value, name: Option<&str>) -> Self {
        let table = name.map_or(Some(project), |name| project.get("env")?.get(name));
        let worker_in = |table: &Value| Some(table.get("name")?.as_str()?.to_owned());
        // This is wrangler's default.
        let derived_worker = || Some(format!("{}-{}", worker_in(project)?, name?));
        let file = name.map_or_else(|| "deployed".to_owned(), |name| format!("deployed-{name}"));
        Self {
            name: name.unwrap_or_else(|| top_level_name(host)).to_owned(),
            worker: table.and_then(worker_in).or_else(derived_worker),
            public_url: table.and_then(public_url).map(str::to_owned),
            file: path(host, &file),
            saved: SavedDeployment::read(host, &file).unwrap_or_default(),
        }
    }

    /// The top level, and each `[env.NAME]`.
    fn all(host: &impl Host, project: &Value) -> Vec<Self> {
        let names = environments(project).map(|(name, _)| Some(name.as_str()));
        let names = [None].into_iter().chain(names);
        names.map(|name| Self::read(host, project, name)).collect()
    }

    /// `top-level` and [`top_level_name`] mean the top level, unless an environment has that name.
    fn named(host: &impl Host, project: &Value, name: &str) -> Self {
        let is_top_level =
            [top_level_name(host), TOP_LEVEL].contains(&name) && environments(project).all(|(own, _)| own != name);
        let named = Self::read(host, project, Some(name));
        // Without a valid `wrangler.toml`, only its file shows that an environment has the name.
        let has_only_file = project.is_null() && named.saved.worker_url.is_some();
        if is_top_level && !has_only_file {
            Self::read(host, project, None)
        } else {
            named
        }
    }

    /// The other environment to which its saved file belongs, if any. The Worker's name decides. Where that fits no
    /// environment, as after a renaming, the address decides, and then the token in a file that is in its right place.
    fn other_owner<'a>(&self, all: &'a [Self]) -> Option<&'a Self> {
        let saved = &self.saved;
        let signs: [&dyn Fn(&Self) -> bool; 3] = [
            &|each| is_same([&each.worker, &saved.worker]),
            &|each| is_same([&each.public_url, &saved.worker_url]),
            &|each| {
                is_same([&each.worker, &each.saved.worker])
                    && is_same([&each.saved.operator_token, &saved.operator_token])
            },
        ];
        let mut signs_of_others = signs.into_iter().take_while(|fits| !fits(self));
        signs_of_others.find_map(|fits| all.iter().find(|each| fits(each)))
    }

    fn require_own_file(&self, all: &[Self]) -> anyhow::Result<()> {
        let Some(owner) = self.other_owner(all) else {
            return Ok(());
        };
        let remedy = if owner.saved.worker_url.is_some() && owner.other_owner(all).is_none() {
            format!("Remove it from that folder, and keep {}", owner.file)
        } else {
            format!("Its right name is {}", owner.file)
        };
        bail!(
            "nothing was done: {} has the secrets of {}, and not those of {}. {remedy}. Each environment gets a file of its own from `sealpost deploy`.",
            self.file,
            owner.name,
            self.name
        )
    }
}

fn is_same([one, other]: [&Option<String>; 2]) -> bool {
    one.is_some() && one == other
}

/// Fails if the file that is saved under this environment's name is another environment's.
pub(super) fn require_own_file(host: &impl Host, environment: &str) -> anyhow::Result<()> {
    let project = project(host).unwrap_or_default();
    Environment::named(host, &project, environment).require_own_file(&Environment::all(host, &project))
}

/// Each deployed environment's name with its addresses: the committed one, and the one that this machine has saved.
fn addresses(host: &impl Host) -> Vec<(String, Vec<String>)> {
    let all = Environment::all(host, &project(host).unwrap_or_default());
    let deployed = all.iter().filter_map(|each| {
        let saved = each
            .saved
            .worker_url
            .iter()
            .filter(|_| each.other_owner(&all).is_none());
        let urls = Vec::from_iter(each.public_url.iter().chain(saved).cloned());
        (!urls.is_empty()).then(|| (each.name.clone(), urls))
    });
    deployed.collect()
}

/// The names of the project's deployments. A `wrangler.toml` that cannot be parsed may have one.
pub(super) fn names(host: &impl Host) -> Vec<String> {
    if project(host).is_none() && host.read(&in_project(host, "wrangler.toml")) != Ok(None) {
        return vec![PRODUCTION.to_owned()];
    }
    addresses(host).into_iter().map(|(name, _)| name).collect()
}

/// The name of the deployment at this address. Production's address may have been copied into another environment.
pub(super) fn name_at(host: &impl Host, url: &str) -> Option<String> {
    let at_url = addresses(host)
        .into_iter()
        .filter(|(_, urls)| urls.iter().any(|own| own == url));
    at_url.map(|(name, _)| name).min_by_key(|name| name != PRODUCTION)
}

/// Whether this value of `--env` means the local stack, which it does unless a deployment has taken that name.
pub(super) fn is_local(host: &impl Host, environment: &str) -> bool {
    environment == LOCAL && addresses(host).iter().all(|(name, _)| name != LOCAL)
}

/// Whether several environments, including the top level, have this `PUBLIC_URL`.
fn is_shared(project: &Value, url: &str) -> bool {
    let tables = environments(project).map(|(_, table)| table).chain([project]);
    tables.filter(|table| public_url(table) == Some(url)).count() > 1
}

/// Finds the URL and token for an environment of `wrangler.toml`. `token` is the one that the user supplied.
pub(super) async fn find(
    host: &impl Host,
    environment: &str,
    token: Option<String>,
) -> anyhow::Result<(String, String)> {
    let project = project(host).unwrap_or_default();
    let is_production = environment == PRODUCTION;
    let all = Environment::all(host, &project);
    let own = Environment::named(host, &project, environment);
    own.require_own_file(&all)?;
    let saved = &own.saved;
    // A shared `PUBLIC_URL` was probably copied, and would send a command meant for staging to production.
    let configured_url = own
        .public_url
        .as_deref()
        .filter(|url| is_production || !is_shared(&project, url));
    // A custom address may have passed to another environment since it was saved.
    let is_given_away =
        own.public_url != saved.worker_url && all.iter().any(|each| each.public_url == saved.worker_url);
    let urls = [configured_url, saved.worker_url.as_deref().filter(|_| !is_given_away)];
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
    Ok((url.to_owned(), token.to_owned()))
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
    if let [only_pair] = pairs {
        return Some(*only_pair);
    }
    let mut first_accepted = None;
    for &(url, token) in pairs {
        // This endpoint changes nothing, and checks the token even while the database is unavailable. Only an admin
        // gets the response with `holdsData`.
        let request = Request {
            method: "POST",
            url: format!("{url}/v1/backup/state"),
            token: Some(token.to_owned()),
            body: Some("{}".to_owned()),
            timeout_ms: PROBE_TIMEOUT_MS,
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
    let mut names = vec!["deployed".to_owned()];
    names.extend(environments(&project).map(|(name, _)| format!("deployed-{name}")));
    let mut sources = Vec::new();
    for name in &names {
        if let Some(saved) = SavedDeployment::read(host, name) {
            sources.push(hashed_secrets(
                &path(host, name),
                saved.key_secrets,
                saved.recipient_secret,
            ));
        }
    }
    sources.push(hashed_secrets(
        "the environment",
        host.variable("KEY_SECRETS"),
        host.variable("RECIPIENT_SECRET"),
    ));
    sources.into()
}

fn hashed_secrets(source: &str, key_secrets: Option<String>, recipient_secret: Option<String>) -> Value {
    // `KEY_SECRETS` is a comma-separated list of `name:secret` entries.
    let ring = key_secrets.and_then(|text| KeyRing::parse(text.trim().trim_end_matches([',', ' '])).ok());
    // `RECIPIENT_SECRET` has no name, so it gets one to fit the parser.
    let recipient = recipient_secret.and_then(|text| Secret::parse(&format!("recipient:{}", text.trim())).ok());
    json!({
        "place": source,
        "keySecrets": Vec::from_iter(ring.iter().flat_map(KeyRing::accepted).map(secret_proof)),
        "recipientSecret": recipient.as_ref().map(secret_proof),
    })
}
