-- Lists how many mails each family has sent on each day from :first_day on, and what became of them.
SELECT day, family, sent, sent + further AS recipients, bounced, complained FROM outbox_rates WHERE day >= :first_day
