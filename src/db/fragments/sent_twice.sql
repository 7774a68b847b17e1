-- The columns from which recipient and subject of a mail `o` are known after the request of its first copy was given
-- up. Any other mail has no `letter` here.
{stored_mail},
  (SELECT iif(json_valid(l.body), json_remove(l.body, '$.content.html', '$.content.text'), NULL) FROM letters l
    WHERE l.outbox_id = o.id AND o.first_copy_provider IS NOT NULL) AS content
