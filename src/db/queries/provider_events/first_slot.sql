-- Returns the earliest time at which the provider's rate limit allows a look-up of the mails :ids. A look-up queries
-- the provider about a mail whose outcome is `unknown`.
--
-- `pace` holds each rate limit with the time of its next free slot. The provider of the first matching mail stands for
-- all the mails.
SELECT max(
  :now,
  coalesce(
    (
      SELECT p.next_free_at
      FROM json_each(:ids) j
      JOIN outbox o ON o.id = j.value
      -- {look_up_provider} is the name of the provider to query about the mail `o`.
      JOIN pace p ON p.name = {look_up_provider}
      LIMIT 1
    ),
    0
  )
) AS first_slot_at
