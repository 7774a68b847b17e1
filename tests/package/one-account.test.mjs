// The way to production with a Cloudflare account alone, and the move to Turso: made as in deploy.test.mjs.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { connectWebhook, startProvider } from '../../npm/lib/stack.mjs';
import { wranglerEnv } from '../../npm/lib/wrangler.mjs';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { freePort } from '../e2e/ports.mjs';
import { addReports, FOLLOWED, MAIL_FROM, sendFile } from './deployed.mjs';
import { env } from './installed.mjs';
import { newProject, printed } from './project.mjs';

/** Runs the command as if a person typed these answers on a terminal. */
function typing(project, answers, line) {
  writeFileSync(join(project.home, 'terminal.cjs'), 'process.stdin.isTTY = process.stdout.isTTY = true;');
  return `printf '${answers.join('\\n')}\\n' | NODE_OPTIONS="$NODE_OPTIONS --require ./terminal.cjs" ${line}`;
}

async function server(context, answer) {
  const { url, close } = await serve('127.0.0.1:0', async (call, response) => {
    const [status, body] = answer(call, String(await bodyOf(call)));
    response.writeHead(status).end(JSON.stringify(body));
  });
  context.after(close);
  return url;
}

const NOTICE = { intents: [{ family: 'notice', idempotencyKey: 'one', to: 'ada@example.org', content: { subject: 'Hello', text: 'Hello' } }] };
const post = (url, { producerToken }) => request(`${url}/v1/intents`, { method: 'POST', headers: { authorization: `Bearer ${producerToken}` }, body: NOTICE });

suite('a project with the Durable Object', { concurrency: 2 }, () => {
  test('reaches a checked mail with init, a login, deploy and check', async (context) => {
    const project = await newProject(context, { init: false, zones: ['acme.example'] });
    const { account, says } = project;
    project.isQuick = false;
    const edge = await project.edge('sealpost');
    await says(
      typing(project, ['', 'post', 'cloud', 'Acme Ltd', 'Acme <mail@news.acme.example>'], 'npx sealpost init'),
      0,
      /be stored\?.*send them\?.*The sender must be/s,
    );
    const said = await says(
      typing(project, ['y'], 'npx sealpost deploy'),
      0,
      /^address +https:\/\/sealpost\.acme\.workers\.dev/m,
      /answers, and reaches its database/,
    );
    assert.doesNotMatch(said, /Left to do|TOKEN/);
    assert.deepEqual(account.workers.sealpost.metadata.migrations.steps, [{ new_sqlite_classes: ['SealpostDatabase'] }]);
    assert.deepEqual([account.sendingDomains, account.subscriptions.map(({ source }) => source.domain)], [['news.acme.example'], ['news.acme.example']]);
    let told;
    const checked = await project.sh('npx sealpost check', (soFar) => {
      const [, messageId] = /took it as (.*)\n/.exec(soFar) ?? [];
      if (messageId) told ??= edge.tellDelivered(messageId, 'mail@news.acme.example');
    });
    await told;
    assert.match(checked.said, FOLLOWED);
    assert.equal(checked.code, 0);
  });

  test('runs under sealpost dev and under a plain wrangler dev', async (context) => {
    const { home } = await newProject(context, { init: '--database cloudflare --provider cloudflare' });
    for (const line of ['sealpost dev', 'wrangler dev --ip 127.0.0.1 --port $SEALPOST_PORT --inspector-port 0']) {
      const ports = { SEALPOST_PORT: await freePort(), SEALPOST_PROVIDER_PORT: await freePort() };
      const child = spawn('sh', ['-c', `exec ${line}`], {
        cwd: home,
        env: { ...process.env, ...env, ...wranglerEnv(home), ...ports },
        stdio: 'ignore',
        detached: true,
      });
      try {
        const [url, secrets] = [`http://127.0.0.1:${ports.SEALPOST_PORT}`, JSON.parse(readFileSync(join(home, '.sealpost', 'secrets.json'), 'utf8'))];
        await until(async () => (await post(url, secrets)).body.intents[0].status === 'sent', { what: `${line} sends a mail`, timeoutMs: 90_000 });
      } finally {
        process.kill(-child.pid, 'SIGINT');
        await once(child, 'exit');
      }
    }
  });

  test("gets Resend's webhook made, tells an app of the same zone, and moves to Turso and back", async (context) => {
    const project = await newProject(context, { init: `--database cloudflare --from '${MAIL_FROM}'` });
    const { account, says } = project;
    const resend = await project.ending(startProvider({ home: project.home, ratePerSecond: 0 }));
    const edge = await project.edge('sealpost', resend.url);
    const [webhooks, secret] = [[], `whsec_${randomBytes(32).toString('base64')}`];
    project.hosts['api.resend.com'] = await server(context, ({ method, headers }, body) => {
      if (headers.authorization !== 'Bearer re_full') return [401, { name: 'restricted_api_key' }];
      if (method === 'POST') webhooks.push(JSON.parse(body));
      return [method === 'POST' ? 201 : 200, method === 'POST' ? { id: 'a', signing_secret: secret } : { data: [] }];
    });
    let appStatus = 401;
    project.hosts['app.acme.workers.dev'] = await server(context, () => [appStatus, {}]);
    addReports(project);
    // As in a project of an earlier release.
    project.edit(/^compatibility_flags.*$/m, '');
    project.edit('\n[vars]', '\n[vars]\nAPP_WEBHOOK_URL = "https://app.acme.workers.dev/hook"');
    await says('RESEND_API_KEY=re_sends npx sealpost deploy', 0, /Left to do.*resend\.com\/webhooks/);
    assert.doesNotMatch(await says('RESEND_API_KEY=re_full npx sealpost deploy', 0, /^events +Resend's webhook .* was made/m), /Left to do/);
    assert.deepEqual(
      [webhooks.map(({ endpoint }) => endpoint), account.workers.sealpost.secrets.WEBHOOK_SECRETS],
      [['https://sealpost.acme.workers.dev/v1/receipts/resend'], secret],
    );
    await connectWebhook(resend.url, { url: `${edge.url}/v1/receipts/resend`, secret, auto: true });
    await says('npx sealpost check', 1, /stopped at "app".*http_401.*APP_WEBHOOK_SECRETS/);
    appStatus = 200;
    await says('npx sealpost retry-events --env production --yes', 0);
    await says('npx sealpost check', 0, /^app +The app's endpoint accepted the event email\.delivered/m);
    const { id } = (await post(edge.url, project.kept())).body.intents[0];
    await sendFile(edge.url, project.kept(), randomBytes(100_000));

    const [onObject, deployed] = [project.config(), account.workers.sealpost];
    const restoreConfig = () => writeFileSync(join(project.home, 'wrangler.toml'), onObject);
    const deleteObject = () => appendFileSync(join(project.home, 'wrangler.toml'), '\n[[migrations]]\ntag = "v2"\ndeleted_classes = ["SealpostDatabase"]\n');
    const database = await project.database();
    const nameTurso = () => project.edit('\n[vars]', `\n[vars]\nDATABASE_URL = "${database.url}"`);
    project.edit(/^name = .*$/m, 'name = "mail"');
    project.set({ PUBLIC_URL: 'https://mail.acme.workers.dev' });
    await says('npx sealpost deploy', 1, /another name, and its mails are in the Durable Object of sealpost/);
    // As on another machine.
    await says('mv .sealpost away; RESEND_API_KEY=re_full npx sealpost deploy; ended=$?; rm -rf .sealpost; mv away .sealpost; exit $ended', 1, /another name/);
    restoreConfig();
    deleteObject();
    await says('npx sealpost deploy', 1, /deletes or renames the class/);
    account.hidesSettings = true;
    await says('npx sealpost deploy', 1, /Cloudflare did not say which database/);
    account.hidesSettings = false;
    restoreConfig();
    nameTurso();
    const refused = await says('DATABASE_TOKEN=token npx sealpost deploy', 1, /the first has mails\. Nothing was uploaded/);
    assert.deepEqual([account.workers.sealpost === deployed, Object.keys(account.workers)], [true, ['sealpost']]);

    const move = async (file) => {
      await says(printed(refused, 'backup').replace('mail.db', file), 0, /1 large file/);
      const said = await says('DATABASE_TOKEN=token npx sealpost deploy', 0, /takes no mail until/);
      assert.equal((await post(edge.url, project.kept())).status, 503);
      await says(printed(said, 'restore').replace('mail.db', file), 0, /waiting mails go on/);
      const [again] = (await post(edge.url, project.kept())).body.intents;
      assert.deepEqual([again.id, again.duplicate], [id, true]);
    };
    await move('there.db');
    await says('npx sealpost check', 0);
    restoreConfig();
    await says('npx sealpost deploy', 1, /the first has mails/);
    await move('back.db');
    assert.doesNotMatch(await says('npx sealpost deploy', 0), /takes no mail/);
    assert.equal(JSON.stringify(account.workers.sealpost.metadata.bindings).includes('AWAITED_BACKUP'), false);
  });
});
