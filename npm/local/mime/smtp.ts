// An SMTP server for local development, without TLS or a password. It passes each mail to the provider model, which
// imitates Resend, and translates the model's HTTP response into an SMTP reply.
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { domainToASCII } from 'node:url';
import { SMTPServer } from 'smtp-server';
import type { Running } from '../serve.ts';
import type { Outcome } from './request.ts';

/** The SMTP code for each HTTP status that `replyTo` has no special case for. The default is `DOWN`. */
const CODES: Record<number, number> = { 400: 554, 401: 530, 403: 530, 409: 451, 422: 554 };
const DOWN = 421;

/** Translates a refusal of the model into an SMTP code and text. */
function replyTo({ status = 0, name, message = 'Service not available' }: Outcome): [number, string] {
  if (name?.endsWith('quota_exceeded')) return [550, 'Daily sending quota exceeded'];
  if (status === 429) return [454, 'Maximum sending rate exceeded'];
  if (status === 413) return [552, 'Message too large'];
  if (status === 451) return [554, 'Message content rejected'];
  if (message.includes('only send testing emails')) return [554, "The recipients' identities failed the check"];
  if (message.includes('is not verified')) return [553, 'Sender address rejected'];
  return [CODES[status] ?? DOWN, message];
}

function refusal(outcome: Outcome): Error {
  const [responseCode, text] = replyTo(outcome);
  return Object.assign(new Error(text), { responseCode });
}

/**
 * Listens on 127.0.0.1; port 0 picks a free port. If `outage` returns a refusal, the server already fails MAIL FROM, so
 * that a health check, which sends no mail, sees the outage too.
 */
export async function startSmtp(
  port: number,
  submit: (mime: Buffer, envelope: string[]) => Promise<Outcome>,
  outage: () => Promise<Outcome | undefined>,
): Promise<Running> {
  const server: SMTPServer = new SMTPServer({
    name: 'localhost',
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    closeTimeout: 1,
    onMailFrom(_from, _session, reply) {
      outage().then((outcome) => reply(outcome && refusal(outcome)), reply);
    },
    onData(stream, session, reply) {
      const respond = async (): Promise<void> => {
        // smtp-server decodes international domains. Encode them as Punycode again, so that they match the headers.
        const envelope = session.envelope.rcptTo.map(({ address }) =>
          address.replace(/[^@]+$/, (domain) => domainToASCII(domain)),
        );
        const outcome = await submit(Buffer.concat(await stream.toArray()), envelope);
        if (outcome.id) return reply(null, `Queued as ${outcome.id}`);
        if (!outcome.isTaken) return reply(refusal(outcome));
        // The model accepted the mail, but simulates a failure. An SMTP refusal would mean that the mail was not
        // accepted, so drop the connection without a reply.
        for (const connection of server.connections) if (connection.session === session) connection.close();
      };
      respond().catch((error: Error) => reply(Object.assign(error, { responseCode: 554 })));
    },
  });
  // The server emits an error whenever a client disconnects abruptly, which is harmless here.
  server.on('error', () => {});
  const listener = server.listen(port, '127.0.0.1');
  await once(listener, 'listening');
  return {
    url: `smtp://127.0.0.1:${(listener.address() as AddressInfo).port}`,
    close: () => new Promise((closed) => server.close(closed)),
  };
}
