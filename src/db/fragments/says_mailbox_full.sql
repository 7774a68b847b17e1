-- Condition: `said`, a server's reply or the details of a bounce, reports a full mailbox. That is the status x.2.2
-- (RFC 3463), the subtype of Resend and SES, or a usual wording. It decides nothing about sending.
-- A chain of OR would add to the depth of the expression, which a Durable Object limits.
(1 IN (
  ' ' || said || ' ' GLOB '*[^0-9.][45].2.2[^0-9.]*', said LIKE '%"MailboxFull"%', said LIKE '%box full%',
  said LIKE '%box is full%', said LIKE '%full mailbox%', said LIKE '%mailbox quota%', said LIKE '%over quota%',
  said LIKE '%mail quota exceeded%', said LIKE '%out of storage%', said LIKE '%storage allocation%'
))
