-- Condition: the overdue mail `o` does not count as late.
(
  -- It is about to be marked as expired.
  o.not_after BETWEEN :now - 120000 AND :now
  OR {is_address_trouble}
  OR {fallback_refusal} = ''
  -- A pause holds it, or did a moment ago, and is reported itself.
  OR EXISTS (
    SELECT 1 FROM json_each(o.held_by) held CROSS JOIN pauses ON scope = held.key
    -- But the alarm about a single provider explains only mail that its doubt keeps from the fallback.
    WHERE scope NOT GLOB 'provider:*' OR (SELECT count(*) FROM json_each(o.held_by)) > 1
      OR (o.doubts > 0 AND {fallback_refusal} IS NULL)
  )
  OR (o.held_by = json_object() AND o.status <> 'enqueued' AND o.updated_at > :now - 30000)
)
