-- Lists the newest mails that one of :providers has accepted by :until, and that have neither arrived nor bounced, as
-- `Accepted`. A provider that has reported no delivery has none. They go back to :since, or further if no later mail
-- was delivered. Mails that are put off are read for a day if the set-up is blamed, or while their alarm stands. Bulk
-- mails are read only for the set-up.
WITH sample AS MATERIALIZED (
  SELECT {accepted_columns}, o.seq, delivered_until, o.settled_at <= delivered_until AS is_overtaken
  FROM ({reporting_providers}) reporting
  CROSS JOIN outbox o ON o.seq IN (
    SELECT seq
    FROM (
      SELECT seq, bulk, fault, delivery, settled_at FROM outbox INDEXED BY outbox_undelivered
      WHERE status = 'sent' AND pruned_at IS NULL AND (delivery IS NULL OR delivery IN ('scheduled', 'sent', 'delayed'))
        AND settled_at > min(delivered_until, :day_ago) AND settled_at <= :until
      ORDER BY settled_at DESC LIMIT :scan_max
    )
    WHERE fault GLOB 'set_up*' OR bulk = 0 AND (
      settled_at > min(delivered_until, :since)
      OR delivery = 'delayed' AND EXISTS (SELECT 1 FROM alarms WHERE code = 'mails_deferred')
    )
    LIMIT :rows_max
  )
  -- No event need ever come for a mail that an operator has declared sent.
  WHERE +o.provider = reporting.provider AND o.cause <> 'verdict_sent'
),
-- Counts at most :counted_max deliveries between each silent mail after :since and the one before it. A mailing's say
-- nothing about other mail.
silence AS MATERIALIZED (
  SELECT seq, CASE WHEN from_at <= delivered_until THEN (
    SELECT count(*) FROM (
      SELECT 1
      FROM (
        SELECT provider, delivery, bulk FROM outbox INDEXED BY outbox_sent
        WHERE status = 'sent'
          AND (settled_at, seq) > (from_at, from_seq) AND (settled_at, seq) < (accepted_at, silent.seq)
        LIMIT :scan_max
      ) other
      WHERE other.provider = silent.provider AND bulk = 0 AND delivery IN ('delivered', 'complained')
      LIMIT :counted_max
    )
  ) ELSE 0 END AS delivered_before
  FROM (
    SELECT seq, provider, accepted_at, delivered_until,
      lag(accepted_at) OVER by_time AS from_at, lag(seq) OVER by_time AS from_seq
    FROM sample
    WHERE accepted_at > :since AND delivery IS NOT 'delayed' AND (SELECT count(*) FROM sample) >= :people_min
    WINDOW by_time AS (PARTITION BY provider ORDER BY accepted_at, seq)
  ) silent
)
SELECT sample.*, delivered_before FROM sample LEFT JOIN silence USING (seq)
ORDER BY accepted_at DESC, seq DESC
