// Prints the live test's report: for each assumption about the real Cloudflare and providers, whether it held. People
// paste it into bug reports, so secrets and addresses are redacted.
import { unescape as percentDecode } from 'node:querystring';

/** A long reason is cut to this many characters. Its end is kept, because a command prints its error last. */
const REASON_CHARS_MAX = 700;

/** Shorter values are not redacted, because one such as "1" would match all over the report. */
const SECRET_CHARS_MIN = 4;

export interface Verdict {
  result: 'held' | 'did not hold' | 'not tried';
  reason: string;
}

/** A trial throws this when it cannot tell whether its assumption holds. */
export class NotTried extends Error {}

/** The assumptions that the live test cannot check, each with the reason. */
export const UNTESTABLE_ASSUMPTIONS = Object.entries({
  'A Worker of Workers Builds holds only secrets before its first build': 'it needs a connected repository',
  "An upload after a rollback keeps the newest version's secrets": 'the test makes no rollback',
  'A class that the Worker still exports can be deleted and declared anew': 'the test goes back to no release',
  'The Durable Object stays in its jurisdiction': 'a Worker cannot see where data is stored',
  'The Durable Object is near the Worker, and confirms a write quickly': 'only whole calls are timed',
  'The Durable Object takes values of 2 MB, and its requests share six connections': 'it needs a load test',
  "The free plan tolerates Sealpost's CPU time for days": 'it needs lasting load on that plan',
  "A queue's allowed retention follows a change of plan at once": "the test does not change the account's plan",
  'Each call of the Durable Object has its own limit on subrequests': 'it needs a load test on the free plan',
  "An event handler that calls Sealpost stays within Cloudflare's depth of subrequests":
    'the test app makes no such call',
  'A full or overloaded Durable Object behaves as in the tests': 'it needs gigabytes of mails',
  'A Durable Object soon drops the code of the version before': 'all deployments have the same code',
  'A called Worker lives for 30 seconds after its caller has ended': 'no email of the test takes that long',
  "A webhook reaches a Worker on a route of the app's own zone": 'it needs a DNS record',
  'A new custom domain resolves by the time that `deploy` looks it up': 'it needs a DNS record',
  'The permission for Queues is enough for event subscriptions': 'it needs a token for each permission',
  'An event subscription can write into a queue with a jurisdiction': 'the test sets no jurisdiction',
  "Turso's cloud takes a backup's triggers and a restore's sequences": 'the test uses the Durable Object',
});

const secrets = new Set<string>();
const results = new Set<Verdict['result']>();

export const hasFailed = (): boolean => results.has('did not hold');
export const hasTried = (): boolean => results.has('held') || hasFailed();

/** Keeps these values out of all later lines. */
export function redactInOutput(...values: (string | undefined)[]): void {
  for (const value of values) if (value && value.trim().length >= SECRET_CHARS_MIN) secrets.add(value.trim());
}

/** Redacts the values of variables whose names suggest a secret, and the password in an SMTP URL. */
export function redactSecretsInOutput(variables: Record<string, string | undefined>): void {
  for (const [name, value] of Object.entries(variables))
    if (/token|secret|_key|smtp_url/i.test(name)) redactInOutput(value);
  const { password = '' } = URL.parse(variables.SMTP_URL ?? '') ?? {};
  redactInOutput(password, percentDecode(password));
}

function redact(text: string): string {
  // Replace longer values first, because one secret may contain another.
  const longestFirst = [...secrets].sort((one, other) => other.length - one.length);
  // Also redact every email address, because wrangler's errors can name the account's owner.
  return longestFirst
    .reduce((redacted, value) => redacted.replaceAll(value, '***'), text)
    .replace(/[\w.+-]+@[\w.-]+/g, '***');
}

export function print(text: string): void {
  process.stdout.write(`${redact(text)}\n`);
}

export function report(assumption: string, { result, reason }: Verdict): void {
  results.add(result);
  // Truncation comes after redaction, because a part of a secret would not be recognised.
  const shortReason = redact(reason).replace(/\s+/g, ' ').trim().slice(-REASON_CHARS_MAX);
  print(`${result.padEnd(12)}  ${assumption}: ${shortReason}`);
}

export function verdictOf(error: unknown): Verdict {
  return { result: error instanceof NotTried ? 'not tried' : 'did not hold', reason: (error as Error).message };
}
