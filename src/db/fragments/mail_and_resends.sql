-- The recursive table `mail`: the mail :id, and the mails that operators had sent again in its place.
mail (id) AS (SELECT :id UNION ALL SELECT again.id FROM mail
  JOIN outbox again ON again.resend_of = mail.id)
