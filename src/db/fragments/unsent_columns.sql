-- The columns of the mail `o` that `Unsent` has, whether it waits or has ended.
o.id, o.family, coalesce(o.app, '') AS app, o.recipient_hash AS person, o.bulk AS is_bulk, o.fault, 1 AS times,
max(o.created_at, coalesce(o.not_before, 0)) AS due_at, o.not_after, o.updated_at,
coalesce(o.failing_since, iif(o.status = 'unknown', o.window_anchor_at, NULL)) AS failing_since,
iif(o.doubts > 0, o.provider, NULL) AS doubted_at,
iif(o.last_error IN (SELECT value FROM json_each(:sender_codes)), coalesce({own_sender}, ''), NULL) AS sender
