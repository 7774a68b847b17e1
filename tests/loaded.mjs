// Where test files share a process, Node drops the error of one that throws after its first test, and its other tests with it.
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

test('every file has loaded to its end', async () => {
  for (const file of process.argv.filter((word) => word.endsWith('.test.mjs'))) await import(pathToFileURL(file).href);
});
