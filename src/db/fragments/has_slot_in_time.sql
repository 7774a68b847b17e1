-- Condition: the providers' rate limits let a Worker make a call by the time :slot_by.
--
-- Each limit named in :provider_buckets must be free by then, apart from those reserved for urgent mail.
NOT EXISTS (
  SELECT 1
  FROM json_each(:provider_buckets) bucket
  CROSS JOIN pace ON pace.name = bucket.value
  WHERE next_free_at > :slot_by AND name NOT LIKE 'urgent:%'
)
-- Few mails may be claimed (locked for sending) already, since they use up the next calls. `> ''` finds all claims
-- through an index.
AND (SELECT count(*) FROM (SELECT 1 FROM outbox WHERE claim_token > '' LIMIT :claimed_max)) < :claimed_max
