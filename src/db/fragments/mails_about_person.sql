-- Subquery: the ids of the mails that are to this person or share an id with one, as after a corrected address, and of
-- those that name them and are to go too (:naming_mails).
(SELECT coalesce(again.id, own.id) FROM outbox own LEFT JOIN outbox again ON again.first_id = own.first_id
  WHERE own.id IN {mails_to_recipient} UNION SELECT value FROM json_each(:naming_mails))
