-- Whether an attachment names this object of the file store.
SELECT EXISTS (SELECT 1 FROM attachments WHERE object = :key)
