-- Reads from when failures and acceptances have yet to be judged.
SELECT {news_after} AS news_after
