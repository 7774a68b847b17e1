//! Keeps a subcommand from acting on the wrong Sealpost. Each one names its *target* on standard error. In a project
//! with a deployment, a change must be told its target, because a forgotten `--env` would succeed on the local stack.

use clap::ArgMatches;

use super::args::non_empty;
use super::command_line::DRY;
use super::deployment::{self, LOCAL};
use super::host::Host;
use super::settings::ENV;
use super::tools::ENVIRONMENT;

/// The arguments name no target, or two, or they do not fit each other.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(super) struct Unclear(pub(super) String);

/// Whether a subcommand that can change something is meant to.
pub(super) fn is_in_earnest(matches: &ArgMatches) -> bool {
    matches.try_get_one::<bool>(DRY).ok().flatten() != Some(&true)
}

/// Refuses a change that names no target, unless the local stack is all that the project has.
pub(super) fn allow_unnamed_change(host: &impl Host) -> Result<(), Unclear> {
    let flags = Vec::from_iter(deployment::names(host).iter().map(|name| format!("--env {name}")));
    if flags.is_empty() {
        return Ok(());
    }
    Err(Unclear(format!(
        "nothing was changed: this project has a deployment, so say which Sealpost you mean. Add {}, or --env {LOCAL} for the local stack.",
        flags.join(" or ")
    )))
}

/// The target in words, such as `staging at https://mail.example`. Either part may be unknown.
pub(super) fn describe(environment: Option<&str>, url: Option<&str>) -> String {
    let name = match environment {
        Some(LOCAL) => "the local stack",
        Some(name) => name,
        None => "the Sealpost",
    };
    url.map_or_else(
        || name.to_owned(),
        |url| format!("{name} at {}", without_credentials(url)),
    )
}

pub(super) fn announce(host: &impl Host, description: &str) {
    host.print_status(&format!("using {description}"));
}

/// An address without its user, password and query, any of which may be a token.
pub(super) fn without_credentials(url: &str) -> String {
    let url = url.split(['?', '#']).next().unwrap_or_default();
    match (url.split_once("://"), url.rsplit_once('@')) {
        (Some((scheme, _)), Some((_, rest))) => format!("{scheme}://{rest}"),
        (None, Some((_, rest))) => rest.to_owned(),
        (_, None) => url.to_owned(),
    }
}

/// Names the target of `deploy` or `check`. They never act on the local stack, and take the top level by default.
/// Returns the name that was given.
pub(super) fn announce_deployment(host: &impl Host, matches: &ArgMatches) -> anyhow::Result<Option<String>> {
    let given = non_empty(matches, ENVIRONMENT).or_else(|| non_empty(matches, ENV));
    let name = given.as_deref().unwrap_or_else(|| deployment::top_level_name(host));
    deployment::require_own_file(host, name)?;
    announce(host, name);
    Ok(given)
}

/// Names the target of a subcommand of `token`, which finds the address by itself.
pub(super) fn announce_token_store(host: &impl Host, matches: &ArgMatches, is_change: bool) -> anyhow::Result<()> {
    let name = non_empty(matches, ENV);
    match &name {
        Some(name) => deployment::require_own_file(host, name)?,
        None if is_change => allow_unnamed_change(host)?,
        None => {}
    }
    announce(host, &describe(Some(name.as_deref().unwrap_or(LOCAL)), None));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_description_has_a_token() {
        for url in ["https://db.example?authToken=otter", "https://ada:otter@db.example"] {
            assert_eq!(describe(None, Some(url)), "the Sealpost at https://db.example");
        }
    }
}
