-- The columns that tell what is known of each recipient of a mail `o`, beside its `status` and `delivery`. A bounce or
-- a complaint that has suppressed somebody is known from the history after its receipt is pruned.
o.left_out, o.provider IS 'smtp' AND o.left_out IS NOT NULL AND o.first_copy_provider IS NULL AS has_only_refusals,
  {limited_people} AS limited,
  (SELECT iif(count(*) = 0, json_array(o.recipient_hash), json_group_array(recipient_hash))
    FROM (SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = o.id ORDER BY position)) AS hashes,
  (SELECT json_group_array(json_object('hash', hash, 'news', news, 'detail', detail, 'is_refusal', is_refusal, 'at', at))
    FROM (SELECT r.recipient_hash AS hash, r.news, r.detail, r.is_refusal, max(r.at) AS at
        FROM outbox_recipients one CROSS JOIN receipts r
          ON r.outbox_id = o.id AND r.recipient_hash = one.recipient_hash AND {tells_delivery}
        WHERE one.outbox_id = o.id AND {event_is_about_one}
        GROUP BY 1, 2, 3, 4
      UNION ALL SELECT h.recipient_hash, h.reason, NULL, 0, h.at
        FROM outbox_recipients one CROSS JOIN suppression_history h ON h.recipient_hash = one.recipient_hash
        WHERE one.outbox_id = o.id AND h.outbox_id = o.id AND h.change = 'suppressed' AND h.reason = o.delivery)
  ) AS provider_events
