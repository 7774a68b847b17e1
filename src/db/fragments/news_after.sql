-- Expression: failures and acceptances up to this time have been judged. The five minutes before the last judgement are
-- looked at again, since a stall takes 100 seconds, and a write may arrive late.
(coalesce((SELECT coalesce(judged_at, last_tick_at) FROM relay_health WHERE id = 1), 0) - 300000)
