-- Records the recipients of mails that the API refused, so that support can see why somebody got no mail. A repeated
-- refusal only raises a count, so an app in a loop cannot push other rows out of this bounded table.
--
-- Each item of :refusals is a mail with its `family`, the error's `code` and `field`, and its recipients' `hashes`.
INSERT INTO outbox_refused_mails (recipient_hash, app, family, code, count, first_at, last_at, field, kind, fault)
SELECT hash.value, :app, mail.value ->> 'family', mail.value ->> 'code', count(DISTINCT mail.key), :now, :now,
  max(mail.value ->> 'field'), max(iif(hash.key = 0, mail.value ->> 'kind', 0)), max(mail.value ->> 'fault')
FROM json_each(:refusals) mail
CROSS JOIN json_each(mail.value, '$.hashes') hash
GROUP BY 1, 3, 4
ON CONFLICT (recipient_hash, app, family, code) DO UPDATE
SET count = count + excluded.count, last_at = max(last_at, :now), field = excluded.field,
  kind = excluded.kind, fault = excluded.fault
