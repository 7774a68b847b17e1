-- Reads what is needed to show an operator the result of the mail :id for each recipient, for example "delivered to the
-- first, bounced for the second".
--
-- {recipient_outcomes} is the columns with the mail's recipients, those who were excluded, and the provider's events
-- for each.
SELECT o.status, o.delivery, {recipient_outcomes} FROM outbox o WHERE o.id = :id
