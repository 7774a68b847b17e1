// The scripts' HTTP request: it ends within its time, however far the answer has come.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { exchange } from '../../npm/lib/http.mjs';
import { proxyVariable } from '../../npm/lib/network.mjs';
import { loadWrangler } from '../../npm/lib/wrangler.mjs';

let server;
let url;
/** How far each path's answer comes; then nothing more is sent. */
const ANSWERS = {
  '/silent': () => {},
  '/headers': (answer) => answer.writeHead(503).flushHeaders(),
  '/half': (answer) => answer.writeHead(200, { 'content-length': 10 }).write('half'),
  '/cut': (answer) => {
    answer.writeHead(200, { 'content-length': 10 }).write('half');
    setImmediate(() => answer.destroy());
  },
};
before(async () => {
  server = createServer((asked, answer) => {
    if (ANSWERS[asked.url]) return ANSWERS[asked.url](answer);
    const parts = [];
    asked.on('data', (part) => parts.push(part));
    asked.on('end', () => {
      answer.writeHead(202, { 'x-method': asked.method, 'set-cookie': ['a=1', 'b=2'] });
      answer.end(`${asked.headers['x-name']}:${Buffer.concat(parts)}`);
    });
  });
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
  url = `http://127.0.0.1:${server.address().port}`;
});
after(() => {
  server.closeAllConnections();
  server.close();
});

test('a whole answer comes with its status, its headers and its text', async () => {
  const { status, headers, text } = await exchange(`${url}/`, { method: 'POST', headers: { 'x-name': 'n' }, body: 'ü', timeoutMs: 60_000 });
  assert.deepEqual([status, text, headers.get('X-Method'), headers.getSetCookie()], [202, 'n:ü', 'POST', ['a=1', 'b=2']]);
});

test('an answer that stops anywhere is an error within the time', async () => {
  for (const path of ['/silent', '/headers', '/half']) await assert.rejects(exchange(url + path, { timeoutMs: 50 }), { code: 'TIMED_OUT' }, path);
});

test('a connection that is cut or refused is an error at once', async () => {
  await assert.rejects(exchange(`${url}/cut`, { timeoutMs: 60_000 }), { code: 'ECONNRESET' });
  const closed = createServer();
  await new Promise((listening) => closed.listen(0, '127.0.0.1', listening));
  const { port } = closed.address();
  await new Promise((done) => closed.close(done));
  await assert.rejects(exchange(`http://127.0.0.1:${port}/`, { timeoutMs: 60_000 }), { code: 'ECONNREFUSED' });
});

test('a proxy is taken for every host but this machine and those in NO_PROXY', () => {
  const taken = (address, more) => proxyVariable(address, { HTTPS_PROXY: 'proxy:1', http_proxy: 'http://proxy:2', ...more });
  const remote = 'https://mail.acme.invalid';
  for (const host of ['127.0.0.1:8787', 'localhost', 'app.localhost', '[::1]']) assert.equal(taken(`http://${host}`), undefined, host);
  for (const NO_PROXY of ['*', 'acme.invalid', 'a, .ACME.invalid', '*.acme.invalid', 'a mail.acme.invalid:443']) assert.equal(taken(remote, { NO_PROXY }), undefined, NO_PROXY);
  for (const NO_PROXY of ['', ',', 'me.invalid', 'acme.invalid:80']) assert.equal(taken(remote, { NO_PROXY }), 'HTTPS_PROXY', NO_PROXY);
  assert.deepEqual([taken(remote, { HTTPS_PROXY: '' }), taken('http://acme.invalid')], ['http_proxy', 'http_proxy']);
});

test('a request goes through the proxy, and a failure names its variable without the password', async (context) => {
  const proxy = url.replace('//', '//ada:hush@');
  const former = process.env;
  process.env = { HTTPS_PROXY: proxy, HTTP_PROXY: proxy };
  context.after(() => (process.env = former));
  assert.equal((await exchange('http://acme.invalid/', { timeoutMs: 60_000 })).status, 202);
  let tunnel;
  server.once('connect', (asked, socket) => {
    tunnel = [asked.url, asked.headers['proxy-authorization']];
    socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
  });
  await assert.rejects(exchange('https://acme.invalid/', { timeoutMs: 60_000 }), { code: 'status 407 through the proxy in HTTPS_PROXY' });
  assert.deepEqual(tunnel, ['acme.invalid:443', `Basic ${btoa('ada:hush')}`]);
  process.env.HTTPS_PROXY = 'http://ada:hush@';
  await assert.rejects(exchange('https://acme.invalid/', { timeoutMs: 60_000 }), { message: 'ERR_PROXY_INVALID_CONFIG through the proxy in HTTPS_PROXY' });
  for (process.env.HTTPS_PROXY of ['http://ada:hush@', 'localhost:1']) assert.throws(loadWrangler, /HTTPS_PROXY is no URL/);
});
