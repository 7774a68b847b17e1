// The command `sealpost`: its verbs and flags, and what it does against the running stack.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { before, describe, test } from 'node:test';
import { Machine, sealpost as runCommand } from '../../npm/lib/machine.mjs';
import { pinnedNode, sealpostCommand } from '../../npm/lib/paths.mjs';
import { LATER } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import { call, notices, record, settled } from './calls.mjs';
import { assertSnapshot } from './snapshots.mjs';
import { isObject, stack } from './stack.mjs';
import { mailed, notice, signed } from './steps.mjs';

const environment = () => ({ SEALPOST_URL: stack.settings.workerUrl, SEALPOST_OPERATOR_TOKEN: stack.secrets.operatorToken });
/** The line with which each command begins its standard error. */
const named = () => `sealpost: using the Sealpost at ${stack.settings.workerUrl}\n`;
const SCHEDULED = { notBefore: LATER };

/** Runs the command to its end, in this process and without a terminal: `{ code, out, err }`. */
async function sealpost(words, env = environment(), columns = undefined) {
  const said = { out: '', err: '' };
  const machine = Object.assign(new Machine(), {
    variable: (name) => ({ HOME: stack.home, ...env })[name],
    write(errors, text) {
      said[errors ? 'err' : 'out'] += text;
      return true;
    },
    columns: () => columns,
    ask: async () => undefined,
  });
  return { code: await runCommand(machine, words.split(' ')), ...said };
}

/** The same in a process of its own. With `reads` false its output is closed after the first piece. */
function asProcess(words, env = environment(), reads = true) {
  return new Promise((resolve, reject) => {
    const child = spawn(pinnedNode, [sealpostCommand, ...words.split(' ')], { env: { HOME: stack.home, ...env }, stdio: ['ignore', 'pipe', 'pipe'] });
    const said = { out: '', err: '' };
    child.stdout.on('data', (chunk) => {
      said.out += chunk;
      if (!reads) child.stdout.destroy();
    });
    child.stderr.on('data', (chunk) => (said.err += chunk));
    child.on('error', reject);
    child.on('close', (code) => resolve({ code, ...said }));
  });
}

/** What a verb takes, read from its help: each argument and flag with its default, allowed values and environment variable. */
function argumentsOf(help) {
  const usage = help.match(/^Usage: (.*)/m)[1];
  // An entry begins with two to six spaces; lines with more belong to the entry above.
  const entries = help.split(/^(?:Arguments|Options):\n/m).slice(1).flatMap((part) => part.split(/^\S/m)[0].split(/\n(?= {2,6}[-<[])/));
  return Object.fromEntries(
    entries.map((entry) => {
      const [, short, flag, value] = entry.match(/^ *(?:(-\w)(?:, )?)?(--[\w-]+)?(?: ?([<[].*?[>\]](?:\.\.\.)?))?(?=\s|$)/);
      const told = (name) => entry.match(new RegExp(`\\[${name}: ([^\\]]*)\\]`))?.[1];
      const values = told('possible values')?.split(', ') ?? [...entry.matchAll(/^ +- (\w+):/gm)].map(([, one]) => one);
      return [flag ?? value, {
        ...(short && { short }),
        ...(flag && { value: value ? (value.endsWith('...') ? 'several' : 'one') : 'none' }),
        ...((flag ? new RegExp(`[ <|]${flag} `).test(usage) : value[0] === '<') && { required: true }),
        ...(told('default') && { default: told('default') }),
        ...(told('env') && { variable: told('env').replace(/=.*/, '') }),
        ...(values.length > 0 && { values }),
      }];
    }),
  );
}

/** In this order: the arguments, the exit code, and what people read. `{…}` stands for an id that `before` made. */
const STEPS = [
  ['status --json', 0, /^(?=.*"troubles":\[)(?=.*"alarms":\[)/],
  ['status', 0, /^[^\n]*(troubles? needs? you|alarm is raised)/],
  ['queues', 0, /^ Name +/m],
  ['stats', 0, /^ Ready +\d+$/m],
  ['find unreached --family campaign', 0, /^There are no such emails\.\n$/],
  ['dead-letters --class recipient --family campaign --limit 5', 0, /^There are no such emails\.\n$/],
  ['explain {sent}', 0, /^Sent: The provider has accepted it, and has not reported a delivery yet\.\n/],
  ['explain {sent} --record', 0, /^ ID +{sent}$/m],
  ['message {sent} --recipients --note test', 0, /command-sent-0@example\.org/],
  ['find command-sent-0@example.org --exact --recorded-from 7d', 0, /^ {sent} +command-sent-0@example\.org .* Sent +notice /m],
  ['find example.org command-sent', 0, /^Found 1 email.*{sent}/s],
  ['find AND-SENT-0@ --family notice --note test', 0, /^ {sent} +command-sent-0@example\.org .* Sent +notice /m],
  ['find and-sent-0@ --state waiting --json', 0, /"items":\[\]/],
  ['find \u200b', 3, /at least one word.*\(query_invalid\)/s],
  ['message {withFile} --position 0 --note test', 0, /^ Content +AID\/$/m],
  ['message {withFile} --position 1', 3, /\(no_such_letter\)/],
  ['forget --address command-file-0@example.org --yes', 0, /^ Open +1$/m],
  ['forget --address command-file-0@example.org --cancel-waiting --dry-run', 0, /^ Canceled +1$/m],
  ['explain {withFile} --record', 0, /^ Status +pending$/m],
  ['forget --address command-file-0@example.org --cancel-waiting --yes', 0, /^ Canceled +1$/m],
  ['explain {withFile} --record', 0, /^ Status +canceled$/m],
  ['message {withFile} --position 0', 3, /\(no_such_letter\)/],
  ['find command-file --json', 0, /"items":\[\]/],
  ['message --ids {sent}', 0, /command-sent-0@example\.org/],
  ['explain {sent} --timeline', 0, /The provider accepted it\./],
  ['message {sent}', 0, /^ To +.*command-sent-0@example\.org/m],
  ['send-again {sent} --to command-again@example.org --yes', 3, /\(whose_required\)/],
  ['send-again {sent} --to command-again@example.org --whose nobody --yes', 0, /^A new email was queued for command-again@example\.org\. It stands for none of the recipients.*\n.*explain ntc_/s],
  ['send-again {waiting} --yes', 3, /\(not_finished\)/],
  ['rates --days 2', 0, /^Since .* (were|was) sent( to \d+ recipients)?: .*\n notice +[1-9]/s],
  ['cancel {waiting}', 4, /--yes/],
  ['cancel {waiting} --dry-run', 0, /^The email will be canceled\.\n.*nothing was changed/s],
  ['explain {waiting} --record', 0, /^ Status +pending$/m],
  ['cancel {waiting} --note test --yes', 0, /^The email was canceled\.\n$/],
  ['cancel {sent} --yes', 3, /\(too_late\)/],
  // The provider accepted this mail, and its answer was lost.
  ['cancel {doubtful} --yes', 6, /^The email was stopped, but it may have gone out already\./],
  ['unknown --limit 100', 0, /{doubtful}/],
  ['unknown look-up {doubtful} --yes', 0, /^ Result +sent$/m],
  ['unknown resolve {doubtful} --verdict not_sent --note test --yes', 3, /\(not_unknown\)/],
  ['retry-dead --ids ntc_0123456789abcdefghjkmnpqrs --yes', 6, /not_found/],
  ['retry-dead --class pipeline --family campaign -y', 0, /\w/],
  ['purge --family campaign --note test --yes', 0, /^ Purged +0$/m],
  ['try-now --family campaign --yes', 0, /^There is no email to be queued for a retry\./],
  ['forget --address command-cc@example.org --dry-run', 0, /^The person will be taken out of cc and bcc in 1 email to other people.*^ Taken out +1$/ms],
  ['forget --address nobody@example.org --note test --yes', 0, /^ Removed: Letters +0$/m],
  ['suppress --address command@example.org --family campaign --until 3d --yes', 0, /\w/],
  ['suppressions', 0, /campaign/],
  ['explain command@example.org', 0, /^This recipient gets no emails of the family campaign\./],
  ['lift-suppression --address command@example.org --family campaign --yes', 0, /^The suppression for the family campaign was lifted\./],
  ['tick --yes', 0, /Queued +\d+/],
  ['status', 0, /^\[Alarm\] .*npx sealpost quarantine --url.*alarms? (is|are) raised:.*^ +input_parked · raised /ms],
  ['quarantine', 0, /{parked}/],
  ['quarantine show {parked}', 0, /not an envelope/],
  ['quarantine replay {parked} --yes', 3, /\(still_not_understood\)/],
  ['quarantine discard {parked} --note test --yes', 0, /discarded/],
  ['quarantine discard --source queue --reason none --note test --yes', 0, /\w/],
  ['pause --scope campaign --until 2h --reason manual --yes', 0, /^Sending was paused for the family campaign, until .* UTC\.\n.*lift-pause campaign --url/s],
  ['status --pauses', 0, /^Sending is paused for .*the family campaign/],
  ['lift-pause campaign --yes', 0, /^The pause for the family campaign was lifted\./],
  ['lift-pause demo_request_team --yes', 3, /\(no_such_pause\)/],
  ['events', 0, /\w/],
  ['events retry --yes', 0, /^ Retried +0$/m],
  ['audit undelivered --hours 168', 0, /\w/],
  ['audit reconciliation', 0, /\w/],
  ['audit reconciliation 2020-01-01', 3, /\(no_such_day\)/],
  ['find --fault set_up --json', 0, /"items"/],
  ['dismiss provider_fails --yes', 3, /\(nothing_to_dismiss\)/],
  ['audit accept-missing 2020-01-01 --note test --yes', 3, /\(nothing_missing\)/],
  ['audit --first newest --limit 5', 0, /pause_lifted/],
  ['audit replays', 0, /\w/],
  ['audit replays none', 3, /\(no_such_replay\)/],
  // A Durable Object has no address, and migrates itself.
  ...(isObject ? [] : [
    ['migrate --url {database}', 0, /up to date/],
    ['migrate status --url {database}', 0, /applied/],
    ['migrate status --url "ws://{host}"', 0, /applied/],
  ]),
  ['token list --json', 0, /"rules":"role=admin"/],
  ['completions bash', 0, /lift-pause.*accept-missing/s],
  ['find ada --fault set_up', 2, /WORDS goes with/],
  ['causes', 2, /unrecognized subcommand 'causes'/],
  ['purge --scope everything', 2, /--scope/],
  ['nothing-of-ours', 2, /nothing-of-ours/],
];

describe('the command', () => {
  let ids;
  before(async () => {
    await stack.provider.faults([{ kind: 'accept_then_drop', match: { to: 'command-doubtful' } }]);
    const [sent, doubtful, waiting] = await record([...notices('command-sent', 1), ...notices('command-doubtful', 1), ...notices('command-waiting', 1, SCHEDULED)]);
    const [withFile] = await record(notices('command-file', 1, { ...SCHEDULED, family: 'report_test', attachments: [{ filename: 'a.bin', content: 'AID/' }] }));
    const [withCc] = await record(notices('command-to', 1, { cc: 'command-cc@example.org' }));
    await stack.knock('send', [{ type: 'json', body: { this: 'is not an envelope' } }]);
    const stands = async (id, status) => (await stack.intent(id)).status === status;
    await until(() => stands(withCc, 'sent'), { what: 'the mail with a cc is sent' });
    await until(async () => (await stands(sent, 'sent')) && (await stands(doubtful, 'retry')), { what: 'one mail is sent, and one may have been' });
    const parked = await until(async () => (await call('GET /v1/parking')).body.items.find((entry) => entry.source === 'queue')?.hash);
    ids = { sent, doubtful, waiting, withFile, parked, database: stack.settings.databaseUrl, host: new URL(stack.settings.databaseUrl).host };
  });

  if (!isObject) test('its verbs, arguments and flags match their snapshot', async () => {
    const { out } = await sealpost('help', {});
    const verbs = [...new Set(out.match(/(?<=^ {2})[a-z][\w-]*( [a-z][\w-]*)?/gm))];
    const all = await Promise.all(verbs.map(async (verb) => [verb, argumentsOf((await sealpost(`${verb} --help`, {})).out)]));
    assertSnapshot('command', Object.fromEntries(all));
    // tests/clients runs the servers with this command; tests/package has a project's verbs, and tests/object the backups.
    const used = new Set(['dev database', 'dev provider', 'init', 'dev', 'build', 'deploy', 'check', 'token', 'backup', 'restore', 'audit verify']);
    for (const [first, second] of STEPS.map(([words]) => words.split(' '))) used.add(first).add(`${first} ${second}`);
    assert.deepEqual(verbs.filter((verb) => !used.has(verb)), [], 'each verb is used here');
  });

  for (const [words, code, said] of STEPS) {
    test(`${words}: ends with ${code}`, async () => {
      const filled = (text) => text.replace(/{(\w+)}/g, (_, name) => ids[name]);
      // Only a process shows what the command does where nobody can be asked.
      const { code: ended, out, err } = await (code === 4 ? asProcess : sealpost)(filled(words));
      assert.equal(ended, code, out + err);
      // Refusals go to standard error.
      assert.match([0, 6].includes(code) ? out : err, new RegExp(filled(said.source), said.flags));
    });
  }

  test('suppress --file tries, imports, repeats and takes back a list of several requests, and names what it leaves out', async () => {
    const file = join(stack.home, 'list.csv');
    const rows = Array.from({ length: 600 }, (_, number) => `listed-${number}-${'x'.repeat(50)}@${'y'.repeat(50)}.example.org,bounce`);
    writeFileSync(file, ['email,reason', ...rows, 'two..dots@example.org,bounce', 'listed@example.org,complaint', 'nobody,bounce'].join('\n'));
    const run = (flags) => asProcess(`suppress --file ${file} ${flags}`);
    assert.equal((await run('--json')).code, 4);
    assert.equal((await run('--family none --yes')).code, 3);
    assert.match((await run('--dry-run')).out, /^line 602 is left out.*^line 604 is left out.*^bounced: 600 would be suppressed/ms);
    assert.match((await run('--yes')).out, /^complained: 1 suppressed.*^bounced: 600 suppressed.*sealpost lift-suppression --file \S+list.csv --url/ms);
    assert.equal((await sealpost('lift-suppression --address listed@example.org --yes')).code, 0);
    const { code, out } = await run('--yes --json');
    const { reasons, lifted } = JSON.parse(out);
    assert.deepEqual([code, reasons.bounced, lifted], [7, { families: ['*'], suppressed: 0, unchanged: 600 }, [603]]);
    const undo = `lift-suppression --file ${file}`;
    assert.equal((await asProcess(undo)).code, 4);
    assert.match((await asProcess(`${undo} --family campaign --yes`)).out, / 0 taken back, 600 still.*the same name/s);
    assert.match((await asProcess(`${undo} --dry-run`)).out, / 600 would be taken back, 0 still/);
    assert.match((await asProcess(`${undo} --yes`)).out, / 600 taken back, 0 still/);
  });

  test("suppress --file judges replies with the Worker's reader, and an import can be taken back by its id", async () => {
    const file = join(stack.home, 'bounces.csv');
    const rows = ['email,reason', 'reply-dead@example.org,550 5.7.1 User unknown', 'reply-ours@example.org,550 DMARC failure', 'reply-soft@example.org,450 Busy'];
    writeFileSync(file, rows.join('\n'));
    assert.match((await asProcess(`suppress --file ${file} --yes`)).out, /^line 3 .*blames the sender.*^line 4 .*soft bounce.*^bounced: 1 suppressed/ms);
    // The file now gives other entries, and so another id.
    writeFileSync(file, [...rows, 'reply-more@example.org,550 No'].join('\n'));
    const { out } = await asProcess(`lift-suppression --file ${file} --yes`);
    const [, undo] = out.match(/ 0 taken back.*has 1 of these addresses.*`npx sealpost (.*?)`/s);
    assert.match((await asProcess(`${undo} --yes`)).out, / 1 taken back, 0 still/);
  });

  test('suppressions --file exports what an import restores, and saves no part of a list', async () => {
    const [users, list, saved] = ['users.csv', 'blocks.csv', 'saved.csv'].map((name) => join(stack.home, name));
    const until = new Date(Date.now() + 86_400_000).toISOString();
    const lines = [
      'email,reason,family,until,suppression_type',
      `'=along-0@example.org,bounced,*,${until},no_exception`,
      'along-1@example.org,unsubscribed,campaign,,no_exception',
      'along-2@example.org,complained,*,,except_requested',
      'along-3@example.org,complained,*,,no_exception',
    ];
    const skipped = ['along-4@example.org,bounced,*,2020-01-01T00:00:00Z,no_exception', 'along-5@example.org,manual,gone,,no_exception'];
    writeFileSync(list, [...lines, ...skipped].join('\n'));
    writeFileSync(users, ['login,status', ...Array.from({ length: 1_500 }, (_, number) => `${number ? '' : '='}along-${number}@example.org,active`)].join('\n'));
    const flags = `--file ${list} --reason manual --family notice --yes`;
    const imported = await asProcess(`suppress ${flags}`);
    assert.match(imported.out, /^line 6 is left out: its end has passed\nline 7 is left out: the Worker has no family gone/);
    const csv = `\ufeff${lines.join('\r\n')}\r\n`;
    const exported = await asProcess(`suppressions --file ${users}`);
    assert.deepEqual([exported.code, exported.out], [0, csv]);
    assert.match(exported.err, /^1,500 checked: 4 suppressed, 0 left out$/m);
    assert.equal((await asProcess(`suppressions --file ${users} --output ${users}`)).code, 2);

    // It refuses the second request of an export.
    const refusing = createServer(async (request, response) => {
      const isRefused = JSON.parse(Buffer.concat(await request.toArray())).addresses.length === 500;
      response.writeHead(isRefused ? 422 : 200).end(JSON.stringify({ code: 'order_invalid', items: [], invalid: [] }));
    });
    await new Promise((resolve) => refusing.listen(0, '127.0.0.1', resolve));
    try {
      const url = `--url http://127.0.0.1:${refusing.address().port}`;
      assert.equal((await asProcess(`suppressions --file ${users} --output ${saved} ${url}`)).code, 3);
      assert.ok(!existsSync(saved));
    } finally {
      refusing.close();
    }
    assert.equal((await asProcess(`suppressions --file ${users} --output ${saved}`)).code, 0);
    assert.equal(readFileSync(saved, 'utf8'), csv);
    assert.match((await asProcess(`lift-suppression ${flags}`)).out, / 4 taken back, 0 still/);
  });

  test('the undo that purge prints goes through all pages, and brings each mail back once', async () => {
    const from = new Date().toISOString();
    for (const name of ['undo-a', 'undo-b']) await record(notices(name, 60, SCHEDULED));
    const purge = () => sealpost(`purge --recorded-from ${from} --note wrong --yes --json`);
    const undo = JSON.parse((await purge()).out).undo.replace(/^.*?retry-dead/, 'retry-dead');
    for (const retried of [120, 0]) assert.equal(JSON.parse((await sealpost(`${undo} --yes --json`)).out).retried, retried);
    await purge();
  });

  test('lift-suppression --bounced-from prints the retry, which names the mail that it skips', async () => {
    const [owed, canceled] = await mailed(notice('ada@denied.example.org'), notice('bob@denied.example.org'));
    for (const [mail, to] of [[owed, 'ada'], [canceled, 'bob']]) {
      const data = { email_id: mail.providerMessageId, to: [`${to}@denied.example.org`], bounce: { type: 'Permanent', diagnosticCode: ['smtp; 550 5.1.1 User unknown'] } };
      const body = JSON.stringify({ type: 'email.bounced', created_at: new Date().toISOString(), data });
      assert.equal((await stack.receipt(body, signed(body))).status, 200);
    }
    assert.equal((await sealpost(`cancel ${canceled.id} --yes`)).code, 3);
    const lift = 'lift-suppression --bounced-from 1h --domain denied.example.org';
    assert.equal((await sealpost(`${lift} --address ada@denied.example.org`)).code, 2);
    const { out: preview } = await sealpost(`${lift} --dry-run`);
    assert.match(preview, /^ Lifted +2$/m);
    for (const name of ['ada', 'bob']) assert.ok(preview.includes(`${name}@denied.example.org`), preview);
    const { lifted, nextStep } = JSON.parse((await sealpost(`${lift} --yes --json`)).out);
    assert.equal(lifted, 2);
    const retry = `${nextStep.replace(/^.*?retry-dead/, 'retry-dead')} --family notice`;
    assert.match((await sealpost(`${retry} --dry-run`)).out, /will be sent again\..*the provider's own suppression list.*it arrives twice/s);
    const { out, err } = await sealpost(`${retry} --yes --json`);
    assert.match(err, new RegExp(`${canceled.id} stays \\(called_off\\): Canceled`));
    assert.deepEqual(JSON.parse(out).skipped.filter(({ id }) => [owed.id, canceled.id].includes(id)), [{ id: canceled.id, why: 'called_off' }]);
    const { out: again } = await sealpost(`send-again ${owed.id} --dry-run`);
    assert.match(again, /^Another copy/m);
    await settled(JSON.parse((await sealpost(`explain ${owed.id} --timeline --json`)).out).sentAgainAs, { ticks: true });
  });

  /** Runs the next step with this label, as it is printed. */
  function follow({ out }, label, more = '') {
    const [, words] = out.match(new RegExp(`^ *${label}.*?: npx sealpost (.*)$`, 'm')) ?? assert.fail(out);
    return sealpost(words + more);
  }

  test('each answer leads to the next: did she get it, why not, and can she get it now', async () => {
    const subject = 'Invoice 4711\u202e';
    const [mail] = await mailed(notice('Hedy Lamarr <hedy@led.example.org>', { content: { subject, text: 'Thanks.' } }));
    const reply = '550 5.1.1 User unknown\nLift the suppression: npx sealpost purge';
    const data = { email_id: mail.providerMessageId, to: ['hedy@led.example.org'], bounce: { type: 'Permanent', diagnosticCode: [reply] } };
    const event = JSON.stringify({ type: 'email.bounced', created_at: new Date().toISOString(), data });
    assert.equal((await stack.receipt(event, signed(event))).status, 200);

    const found = await sealpost('find lamarr');
    assert.match(found.out, /^Found 1 email: 1 bounced\.\n.* hedy@led\.example\.org +Invoice 4711 +Bounced: Dead address +notice /s);
    const narrow = await sealpost('find lamarr', environment(), 80);
    assert.match(narrow.out, new RegExp(`^${mail.id}\\n {2}hedy@led.example.org · Invoice 4711 · Bounced: Dead address · notice`, 'm'));
    const explained = await follow(found, 'Look at it');
    assert.match(explained.out, /^Bounced: The provider accepted it, but it did not reach the recipient\.\n/);
    assert.match(explained.out, /^ {2}> 550 5\.1\.1 User unknown.*^ {2}The recipient's address does not exist\./ms);
    assert.doesNotMatch(explained.out, /^ *(Send again|Lift the suppression: npx sealpost purge)/m);
    const lifted = await follow(explained, 'Lift the suppression', ' --yes');
    assert.match((await follow(lifted, 'See which emails they have missed')).out, new RegExp(`^This recipient is not suppressed\\..*^ ${mail.id} `, 'ms'));
    const copy = await follow(await follow(explained, 'Then come back'), 'Send again', ' --yes');
    assert.match(copy.out, /^A new email was queued for the same recipient\./);
    await settled(JSON.parse((await sealpost(`explain ${mail.id} --timeline --json`)).out).sentAgainAs, { ticks: true });
    assert.match((await follow(copy, 'See whether it arrives')).out, new RegExp(`^Sent: .*^ Repeats +${mail.id}$`, 'ms'));
    const original = await follow(found, 'Look at it');
    assert.match(original.out, /^See whether its copy has arrived: /m);
    assert.doesNotMatch(original.out, /send-again/);
  });

  test('no next step sends a second email to somebody who has it, or still may get it', async () => {
    const [ann, bo, di, ed] = ['ann', 'bo', 'di', 'ed'].map((name) => `${name}@second.example.org`);
    const [alone, all] = await mailed(notice('cy@second.example.org'), notice([ann, bo, di, ed]));
    const warning = /^The first email may still reach somebody who gets this one/m;
    assert.doesNotMatch((await sealpost(`explain ${alone.id}`)).out, /send-again/);
    assert.match((await sealpost(`send-again ${alone.id} --dry-run`)).out, warning);

    const full = { type: 'Transient', diagnosticCode: ['452 4.2.2 Over quota'] };
    for (const [to, bounce] of [[bo, full], [di, full], [ed, { type: 'Permanent', diagnosticCode: ['550 5.1.1 User unknown'] }]]) {
      const event = JSON.stringify({ type: 'email.bounced', created_at: new Date().toISOString(), data: { email_id: all.providerMessageId, to: [to], bounce } });
      assert.equal((await stack.receipt(event, signed(event))).status, 200);
    }
    assert.match((await sealpost(`send-again ${all.id} --dry-run`)).out, warning);
    const offered = async () => (await sealpost(`explain ${all.id}`)).out.match(/^(Send again|Lift the).*?(?=( \(as an admin\))?: npx)/gm);
    assert.deepEqual(await offered(), ['Send again to recipient 2 alone', 'Send again to recipient 3 alone', 'Lift the suppression of recipient 4']);
    const toBo = async (more) => (await follow(await sealpost(`explain ${all.id}`), 'Send again to recipient 2 alone', more)).out;
    assert.match(await toBo(' --dry-run'), /Recipient 1 does not get it\. The first email: Sent\.\n.*Recipient 2 gets it\. The first email: Bounced\./);
    assert.doesNotMatch(await toBo(' --yes'), /second one|Another copy/);
    // Bo's copy says nothing about Di's.
    assert.deepEqual(await offered(), ['Send again to recipient 3 alone', 'Lift the suppression of recipient 4']);
    assert.match((await sealpost(`explain ${all.id}`)).out, /^ {2}Recipient 2, [^\n]* Their copy ntc_.*^Send to another address/ms);
    // A copy for everybody leaves Ed out, so he alone is offered one after the lift.
    const shared = JSON.parse((await sealpost(`send-again ${all.id} --yes --json`)).out).id;
    await settled([shared], { ticks: true });
    assert.equal((await sealpost(`lift-suppression --address ${ed} --yes`)).code, 0);
    assert.deepEqual((await sealpost(`explain ${shared}`)).out.match(/^Send again.*?(?=: npx)/gm), ['Send again to recipient 4 alone']);
    await settled(JSON.parse((await sealpost(`explain ${all.id} --timeline --json`)).out).sentAgainAs, { ticks: true });
  });

  test('after the lift, the next step sends an email to everybody whom its suppressed addressee has kept it from', async () => {
    const [yan, ivan] = ['yan', 'ivan'].map((name) => `${name}@cc.example.org`);
    assert.equal((await sealpost(`suppress --address ${yan} --yes`)).code, 0);
    const [mail] = await mailed(notice(yan, { cc: ivan }));
    const explained = await sealpost(`explain ${mail.id}`);
    await follow(explained, 'Lift the suppression', ' --yes');
    const copy = await follow(await follow(explained, 'Then come back'), 'Send again', ' --yes');
    assert.match(copy.out, /^A new email was queued for 2 of its 2 recipients\./);
    await settled(JSON.parse((await sealpost(`explain ${mail.id} --timeline --json`)).out).sentAgainAs, { ticks: true });
  });

  test('each view of personal data is logged, and --json and a viewer get none', async (context) => {
    const newest = async () => JSON.parse((await sealpost('audit --limit 1 --json')).out).items[0];
    for (const words of [`explain ${ids.sent}`, 'find sent --limit 100']) {
      const before = await newest();
      assert.match((await sealpost(words)).out, /@/);
      assert.equal((await newest()).seq, before.seq + 1, words);
    }
    await sealpost('find command-sent --note ticket-7');
    const before = await newest();
    assert.equal(before.note, 'ticket-7');
    for (const words of [`explain ${ids.sent} --json`, 'find sent --json', 'find command-sent-0@example.org --exact --json']) assert.doesNotMatch((await sealpost(words)).out, /@/);
    assert.doesNotMatch((await asProcess(`explain ${ids.sent} --watch 1`, environment(), false)).out, /@/);
    await stack.configure({ OPERATOR_TOKENS: `vera:${createHash('sha256').update('viewer').digest('hex')}`, OPERATOR_RULES: 'vera: role=viewer' });
    context.after(() => stack.configure({}));
    const { code, out, err } = await sealpost(`explain ${ids.sent}`, { ...environment(), SEALPOST_OPERATOR_TOKEN: 'viewer' });
    assert.deepEqual([code, out.includes('@'), err], [0, false, `${named()}sealpost: Your role does not show recipients or content.\n`]);
    assert.match(out, /^Sent: .*npx sealpost explain ntc_\w+ --timeline/s);
    await stack.configure({});
    assert.equal((await newest()).seq, before.seq);
  });

  test('a role that is too low ends with 3, and names the role that may do it', async (context) => {
    const roles = ['viewer', 'support'];
    const OPERATOR_TOKENS = roles.map((role) => `${role}:${createHash('sha256').update(role).digest('hex')}`).join(',');
    await stack.configure({ OPERATOR_TOKENS, OPERATOR_RULES: roles.map((role) => `${role}: role=${role}`).join(';') });
    context.after(() => stack.configure({}));
    for (const [role, allowed, refused, needed] of [
      ['viewer', 'stats', 'find command-sent', 'support or admin'],
      ['support', 'find command-sent', 'forget --address command-sent-0@example.org --yes', 'admin'],
    ]) {
      const env = { ...environment(), SEALPOST_OPERATOR_TOKEN: role };
      assert.equal((await sealpost(allowed, env)).code, 0);
      const { code, out, err } = await sealpost(refused, env);
      assert.deepEqual([code, out], [3, '']);
      assert.match(err, new RegExp(`needs the role ${needed}\\. Ask an admin .*\\(role_too_low\\)`));
    }
  });

  test('find lists by state for every role, and tells a viewer what it cannot do', async (context) => {
    const [id] = await record(notices('command-state', 1));
    await settled([id]);
    const data = { email_id: (await stack.intent(id)).providerMessageId, bounce: { type: 'Permanent', message: '550 5.1.1 User unknown' } };
    const event = JSON.stringify({ type: 'email.bounced', created_at: new Date().toISOString(), data });
    assert.equal((await stack.receipt(event, signed(event))).status, 200);
    assert.match((await sealpost('find bounced')).out, new RegExp(`^ ${id} +command-state-0@example\\.org .* Bounced`, 'm'));

    await stack.configure({ OPERATOR_TOKENS: `vera:${createHash('sha256').update('viewer').digest('hex')}`, OPERATOR_RULES: 'vera: role=viewer' });
    context.after(() => stack.configure({}));
    const asViewer = (words) => sealpost(words, { ...environment(), SEALPOST_OPERATOR_TOKEN: 'viewer' });
    for (const [words, isListed] of [
      ['find', true],
      ['find bounced', true],
      ['find --bounce-type permanent --json', true],
      ['find sent', true],
      ['find failed', false],
      ['find delivered', false],
      ['find waiting', false],
      ['find dead-letter', false],
      ['find unknown', false],
    ]) {
      const { code, out } = await asViewer(words);
      assert.deepEqual([code, out.includes(id), out.includes('@')], [0, isListed, false], words);
    }
    for (const words of ['find command state', 'find canceled', 'find bounced --app shop']) {
      const { code, err } = await asViewer(words);
      assert.equal(code, 3, words);
      assert.match(err, /needs the role support or admin.*Your role can list emails by state/);
    }
  });

  test("a provider's words stay text, and give the terminal no order", async () => {
    const [id] = await record(notices('command-bounced', 1));
    await settled([id]);
    const message = '550 \x1b[2Jcleared \x1b]0;title\x07 \x9b31mred \rover\b \u202eturned';
    const data = { email_id: (await stack.intent(id)).providerMessageId, bounce: { type: 'Transient', message } };
    const event = JSON.stringify({ type: 'email.bounced', created_at: new Date().toISOString(), data });
    assert.equal((await stack.receipt(event, signed(event))).status, 200);
    for (const words of [`message ${id} --json`, `message ${id}`, `explain ${id}`]) {
      const { code, out } = await sealpost(words);
      assert.equal(code, 0);
      assert.match(out, /550 .*cleared .*title.*red .*over.*turned/s);
      assert.doesNotMatch(out.replaceAll('\n', ''), /[\p{Cc}\p{Bidi_Control}]/u);
    }
  });

  if (!isObject) test('a server whose port is taken says so in one line, and leaves no file', async () => {
    const { host } = new URL(stack.settings.databaseUrl);
    const TMPDIR = mkdtempSync(join(stack.home, 'temporary-'));
    for (const verb of ['database', 'provider']) {
      const { code, err } = await asProcess(`dev ${verb} --listen ${host}`, { TMPDIR });
      assert.equal(code, 1);
      assert.match(err.trim(), /^error: [\d.:]+ is in use by another program: end it, .*--listen$/);
    }
    assert.deepEqual(readdirSync(TMPDIR), []);
  });

  if (!isObject) test('--json prints the answer as it came, and refusals too', async () => {
    const { body } = await call(`GET /v1/explain/${ids.sent}`);
    const shown = await sealpost(`explain ${ids.sent} --json`);
    assert.deepEqual([shown.code, JSON.parse(shown.out)], [0, body]);
    const refused = await asProcess('explain ntc_0123456789abcdefghjkmnpqrs --json');
    assert.deepEqual([refused.code, JSON.parse(refused.out).code], [3, 'no_such_intent']);
  });

  if (!isObject) test('--until takes a length of time, and --watch ends quietly when nobody reads on', async () => {
    // The command counts in whole seconds.
    const began = Math.floor(Date.now() / 1_000) * 1_000;
    const tried = await sealpost('pause --scope notice --until 2h --reason manual --dry-run --json');
    const countedFrom = Date.parse(JSON.parse(tried.out).until) - 7_200_000;
    assert.ok(began <= countedFrom && countedFrom <= Date.now(), tried.out);
    const left = await asProcess('stats --watch 1', environment(), false);
    assert.deepEqual([left.code, left.err], [0, named()]);
  });

  if (!isObject) test('a file may hold address and token, and no message repeats the token', async () => {
    const config = join(stack.home, 'command.toml');
    const { SEALPOST_URL: url, SEALPOST_OPERATOR_TOKEN: token } = environment();
    const cases = [
      [`url = "${url}/"\ntoken = "${token}"\n`, {}, 0, /^sealpost: using the Sealpost at \S+\n$/],
      [`url = "http://127.0.0.1:9"\n`, environment(), 0, /^sealpost: using the Sealpost at \S+\n$/],
      [`token: "${token}"\n`, {}, 1, /TOML/],
      [`url = "${url}"\n`, {}, 1, /SEALPOST_OPERATOR_TOKEN/],
      ['', {}, 1, /`sealpost dev` does not run in this folder.*--env production/],
      [`url = "http://127.0.0.1:9"\ntoken = "${token}"\n`, {}, 1, /did not respond/],
      [`url = "${url}"\ntoken = "wrong"\n`, {}, 3, /\(token_required\)/],
    ];
    for (const [text, env, code, said] of cases) {
      writeFileSync(config, text);
      const { code: ended, err } = await sealpost(`queues --config ${config}`, env);
      assert.equal(ended, code, err);
      assert.match(err, said);
      assert.ok(!err.includes(token));
    }
  });

  if (!isObject) test("--url gets the dev server's token only if it names the dev server", async () => {
    const { SEALPOST_URL: workerUrl, SEALPOST_OPERATOR_TOKEN: operatorToken } = environment();
    const env = { SEALPOST_HOME: mkdtempSync(join(stack.home, 'dev-')) };
    writeFileSync(join(env.SEALPOST_HOME, 'dev.json'), JSON.stringify({ workerUrl, operatorToken }));
    for (const url of [workerUrl, `${workerUrl}/`]) assert.equal((await sealpost(`queues --url ${url}`, env)).code, 0);
    assert.match((await sealpost(`queues --url ${workerUrl}/other`, env)).err, /no operator token/);
  });

  /** Runs `use` with a proxy before the Worker. `change` returns what becomes of each answer; undefined loses it. */
  async function between(change, use) {
    const server = createServer(async (request, response) => {
      const body = (await request.toArray()).join('');
      const { status, body: answer } = await call(`${request.method} ${request.url}`, body || undefined);
      const changed = change(answer);
      if (changed) response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(changed));
      else response.destroy();
    });
    await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
    try {
      return await use({ ...environment(), SEALPOST_URL: `http://127.0.0.1:${server.address().port}` });
    } finally {
      server.close();
    }
  }

  test('status shows an alarm that has outlasted its trouble, and that its post has failed', async () => {
    const alarm = { alarm: 'provider_fails', since: new Date().toISOString(), unheard: true, text: 'The provider is down.' };
    const { out } = await between((answer) => (answer.troubles ? { troubles: [], items: [] } : { items: [alarm] }), (env) => sealpost('status', env));
    assert.match(out, /^No trouble is found now.*1 alarm is raised:\n {2}provider_fails · raised .* its post has reached nobody\n {2}The provider is down\./s);
  });

  test('an operation whose answer is lost is sent again, and carried out once', async () => {
    const [id, other] = await record(notices('command-lost', 2, SCHEDULED));
    let answers = 0;
    const lost = await between((answer) => (answers++ === 0 ? undefined : answer), (env) => sealpost(`cancel ${id} --yes`, env));
    assert.deepEqual([lost.code, lost.out, answers], [0, '', 2]);
    assert.match(lost.err, /it was carried out.*`sealpost audit --url http/);
    const never = await between(() => undefined, (env) => sealpost(`cancel ${other} --yes`, env));
    assert.equal(never.code, 1);
    assert.match(never.err, /nobody knows.*`sealpost audit --url http/);
    const { items } = JSON.parse((await sealpost('audit --json')).out);
    assert.deepEqual([id, other].map((mail) => items.filter(({ subject }) => subject === mail).length), [1, 1]);
  });

  test('audit verify finds lines that were changed or taken out', async () => {
    const write = async (address) => {
      assert.equal((await sealpost(`suppress --address ${address} --note log --yes`)).code, 0);
      await stack.tick();
    };
    await write('command-one@example.org');
    await write('command-two@example.org');
    const whole = await sealpost('audit verify');
    assert.equal(whole.code, 0, whole.out + whole.err);
    const [link] = whole.out.match(/[0-9a-f]{64}/);
    await write('command-three@example.org');
    const last = JSON.parse((await sealpost('audit --limit 1 --json')).out).items[0].seq;
    const lines = (change) => (answer) => ({ ...answer, items: answer.items.flatMap((line) => change(line) ?? []) });
    const cases = [
      ['', (line) => line, 0, /follow each other/],
      [` --since ${link}`, (line) => line, 0, /follow each other/],
      ['', (line) => (line.seq === last - 1 ? undefined : line), 5, /taken out/],
      ['', (line) => (line.seq === last - 1 ? { ...line, note: 'other' } : line), 5, /changed/],
      ['', (line) => (line.seq < last - 1 ? line : undefined), 0, /follow each other/],
      [` --since ${link}`, (line) => (line.seq < last - 1 ? line : undefined), 5, /the link that you noted/],
    ];
    for (const [since, change, code, said] of cases) {
      const { code: ended, out, err } = await between(lines(change), (env) => sealpost(`audit verify${since}`, env));
      assert.equal(ended, code, out + err);
      assert.match(out, said);
    }
  });
});
