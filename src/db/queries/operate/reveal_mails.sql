-- Reads the mails :ids with enough content to show their recipients and subjects in an operator's list. `is_cut` means
-- that the content is too large, so it is returned without template data.
--
-- - `letters` holds each mail's content.
-- - {stored_mail} is the columns needed to display the mail `o`, such as its id and template.
-- - {content_size} is the uncompressed size of the content `l` in bytes.
-- - {listed_content} is the content `l` without HTML, text and oversized template data.
SELECT {stored_mail}, {content_size} > :data_bytes_max AS is_cut, {listed_content} AS content,
  o.status, o.cause, o.delivery, {recipient_outcomes},
  (
    -- The recipients who are suppressed for good after a bounce or a complaint, each as [hash, reason].
    SELECT json_group_array(json_array(s.recipient_hash, s.reason))
    FROM suppressions s
    WHERE s.recipient_hash IN (
        SELECT o.recipient_hash UNION ALL SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = o.id
      )
      AND s.family = '*' AND s.reason IN ('bounced', 'complained') AND s.lifted_at IS NULL AND s.until IS NULL
  ) AS suppressions
FROM json_each(:ids) j
CROSS JOIN outbox o ON o.id = j.value
LEFT JOIN letters l ON l.outbox_id = o.id
ORDER BY j.key
