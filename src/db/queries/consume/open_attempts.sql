-- Opens attempts for requests that are frozen, whose open mails this claim holds, and that no pause holds back. An
-- expired pause still holds back every claim but the one that probes it. If other Workers have taken slots of the pace
-- since it was read, all calls of that lane move back by that much, and those that would come too late are not opened.
-- The attempt of a dialogue is ruled out until hand_over. A partial pause guards nothing that a race could harm.
-- CROSS JOIN fixes the join order, so that the list is read once.
INSERT INTO attempts (id, outbox_id, claim_token, opened_at, planned_at, request_id, provider, ruled_out_at)
SELECT m.value ->> 'attempt', o.id, :token, :now,
  (m.value ->> 'planned_at') + iif(m.value ->> 'urgent_lane', late.urgent, late.ordinary), o.request_id,
  o.provider, iif(m.value ->> 'has_dialogue', :now, NULL)
FROM (SELECT max(0, coalesce(max(iif(urgent_lane, ms, 0)), 0)) AS urgent,
      max(0, coalesce(max(iif(urgent_lane, 0, ms)), 0)) AS ordinary
    FROM (SELECT t.value ->> 'urgent_lane' AS urgent_lane, p.next_free_at - (t.value ->> 'begins_at') AS ms
      FROM json_each(:takes) t JOIN pace p ON p.name = t.value ->> 'bucket')) late,
  json_each(:mails) m
  CROSS JOIN outbox o ON o.id = m.value ->> 'id'
  CROSS JOIN provider_requests frozen ON frozen.id = o.request_id
WHERE o.claim_token = :token AND o.request_id = m.value ->> 'request' AND o.request_sha256 = m.value ->> 'sha256'
  AND (m.value ->> 'planned_at') + iif(m.value ->> 'urgent_lane', late.urgent, late.ordinary) <= :latest
  AND o.request_id NOT IN (SELECT mate.request_id FROM outbox mate
    WHERE mate.request_id IN (SELECT value ->> 'request' FROM json_each(:mails))
      AND mate.relay_at IS NOT NULL AND mate.claim_token IS NOT :token)
  AND NOT EXISTS (SELECT 1 FROM pauses p
    WHERE p.scope IN ('*', o.family, 'provider:' || o.provider) AND p.probe_token IS NOT :token AND NOT {is_partial})
ON CONFLICT (id) DO NOTHING
