-- Stores who is to blame for a refusal or a bounce, so that no statement has to read a reply's words.

-- Each `fault` is a `Blame`. A mail has that of its last refusal or of its bounce.
ALTER TABLE outbox ADD COLUMN fault TEXT;
ALTER TABLE attempts ADD COLUMN fault TEXT;
ALTER TABLE receipts ADD COLUMN fault TEXT;
ALTER TABLE outbox_refused_mails ADD COLUMN fault TEXT NOT NULL DEFAULT 'unclear';

-- What is stored already is judged by the words that release 0.9.0 knew.
CREATE VIEW outbox_former_blames AS
SELECT kind, id, CASE
    WHEN ' ' || said || ' ' GLOB '*[^0-9.][45].2.2[^0-9.]*' OR 1 IN (
      said LIKE '%"MailboxFull"%', said LIKE '%box full%', said LIKE '%box is full%', said LIKE '%full mailbox%',
      said LIKE '%mailbox quota%', said LIKE '%over quota%', said LIKE '%mail quota exceeded%',
      said LIKE '%out of storage%', said LIKE '%storage allocation%'
    ) THEN iif(code = 'refused_by_server' AND said LIKE '%' || char(10) || '%@%: 5%', 'address', 'address.full')
    WHEN code = 'recipient_unknown' THEN 'address.unknown'
    WHEN code = 'bounced' THEN CASE
      WHEN said LIKE '%no such user%' THEN 'address.unknown'
      WHEN said GLOB '*[^0-9.][45].7.[0-9]*' THEN 'set_up.policy'
      WHEN said GLOB '*[^0-9.]5.1.[126][^0-9]*' OR said GLOB '*[^0-9.]5.1.10[^0-9]*' THEN 'address.unknown'
      WHEN said GLOB '*[^0-9.]5.2.1[^0-9]*' THEN 'address.disabled'
      WHEN said GLOB '*[^0-9.]5.2.3[^0-9]*' OR said GLOB '*[^0-9.]5.3.4[^0-9]*' THEN 'set_up.too_large'
      ELSE 'unclear'
    END
    WHEN code IN ('suppressed_by_provider', 'deferred_by_server', 'unclear_delivery') THEN 'address'
    WHEN code = 'refused_by_server' AND said NOT GLOB '5[0-9][0-9] *' THEN 'address'
    WHEN code IN ('refused_by_server', 'refusal_unexplained') THEN iif(
      1 IN (
        said LIKE '%recipient%', said LIKE '% address%', said LIKE '% mailbox%', said LIKE '%domain not found%',
        said LIKE '%invalid domain%', said LIKE '% mx %', said LIKE '%not exist%'
      ) AND 1 NOT IN (
        said LIKE '% send%', said LIKE '% from%', said LIKE '%reply%to%', said LIKE '% ip %', said LIKE '%authoriz%',
        said LIKE '% block%', said LIKE '% limit%', said LIKE '% quota%', said GLOB '* [45].7.*'
      ),
      'address', iif(said GLOB '* [45].7.*', 'set_up.policy', 'unclear')
    )
    WHEN code IN ('validation_error', 'invalid_parameter', 'bad_request', 'unprocessable', 'request_refused') THEN iif(
      1 IN (
        said LIKE '%`to`%', said LIKE '%recipient%', said LIKE '%address%', said LIKE '%domain%', said LIKE '%@%',
        said LIKE '%invalid email%'
      ) AND 1 NOT IN (said LIKE '%`from`%', said LIKE '%from %', said LIKE '%sender%', said LIKE '%reply%to%', said LIKE '%cc`%'),
      'address', 'unclear'
    )
    ELSE 'unclear'
  END AS fault
FROM (
  SELECT 'attempt' AS kind, id, error AS code, coalesce(reply, '') AS said FROM attempts
  UNION ALL
  SELECT 'event', event_id, news, coalesce(details, '') FROM receipts
);

UPDATE attempts SET fault = (SELECT fault FROM outbox_former_blames WHERE kind = 'attempt' AND id = attempts.id)
WHERE outcome = 'refused' OR error = 'unclear_delivery';
UPDATE receipts SET fault = (SELECT fault FROM outbox_former_blames WHERE kind = 'event' AND id = receipts.event_id)
WHERE news = 'bounced';
DROP VIEW outbox_former_blames;

-- After the retention, only the code is left.
UPDATE outbox SET fault = CASE
    WHEN delivery = 'bounced' THEN (
      SELECT fault FROM receipts WHERE outbox_id = outbox.id AND detail = outbox.delivery_detail ORDER BY at DESC LIMIT 1
    )
    WHEN cause = 'suppressed_recipient_unclear' THEN 'unclear'
    ELSE coalesce(
      (SELECT fault FROM attempts WHERE outbox_id = outbox.id AND fault IS NOT NULL ORDER BY opened_at DESC LIMIT 1),
      iif(last_error IN ('recipient_unknown', 'suppressed_by_provider', 'deferred_by_server'), 'address', NULL)
    )
  END
WHERE iif(status = 'sent', delivery = 'bounced' AND pruned_at IS NULL, last_error IS NOT NULL);

UPDATE outbox_refused_mails SET fault = 'set_up'
WHERE is_failure > 0 AND (
  code IN (
    'family_unknown', 'family_not_allowed', 'sender_not_allowed', 'attachments_unexpected', 'business_at_required',
    'content_unexpected', 'data_required', 'data_unexpected', 'field_unknown', 'key_not_declared'
  )
  OR field IN ('from', 'from.email', 'content.from', 'content.from.email')
);

-- The mails that were given up, unless their address is the cause. A dead letter has no `settled_at`.
CREATE VIEW outbox_given_up AS SELECT * FROM outbox
  WHERE status IN ('failed', 'expired', 'dead_letter') AND (dead_class IS 'pipeline' OR (fault GLOB 'address*') IS NOT 1);
CREATE INDEX outbox_lost ON outbox (family, settled_at)
  WHERE status IN ('failed', 'expired', 'dead_letter') AND (dead_class IS 'pipeline' OR (fault GLOB 'address*') IS NOT 1);

CREATE INDEX outbox_refused_failures ON outbox_refused_mails (is_failure, fault, last_at) WHERE is_failure > 0;
