// Tests what `sealpost init --in-app` plans and prints for an app's production, its Previews and its database.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { openApp } from '../../npm/init/app.ts';
import { Changes } from '../../npm/init/changes.ts';
import { parseConfig } from '../../npm/init/config.ts';
import { connect } from '../../npm/init/connect.ts';
import { missingHandler } from '../../npm/init/events.ts';
import { addSetupSteps, firstMailInstructions } from '../../npm/init/next-steps.ts';
import { withEnvironment, wranglerToml } from '../../npm/init/template.ts';

/** Plans the project `mail` for an app with these files. An object is written as JSON. */
function plan(context, files, environments = []) {
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-steps-'));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const [name, value] of Object.entries(files))
    writeFileSync(join(folder, name), typeof value === 'string' ? value : JSON.stringify(value));
  const app = openApp(folder);
  const toml = wranglerToml({}, environments, { worker: 'mail', apps: 'shop', appWorker: 'shop' }, app);
  const project = { folder: join(folder, 'mail'), config: parseConfig('a.toml', toml) };
  const changes = new Changes();
  connect(app, project, changes);
  addSetupSteps(app, changes, project.folder);
  return {
    project: project.config,
    edited: (name) => changes.files.get(join(folder, name)).text,
    printed: [...changes.manualSteps, firstMailInstructions(app, project.folder)].join('\n'),
  };
}

const worker = (config) => ({ 'wrangler.json': { name: 'shop', main: 'a.js', ...config } });

test('an environment mails everybody exactly if the advice takes it for production', (context) => {
  const live = ['production', 'prod', 'live', 'prd'];
  for (const env of [...live, 'pre-prod', 'prod-uat', 'products']) {
    const { project, printed } = plan(context, worker({ env: { [env]: {} } }), [env]);
    assert.equal(!project.env[env].vars.ALLOWED_RECIPIENTS, live.includes(env), env);
    assert.equal(printed.includes(`sealpost deploy ${env}`), live.includes(env), env);
    assert.equal(project.vars.ENVIRONMENT, live.includes(env) ? 'development' : 'production', env);
  }
});

test("an environment of wrangler with a copy of production's binding is told its own", (context) => {
  const services = [{ binding: 'SEALPOST', service: 'mail', entrypoint: 'SealpostBinding', props: { app: 'shop' } }];
  const { printed } = plan(context, worker({ services, env: { staging: { services } } }), ['staging']);
  assert.match(printed, /In env.staging, the app still sends through mail\..*"mail-staging"/s);
});

test("a new staging does not get production's word that it emails everybody", () => {
  const production = wranglerToml({}).replace('\n[vars]', '$&\nALLOWED_RECIPIENTS = "*"');
  const { vars, env } = parseConfig('a.toml', withEnvironment(production, 'staging', {}));
  assert.deepEqual([vars.ALLOWED_RECIPIENTS, env.staging.vars.ALLOWED_RECIPIENTS], ['*', '@nobody.invalid']);
});

test('Previews get staging or a warning', (context) => {
  for (const [name, text] of Object.entries({
    ...worker({ previews: {}, env: { production: { previews: {} } } }),
    'wrangler.toml': 'name = "shop"\n[previews.vars]\nA = "b"\n[env.production.previews]\n',
  })) {
    const bound = ({ edited }) => {
      const config = parseConfig(name, edited(name));
      return [config, config.env.production].map(({ previews }) => previews.services?.[0].service);
    };
    const without = plan(context, { [name]: text }, ['production']);
    assert.deepEqual(bound(without), [undefined, undefined]);
    assert.equal(without.printed.match(/Previews have no binding.*\n.*init --env staging/g).length, 1);
    const staged = plan(context, { [name]: text }, ['production', 'staging']);
    assert.deepEqual(bound(staged), ['mail-staging', 'mail-staging']);
    assert.doesNotMatch(staged.printed, /Previews/);
    assert.equal(staged.project.env.staging.services, undefined);
  }
  assert.throws(() => plan(context, worker(), ['staging']), /no such environment/);
});

test('an environment lacks a handler only if production has one, and its own app gets no events', () => {
  const live = { binding: 'APP_EVENTS', service: 'shop', entrypoint: 'MailEvents' };
  const missing = (staging, appWorker, services = [live]) =>
    missingHandler({ services, env: { staging } }, 'staging', appWorker);
  assert.deepEqual(missing({}, 'trial'), { ...live, service: 'trial' });
  for (const args of [
    [{}, undefined],
    [{}, 'shop'],
    [{}, 'trial', []],
    [{ services: [{ binding: 'APP_EVENTS_SHOP' }] }, 'trial'],
    [{ services: [{ binding: 'APP_WEBHOOK' }] }, 'trial'],
    [{ vars: { APP_WEBHOOK_URL: 'https://trial.example' } }, 'trial'],
  ])
    assert.equal(missing(...args), undefined, JSON.stringify(args));
});

test("Previews that have production's binding are reported", (context) => {
  const printedFor = (service) =>
    plan(context, worker({ previews: { services: [{ binding: 'SEALPOST', service }] } }), ['staging']).printed;
  assert.match(printedFor('mail'), /Previews of .* send through mail,/);
  assert.doesNotMatch(printedFor('mail-staging'), /Previews/);
});

test("Previews with production's D1 are not bound to staging, and a staging with it is reported", (context) => {
  const d1 = (database_id) => ({ d1_databases: [{ binding: 'DB', database_id }] });
  for (const [id, isShared] of Object.entries({ live: true, own: false })) {
    const files = worker({ ...d1('live'), previews: d1(id), env: { staging: d1(id) } });
    const { printed, edited } = plan(context, files, ['staging']);
    assert.equal(!JSON.parse(edited('wrangler.json')).previews.services, isShared);
    assert.equal(/Previews have production's database.*mail-staging/s.test(printed), isShared);
    assert.equal(printed.includes('give staging a database of its own'), isShared);
    const cf = `export default ({ isPreview }) => ({ worker: { name: 'shop', env: { DB: { type: 'd1', id: isPreview ? '${id}' : 'live' } } } });`;
    const withCf = plan(context, { 'cloudflare.config.ts': cf }, ['staging']);
    assert.equal(withCf.printed.includes("Previews have production's database"), isShared);
  }
});

test('a shared D1 is also found by its name, and in any production', (context) => {
  const d1 = (more) => ({ d1_databases: [{ binding: 'DB', database_name: 'shop', ...more }] });
  const env = { production: {}, live: { ...d1(), previews: d1({ database_id: 'a' }) } };
  assert.match(plan(context, worker({ env }), ['staging']).printed, /Previews have production's database/);
});

test("Vite+ skips the project, and tests that load the app's bindings by `config` get SEALPOST", (context) => {
  const { edited } = plan(context, {
    ...worker(),
    'package.json': { devDependencies: { 'vite-plus': '1' } },
    'vitest.config.ts': `import { cloudflareTest } from '@cloudflare/vitest-plugin';
      export default { plugins: [other({ config: 1 }), cloudflareTest({ config: true })] };`,
  });
  assert.equal(edited('.prettierignore'), '/mail\n');
  assert.match(edited('vitest.config.ts'), /other\(\{ config: 1 \}\).*SEALPOST: testBinding\(\) \} \}, config: true/);
});

test("Previews with production's Hyperdrive are not bound to staging", (context) => {
  const bound = (id) => ({ hyperdrive: [{ binding: 'PG', id }] });
  for (const [id, isShared] of Object.entries({ live: true, own: false })) {
    const { edited } = plan(context, worker({ ...bound('live'), previews: bound(id) }), ['staging']);
    assert.equal(!JSON.parse(edited('wrangler.json')).previews.services, isShared);
    const cf = `export default ({ isPreview }) => ({ worker: { name: 'shop', env: { PG: { type: 'hyperdrive', id: isPreview ? '${id}' : 'live' } } } });`;
    const { printed } = plan(context, { 'cloudflare.config.ts': cf }, ['staging']);
    assert.equal(printed.includes("Previews have production's database"), isShared);
  }
});

test('an app is pointed to the page of each of its databases, and to no cron trigger', (context) => {
  const d1 = { d1_databases: [{ binding: 'SHOP' }] };
  const hyperdrive = { hyperdrive: [{ binding: 'PG', id: 'a' }] };
  for (const [config, dependencies, pages] of [
    [{}, {}, ['outbox.md']],
    [{ env: { prod: d1 } }, {}, ['d1.md']],
    [hyperdrive, {}, ['postgres.md']],
    [hyperdrive, { mysql2: '3' }, ['mysql.md']],
    [d1, { '@neondatabase/serverless': '1' }, ['d1.md', 'postgres.md']],
    [{}, { '@libsql/client': '1' }, ['sqlite.md']],
  ]) {
    const { printed } = plan(context, { ...worker(config), 'package.json': { dependencies } });
    assert.deepEqual(printed.match(/\S+(?= +Store an email)/g), pages);
    assert.doesNotMatch(printed, /cron|default export/);
  }
});
