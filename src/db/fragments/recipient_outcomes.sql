-- The column `recipients`: the result of the mail `o` for each of its recipients, as `RecipientResult` reads it.
(
  SELECT json_group_array(
    json_array(recipient_hash, status, cause, delivery, bounce_type, is_left_out, is_unclear, is_erased)
  )
  FROM (
    SELECT o.recipient_hash, o.status, o.cause, o.delivery, {bounce_type} AS bounce_type, o.is_left_out, o.is_unclear,
      o.is_erased
    FROM {its_people}
    ORDER BY o.position
  )
) AS recipients
