-- The family that an unsubscribe link is for. There is no row if its mail is not known.
SELECT family FROM {subscriber}
