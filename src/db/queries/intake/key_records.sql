-- Returns a row for each key among :intents, in their order: its mail, and the last request to replace or cancel it.
WITH asked AS MATERIALIZED (
  SELECT
    requested.key AS position,
    -- An app with private keys also finds its own mails from when it shared them.
    coalesce({mail_by_key}, (
      SELECT existing.id
      FROM json_each(requested.value, '$.shared_keys') k
      CROSS JOIN intent_keys known ON known.key = k.value
      CROSS JOIN outbox existing ON existing.id = known.outbox_id
      WHERE {belongs_to_caller}
      LIMIT 1
    )) AS id,
    {merged_fingerprint} IS NOT NULL AS is_merged,
    (
      SELECT change.key
      FROM outbox_key_changes change
      WHERE change.key IN (
        SELECT value ->> 'key' FROM json_each(requested.value, '$.keys')
        UNION ALL SELECT value FROM json_each(requested.value, '$.spellings')
      )
      ORDER BY change.committed_at DESC, change.committed_seq DESC LIMIT 1
    ) AS change_key
  FROM json_each(:intents) requested
)
SELECT
  asked.id, asked.is_merged, change.committed_at AS changed_at, change.committed_seq AS changed_seq,
  -- A mail of the key's own that the change does not end has come after it.
  change.is_open IS 1
    AND (asked.id IS NULL OR asked.is_merged OR asked.id IN (SELECT value FROM json_each(change.ended_ids)))
    AS is_open
FROM asked
LEFT JOIN outbox_key_changes change ON change.key = asked.change_key
ORDER BY asked.position
