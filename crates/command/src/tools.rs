//! Declares the arguments and help of the subcommands for projects, deployments, backups and the local stack.
//!
//! Most are implemented in `npm/` by the host, the Node.js process that runs this crate as WebAssembly.

use std::net::SocketAddr;

use clap::{Arg, Command, value_parser};
use clap_complete::Shell;

use super::args::{flag, option};
use super::command_line::{DRY, JSON};
use super::settings;

/// The names of the options `--url` and `--token`, which refer to the database in `migrate`, and to the Worker
/// elsewhere.
pub(super) const URL: &str = "url";
pub(super) const TOKEN: &str = "token";
/// The subcommands that the host runs against a Worker.
pub(super) const BACKUP: &str = "backup";
pub(super) const RESTORE: &str = "restore";
pub(super) const MIGRATE: &str = "migrate";
/// The subcommands that find their deployment by themselves, and the argument by which the first two take it.
pub(super) const DEPLOY: &str = "deploy";
pub(super) const CHECK: &str = "check";
pub(super) const TOKENS: &str = "token";
pub(super) const ENVIRONMENT: &str = "environment";
/// The argument of `migrate`, and its value that changes nothing.
pub(super) const VERB: &str = "verb";
pub(super) const STATUS: &str = "status";
pub(super) const COMPLETIONS: &str = "completions";
pub(super) const SHELL: &str = "shell";

/// The highest latency that the mock provider can simulate, in milliseconds.
const PROVIDER_LATENCY_MS_MAX: u64 = 600_000;

/// The longest wait of `deploy`, `check` and `token`, in seconds.
const WAIT_SECONDS_MAX: u64 = 3_600;

/// The subcommands. The host runs all of them but `migrate` and `completions`.
pub(super) fn tools() -> [Command; 10] {
    [
        init(),
        Command::new("dev")
            .about("Runs Worker, queues, database, inbox and preview on this machine until Ctrl-C")
            .after_help(
                "SEALPOST_PORT (8787), SEALPOST_PROVIDER_PORT (8025) and SEALPOST_DB_PORT (8023) set the ports.",
            )
            .subcommands([database(), provider()]),
        Command::new("build").about("Checks families, templates and samples, and writes the Worker and their types"),
        Command::new(DEPLOY)
            .about("Deploys the project to Cloudflare step by step; run it again at any point")
            .args([
                environment(),
                environment_option(),
                wait("180", "How long the new Worker may take to respond at PUBLIC_URL"),
                flag(
                    "leave-mails",
                    "Give up earlier emails, with their idempotency keys and suppressions",
                ),
                flag(
                    "await-backup",
                    "Replace a destroyed database: the new one takes no email until a backup is restored",
                )
                .conflicts_with("leave-mails"),
                flag(DRY, "Print the plan, and change nothing"),
            ]),
        check(),
        token(),
        Command::new(BACKUP)
            .about("Writes the whole database and its files into a SQLite file, while emails flow")
            .arg(file("The file to write; it holds personal data").required(true))
            .arg(flag(
                "close",
                "Close the database at the end, for a move or a restore: it then takes no email",
            ))
            .args(settings::arguments()),
        Command::new(RESTORE)
            .about("Loads a backup into an empty or closed database")
            .args([
                file("The backup").required_unless_present("reopen"),
                flag(
                    "reopen",
                    "Load nothing, and open a database that `backup --close` has closed",
                )
                .conflicts_with("file"),
                // A mail "becomes unknown" if the backup cannot show whether it has been sent since.
                flag(
                    DRY,
                    "Check the file, count the emails that would be dropped or become unknown, and change nothing",
                )
                .conflicts_with("reopen"),
            ])
            .args(settings::arguments()),
        migrate(),
        Command::new(COMPLETIONS)
            .about("Prints a completion script for a shell")
            .arg(
                Arg::new(SHELL)
                    .value_name("SHELL")
                    .required(true)
                    .value_parser(value_parser!(Shell))
                    .help("The shell"),
            ),
    ]
}

fn init() -> Command {
    Command::new("init")
        .about("Writes wrangler.toml, families.toml and templates/ into this folder")
        .after_help("On a terminal it asks for what is not given.")
        .args([
            flag("in-app", "In an app with a wrangler file: write the project into mail/, and connect the app"),
            option(settings::ENV, "ENVIRONMENT", "Add this environment, such as staging, to the new or existing project"),
            option("database", "DATABASE", "Sealpost's own database; cloudflare is a Durable Object, and the default on a terminal or with --in-app; turso needs Workers Paid [default: turso]")
                .value_parser(["cloudflare", "turso"]),
            option("provider", "PROVIDER", "What the emails go out through; Cloudflare Email Service needs no other account [default: resend]")
                .value_parser(["resend", "cloudflare", "ses", "smtp"]),
            option("jurisdiction", "JURISDICTION", "Where Cloudflare must keep the Durable Object and the bucket; changing it later means moving the data")
                .value_parser(["eu", "fedramp"]),
            option("from", "SENDER", "Who the emails are from, such as 'Acme <mail@acme.example>'"),
        ])
}

fn file(help: &'static str) -> Arg {
    option("file", "FILE", help)
}

fn environment() -> Arg {
    Arg::new(ENVIRONMENT)
        .value_name("ENVIRONMENT")
        .help("The environment of wrangler.toml, where it has several")
}

/// The form in which all other subcommands take it.
fn environment_option() -> Arg {
    option(settings::ENV, "ENVIRONMENT", "The same as the argument ENVIRONMENT").conflicts_with(ENVIRONMENT)
}

fn wait(default: &'static str, help: &'static str) -> Arg {
    option("wait", "SECONDS", help)
        .default_value(default)
        .value_parser(value_parser!(u64).range(..=WAIT_SECONDS_MAX))
}

fn check() -> Command {
    Command::new(CHECK)
        .about("Sends one email through a deployment and follows it until it is delivered")
        .args([
            environment(),
            environment_option(),
            option("to", "ADDRESS", "Who gets the email; a no-reply address is never chosen by default [default: Resend's test address; with Cloudflare, your reply address or the sender]"),
            option("family", "FAMILY", "The kind of email; it must have no template [default: notice, or the first that fits]"),
            wait("120", "How long the email may take"),
        ])
}

fn token() -> Command {
    let name = Arg::new("name").value_name("NAME").required(true);
    let wait = wait("60", "How long the Worker may take to apply the change");
    let add = Command::new("add")
        .about("Makes a token and prints it, once")
        .override_usage("sealpost token add <NAME> <--role <ROLE>|--app> [OPTIONS]")
        .args([
            name.clone().help("Whose it is: 1 to 32 letters, digits, - and _"),
            option("role", "ROLE", "For an operator: a viewer sees no personal data, support handles recipients' emails, an admin may do everything")
                .value_parser(["viewer", "support", "admin"])
                .required_unless_present("app"),
            flag("app", "For an app that sends emails").conflicts_with("role"),
            option("rules", "RULES", "What the app is limited to, such as 'mails=own families=receipt per_day=5000'; a further app needs mails=own or mails=shared")
                .conflicts_with("role"),
            wait.clone(),
        ]);
    // With `--json` it is an operation, which also works outside a project.
    let [url, token, config, _] = settings::arguments();
    let list = Command::new("list")
        .about("Lists the tokens with their ids and rules; needs the role admin")
        .arg(flag(JSON, "Print the Worker's response as JSON"))
        .args([url, token, config].map(|argument| argument.requires(JSON)));
    let remove = Command::new("remove")
        .about("Removes one token; needs the role admin")
        .arg(name.help("The token's name, or its id from `token list`"))
        .arg(wait);
    let environment = option(
        settings::ENV,
        "ENVIRONMENT",
        "The deployment, such as production or staging, or local; once the project is deployed, a change needs it",
    );
    Command::new(TOKENS)
        .about("Adds, lists and removes the tokens of apps and operators")
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands([add, list, remove].map(|verb| verb.arg(environment.clone())))
}

fn migrate() -> Command {
    Command::new(MIGRATE)
        .about("Brings a database up to date; safe to run again and from two places at once")
        .args([
            Arg::new(VERB)
                .value_name("VERB")
                .default_value("up")
                .value_parser(["up", STATUS])
                .help("Apply what is missing, or say how far the database is and change nothing"),
            option(
                URL,
                "URL",
                "Address of the database: libsql://…, https://… or http://127.0.0.1:PORT",
            )
            .env("DATABASE_URL")
            .required(true),
            option(TOKEN, "TOKEN", "Token of the database; a local one needs none")
                .env("DATABASE_TOKEN")
                .hide_env_values(true),
        ])
}

fn listen(default: &'static str) -> Arg {
    option(
        "listen",
        "ADDRESS",
        "Address and port to listen on; port 0 takes a free one",
    )
    .default_value(default)
    .value_parser(value_parser!(SocketAddr))
}

fn latency(most: u64) -> Arg {
    option(
        "latency-ms",
        "MS",
        "How long every request waits first, in milliseconds",
    )
    .default_value("0")
    .value_parser(value_parser!(u64).range(..=most))
}

fn database() -> Command {
    Command::new("database")
        .about("Runs the development database: Turso's protocol over HTTP in front of a file")
        .args([
            file("The database file; it is made where it does not exist. Without it, a temporary one"),
            listen("127.0.0.1:8080"),
            latency(u64::MAX),
            option(
                "auth-token",
                "TOKEN",
                "The bearer token that clients must send; without it, anybody may ask",
            )
            .env("SEALPOST_DB_AUTH_TOKEN")
            .hide_env_values(true),
        ])
}

fn provider() -> Command {
    Command::new("provider")
        .about("Runs the mock provider, which responds like Resend and shows an inbox page")
        .args([
            listen("127.0.0.1:8025"),
            file("Where the inbox keeps its emails; without it, they are gone when the server ends"),
            option(
                "project",
                "FOLDER",
                "The folder with families.toml, whose templates the preview shows",
            ),
            option(
                "rate-per-second",
                "COUNT",
                "Requests a second before it responds with 429; 0 for no limit",
            )
            .default_value("10")
            .value_parser(value_parser!(u32)),
            latency(PROVIDER_LATENCY_MS_MAX),
            option(
                "allow-example-domains",
                "BOOL",
                "Whether recipients at example.com and test.com are accepted; the real provider refuses them",
            )
            .default_value("true")
            .value_parser(value_parser!(bool)),
        ])
}
