-- Subquery: the families whose pause by a restore ends with a lift of '*'. None if everything was paused after the
-- restore, because the lift is then meant for that pause.
(SELECT scope FROM pauses WHERE reason = 'restored' AND scope <> '*' AND strikes > 0
  AND created_at >= coalesce((SELECT created_at FROM pauses WHERE scope = '*' AND strikes > 0), 0))
