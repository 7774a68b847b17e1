-- A step of `sealpost forget`, which erases one person's data: finds mails to other people whose content, in the table
-- `letters`, may mention that person. :literal is their address in lower case, cut off before any Punycode, because a
-- text may spell the domain in Unicode. Compressed content keeps its addresses readable, so it is found too.
--
-- An index for this search would cost every mail a written row, so the table is scanned, one page in each call. A page
-- is :rows_max rows downwards from the rowid :first. Its matches are returned until their sizes reach :bytes_max.
SELECT hit.place, hit.bytes, o.id, o.family, {hidden_from} AS hidden_from, {content_without_person} AS body
FROM (
  -- `bytes_before` is the total size of the earlier matches, so the first match is returned however large it is.
  SELECT place, bytes, sum(bytes) OVER (ORDER BY place DESC) - bytes AS bytes_before
  FROM (
    -- {content_size} is the uncompressed size of the content `l` in bytes.
    SELECT rowid AS place, {content_size} AS bytes
    FROM letters l
    WHERE rowid IN (SELECT rowid FROM letters WHERE rowid <= :first ORDER BY rowid DESC LIMIT :rows_max)
      AND instr(lower(body), :literal)
      -- The person's entry in `cc` or `bcc` is no mention, because it is taken out.
      AND iif(outbox_id IN {mails_to_recipient}, instr(lower({content_without_person}), :literal), 1)
      -- A mail that has them in `to` is erased anyway.
      AND outbox_id NOT IN (SELECT id FROM {places_of_person} WHERE is_to)
    ORDER BY rowid DESC
    LIMIT :rows_max
  ) AS sized
) AS hit
CROSS JOIN letters l ON l.rowid = hit.place
CROSS JOIN outbox o ON o.id = l.outbox_id
WHERE hit.bytes_before < :bytes_max
ORDER BY hit.place DESC
