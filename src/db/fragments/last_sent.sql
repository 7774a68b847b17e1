-- Expression: `relay_health.last_sent`, brought up to date. Its keys are a family, a space and an app.
json_patch(
  coalesce((SELECT last_sent FROM relay_health WHERE id = 1), json_object()),
  (
    SELECT json_group_object(name, accepted_at)
    FROM (
      SELECT family || ' ' || coalesce(app, '') AS name, max(settled_at) AS accepted_at
      FROM (
        SELECT family, app, settled_at, cause FROM outbox INDEXED BY outbox_sent
        WHERE status = 'sent' AND settled_at > {news_after} ORDER BY settled_at DESC LIMIT 5000
      )
      -- A late finding about an unknown mail does not show that the provider works now.
      WHERE cause NOT IN ('verdict_sent', 'look_up_found')
      GROUP BY 1
    )
  )
)
