-- Gives those of the next kept mails that the backup has with an earlier outcome their last.
UPDATE outbox
SET
  (status, cause, provider, provider_scope, {kept_outcome}) = (
    -- A mail with a frozen request must name a provider.
    SELECT
      status, cause, coalesce(provider, outbox.provider), coalesce(provider_scope, outbox.provider_scope),
      {kept_outcome}
    FROM outbox_kept_mails
    WHERE created_at = +outbox.created_at AND id = +outbox.id
  ),
  dead_class = NULL, last_error = NULL, {stop_sending}
WHERE seq IN (
  SELECT o.seq
  FROM {next_kept_mails} kept
  CROSS JOIN outbox o ON o.id = kept.id AND o.created_at = kept.created_at
  WHERE o.pruned_at IS NULL
    -- 'sent' wins, and otherwise the newer one. That may be the backup, if it comes from a database that was used in
    -- place of this one.
    AND (kept.status = 'sent', kept.updated_at) >= (o.status = 'sent', o.updated_at)
    AND NOT {is_as_kept}
    AND (o.status <> 'sent' OR o.provider_message_id = kept.provider_message_id)
    AND NOT EXISTS (
      SELECT 1 FROM outbox other
      WHERE other.provider = kept.provider AND other.provider_scope = kept.provider_scope
        AND other.provider_message_id = kept.provider_message_id AND other.seq <> o.seq
    )
)
