-- The recursive table `mail`: the mail :id, and the mails that operators had sent again in its place. An operator who
-- cancels a dead letter after sending it again does not mean the copy.
mail (id) AS (SELECT :id UNION ALL SELECT again.id FROM mail JOIN outbox again ON {takes_place_of_mail}
  WHERE again.copy_of IS NULL OR :cause = 'canceled_by_producer')
