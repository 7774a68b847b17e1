//! Test helpers that edit the database directly, to simulate corrupt or missing data and an exhausted rate limit.

use std::time::Duration;

use super::world::TestWorld;

impl TestWorld {
    /// Makes the next call to Resend wait for `time`, by reserving the rate limit (table `pace`) until then.
    pub async fn exhaust_rate_limit_for(&self, time: Duration) {
        let next_free_at = self.clock.now().plus(time).get();
        let sql = "INSERT INTO pace (name, next_free_at) VALUES ('resend', ?1)
          ON CONFLICT (name) DO UPDATE SET next_free_at = excluded.next_free_at";
        self.sql(sql, vec![next_free_at.into()]).await;
    }

    /// Replaces `old` with `new` in the stored content of all mails (table `letters`).
    pub async fn change_contents(&self, old: &str, new: &str) {
        let sql = "UPDATE letters SET body = replace(body, ?1, ?2)";
        self.sql(sql, vec![old.into(), new.into()]).await;
    }

    /// Overwrites a mail's stored content.
    pub async fn corrupt_content(&self, id: &str, content: &str) {
        let sql = "UPDATE letters SET body = ?2 WHERE outbox_id = ?1";
        self.sql(sql, vec![id.into(), content.into()]).await;
    }

    /// Deletes a mail's stored content.
    pub async fn lose_content(&self, id: &str) {
        let sql = "DELETE FROM letters WHERE outbox_id = ?1";
        self.sql(sql, vec![id.into()]).await;
    }

    /// Installs a trigger that fails every attempt to mark this mail as `sent`.
    pub async fn refuse_sent_update(&self, id: &str) {
        let sql = format!(
            "CREATE TRIGGER refuse_end BEFORE UPDATE OF status ON outbox WHEN NEW.status = 'sent' AND OLD.id = '{id}'
             BEGIN SELECT raise(ABORT, 'refused'); END"
        );
        self.sql(sql.leak(), vec![]).await;
    }

    /// Removes the trigger of [`Self::refuse_sent_update`].
    pub async fn allow_sent_updates(&self) {
        self.sql("DROP TRIGGER refuse_end", vec![]).await;
    }

    /// Deletes a mail's frozen request: the exact bytes that were stored for its provider call.
    pub async fn lose_frozen_request(&self, id: &str) {
        let sql = "DELETE FROM provider_requests WHERE id = (SELECT request_id FROM outbox WHERE id = ?1)";
        self.sql(sql, vec![id.into()]).await;
    }

    /// Corrupts a mail's frozen request by appending a space.
    pub async fn corrupt_frozen_request(&self, id: &str) {
        let sql =
            "UPDATE provider_requests SET body = body || ' ' WHERE id = (SELECT request_id FROM outbox WHERE id = ?1)";
        self.sql(sql, vec![id.into()]).await;
    }

    /// Deletes an attachment of a mail.
    pub async fn lose_attachment(&self, id: &str, position: i64) {
        let sql = "DELETE FROM attachments WHERE outbox_id = ?1 AND position = ?2";
        self.sql(sql, vec![id.into(), position.into()]).await;
    }

    /// Overwrites an attachment of a mail with invalid JSON.
    pub async fn corrupt_attachment(&self, id: &str, position: i64) {
        let sql = "UPDATE attachments SET body = 'no json' WHERE outbox_id = ?1 AND position = ?2";
        self.sql(sql, vec![id.into(), position.into()]).await;
    }

    /// Deletes a mail with its keys and its content.
    pub async fn lose_row(&self, id: &str) {
        for sql in [
            "DELETE FROM intent_keys WHERE outbox_id = ?1",
            "DELETE FROM letters WHERE outbox_id = ?1",
            "DELETE FROM outbox WHERE id = ?1",
        ] {
            self.sql(sql, vec![id.into()]).await;
        }
    }
}
