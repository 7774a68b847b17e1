-- Expression for statistics: since when the unfinished mail `o` has been waiting against everybody's will. It is NULL
-- if the mail is not due, waits on purpose, or has its address blamed.
CASE
  WHEN o.owed_since > :now OR o.cause IN ('held', 'outside_hours', 'app_limit') OR {blames_address} THEN NULL
  WHEN o.bulk = 1 AND o.doubts = 0 THEN iif(o.status = 'enqueued', o.owed_since, NULL)
  WHEN o.cause <> 'paused' AND o.kept_until = 0 THEN o.owed_since
  ELSE (
    SELECT iif(
      o.cause = 'paused' AND max(set_by = 'operator') IS NOT 0, NULL,
      -- Each probe moves `kept_until`, so under Sealpost's own pause the wait counts from that pause's beginning.
      max(
        o.created_at, coalesce(o.not_before, 0),
        min(
          o.kept_until, coalesce(min(pauses.created_at) FILTER (WHERE set_by = 'system'), o.kept_until),
          -- A mail in doubt has waited since its first call, which came before the pause.
          iif(max(set_by = 'system'), coalesce(o.window_anchor_at, o.kept_until), o.kept_until)
        )
      )
    )
    FROM pauses
    WHERE scope IN ('*', o.family) AND (set_by = 'system' OR until > :now)
  )
END
