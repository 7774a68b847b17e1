//! The tables that a backup copies and a restore loads, with the key and row size by which each is read in pages.

/// One table.
#[derive(Clone, Copy, Debug)]
pub struct Table {
    /// Its name.
    pub name: &'static str,
    /// The columns of its primary key, separated by commas.
    pub key: &'static str,
    /// An SQL expression for the size of the long texts in a row `t`, if it has any. It limits the size of a page.
    pub(super) size_sql: Option<&'static str>,
    /// The select list for a row `t`.
    pub(super) columns: &'static str,
    /// The schema version that added the table. It need only be set if that is later than `BACKUP_SCHEMA_MIN`.
    since: i64,
}

/// The `size_sql` of the tables with a long `body`. If the database is a Durable Object, such a body is stored outside
/// its row, where `length()` cannot measure it. So these use the sizes that are recorded in `outbox`.
const MAIL_BYTES: &str = "(SELECT letter_bytes FROM outbox WHERE id = t.outbox_id)";
const REQUEST_BYTES: &str = "(SELECT sum(request_bytes) FROM outbox WHERE request_id = t.id)";

/// Every table with data, each after those that it refers to.
pub const TABLES: &[Table] = &[
    // One row for each mail, with its state and the lease of the Worker that is sending it. No text exceeds 2 kB.
    table("outbox", "seq"),
    // The hashed keys that identify a repeated request.
    table("intent_keys", "key"),
    // The last request with which an app has replaced or canceled the mails of a key.
    Table {
        since: 40,
        ..table("outbox_key_changes", "key")
    },
    // A mail's recipients and content, including one-time codes.
    table("letters", "outbox_id").with_bytes(MAIL_BYTES),
    // An attachment's bytes, or its key in R2 and its SHA-256.
    table("attachments", "outbox_id,position").with_bytes(MAIL_BYTES),
    // The exact bytes of a call to the provider, for 1 to 100 mails, stored so that a retry is identical.
    table("provider_requests", "id").with_bytes(REQUEST_BYTES),
    // One mail's part in one call, written before the call.
    table("attempts", "id").with_bytes("length(t.reply)"),
    // Changes of state, and events for the app.
    table("events", "seq"),
    // Provider events. `outbox_id` is NULL until the event's mail is found.
    table("receipts", "event_id").with_bytes("length(t.details)"),
    // The hashed recipients of a mail that has several.
    table("outbox_recipients", "outbox_id,position"),
    // Finds mails with one-time codes by their hashed deduplication key (`fact`), so that a corrected version of a mail
    // can repeat the codes.
    table("letter_secrets", "fact,outbox_id"),
    // Recipients who must not get one family, or any (`*`). A lifted suppression keeps its row.
    table("suppressions", "recipient_hash,family"),
    // Each change of a suppression, written by triggers.
    table("suppression_history", "seq"),
    // The pause of a family, a provider or all mail.
    table("pauses", "scope"),
    // An operator's shorter pause, which takes over when the longer one is lifted.
    table("pauses_behind", "scope,reason"),
    // The next free slot of each rate limit.
    table("pace", "name"),
    // The quarantine: unreadable input, invalid rows of `letterbox`, and stored mails that could not be read.
    table("parking", "hash").with_bytes("length(t.body)"),
    // The last run of the relay.
    table("relay_health", "id"),
    // The operators' actions, as a hash chain.
    table("operator_log", "seq"),
    // The ids of finished operations and of ended dashboard sessions.
    table("operator_orders", "id"),
    // The counts of each request with which an app submitted a backlog.
    table("replays", "seq"),
    // Each family's counters.
    table("tallies", "name,family"),
    // When each app last swept its outbox.
    Table {
        since: 42,
        ..table("outbox_sweeps", "app")
    },
    // These five tables hold the records of the built-in web forms and invitations.
    table("leads", "email"),
    table("form_submissions", "id").with_bytes("length(t.fields)"),
    table("applications", "seq").with_bytes("length(t.message)"),
    table("invitations", "seq"),
    table("pledges", "id"),
    // Apps insert mail requests here directly, so the request (`intent`) may be invalid UTF-8 and is read as bytes.
    Table {
        columns: "t.seq, t.id, CAST(t.intent AS BLOB) AS intent, t.created_at, t.closed_at, t.outbox_id, t.secret, t.refused, t.edits",
        ..table("letterbox", "seq").with_bytes("length(t.intent)")
    },
    // The raised alarms.
    table("alarms", "code"),
    // The stalls that some of them report.
    Table {
        since: 32,
        ..table("outbox_stalls", "scope,app,code")
    },
    // The alarms that have ended in the last week.
    Table {
        since: 32,
        ..table("outbox_ended_alarms", "until,code")
    },
    // Each day's counts of recorded, existing and sent mails.
    table("reconciliations", "day"),
    // The dashboard's chart, in steps of ten minutes.
    table("samples", "at"),
    // The progress of the search for orphaned files in R2.
    table("outbox_file_sweep", "id"),
    // The start of the apps' event feed, and the webhook's position in `events`.
    table("outbox_feed", "id"),
    // Events that an app has not accepted yet.
    table("outbox_deliveries", "event_seq"),
    // Each family's daily results. The relay counts them, so sending a mail writes no row here.
    table("outbox_rates", "day,family"),
    // How far `events` has been counted into `outbox_rates`.
    table("outbox_rates_position", "id"),
    // Counts of refused requests.
    table("outbox_refusals", "app,code"),
    // The hashed recipients of refused mails.
    Table {
        since: 23,
        ..table("outbox_refused_mails", "recipient_hash,app,family,code")
    },
    // A provider's unexplained refusals since it last accepted a mail.
    table("outbox_streaks", "provider"),
    // What is known of a provider's quota since it has refused for it.
    Table {
        since: 32,
        ..table("outbox_quotas", "provider")
    },
    // The progress of `DELETE_AFTER_DAYS`.
    table("outbox_deletion", "id"),
    // The recipient and family of deleted mails, so that unsubscribe links that contain only a mail's id keep working.
    table("outbox_links", "outbox_id"),
    // For the limit `max_per_recipient`: when each mail was counted for a recipient, or that the limit stopped it.
    table("outbox_recipient_counts", "outbox_id,recipient_hash"),
    // For the apps' daily quota `per_day`. Depending on `kind`, a row is an app's usage on one day, a mail that has
    // been charged, or a reservation for a mail that had waited for quota.
    table("outbox_daily_counts", "kind,day,name"),
];

const fn table(name: &'static str, key: &'static str) -> Table {
    Table {
        name,
        key,
        size_sql: None,
        columns: "t.*",
        since: 0,
    }
}

impl Table {
    /// The tables that a database with this schema version has.
    pub fn of_schema(version: i64) -> impl Iterator<Item = &'static Self> {
        TABLES.iter().filter(move |table| table.since <= version)
    }

    const fn with_bytes(self, bytes: &'static str) -> Self {
        Self {
            size_sql: Some(bytes),
            ..self
        }
    }

    /// The table of this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        TABLES.iter().find(|table| table.name == name)
    }

    /// Whether a restore adds the backup's rows to its present ones, because each of them stops something: mail to a
    /// person, a scope's mail, a dashboard session, or the repetition of an operation.
    pub fn outlasts_restore(&self) -> bool {
        matches!(
            self.name,
            "suppressions" | "suppression_history" | "pauses_behind" | "operator_orders"
        )
    }

    /// Whether its column `body` can be longer than a Durable Object allows for one value.
    pub(super) fn has_long_bodies(&self) -> bool {
        matches!(self.size_sql, Some(MAIL_BYTES | REQUEST_BYTES))
    }

    /// The columns of the key, each after `prefix`, such as `t.day, t.family`.
    pub(super) fn prefixed_key(&self, prefix: &str) -> String {
        self.join_key_columns(&|_, column| format!("{prefix}{column}"))
    }

    /// One expression for each column of the key, separated by commas.
    pub(super) fn join_key_columns(&self, expression: &dyn Fn(usize, &str) -> String) -> String {
        let columns = self.key.split(',').enumerate();
        Vec::from_iter(columns.map(|(at, column)| expression(at, column))).join(", ")
    }
}
