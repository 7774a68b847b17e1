-- Condition: mails have been deleted, or a restore may have dropped some. The log outlasts later moves and restores.
((SELECT deleted FROM outbox_deletion WHERE id = 1) OR EXISTS (SELECT 1 FROM operator_log
  WHERE subject > 'bkp_' AND subject < 'bkq' AND action = 'restored' AND result = 'paused'))
