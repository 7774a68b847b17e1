-- Condition: the mail is no longer meant for the person `o`, who was erased, or left out on purpose.
(o.is_erased OR o.status = 'suppressed' AND {is_stopped_on_purpose})
