// Constants and helpers for the tests of `sealpost deploy` and `sealpost check`.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';

/** The secrets that a user passes to a first deployment. */
export const FIRST_SECRETS = 'DATABASE_TOKEN=database-token RESEND_API_KEY=re_key';
export const MAIL_FROM = 'Acme <mail@acme.example>';
/** The table of wrangler.toml that holds staging's variables. */
export const STAGING_VARS = 'env.staging.vars';
/** An attachment that contains every byte value. */
export const FILE = Buffer.concat([Buffer.from(Array.from({ length: 256 }, (_, byte) => byte)), randomBytes(50_000)]);
/** Matches the output of a successful `sealpost check`, which prints a line for each stage. */
export const CHECK_PASSED =
  /^sealpost: using \S+\nworker .*\ndatabase .*\nbackup .*\nalarms .*\nsweep .*\nproject .*\n(recipients .*\n)?recorded .*\nqueued .*\nconsumed .*\n(domain .*\n)*sent .*\ndelivered .*\nrelay .*\n$/;

/** The steps that `deploy` lists as left to do, each by its first three words. */
export const stepsLeft = (output) => output.split('\nLeft to do:\n')[1]?.match(/(?<=^\d+\. )\S+ \S+ \S+/gm) ?? [];

/** Adds `report` to a project: a family that allows attachments, as `sendFile` needs. */
export const addReportFamily = ({ home }) =>
  appendFileSync(
    join(home, 'families.toml'),
    '\n[family.report]\nprefix = "rpt"\nkey = ["id"]\nretry_limit = 3\npriority = 5\nattachments = true\n',
  );
/** A variable of a Worker in the mock Cloudflare account. */
export const variableOf = ({ metadata }, name) => metadata.bindings.find((binding) => binding.name === name)?.text;
// These two read a setting of each queue in the mock Cloudflare account.
export const batchSizes = ({ queues }) =>
  Object.values(queues).map(({ consumers }) => consumers[0].settings.batch_size);
export const retentions = ({ queues }) =>
  Object.values(queues).map(({ settings }) => settings.message_retention_period);

/** Sends a mail with a binary file as an app does, and waits until it is sent. */
export async function sendFile(url, { producerToken }, file = FILE) {
  const headers = { authorization: `Bearer ${producerToken}` };
  const intent = {
    family: 'report',
    key: { id: 1 },
    to: 'ada@example.org',
    content: { subject: 'Report', text: 'Attached.' },
    attachments: [{ filename: 'report.pdf', content: file.toString('base64') }],
  };
  const { status, body } = await request(`${url}/v1/intents`, { method: 'POST', headers, body: { intents: [intent] } });
  assert.equal(status, 202, JSON.stringify(body));
  const fetchState = async () => (await request(`${url}/v1/intents/${body.intents[0].id}`, { headers })).body;
  await until(async () => (await fetchState()).status === 'sent', { what: 'the mail is sent' });
  return fetchState();
}
