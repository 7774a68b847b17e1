-- pending, enqueued, retry, processing (its claim ended), dead_letter -> canceled (unknown where it may
-- have been accepted). As operate/cancel, for the mails that a higher revision replaces.
WITH RECURSIVE {replaced_mails}
{cancel}
