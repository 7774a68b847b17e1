-- Defines the table `returning_keys`: those of the next kept keys that a restore puts back. Also defines `mail`: the
-- backup's mails that lose their key to them, and so are not wanted, with those that operators sent in their place.
--
-- Both databases may have a mail for one key. It then stays with the mail of its last change. Otherwise it goes to the
-- higher revision, and then to the newer mail for which {is_decided} holds. Any other kept mail has lost its
-- content, so the backup's is the one that can still be sent.
returning_keys AS MATERIALIZED (
  SELECT kept.key, kept.secret_id, o.id, kept.fingerprint, iif(is_reused, NULL, loaded.id) AS displaced_id
  FROM (
    SELECT next_keys.*, known.outbox_id AS loaded_id,
      -- A key that expires, or whose request was merged, can have two mails that are both wanted.
      coalesce(next_keys.fingerprint, known.fingerprint) IS NOT NULL
        OR (SELECT via_emails FROM outbox WHERE id = known.outbox_id) AS is_reused
    FROM (SELECT * FROM outbox_kept_keys ORDER BY key LIMIT :rows_max) next_keys
    LEFT JOIN intent_keys known ON known.key = next_keys.key
  ) kept
  LEFT JOIN outbox_key_changes change ON change.key = kept.key
  -- The key of a dropped replacement goes to an equal mail, or back to the one that has left before it.
  CROSS JOIN outbox o
    ON o.id = coalesce((SELECT id FROM outbox WHERE id = kept.outbox_id), change.mail_id, change.left_id)
  LEFT JOIN outbox loaded ON loaded.id = kept.loaded_id
  WHERE loaded.id IS NULL OR loaded.id NOT IN (o.id, coalesce(change.mail_id, '')) AND iif(
    is_reused, o.created_at >= loaded.created_at,
    (o.revision, {is_decided} * o.created_at)
      > (SELECT o.revision, {is_decided} * o.created_at FROM outbox o WHERE o.id = loaded.id)
  )
),
mail (id) AS (
  SELECT displaced_id FROM returning_keys
  UNION
  SELECT replacement.id FROM returning_keys CROSS JOIN outbox replacement ON replacement.first_id = displaced_id
)
