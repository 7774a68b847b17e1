-- Notes the mails that have just been released, so that the next tick does not give their room to others.
INSERT OR IGNORE INTO outbox_daily_counts (kind, day, name, used)
SELECT 'released', 0, o.id, 0 FROM outbox o INDEXED BY outbox_tries
WHERE o.status = 'retry' AND o.next_attempt_at = :now AND o.cause = 'released' AND {limit_of_mail} IS NOT NULL
