-- Lists the families that have a failure to be judged. For refused requests, `app` is not empty.
SELECT family AS scope, '' AS app FROM ({failed_mails}) WHERE fate <> 'waits' OR updated_at > {news_after}
UNION
SELECT family, app FROM ({failed_requests})
