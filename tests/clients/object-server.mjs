// Starts the Durable Object's SQL engine alone in workerd, as an HTTP server for Turso's protocol, so that
// engines.test.mjs can compare it with libSQL. The header `version` gives the schema version that a request needs; the
// response is `null` if the database is older.
//
// The path `/compress-when-full` forbids the database to grow, compresses all mail contents that are still
// uncompressed, and returns the database's size before and after.
import { join } from 'node:path';
import { build } from 'esbuild';
import { root } from '../../npm/lib/paths.mjs';
import { convertV4MiniflareOptions, Miniflare } from '../e2e/miniflare.ts';

const SOURCE = `import { DurableObject } from 'cloudflare:workers';
import { Engine } from './engine.ts';
export class Database extends DurableObject {
  engine = new Engine(this.ctx.storage);
  run(body, version) { return this.engine.hasVersion(version) ? this.engine.run(body).response : 'null'; }
  compressWhenFull() {
    const { sql } = this.ctx.storage;
    const before = sql.databaseSize;
    // SQLite raises this limit to the current page count, so the database is exactly full.
    sql.setMaxPageCountForTest(1);
    while (new Engine(this.ctx.storage).contents.compressOld());
    return { before, after: sql.databaseSize };
  }
}
export default { async fetch(request, { DATABASE }) {
  if (request.url.endsWith('/compress-when-full')) return Response.json(await DATABASE.getByName('a').compressWhenFull());
  return new Response(await DATABASE.getByName('a').run(await request.text(), Number(request.headers.get('version'))));
} };`;

export async function startObject() {
  const stdin = { contents: SOURCE, resolveDir: join(root, 'crates', 'worker', 'src', 'object') };
  const { outputFiles } = await build({ stdin, bundle: true, format: 'esm', external: ['cloudflare:*'], write: false });
  const durableObjects = { DATABASE: { className: 'Database', useSQLite: true } };
  const worker = {
    modules: true,
    script: outputFiles[0].text,
    compatibilityDate: '2026-11-01',
    compatibilityFlags: ['experimental'],
    durableObjects,
  };
  const runtime = new Miniflare(
    convertV4MiniflareOptions({ host: '127.0.0.1', cf: false, logRequests: false, workers: [worker] }),
  );
  return { url: (await runtime.ready).origin, stop: () => runtime.dispose() };
}
