//! `sealpost migrate`: applies missing schema migrations to a Turso database, or lists them with `migrate status`. It
//! connects directly to the database, not through the Worker.

use clap::ArgMatches;

use super::args::non_empty;
use super::exit::{DONE, FAILED};
use super::host::{Host, NoReply, Request};
use super::target::{announce, without_credentials};
use super::tools::{STATUS, TOKEN, URL, VERB};
use sealpost::db::hrana::{Hrana, Reply, Transport, TransportError};
use sealpost::db::migrations::{Applied, MIGRATIONS, MigrateError, applied, check_history, migrate};
use sealpost::db::taken_names::check_names;
use sealpost::mail::time::Millis;
use sealpost::ports::database::DatabaseError;

/// The timeout of one database request, including its body. It is long because a migration can be slow.
const TIMEOUT_MS: u32 = 60_000;
/// The size limit for a response.
const RESPONSE_BYTES_MAX: u32 = 16 * 1024 * 1024;

/// The HTTP transport for Hrana, Turso's SQL protocol.
struct Server<H> {
    host: H,
    url: String,
    token: Option<String>,
}

impl<H: Host> Transport for Server<H> {
    async fn post(&self, base_url: Option<&str>, path: &str, body: String) -> Result<Reply, TransportError> {
        let request = Request {
            method: "POST",
            url: format!("{}{path}", base_url.unwrap_or(&self.url).trim_end_matches('/')),
            token: self.token.clone(),
            body: Some(body),
            timeout_ms: TIMEOUT_MS,
            accept: "application/json",
            response_bytes_max: RESPONSE_BYTES_MAX,
        };
        self.host.exchange(request).await.map_err(|error| match error {
            NoReply::TimedOut => TransportError::TimedOut,
            NoReply::Disconnected(_) => TransportError::Disconnected,
        })
    }
}

pub(super) async fn run(host: &impl Host, matches: &ArgMatches) -> anyhow::Result<u8> {
    let server = Server {
        host: host.clone(),
        url: http_url(&non_empty(matches, URL).unwrap_or_default()),
        token: non_empty(matches, TOKEN),
    };
    announce(host, &format!("the database at {}", without_credentials(&server.url)));
    if server.url.starts_with("turso://") {
        return Err(MigrateError::OtherEngine.into());
    }
    let database = Hrana::new(server, host.clone());
    let unread = |error| with_advice(error, "the database could not be asked");
    check_names(&database).await.map_err(unread)?;
    if non_empty(matches, VERB).as_deref() == Some(STATUS) {
        let history = applied(&database).await.map_err(|error| unread(error.into()))?;
        return status(host, &history);
    }
    let migrated = migrate(&database, MIGRATIONS, host.now()).await.map_err(|error| {
        with_advice(
            error,
            "the database is not up to date; running the command again is safe",
        )
    })?;
    host.print_line(&migrated.to_string());
    Ok(DONE)
}

/// Adds advice to an error. `default_advice` is for errors that need nothing more specific.
fn with_advice(error: MigrateError, default_advice: &'static str) -> anyhow::Error {
    let cause = match &error {
        MigrateError::Database(cause) | MigrateError::Failed { error: cause, .. } => cause,
        MigrateError::OtherEngine
        | MigrateError::NamesTaken { .. }
        | MigrateError::Newer { .. }
        | MigrateError::OtherHistory { .. } => {
            return error.into();
        }
    };
    // `Ambiguous` means that no usable response arrived.
    if *cause == DatabaseError::Ambiguous {
        return anyhow::anyhow!(
            "the database does not respond: check DATABASE_URL and the network; running the command again is safe: {error}"
        );
    }
    if cause.plan_limit().is_some() {
        return anyhow::anyhow!("the database refuses the request: look at the usage of your Turso plan ({error})");
    }
    let DatabaseError::Refused { status } = cause else {
        return anyhow::anyhow!("{default_advice}: {error}");
    };
    let advice = match status {
        // Turso responds with 400 to a token that is not a valid JWT.
        400 | 401 => {
            "the database refuses the token: DATABASE_TOKEN is wrong, has expired, or belongs to another database"
        }
        403 => "the database refuses the token: DATABASE_TOKEN may only read, or belongs to another database",
        // The HTTP request succeeded, but its result reports that writes are blocked.
        200 => "the database is read-only",
        _ => "there is no database at this address: check DATABASE_URL",
    };
    anyhow::anyhow!("{advice} ({error}, HTTP {status})")
}

/// Converts a database address to HTTP: `libsql://` and `wss://` mean HTTPS, and `ws://` means HTTP. Quotation marks that a shell
/// or a file left around it are removed.
fn http_url(url: &str) -> String {
    let url = url.trim().trim_matches(['"', '\'']);
    let schemes = [("libsql://", "https://"), ("wss://", "https://"), ("ws://", "http://")];
    let converted = schemes
        .iter()
        .find_map(|(from, to)| Some(format!("{to}{}", url.strip_prefix(from)?)));
    converted.unwrap_or_else(|| url.to_owned())
}

/// Prints whether each migration is applied. Returns a failing exit code if the schema does not fit this
/// program, so that a script can check before deploying.
fn status(host: &impl Host, history: &[Applied]) -> anyhow::Result<u8> {
    let mut lines = Vec::new();
    for migration in MIGRATIONS {
        lines.push(
            match history.iter().find(|applied| applied.version == migration.version) {
                Some(applied) => format!("{}  applied {}", migration.name, Millis::new(applied.applied_at)),
                None => format!("{}  missing", migration.name),
            },
        );
    }
    for applied in history {
        if MIGRATIONS.iter().all(|migration| migration.version != applied.version) {
            lines.push(format!("{}  unknown to this program, which is older", applied.name));
        }
    }
    host.print_line(&lines.join("\n"));
    if check_history(history, MIGRATIONS)? {
        return Ok(DONE);
    }
    host.print_status("the schema is not the one of this program");
    Ok(FAILED)
}
