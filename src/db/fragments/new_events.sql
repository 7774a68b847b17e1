-- The table `event`: the items of the list :listed.
event AS MATERIALIZED (
  SELECT value ->> 'event_id' AS event_id, value ->> 'news' AS news, value ->> 'detail' AS detail, value ->> 'at' AS at,
    value ->> 'provider' AS provider, value ->> 'provider_scope' AS provider_scope,
    value ->> 'message_id' AS message_id, value ->> 'tagged_id' AS tagged_id,
    value ->> 'recipient_hash' AS recipient_hash, value ->> 'of_the_row' AS of_the_row,
    value ->> 'is_exact' AS is_exact, value ->> 'is_refusal' AS is_refusal
  FROM json_each(:listed))
