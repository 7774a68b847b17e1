-- The letters of these mails, without HTML and text. Template data above :data_bytes_max are left out, too.
SELECT {stored_mail}, length(CAST(l.body AS BLOB)) > :data_bytes_max AS is_cut,
  iif(json_valid(l.body), json_remove(iif(length(CAST(l.body AS BLOB)) > :data_bytes_max,
    json_replace(l.body, '$.data', json_object()), l.body), '$.content.html', '$.content.text'), NULL) AS letter
FROM json_each(:ids) j CROSS JOIN outbox o ON o.id = j.value LEFT JOIN letters l ON l.outbox_id = o.id
ORDER BY j.key
