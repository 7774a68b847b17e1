-- Records the mails that release.sql has just released, so that the relay's next run does not give their share of the
-- daily quota to other mails. Rows of this kind always have 0 as `day` and `used`.
INSERT OR IGNORE INTO outbox_daily_counts (kind, day, name, used)
SELECT 'released', 0, o.id, 0
FROM outbox o INDEXED BY outbox_tries
WHERE o.status = 'retry' AND o.next_attempt_at = :now AND o.cause = 'released' AND {limit_of_mail} IS NOT NULL
