-- Expression: a code for why the person `o`, a row of `outbox_people`, is no longer owed that mail, or NULL if they
-- still are. This is the one rule for `retry-dead`, "Send again", the lists of mails that did not arrive, and alarms.
--
-- - 'called_off': it was canceled, except by a purge, or its app has tried to change it.
-- - 'arrived': it is known to have arrived, or another system has sent it.
-- - 'already_sent_again': another copy for them has arrived or still may, or has taken its place.
--
-- A copy that was dropped counts for nothing, so `o` is then owed again. Each related mail `m` gives a code or NULL,
-- and max() prefers the codes in the order above.
(
  WITH RECURSIVE originals (id, first_id, parent_id, made_at, is_earlier_mail) AS (
    -- `o`, the mail that it repeats, and so on. The copy of a mail that went out and did not come back is meant as a
    -- second mail, so from there on, only the copies that are newer than `o` count.
    SELECT o.id, o.first_id, o.copy_of, o.created_at, false
    UNION
    SELECT parent.id, parent.first_id, parent.copy_of, parent.created_at,
      CASE
        WHEN parent.first_id = originals.first_id OR parent.status NOT IN ('sent', 'external', 'shadowed')
          OR parent.delivery IN ('failed', 'suppressed', 'bounced') THEN is_earlier_mail
        -- It had come back when the copy was made, and has arrived after all.
        WHEN parent.delivery_at > made_at AND EXISTS (
          SELECT 1 FROM receipts
          WHERE outbox_id = parent.id AND +received_at <= made_at AND +news IN ('failed', 'suppressed', 'bounced')
        ) THEN is_earlier_mail
        ELSE true
      END
    FROM originals
    CROSS JOIN outbox_people parent ON parent.id = originals.parent_id AND parent.person = o.person
  ),
  related (id, is_earlier_mail) AS (
    -- Those mails with all their copies.
    SELECT id, is_earlier_mail FROM originals
    UNION
    SELECT child.id, is_earlier_mail FROM related CROSS JOIN outbox child ON child.copy_of = related.id
  )
  SELECT max(CASE
    -- A copy that an operator makes after a cancellation is wanted. An operator who cancels a copy to another address
    -- takes back only that copy.
    WHEN m.called_off_at IS NOT NULL AND (m.seq >= o.seq OR m.called_off_at >= o.created_at) THEN 'called_off'
    WHEN m.seq >= o.seq AND m.cause = 'canceled_by_producer' THEN 'called_off'
    WHEN m.seq >= o.seq AND m.cause = 'canceled_by_operator' AND m.recipient_hash = o.recipient_hash THEN 'called_off'
    WHEN m.seq = o.seq AND m.status = 'canceled' AND m.cause NOT IN ('purged', 'replaced_by_copy', 'first_was_sent')
      THEN 'called_off'
    WHEN m.status = 'external' OR m.delivery IN ('delivered', 'complained')
      THEN iif(m.seq = o.seq, 'arrived', 'already_sent_again')
    WHEN m.seq = o.seq THEN NULL
    -- It waits, or may have gone out and has not come back.
    WHEN m.relay_at IS NOT NULL
      OR (m.status = 'unknown' AND (m.resolved_at IS NULL OR m.seq > o.seq))
      -- An earlier one that may have bounced is settled by `o`, and so cannot settle it in turn.
      OR (
        m.status = 'sent' AND coalesce(m.delivery, '') NOT IN ('failed', 'suppressed', 'bounced')
        AND NOT (m.is_unclear AND m.seq < o.seq)
      )
      THEN 'already_sent_again'
    -- A newer copy stands for `o` if it waits for an operator, or a server has bounced it. So it does if both have
    -- failed or were purged, because one statement would otherwise retry both.
    WHEN m.seq > o.seq AND (
      m.status = 'dead_letter'
      OR (m.delivery = 'bounced' AND m.fault IS NOT 'unclear.suppressed')
      OR (m.status = 'failed' AND o.status = 'failed')
      OR (m.cause = 'purged' AND o.cause = 'purged')
    ) THEN 'already_sent_again'
  END)
  FROM related
  CROSS JOIN outbox_people m ON m.id = related.id AND m.person = o.person
  WHERE (NOT is_earlier_mail OR +m.seq > o.seq)
    -- An earlier copy to another address may have reached a stranger.
    AND (+m.seq >= o.seq OR m.recipient_hash = o.recipient_hash)
)
