-- Expression: the JSON content `l.body` without the person in `cc` and `bcc`. An empty address keeps their place, so
-- everybody else keeps their position, by which `outbox_recipients` and `left_out` refer to them. See
-- `Address::is_erased`.
--
-- The Durable Object neither compresses nor splits these lists, so the rest of the content stays as it is stored.
iif(
  EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = l.outbox_id AND NOT is_to) AND json_valid(l.body),
  json_replace(
    l.body,
    '$.cc',
    json((
      SELECT json_group_array(json(iif(goes, json_object('email', ''), entry)))
      FROM {cc_and_bcc_entries} WHERE list = 'cc'
    )),
    '$.bcc',
    json((
      SELECT json_group_array(json(iif(goes, json_object('email', ''), entry)))
      FROM {cc_and_bcc_entries} WHERE list = 'bcc'
    ))
  ),
  l.body
)
