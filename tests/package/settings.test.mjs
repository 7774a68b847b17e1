// Tests how the commands report settings that have no effect or cannot be parsed, and how they treat .env files and a
// wrangler.jsonc. `assertCommand(line, code, ...patterns)` runs a shell command, and asserts its exit code and output.
import assert from 'node:assert/strict';
import { appendFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { API_TOKEN } from './cloudflare-api.mjs';
import { newProject } from './project.mjs';

const init = '--env staging --database cloudflare --provider cloudflare --from mail@acme.example';

test("deploy reads wrangler's variables from .env files, warns of what has no effect, and refuses a near miss", async (context) => {
  const project = await newProject(context, { init });
  const write = (file, text) => writeFileSync(join(project.home, file), text);
  // The wrong token and URL must be overridden, by .env.staging and by the shell. No "private" value may be printed.
  write(
    '.env',
    'CLOUDFLARE_API_TOKEN=wrong\r\nCLOUDFLARE_API_BASE_URL=http://127.0.0.1:1\r\nRESEND_API_KEY=re_private\r\nOWN=1\r\n',
  );
  write('.env.staging', '\ufeffexport CLOUDFLARE_API_TOKEN="$OF_SHELL" # staging\nREDIRECT_TO=private@acme.example');
  write('wrangler.jsonc', '{}');
  const deploy = `unset CLOUDFLARE_API_TOKEN; OF_SHELL=${API_TOKEN} npx sealpost deploy staging --dry-run`;
  // A variable of the user's own only warns.
  project.editConfig('\nALLOWED_RECIPIENTS =', '\nOWN = { a = 1 }\nALLOWED_RECIPIENTS =');
  const output = await project.assertCommand(
    deploy,
    0,
    /^warning +OWN under \[env\.staging\.vars\] is not a setting/m,
    /does not use RESEND_API_KEY of \.env:/,
    /does not use REDIRECT_TO of \.env\.staging:/,
    /wrangler\.jsonc is not read/,
  );
  assert.doesNotMatch(output, /private/);

  // Add a name with a zero-width space, and a misspelled name.
  project.editConfig('\nALLOWED_RECIPIENTS =', '\n"ALARM_URL\u200b" = ""\nALLOWED_RECIPIENT =');
  // At the end of the file, this setting lands in a table other than `vars`.
  appendFileSync(join(project.home, 'wrangler.toml'), 'PERSONAL_DATA = "on_request"\n');
  await project.assertCommand(
    deploy,
    1,
    /^ {2}ALLOWED_RECIPIENT under \[env\.staging\.vars\] .* Did you mean ALLOWED_RECIPIENTS\?/m,
    /^ {2}ALARM_URL<U\+200B> under/m,
    /^ {2}PERSONAL_DATA under \[env\.staging\.[\w.]+\] of wrangler\.toml has no effect/m,
  );
});

test('a configuration that cannot be read is refused with its cause', async (context) => {
  const project = await newProject(context, { init });
  const { home, assertCommand, editConfig } = project;
  editConfig('\n[vars]', '\n[vars]\nPRODUCER_RULES = "app:\u200b mails=own"');
  await assertCommand(
    'npx sealpost deploy --dry-run',
    1,
    /PRODUCER_RULES must be like.*invisible character \(U\+200B\)/s,
  );
  editConfig('\nENVIRONMENT =', '\nENVIRONMENT\u00a0=');
  await assertCommand('npx sealpost token list', 1, /wrangler\.toml, line \d+.*no-break space \(U\+00A0\)/s);
  renameSync(join(home, 'wrangler.toml'), join(home, 'wrangler.jsonc'));
  await assertCommand('npx sealpost token list', 1, /Sealpost does not read wrangler\.jsonc/);
  appendFileSync(join(home, 'families.toml'), '\n\u200b[family.other]\n');
  await assertCommand('npx sealpost build', 1, /families\.toml.*invisible character \(U\+200B\)/s);
});
