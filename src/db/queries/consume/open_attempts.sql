-- Records an attempt for each of :mails before the consumer calls the provider, so that a crash during the call leaves
-- evidence. A mail that gets no attempt here must not be sent.
--
-- - `pace` holds each rate limit bucket with the time of its next free slot.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
INSERT INTO attempts (id, outbox_id, claim_token, opened_at, planned_at, request_id, provider, ruled_out_at)
SELECT
  m.value ->> 'attempt', o.id, :token, :now,
  (m.value ->> 'planned_at') + iif(m.value ->> 'urgent_lane', late.urgent, late.ordinary),
  o.request_id, o.provider,
  -- An SMTP attempt (a dialogue) cannot have been accepted until hand_over.sql clears this column.
  iif(m.value ->> 'has_dialogue', :now, NULL)
-- :takes lists the rate limit slots that the calls planned to use. If other Workers have taken slots since, `late` is
-- the delay in ms for all urgent and for all ordinary calls.
FROM
  (
    SELECT
      max(0, coalesce(max(iif(urgent_lane, ms, 0)), 0)) AS urgent,
      max(0, coalesce(max(iif(urgent_lane, 0, ms)), 0)) AS ordinary
    FROM (
      SELECT t.value ->> 'urgent_lane' AS urgent_lane, p.next_free_at - (t.value ->> 'begins_at') AS ms
      FROM json_each(:takes) t
      JOIN pace p ON p.name = t.value ->> 'bucket'
    )
  ) late,
  json_each(:mails) m
-- CROSS JOIN fixes the join order, so that the list is read once.
CROSS JOIN outbox o ON o.id = m.value ->> 'id'
CROSS JOIN provider_requests frozen ON frozen.id = o.request_id
WHERE o.claim_token = :token
  AND o.request_id = m.value ->> 'request'
  AND o.request_sha256 = m.value ->> 'sha256'
  -- The delayed call must still start in time.
  AND (m.value ->> 'planned_at') + iif(m.value ->> 'urgent_lane', late.urgent, late.ordinary) <= :latest
  -- The claim must hold every unfinished mail of the request.
  AND o.request_id NOT IN (
    SELECT mate.request_id
    FROM outbox mate
    WHERE mate.request_id IN (SELECT value ->> 'request' FROM json_each(:mails))
      AND mate.relay_at IS NOT NULL
      AND mate.claim_token IS NOT :token
  )
  -- Even an expired pause blocks every claim but the one that probes it. A partial pause (of bulk mail and retries) is
  -- not checked again, because a race with it does no harm.
  AND NOT EXISTS (
    SELECT 1
    FROM pauses p
    WHERE p.scope IN ('*', o.family, 'provider:' || o.provider) AND p.probe_token IS NOT :token
      AND NOT {is_partial_pause}
  )
ON CONFLICT (id) DO NOTHING
