//! The tables that a backup copies and a restore loads, with the key and row size by which each is read in pages.

/// One table.
#[derive(Clone, Copy, Debug)]
pub struct Table {
    /// Its name.
    pub name: &'static str,
    /// The columns of its primary key, separated by commas.
    pub key: &'static str,
    /// An SQL expression for the size of the long texts in a row `t`, which limits the size of a page.
    pub(super) bytes: &'static str,
    /// The select list for a row `t`.
    pub(super) columns: &'static str,
}

/// A Durable Object stores a long body outside its row, so the size is read from the mail's row in `outbox`.
const OF_MAIL: &str = "(SELECT letter_bytes FROM outbox WHERE id = t.outbox_id)";
const OF_REQUEST: &str = "(SELECT sum(request_bytes) FROM outbox WHERE request_id = t.id)";

/// Every table with data, each after those that it refers to.
pub const TABLES: &[Table] = &[
    table("outbox", "seq").with_bytes("length(t.search_text)"),
    table("intent_keys", "key"),
    table("letters", "outbox_id").with_bytes(OF_MAIL),
    table("attachments", "outbox_id,position").with_bytes(OF_MAIL),
    table("provider_requests", "id").with_bytes(OF_REQUEST),
    table("attempts", "id").with_bytes("length(t.reply)"),
    table("events", "seq"),
    table("receipts", "event_id").with_bytes("length(t.details)"),
    table("outbox_recipients", "outbox_id,position"),
    table("letter_secrets", "fact,outbox_id"),
    table("suppressions", "recipient_hash,family"),
    table("suppression_history", "seq"),
    table("pauses", "scope"),
    table("pauses_behind", "scope,reason"),
    table("pace", "name"),
    table("parking", "hash").with_bytes("length(t.body)"),
    table("relay_health", "id"),
    table("operator_log", "seq"),
    table("operator_orders", "id"),
    table("replays", "seq"),
    table("tallies", "name,family"),
    table("leads", "email"),
    table("form_submissions", "id").with_bytes("length(t.fields)"),
    table("applications", "seq").with_bytes("length(t.message)"),
    table("invitations", "seq"),
    table("pledges", "id"),
    // Apps write this table directly, so `intent` may be invalid UTF-8 and is read as bytes.
    Table {
        columns: "t.seq, t.id, CAST(t.intent AS BLOB) AS intent, t.created_at, t.closed_at, t.outbox_id, t.secret, t.refused, t.edits",
        ..table("letterbox", "seq").with_bytes("length(t.intent)")
    },
    table("alarms", "code"),
    table("reconciliations", "day"),
    table("samples", "at"),
    table("outbox_file_sweep", "id"),
    table("outbox_feed", "id"),
    table("outbox_deliveries", "event_seq"),
    table("outbox_rates", "day,family"),
    table("outbox_rates_position", "id"),
    table("outbox_refusals", "app,code"),
    table("outbox_refused_mails", "recipient_hash,app,family,code"),
    table("outbox_streaks", "provider"),
    table("outbox_deletion", "id"),
    table("outbox_links", "outbox_id"),
    table("outbox_recipient_counts", "outbox_id,recipient_hash"),
    table("outbox_daily_counts", "kind,day,name"),
];

const fn table(name: &'static str, key: &'static str) -> Table {
    Table {
        name,
        key,
        bytes: "0",
        columns: "t.*",
    }
}

impl Table {
    const fn with_bytes(self, bytes: &'static str) -> Self {
        Self { bytes, ..self }
    }

    /// The table of this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        TABLES.iter().find(|table| table.name == name)
    }

    /// Whether its rows survive the restore of an outdated backup, so that people who opted out since get no mail.
    pub fn outlasts_restore(&self) -> bool {
        matches!(self.name, "suppressions" | "suppression_history")
    }

    /// Whether its column `body` can be longer than a Durable Object allows for one value.
    pub(super) fn has_long_bodies(&self) -> bool {
        [OF_MAIL, OF_REQUEST].contains(&self.bytes)
    }

    /// One expression for each column of the key, separated by commas.
    pub(super) fn of_key(&self, expression: &dyn Fn(usize, &str) -> String) -> String {
        let columns = self.key.split(',').enumerate();
        Vec::from_iter(columns.map(|(at, column)| expression(at, column))).join(", ")
    }
}
