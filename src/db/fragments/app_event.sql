-- The columns of an event `e` for the app, with its mail `o`, its receipt `r` and its letter `l`. A mail that an
-- operator sent again is named by the id that the app was given.
e.seq, e.outbox_id, coalesce(e.news, e.to_status) AS word, e.news IS NOT NULL AS is_news, e.cause,
  coalesce(r.at, e.at) AS at, r.recipient_hash, r.details, {stored_mail}, o.created_at,
  iif(o.resend_of IS NULL, o.id, (WITH RECURSIVE earlier (id, resend_of) AS (SELECT o.id, o.resend_of
      UNION ALL SELECT first.id, first.resend_of FROM earlier JOIN outbox first ON first.id = earlier.resend_of)
    SELECT id FROM earlier WHERE resend_of IS NULL)) AS email_id,
  iif(json_valid(l.body), json_remove(l.body, '$.content.html', '$.content.text'), NULL) AS letter
