-- Raises and updates alarms. `AlarmCheck::add` in src/db/monitoring/alarms.rs explains the rules. The terms are
-- nested, because a Durable Object takes at most five in one compound SELECT.
WITH found (code, figure) AS MATERIALIZED (
  SELECT 'rows_late', :now - {oldest_owed}
  UNION ALL SELECT 'letters_late', (SELECT :now - created_at FROM letterbox WHERE closed_at IS NULL AND seq > 0
    ORDER BY seq LIMIT 1) UNION ALL SELECT * FROM (SELECT 'queue_stuck', :stuck UNION ALL {app_alarms})
  UNION ALL {high_rates} UNION ALL SELECT * FROM (SELECT 'database_large', :large_mb UNION ALL SELECT 'queue_refuses',
    (SELECT 1 FROM relay_health WHERE broker_error IS NOT NULL AND EXISTS (
    SELECT 1 FROM (SELECT status, cause, due_since FROM open_mails ORDER BY relay_at, seq LIMIT 1000) AS open
    WHERE status IN ('pending', 'retry') AND cause <> 'held' AND due_since <= :now))
  UNION ALL SELECT 'provider_fails', (SELECT count(*) FROM (SELECT 1 FROM outbox INDEXED BY outbox_failing
      WHERE relay_at IS NOT NULL AND attempt_count >= 3
        AND last_error IN (SELECT value FROM json_each(:provider_errors)) LIMIT 1000)
    WHERE :several_providers OR coalesce((SELECT at FROM events INDEXED BY events_settled
      WHERE from_status = 'processing' AND to_status IN ('sent', 'failed') AND seq > 0
        ORDER BY seq DESC LIMIT 1), 0) < :now - 60000)
  UNION ALL {alarming_pauses} UNION ALL SELECT * FROM (SELECT 'outcomes_unknown', (SELECT count(*)
    FROM (SELECT 1 FROM outbox WHERE status = 'unknown' AND resolved_at IS NULL AND seq > 0 LIMIT 1000))
  UNION ALL SELECT 'input_parked', (SELECT count(*) FROM (SELECT 1 FROM parking
    WHERE state = 'parked' AND source <> 'outbox' AND :quarantined_alarm_at > 0 LIMIT 1000))
  UNION ALL SELECT 'dead_letters', (SELECT count(*) FROM (SELECT 1 FROM outbox
    WHERE status = 'dead_letter' AND seq > 0 LIMIT 1000))
  UNION ALL SELECT 'mails_dropped', (SELECT count(*) FROM (SELECT 1 FROM unreached_mails
    WHERE delivery = 'failed' AND settled_at > :told_since LIMIT 1000))
  UNION ALL SELECT * FROM (SELECT 'database_full', :is_full UNION ALL {limited_families}
  UNION ALL SELECT 'webhook_fails', (SELECT count(*) FROM ({failing_deliveries} AND since <= :late_since LIMIT 1000))
  UNION ALL SELECT * FROM (SELECT 'mails_expired', (SELECT count(*) FROM ({expired_after_error} LIMIT 1000))
  UNION ALL SELECT 'mails_failing', (SELECT count(*) FROM ({failing_families})))
  UNION ALL SELECT 'rows_missing', (SELECT max(0, recorded - counted - coalesce((SELECT accepted FROM reconciliations
    WHERE accepted IS NOT NULL ORDER BY day DESC LIMIT 1), 0)) FROM reconciliations ORDER BY day DESC LIMIT 1)))))
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard)
SELECT code, figure, :now, :now, iif(waits, NULL, :now), figure, iif(waits, 0, 2)
FROM (SELECT *, code = 'queue_refuses' AND (SELECT broker_error FROM relay_health) IS NOT :no_queue AS waits FROM found)
WHERE figure <> 0 AND (code NOT IN ('rows_late', 'letters_late') OR figure >= :now - :late_since)
  AND (code <> 'input_parked' OR figure >= :quarantined_alarm_at)
ON CONFLICT (code) DO UPDATE SET figure = excluded.figure, seen_at = :now,
  (told_figure, told_at, unheard) = (SELECT iif(is_known, min(told_figure, excluded.figure), excluded.figure),
    CASE WHEN is_known THEN told_at WHEN waits THEN NULL ELSE :now END,
    CASE WHEN unheard IN (1, 2) THEN unheard WHEN is_known OR waits THEN 0 ELSE 2 END
    FROM (SELECT excluded.told_at IS NULL AND since > :late_since AS waits, told_at > :told_since
      AND (excluded.figure < 2 * told_figure OR code IN ('rows_late', 'letters_late')) AS is_known))
