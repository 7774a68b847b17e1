//! Parts of the program's inside that a few tests still name. A test of what users see needs none of them: see
//! [`super::TestWorld`]. Whoever replaces such a part changes this list and the tests that use it.

pub use sealpost::api::body_bytes_max;
pub use sealpost::db::guard::SCHEMA_VERSION;
pub use sealpost::db::hrana::{Hrana, Reply, Transport, TransportError};
pub use sealpost::db::migrations::migrate;
pub use sealpost::db::migrations::{MIGRATIONS, MigrateError, Migration};
pub use sealpost::db::operate::once;
pub use sealpost::db::watch::samples;
pub use sealpost::mail::intent::BODY_BYTES_MAX as INTAKE_BYTES_MAX;
pub use sealpost::mail::message::attachment::ATTACHMENT_BYTES_MAX;
pub use sealpost::mail::proof::confirmation::ConfirmedRequest;
pub use sealpost::mail::proof::confirmation::confirmation;
pub use sealpost::ports::database::{Database, DatabaseError, Rows, Statement, Transaction};
