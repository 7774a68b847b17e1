// Tests the wrangler.toml that `sealpost init` generates, by parsing it with wrangler itself.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { writeDevVariables } from '../../npm/init/create.ts';
import { limiterTable, withEnvironment, wranglerToml } from '../../npm/init/template.ts';
import { loadWrangler, projectConfig, usesObject } from '../../npm/lib/wrangler.mjs';

const { unstable_readConfig: readConfig, experimental_readRawConfig: readRawConfig } = loadWrangler();

const folder = mkdtempSync(join(tmpdir(), 'sealpost-init-'));
after(() => rmSync(folder, { recursive: true }));

/** Writes the file for these `init` options, with a staging environment, and returns its path. */
function writeConfig(choices) {
  const config = join(folder, 'wrangler.toml');
  writeFileSync(config, withEnvironment(wranglerToml(choices), 'staging', {}));
  return config;
}

const environments = (choices) => ['', 'staging'].map((env) => readConfig({ config: writeConfig(choices), env }));

test("a new project's configuration equals the repository's, except for build command, sender, two settings and forms", () => {
  const expected = readRawConfig({ config: projectConfig }).rawConfig;
  expected.build.command = 'npx sealpost build';
  for (const { vars } of [expected, expected.env.staging])
    Object.assign(vars, { RESEND_IDS: 'uuid', PERSONAL_DATA: 'shown', MAIL_FROM: expected.vars.MAIL_FROM });
  for (const environment of [expected, expected.env.staging]) delete environment.ratelimits;
  assert.deepEqual(readRawConfig({ config: writeConfig({}) }).rawConfig, expected);
});

test('a new project has no setting of the flows', () => {
  writeDevVariables(folder);
  for (const file of [writeConfig({}), join(folder, '.dev.vars')])
    assert.doesNotMatch(readFileSync(file, 'utf8'), /FORM_|TEAM_MAIL|TURNSTILE|ratelimits/);
  rmSync(join(folder, '.dev.vars'));
});

test('a further environment of a project with public forms gets a limiter of its own', () => {
  const config = join(folder, 'wrangler.toml');
  writeFileSync(config, withEnvironment(`${wranglerToml({})}${limiterTable('sealpost')}\n`, 'staging', {}));
  for (const env of ['', 'staging'])
    assert.deepEqual(readConfig({ config, env }).ratelimits, readConfig({ config: projectConfig, env }).ratelimits);
});

function assertStorage(config, { database, jurisdiction }) {
  // The database "cloudflare" is a Durable Object, which needs one migration entry and no URL.
  const hasObject = database === 'cloudflare';
  assert.equal(usesObject(config), hasObject);
  assert.equal(config.migrations.length, hasObject ? 1 : 0);
  assert.equal('DATABASE_URL' in config.vars, !hasObject);
  assert.equal(config.vars.DATABASE_JURISDICTION, hasObject ? jurisdiction : undefined);
  assert.equal(config.r2_buckets[0].jurisdiction, jurisdiction);
}

function assertProvider({ vars, send_email: emailBindings }, { provider }) {
  assert.equal(vars.PROVIDER ?? 'resend', provider);
  assert.equal('PROVIDER_URL' in vars, provider === 'resend');
  assert.equal('SES_REGION' in vars, provider === 'ses');
  assert.equal(emailBindings.length, provider === 'cloudflare' ? 1 : 0);
}

const consumedQueues = (config) => config.queues.consumers.map(({ queue }) => queue);

function assertQueuesAreConsumed(config) {
  const { QUEUE_NAME, DEAD_LETTER_QUEUE_NAME, EVENTS_QUEUE_NAME } = config.vars;
  assert.deepEqual(consumedQueues(config), [QUEUE_NAME, DEAD_LETTER_QUEUE_NAME, EVENTS_QUEUE_NAME].filter(Boolean));
}

for (const database of ['turso', 'cloudflare']) {
  for (const provider of ['resend', 'cloudflare', 'smtp', 'ses']) {
    test(`with the database ${database} and the provider ${provider}, each environment has what it uses and no more`, (context) => {
      const warn = context.mock.method(console, 'warn');
      for (const jurisdiction of [undefined, 'eu']) {
        const choices = { database, provider, jurisdiction };
        const configs = environments(choices);
        for (const config of configs) {
          assertStorage(config, choices);
          assertProvider(config, choices);
          assertQueuesAreConsumed(config);
          assert.equal(config.preview_urls, false);
        }
        const queues = configs.flatMap(consumedQueues);
        // The two environments share no queue. Each has two, and a third for events if Cloudflare is the provider.
        assert.equal(new Set(queues).size, provider === 'cloudflare' ? 6 : 4);
      }
      assert.equal(warn.mock.callCount(), 0, 'deploy would show this warning each time');
    });
  }
}

test('the sender is escaped correctly in TOML, whatever characters it contains', () => {
  // The first 0x2100 code points include all control characters and Unicode's line separators.
  const from = `${String.fromCodePoint(...Array(0x2100).keys())} 📬 $& """\n[vars] \\u0041 <mail@acme.example>\\`;
  for (const { vars } of environments({ from })) assert.equal(vars.MAIL_FROM, from);
  // The sender must not add lines to the file.
  assert.equal(wranglerToml({ from }).match(/^/gm).length, wranglerToml({}).match(/^/gm).length);
});
