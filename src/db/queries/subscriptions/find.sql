-- Returns the family that an unsubscribe link is for, or no row if the link's mail cannot be found.
SELECT family FROM {subscriber}
