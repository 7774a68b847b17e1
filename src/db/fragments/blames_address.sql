-- Condition: the stored `Blame` of the mail `o` is on its address.
((o.fault GLOB 'address*') IS 1)
