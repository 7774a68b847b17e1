// Tests what a team's first deployment meets: an app with environments, a new domain, and an account's delays and
// limits. deploy.test.mjs explains the helpers.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { batchSizes, MAIL_FROM, retentions, stepsLeft, variableOf } from './deployed.mjs';
import { newProject, suggestedCommand } from './project.mjs';

const workerWith = (members) => ({ metadata: { bindings: [] }, secrets: {}, ...members });

test('a live app with env.production gets to production by the printed commands, and nothing else is published', async (context) => {
  const project = await newProject(context, { init: false });
  const { account, assertCommand, home } = project;
  const config = {
    name: 'shop-local',
    main: 'app.js',
    compatibility_date: '2025-01-01',
    env: { production: { name: 'shop' } },
  };
  writeFileSync(join(home, 'wrangler.json'), JSON.stringify(config));
  writeFileSync(join(home, 'app.js'), 'export default { fetch: () => new Response() };\n');
  const sh = (line, ...expected) =>
    assertCommand(`XDG_STATE_HOME="$PWD/.state" RESEND_API_KEY=re_key ${line}`, ...expected);
  await sh('npx wrangler deploy --env production', 0);
  await sh(`npx sealpost init --in-app --from '${MAIL_FROM}'`, 0);
  const worker = 'shop-local-mail-production';
  await project.startEdge(worker, undefined, { app: 'shop' });
  const handler = () => account.workers[worker].metadata.bindings.find(({ name }) => name === 'APP_EVENTS');

  const refusal = await sh('npx sealpost deploy', 1, /Production is \[env\.production\] of mail\/wrangler\.toml/);
  await sh('CI=true npx sealpost deploy', 1, /sealpost deploy production/);
  await sh('npx sealpost check', 1, /sealpost check production/);
  await sh('npx sealpost deploy top-level', 1, /top-level would email everybody.*REDIRECT_TO/s);
  const configPath = join(home, 'mail', 'wrangler.toml');
  writeFileSync(
    configPath,
    readFileSync(configPath, 'utf8').replace('\n[vars]', '$&\nREDIRECT_TO = "qa@acme.example"'),
  );
  await sh('npx sealpost deploy top-level --dry-run', 0, /plan for top-level/, /leave it to you to deploy/);
  const first = await sh(
    suggestedCommand(refusal, 'deploy production'),
    0,
    /(^worker +waiting up to \d+ s.*\n){3}/m,
    /^\d\. Once shop is deployed with MailEvents.*\n +npx sealpost deploy production$/m,
  );
  assert.doesNotMatch(first, /error:|^events +go to/m);
  assert.equal(handler().type, 'plain_text');

  await sh('npx wrangler deploy --env production', 0);
  const second = await sh('npx sealpost deploy production', 0, /^events +go to MailEvents of shop/m);
  assert.deepEqual(stepsLeft(second), [
    'At https://resend.com/webhooks add',
    'Send a test',
    'Alarms reach nobody',
    'Take a backup,',
  ]);
  assert.deepEqual([handler().service, Object.keys(account.workers)], ['shop', ['shop', worker]]);
});

test('a custom domain is neither taken from a site nor looked up early, and events do not wait for it', async (context) => {
  const domain = 'mail.acme.example';
  const project = await newProject(context, {
    init: `--database cloudflare --provider cloudflare --from '${MAIL_FROM}'`,
    zones: ['acme.example'],
    workers: { site: workerWith() },
    domains: { [domain]: 'site' },
    staleCodes: [10_222, 10_007],
  });
  const { account, assertCommand } = project;
  project.hosts[domain] = (await project.startEdge('sealpost')).url;
  project.editConfig(/^/, `routes = [{ pattern = "${domain}", custom_domain = true }]\n`);
  await assertCommand('npx sealpost deploy', 1, /belongs to the Worker site.*Nothing was uploaded/);
  account.domains = {};
  const output = await assertCommand('npx sealpost deploy --wait 0', 1, /yet \(404\), although that is its address/);
  assert.doesNotMatch(output, /PUBLIC_URL must|custom_domain|did not tell/);
  assert.deepEqual([account.unknownNames, account.subscriptions.length], [[], 1]);
  // The run that finishes a first deployment lists its steps, and the next one does not.
  assert.deepEqual(stepsLeft(output), ['Commit the change', `Let acme.example send,`]);
  await assertCommand(
    'npx sealpost deploy',
    0,
    /^Dashboard: https:\/\/mail\.acme\.example\/dashboard /m,
    /^1\. Keep a copy/m,
  );
  assert.doesNotMatch(await assertCommand('npx sealpost deploy', 0), /Keep a copy|uptime monitor|RESEND_BASE_URL/);
});

test('on the free plan a sixth cron trigger is explained, the Worker gets a budget, and paying ends that', async (context) => {
  const project = await newProject(context, {
    init: `--database cloudflare --from '${MAIL_FROM}'`,
    isFree: true,
    workers: { jobs: workerWith({ schedules: Array(5).fill({ cron: '0 * * * *' }) }) },
  });
  const { account, assertCommand } = project;
  await project.startEdge('sealpost');
  const failed = await assertCommand(
    'RESEND_API_KEY=re_key npx sealpost deploy',
    1,
    /^plan .*five cron triggers already/m,
    /without its cron trigger.*five on the free plan/,
  );
  assert.doesNotMatch(failed, /Email Service|Turso/);
  const uploaded = () => [
    ...['CLOUDFLARE_PLAN', 'DATABASE_LIMIT_MB'].map((name) => variableOf(account.workers.sealpost, name)),
    ...batchSizes(account),
  ];
  assert.deepEqual(uploaded(), ['free', '1000', 5, 5]);
  account.workers.jobs.schedules.pop();
  // The deployed version does not state the plan, and a line with the comment has a higher value again.
  const { metadata } = account.workers.sealpost;
  metadata.bindings = metadata.bindings.filter(({ name }) => name !== 'CLOUDFLARE_PLAN');
  project.editConfig('max_batch_size = 5 #', 'max_batch_size = 10 #');
  const before = [project.config(), account.writes.length];
  await assertCommand(
    'npx sealpost deploy --dry-run',
    0,
    /assumes that it is still free/,
    /^1\. lower max_batch_size/m,
  );
  assert.deepEqual([project.config(), account.writes.length], before);
  await assertCommand('CI=true npx sealpost deploy', 0, /^plan .*give way to urgent email/m);
  assert.deepEqual(account.workers.sealpost.schedules, [{ cron: '* * * * *' }]);
  assert.deepEqual(uploaded(), ['free', '1000', 5, 5]);

  account.isFree = false;
  // With `keep_vars`, Cloudflare keeps a variable that an upload omits.
  project.editConfig(/^/, 'keep_vars = true\n');
  await assertCommand(
    'npx sealpost deploy',
    0,
    /^1\. give max_batch_size.* from before the free plan/m,
    /^\d\. Commit the change/m,
    /^plan +paid: the budget .* ends/m,
  );
  assert.deepEqual(uploaded(), ['paid', '10000', 100, 100]);
  assert.deepEqual(retentions(account), [86_400, 86_400]);
});
