-- Marks the mails that an app's :changes end, and that cancel_changed.sql has not canceled. No operator's retry sends a
-- marked mail, and the next Worker cancels it, unless it is in a batch that the provider may have.
WITH RECURSIVE {changed_mails}
UPDATE outbox SET called_off_at = :now
WHERE id IN (SELECT id FROM mail) AND (+status <> 'canceled' OR +cause = 'purged')
