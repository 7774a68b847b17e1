-- The columns of an event `e` for the app, with its mail `o`, its receipt `r` and its letter `l`. A mail that an
-- operator sent in the place of another is named by the id that the app was given. HTML and text are read only where
-- the provider may quote them, and up to a size at which a hundred letters stay below 4 MB.
e.seq, e.outbox_id, coalesce(e.news, nullif(e.id_status, ''), e.to_status) AS word,
  e.news IS NOT NULL AS is_provider_event, e.cause,
  coalesce(r.at, e.at) AS at, r.recipient_hash, r.details, {stored_mail}, o.created_at,
  coalesce(o.first_id, o.id) AS email_id,
  iif(json_valid(l.body), iif(e.news IN ('bounced', 'failed', 'suppressed') AND {content_size} <= 40000,
    l.body, json_remove(l.body, '$.content.html', '$.content.text')), NULL) AS content,
  CASE WHEN e.receipt_id IS NULL THEN 0 WHEN r.event_id IS NOT NULL THEN NOT {event_is_about_one}
    ELSE EXISTS (SELECT 1 FROM outbox_recipients several WHERE several.outbox_id = o.id) END AS recipient_unclear
