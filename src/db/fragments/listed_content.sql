-- The letter `l` without HTML and text. Template data above :data_bytes_max are left out too, but for their secrets.
iif(json_valid(l.body), json_remove(iif({content_size} > :data_bytes_max,
  json_replace(l.body, '$.data', json_object('secret', l.body -> '$.data.secret')), l.body),
  '$.content.html', '$.content.text'), NULL)
