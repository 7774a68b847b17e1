-- Stores an alarm that has begun or changed, unless a later tick has done so.
INSERT INTO alarms (code, figure, since, seen_at, reported_at, reported_size, post_state, causes, began_at, stops)
VALUES (:code, :figure, :since, :now, :reported_at, :reported_size, :post_state, :causes, :began_at, :stops)
ON CONFLICT (code) DO UPDATE
SET
  figure = :figure, seen_at = :now, reported_size = :reported_size, causes = :causes, stops = :stops,
  -- Another tick may have posted it since it was read.
  reported_at = iif(:is_reported, :reported_at, reported_at), post_state = iif(:is_reported, :post_state, post_state)
WHERE seen_at <= :now
