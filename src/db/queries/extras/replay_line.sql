-- A request that is repeated has its line. A copy of what is changed is changed, too.
INSERT INTO replays (request, batch, mode, fresh, known, changed, at)
WITH page AS MATERIALIZED (SELECT o.id IS NOT NULL AS is_new, j.value ->> 'copies' AS copies,
    o.id IS NULL AND (j.value ->> 'contradicts'
        AND NOT EXISTS (
          SELECT 1 FROM json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key')
        OR EXISTS (SELECT 1
          FROM json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
            JOIN outbox before ON before.id = known.outbox_id
          WHERE before.fingerprint_version = j.value ->> 'fingerprint_version'
            AND EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') s
              WHERE s.value ->> 'secret_id' = before.fingerprint_secret_id
                AND s.value ->> 'fingerprint' <> before.fingerprint))) AS changed
  FROM json_each(:intents) j LEFT JOIN outbox o ON o.id = j.value ->> 'id')
SELECT :intents ->> '$[0].id', :batch, :mode, sum(page.is_new),
  sum(iif(page.changed, 0, page.copies + NOT page.is_new)),
  sum(iif(page.changed, page.copies + 1, 0)), :now
FROM page
WHERE true
ON CONFLICT (request) DO NOTHING
