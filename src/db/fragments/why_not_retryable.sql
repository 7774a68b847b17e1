-- Expression: a code for why an operator cannot retry the mail `o`, or NULL if they can. A dead letter can always be
-- retried, and a failed or purged mail under the conditions below.
--
-- - `letters` holds each mail's content.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `first_id` links an original mail and the mails that operators sent in its place.
-- - `send_id` is the hash of an intent's `id`, a collapse key: intents that share it result in one waiting mail.
-- - A unary plus keeps SQLite from using an index on that column.
CASE
  WHEN o.status = 'dead_letter' THEN NULL
  WHEN o.status <> 'failed' AND o.cause <> 'purged' THEN 'not_dead'
  -- The mail was canceled or replaced.
  WHEN o.called_off_at IS NOT NULL THEN 'called_off'
  WHEN NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id) THEN 'letter_gone'
  -- The provider may have accepted the mail after all.
  WHEN o.cause = 'verdict_not_sent' OR NOT {may_end_alone} THEN 'was_unknown'
  -- Another mail has taken its place.
  WHEN EXISTS (SELECT 1 FROM outbox WHERE copy_of = o.id AND +cause <> 'canceled_by_operator')
    OR EXISTS (SELECT 1 FROM outbox WHERE send_id = o.send_id AND relay_at IS NOT NULL)
    OR EXISTS (
      SELECT 1
      FROM outbox other
      WHERE other.first_id = o.first_id
        AND +other.recipient_hash = o.recipient_hash
        AND (other.seq > o.seq OR other.status = 'sent' OR coalesce(other.settled_at, other.resolved_at) IS NULL)
    )
    THEN 'already_sent_again'
  -- One of the next 100 mails to the recipient may replace it. That is uncertain, because keys are hashed with their
  -- revision. A higher revision from before a purge does not count: without the purge, both mails would have been sent.
  WHEN EXISTS (
    SELECT 1
    FROM outbox later
    WHERE
      later.seq IN (
        SELECT seq
        FROM outbox
        WHERE recipient_hash = o.recipient_hash AND seq > o.seq
        ORDER BY seq
        LIMIT 100
      )
      AND (
        +later.send_id = o.send_id
        OR (
          +later.family = o.family
          AND later.revision > o.revision
          AND (o.status = 'failed' OR +later.created_at >= o.settled_at)
        )
      )
  )
    THEN 'maybe_replaced'
END
