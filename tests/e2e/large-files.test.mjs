// Tests the largest attachments in workerd: how much memory they use, and how the Worker handles uploads that are too
// large, stall or are aborted.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { heapBytesMax } from '../../benches/profiler.ts';
import { buildDir, root } from '../../npm/lib/paths.mjs';
import { workerVariables } from '../../npm/lib/settings.mjs';
import { STEADY, settled } from './checks.mjs';
import { startStack, until } from './harness.mjs';
import { freePort } from './ports.mjs';
import { startRuntime } from './runtime.mjs';

const MIB = 2 ** 20;
const FILE_BYTES_MAX = 20 * MIB;

/** Enough memory for the program and one mail of the maximum size, but not for a second copy or a second mail. */
const WASM_BYTES_MAX = 32 * MIB;

const stack = await startStack({ hasWorker: false });
after(() => stack.stop());

const inspectorPort = await freePort();
stack.worker = await startRuntime({
  home: stack.home,
  name: 'sealpost',
  config: join(root, 'wrangler.toml'),
  main: join(buildDir, 'index.js'),
  // This wrapper around the Worker adds `/__test/memory`.
  front: join(import.meta.dirname, 'memory-front.mjs'),
  port: stack.settings.workerPort,
  variables: { ...workerVariables(stack.settings, stack.secrets), ...STEADY },
  consumer: { maxBatchTimeout: 0.1 },
  inspectorPort,
});

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');
const mailWith = (file) => {
  const attachments = [{ filename: 'invoice.pdf', content: file.toString('base64') }];
  return JSON.stringify({
    from: 'shop@acme.test',
    to: 'ada@example.org',
    subject: 'Invoice',
    text: 'Attached.',
    attachments,
  });
};
const post = (body) => stack.fetch('/emails', { method: 'POST', token: stack.secrets.producerToken, body });

/** Sends the files at once, and fails unless each arrives whole and once. */
async function assertDelivered(files) {
  await stack.provider.reset();
  const responses = await Promise.all(files.map(mailWith).map(post));
  for (const { status, body } of responses) assert.equal(status, 200, JSON.stringify(body));
  const ids = responses.map(({ body }) => body.id);
  await settled(stack, ids, { timeoutMs: 120_000 });
  assert.deepEqual(
    (await stack.accepted()).map(({ attachments }) => attachments[0].sha256).sort(),
    files.map(sha256).sort(),
  );
}

const wasmBytes = async () => (await stack.fetch('/__test/memory')).body;

async function assertWasmIsSmall() {
  const bytes = await wasmBytes();
  assert.ok(bytes > 0 && bytes < WASM_BYTES_MAX, `${bytes} bytes of Wasm memory`);
  return bytes;
}

// This test must run first. Wasm memory never shrinks, so only in a fresh Worker does its size show how much of the
// upload has been read.
test('an aborted upload frees its memory and does not block the next upload', async () => {
  const body = Buffer.from(mailWith(randomBytes(FILE_BYTES_MAX)));
  const headers = {
    authorization: `Bearer ${stack.secrets.producerToken}`,
    'content-type': 'application/json',
    'content-length': body.length,
  };
  const upload = request(`${stack.settings.workerUrl}/emails`, { method: 'POST', headers, agent: false }).on(
    'error',
    () => {},
  );
  // Withhold the last MiB, so that the upload never finishes.
  upload.write(body.subarray(0, -MIB));
  await until(async () => (await wasmBytes()) > FILE_BYTES_MAX - 2 * MIB, {
    what: 'the Worker holds most of the file',
  });
  upload.destroy();
  await assertDelivered([randomBytes(FILE_BYTES_MAX)]);
  await assertWasmIsSmall();
});

test('a stalled upload gets a 503 when another upload needs its memory', async () => {
  const file = randomBytes(5 * MIB);
  const headers = { authorization: `Bearer ${stack.secrets.producerToken}`, 'content-type': 'application/json' };
  const upload = request(`${stack.settings.workerUrl}/emails`, { method: 'POST', headers, agent: false }).on(
    'error',
    () => {},
  );
  const refused = once(upload, 'response');
  upload.write(mailWith(file).slice(0, MIB));
  const memory = async () => (await stack.fetch('/health', { token: stack.secrets.operatorToken })).body.memory;
  // The upload has no Content-Length, so the Worker reserves memory for the largest possible one.
  await until(async () => (await memory()).reservedBytes === FILE_BYTES_MAX, { what: 'the upload has its share' });
  await assertDelivered([file]);
  const [response] = await refused;
  assert.deepEqual(
    [response.statusCode, (await json(response)).code, (await memory()).stalledUploads],
    [503, 'upload_too_slow', 1],
  );
  upload.destroy();
});

test('three mails of 20 MiB at once arrive whole, and take the memory of one', async (context) => {
  const files = Array.from({ length: 3 }, () => randomBytes(FILE_BYTES_MAX));
  const heap = await heapBytesMax(`http://127.0.0.1:${inspectorPort}`, 'sealpost', () => assertDelivered(files));
  const wasm = await assertWasmIsSmall();
  // The heap is mostly garbage and its peak depends on when V8 collects, so it is only reported.
  context.diagnostic(`${Math.round(wasm / 1e6)} MB in Wasm, up to ${Math.round(heap / 1e6)} MB in JavaScript`);
});

test('a file one byte too large gets an error that names the limit, and the R2 binding if that is missing', async () => {
  const errorForSize = async (bytes) => {
    const { status, body } = await post(mailWith(Buffer.alloc(bytes)));
    return `${status} ${body.name} ${body.message}`;
  };
  assert.match(await errorForSize(FILE_BYTES_MAX + 1), /^422 invalid_attachment .*20 MiB/);
  await assertWasmIsSmall();
  // Restart without R2. Files must then fit into the database, which allows 2 MiB.
  await stack.killWorker();
  await stack.startWorker(STEADY, { files: false });
  assert.match(await errorForSize(2 * MIB + 1), /^422 invalid_attachment .*2 MiB.*binding FILES/);
  await assertDelivered([randomBytes(2 * MIB)]);
});
