// Reads the arguments of `npm run test:live`, describes what it will create on the user's real Cloudflare account, and
// asks for consent. Nothing here sends a request or writes a file.
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { say, WrongArguments } from '../../npm/lib/say.mjs';

/** Six mails of app.ts go out, and one of `sealpost check`. */
const MAILS_PER_PROVIDER = 7;

/** The variables that each provider needs. Cloudflare Email Service needs only the login. */
const VARIABLES = {
  resend: ['RESEND_API_KEY'],
  smtp: ['SMTP_URL'],
  ses: ['SEALPOST_AWS_ACCESS_KEY_ID', 'SEALPOST_AWS_SECRET_ACCESS_KEY', 'SES_REGION'],
  cloudflare: [],
};

/** The notice about each provider that is shown before the user consents. */
const NOTES: Record<string, string> = {
  resend: "Also creates a webhook at Resend, which meanwhile gets the events of all your team's mails.",
  smtp: 'Sends through the server in SMTP_URL.',
  ses: 'Uses the key in SEALPOST_AWS_ACCESS_KEY_ID, and creates nothing at AWS.',
  cloudflare: `Only if the sender's domain is onboarded already. Also creates a third queue and, if the domain has
    none, an event subscription. Cloudflare may refuse that domain another one afterwards, so use a spare subdomain.`,
};

/** Matches one address without a name. It becomes `ALLOWED_RECIPIENTS`, where a list or `@domain` would allow more. */
const ADDRESS = /^[\w.+'=-]+@[a-z\d-]+(\.[a-z\d-]+)+$/i;

const USAGE = `Give one sender that your providers accept, and one mailbox of your own, both without a name:
  npm run test:live -- --from test@mail.example.com --to you@example.com`;

export interface Provider {
  name: string;
  /** Why the provider cannot be tested, or undefined if it can. */
  skipReason: string | undefined;
}

export interface Plan {
  from: string;
  /** The sender's domain. */
  domain: string;
  to: string;
  /** The random beginning of the name of everything that the test creates. */
  prefix: string;
  providers: Provider[];
}

export function readPlan(): Plan {
  const { from = '', to = '' } = readArguments();
  if (!ADDRESS.test(from) || !ADDRESS.test(to)) throw new WrongArguments(USAGE);
  const providers = Object.entries(VARIABLES).map(([name, variables]) => {
    const unset = variables.filter((variable) => !process.env[variable]?.trim());
    return { name, skipReason: unset.length > 0 ? `set ${unset.join(', ')} to try it` : undefined };
  });
  const prefix = `sealpost-live-${crypto.randomUUID().split('-').at(-1)}`;
  return { from, domain: from.replace(/.*@/, '').toLowerCase(), to, prefix, providers };
}

function readArguments(): { from?: string; to?: string } {
  try {
    return parseArgs({ options: { from: { type: 'string' }, to: { type: 'string' } } }).values;
  } catch {
    throw new WrongArguments(USAGE);
  }
}

export async function askForConsent({ from, to, prefix, providers }: Plan): Promise<boolean> {
  const mails = providers.filter(({ skipReason }) => !skipReason).length * MAILS_PER_PROVIDER;
  const login = process.env.CLOUDFLARE_API_TOKEN ? 'CLOUDFLARE_API_TOKEN' : "wrangler's login";
  say(`This test packs and installs Sealpost, and deploys it to the real Cloudflare account of ${login};
\`npx wrangler whoami\` names it.
For each provider it creates two Workers, a Durable Object, a cron trigger, two queues, an R2 bucket and a D1
database, and gives one Worker that provider's secret. All names begin with ${prefix}.

${providers.map(({ name, skipReason }) => `  ${name}: ${skipReason ? `Left out; ${skipReason}.` : NOTES[name]}`).join('\n')}

It sends at most ${mails} emails, from ${from} and only to ${to}. Your plans' prices apply.
It changes no DNS record. It removes what it made, also after a failure or Ctrl-C.
A provider can take 20 minutes, because a new cron trigger starts late.
`);
  process.stdout.write('Start? [y/N] ');
  const lines = createInterface({ input: process.stdin });
  const { value: answer = '' } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return /^y(es)?$/i.test(answer.trim());
}
