-- Lists the newest :rows_max losses since :day_ago from each of four sources, unless their address is the cause.
--
-- `kind` is a `LossKind`, and `reason` the code of the error or the last wait. `person` is a hash. Only mails that
-- Sealpost has refused have an `app`, a wrong `field` and a number of `refusals`. `family_sent` is the most mails on
-- one of three days.
SELECT
  *,
  (
    SELECT coalesce(max(sent), 0) FROM outbox_rates r
    WHERE r.day IN (:day - 2, :day - 1, :day) AND r.family = loss.family
  ) AS family_sent
FROM (
  SELECT * FROM (
    SELECT
      CASE
        WHEN status = 'failed' THEN 'failed'
        WHEN not_after <= created_at THEN 'expired_on_arrival'
        ELSE iif(settled_at < not_after, 'expired_early', 'expired')
      END AS kind,
      id AS outbox_id, family, '' AS app, recipient_hash AS person,
      CASE
        WHEN status = 'failed' THEN cause
        ELSE iif(not_after <= created_at, 'expired on arrival', coalesce({last_wait}, 'never tried'))
      END AS reason,
      '' AS field, max(created_at, coalesce(not_before, 0)) AS due_at, settled_at AS lost_at, 0 AS refusals
    FROM (
      SELECT * FROM unreached_mails
      WHERE settled_at > :day_ago AND settled_at <= :ended_by
      ORDER BY settled_at DESC
      -- The view also has bounced and suppressed mails. Only a new flood of those makes a tick read more than 100.
      LIMIT max(100, (
        SELECT count(*) FROM (SELECT 1 FROM unreached_mails WHERE settled_at > {news_after} LIMIT 1000)
      ))
    ) o
    WHERE CASE
      -- An operator knows of their own verdict and replay.
      WHEN status NOT IN ('failed', 'expired') OR cause = 'verdict_not_sent' THEN false
      WHEN not_after <= created_at THEN replay_batch IS NULL
      -- A deadline cuts off a running mailing on purpose.
      WHEN status = 'expired' AND bulk = 1 AND family NOT IN ({stopped_mailings}) THEN false
      ELSE {fault} = 'set_up' AND NOT EXISTS (SELECT 1 {from_reported_mail} AND reported.seq <> o.seq)
    END
    LIMIT :rows_max
  )
  UNION ALL
  SELECT * FROM (
    SELECT 'unknown', id, family, '', recipient_hash, '', '', due_at, updated_at, 0
    FROM (
      SELECT *, max(created_at, coalesce(not_before, 0)) AS due_at
      FROM outbox INDEXED BY outbox_unknown_until
      WHERE status = 'unknown' AND resolved_at IS NULL AND not_after BETWEEN :day_ago AND :brief_until
      ORDER BY not_after DESC
      LIMIT 100
    ) o
    -- Until it is late, an event may still prove that it went out.
    WHERE {is_urgent} AND due_at BETWEEN :day_ago AND :late_since AND {fault} = 'set_up'
    LIMIT :rows_max
  )
  UNION ALL
  SELECT * FROM (
    SELECT 'refused', id, family, '', recipient_hash, last_error, '', refused_at, refused_at + :late_ms, 0
    FROM (
      SELECT *, (
        SELECT min(opened_at) FROM attempts
        WHERE outbox_id = mail.id AND error = mail.last_error
          -- A dead letter that an operator has retried counts anew.
          AND opened_at >= (
            SELECT coalesce(max(at), 0) FROM events WHERE outbox_id = mail.id AND from_status = 'dead_letter'
          )
      ) AS refused_at
      FROM (
        -- The first term has a mail that is being tried again, and the second has bulk mail.
        SELECT id FROM (
          SELECT id, owed_since FROM owed_mails WHERE owed_since <= :late_since ORDER BY owed_since DESC LIMIT 50
        )
        UNION
        SELECT * FROM (
          SELECT id FROM outbox INDEXED BY outbox_waiting
          WHERE status = 'retry' AND next_attempt_at IS NOT NULL AND cause = 'refusal_unexplained'
          LIMIT 50
        )
        UNION
        SELECT * FROM (SELECT id FROM outbox WHERE status = 'dead_letter' AND seq > 0 ORDER BY seq DESC LIMIT :rows_max)
      )
      CROSS JOIN outbox mail USING (id)
    ) o
    WHERE {is_refused_alone} AND refused_at BETWEEN :day_ago AND :late_since
      AND (SELECT {is_refusal_of_set_up} FROM (SELECT o.last_error AS code, {last_reply} AS said))
    ORDER BY refused_at DESC
    LIMIT :rows_max
  )
  UNION ALL
  SELECT * FROM (
    -- `is_failure` is a `RefusalKind`.
    SELECT
      CASE is_failure WHEN 2 THEN 'row_for_now' WHEN 3 THEN 'row_for_good' ELSE 'request' END,
      NULL, family, app, recipient_hash, code, field, last_at, last_at, count
    FROM (
      SELECT * FROM outbox_refused_mails
      -- Rows stay in the app's table, so no passing of time ends their alarm.
      WHERE last_at >= min(:day_ago, coalesce((SELECT began_at FROM alarms WHERE code = 'requests_refused'), :day_ago))
      ORDER BY last_at DESC
      LIMIT 100
    ) refused
    WHERE (is_failure > 1 OR (is_failure AND last_at > :day_ago))
      -- A later mail of its family to that person is taken for its repetition. A row's must have been committed before.
      AND NOT EXISTS (
        SELECT 1
        FROM (SELECT * FROM outbox WHERE recipient_hash = refused.recipient_hash ORDER BY seq DESC LIMIT 10) later
        WHERE family = refused.family AND created_at > refused.last_at AND (
          is_failure = 1
          OR EXISTS (SELECT 1 FROM events WHERE outbox_id = later.id AND cause = 'committed' AND at <= refused.last_at)
        )
      )
    LIMIT :rows_max
  )
) loss
