// Tests the dashboard features that need the real runtime: streaming attachments from R2, and setting several cookies
// in one response.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { exchange } from '../../npm/lib/http.mjs';
import { Machine, sealpost } from '../../npm/lib/machine.mjs';
import { LATER, notices, record, STEADY, settled } from './checks.mjs';
import { startStack } from './harness.mjs';

const stack = await startStack({ vars: STEADY });
after(() => stack.stop());

/** Signs in, and returns a function that gets a page in this session, or posts a form if it is given fields. */
async function signIn() {
  const cookies = [];
  let csrfToken = '';
  async function request(path, fields) {
    const form = fields && { method: 'POST', body: String(new URLSearchParams({ ...fields, formWord: csrfToken })) };
    const headers = {
      cookie: cookies.join('; '),
      ...(fields && { 'content-type': 'application/x-www-form-urlencoded' }),
    };
    const response = await exchange(stack.settings.workerUrl + path, { ...form, headers, timeoutMs: 60_000 });
    cookies.push(...response.headers.getSetCookie().map((cookie) => cookie.split(';')[0]));
    return response;
  }
  await request('/dashboard/sign-in', { token: stack.secrets.operatorToken });
  [, csrfToken] = (await request('/dashboard')).text.match(/name="formWord" value="([^"]*)"/);
  return request;
}

/** Runs `sealpost message --position`, and returns its exit code and its output. */
async function runFileCommand(id, position, ...extraArgs) {
  const variables = {
    HOME: stack.home,
    SEALPOST_URL: stack.settings.workerUrl,
    SEALPOST_OPERATOR_TOKEN: stack.secrets.operatorToken,
  };
  const output = [];
  // `Machine` is the command's access to its environment. Override it to run the command in this process.
  const machine = Object.assign(new Machine(), {
    variable: (name) => variables[name],
    write: (_, text) => output.push(text) > 0,
  });
  const code = await sealpost(machine, ['message', id, '--position', String(position), ...extraArgs]);
  return { code, output: output.join('') };
}

test('attachments download byte for byte from R2 and the database, with headers that prevent rendering', async () => {
  const files = [
    ['large.pdf', randomBytes(5 * 2 ** 20 + 1)],
    ['middle.svg', randomBytes(200_000)],
    ['small.html', Buffer.concat([Buffer.from('<script>alert(1)</script>'), Buffer.from([0, 0x80, 0xff])])],
  ];
  const attachments = files.map(([filename, bytes]) => ({ filename, content: bytes.toString('base64') }));
  // Operators cannot read the default family of `/emails`.
  const tags = [{ name: 'sealpost_family', value: 'report_test' }];
  const mail = { to: 'ada@example.org', subject: 'Invoice', text: 'Attached.', tags, attachments };
  const { id } = (await stack.fetch('/emails', { method: 'POST', token: stack.secrets.producerToken, body: mail }))
    .body;
  // Wait until the mail is sent. The two larger files must be in R2; the small one stays in the database.
  await settled(stack, [id]);
  assert.deepEqual(
    (await stack.files()).map(({ size }) => size).sort((a, b) => b - a),
    [files[0][1].length, files[1][1].length],
  );

  const request = await signIn();
  // Attachments are personal data, so a download is redirected until the operator chooses to show such data.
  const hidden = await request(`/dashboard/file?id=${id}&position=0`);
  assert.deepEqual([hidden.status, hidden.headers.get('location')], [303, `/dashboard/mail/${id}`]);
  await request('/dashboard/show', {});
  const links = [...(await request(`/dashboard/mail/${id}`)).text.matchAll(/href="(\/dashboard\/file\?[^"]*)"/g)].map(
    ([, link]) => link.replaceAll('&amp;', '&'),
  );
  assert.equal(links.length, files.length);
  for (const [position, [name, bytes]] of files.entries()) {
    const download = await request(links[position]);
    assert.equal(download.status, 200, name);
    assert.ok(download.bytes.equals(bytes), `${name} has ${download.bytes.length} of ${bytes.length} bytes, or others`);
    const expectedHeaders = {
      'content-type': 'application/octet-stream',
      'content-disposition': `attachment; filename*=UTF-8''${name.replace('.', '%2E')}`,
      'x-content-type-options': 'nosniff',
      'content-security-policy': "default-src 'none'; sandbox",
      'cache-control': 'no-store',
    };
    for (const [header, value] of Object.entries(expectedHeaders))
      assert.equal(download.headers.get(header), value, name);

    const path = join(stack.home, name);
    // The second run must fail, because the output file already exists.
    for (const code of [0, 1])
      assert.equal((await runFileCommand(id, position, '--output', path)).code, code, 'it replaces no file');
    assert.ok(readFileSync(path).equals(bytes), name);
  }
  for (const extraArgs of [[], ['--json']])
    assert.ok((await runFileCommand(id, 0, ...extraArgs)).output.includes(attachments[0].content));

  // Simulate that R2 has lost its two files.
  const bucket = await stack.worker.bucket();
  for (const { key } of await stack.files()) await bucket.delete(key);
  assert.equal((await runFileCommand(id, 0)).code, 1);
  for (const link of links.slice(0, 2)) {
    const { status, headers } = await request(link);
    assert.deepEqual(
      [status, headers.get('content-disposition')],
      [404, null],
      'a lost file must not download as an empty one',
    );
  }
});

test('a search that also asks for personal data sets both cookies', async () => {
  // Submit a mail to lovelace-0@example.org, for the search to find.
  await record(stack, notices('lovelace', 1, { notBefore: LATER }));
  for (const { checkbox, cookies, showsAddress } of [
    { checkbox: {}, cookies: ['sealpost_words'], showsAddress: false },
    { checkbox: { reveal: 'on' }, cookies: ['sealpost_reveal', 'sealpost_words'], showsAddress: true },
  ]) {
    const request = await signIn();
    const { status, headers } = await request('/dashboard/search', { q: 'lovel', ...checkbox });
    const cookieNames = headers.getSetCookie().map((cookie) => cookie.split('=')[0]);
    assert.deepEqual([status, cookieNames.sort()], [303, cookies]);
    const { text } = await request(headers.get('location'));
    assert.match(text, /href="\/dashboard\/mail\/ntc_/);
    assert.equal(text.includes('lovelace-0@example.org'), showsAddress);
  }
});
