-- Expression: how much of an app's daily quota of recipients is reserved for mails that are about to be sent.
--
-- A mail over the quota waits. Every minute, as many waiting mails as fit the free quota are released (made due). But a
-- mail is charged only when it is sent, so without a reservation the next minute would give out the same quota again.
--
-- The enclosing query supplies `quota`, the app's item in the JSON list of all quotas. `quota.key` is its index.
(
  -- {daily_weight} is the number of recipients of `o`, or 0 if it has already been charged today.
  SELECT coalesce(sum({daily_weight}), 0)
  -- Besides counts, this table holds the reservations: rows of the kind 'released', whose `name` is a mail's id.
  FROM outbox_daily_counts reservation
  CROSS JOIN outbox o ON o.id = reservation.name
  -- Keep only this app's mails. {quota_of_mail} is the index of the quota that applies to `o`.
  WHERE reservation.kind = 'released' AND {quota_of_mail} = quota.key
)
