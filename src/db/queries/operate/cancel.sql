-- pending, enqueued, retry, processing (its claim ended), dead_letter -> canceled (unknown where it may
-- have been accepted). What a living claim holds is its worker's; and what is frozen with others stays with
-- them, or nobody could say of any of them whether it went out.
WITH RECURSIVE {mail_and_resends}
{cancel}
