//! Direct access to a simulated run's database, for the oracle (the invariant checker) and the simulated apps. These
//! queries are independent of the Worker's SQL, and no fault is injected into them.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use rusqlite::types::ValueRef;

use super::{AttemptRow, EventRow, OutboxRow, PauseRow, ProviderEventRow, Store};
use crate::full_messages::REQUESTED_FAMILY;

impl Store {
    /// Runs a query, and collects what `read` makes of each row.
    fn query<T, C: FromIterator<T>>(
        &self,
        sql: &str,
        arguments: impl rusqlite::Params,
        read: impl FnMut(&rusqlite::Row<'_>) -> rusqlite::Result<T>,
    ) -> C {
        let mut statement = self.connection.prepare_cached(sql).expect(sql);
        let rows = statement.query_map(arguments, read).expect(sql);
        rows.map(|row| row.expect(sql)).collect()
    }

    /// The rows of the outbox, by id. The same `Rc` is returned until the table is written.
    pub fn outbox(&self) -> Rc<BTreeMap<String, OutboxRow>> {
        self.cache.outbox.or_read(|| self.read_outbox())
    }

    fn read_outbox(&self) -> BTreeMap<String, OutboxRow> {
        // A mail sent alone has its idempotency key as `request_id`, so the `iif` yields an id only for a batch.
        let sql = "SELECT id, idempotency_key, family, status, cause, claim_token, claim_expires_at, relay_at,
                   next_attempt_at, not_before, not_after, request_sha256, provider_scope, provider_message_id, recipient_hash,
                   updated_at, delivery, iif(resend > 0, copy_of, NULL), resolved_at,
                   iif(request_id <> idempotency_key, request_id, NULL), seq,
                   publish_count, doubts, revision, bulk, provider, iif(resend = 0, copy_of, NULL), priority, created_at, request_position,
                   copy_for
                 FROM outbox";
        let rows: Vec<OutboxRow> = self.query(sql, [], |row| {
            Ok(OutboxRow {
                id: row.get(0)?,
                key: row.get(1)?,
                family: row.get(2)?,
                status: row.get(3)?,
                cause: row.get(4)?,
                claim_token: row.get(5)?,
                expires_at: row.get(6)?,
                relay_at: row.get(7)?,
                next_attempt_at: row.get(8)?,
                not_before: row.get(9)?,
                not_after: row.get(10)?,
                request_hash: row.get(11)?,
                provider_account: row.get(12)?,
                message_id: row.get(13)?,
                recipient_hash: row.get(14)?,
                updated_at: row.get(15)?,
                delivery: row.get(16)?,
                resend_of: row.get(17)?,
                resolved_at: row.get(18)?,
                batch: row.get(19)?,
                seq: row.get(20)?,
                publish_count: row.get(21)?,
                doubts: row.get(22)?,
                revision: row.get(23)?,
                bulk: row.get(24)?,
                provider: row.get(25)?,
                copy_of: row.get(26)?,
                priority: row.get(27)?,
                created_at: row.get(28)?,
                position: row.get(29)?,
                copy_for: row.get(30)?,
            })
        });
        rows.into_iter().map(|row| (row.id.clone(), row)).collect()
    }

    /// The active permanent suppressions, as pairs of recipient hash and family, or `*` for all families.
    ///
    /// `REQUESTED_FAMILY` is mail that the recipient asked for. It is exempt from a `*` suppression that rests only on
    /// spam complaints (`spares_from` is set), unless one was about that family (it is in `complained_about`). Each `*`
    /// suppression that does apply to `REQUESTED_FAMILY` is returned a second time, with that family's name.
    pub fn suppressed(&self) -> Rc<BTreeSet<(String, String)>> {
        self.cache.suppressions.or_read(|| self.read_suppressed())
    }

    fn read_suppressed(&self) -> BTreeSet<(String, String)> {
        let sql = "SELECT recipient_hash, family FROM suppressions WHERE lifted_at IS NULL AND until IS NULL
                 UNION ALL SELECT recipient_hash, ?1 FROM suppressions WHERE lifted_at IS NULL AND until IS NULL AND family = '*'
                   AND (spares_from IS NULL OR instr(',' || replace(complained_about, ':', ',') || ',', ',' || ?1 || ',') > 0)";
        self.query(sql, [REQUESTED_FAMILY], |row| Ok((row.get(0)?, row.get(1)?)))
    }

    /// The pauses of sending, by their scope: what is paused, such as one family, or `*` for all mail.
    pub fn pauses(&self) -> Rc<BTreeMap<String, PauseRow>> {
        self.cache.pauses.or_read(|| self.read_pauses())
    }

    fn read_pauses(&self) -> BTreeMap<String, PauseRow> {
        let sql = "SELECT scope, until, probe_token, reason, strikes, created_at FROM pauses";
        self.query(sql, [], |row| {
            let pause = PauseRow {
                reason: row.get(3)?,
                until: row.get(1)?,
                probe: row.get(2)?,
                strikes: row.get(4)?,
                created_at: row.get(5)?,
            };
            Ok((row.get(0)?, pause))
        })
    }

    /// The attempts, by id.
    pub fn attempts(&self) -> Rc<BTreeMap<String, AttemptRow>> {
        self.cache.attempts.or_read(|| self.read_attempts())
    }

    fn read_attempts(&self) -> BTreeMap<String, AttemptRow> {
        let sql = "SELECT id, outbox_id, claim_token, outcome, ruled_out_at IS NOT NULL, coalesce(request_id, '') FROM attempts";
        self.query(sql, [], |row| {
            let attempt = AttemptRow {
                outbox_id: row.get(1)?,
                claim_token: row.get(2)?,
                outcome: row.get(3)?,
                is_ruled_out: row.get(4)?,
                request: row.get(5)?,
            };
            Ok((row.get(0)?, attempt))
        })
    }

    /// The mails' status changes after a sequence number. The table also holds notifications that are only for apps.
    /// Those have an event type in the column `news`, and are omitted.
    pub fn events(&self, after: i64) -> Vec<EventRow> {
        let sql = "SELECT seq, outbox_id, from_status, to_status, cause, at FROM events WHERE seq > ?1 AND news IS NULL ORDER BY seq";
        self.read_events(sql, [after])
    }

    /// A mail's first events, which a view derives from its `outbox` row. They precede its other events, and have a
    /// negative `seq`.
    pub fn derived_events(&self, id: &str) -> Vec<EventRow> {
        self.read_events(
            "SELECT * FROM outbox_first_events WHERE outbox_id = ?1 ORDER BY seq",
            [id],
        )
    }

    fn read_events(&self, sql: &str, arguments: impl rusqlite::Params) -> Vec<EventRow> {
        self.query(sql, arguments, |row| {
            Ok(EventRow {
                seq: row.get(0)?,
                outbox_id: row.get(1)?,
                from: row.get(2)?,
                to: row.get(3)?,
                cause: row.get(4)?,
                at: row.get(5)?,
            })
        })
    }

    /// The provider events that were matched to a mail, and the unsubscriptions.
    pub fn provider_events(&self) -> Vec<ProviderEventRow> {
        // `receipts` holds the provider events, and `news` is their type.
        const EVENT: &str = "SELECT event_id || ' ' || received_at, outbox_id, news, at, processed_at FROM receipts
            WHERE processed_at IS NOT NULL
          UNION ALL SELECT outbox_id || ' ' || created_at, outbox_id, reason, created_at, created_at FROM suppressions
            WHERE reason = 'unsubscribed' AND outbox_id IS NOT NULL";
        self.query(EVENT, [], |row| {
            Ok(ProviderEventRow {
                unique_name: row.get(0)?,
                outbox_id: row.get(1)?,
                event_type: row.get(2)?,
                at: row.get(3)?,
                recorded_at: row.get(4)?,
            })
        })
    }

    /// Runs a query with one argument, and returns the text in its first row, if any.
    pub fn one_text(&self, sql: &str, arg: &str) -> Option<String> {
        let mut statement = self.connection.prepare_cached(sql).expect("the oracle's own question");
        statement.query_row([arg], |row| row.get(0)).ok()
    }

    /// For each event that has a date for apps: its `seq`, that date, and when it really happened.
    pub fn event_dates(&self, after: i64) -> Vec<(i64, (i64, i64))> {
        let sql = "SELECT seq, dated_at, coalesce(r.at, e.at) FROM events e
          LEFT JOIN receipts r ON r.event_id = e.receipt_id AND e.id_status IS NULL WHERE seq > ?1 AND dated_at IS NOT NULL";
        self.query(sql, [after], |row| Ok((row.get(0)?, (row.get(1)?, row.get(2)?))))
    }

    /// The events that tell apps an earlier result again, which is in `to`.
    pub fn restated_events(&self, after: i64) -> Vec<EventRow> {
        let sql = "SELECT seq, outbox_id, from_status, news, cause, at FROM events
          WHERE seq > ?1 AND news IS NOT NULL AND id_status IS NOT NULL";
        self.read_events(sql, [after])
    }

    /// Runs a query with one argument, and returns the number in its first row.
    pub fn one_number(&self, sql: &str, arg: &str) -> i64 {
        let mut statement = self.connection.prepare_cached(sql).expect("the oracle's own question");
        statement.query_row([arg], |row| row.get(0)).expect("a number")
    }

    /// Inserts an intent into the letterbox table, as an app does in its own transaction.
    pub fn put_in_letterbox(&self, id: &str, intent: &str, now: i64) {
        const PUT: &str =
            "INSERT INTO letterbox (id, intent, created_at) VALUES (?1, ?2, ?3) ON CONFLICT (id) DO NOTHING";
        let mut put = self.connection.prepare_cached(PUT).expect("the letterbox");
        put.execute((id, intent, now)).expect("a letter fits");
    }

    /// Returns a letterbox row's mail id and refusal code. Both are `None` while the row is waiting.
    pub fn letterbox_row(&self, id: &str) -> (Option<String>, Option<String>) {
        const LETTERBOX_ROW: &str = "SELECT outbox_id, refused FROM letterbox WHERE id = ?1";
        let mut letterbox_row = self.connection.prepare_cached(LETTERBOX_ROW).expect("the letterbox");
        let found = letterbox_row.query_row([id], |row| Ok((row.get(0)?, row.get(1)?)));
        found.expect("the letter is there")
    }

    /// Every stored text that must be free of personal data, with its table.
    pub fn public_texts(&self) -> Vec<(String, String)> {
        // These tables are exempt. `letters` holds the mails' content, and `parking` is the quarantine.
        const PERSONAL: [&str; 11] = [
            "attachments",
            "letters",
            "provider_requests",
            "letterbox",
            "parking",
            "form_submissions",
            "leads",
            "applications",
            "invitations",
            "pledges",
            "sqlite_sequence",
        ];
        let mut tables: Vec<String> = self.query("SELECT name FROM sqlite_schema WHERE type = 'table'", [], |row| {
            row.get(0)
        });
        tables.retain(|name| !PERSONAL.contains(&name.as_str()));
        let mut texts = Vec::new();
        for table in tables {
            texts.extend(
                self.public_texts_of(&table)
                    .into_iter()
                    .map(|text| (table.clone(), text)),
            );
        }
        texts
    }

    fn public_texts_of(&self, table: &str) -> Vec<String> {
        let exempt = PERSONAL_COLUMNS.iter().find(|column| column.table == table);
        let texts_by_row: Vec<Vec<String>> = self.query(&format!("SELECT * FROM {table}"), [], |row| {
            let mut columns = Vec::from_iter(0..row.as_ref().column_count());
            if let Some(exempt) = exempt
                && let Some(mail_id) = row.get::<_, Option<String>>(exempt.mail_id_column)?
                && self.has_content(&mail_id)
            {
                columns.remove(row.as_ref().column_index(exempt.name)?);
            }
            let text_at = |column| match row.get_ref(column) {
                Ok(ValueRef::Text(bytes)) => Some(String::from_utf8_lossy(bytes).into_owned()),
                _ => None,
            };
            Ok(columns.into_iter().filter_map(text_at).collect())
        });
        texts_by_row.into_iter().flatten().collect()
    }

    fn has_content(&self, mail_id: &str) -> bool {
        self.one_number("SELECT count(*) FROM letters WHERE outbox_id = ?1", mail_id) > 0
    }
}

/// A column that may hold personal data, but only while the content of its mail is stored.
struct PersonalColumn {
    table: &'static str,
    name: &'static str,
    mail_id_column: &'static str,
}

const PERSONAL_COLUMNS: [PersonalColumn; 3] = [
    PersonalColumn {
        table: "outbox",
        name: "search_text",
        mail_id_column: "id",
    },
    PersonalColumn {
        table: "attempts",
        name: "reply",
        mail_id_column: "outbox_id",
    },
    PersonalColumn {
        table: "receipts",
        name: "details",
        mail_id_column: "outbox_id",
    },
];
