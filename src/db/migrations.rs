//! Lists the schema's migrations, and applies the missing ones. `sealpost deploy` does this for Turso, and the Worker
//! for its Durable Object.
//!
//! Each migration runs in one transaction with the row that records it. A failure therefore leaves nothing behind, and
//! a concurrent runner waits and then finds the row.
//!
//! The schema is migrated before the new Worker is deployed. A migration that breaks older Workers raises
//! `serves_from`, which makes them refuse all writes.

use core::fmt;

use sha2::{Digest, Sha256};

use super::backup::BACKUP_SCHEMA_MIN;
use super::guard::{SCHEMA_VERSION, SchemaFit};
use super::hrana::{Hrana, Transport};
use crate::db::row::{FromRow, derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::Clock;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat, Statement, Transaction, TransactionKind};

/// One step of the schema's history.
#[derive(Clone, Copy, Debug)]
pub struct Migration {
    /// Its version; without gaps, from 1.
    pub version: u32,
    /// The file's name.
    pub name: &'static str,
    /// The script.
    pub script: &'static str,
    /// The lowest `SCHEMA_VERSION` that a Worker may have and still work with this schema.
    pub serves_from: u32,
}

impl Migration {
    fn sha256(&self) -> String {
        hex::encode(Sha256::digest(self.script))
    }

    /// Wraps the script and its record in one transaction. The interpolated values are our own, and need no escaping.
    fn transaction(&self, now: Millis) -> String {
        format!(
            "BEGIN IMMEDIATE;\n{}\n;\nINSERT INTO schema_migrations (version, name, sha256, serves_from, applied_at) \
             VALUES ({}, '{}', '{}', {}, {});\nCOMMIT;\n",
            self.script,
            self.version,
            self.name,
            self.sha256(),
            self.serves_from,
            now.get(),
        )
    }
}

/// Lists migrations as `version: "NAME"`, grouped by their `serves_from`. Each script is `migrations/NAME.sql`.
macro_rules! migrations {
    ($(serves_from $serves_from:literal { $($version:literal: $name:literal,)* })*) => {
        &[$($(Migration {
            version: $version,
            name: $name,
            script: include_str!(concat!("../../migrations/", $name, ".sql")),
            serves_from: $serves_from,
        },)*)*]
    };
}

/// Every migration, in order.
// As a constant, its 80 kB would be copied into each crate that uses it.
pub static MIGRATIONS: &[Migration] = migrations! {
    serves_from 1 {
        1: "0001_outbox",
        2: "0002_hearing_back",
        3: "0003_time_and_identity",
        4: "0004_flows",
        5: "0005_operate",
        6: "0006_look_for",
    }
    serves_from 7 {
        7: "0007_requests",
        8: "0008_whole_messages",
        9: "0009_events_for_apps",
        10: "0010_fewer_writes",
        11: "0011_support",
        12: "0012_owners_and_refusals",
        13: "0013_refusals",
        14: "0014_backups",
        15: "0015_support_answers",
        16: "0016_fewer_rows",
        17: "0017_routing",
        18: "0018_first_copies_and_moves",
        19: "0019_deletion",
        20: "0020_recipient_limit",
        21: "0021_daily_limit",
        22: "0022_waiting",
        23: "0023_refusals_and_imports",
        24: "0024_first_ids",
        25: "0025_events_of_ids",
        26: "0026_one_state",
        27: "0027_sent_before_external",
        28: "0028_held_mails",
        29: "0029_refused_fields",
        30: "0030_latest_events",
        31: "0031_cheaper_events",
        32: "0032_quotas",
        33: "0033_blame",
        34: "0034_stopped_mail",
        35: "0035_arrival",
    }
    serves_from 36 {
        36: "0036_open_originals",
    }
    serves_from 37 {
        37: "0037_scopes",
        38: "0038_commit_times",
        39: "0039_commit_order",
        40: "0040_key_changes",
        41: "0041_recipients",
    }
    serves_from 42 {
        42: "0042_alarms",
    }
};

/// `SCHEMA_VERSION` must be that of the newest migration.
const _: () = assert!(matches!(MIGRATIONS, [.., newest] if newest.version as i64 == SCHEMA_VERSION));

/// Why a database could not be brought up to date.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MigrateError {
    /// The database refused, or its response was lost. Running the command again is always safe.
    #[error("{0}")]
    Database(#[from] DatabaseError),
    /// A migration failed; nothing of it was applied.
    #[error("migration {name} failed and was rolled back ({error})")]
    Failed {
        /// The migration.
        name: &'static str,
        /// The database's error.
        error: DatabaseError,
    },
    /// The server runs Turso's new engine, which does not support this schema.
    #[error(
        "this database runs on Turso's new engine (--tursodb), and Sealpost needs libSQL: make one with `turso db create NAME`, without that flag"
    )]
    OtherEngine,
    /// An app keeps its own tables in the database, and some have names that Sealpost needs.
    #[error(
        "the database already has its own {names}, and Sealpost needs those names. Nothing was written to it. Give Sealpost a database of its own, which `turso db create NAME` makes, as DATABASE_URL. The app's table sealpost_outbox can stay in this one"
    )]
    NamesTaken {
        /// The names, separated by commas.
        names: String,
    },
    /// A newer release has migrated this database, and dropped support for this one.
    #[error(
        "schema {found} no longer supports this release, which has schema {known}: install the newer release again"
    )]
    Newer {
        /// The schema's version.
        found: u32,
        /// The newest version of this program.
        known: u32,
    },
    /// The database has applied a different script under the same version number.
    #[error(
        "migration {name} is recorded with another content: this database belongs to another version of the program"
    )]
    OtherHistory {
        /// The migration.
        name: &'static str,
    },
}

/// The result of migrating.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Migrated {
    /// Migrations that ran now.
    pub applied: Vec<&'static str>,
    /// The schema's version.
    pub version: u32,
    /// Whether a newer release has migrated the database further.
    pub is_newer: bool,
}

impl fmt::Display for Migrated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let version = self.version;
        if self.is_newer {
            return write!(f, "schema {version} is of a newer release, and still supports this one");
        }
        if self.applied.is_empty() {
            return write!(f, "schema {version} is up to date");
        }
        write!(f, "schema {version} now; applied {}", self.applied.join(", "))
    }
}

const CREATE_MIGRATIONS_TABLE: &str = "CREATE TABLE IF NOT EXISTS schema_migrations (
  version INTEGER NOT NULL PRIMARY KEY,
  name TEXT NOT NULL,
  sha256 TEXT NOT NULL,
  serves_from INTEGER NOT NULL,
  applied_at INTEGER NOT NULL
) STRICT";

/// Applies the missing migrations in order. Safe to run again after any failure, and from two places at once.
///
/// `Hrana` is the client for libSQL's protocol of that name.
pub async fn migrate<T: Transport, C: Clock>(
    database: &Hrana<T, C>,
    migrations: &[Migration],
    now: Millis,
) -> Result<Migrated, MigrateError> {
    let create_table = Statement::new(CREATE_MIGRATIONS_TABLE, Vec::new());
    database.run(Transaction::repeatable_write(vec![create_table])).await?;
    let history = applied(database).await?;
    check_history(&history, migrations)?;
    let found = history.last().map_or(0, |applied| applied.version);
    let known = migrations.last().map_or(0, |migration| migration.version);
    let mut migrated = Migrated {
        applied: Vec::new(),
        version: found.max(known),
        is_newer: found > known,
    };
    for migration in migrations {
        let is_in_history = history.iter().any(|applied| applied.version == migration.version);
        if !is_in_history && !is_applied(database, migration).await? {
            // The kind matters in a nearly full Durable Object. A `Migration` is refused unless it leaves space to take
            // a backup. But no backup is possible before the schema `BACKUP_SCHEMA_MIN`, so the migrations that lead
            // there count as preparing a `Backup`, which may use all the space.
            let kind = if i64::from(migration.version) <= BACKUP_SCHEMA_MIN {
                TransactionKind::Backup
            } else {
                TransactionKind::Migration
            };
            match database.run_script(&migration.transaction(now), kind).await {
                Ok(()) => migrated.applied.push(migration.name),
                // Another runner may have been faster, or only the response was lost, so check `schema_migrations`.
                Err(error) => {
                    if !is_applied(database, migration).await? {
                        return Err(why_failed(database, migration, error).await);
                    }
                }
            }
        }
    }
    Ok(migrated)
}

/// Returns whether a program with these migrations can use the database as it is. Fails if migrating would not help.
pub fn check_history(history: &[Applied], migrations: &[Migration]) -> Result<bool, MigrateError> {
    // This comes first, because advising a newer release is right only if both have the same history.
    for migration in migrations {
        let differs = |applied: &Applied| applied.version == migration.version && applied.sha256 != migration.sha256();
        if history.iter().any(differs) {
            return Err(MigrateError::OtherHistory { name: migration.name });
        }
    }
    let known = migrations.last().map_or(0, |migration| migration.version);
    let (found, serves_from) = history
        .last()
        .map_or((0, 0), |newest| (newest.version, newest.serves_from));
    match SchemaFit::of(found.into(), serves_from, known.into()) {
        SchemaFit::Behind => Ok(false),
        SchemaFit::Fits => Ok(true),
        SchemaFit::TooNew => Err(MigrateError::Newer { found, known }),
    }
}

/// Returns the scripts that create the schema in a backup file. The script at index N leads to version N.
pub fn scripts(now: Millis) -> Vec<String> {
    let mut scripts = vec![CREATE_MIGRATIONS_TABLE.to_owned()];
    scripts.extend(MIGRATIONS.iter().map(|migration| migration.transaction(now)));
    scripts
}

/// Checks whether the cause is Turso's new engine, which alone has the function `turso_version`.
async fn why_failed(database: &impl Database, migration: &Migration, error: DatabaseError) -> MigrateError {
    let statement = Statement::new("SELECT turso_version()", Vec::new());
    match database.run(Transaction::read(vec![statement])).await {
        Ok(_) => MigrateError::OtherEngine,
        Err(_) => MigrateError::Failed {
            name: migration.name,
            error,
        },
    }
}

/// A migration that a database has had.
#[derive_with(row)]
pub struct Applied {
    /// Its version.
    pub version: u32,
    /// Its name.
    pub name: String,
    /// The hash of its script.
    pub sha256: String,
    /// The lowest `SCHEMA_VERSION` that it supports.
    pub serves_from: i64,
    /// When (Unix ms).
    pub applied_at: i64,
}

/// The migrations that the database has had, in order; none if it was never migrated.
pub async fn applied(database: &impl Database) -> Result<Vec<Applied>, DatabaseError> {
    let exists = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name = 'schema_migrations' LIMIT 1";
    if read::<()>(database, Statement::new(exists, Vec::new()))
        .await?
        .is_empty()
    {
        return Ok(Vec::new());
    }
    let all = "SELECT version, name, sha256, serves_from, applied_at FROM schema_migrations ORDER BY version";
    read(database, Statement::new(all, Vec::new())).await
}

/// Runs one statement as a read, without assuming that the schema exists.
pub(super) async fn read<T: FromRow>(database: &impl Database, statement: Statement) -> Result<Vec<T>, DatabaseError> {
    let transaction = TransactionBuilder::without_schema_guard(Mode::Read, Repeat::Safe);
    transaction.query(database, statement).await?.decode()
}

/// Whether the migration is recorded. Fails with `OtherHistory` if it is recorded with a different script hash.
async fn is_applied(database: &impl Database, migration: &Migration) -> Result<bool, MigrateError> {
    let statement = Statement::new(
        "SELECT sha256 FROM schema_migrations WHERE version = ?1",
        vec![libsql::Value::Integer(i64::from(migration.version))],
    );
    match read::<String>(database, statement).await?.first() {
        None => Ok(false),
        Some(recorded) if *recorded == migration.sha256() => Ok(true),
        Some(_) => Err(MigrateError::OtherHistory { name: migration.name }),
    }
}
