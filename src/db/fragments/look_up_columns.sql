-- Columns that help to recognise the mail `o` in a provider's records or events when its message id is unknown, as
-- after a timeout. That takes its recipient and subject, which come from one of two places:
--
-- 1. Normally they are in the stored request to the provider. `content` is then not needed, and is NULL.
-- 2. If the mail was deliberately sent a second time (`first_copy_provider` is set), the first request has been
--    deleted. Rust then rebuilds them from these columns.
--
-- - {stored_mail} is the mail's id, template and other columns needed to display it.
-- - `letters` holds each mail's content. Its HTML and text are not needed here, and are left out.
{stored_mail},
(
  SELECT iif(json_valid(l.body), json_remove(l.body, '$.content.html', '$.content.text'), NULL)
  FROM letters l
  WHERE l.outbox_id = o.id AND o.first_copy_provider IS NOT NULL
) AS content
