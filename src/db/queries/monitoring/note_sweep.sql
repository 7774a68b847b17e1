-- Notes that :app has swept, unless it has reported that since :noted_since.
--
-- The gap since its last report becomes its interval. One whose alarm stands does not, unless no other is known.
INSERT INTO outbox_sweeps (app, watched_since, swept_at) VALUES (:app, :now, :now)
ON CONFLICT (app) DO UPDATE
SET
  watched_since = coalesce(watched_since, :now), swept_at = :now,
  interval_ms = CASE
    WHEN interval_ms IS NOT NULL AND EXISTS (
      SELECT 1 FROM alarms CROSS JOIN json_each(stops) stop
      WHERE code = 'sweep_stopped' AND stop.value ->> 1 = :app AND stop.value ->> 4 IS NULL
    ) THEN interval_ms
    ELSE :now - swept_at
  END
WHERE coalesce(swept_at, 0) < :noted_since
