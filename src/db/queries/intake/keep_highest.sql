-- Points each fact key at the mail of the highest revision. With max(), SQLite takes o.id from the row that has the
-- maximum.
INSERT INTO intent_keys (key, secret_id, outbox_id)
WITH page AS MATERIALIZED (SELECT j.value ->> 'fact' AS fact, o.id, max(o.revision)
    FROM json_each(:keys) j CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
      CROSS JOIN outbox o ON o.id = known.outbox_id
    GROUP BY 1),
  k AS MATERIALIZED (SELECT j.value ->> 'fact' AS fact, j.value ->> 'key' AS key, j.value ->> 'secret_id' AS secret_id
    FROM json_each(:keys) j WHERE j.value ->> 'secret_id' IS NOT NULL)
SELECT k.key, k.secret_id, page.id FROM k JOIN page ON page.fact = k.fact
WHERE true
ON CONFLICT (key) DO UPDATE SET outbox_id = excluded.outbox_id WHERE outbox_id <> excluded.outbox_id
