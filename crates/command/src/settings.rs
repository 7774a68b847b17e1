//! Finds the Worker's URL and the operator's token in the arguments, the environment or a configuration file. If
//! neither is given, the command uses the Worker that `sealpost dev` runs in the current folder, where `target.rs` allows
//! that.

use anyhow::Context as _;
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches};
use serde::Deserialize;

use super::args::{non_empty, option};
use super::deployment::{self, LOCAL, SavedDeployment};
use super::host::Host;
use super::target::{self, Unclear};
use super::tools::{TOKEN, URL};

const CONFIG: &str = "config";
pub(super) const ENV: &str = "env";

/// The Worker's address under `npm start`.
const LOCAL_URL: &str = "http://127.0.0.1:8787";

/// The configuration file.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    url: Option<String>,
    token: Option<String>,
}

/// What a request to the Worker needs.
pub(super) struct Settings {
    /// The Worker's address, without a trailing slash.
    pub(super) url: String,
    /// The operator's token.
    pub(super) token: String,
    /// Which Sealpost that is, in words.
    pub(super) description: String,
    /// The flag, after a space, with which an advised command reaches the same Worker. Empty if it needs none.
    pub(super) flag: String,
}

/// The arguments that name the Worker and the token.
pub(super) fn arguments() -> [Arg; 4] {
    [
        option(URL, "URL", "Address of the Worker [default: http://127.0.0.1:8787]").env("SEALPOST_URL"),
        option(
            TOKEN,
            "TOKEN",
            "Operator token; better in the environment or in the file than here",
        )
        .env("SEALPOST_OPERATOR_TOKEN")
        .hide_env_values(true),
        option(
            CONFIG,
            "FILE",
            "TOML file with url and token [default: ~/.config/sealpost/config.toml]",
        )
        .env("SEALPOST_CONFIG"),
        option(
            ENV,
            "ENVIRONMENT",
            "An environment of wrangler.toml, such as production, or local; once the project is deployed, a change needs it or an address. Overrides SEALPOST_URL, and the token if deploy has saved a valid one",
        ),
    ]
}

/// Reads the settings, and names their Sealpost on standard error. `can_change` is true unless the subcommand only reads.
///
/// The command line overrides environment variables, and both override the file. With `--env`, that environment supplies
/// the URL, and the configuration file is not read.
pub(super) async fn read(host: &impl Host, matches: &ArgMatches, can_change: bool) -> anyhow::Result<Settings> {
    let settings = match non_empty(matches, ENV) {
        Some(environment) => by_name(host, matches, &environment).await?,
        None => by_address(host, matches, can_change && target::is_in_earnest(matches))?,
    };
    target::announce(host, &settings.description);
    Ok(settings)
}

async fn by_name(host: &impl Host, matches: &ArgMatches, environment: &str) -> anyhow::Result<Settings> {
    // A variable may be left over from work on another environment, but what is typed is meant.
    let typed =
        |name| non_empty(matches, name).filter(|_| matches.value_source(name) == Some(ValueSource::CommandLine));
    let (url, token) = if deployment::is_local(host, environment) {
        let dev_server = SavedDeployment::of_dev_server(host);
        let running = dev_server.worker_url.zip(typed(TOKEN).or(dev_server.operator_token));
        running
            .context("the local stack does not run in this folder: start `sealpost dev`, or your app's dev server")?
    } else {
        deployment::find(host, environment, non_empty(matches, TOKEN)).await?
    };
    let description = target::describe(Some(environment), Some(&url));
    if typed(URL).is_some_and(|typed| typed.trim_end_matches('/') != url) {
        let message = format!("--env names {description}, and --url another address. Give only one of them.");
        return Err(Unclear(message).into());
    }
    Ok(Settings {
        url,
        token,
        description,
        flag: flag(ENV, environment),
    })
}

fn by_address(host: &impl Host, matches: &ArgMatches, is_change: bool) -> anyhow::Result<Settings> {
    let file = if let Some(path) = non_empty(matches, CONFIG) {
        read_file(host, &path)?.with_context(|| format!("{path} is not there"))?
    } else if let Some(path) = default_path(host) {
        read_file(host, &path)?.unwrap_or_default()
    } else {
        File::default()
    };
    let given_url = non_empty(matches, URL).or(file.url);
    let given_url = given_url.map(|url| url.trim_end_matches('/').to_owned());
    let permission = given_url
        .as_ref()
        .map_or_else(|| target::allow_unnamed_change(host), |_| Ok(()));
    let flag = match permission {
        Err(refusal) if is_change => return Err(refusal.into()),
        Err(_) => flag(ENV, LOCAL),
        Ok(()) => [URL, CONFIG]
            .into_iter()
            .find_map(|name| Some(flag(name, &non_empty(matches, name)?)))
            .unwrap_or_default(),
    };
    let dev_server = SavedDeployment::of_dev_server(host);
    // The dev server's token is never sent to another address.
    let is_for_dev_server = given_url.is_none() || given_url == dev_server.worker_url;
    let url = given_url
        .or(dev_server.worker_url)
        .unwrap_or_else(|| LOCAL_URL.to_owned());
    let token = non_empty(matches, TOKEN).or(file.token);
    let token = token.or_else(|| dev_server.operator_token.filter(|_| is_for_dev_server));
    let token = token.context(if is_for_dev_server {
        "no operator token, because `sealpost dev` does not run in this folder. Start it, or add --env production to ask your deployment. Outside a project, give --url and set SEALPOST_OPERATOR_TOKEN"
    } else {
        "no operator token: set SEALPOST_OPERATOR_TOKEN, or token in the file that --config names"
    })?;
    let environment = if is_for_dev_server {
        Some(LOCAL.to_owned())
    } else {
        deployment::name_at(host, &url)
    };
    Ok(Settings {
        description: target::describe(environment.as_deref(), Some(&url)),
        url,
        token,
        flag,
    })
}

fn flag(name: &str, value: &str) -> String {
    let quote = if value.contains(' ') { "\"" } else { "" };
    format!(" --{name} {quote}{value}{quote}")
}

fn default_path(host: &impl Host) -> Option<String> {
    if let Some(folder) = host.non_empty_variable("XDG_CONFIG_HOME") {
        return Some(format!("{folder}/sealpost/config.toml"));
    }
    let home = host
        .non_empty_variable("HOME")
        .or_else(|| host.non_empty_variable("USERPROFILE"))?;
    Some(format!("{home}/.config/sealpost/config.toml"))
}

/// Parses the configuration file, or returns `None` if it does not exist.
fn read_file(host: &impl Host, path: &str) -> anyhow::Result<Option<File>> {
    let text = match host.read(path) {
        Ok(Some(text)) => text,
        Ok(None) => return Ok(None),
        Err(why) => anyhow::bail!("{path} cannot be read: {why}"),
    };
    // The parser's own message would repeat the line, which may hold the token.
    toml::from_str(&text)
        .map(Some)
        .ok()
        .with_context(|| format!("{path} must be TOML with url and token, each a text"))
}
