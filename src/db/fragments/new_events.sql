-- Defines the table `event`: the incoming provider events in the JSON list :listed.
--
-- `tagged_id` is our mail id from the event's tag. `of_the_row` means that the event names nobody, so it is about the
-- mail's only recipient. `is_exact` means that the named recipient is reliable even if the mail has several.
-- `is_refusal` marks a bounce that is certainly not an out-of-office reply.
--
-- `news` is the event type.
event AS MATERIALIZED (
  SELECT
    value ->> 'event_id' AS event_id, value ->> 'news' AS news, value ->> 'detail' AS detail, value ->> 'at' AS at,
    value ->> 'provider' AS provider, value ->> 'provider_scope' AS provider_scope,
    value ->> 'message_id' AS message_id, value ->> 'tagged_id' AS tagged_id,
    value ->> 'recipient_hash' AS recipient_hash, value ->> 'of_the_row' AS of_the_row,
    value ->> 'is_exact' AS is_exact, value ->> 'is_refusal' AS is_refusal
  FROM json_each(:listed)
)
