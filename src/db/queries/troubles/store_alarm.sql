-- Stores an alarm that has begun or changed, unless a later tick has done so.
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard, apps, began_at, stops)
VALUES (:code, :figure, :since, :now, :told_at, :told_figure, :unheard, :causes, :began_at, :stops)
ON CONFLICT (code) DO UPDATE
SET
  figure = :figure, seen_at = :now, told_figure = :told_figure, apps = :causes, stops = :stops,
  -- Another tick may have posted it since it was read.
  told_at = iif(:is_reported, :told_at, told_at), unheard = iif(:is_reported, :unheard, unheard)
WHERE seen_at <= :now
