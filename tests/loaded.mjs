// Fails the run if a test file threw while it was loading. When several files share one process and a file throws after
// registering its first test, Node silently drops the error and the file's remaining tests. Importing the file again
// rethrows that error.
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

test('every test file loads without throwing', async () => {
  for (const file of process.argv.filter((word) => word.endsWith('.test.mjs'))) await import(pathToFileURL(file).href);
});
