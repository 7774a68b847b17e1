// A mail server on this machine, without TLS and without a password.
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { domainToASCII } from 'node:url';
import { SMTPServer } from 'smtp-server';
import type { Running } from '../serve.ts';
import type { Outcome } from './request.ts';

/** The reply to the final dot for each refusal of the model. For any other, the server is down. */
const REPLIES: Record<number, number> = { 400: 554, 401: 530, 403: 530, 409: 451, 413: 552, 422: 554, 429: 451, 451: 554 };
const DOWN = 421;

/** Listens at a port of 127.0.0.1; 0 takes a free one. */
export async function startSmtp(port: number, take: (mime: Buffer, envelope: string[]) => Promise<Outcome>): Promise<Running> {
  const server: SMTPServer = new SMTPServer({
    name: 'localhost',
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    closeTimeout: 1,
    onData(stream, session, reply) {
      const answer = async (): Promise<void> => {
        // The server has decoded the domains, which the headers have in Punycode.
        const envelope = session.envelope.rcptTo.map(({ address }) => address.replace(/[^@]+$/, (domain) => domainToASCII(domain)));
        const { status = 0, isTaken, id, message } = await take(Buffer.concat(await stream.toArray()), envelope);
        if (id) return reply(null, `Queued as ${id}`);
        if (!isTaken) return reply(Object.assign(new Error(message ?? 'Service not available'), { responseCode: REPLIES[status] ?? DOWN }));
        // Any refusal would be a lie, so the reply is lost.
        for (const connection of server.connections) if (connection.session === session) connection.close();
      };
      answer().catch((error: Error) => reply(Object.assign(error, { responseCode: 554 })));
    },
  });
  // It tells of each client that hangs up.
  server.on('error', () => {});
  const listener = server.listen(port, '127.0.0.1');
  await once(listener, 'listening');
  return { url: `smtp://127.0.0.1:${(listener.address() as AddressInfo).port}`, close: () => new Promise((closed) => server.close(closed)) };
}
