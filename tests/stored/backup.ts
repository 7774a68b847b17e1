// What only the backup has: requests that are frozen for SMTP and for SES, and a provider's own pause. They need real servers, so
// tests/object/released.test.mjs tests them.
import { startSmtp } from '../../npm/local/mime/smtp.ts';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import type { Steps } from './apps.ts';

/** Laid over the settings of the recording. */
export const BACKUP_SETTINGS = {
  PROVIDER: 'resend, report:cloudflare, notice:smtp, report_test:ses',
  FALLBACK_PROVIDER: 'cloudflare',
};

/** A mail server and an SES that take all mails or none, and keep the bytes that they were offered. */
export async function startMimeServers(isUp: boolean) {
  const offered = { smtp: [] as string[], ses: [] as string[] };
  const take = async (mime: Buffer) => {
    const id = `smtp-${offered.smtp.push(mime.toString())}`;
    // Only a set-up error leaves the request frozen.
    return isUp
      ? { status: 200, isTaken: true, id }
      : { status: 401, isTaken: false, message: '5.7.0 Authentication required' };
  };
  const smtp = await startSmtp(0, take, async () => undefined);
  const ses = await serve('127.0.0.1:0', async (request, response) => {
    const MessageId = `ses-${offered.ses.push((await bodyOf(request)).toString())}`;
    if (isUp) response.end(JSON.stringify({ MessageId }));
    else
      response
        .writeHead(403, { 'x-amzn-errortype': 'UnrecognizedClientException' })
        .end('{"message":"The token is invalid."}');
  });
  return {
    offered,
    vars: { SMTP_URL: smtp.url, SES_URL: ses.url },
    close: () => Promise.all([smtp.close(), ses.close()]),
  };
}

/** Makes these stages, and returns each provider's frozen mail with its bytes. */
export async function providersFail(steps: Steps) {
  const { addFaults, address, ask, mails, notice, reach, restart } = steps;
  const email = async (stage: string) => {
    await ask([stage], '/emails', {
      from: 'mail@example.org',
      to: address(stage),
      subject: 'Hello',
      text: 'Good news.',
    });
    await reach(stage, 'sent');
  };
  const { offered, vars, close } = await startMimeServers(false);
  try {
    // With a fallback, a refused request would be given up.
    await restart({ ...BACKUP_SETTINGS, ...vars, FALLBACK_PROVIDER: undefined });
    await email('after_the_pause');
    const content = { subject: 'Grüße', html: '<p>Only HTML.</p>' };
    const attachments = [
      { filename: 'größe.csv', contentType: 'text/csv', content: Buffer.from('Größe\n3\n').toString('base64') },
    ];
    const intents = [notice('smtp', { content }), notice('ses', { family: 'report_test', content, attachments })];
    await ask(['smtp', 'ses'], '/v1/intents', { intents });
    for (const stage of ['smtp', 'ses']) await reach(stage, 'retry');

    await restart({ ...BACKUP_SETTINGS, ...vars });
    await addFaults([{ kind: 'invalid_key', match: { to: 'moved' } }]);
    await email('moved');
    return Object.fromEntries(Object.entries(offered).map(([name, [bytes]]) => [name, { id: mails[name]?.id, bytes }]));
  } finally {
    await close();
  }
}
