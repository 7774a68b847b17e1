-- Defines the table `returning_keys`: the next kept keys, each with its kept mail `id`, the mail `loaded_id` that the
-- backup has for it, and what a restore does about the two (`fate`):
--
-- - 'returns': the key goes to the kept mail, and nothing else changes.
-- - 'joins': both databases have taken the same request. The kept mail becomes a resend of the backup's, so the key and
--   both ids report whichever has got further, and the usual rules for resends keep a second one from going out.
-- - 'displaces': the key goes to the kept mail, and the backup's is called off.
-- - NULL: the key stays with the backup's mail.
--
-- Also defines `mail`: the mails that give way, with those that operators sent in their place to the same address.
returning_keys AS MATERIALIZED (
  SELECT kept.key, kept.secret_id, kept.fingerprint, o.id, loaded.id AS loaded_id, CASE
    WHEN loaded.id IS NULL THEN 'returns'
    -- The key's last change has ended the backup's mail, and this is another version, or has not left either.
    WHEN loaded.id IN (SELECT value FROM json_each(change.ended_ids))
      AND (o.id, o.fingerprint, o.timing_hash) IS NOT (change.left_id, loaded.fingerprint, loaded.timing_hash)
      THEN 'returns'
    WHEN loaded.id = o.id OR loaded.revision > o.revision THEN NULL
    -- The key of a merged request, or one that has expired between them, can have two mails that are both wanted.
    WHEN coalesce(kept.fingerprint, known.fingerprint) IS NOT NULL
      OR loaded.via_emails AND abs(o.created_at - loaded.created_at) >= :key_lifetime
      THEN iif(o.created_at >= loaded.created_at, 'returns', NULL)
    WHEN coalesce(o.id_status, o.status) IN ('failed', 'suppressed', 'expired') OR o.cause = 'purged' THEN NULL
    WHEN o.revision = loaded.revision AND o.recipient_hash <> loaded.recipient_hash THEN NULL
    -- The key's last change wants the backup's mail, and this one is another version. A backfill names no version.
    WHEN loaded.id = change.mail_id
      AND (o.status <> 'external' OR change.left_id IS NOT NULL OR loaded.not_before > o.created_at)
      AND (o.fingerprint <> loaded.fingerprint OR o.committed_at IS NOT NULL AND o.timing_hash <> loaded.timing_hash)
      THEN NULL
    WHEN o.revision > loaded.revision OR EXISTS (SELECT 1 FROM outbox copy WHERE copy.copy_of = o.id) THEN 'displaces'
    ELSE 'joins'
  END AS fate
  FROM {next_kept_keys} kept
  LEFT JOIN outbox_key_changes change ON change.key = kept.key
  -- The key of a dropped replacement goes to an equal mail, or back to the one that has left before it.
  CROSS JOIN outbox o
    ON o.id = coalesce((SELECT id FROM outbox WHERE id = kept.outbox_id), change.mail_id, change.left_id)
  LEFT JOIN intent_keys known ON known.key = kept.key
  LEFT JOIN outbox loaded ON loaded.id = known.outbox_id
),
mail (id, fate) AS (
  SELECT loaded_id, fate FROM returning_keys WHERE fate IN ('joins', 'displaces')
  UNION
  SELECT other.id, fate
  FROM returning_keys
  CROSS JOIN outbox o ON o.id = returning_keys.id
  CROSS JOIN outbox other ON other.first_id = loaded_id AND +other.recipient_hash = o.recipient_hash
  WHERE fate IN ('joins', 'displaces') AND other.id <> o.id
)
