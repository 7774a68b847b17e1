-- Among the next :rows_max letters, the newest first, those to other people that have :literal, until :bytes_max is
-- reached. No index knows whom a letter names, because that would cost every mail a row. A compressed letter has
-- its addresses in the clear.
SELECT hit.place, hit.bytes, o.id, o.family, l.body
FROM (SELECT place, bytes, sum(bytes) OVER (ORDER BY place DESC) - bytes AS bytes_before
  FROM (SELECT rowid AS place, {content_size} AS bytes FROM letters l
    WHERE rowid IN (SELECT rowid FROM letters WHERE rowid <= :first ORDER BY rowid DESC LIMIT :rows_max)
      AND instr(lower(body), :literal) AND outbox_id NOT IN {mails_to_recipient}
    ORDER BY rowid DESC LIMIT :rows_max) AS sized) AS hit
  CROSS JOIN letters l ON l.rowid = hit.place CROSS JOIN outbox o ON o.id = l.outbox_id
WHERE hit.bytes_before < :bytes_max
ORDER BY hit.place DESC
