//! The Worker's side of `sealpost backup`, which copies the database while it is in use. The command calls, in turn:
//!
//! 1. `begin` starts the backup.
//! 2. `page` reads the tables, a page at a time.
//! 3. `changes` catches up with the rows that have changed meanwhile.
//! 4. `end` ends the backup.
//!
//! If the mails are to move to another database, the command also calls `close`. This database then stops accepting
//! mail, so that the backup lacks nothing.
//!
//! `sealpost restore` uses `mails` to report what going back to a backup would lose.
//!
//! `self.arguments` has the request's arguments, and `self.by` the operator and the time.

use libsql::Value;
use serde_json::{Map, Value as Json, json};

use super::{StepContext, invalid, require_known_schema, require_unmoved};
use crate::db::backup::losses;
use crate::db::backup::read::{self, Reading};
use crate::mail::codes::RefusalCode;
use crate::operate::handler::Failure;
use crate::ports::database::{Database, Rows};

/// The most rows in one response.
const ROWS_MAX: usize = 2_000;
/// Larger than any mail's `seq`, and still exact as a number in the Durable Object's JavaScript.
const SEQ_MAX: i64 = 1 << 52;

impl<D: Database> StepContext<'_, D> {
    /// Starts a backup, unless this database is being restored, or still waits for a backup to be restored into it.
    pub(super) async fn begin(&self) -> Result<Json, Failure> {
        let view = self.view().await?;
        if view.is_restoring() || view.awaited_backup().is_some() {
            // If the mails have moved to another database, report that instead.
            require_unmoved(&view)?;
            let detail = "The database waits for a backup to be restored. Run sealpost restore first.";
            return Err(Failure::refused(RefusalCode::RestoreIncomplete, detail));
        }
        require_known_schema(&view)?;
        let rows_to_read = self.admit_backup().await?;
        // Storing this id lets the Worker reopen the database if this backup closes it; see `src/api/backup/phase.rs`.
        let leave_mails_id = view.unrecorded_leave_mails_id();
        read::begin(
            self.database,
            &view.state,
            &self.arguments.backup,
            leave_mails_id,
            &self.by,
        )
        .await?;
        Ok(json!({ "rowsToRead": rows_to_read }))
    }

    /// Returns the next rows of a table. `after` is the primary key of the last row read, with one value for each key
    /// column.
    pub(super) async fn page(&self) -> Result<Json, Failure> {
        let table = self.table()?;
        let to_sql_value = |part: &Json| {
            let text = part.as_str().map(|text| Value::Text(text.to_owned()));
            text.or(part.as_i64().map(Value::Integer))
        };
        let last_key = Vec::from_iter(
            self.arguments
                .after
                .as_array()
                .into_iter()
                .flatten()
                .filter_map(to_sql_value),
        );
        if !last_key.is_empty() && last_key.len() != table.key.split(',').count() {
            return Err(invalid());
        }
        let rows = read::page(self.database, self.read_options(), table, last_key).await?;
        self.require_reads_left()?;
        Ok(rows_to_json(rows))
    }

    /// Returns the next rows that have changed since the backup began.
    ///
    /// In the response, `keys` has the table and primary key of each changed row, `tables` the rows themselves, and
    /// `sequences` each table's `AUTOINCREMENT` counter. The next request passes `next` as its `after`.
    ///
    /// `remaining` counts the changes still to be read, and `claimed` the mails that are being sent right now. If both
    /// are zero and the database is closed, nothing can change any more, and the backup is final.
    pub(super) async fn changes(&self) -> Result<Json, Failure> {
        let after = self.arguments.after.as_i64().unwrap_or_default();
        let changes = read::changes(self.database, self.read_options(), after, self.config.timing.skew).await?;
        let progress = changes.progress;
        let mut tables = Map::new();
        for (name, rows) in changes.rows.into_iter().filter(|(_, rows)| !rows.rows.is_empty()) {
            tables.insert(name.to_owned(), rows_to_json(rows));
        }
        let mut response = Map::new();
        for (name, value) in [
            ("schemaVersion", changes.version.into()),
            ("next", progress.next.into()),
            ("remaining", progress.remaining.into()),
            ("claimed", progress.claimed.into()),
            (
                "isFinal",
                (progress.has_closed && progress.remaining == 0 && progress.claimed == 0).into(),
            ),
            ("sequences", progress.sequences.into()),
            ("keys", rows_to_json(changes.keys)),
            ("tables", tables.into()),
        ] {
            response.insert(name.to_owned(), value);
        }
        Ok(response.into())
    }

    pub(super) async fn close(&self) -> Result<Json, Failure> {
        let view = self.unmoved_view().await?;
        read::close(self.database, &view.state, &self.arguments.backup, &self.by).await?;
        Ok(json!({}))
    }

    /// Ends the backup. If its file was saved, that is written to the operator log.
    pub(super) async fn end(&self) -> Result<Json, Failure> {
        let saved_by = self.arguments.is_saved.then_some(&self.by);
        read::end(self.database, &self.arguments.backup, saved_by).await?;
        Ok(json!({}))
    }

    /// Lists the mails, newest first, so that a restore can count those that its backup lacks.
    pub(super) async fn mails(&self) -> Result<Json, Failure> {
        // The cursor `after` is the `seq` of the last mail listed. The order is descending, so the next ones have a
        // lower `seq`.
        let before = self.arguments.after.as_i64().unwrap_or(SEQ_MAX);
        Ok(rows_to_json(
            losses::newest_mails(self.database, before, self.read_options().rows_max).await?,
        ))
    }

    fn read_options(&self) -> Reading<'_> {
        Reading {
            backup: &self.arguments.backup,
            rows_max: self.arguments.limit.clamp(1, ROWS_MAX),
            now: self.by.now,
        }
    }
}

/// Encodes rows as JSON arrays, after one with the column names. The schema has only texts and integers, so a blob is a
/// text that was read as bytes because it may be invalid UTF-8.
fn rows_to_json(Rows { columns, rows, .. }: Rows) -> Json {
    let cell = |value| match value {
        Value::Integer(number) => number.into(),
        Value::Text(text) => text.into(),
        Value::Blob(bytes) => String::from_utf8_lossy(&bytes).into(),
        Value::Null | Value::Real(_) => Json::Null,
    };
    let rows = rows.into_iter().map(|row| Json::from_iter(row.into_iter().map(cell)));
    Json::from_iter([Json::from(columns)].into_iter().chain(rows))
}
