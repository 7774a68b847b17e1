//! Finds the Worker's URL and the operator's token in the arguments, the environment or a configuration file. If
//! neither is given, the command uses the Worker that `sealpost dev` runs in the current folder.

use anyhow::Context as _;
use clap::{Arg, ArgMatches};
use serde::Deserialize;

use super::deployment::{self, SavedDeployment};
use super::host::Host;
use super::tools::{TOKEN, URL};

const CONFIG: &str = "config";
pub(super) const ENV: &str = "env";

/// The Worker's address under `npm start`.
const LOCAL: &str = "http://127.0.0.1:8787";

/// The configuration file.
#[derive(Debug, Default, Deserialize)]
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
}

/// The arguments that name the Worker and the token.
pub(super) fn arguments() -> [Arg; 4] {
    [
            Arg::new(URL)
                .long(URL)
                .value_name("URL")
                .env("SEALPOST_URL")
                .help("Address of the Worker [default: http://127.0.0.1:8787]"),
            Arg::new(TOKEN)
                .long(TOKEN)
                .value_name("TOKEN")
                .env("SEALPOST_OPERATOR_TOKEN")
                .hide_env_values(true)
                .help("Operator token; better in the environment or in the file than here"),
            Arg::new(CONFIG)
                .long(CONFIG)
                .env("SEALPOST_CONFIG")
                .value_name("FILE")
                .help("TOML file with url and token [default: ~/.config/sealpost/config.toml]"),
            Arg::new(ENV)
                .long(ENV)
                .value_name("ENVIRONMENT")
                .help("Ask this environment of wrangler.toml, such as production or staging; overrides --url, and --token if deploy has saved a valid one"),
]
}

/// Reads the settings. The command line overrides environment variables, and both override the file.
///
/// With `--env`, the deployment of that name supplies the URL, and the configuration file is not read.
pub(super) async fn read(host: &impl Host, matches: &ArgMatches) -> anyhow::Result<Settings> {
    let given = |name: &str| matches.get_one::<String>(name).filter(|text| !text.is_empty()).cloned();
    if let Some(environment) = given(ENV) {
        return deployment::find(host, &environment, given(TOKEN)).await;
    }
    // A file that the user named must exist (`true`), whereas the default file is optional.
    let file = match given(CONFIG) {
        Some(path) => parse(host, &path, true)?,
        None => match default_path(host) {
            Some(path) => parse(host, &path, false)?,
            None => File::default(),
        },
    };
    let (url, token) = match (given(URL).or(file.url), given(TOKEN).or(file.token)) {
        (None, None) => {
            let dev_server = SavedDeployment::of_dev_server(host);
            (dev_server.worker_url, dev_server.operator_token)
        }
        given => given,
    };
    let url = url.unwrap_or_else(|| LOCAL.to_owned());
    let token = token.context(
        "no operator token: set SEALPOST_OPERATOR_TOKEN, or token in the file that --config names. In the folder where `sealpost dev` runs, none is needed",
    )?;
    Ok(Settings {
        url: url.trim_end_matches('/').to_owned(),
        token,
    })
}

fn default_path(host: &impl Host) -> Option<String> {
    let env_value = |name: &str| host.variable(name).filter(|text| !text.is_empty());
    let folder = env_value("XDG_CONFIG_HOME").or_else(|| {
        Some(format!(
            "{}/.config",
            env_value("HOME").or_else(|| env_value("USERPROFILE"))?
        ))
    })?;
    Some(format!("{folder}/sealpost/config.toml"))
}

/// Parses the configuration file.
fn parse(host: &impl Host, path: &str, must_exist: bool) -> anyhow::Result<File> {
    let text = match host.read(path) {
        Ok(Some(text)) => text,
        Ok(None) if !must_exist => return Ok(File::default()),
        Ok(None) => anyhow::bail!("{path} is not there"),
        Err(why) => anyhow::bail!("{path} cannot be read: {why}"),
    };
    // The parser's own message would repeat the line, which may hold the token.
    toml::from_str(&text)
        .ok()
        .with_context(|| format!("{path} must be TOML with url and token, each a text"))
}
