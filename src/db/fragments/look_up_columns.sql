-- The columns from which Rust rebuilds the recipient and subject of a mail `o` that was deliberately sent twice,
-- because its first outcome was unknown. They cannot be read from the first request to the provider, which has been
-- deleted. For any other mail, `first_copy_provider` is NULL, and so is `content`.
--
-- - {stored_mail} is the mail's id, template and other columns needed to display it.
-- - `letters` holds each mail's content. Its HTML and text are not needed here, and are left out.
{stored_mail},
(
  SELECT iif(json_valid(l.body), json_remove(l.body, '$.content.html', '$.content.text'), NULL)
  FROM letters l
  WHERE l.outbox_id = o.id AND o.first_copy_provider IS NOT NULL
) AS content
