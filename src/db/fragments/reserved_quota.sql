-- Expression: how much of an app's daily sending quota is set aside for mails that waited for it, have been released,
-- and are not sent yet. `quota` is the app's item in the JSON list of quotas.
(
  -- {daily_weight} is the number of recipients of `o`, or 0 if it has already been charged today.
  SELECT coalesce(sum({daily_weight}), 0)
  FROM outbox_daily_counts reservation
  CROSS JOIN outbox o ON o.id = reservation.name
  -- {quota_of_mail} is the index in that list of the quota that applies to `o`.
  WHERE reservation.kind = 'released' AND {quota_of_mail} = quota.key
)
