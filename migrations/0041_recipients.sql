-- Each recipient's own result, in the words of the mail's columns.
ALTER TABLE outbox_recipients ADD COLUMN delivery TEXT;
ALTER TABLE outbox_recipients ADD COLUMN delivery_at INTEGER;
ALTER TABLE outbox_recipients ADD COLUMN delivery_detail TEXT;
ALTER TABLE outbox_recipients ADD COLUMN fault TEXT;
-- Why the mail goes without this person, who is in its `left_out`.
ALTER TABLE outbox_recipients ADD COLUMN cause TEXT;
-- The result of the events that may be about this person or another.
ALTER TABLE outbox_recipients ADD COLUMN unclear TEXT;
-- 1: an erasure has taken this person out of `cc` or `bcc`. The content has an empty address in their place.
ALTER TABLE outbox_recipients ADD COLUMN is_erased INTEGER NOT NULL DEFAULT 0;

-- The recipients of the sent mails after each one's first. The results beside it count recipients.
ALTER TABLE outbox_rates ADD COLUMN further INTEGER NOT NULL DEFAULT 0;

-- For a copy to one address: the hash of the first mail's recipient for whom it stands, or '' if that is nobody.
ALTER TABLE outbox ADD COLUMN copy_for TEXT;

-- Whom a dead letter's copy leaves out is still owed that mail.
DROP VIEW unreached_mails;
DROP INDEX outbox_unreached;
CREATE INDEX outbox_unreached ON outbox (settled_at, seq)
  WHERE (status IN ('failed', 'suppressed', 'expired') OR delivery IN ('failed', 'suppressed', 'bounced')
    OR cause = 'replaced_by_copy');
CREATE VIEW unreached_mails AS SELECT * FROM outbox
  WHERE (status IN ('failed', 'suppressed', 'expired') OR delivery IN ('failed', 'suppressed', 'bounced')
    OR cause = 'replaced_by_copy');

CREATE VIEW outbox_people AS
  -- Each mail once for each recipient, as if it were theirs alone: the columns before `o.*` hide the mail's of the same
  -- name. `person` is the same in a mail and in the copies that stand for her, whatever their addresses.
  SELECT coalesce(r.position, 0) AS position, coalesce(r.recipient_hash, o.recipient_hash) AS recipient_hash,
    coalesce(nullif(o.copy_for, ''), r.recipient_hash, o.recipient_hash) AS person,
    coalesce(r.domain_hash, o.domain_hash) AS domain_hash,
    o.left_out IS NOT NULL AND (r.position IS NULL OR r.cause IS NOT NULL) AS is_left_out,
    r.unclear, coalesce(r.unclear <> 'delivered' AND r.delivery IS NULL AND r.cause IS NULL, 0) AS is_unclear,
    coalesce(r.is_erased, 0) AS is_erased,
    iif(o.left_out IS NOT NULL AND iif(r.position IS NULL, true, r.cause IS NOT NULL AND r.delivery IS NOT 'bounced'),
      'suppressed', o.status) AS status,
    CASE
      WHEN r.cause IS NOT NULL THEN r.cause
      WHEN r.position IS NULL AND o.left_out IS NOT NULL THEN 'recipient_not_allowed'
      -- It has gone to nobody in `cc` or `bcc`, since nobody was left in `to`.
      WHEN NOT r.is_to AND o.cause = 'recipient_suppressed' THEN 'recipient_left_out'
      ELSE o.cause
    END AS cause,
    CASE
      WHEN r.position IS NULL THEN iif(o.left_out IS NULL, o.delivery, NULL)
      WHEN r.cause IS NULL OR r.delivery = 'bounced' THEN r.delivery
    END AS delivery,
    iif(r.position IS NULL, o.delivery_at, r.delivery_at) AS delivery_at,
    iif(r.position IS NULL, o.delivery_detail, r.delivery_detail) AS delivery_detail,
    iif(r.position IS NULL OR o.status <> 'sent', o.fault, r.fault) AS fault,
    o.*
  FROM outbox o
  LEFT JOIN outbox_recipients r ON r.outbox_id = o.id;

CREATE VIEW outbox_missed_by AS
  -- Each mail once, with the hashes of the recipient whose failure or delay it shows, or else of the first.
  SELECT coalesce(r.recipient_hash, o.recipient_hash) AS recipient_hash,
    coalesce(r.domain_hash, o.domain_hash) AS domain_hash, r.cause AS left_out_for, o.*
  FROM outbox o
  LEFT JOIN outbox_recipients r ON r.outbox_id = o.id AND r.position = iif(
    o.delivery IN ('delayed', 'suppressed', 'bounced'),
    (SELECT min(position) FROM outbox_recipients WHERE outbox_id = o.id AND delivery = o.delivery), NULL);

CREATE TRIGGER outbox_left_out AFTER UPDATE OF left_out ON outbox WHEN OLD.left_out IS NOT NEW.left_out BEGIN
  -- A list grows at the intake, when a request is given up, when one is frozen, and when a mail server refuses.
  UPDATE outbox_recipients SET cause = CASE
    WHEN cause IS NOT NULL THEN NULL
    WHEN EXISTS (SELECT 1 FROM outbox_recipient_counts c
      WHERE c.outbox_id = NEW.id AND c.recipient_hash = outbox_recipients.recipient_hash
        AND c.stopped_at IS NOT NULL) THEN 'recipient_limit'
    WHEN NEW.request_id IS NULL THEN 'copies_left_out'
    WHEN OLD.request_id IS NOT NULL THEN 'refused_by_server'
    -- The block may have ended since the Worker read it.
    WHEN EXISTS (SELECT 1 FROM suppressions s WHERE s.recipient_hash = outbox_recipients.recipient_hash
      AND s.family IN ('*', NEW.family)
      AND coalesce(s.lifted_at, s.until, NEW.updated_at) > NEW.updated_at - 60000) THEN 'recipient_suppressed'
    ELSE 'recipient_not_allowed'
  END
  WHERE outbox_id = NEW.id AND (cause IS NULL) = (position IN (SELECT value FROM json_each(NEW.left_out)));
END;

CREATE VIEW outbox_new_results (id, person, is_worst, delivery, at, rank, detail, fault, now) AS
  -- An INSERT stores a result. `person` is a recipient's hash, '' for the only recipient, or NULL if it is unclear.
  SELECT NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL WHERE false;

CREATE TRIGGER outbox_store_result INSTEAD OF INSERT ON outbox_new_results BEGIN
  UPDATE outbox
  SET delivery = NEW.delivery, delivery_at = NEW.at, delivery_rank = NEW.rank, delivery_detail = NEW.detail,
    fault = NEW.fault, updated_at = NEW.now
  WHERE NEW.is_worst AND id = NEW.id AND ((delivery, delivery_at, delivery_detail) IS NOT (NEW.delivery, NEW.at, NEW.detail)
    OR (NEW.fault GLOB 'set_up*' AND fault NOT GLOB 'set_up*'));
  UPDATE outbox_recipients SET delivery = NEW.delivery, delivery_at = NEW.at, delivery_detail = NEW.detail, fault = NEW.fault
  WHERE NEW.person <> '' AND outbox_id = NEW.id AND recipient_hash = NEW.person
    AND (delivery, delivery_at, delivery_detail, fault) IS NOT (NEW.delivery, NEW.at, NEW.detail, NEW.fault);
  UPDATE outbox_recipients SET unclear = NEW.delivery
  WHERE NEW.person IS NULL AND outbox_id = NEW.id AND unclear IS NOT NEW.delivery
    AND NEW.delivery IN ('delivered', 'suppressed', 'bounced', 'complained');
END;

-- `copy_of` becomes the only link to an original. The resend of an unknown mail is a copy whose `resend` is above 0.
DROP TRIGGER outbox_id_of_copy;
DROP TRIGGER outbox_id_of_resend;
UPDATE outbox SET copy_of = resend_of, resend_of = NULL WHERE resend_of > '';
DROP INDEX outbox_resends;

CREATE TRIGGER outbox_id_of_resend AFTER UPDATE OF resolved_at ON outbox BEGIN
  UPDATE outbox SET first_id = coalesce(NEW.first_id, NEW.id) WHERE copy_of = NEW.id AND resend > 0;
END;

CREATE TRIGGER outbox_id_of_copy AFTER UPDATE OF copy_of ON outbox BEGIN
  -- The copy of what has gone out is meant as a second mail, and keeps its own id. That of a dead letter never is. Only
  -- a copy that goes to the first recipient can take a mail's place.
  UPDATE outbox SET first_id = (SELECT coalesce(original.first_id, original.id)
    FROM outbox original LEFT JOIN outbox head ON head.id = original.first_id
    WHERE original.id = NEW.copy_of AND (NEW.copy_for IS NULL OR NEW.copy_for IN (original.copy_for, original.recipient_hash))
      AND (original.status = 'dead_letter' OR original.cause = 'replaced_by_copy'
        OR coalesce(head.id_status, original.status) NOT IN ('sent', 'external', 'shadowed')))
  WHERE seq = NEW.seq;
END;

-- A later delivery or click outranks a failure.
UPDATE outbox SET delivery = 'delivered', delivery_at = later.at, delivery_rank = 3, delivery_detail = NULL, fault = NULL
FROM (
  SELECT o.seq, max(r.at) AS at
  FROM unreached_mails o CROSS JOIN receipts r ON r.outbox_id = o.id AND r.at > o.delivery_at
  WHERE o.settled_at > 0 AND r.news IN ('delivered', 'clicked')
    AND NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id)
  GROUP BY +o.seq
) AS later
WHERE outbox.seq = later.seq;

-- Why people were left out. A bounce among the events tells a mail server's refusal.
UPDATE outbox_recipients AS r SET cause = (
  SELECT CASE
    WHEN EXISTS (SELECT 1 FROM outbox_recipient_counts c
      WHERE c.outbox_id = o.id AND c.recipient_hash = r.recipient_hash AND c.stopped_at IS NOT NULL) THEN 'recipient_limit'
    WHEN EXISTS (SELECT 1 FROM receipts WHERE outbox_id = o.id AND recipient_hash = r.recipient_hash AND news = 'bounced')
      OR EXISTS (SELECT 1 FROM suppression_history WHERE recipient_hash = r.recipient_hash AND outbox_id = o.id)
      THEN 'refused_by_server'
    WHEN EXISTS (SELECT 1 FROM suppression_history h WHERE h.recipient_hash = r.recipient_hash
      AND h.family IN ('*', o.family) AND h.at <= coalesce(o.settled_at, o.updated_at)) THEN 'recipient_suppressed'
    WHEN EXISTS (SELECT 1 FROM events WHERE outbox_id = o.id AND cause = 'copies_left_out') THEN 'copies_left_out'
    WHEN o.provider = 'smtp' AND o.delivery = 'bounced' THEN 'refused_by_server'
    ELSE 'recipient_not_allowed'
  END
  FROM outbox o WHERE o.id = r.outbox_id
)
WHERE position IN (SELECT value FROM json_each((SELECT left_out FROM outbox WHERE id = r.outbox_id)));

-- Each person's result, from the events that certainly name them, or from the block that such an event has set.
WITH report AS (
  SELECT r.outbox_id AS id, r.recipient_hash AS person, r.news, r.at, r.detail, r.fault, r.is_refusal
  FROM outbox_recipients named
  CROSS JOIN receipts r ON r.outbox_id = named.outbox_id AND r.recipient_hash = named.recipient_hash
  WHERE r.is_exact OR named.cause IS NULL AND (
    SELECT count(DISTINCT recipient_hash) = 1 OR max(is_to AND recipient_hash <> r.recipient_hash)
    FROM outbox_recipients WHERE outbox_id = r.outbox_id AND cause IS NULL
  )
  UNION ALL
  SELECT o.id, h.recipient_hash, h.reason, iif(h.reason = o.delivery, o.delivery_at, h.at),
    iif(h.reason = 'bounced', 'permanent', NULL), iif(h.reason = o.delivery, o.fault, NULL), 1
  FROM outbox_recipients named
  CROSS JOIN suppression_history h ON h.recipient_hash = named.recipient_hash AND h.outbox_id = named.outbox_id
  CROSS JOIN outbox o ON o.id = named.outbox_id
  WHERE h.change = 'suppressed' AND h.reason IN ('bounced', 'complained')
    AND NOT EXISTS (SELECT 1 FROM receipts WHERE outbox_id = o.id AND recipient_hash = h.recipient_hash AND news = h.reason)
),
judged AS (
  SELECT *, news IN ('failed', 'suppressed', 'bounced') AND (
    at < max(iif(news IN ('delivered', 'clicked'), at, 0)) OVER own
    OR detail IN ('transient', 'undetermined') AND max(news IN ('opened', 'clicked')) OVER own
    OR detail = 'transient' AND NOT is_refusal AND max(news = 'delivered') OVER own
  ) AS is_disproved
  FROM report
  WINDOW own AS (PARTITION BY id, person)
),
ranked AS (
  SELECT *, row_number() OVER (
    PARTITION BY id, person
    ORDER BY instr('failed suppressed bounced complained', news) DESC, detail IS 'permanent' DESC,
      news IN ('scheduled', 'sent'), at DESC, news = 'delayed'
  ) AS place
  FROM judged WHERE is_disproved IS NOT true
)
UPDATE outbox_recipients
SET delivery = iif(news IN ('opened', 'clicked'), 'delivered', news), delivery_at = at, delivery_detail = detail,
  fault = ranked.fault
FROM ranked
WHERE place = 1 AND outbox_id = ranked.id AND recipient_hash = ranked.person
  AND (SELECT status FROM outbox WHERE id = ranked.id) = 'sent';

-- Where nobody's result explains the mail's, it was shown for all who have none, unless it is a failure of only some.
UPDATE outbox_recipients AS r
SET unclear = iif(is_shared, NULL, mail.delivery), delivery = iif(is_shared, mail.delivery, NULL),
  delivery_at = iif(is_shared, mail.delivery_at, NULL), delivery_detail = iif(is_shared, mail.delivery_detail, NULL),
  fault = iif(is_shared, mail.fault, NULL)
FROM (
  SELECT o.id, o.delivery, o.delivery_at, o.delivery_detail, o.fault, max(p.cause IS 'refused_by_server') AS was_refused,
    o.delivery NOT IN ('suppressed', 'bounced', 'complained') OR max(p.cause IS 'refused_by_server')
      OR count(*) - count(p.cause) = 1 AS is_shared
  FROM outbox_recipients p CROSS JOIN outbox o ON o.id = p.outbox_id
  WHERE o.delivery IS NOT NULL
  GROUP BY p.outbox_id
  HAVING NOT max(p.delivery IS o.delivery)
) AS mail
WHERE r.outbox_id = mail.id AND r.delivery IS NULL
  AND r.cause IS iif(was_refused AND mail.delivery = 'bounced', 'refused_by_server', NULL);

-- Whom a copy to one address stands for. A new address corrects that of the first who missed the mail, if anybody did.
WITH RECURSIVE copy (id, person) AS (
  SELECT id, NULL FROM outbox
  WHERE id IN (SELECT copy_of FROM outbox WHERE copy_of > '')
    AND NOT EXISTS (SELECT 1 FROM outbox earlier WHERE earlier.id = outbox.copy_of)
  UNION
  SELECT made.id, coalesce(copy.person, (
    SELECT recipient_hash FROM (
      SELECT p.recipient_hash, p.position, p.recipient_hash = made.recipient_hash AS is_same,
        p.status <> 'sent' OR p.delivery IN ('failed', 'suppressed', 'bounced') AS has_missed
      FROM outbox_people p
      WHERE p.id = copy.id AND NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = made.id)
    )
    WHERE is_same OR has_missed
    ORDER BY is_same DESC, position LIMIT 1
  ))
  FROM copy CROSS JOIN outbox made ON made.copy_of = copy.id
)
UPDATE outbox SET copy_for = copy.person FROM copy WHERE outbox.id = copy.id AND copy.person IS NOT NULL;

-- The statistics count a sole recipient's result from `events`, and those of several as they change.
DROP TRIGGER outbox_rates_taken_back;
CREATE TRIGGER outbox_rates_taken_back AFTER UPDATE OF status, delivery ON outbox
WHEN OLD.status = 'sent' AND (NEW.status <> 'sent'
  OR (OLD.delivery IN ('delivered', 'bounced', 'complained') AND OLD.delivery IS NOT NEW.delivery
    AND NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = OLD.id)))
BEGIN
  INSERT INTO outbox_rates (day, family, sent, further, delivered, bounced, complained)
  SELECT day, OLD.family, -(NEW.status <> 'sent'),
    (SELECT min(1 - count(*), 0) FROM outbox_recipients
      WHERE outbox_id = OLD.id AND coalesce(cause, 'refused_by_server') = 'refused_by_server'),
    -(OLD.delivery IS 'delivered' OR OLD.delivery IS 'complained'),
    -(OLD.delivery IS 'bounced'), -(OLD.delivery IS 'complained')
  FROM (SELECT OLD.settled_at / 86400000 AS day UNION ALL SELECT -1)
  WHERE true
  ON CONFLICT (day, family) DO UPDATE
  SET sent = sent + excluded.sent, further = further + excluded.further, delivered = delivered + excluded.delivered,
    bounced = bounced + excluded.bounced, complained = complained + excluded.complained;
END;

CREATE TRIGGER outbox_rates_of_person AFTER UPDATE OF delivery, unclear ON outbox_recipients BEGIN
  -- A failure that may be anybody's counts once, with the first recipient. Such a delivery counts for all without a result.
  INSERT INTO outbox_rates (day, family, delivered, bounced, complained)
  SELECT iif(is_day, o.settled_at / 86400000, -1), o.family, change.*
  FROM (
    SELECT sum(sign * (own IN ('delivered', 'complained') OR shared IN ('delivered', 'complained'))) AS delivered,
      sum(sign * ('bounced' IN (own, shared))) AS bounced, sum(sign * ('complained' IN (own, shared))) AS complained
    FROM (
      SELECT sign, coalesce(delivery, '') AS own, CASE
        WHEN iif(unclear = 'delivered', coalesce(NEW.cause, delivery) IS NULL, unclear > '' AND NEW.position = 0) THEN unclear
        ELSE ''
      END AS shared
      FROM (SELECT 1 AS sign, NEW.delivery AS delivery, NEW.unclear AS unclear UNION ALL SELECT -1, OLD.delivery, OLD.unclear)
    )
  ) change
  CROSS JOIN outbox o ON o.id = NEW.outbox_id
  CROSS JOIN (SELECT 1 AS is_day UNION ALL SELECT 0)
  WHERE (change.delivered, change.bounced, change.complained) <> (0, 0, 0) AND +o.status = 'sent'
  ON CONFLICT (day, family) DO UPDATE SET delivered = delivered + excluded.delivered,
    bounced = bounced + excluded.bounced, complained = complained + excluded.complained;
END;
