-- Adds to the tallies what the rows cannot tell later: duplicates, and mails that a family in shadow mode would not
-- have sent. Triggers count expired and suppressed mails in the same table. A row is new if it has the id that was
-- chosen for it. Nothing is written if there is nothing to count. A tally remembers the last request that it counted,
-- so a repetition adds nothing.
INSERT INTO tallies (name, family, value, request)
WITH intents AS MATERIALIZED (SELECT value FROM json_each(:intents))
SELECT page.name, page.family, sum(page.times), :intents ->> '$[0].id'
FROM (SELECT CASE WHEN j.value ->> 'status' = 'shadowed' THEN 'shadow_duplicate'
    WHEN o.id IS NOT NULL OR {known_mail} IS NOT NULL THEN 'duplicate'
    ELSE 'send_id_duplicate' END AS name,
    j.value ->> 'family' AS family, (j.value ->> 'copies') + (o.id IS NULL) AS times
  FROM intents j LEFT JOIN outbox o ON o.id = j.value ->> 'id'
  WHERE (o.id IS NULL OR (j.value ->> 'copies') > 0)
    AND NOT {fingerprint_conflict}
  UNION ALL SELECT 'shadow_recipient_suppressed', o.family, 1
  FROM intents j CROSS JOIN outbox o ON o.id = j.value ->> 'id'
  WHERE j.value ->> 'status' = 'shadowed'
    AND {suppression_stops_intent}
  UNION ALL SELECT 'shadow_window_closed', o.family, 1 FROM intents j
    CROSS JOIN outbox o ON o.id = j.value ->> 'id'
  WHERE j.value ->> 'status' = 'shadowed' AND o.not_after <= :now) AS page
WHERE true
GROUP BY page.name, page.family
ON CONFLICT (name, family) DO UPDATE SET value = value + excluded.value, request = excluded.request
WHERE tallies.request <> excluded.request
