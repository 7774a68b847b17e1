-- As operate/call_off_held, for the mails that a higher revision replaces: a Worker may be sending one. If it does
-- not, the next claim ends the row.
WITH RECURSIVE mail (id) AS (SELECT page.id
  FROM (SELECT o.id, o.revision, max(o.revision) OVER (PARTITION BY j.value ->> 'fact') AS highest
    FROM json_each(:keys) j CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
      CROSS JOIN outbox o ON o.id = known.outbox_id) AS page
  WHERE page.revision < page.highest
  UNION SELECT again.id FROM mail JOIN outbox again ON again.resend_of = mail.id)
UPDATE outbox
SET called_off_at = :now
WHERE id IN (SELECT o.id FROM mail CROSS JOIN outbox o ON o.id = mail.id
  WHERE coalesce(o.request_id = o.idempotency_key, 1) AND o.status = 'processing' AND o.claim_expires_at > :now)
