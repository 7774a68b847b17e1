-- Whether an attachment refers to this object in R2. A backup or restore may transfer only such objects.
SELECT EXISTS (SELECT 1 FROM attachments WHERE object = :key)
