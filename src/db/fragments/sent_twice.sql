-- The columns from which Rust rebuilds the recipient and subject of a mail `o` that was sent twice, because the stored
-- request of its first copy is gone. For any other mail, `content` is NULL.
--
-- - `letters` holds each mail's content.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
{stored_mail},
(
  SELECT iif(json_valid(l.body), json_remove(l.body, '$.content.html', '$.content.text'), NULL)
  FROM letters l
  WHERE l.outbox_id = o.id AND o.first_copy_provider IS NOT NULL
) AS content
