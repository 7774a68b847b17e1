// Part of the script (stages.mjs) that fills a release's database with sample mails, so that later versions can be
// tested against that recording. A stage is one named mail, brought into a particular state through the API.
//
// This file covers what 0.9.0 stores about lost mails: their alarms, a dismissal, and the words of refusals.
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { SMTPServer } from 'smtp-server';
import { serve } from '../../npm/local/serve.ts';
import type { Steps } from './apps.ts';

const MINUTE_MS = 60_000;

/** A tick counts a loss only once it is two minutes old. */
const LOSS_COUNTS_AFTER_MS = 3 * MINUTE_MS;

/** A mail server's reply to a stage's mail. It refuses the recipient, unless `isForContent` is set. */
interface Refusal {
  stage: string;
  code: number;
  text: string;
  isForContent?: boolean;
}

const FINAL_REFUSALS: Refusal[] = [
  { stage: 'failed_for_address', code: 550, text: '5.1.1 User unknown' },
  { stage: 'failed_for_set_up', code: 554, text: '5.7.1 Message rejected as spam', isForContent: true },
];
const TEMPORARY_REFUSALS: Refusal[] = [
  { stage: 'put_off_for_address', code: 452, text: '4.2.2 Mailbox full' },
  { stage: 'put_off_for_set_up', code: 450, text: '4.7.1 Sender address rejected: not verified yet' },
  { stage: 'put_off_for_neither', code: 450, text: 'Not today' },
];

/** Submits each stage's mail to a mail server that refuses it, and waits until it has this status. */
async function refuse(steps: Steps, refusals: Refusal[], status: string): Promise<void> {
  const { address, ask: submit, notice, reach: waitForStatus, restart } = steps;
  const errorFor = (to: string | undefined, isForContent: boolean) => {
    const found = refusals.find((one) => address(one.stage) === to && Boolean(one.isForContent) === isForContent);
    return found && Object.assign(new Error(found.text), { responseCode: found.code });
  };
  const server = new SMTPServer({
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    closeTimeout: 1,
    onRcptTo: (to, _session, reply) => reply(errorFor(to.address, false)),
    onData: (stream, { envelope }, reply) =>
      stream.resume().on('end', () => reply(errorFor(envelope.rcptTo[0]?.address, true))),
  });
  // The server emits an error whenever a client disconnects abruptly, which is harmless here.
  server.on('error', () => {});
  const listener = server.listen(0, '127.0.0.1');
  await once(listener, 'listening');
  try {
    const SMTP_URL = `smtp://127.0.0.1:${(listener.address() as AddressInfo).port}`;
    await restart({ PROVIDER: 'resend, report:cloudflare, notice:smtp', SMTP_URL });
    for (const { stage } of refusals) {
      await submit([stage], '/v1/intents', { intents: [notice(stage)] });
      await waitForStatus(stage, status, { fits: ({ lastError }) => Boolean(lastError) });
    }
    await restart({});
  } finally {
    await new Promise<void>((closed) => server.close(closed));
  }
}

/** Has Resend refuse a mail for good, in words that blame nothing. After such words of a mail server, a mail waits. */
async function refuseVaguely({ ask: submit, notice, reach: waitForStatus, restart }: Steps): Promise<void> {
  const server = await serve('127.0.0.1:0', async (_request, response) => {
    response
      .writeHead(422, { 'content-type': 'application/json' })
      .end('{"statusCode":422,"name":"invalid_parameter","message":"Not this one."}');
  });
  try {
    await restart({ PROVIDER_URL: server.url });
    await submit(['failed_for_neither'], '/v1/intents', { intents: [notice('failed_for_neither')] });
    await waitForStatus('failed_for_neither', 'failed');
    await restart({});
  } finally {
    await server.close();
  }
}

/** Has three mails expire on arrival, and an operator dismiss their alarm, which then ends. */
export async function lossIsDismissed(steps: Steps): Promise<void> {
  const { ask: submit, notice, order: postAsOperator, reach: waitForStatus, tickAfter, time } = steps;
  const stages = ['dismissed_one', 'dismissed_other', 'dismissed_last'];
  const intents = stages.map((stage) => notice(stage, { family: 'report_test', notAfter: time(-MINUTE_MS) }));
  await submit(stages, '/v1/intents', { intents });
  for (const stage of stages) await waitForStatus(stage, 'expired');
  await tickAfter(LOSS_COUNTS_AFTER_MS);
  await postAsOperator('/v1/alarms/mails_expired/dismiss', { note: 'the app has sent them anew' });
  await tickAfter(MINUTE_MS);
}

/** Leaves the alarms of expired mails, of failed mails, and of refused rows of an app's outbox. */
export async function mailsAreLost(steps: Steps): Promise<void> {
  const { ask: submit, notice, reach: waitForStatus, send, tickAfter, time } = steps;
  await refuse(steps, FINAL_REFUSALS, 'failed');
  await refuseVaguely(steps);
  // Other mail flows. Otherwise a stall would stand for these losses.
  await submit(['among_losses'], '/v1/intents', { intents: [notice('among_losses')] });
  await waitForStatus('among_losses', 'sent');

  // The first waits for a deployment, the second for a correction, and the third has a mistyped address.
  const rows = [
    notice('row_for_now', { family: 'not_deployed' }),
    notice('row_for_good', { notBefore: 'some day' }),
    notice('row_mistyped', { to: 'nobody' }),
  ].map((mail) => ({ committedAt: Date.parse(time(0)), intent: JSON.stringify(mail) }));
  await send('/v1/outbox', { rows }, 'blog');

  const late = notice('expired_on_arrival', { family: 'report', notAfter: time(-MINUTE_MS) });
  await submit(['expired_on_arrival'], '/v1/intents', { intents: [late] });
  // No tick comes between the time at which these are due and their deadline.
  const stages = ['expired_untried_one', 'expired_untried_other'];
  const fields = { family: 'report', notBefore: time(2 * MINUTE_MS), notAfter: time(3 * MINUTE_MS) };
  await submit(stages, '/v1/intents', { intents: stages.map((stage) => notice(stage, fields)) });
  await tickAfter(4 * MINUTE_MS);
  for (const stage of stages) await waitForStatus(stage, 'expired', { ticks: true });
  await tickAfter(LOSS_COUNTS_AFTER_MS);
  // Their provider accepts a mail too. Otherwise its next stall would date from before these losses, and stand for them.
  await submit(['after_losses'], '/v1/intents', { intents: [notice('after_losses', { family: 'report' })] });
  await waitForStatus('after_losses', 'sent');
}

/** Leaves mails that a mail server has put off. The caller must not run the scheduled job afterwards. */
export async function mailsArePutOff(steps: Steps): Promise<void> {
  await refuse(steps, TEMPORARY_REFUSALS, 'retry');
}
