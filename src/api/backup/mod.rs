//! `/v1/backup/{step}`: the steps that `sealpost backup` and `sealpost restore` take (`npm/backup/`). They are no public API.

mod moves;
mod phase;
mod restore;
mod take;

use serde::Deserialize;
use serde_json::{Value as Json, json};

use self::phase::Phase;
use crate::config::{Config, Role};
use crate::db::backup::moves::Move;
use crate::db::backup::{self, REPLACED, State, TABLES, Table, load};
use crate::db::guard::SCHEMA_VERSION;
use crate::db::migrations::scripts;
use crate::db::operate::operator_log::Attribution;
use crate::http::auth::{self, Operator};
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::proof::keys::{Secret, emails_fingerprint};
use crate::operate::handler::Failure;
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, World};

/// The longest request (10 MiB): a row of 5 MB, each of whose characters is escaped.
pub(super) const BODY_BYTES_MAX: usize = 10 * 1024 * 1024;

/// The path of the files in the store. Their bytes pass the core by.
const FILE_PATH: &str = "/v1/backup/file";

/// The arguments of all steps. Each reads those that it needs.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Arguments {
    /// The backup's id.
    backup: String,
    table: String,
    /// The key of the last row that was read, or the number of the last change.
    after: Json,
    limit: usize,
    columns: Vec<String>,
    rows: Vec<Vec<Json>>,
    ids: Vec<String>,
    /// Whether the backup has been written to its file.
    is_saved: bool,
    /// Whether the backup closed its database and was then read to its end.
    is_final: bool,
    /// The backup's number of rows in each table, and the last number that each has given out.
    counts: Json,
    sequences: Json,
    /// The version of the Worker that the step is meant for.
    deployment: Option<String>,
    /// A move, and whether it may leave mails behind.
    r#move: Option<Move>,
    force: bool,
    /// The move to forget.
    epoch: Option<i64>,
}

/// What a step works with.
struct Step<'a, W> {
    world: &'a W,
    config: &'a Config,
    by: Attribution<'a>,
    arguments: Arguments,
}

impl<W: World> Step<'_, W> {
    fn table(&self) -> Result<&'static Table, Failure> {
        Table::named(&self.arguments.table).ok_or_else(invalid)
    }

    /// Where the database stands. A newer schema could have tables and columns that this program would leave out.
    async fn state(&self) -> Result<State, Failure> {
        let state = backup::state(self.world.database()).await?;
        if state.version == SCHEMA_VERSION {
            Ok(state)
        } else {
            Err(DatabaseError::SchemaMismatch.into())
        }
    }

    fn require_deployment(&self) -> Result<(), Failure> {
        if self.arguments.deployment == self.config.deployment {
            return Ok(());
        }
        let detail = "Another version of the Worker has responded. Run the command again.";
        Err(Failure::refused(RefusalCode::BackupReplaced, detail))
    }

    fn require_unmoved(&self, state: &State) -> Result<(), Failure> {
        match self.moved(state) {
            None => Ok(()),
            Some(_) => Err(Failure::refused(
                RefusalCode::DatabaseMoved,
                "The mails have moved to another database, and this is the version before that, or a rollback to it. Wait for the new version, or run sealpost deploy again with the newer database in wrangler.toml.",
            )),
        }
    }

    /// Where the database stands, for a step that a move forbids. Its transaction runs only while that is still so.
    async fn unmoved_state(&self) -> Result<State, Failure> {
        let state = self.state().await?;
        self.require_unmoved(&state).map(|()| state)
    }
}

fn invalid() -> Failure {
    Failure::refused(
        RefusalCode::OperationInvalid,
        "Use sealpost backup or sealpost restore.",
    )
}

/// Runs one step.
pub(super) async fn respond<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    operator: &Operator,
    name: &str,
) -> Result<Response, Failure> {
    let arguments: Arguments = serde_json::from_slice(request.body.unwrap_or_default()).map_err(|_| invalid())?;
    if !is_outbox_id(&arguments.backup)
        && !matches!(
            name,
            "state" | "mails" | "canceled" | "erasures" | "reopen" | "retire" | "unretire"
        )
    {
        return Err(invalid());
    }
    let by = operator.attribution(None, world.clock().now());
    let mut step = Step {
        world,
        config,
        by,
        arguments,
    };
    if step.arguments.deployment.is_some() {
        step.require_deployment()?;
    }
    let result = match name {
        "state" => describe(&step).await,
        "mails" => take::mails(&step).await,
        "canceled" => take::canceled(&step).await,
        "erasures" => take::erasures(&step).await,
        "begin" => take::begin(&step).await,
        "page" => take::page(&step).await,
        "changes" => take::changes(&step).await,
        "close" => take::close(&step).await,
        "end" => take::end(&step).await,
        "begin-restore" => restore::begin(&step).await,
        "clear" => restore::clear(&step).await,
        "insert" => restore::insert(&mut step).await,
        "finish" => restore::finish(&step).await,
        "reopen" => restore::reopen(&step).await,
        "retire" => moves::retire(&step).await,
        "unretire" => moves::unretire(&step).await,
        _ => Err(Response::no_such_endpoint().into()),
    };
    if matches!(&result, Err(Failure::Database(error)) if error.refused_by() == Some(REPLACED)) {
        // What took the step's place may be a move.
        step.unmoved_state().await?;
    }
    let mut response = Response::json(200, ()).with_header("cache-control", "no-store");
    response.body = result.map_err(explained)?;
    // What has become due while the database was closed need not wait for a tick.
    response.sweeps = response.body.get("isOpen") == Some(&Json::Bool(true));
    Ok(response)
}

/// If the request is for a file of a backup: the file's key in the store, or the refusal. GET reads it; HEAD and PUT restore it.
pub async fn file_key<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Option<Result<String, Response>> {
    if request.path != FILE_PATH || !matches!(request.method, "GET" | "HEAD" | "PUT") {
        return None;
    }
    let key = async {
        auth::operator(&config.operators, request)?.require(Role::Admin)?;
        let [id, key] = ["backup", "key"].map(|name| request.parameter(name).unwrap_or_default());
        if world.file_store().is_none() {
            return Err(Failure::refused(
                RefusalCode::FilesUnavailable,
                "The Worker has no binding FILES.",
            ));
        }
        match backup::has_file(
            world.database(),
            &id,
            request.method != "GET",
            &key,
            world.clock().now(),
        )
        .await?
        {
            true => Ok(key),
            false => Err(Failure::refused(RefusalCode::NoSuchEntry, "No mail has this file.")),
        }
    };
    Some(key.await.map_err(|failure| explained(failure).respond(world)))
}

/// A hash that is equal where the secrets are. With other secrets, a restored database would find no key and no suppression.
pub fn secret_proof(secret: &Secret) -> String {
    emails_fingerprint(secret, FILE_PATH)
}

/// Where the database stands, and what a backup of it is made of.
async fn describe<W: World>(step: &Step<'_, W>) -> Result<Json, Failure> {
    let (state, config) = (step.state().await?, step.config);
    let tables = TABLES.iter().map(|table| [table.name, table.key]);
    let phase = step.phase(&state);
    Ok(json!({
        "phase": phase,
        "holdsData": state.holds_data,
        "holdsFiles": state.holds_files,
        "isClosed": state.is_closed || step.awaited(&state).is_some(),
        "expects": step.expected(&state),
        "awaits": step.awaited_by_move(&state),
        "isInUse": state.holds_data && !state.is_closed,
        "isLoading": state.loading.is_some(),
        "mayReopen": phase == Phase::Closed,
        "move": step.moved(&state),
        "deployment": config.deployment,
        "createdAt": state.created_at.to_string(),
        "lastBackupAt": backup::read::last_saved_at(step.world.database()).await?,
        "keepsSuppressions": true,
        "appWebhookSha256": config.app_webhook_sha256,
        "hasFileStore": step.world.file_store().is_some(),
        "keySecrets": Vec::from_iter(config.keys.accepted().map(secret_proof)),
        "recipientSecret": secret_proof(&config.recipient_secret),
        "tables": Vec::from_iter(tables),
        "migrations": scripts(step.by.now),
    }))
}

/// Turns the refusal of a guard into its response.
fn explained(failure: Failure) -> Failure {
    let Failure::Database(error) = &failure else {
        return failure;
    };
    match error.refused_by() {
        Some(REPLACED) => Failure::refused(
            RefusalCode::BackupReplaced,
            "Another backup or restore has begun, or this one was idle for an hour. Begin again.",
        ),
        Some(load::IN_USE) => Failure::refused(
            RefusalCode::DatabaseInUse,
            "The database is open, and holds mails that would be lost. Run the command again to see what to do.",
        ),
        Some(load::INCOMPLETE) => Failure::refused(
            RefusalCode::RestoreIncomplete,
            "The database has other rows than the backup, and stays closed. Run sealpost restore again.",
        ),
        _ => failure,
    }
}
