// Tests how `deploy` requires, tests and uploads ALARM_URL.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { newProject } from './project.mjs';

/** A terminal that types the next word of ANSWERS at each question for the address. */
const TERMINAL = `
if (process.argv[1]?.includes('.bin/sealpost')) {
  const stdin = Object.assign(new (require('node:stream').PassThrough)(), { isTTY: true });
  Object.defineProperty(process, 'stdin', { value: stdin });
  const answers = process.env.ANSWERS.split(' ');
  const write = process.stdout.write.bind(process.stdout);
  process.stdout.isTTY = true;
  process.stdout.write = (text) => {
    if (text.startsWith('ALARM_URL (')) setImmediate(() => stdin.write((answers.shift() ?? '') + '\\n'));
    return write(text);
  };
}`;

test('the first deployment needs ALARM_URL, later ones take it from the shell, and none prints it', async (context) => {
  const init = '--database cloudflare --provider smtp --from mail@acme.example';
  const project = await newProject(context, { init });
  const posts = [];
  const chat = await serve('127.0.0.1:0', async (call, response) => {
    posts.push(JSON.parse(await bodyOf(call)));
    response.writeHead(call.url.endsWith('gone') ? 404 : 200).end(call.url);
  });
  context.after(chat.close);
  await project.startEdge('sealpost');
  const [good, gone] = [`${chat.url}/s3cr3t`, `${chat.url}/s3cr3t-gone`];
  const deploy = async (variables, ...patterns) => {
    const output = await project.assertCommand(`${variables} npx sealpost deploy`, 0, ...patterns);
    assert.doesNotMatch(output + project.config(), /s3cr3t/);
    return [project.account.workers.sealpost.secrets.ALARM_URL, posts.length];
  };

  const withoutAlarmUrl = 'ALARM_URL= SMTP_URL=smtps://me:password@smtp.acme.example';
  await project.assertCommand(`${withoutAlarmUrl} npx sealpost deploy`, 1, /ALARM_URL is missing.*the word none/);
  assert.deepEqual(project.account.writes, []);

  writeFileSync(join(project.home, 'terminal.cjs'), TERMINAL);
  const typing = `ANSWERS='s3cr3t ${good}' NODE_OPTIONS="$NODE_OPTIONS --require ./terminal.cjs"`;
  const first = await deploy(
    `SEALPOST_TEST_OWN_PROCESS=true ${withoutAlarmUrl} ${typing}`,
    // SMTP has no events to connect.
    /^\d\. upload the Worker .*\n\d\. wait until/m,
    /ALARM_URL must.*accepted a test/s,
    /^\d\. Point an uptime monitor at https:\/\/sealpost\.acme\.workers\.dev\/health/m,
  );
  assert.deepEqual(first, [good, 1]);
  assert.match(posts[0].text, /This is a test/);

  assert.deepEqual(await deploy(`ALARM_URL=${gone}`, /^1\. Alarms may reach nobody.*404/m), [gone, 2]);
  assert.deepEqual(await deploy(`CI=true ALARM_URL=${good}`), [good, 2]);
});
