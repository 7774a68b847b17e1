-- The part of the size of a mail `o` that is in the file store, in base64.
(SELECT total((a.body ->> '$.stored.bytes') * 4 / 3) FROM attachments a
  WHERE a.outbox_id = o.id AND a.object IS NOT NULL AND json_valid(a.body))
