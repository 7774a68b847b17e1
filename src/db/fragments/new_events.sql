-- Defines the table `event` from the JSON list :listed: the reports about mails that a provider has just sent us.
--
-- - `news` is the event type, such as 'bounced', and `detail` the kind of bounce.
-- - `provider_scope` identifies our account at the provider.
-- - `message_id` is the provider's id for the mail. `tagged_id` is ours, which the provider returns in a tag.
-- - `of_the_row` means that the event names no recipient, so it is about the mail's only one.
-- - `is_exact` means that the named recipient is reliable even if the mail has several.
-- - `is_refusal` marks a bounce that is certainly not an out-of-office reply.
event AS MATERIALIZED (
  SELECT
    value ->> 'event_id' AS event_id,
    value ->> 'news' AS news,
    value ->> 'detail' AS detail,
    value ->> 'at' AS at,
    value ->> 'provider' AS provider,
    value ->> 'provider_scope' AS provider_scope,
    value ->> 'message_id' AS message_id,
    value ->> 'tagged_id' AS tagged_id,
    value ->> 'recipient_hash' AS recipient_hash,
    value ->> 'of_the_row' AS of_the_row,
    value ->> 'is_exact' AS is_exact,
    value ->> 'is_refusal' AS is_refusal,
    value ->> 'fault' AS fault
  FROM json_each(:listed)
)
