//! `POST /v1/backup/{step}`: the internal API behind `sealpost backup`, `restore` and `deploy`.
//!
//! A database is too large for one request, so the command drives the work in small steps, which this file dispatches:
//!
//! - A backup is `begin`, `page` through each table, `changes` until none is left, and `end`.
//! - A restore is `begin-restore`, `clear` and `insert` for each table, `erasures`, `settle` and `finish`. Beforehand,
//!   `mails` lists what it would lose, and `count` what it would delete.
//! - A move to another database adds `close` and `retire`, which `reopen` and `unretire` undo.
//!   `src/api/backup/phase.rs` explains moves.
//!
//! Each command first reads `state`, to decide what is safe.

mod budget;
mod erasures;
mod moves;
mod phase;
mod restore;
mod take;

use serde::Deserialize;
use serde_json::{Value as Json, json};

use self::phase::{DatabaseView, Phase};
use crate::config::{Config, Role};
use crate::db::backup::moves::Move;
use crate::db::backup::{self, Job, REPLACED, Table, load};
use crate::db::guard::{SCHEMA_VERSION, SchemaFit};
use crate::db::migrations::scripts;
use crate::db::operate::operator_log::Attribution;
use crate::http::auth::{self, Operator};
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::proof::keys::{Secret, emails_fingerprint};
use crate::operate::handler::Failure;
use crate::ports::World;
use crate::ports::database::{Database, DatabaseError, DatabaseObject};

/// The longest request (10 MiB): a row of 5 MB, each of whose characters is escaped.
pub(super) const BODY_BYTES_MAX: usize = 10 * 1024 * 1024;

/// The path for attachments in R2. The Worker's entry point transfers their bytes; this module only checks access.
const FILE_PATH: &str = "/v1/backup/file";

/// Runs the step `name`.
pub(super) async fn respond<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    operator: &Operator,
    name: &str,
) -> Result<Response, Failure> {
    let arguments: Arguments = serde_json::from_slice(request.body.unwrap_or_default()).map_err(|_| invalid())?;
    let needs_backup_id = !matches!(name, "state" | "count" | "mails" | "reopen" | "retire" | "unretire");
    // A backup's id has the same format as a mail's.
    let has_backup_id = is_outbox_id(&arguments.backup);
    if needs_backup_id && !has_backup_id {
        return Err(invalid());
    }
    let by = operator.attribution(None, world.now());
    let mut step = StepContext {
        database: world.database(),
        object: world.database_object(),
        config,
        by,
        arguments,
    };
    if step.arguments.deployment.is_some() {
        step.require_deployment()?;
    }
    let result = match name {
        "state" => describe(&step, world.file_store().is_some()).await,
        "count" => step.count().await,
        "mails" => step.mails().await,
        "begin" => step.begin().await,
        "page" => step.page().await,
        "changes" => step.changes().await,
        "close" => step.close().await,
        "end" => step.end().await,
        "begin-restore" => step.begin_restore().await,
        "clear" => step.clear().await,
        "insert" => step.insert().await,
        "erasures" => step.erasures().await,
        "settle" => step.settle().await,
        "finish" => step.finish().await,
        "reopen" => step.reopen().await,
        "retire" => step.retire().await,
        "unretire" => step.unretire().await,
        _ => Err(Response::no_such_endpoint().into()),
    };
    if matches!(&result, Err(Failure::Database(error)) if error.refused_by() == Some(REPLACED)) {
        // `REPLACED` means that another command changed the database's state during this step. If that was a move,
        // return the more helpful error about the move.
        let view = step.view().await?;
        require_unmoved(&view)?;
    }
    let mut response = Response::json(200, ()).uncached();
    response.body = result.map_err(explain_guard)?;
    // A step that has opened the database says so with `isOpen` in its result. `publishes_due` then has the Worker
    // queue the mails that became due while it was closed.
    response.publishes_due = response.body.get("isOpen") == Some(&Json::Bool(true));
    Ok(response)
}

/// The arguments of all steps. Each reads those that it needs.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Arguments {
    /// The backup's id.
    backup: String,
    /// For `insert`: how far the restore has come with these rows.
    position: Option<String>,
    /// The table to read, clear or insert into.
    table: String,
    /// The cursor: the primary key of the last row that was read, or the number of the last change or mail.
    after: Json,
    limit: usize,
    /// For `insert`: the column names of `rows`.
    columns: Vec<String>,
    rows: Vec<Vec<Json>>,
    /// For `erasures` and `settle`: texts that may contain the addresses of erased people.
    words: Vec<String>,
    /// Whether the backup has been written to its file.
    is_saved: bool,
    /// Whether the backup closed its database and was then read to its end.
    is_final: bool,
    /// The backup's row count for each table.
    counts: Json,
    /// The backup's `AUTOINCREMENT` counter for each table.
    sequences: Json,
    /// The version of the Worker that the step is meant for.
    deployment: Option<String>,
    /// The move that `retire` records.
    r#move: Option<Move>,
    /// Whether `retire` may proceed even if mails would be left behind.
    force: bool,
    /// Identifies the move that `unretire` removes, by a number that grows with each change of database.
    epoch: Option<i64>,
}

/// The context of one request. `by` names the operator and the time, for the operator log.
struct StepContext<'a, D> {
    database: &'a D,
    object: Option<&'a dyn DatabaseObject>,
    config: &'a Config,
    by: Attribution<'a>,
    arguments: Arguments,
}

impl<D: Database> StepContext<'_, D> {
    fn table(&self) -> Result<&'static Table, Failure> {
        Table::named(&self.arguments.table).ok_or_else(invalid)
    }

    /// Reads the database's state. A schema that does not fit this Worker is refused.
    async fn view(&self) -> Result<DatabaseView<'_>, Failure> {
        let state = match backup::state(self.database).await {
            Ok(state) if SchemaFit::of(state.version, state.serves_from, SCHEMA_VERSION) == SchemaFit::Fits => state,
            Ok(_) => return Err(DatabaseError::SchemaMismatch.into()),
            // A Durable Object that is too full for its migrations must still be backed up and moved. The backup then
            // has the older schema, which `restore` migrates.
            Err(DatabaseError::Full) => backup::state_as_stored(self.database).await?,
            Err(error) => return Err(error.into()),
        };
        Ok(DatabaseView {
            state,
            config: self.config,
        })
    }

    /// Refuses a step that was meant for another version of the Worker. During a deployment, either may get the
    /// request.
    fn require_deployment(&self) -> Result<(), Failure> {
        if self.arguments.deployment == self.config.deployment {
            return Ok(());
        }
        let detail = "Another version of the Worker has responded. Run the command again.";
        Err(Failure::refused(RefusalCode::BackupReplaced, detail))
    }

    /// Reads the state, and refuses the step if the mails have moved to another database.
    async fn unmoved_view(&self) -> Result<DatabaseView<'_>, Failure> {
        let view = self.view().await?;
        require_unmoved(&view)?;
        Ok(view)
    }
}

/// Refuses to copy rows from or into a newer schema than this Worker's, whose tables and columns it might overlook.
fn require_known_schema(view: &DatabaseView<'_>) -> Result<(), Failure> {
    if view.state.version <= SCHEMA_VERSION {
        return Ok(());
    }
    Err(Failure::refused(
        RefusalCode::OperationInvalid,
        "A newer release has migrated the database, so this Worker cannot copy it whole. Install and deploy that release again. Until then, `turso db export` can save a database at Turso, without the attachments in R2.",
    ))
}

fn require_unmoved(view: &DatabaseView<'_>) -> Result<(), Failure> {
    match view.newer_move() {
        None => Ok(()),
        Some(_) => Err(Failure::refused(
            RefusalCode::DatabaseMoved,
            "The emails have moved to another database, and this is the version before that, or a rollback to it. Wait for the new version, or run sealpost deploy again with the newer database in wrangler.toml.",
        )),
    }
}

fn invalid() -> Failure {
    Failure::refused(
        RefusalCode::OperationInvalid,
        "Use sealpost backup or sealpost restore.",
    )
}

/// Authorises a request to read (GET) or restore (HEAD, PUT) an attachment, and returns its key in the store. Returns
/// `None` for any other request.
pub async fn authorise_file_transfer<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
) -> Option<Result<String, Response>> {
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
        let job = if request.method == "GET" {
            Job::Backup
        } else {
            Job::Restore
        };
        if !backup::has_file(world.database(), job, &id, &key, world.now()).await? {
            return Err(Failure::refused(RefusalCode::NoSuchEntry, "No email has this file."));
        }
        Ok(key)
    };
    Some(key.await.map_err(|failure| explain_guard(failure).respond(world)))
}

/// Returns a hash by which the command compares secrets without seeing them.
///
/// Idempotency keys and suppressed addresses are stored as keyed hashes, so a Worker with other secrets would find none
/// of them in a restored database.
pub fn secret_proof(secret: &Secret) -> String {
    // The text is arbitrary, but cannot change: backup files hold these hashes.
    let fixed_text = "/v1/backup/file";
    emails_fingerprint(secret, fixed_text)
}

/// The step `state`: reports on the database.
async fn describe(step: &StepContext<'_, impl Database>, has_file_store: bool) -> Result<Json, Failure> {
    let view = step.view().await?;
    let DatabaseView { state, config } = &view;
    let tables = Table::of_schema(state.version).map(|table| [table.name, table.key]);
    // The script at index N leads to version N.
    let migrations = (0..=state.version).zip(scripts(step.by.now)).map(|(_, script)| script);
    Ok(json!({
        "phase": view.phase(),
        // Part of the schema guard: without this member, a `deploy` of any release ignores the report, and would upload
        // a Worker that does not fit the schema.
        "isClosed": !matches!(view.phase(), Phase::Empty | Phase::InUse),
        "holdsData": state.holds_data,
        "holdsFiles": state.holds_files,
        // The id of the only backup whose restore loses nothing, or `any_…` if the database was lost.
        "expects": view.lossless_backup(),
        // The id of the backup that must be restored to finish a move.
        "awaits": view.awaited_by_move(),
        "restorePosition": state.restore_position,
        "dayRows": step.describe_budget(),
        // Set if another database has replaced this one.
        "move": view.newer_move(),
        "deployment": config.deployment,
        "createdAt": state.created_at.to_string(),
        "lastBackupAt": backup::read::last_saved_at(step.database).await?,
        // A hash of the secrets that sign the apps' webhooks.
        "appWebhookSha256": config.app_webhook_sha256,
        "deletesOldMails": config.timing.delete_after.is_some(),
        "hasFileStore": has_file_store,
        "keySecrets": Vec::from_iter(config.keys.accepted().map(secret_proof)),
        "recipientSecret": secret_proof(&config.recipient_secret),
        "tables": Vec::from_iter(tables),
        "migrations": Vec::from_iter(migrations),
        "servesFrom": state.serves_from,
    }))
}

/// Turns the failure of a transaction's precondition into a refusal that the user can act on.
fn explain_guard(failure: Failure) -> Failure {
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
            "The database is open, and holds emails that would be lost. Run the command again to see what to do.",
        ),
        Some(load::INCOMPLETE) => Failure::refused(
            RefusalCode::RestoreIncomplete,
            "The database has other rows than the backup, and stays closed. Run sealpost restore again.",
        ),
        _ => failure,
    }
}
