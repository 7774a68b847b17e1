-- Defines the table `returning_keys`: those of the next kept keys that a restore puts back. A key that the backup has
-- for another mail stays with the mail of its last change, and otherwise goes to the newer of the two.
--
-- Also defines `mail`: the backup's mails that so lose their key to one for the same request, which both databases have
-- taken. A key also moves when it has expired, or when it names a mail's highest revision.
returning_keys AS MATERIALIZED (
  SELECT kept.key, kept.secret_id, o.id, kept.fingerprint, iif(
    loaded.id <> o.id AND loaded.revision = o.revision AND NOT loaded.via_emails
      AND coalesce(kept.fingerprint, known.fingerprint) IS NULL,
    loaded.id, NULL
  ) AS displaced_id
  FROM (SELECT * FROM outbox_kept_keys ORDER BY key LIMIT :rows_max) kept
  LEFT JOIN outbox_key_changes change ON change.key = kept.key
  -- The key of a dropped replacement goes to an equal mail, or back to the one that has left before it.
  CROSS JOIN outbox o
    ON o.id = coalesce((SELECT id FROM outbox WHERE id = kept.outbox_id), change.mail_id, change.left_id)
  LEFT JOIN intent_keys known ON known.key = kept.key
  LEFT JOIN outbox loaded ON loaded.id = known.outbox_id
  WHERE loaded.id IS NULL OR o.created_at >= loaded.created_at AND loaded.id IS NOT change.mail_id
),
mail (id) AS (SELECT displaced_id FROM returning_keys)
