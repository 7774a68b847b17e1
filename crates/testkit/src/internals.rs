//! Re-exports the internals of Sealpost that a few tests need, so that a refactoring can see which ones tests depend
//! on.
//!
//! Tests of user-visible behaviour should use only [`super::TestWorld`].

use std::collections::BTreeMap;
use std::path::PathBuf;

pub use sealpost::api::BodyReader;
pub use sealpost::db::consume::settle::note_database_failure;
pub use sealpost::db::guard::SCHEMA_VERSION;
pub use sealpost::db::hrana::{Hrana, Reply, Transport, TransportError};
pub use sealpost::db::intake::{record::NewIntent, send_secrets::have_codes_to_repeat};
pub use sealpost::db::migrations::migrate;
pub use sealpost::db::migrations::{MIGRATIONS, MigrateError, Migration};
pub use sealpost::db::monitoring::trial_write::trial_write;
pub use sealpost::db::monitoring::{refusals, samples};
pub use sealpost::db::operate::once;
pub use sealpost::db::relay::prune::prune_early;
pub use sealpost::db::taken_names::check_names;
pub use sealpost::mail::intent::BODY_BYTES_MAX as INTAKE_BYTES_MAX;
pub use sealpost::mail::message::attachment::DATABASE_BYTES_MAX;
pub use sealpost::mail::plan_limit::PlanLimit;
pub use sealpost::mail::proof::confirmation::ConfirmedRequest;
pub use sealpost::mail::proof::confirmation::confirmation;
pub use sealpost::ports::database::{Database, DatabaseError, Guard, Rows, Statement, Transaction};

/// Every statement under `src/db/queries` as it is sent to the database, by the path of its file.
pub fn statements() -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    let mut paths = vec![PathBuf::from(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../src/db/queries"
    ))];
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            let entries = std::fs::read_dir(&path).expect("a folder of statements");
            paths.extend(entries.map(|entry| entry.expect("an entry of the folder").path()));
        } else {
            let file = std::fs::read_to_string(&path).expect("a statement's file");
            found.insert(path.display().to_string(), sealpost::db::statement_text(&file));
        }
    }
    found
}
