-- Lists the scopes of the automatic pauses whose fault may still be there.
SELECT scope FROM pauses WHERE set_by = 'system' AND {is_pause_unrefuted}
