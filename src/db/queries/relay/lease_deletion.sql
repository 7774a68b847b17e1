-- Decides whether this run of the periodic job deletes old mails (DELETE_AFTER_DAYS). If the deletion is due, it
-- returns a row and moves `due_at` into the future, which keeps other runs from starting too.
--
-- The new `due_at` is also when a failed deletion is retried: normally after the usual interval (:retry_at). If no
-- mail was ever deleted, it is the later :first_pass_retry_at, because the first deletion builds indexes, which may
-- take too long and hold up all mail.
INSERT INTO outbox_deletion (id, due_at)
VALUES (1, :first_pass_retry_at)
ON CONFLICT (id) DO UPDATE
SET due_at = iif(deleted > 0, :retry_at, :first_pass_retry_at)
-- A pass that met a backup would end without deleting anything.
WHERE due_at <= :now AND (SELECT reading FROM outbox_backup WHERE id = 1) IS NULL
-- The rows of the tables that a page reads in full if it :scans. Each mail has at least one key.
RETURNING
  max({estimated_keys}, {stored_mail_count})
    + 2 * (
      (SELECT coalesce(max(rowid), 0) FROM invitations) + (SELECT coalesce(max(rowid), 0) FROM pledges)
      + (SELECT coalesce(max(rowid), 0) FROM applications) + (SELECT coalesce(max(rowid), 0) FROM letterbox)
    ) AS scanned_rows,
  -- The estimate says little about fewer mails.
  1 + {estimated_keys} / max({stored_mail_count}, 1024) AS keys_per_mail
