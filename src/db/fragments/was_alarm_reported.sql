-- Condition on a row of `alarms` that is ending. An alarm is reported after the tick that has raised it, except
-- 'queue_refuses', which can end before its first report sets `told_at`.
((since < :now OR unheard <> 2) AND (code <> 'queue_refuses' OR told_at IS NOT NULL))
