// The operations as tools at /mcp, driven by the official clients: the one that shakes hands first, and the one that says
// with each request which revision it speaks.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { Client as OlderClient } from '@modelcontextprotocol/sdk/client/index.js';
import { StreamableHTTPClientTransport as OlderTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import { LATER } from '../e2e/checks.mjs';
import { call, notices, record, states } from './calls.mjs';
import { assertSnapshot } from './snapshots.mjs';
import { stack } from './stack.mjs';

const ownName = () => `Sealpost (local) at ${stack.settings.workerUrl}`;
const INFO = { name: 'sealpost-test', version: '1.0.0' };
const transport = (Transport, token) =>
  new Transport(new URL('/mcp', stack.settings.workerUrl), { requestInit: { headers: { authorization: `Bearer ${token}` } } });

describe('tools of the Model Context Protocol', () => {
  const modern = new Client(INFO, { versionNegotiation: { mode: 'auto' } });
  const older = new OlderClient(INFO);
  const clients = { modern, older };
  const { operatorToken, producerToken } = stack.secrets;
  before(async () => {
    await modern.connect(transport(StreamableHTTPClientTransport, operatorToken));
    await older.connect(transport(OlderTransport, operatorToken));
  });
  after(() => Promise.all([modern.close(), older.close()]));

  /** Calls a tool: `{ body, isError }`. */
  const use = async (client, name, args = {}) => {
    const { structuredContent: body, isError = false, content } = await client.callTool({ name, arguments: args });
    assert.deepEqual(JSON.parse(content[0].text), body);
    assert.equal(content[1].text, `This result is from ${ownName()}.`);
    return { body, isError };
  };

  test('the tools and their arguments match their snapshot', async () => {
    assert.equal(modern.getNegotiatedProtocolVersion(), '2026-07-28');
    for (const client of Object.values(clients)) {
      assert.equal(client.getServerVersion().title, ownName());
      const { tools } = await client.listTools();
      const tree = tools.map(({ name, annotations, inputSchema: { properties = {}, required = [] } }) => [
        name,
        { readOnly: annotations.readOnlyHint, needs: required, takes: Object.fromEntries(Object.entries(properties).map(([member, { type }]) => [member, type])) },
      ]);
      assertSnapshot('mcp', Object.fromEntries(tree));
      assert.ok(!tools.some(({ name }) => ['parked', 'reveal', 'reveal_mails', 'message'].includes(name)), 'what shows people is no tool');
    }
  });

  for (const [name, client] of Object.entries(clients)) {
    test(`the ${name} client reads, and what changes something is done with the proof of that very order alone`, async () => {
      const [first, second] = await record(notices(`mcp-${name}`, 2, { notBefore: LATER }));
      for (const tool of ['stats', 'queues', 'mails', 'explain', 'intent']) {
        const { body, isError } = await use(client, tool, ['explain', 'intent'].includes(tool) ? { id: first } : {});
        assert.equal(isError, false, JSON.stringify(body));
        assert.doesNotMatch(JSON.stringify(body), /@/, tool);
      }
      const order = { id: first, note: 'a test' };
      const tried = await use(client, 'cancel', order);
      assert.deepEqual([tried.body.dryRun, tried.body.canceled, await states([first])], [true, true, ['pending']]);
      const { confirm } = tried.body;
      const other = await use(client, 'cancel', { ...order, id: second, confirm });
      assert.deepEqual([other.isError, other.body.status, other.body.code], [true, 409, 'confirmation_invalid']);
      const done = await use(client, 'cancel', { ...order, confirm });
      assert.deepEqual([done.isError, done.body.dryRun, await states([first, second])], [false, undefined, ['canceled', 'pending']]);
      await call(`POST /v1/intents/${second}/cancel`, {});
    });
  }

  test('whoever is no operator, and every page, is turned away', async () => {
    const client = new Client(INFO, { versionNegotiation: { mode: 'auto' } });
    await assert.rejects(client.connect(transport(StreamableHTTPClientTransport, producerToken)));
    const ping = { jsonrpc: '2.0', id: 1, method: 'ping' };
    assert.equal((await call('POST /mcp', ping)).status, 200);
    assert.equal((await call('POST /mcp', ping, { headers: { origin: 'http://other.example' } })).status, 403);
  });
});
