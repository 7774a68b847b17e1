-- The recursive table `mail`: the mails under :keys whose fact has a higher revision, and the mails that operators had
-- sent again in their place.
mail (id) AS (SELECT page.id
  FROM (SELECT o.id, o.revision, max(o.revision) OVER (PARTITION BY j.value ->> 'fact') AS highest
    FROM json_each(:keys) j CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
      CROSS JOIN outbox o ON o.id = known.outbox_id) AS page
  WHERE page.revision < page.highest
  UNION SELECT again.id FROM mail JOIN outbox again ON {takes_place_of_mail})
