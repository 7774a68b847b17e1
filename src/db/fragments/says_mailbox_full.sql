-- Condition: `said`, a server's reply or the details of a bounce, reports a full mailbox. That is the status x.2.2
-- (RFC 3463), the subtype of Resend and SES, or a usual wording. Only lists use it; it decides nothing about sending.
(
  ' ' || said || ' ' GLOB '*[^0-9.][45].2.2[^0-9.]*' OR said LIKE '%"MailboxFull"%'
  OR said LIKE '%box full%' OR said LIKE '%box is full%' OR said LIKE '%mailbox quota%'
  OR said LIKE '%over quota%' OR said LIKE '%out of storage%' OR said LIKE '%storage allocation%'
  OR said LIKE '%mail quota exceeded%' OR said LIKE '%full mailbox%'
)
