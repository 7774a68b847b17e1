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
use super::guard::SCHEMA_VERSION;
use super::hrana::{Hrana, Transport};
use crate::db::row::{FromRow, derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::Clock;
use crate::ports::database::{Database, DatabaseError, Kind, Mode, Repeat, Statement, Transaction};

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

/// Every migration, in order.
// As a constant, its 80 kB would be copied into each crate that uses it.
pub static MIGRATIONS: &[Migration] = &[
    Migration {
        version: 1,
        name: "0001_outbox",
        script: include_str!("../../migrations/0001_outbox.sql"),
        serves_from: 1,
    },
    Migration {
        version: 2,
        name: "0002_hearing_back",
        script: include_str!("../../migrations/0002_hearing_back.sql"),
        serves_from: 1,
    },
    Migration {
        version: 3,
        name: "0003_time_and_identity",
        script: include_str!("../../migrations/0003_time_and_identity.sql"),
        serves_from: 1,
    },
    Migration {
        version: 4,
        name: "0004_flows",
        script: include_str!("../../migrations/0004_flows.sql"),
        serves_from: 1,
    },
    Migration {
        version: 5,
        name: "0005_operate",
        script: include_str!("../../migrations/0005_operate.sql"),
        serves_from: 1,
    },
    Migration {
        version: 6,
        name: "0006_look_for",
        script: include_str!("../../migrations/0006_look_for.sql"),
        serves_from: 1,
    },
    Migration {
        version: 7,
        name: "0007_requests",
        script: include_str!("../../migrations/0007_requests.sql"),
        serves_from: 7,
    },
    Migration {
        version: 8,
        name: "0008_whole_messages",
        script: include_str!("../../migrations/0008_whole_messages.sql"),
        serves_from: 7,
    },
    Migration {
        version: 9,
        name: "0009_events_for_apps",
        script: include_str!("../../migrations/0009_events_for_apps.sql"),
        serves_from: 7,
    },
    Migration {
        version: 10,
        name: "0010_fewer_writes",
        script: include_str!("../../migrations/0010_fewer_writes.sql"),
        serves_from: 7,
    },
    Migration {
        version: 11,
        name: "0011_support",
        script: include_str!("../../migrations/0011_support.sql"),
        serves_from: 7,
    },
    Migration {
        version: 12,
        name: "0012_owners_and_refusals",
        script: include_str!("../../migrations/0012_owners_and_refusals.sql"),
        serves_from: 7,
    },
    Migration {
        version: 13,
        name: "0013_refusals",
        script: include_str!("../../migrations/0013_refusals.sql"),
        serves_from: 7,
    },
    Migration {
        version: 14,
        name: "0014_backups",
        script: include_str!("../../migrations/0014_backups.sql"),
        serves_from: 7,
    },
    Migration {
        version: 15,
        name: "0015_support_answers",
        script: include_str!("../../migrations/0015_support_answers.sql"),
        serves_from: 7,
    },
    Migration {
        version: 16,
        name: "0016_fewer_rows",
        script: include_str!("../../migrations/0016_fewer_rows.sql"),
        serves_from: 7,
    },
    Migration {
        version: 17,
        name: "0017_routing",
        script: include_str!("../../migrations/0017_routing.sql"),
        serves_from: 7,
    },
    Migration {
        version: 18,
        name: "0018_first_copies_and_moves",
        script: include_str!("../../migrations/0018_first_copies_and_moves.sql"),
        serves_from: 7,
    },
    Migration {
        version: 19,
        name: "0019_deletion",
        script: include_str!("../../migrations/0019_deletion.sql"),
        serves_from: 7,
    },
    Migration {
        version: 20,
        name: "0020_recipient_limit",
        script: include_str!("../../migrations/0020_recipient_limit.sql"),
        serves_from: 7,
    },
    Migration {
        version: 21,
        name: "0021_daily_limit",
        script: include_str!("../../migrations/0021_daily_limit.sql"),
        serves_from: 7,
    },
    Migration {
        version: 22,
        name: "0022_waiting",
        script: include_str!("../../migrations/0022_waiting.sql"),
        serves_from: 7,
    },
    Migration {
        version: 23,
        name: "0023_refusals_and_imports",
        script: include_str!("../../migrations/0023_refusals_and_imports.sql"),
        serves_from: 7,
    },
    Migration {
        version: 24,
        name: "0024_first_ids",
        script: include_str!("../../migrations/0024_first_ids.sql"),
        serves_from: 7,
    },
    Migration {
        version: 25,
        name: "0025_events_of_ids",
        script: include_str!("../../migrations/0025_events_of_ids.sql"),
        serves_from: 7,
    },
    Migration {
        version: 26,
        name: "0026_one_state",
        script: include_str!("../../migrations/0026_one_state.sql"),
        serves_from: 7,
    },
];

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
    /// A newer program has migrated this database further than this one knows.
    #[error("the schema is at version {found}, and this program knows {known}: use the newer program")]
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
}

impl fmt::Display for Migrated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let version = self.version;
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

/// Applies what is missing. Safe to run again after any failure, and from two places at once.
pub async fn migrate<T: Transport, C: Clock>(
    database: &Hrana<T, C>,
    migrations: &[Migration],
    now: Millis,
) -> Result<Migrated, MigrateError> {
    database
        .run(Transaction::repeatable_write(vec![Statement::new(
            CREATE_MIGRATIONS_TABLE,
            Vec::new(),
        )]))
        .await?;
    let program_version = migrations.last().map_or(0, |migration| migration.version);
    let found = applied(database).await?.last().map_or(0, |applied| applied.version);
    if found > program_version {
        // `is_applied` is called only for its error: if a recorded script differs from ours, the database belongs to
        // another program, not to a newer one.
        for migration in migrations {
            is_applied(
                database,
                migration,
                &hex::encode(Sha256::digest(migration.script.as_bytes())),
            )
            .await?;
        }
        return Err(MigrateError::Newer {
            found,
            known: program_version,
        });
    }
    let mut migrated = Migrated::default();
    for migration in migrations {
        let sha256 = hex::encode(Sha256::digest(migration.script.as_bytes()));
        if !is_applied(database, migration, &sha256).await? {
            // Keeping space for a backup is pointless until the schema allows one.
            let kind = if i64::from(migration.version) <= BACKUP_SCHEMA_MIN {
                Kind::Backup
            } else {
                Kind::Migration
            };
            match database.run_script(&script(migration, &sha256, now), kind).await {
                Ok(()) => migrated.applied.push(migration.name),
                // Another runner may have been faster, or only the response was lost, so check `schema_migrations`.
                Err(error) => {
                    if !is_applied(database, migration, &sha256).await? {
                        return Err(why_failed(database, migration, error).await);
                    }
                }
            }
        }
        migrated.version = migration.version;
    }
    Ok(migrated)
}

/// Returns the scripts that create the schema in a backup file. The script at index N leads to version N.
pub fn scripts(now: Millis) -> Vec<String> {
    let full_script = |migration: &Migration| script(migration, &hex::encode(Sha256::digest(migration.script)), now);
    Vec::from_iter(
        [CREATE_MIGRATIONS_TABLE.to_owned()]
            .into_iter()
            .chain(MIGRATIONS.iter().map(full_script)),
    )
}

/// Checks whether the cause is Turso's new engine, which alone has the function `turso_version`.
async fn why_failed<D: Database>(database: &D, migration: &Migration, error: DatabaseError) -> MigrateError {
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
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Applied {
    /// Its version.
    pub version: u32,
    /// Its name.
    pub name: String,
    /// When (Unix ms).
    pub applied_at: i64,
}

/// The migrations that the database has had, in order; none if it was never migrated.
pub async fn applied<D: Database>(database: &D) -> Result<Vec<Applied>, DatabaseError> {
    let exists = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name = 'schema_migrations'";
    if read::<()>(database, Statement::new(exists, Vec::new()))
        .await?
        .is_empty()
    {
        return Ok(Vec::new());
    }
    let all = "SELECT version, name, applied_at FROM schema_migrations ORDER BY version";
    read(database, Statement::new(all, Vec::new())).await
}

/// Runs one statement as a read, without assuming that the schema exists.
async fn read<T: FromRow>(database: &impl Database, statement: Statement) -> Result<Vec<T>, DatabaseError> {
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Read, Repeat::Safe);
    let rows = transaction.fetch(statement);
    transaction.run(database).await?.all(&rows)
}

/// Wraps the script and its record in one transaction. The interpolated values are our own, and need no escaping.
fn script(migration: &Migration, sha256: &str, now: Millis) -> String {
    format!(
        "BEGIN IMMEDIATE;\n{}\n;\nINSERT INTO schema_migrations (version, name, sha256, serves_from, applied_at) \
         VALUES ({}, '{}', '{sha256}', {}, {});\nCOMMIT;\n",
        migration.script,
        migration.version,
        migration.name,
        migration.serves_from,
        now.get(),
    )
}

/// Whether the migration is recorded. Fails with `OtherHistory` if it is recorded with a different script hash.
async fn is_applied<D: Database>(database: &D, migration: &Migration, sha256: &str) -> Result<bool, MigrateError> {
    let statement = Statement::new(
        "SELECT sha256 FROM schema_migrations WHERE version = ?1",
        vec![libsql::Value::Integer(i64::from(migration.version))],
    );
    match read::<String>(database, statement).await?.first() {
        None => Ok(false),
        Some(recorded) if recorded == sha256 => Ok(true),
        Some(_) => Err(MigrateError::OtherHistory { name: migration.name }),
    }
}
