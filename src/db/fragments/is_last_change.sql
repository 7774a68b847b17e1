-- Condition: the stored `change` is the one that the item `asked` of :changes has made. A late one has made none.
(change.key = asked.value ->> 'key' AND change.request_hash = asked.value ->> 'request_hash')
