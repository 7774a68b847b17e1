-- Reads the result of the mail :id for each recipient, and by position why each is no longer owed it, or else ''.
SELECT o.status, o.cause, o.delivery, {recipient_outcomes},
  (
    SELECT json_group_array(why)
    FROM (SELECT coalesce({why_not_owed}, '') AS why FROM {its_people} ORDER BY o.position)
  ) AS not_owed
FROM outbox o
WHERE o.id = :id
