// Tests the built Worker in workerd against a real Postfix, with TLS and a password. A proxy cuts the connection at
// each step of the SMTP dialogue, to check that no mail is lost or sent twice. This file needs its own process, because
// it must set `NODE_EXTRA_CA_CERTS` before Miniflare is loaded.
//
// - `attemptMails` submits mails, and returns their states after the first attempt.
// - `TRICKY_MAIL` is a mail full of encoding pitfalls, and `assertParsesAs` parses and compares a received one.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, test } from 'node:test';
import { smtpUrl } from './account.ts';
import { assertParsesAs, TRICKY_MAIL } from './hard-mail.ts';
import { startPostfix } from './postfix.ts';
import { FINAL_DOT, startProxy } from './proxy.ts';

const postfix = await startPostfix();
after(() => postfix.stop());

// Miniflare reads this variable when it is loaded, so stack.ts is imported only afterwards.
process.env.NODE_EXTRA_CA_CERTS = postfix.caFile;
const {
  assertPausedForRetry,
  assertNotRepeated,
  assertSecretsHidden,
  mail,
  pauses,
  resumeSending,
  waitUntilSent,
  randomAddress,
  waitUntil,
  stack,
  suppressions,
  attemptMails,
} = await import('./stack.ts');

// The ports by URL scheme, with a certificate that the Worker trusts and with one that it does not.
const { trusted, untrusted } = postfix.ports;

function configureSmtp(scheme, port = trusted[scheme], password = undefined) {
  return stack.configure({
    PROVIDER: 'smtp',
    SMTP_URL: smtpUrl(port, { scheme, password, query: scheme === 'smtp' ? '?starttls' : '' }),
  });
}

async function mailsTo(address) {
  await waitUntil(postfix.isIdle, 'Postfix has delivered what it took');
  return postfix.mailsTo(address);
}

/** Asserts that the mail has not arrived yet, and that it arrives exactly once over a working connection. */
async function assertRecovers(scheme, id, to) {
  assert.equal((await mailsTo(to)).length, 0);
  await configureSmtp(scheme);
  await resumeSending();
  await waitUntilSent(id);
  assert.equal((await mailsTo(to)).length, 1);
}

/**
 * Makes one attempt to send a mail through a proxy with this fault. With `smtps` the proxy can read the whole dialogue,
 * and with STARTTLS only the part before encryption starts.
 */
async function attemptThroughProxy(context, scheme, fault, intent) {
  const proxy = Object.assign(await startProxy(trusted[scheme], scheme === 'smtps' ? postfix.secure : undefined), {
    fault,
  });
  context.after(() => proxy.stop());
  await configureSmtp(scheme, proxy.port);
  const [state] = await attemptMails(intent);
  await waitUntil(() => proxy.faultCount > 0, 'the connection was cut');
  return state;
}

for (const scheme of ['smtps', 'smtp']) {
  const name = scheme === 'smtps' ? 'TLS from the start' : 'STARTTLS';

  test(`${name}: a mail arrives unchanged`, async () => {
    await configureSmtp(scheme);
    const intent = { ...TRICKY_MAIL, to: [{ ...TRICKY_MAIL.to[0], email: randomAddress() }] };
    const [{ id, status, providerMessageId }] = await attemptMails(mail(intent));
    const mails = await mailsTo(intent.to[0].email);
    assert.deepEqual([status, mails.length], ['sent', 1]);
    // The stored id ends with Postfix's queue id, which is also in the Received header.
    assert.equal(providerMessageId, `${id}.${mails[0].toString().match(/with ESMTPSA id (\w+)/)[1]}`);
    await assertParsesAs(mails[0], intent);
  });

  test(`${name}: an untrusted certificate pauses and keeps the mail`, async () => {
    await configureSmtp(scheme, untrusted[scheme]);
    const intent = mail();
    const [state] = await attemptMails(intent);
    await assertPausedForRetry(state, 'tls_failed');
    await assertRecovers(scheme, state.id, intent.to);
  });

  test(`${name}: a wrong password pauses and keeps the mail`, async () => {
    await configureSmtp(scheme, trusted[scheme], 'not-the-password');
    const intent = mail();
    const [state] = await attemptMails(intent);
    await assertPausedForRetry(state, 'unauthorized');
    await assertSecretsHidden(state.id, ['not-the-password']);
    await assertRecovers(scheme, state.id, intent.to);
  });
}

test('a recipient whom Postfix does not know is left out and suppressed', async () => {
  await configureSmtp('smtps');
  const to = ['nobody@example.org', randomAddress()];
  const [{ status, recipientsLeftOut }] = await attemptMails(mail({ to }));
  assert.deepEqual(
    [status, recipientsLeftOut, await suppressions(to[0]), (await mailsTo(to[1])).length],
    ['sent', 1, ['bounced'], 1],
  );
});

/** Returns two table rows for an SMTP command: one loses the command, and one loses its reply. */
const lossesOf = (scheme, command) =>
  ['command', 'reply'].map((loses) => ({
    lost: `the ${loses} of ${command}`,
    scheme,
    fault: { at: new RegExp(`^${command}`, 'm'), loses },
  }));

/**
 * Cuts before the final dot that ends the message. The server cannot have accepted the mail, so a retry is safe.
 * `reason` is why sending pauses, if not `unreachable`.
 */
const BEFORE_THE_DOT = [
  { lost: 'the greeting', scheme: 'smtps', fault: { at: /^$/, loses: 'reply' } },
  ...lossesOf('smtp', 'STARTTLS'),
  // workerd reports a broken handshake in the same way as a bad certificate.
  { lost: 'the handshake', scheme: 'smtp', fault: { at: /STARTTLS\r\n./s, loses: 'reply' }, reason: 'tls_failed' },
  // For a single recipient, RCPT TO and DATA are pipelined with MAIL FROM, so they cannot be cut separately.
  ...['EHLO', 'AUTH', 'MAIL FROM'].flatMap((command) => lossesOf('smtps', command)),
];
for (const { lost, scheme, fault, reason = 'unreachable' } of BEFORE_THE_DOT) {
  test(`after a disconnect loses ${lost}, the mail is sent once`, async (context) => {
    const intent = mail();
    const state = await attemptThroughProxy(context, scheme, fault, intent);
    await assertPausedForRetry(state, reason);
    await assertRecovers(scheme, state.id, intent.to);
  });
}

for (const { lost, scheme, fault } of lossesOf('smtps', 'DATA')) {
  test(`after a disconnect loses ${lost}, a mail to two recipients is sent once, and nothing pauses`, async (context) => {
    const intent = mail({ cc: randomAddress() });
    const { id, status, lastError } = await attemptThroughProxy(context, scheme, fault, intent);
    assert.deepEqual([status, lastError, await pauses()], ['retry', 'unreachable', {}]);
    await assertRecovers(scheme, id, intent.to);
  });
}

test('after a cut in the middle of the message, the mail goes out once, and nothing pauses', async (context) => {
  // The file exceeds the socket buffers, so the Worker cannot have written the final dot when the proxy cuts.
  const intent = mail({
    attachments: [{ filename: 'large.pdf', content: randomBytes(18 * 2 ** 20).toString('base64') }],
  });
  const { id, status, lastError } = await attemptThroughProxy(
    context,
    'smtps',
    { at: /DATA\r\n.{100000}/s, loses: 'command' },
    intent,
  );
  assert.deepEqual([status, lastError, await pauses()], ['retry', 'unreachable', {}]);
  await assertRecovers('smtps', id, intent.to);
});

// The Worker cannot tell these two cases apart, so a retry could duplicate the mail.
for (const { lost, loses, deliveredCopies } of [
  { lost: 'the final dot', loses: 'command', deliveredCopies: 0 },
  { lost: 'the reply to the final dot', loses: 'reply', deliveredCopies: 1 },
]) {
  test(`after a disconnect loses ${lost}, the mail is unknown and is not retried`, async (context) => {
    const intent = mail();
    const state = await attemptThroughProxy(context, 'smtps', { at: FINAL_DOT, loses }, intent);
    await configureSmtp('smtps');
    await assertNotRepeated(state);
    assert.equal((await mailsTo(intent.to)).length, deliveredCopies);
  });
}

test('after a disconnect loses QUIT, the mail still counts as sent', async (context) => {
  const intent = mail();
  const { status } = await attemptThroughProxy(context, 'smtps', { at: /^QUIT/m, loses: 'command' }, intent);
  assert.deepEqual([status, (await mailsTo(intent.to)).length], ['sent', 1]);
});
