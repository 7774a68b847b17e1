-- Runs an operator's text search over the mails from :lowest_seq on, the newest first. :words is a JSON object that
-- maps each search word to an alternative spelling, such as `muller` to `mueller`. Either spelling counts as the word.
--
-- It returns two sorts of mail:
--
-- - Matches (`is_match`): the mail's cached `search_text` contains all :words.
-- - Mails without a valid cached text. These come with their content, so that Rust can search it.
--
-- Nearly all mails up to :pruned_until have lost their content. The last page finds the exceptions through indexes.
SELECT *
FROM ({text_candidates} AND o.seq >= max(:lowest_seq, :pruned_until + 1) ORDER BY o.seq DESC LIMIT :rows_max)
UNION ALL
SELECT *
FROM (
  {text_candidates}
    AND o.seq IN (
      SELECT seq
      FROM (
        SELECT seq FROM outbox INDEXED BY outbox_prunable WHERE settled_at >= 0 AND pruned_at IS NULL
        UNION ALL
        SELECT seq FROM outbox INDEXED BY outbox_due WHERE relay_at IS NOT NULL
        UNION ALL
        SELECT seq FROM outbox INDEXED BY outbox_dead WHERE status = 'dead_letter'
        UNION ALL
        SELECT seq FROM outbox INDEXED BY outbox_unknown WHERE status = 'unknown' AND resolved_at IS NULL
        UNION ALL
        SELECT seq FROM outbox INDEXED BY outbox_resolved WHERE resolved_at IS NOT NULL AND letter_gone = 0
      )
      WHERE seq <= :pruned_until
    )
  ORDER BY o.seq DESC
  LIMIT iif(:lowest_seq <= :pruned_until, :rows_max, 0)
)
LIMIT :rows_max
