-- Condition: the overdue mail `o` does not count as late.
(
  SELECT
    -- It is about to be marked as expired.
    o.not_after BETWEEN :now - 120000 AND :now
    -- Its address is the cause, or troubles/losses.sql counts it.
    OR {is_refused_alone}
    OR refusal = ''
    -- A bulk mail in doubt waits for its turn like the others.
    OR (o.bulk = 1 AND o.cause = 'paced' AND o.next_attempt_at > :now - 120000 AND refusal IS NULL)
    -- A pause holds it, or did a moment ago, and is reported itself.
    OR EXISTS (
      SELECT 1 FROM json_each(o.held_by) held CROSS JOIN pauses ON scope = held.key
      WHERE scope NOT GLOB 'provider:*' OR (SELECT count(*) FROM json_each(o.held_by)) > 1
    )
    OR (o.held_by = json_object() AND o.status <> 'enqueued' AND o.updated_at > :now - 30000)
    -- The alarm about a single provider explains only mail that its doubt keeps from the fallback, and not one that is
    -- stuck in the queue or at a consumer.
    OR (
      o.doubts > 0 AND refusal IS NULL AND (o.status = 'retry' OR o.updated_at > :now - 120000) AND EXISTS (
        SELECT 1 FROM possible_attempts a CROSS JOIN pauses ON scope = 'provider:' || a.provider
        WHERE a.outbox_id = o.id AND strikes > 0
      )
    )
  FROM (SELECT {fallback_refusal} AS refusal)
)
