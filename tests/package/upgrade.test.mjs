// Tests that `sealpost deploy` upgrades a deployment in place. Its state is a recorded database, and the wrangler.toml
// that `init` wrote for that schema: never change upgrade-wrangler.toml. A stand-in responds for the deployed Worker,
// which reports nothing but its health.
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createClient } from '@libsql/client';
import { parseConfig } from '../../npm/init/config.ts';
import { exchange } from '../../npm/lib/http.mjs';
import { serve } from '../../npm/local/serve.ts';
import { request } from '../e2e/control.mjs';
import { MAIL_FROM } from './deployed.mjs';
import { newProject } from './project.mjs';

const SCHEMA = 7;
const recorded = (extension) =>
  readFileSync(new URL(`../stored/schema-${SCHEMA}.${extension}`, import.meta.url), 'utf8');
const ADMIN = `operator_${'a'.repeat(43)}`;
const DEPLOY = `DATABASE_TOKEN=database-token SEALPOST_OPERATOR_TOKEN=${ADMIN} npx sealpost deploy`;

test('deploy upgrades a deployment in place, moves none, and says what to do after a failed upload', async (context) => {
  const project = await newProject(context, { init: '' });
  const { account, assertCommand } = project;
  const { settings, mails } = JSON.parse(recorded('json'));
  const { url: databaseUrl } = await project.startDatabase();
  const database = createClient({ url: databaseUrl });
  await database.executeMultiple(recorded('sql'));
  const schema = async () => (await database.execute('SELECT max(version) FROM schema_migrations')).rows[0][0];

  const edge = await project.startEdge('sealpost');
  const address = await serve('127.0.0.1:0', async ({ url, headers }, response) => {
    if (account.workers.sealpost.modules) {
      const { status, bytes } = await exchange(edge.url + url, { headers, timeoutMs: 60_000 });
      return response.writeHead(status).end(bytes);
    }
    if (url !== '/health') return response.writeHead(404).end('{"code":"no_such_endpoint"}');
    const troubles = (await schema()) === SCHEMA ? [] : ['schema_mismatch'];
    response.end(JSON.stringify({ status: troubles.length > 0 ? 'troubled' : 'ok', troubles, version: '0.0.1' }));
  });
  context.after(address.close);
  cpSync(join(import.meta.dirname, 'upgrade-wrangler.toml'), join(project.home, 'wrangler.toml'));
  project.setVars({ DATABASE_URL: databaseUrl, PUBLIC_URL: address.url, MAIL_FROM });
  const config = project.config();
  const variables = Object.entries(parseConfig('wrangler.toml', config).vars);
  const secrets = {
    DATABASE_TOKEN: 'database-token',
    RESEND_API_KEY: 're_key',
    PRODUCER_TOKENS: hash('sha256', 'app'),
    OPERATOR_TOKENS: hash('sha256', ADMIN),
    KEY_SECRETS: settings.KEY_SECRETS,
    RECIPIENT_SECRET: settings.RECIPIENT_SECRET,
    WEBHOOK_SECRETS: settings.WEBHOOK_SECRETS,
  };
  const bindings = variables.map(([name, text]) => ({ type: 'plain_text', name, text }));
  account.workers.sealpost = { metadata: { bindings }, secrets };

  project.setVars({ DATABASE_URL: (await project.startDatabase()).url });
  await assertCommand(DEPLOY, 1, /may have emails\. Nothing was uploaded.*runs Sealpost 0\.0\.1.*deploy` first/s);
  project.setVars({ DATABASE_URL: databaseUrl });

  account.failsUploads = true;
  await assertCommand(
    DEPLOY,
    1,
    /create the queues .*\n\d\. bring the schema .* apps may get 503\n\d\. upload /,
    /The upload failed.*refuses the database's new schema.*run `npx sealpost deploy` again soon/s,
  );

  account.failsUploads = false;
  await assertCommand(DEPLOY, 0, /^Sealpost is deployed for production, and reaches its database/m);
  const { secrets: kept, hasPreviews } = account.workers.sealpost;
  assert.deepEqual([kept, hasPreviews, account.buckets, project.config()], [secrets, false, [], config]);
  const { id, answer } = mails.past_retention;
  const { body } = await request(`${address.url}/v1/intents/${id}`, { headers: { authorization: `Bearer ${ADMIN}` } });
  assert.deepEqual([body.status, body.createdAt], ['sent', answer.createdAt]);
});
