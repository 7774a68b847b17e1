-- Says how large the database is, without reading its old mails: count(*) would read each.
SELECT
  -- Too high if mails between the oldest and the newest have been deleted.
  coalesce((SELECT max(seq) FROM outbox) - (SELECT min(seq) FROM outbox) + 1, 0) AS mails,
  (SELECT count(*) FROM outbox INDEXED BY outbox_prunable WHERE settled_at IS NOT NULL AND pruned_at IS NULL)
    + (SELECT count(*) FROM outbox INDEXED BY outbox_due WHERE relay_at IS NOT NULL) AS unpruned_mails,
  coalesce((SELECT max(seq) FROM suppression_history), 0) AS suppressions
