-- Logs what one request of a replay came to. A repeated request keeps its first line. Copies of a changed intent count
-- as changed.
INSERT INTO replays (request, batch, mode, fresh, known, changed, at)
WITH page AS MATERIALIZED (SELECT o.id IS NOT NULL AS is_new, j.value ->> 'copies' AS copies,
    o.id IS NULL AND {fingerprint_conflict} AS changed
  FROM json_each(:intents) j LEFT JOIN outbox o ON o.id = j.value ->> 'id')
SELECT :intents ->> '$[0].id', :batch, :mode, sum(page.is_new),
  sum(iif(page.changed, 0, page.copies + NOT page.is_new)),
  sum(iif(page.changed, page.copies + 1, 0)), :now
FROM page
WHERE true
ON CONFLICT (request) DO NOTHING
