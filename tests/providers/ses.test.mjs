// Tests sending through Amazon SES, with the built Worker in workerd and the emulator `aws-ses-v2-local`. AWS's own
// signer checks the Worker's request signatures. SES reports events through SNS, so the tests also post SNS messages,
// signed with a test certificate.
//
// - `attemptMails` submits mails, and returns their states after the first attempt.
// - `TRICKY_MAIL` is a mail full of encoding pitfalls, and `assertParsesAs` parses and compares a received one.
import assert from 'node:assert/strict';
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { after, before, beforeEach, describe, test } from 'node:test';
import { Sha256 } from '@aws-crypto/sha256-js';
import { SignatureV4 } from '@smithy/signature-v4';
import emulator from 'aws-ses-v2-local';
import { request } from '../e2e/control.mjs';
import { freePort } from '../e2e/ports.mjs';
import { assertParsesAs, FILES, fileSummary, splitLines, TRICKY_MAIL } from './hard-mail.ts';
import {
  asOperator,
  assertNotRepeated,
  assertPausedForRetry,
  assertSecretsHidden,
  attemptMails,
  mail,
  pauses,
  randomAddress,
  resumeSending,
  stack,
  suppressions,
  waitUntilSent,
} from './stack.ts';

const REGION = 'eu-west-1';
const TOPIC = `arn:aws:sns:${REGION}:123456789012:sealpost`;
const CREDENTIALS = { accessKeyId: 'AKIDEXAMPLE', secretAccessKey: 'a/test+secret' };
const [KEY, CERTIFICATE] = ['sns.key', 'sns.pem'].map((name) =>
  readFileSync(join(import.meta.dirname, 'certificates', name)),
);

// If this variable were set, the emulator would forward every mail to a real SMTP server.
delete process.env.SMTP_TRANSPORT;

const urlOf = (server) => `http://127.0.0.1:${server.address().port}`;

describe('Amazon SES', () => {
  /**
   * `ses` is the emulator. `proxy` forwards to it, and also plays SNS. `untrustedServer` serves the same certificate at
   * an address that the Worker must not trust.
   */
  let ses, proxy, untrustedServer;
  /**
   * The SES calls and the GET requests received in the current test, and the fault for the proxy to inject: an error
   * response, 'lost' (drop the emulator's response) or 'no certificate'.
   */
  let calls, fetchedUrls, fault;

  async function serve(incoming, response) {
    const { method, url, headers } = incoming;
    if (method === 'GET') {
      fetchedUrls.push(`http://${headers.host}${url}`);
      if (fault === 'no certificate') return response.writeHead(500).end();
      return response.end(url.endsWith('.pem') ? CERTIFICATE : '<ConfirmSubscriptionResponse/>');
    }
    const call = { method, url, headers, body: await buffer(incoming) };
    calls.push(call);
    if (fault?.status)
      return response
        .writeHead(fault.status, { 'x-amzn-ErrorType': fault.type })
        .end(JSON.stringify({ message: fault.message }));
    const forwarded = await request(urlOf(ses) + url, {
      method,
      headers: { authorization: headers.authorization },
      body: call.body,
    });
    call.messageId = forwarded.body.MessageId;
    if (fault === 'lost') response.destroy();
    else
      response.writeHead(forwarded.status, { 'content-type': 'application/json' }).end(JSON.stringify(forwarded.body));
  }

  const configureSes = ({ accessKeyId, secretAccessKey, sessionToken }, overrides) =>
    stack.configure({
      ...overrides,
      PROVIDER: 'ses',
      SES_URL: urlOf(proxy),
      SES_REGION: REGION,
      SES_CONFIGURATION_SET: 'events',
      SES_TOPIC_ARN: TOPIC,
      AWS_ACCESS_KEY_ID: accessKeyId,
      AWS_SECRET_ACCESS_KEY: secretAccessKey,
      AWS_SESSION_TOKEN: sessionToken,
    });

  before(async () => {
    ses = await emulator.default({ host: '127.0.0.1', port: 0 });
    [proxy, untrustedServer] = [createServer(serve), createServer(serve)];
    for (const server of [proxy, untrustedServer]) await once(server.listen(0, '127.0.0.1'), 'listening');
  });
  beforeEach(() => {
    [calls, fetchedUrls, fault] = [[], [], undefined];
    return configureSes(CREDENTIALS);
  });
  after(() => {
    for (const server of [ses, proxy, untrustedServer]) server.close().closeAllConnections();
  });

  async function assertSigned({ method, url, headers, body }, credentials) {
    const signer = new SignatureV4({
      service: 'ses',
      region: REGION,
      credentials,
      sha256: Sha256,
      applyChecksum: false,
    });
    // Convert 20270108T093000Z to 2027-01-08T09:30:00Z.
    const signingDate = new Date(headers['x-amz-date'].replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:'));
    const unsigned = {
      method,
      path: url,
      headers: { host: headers.host, 'content-type': headers['content-type'] },
      body,
    };
    for (const [name, value] of Object.entries((await signer.sign(unsigned, { signingDate })).headers))
      assert.equal(headers[name], value, name);
    assert.ok(Math.abs(Date.now() - signingDate) < 300_000, 'AWS takes a signature for five minutes');
  }

  /** Signs and posts a message as SNS does. `forged` overrides fields after signing. */
  async function postSnsMessage(fields, { key = KEY, forged } = {}) {
    const message = {
      Type: 'Notification',
      MessageId: randomUUID(),
      TopicArn: TOPIC,
      Timestamp: new Date().toISOString(),
      SignatureVersion: '2',
      SigningCertURL: `${urlOf(proxy)}/SimpleNotificationService-test.pem`,
      ...fields,
    };
    // SNS signs these fields, in this order.
    const names = ['Message', 'MessageId', 'Subject', 'SubscribeURL', 'Timestamp', 'Token', 'TopicArn', 'Type'].filter(
      (name) => name in message,
    );
    const text = names.map((name) => `${name}\n${message[name]}\n`).join('');
    const Signature = sign(message.SignatureVersion === '1' ? 'sha1' : 'sha256', Buffer.from(text), key).toString(
      'base64',
    );
    const headers = { 'content-type': 'text/plain; charset=UTF-8', 'x-amz-sns-message-type': message.Type };
    return stack.fetch('/v1/receipts/ses', {
      method: 'POST',
      headers,
      body: JSON.stringify({ ...message, Signature, ...forged }),
    });
  }

  const subscription = (server = proxy) => ({
    Type: 'SubscriptionConfirmation',
    Message: 'You have chosen to subscribe.\nTo confirm, visit the SubscribeURL.',
    Token: 'token',
    SubscribeURL: `${urlOf(server)}/?Action=ConfirmSubscription&Token=token`,
  });

  /** Builds an SES event for a recorded call, with that call's recipients and tags. */
  function sesEvent({ body, messageId }, eventType, details) {
    const { EmailTags, Destination } = JSON.parse(body);
    const timestamp = new Date().toISOString();
    const mailFields = {
      timestamp,
      messageId,
      destination: Object.values(Destination).flat(),
      tags: Object.fromEntries(EmailTags.map(({ Name, Value }) => [Name, [Value]])),
    };
    return {
      Message: JSON.stringify({ eventType, mail: mailFields, [eventType.toLowerCase()]: { timestamp, ...details } }),
    };
  }

  const bounce = (call, ...to) =>
    sesEvent(call, 'Bounce', {
      bounceType: 'Permanent',
      bounceSubType: 'General',
      bouncedRecipients: to.map((emailAddress) => ({ emailAddress })),
    });

  test("a mail with a file from R2 reaches the emulator unchanged, with the signature that AWS's signer computes", async () => {
    const [{ id, status, provider, providerMessageId }] = await attemptMails(mail(TRICKY_MAIL));
    const [call] = calls;
    assert.deepEqual([status, provider, providerMessageId, calls.length], ['sent', 'ses', call.messageId, 1]);
    await assertSigned(call, CREDENTIALS);

    const { Content, Destination, EmailTags, ConfigurationSetName } = JSON.parse(call.body);
    const [ToAddresses, CcAddresses, BccAddresses] = [TRICKY_MAIL.to, TRICKY_MAIL.cc, TRICKY_MAIL.bcc].map((list) =>
      list.map(({ email }) => email),
    );
    assert.deepEqual([Destination, ConfigurationSetName], [{ ToAddresses, CcAddresses, BccAddresses }, 'events']);
    assert.deepEqual(Object.fromEntries(EmailTags.map(({ Name, Value }) => [Name, Value])), {
      sealpost_env: 'local',
      sealpost_id: id,
    });
    await assertParsesAs(Buffer.from(Content.Raw.Data, 'base64'), TRICKY_MAIL);

    const stored = (await request(`${urlOf(ses)}/store`)).body.emails.find(
      ({ messageId }) => messageId === providerMessageId,
    );
    assert.deepEqual(
      [stored.subject, splitLines(stored.body.text)],
      [TRICKY_MAIL.content.subject, splitLines(TRICKY_MAIL.content.text)],
    );
    assert.deepEqual(
      stored.attachments.map((file) => fileSummary({ ...file, content: Buffer.from(file.content, 'base64') })),
      FILES.map(fileSummary),
    );
  });

  test('a wrong key pauses sending, and the retry signs the same bytes with the new key', async () => {
    fault = {
      status: 403,
      type: 'InvalidSignatureException',
      message: 'The request signature we calculated does not match.',
    };
    const [state] = await attemptMails(mail(TRICKY_MAIL));
    await assertPausedForRetry(state, 'unauthorized');
    await assertSecretsHidden(state.id, [CREDENTIALS.secretAccessKey]);
    fault = undefined;
    const temporary = { accessKeyId: 'ASIDEXAMPLE', secretAccessKey: 'another', sessionToken: 'a/session+token==' };
    await configureSes(temporary);
    await resumeSending();
    await waitUntilSent(state.id);
    assert.equal(calls.length, 2);
    assert.ok(calls[0].body.equals(calls[1].body), 'the same bytes');
    await assertSigned(calls[0], CREDENTIALS);
    await assertSigned(calls[1], temporary);
  });

  test('a health check has no recipients, and ends the pause', async () => {
    await configureSes(CREDENTIALS, { FALLBACK_PROVIDER: 'smtp', SMTP_URL: `smtp://127.0.0.1:${await freePort()}` });
    fault = { status: 503, type: 'ServiceUnavailable', message: 'No.' };
    await attemptMails(mail());
    assert.deepEqual(Object.keys(await pauses()), ['provider:ses']);
    // Run two health checks: requests without recipients, by which the Worker tests a paused provider. The first still
    // gets the 503. The second reaches the emulator, and the changed response ends the pause.
    const runHealthCheck = async () => {
      // Make the pause expire, so that the scheduled job checks the provider.
      await stack.sql('UPDATE pauses SET until = 1');
      await stack.tick();
    };
    await runHealthCheck();
    fault = undefined;
    await runHealthCheck();
    const { Content, Destination } = JSON.parse(calls[1].body);
    assert.deepEqual([Object.values(Destination).flat(), await stack.sql('SELECT scope FROM pauses')], [[], []]);
    assert.doesNotMatch(atob(Content.Raw.Data), /^(to|cc|bcc):/im);
  });

  test('the name of an error is read from its header', async () => {
    fault = { status: 400, type: 'SendingPausedException', message: 'No.' };
    await assertPausedForRetry((await attemptMails(mail()))[0], 'account_suspended');
  });

  for (const SignatureVersion of ['1', '2']) {
    test(`a subscription with a signature of version ${SignatureVersion} is confirmed`, async () => {
      const { status, body } = await postSnsMessage({ ...subscription(), SignatureVersion });
      assert.deepEqual([status, body], [200, { result: 'confirmed' }]);
      assert.deepEqual(
        fetchedUrls.filter((url) => !url.endsWith('.pem')),
        [subscription().SubscribeURL],
      );
    });
  }

  test('forged and foreign SNS messages are refused, change nothing, and cause no request to another server', async () => {
    const intent = mail();
    const [{ id }] = await attemptMails(intent);
    const bounced = bounce(calls[0], intent.to);
    const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey;
    const messages = {
      'another key': [bounced, { key }],
      'another key, version 1': [{ ...bounced, SignatureVersion: '1' }, { key }],
      'a changed message': [{ Message: '{}' }, { forged: bounced }],
      'another topic': [{ ...bounced, TopicArn: `${TOPIC}-2` }],
      'a certificate elsewhere': [
        { ...bounced, SigningCertURL: `${urlOf(untrustedServer)}/SimpleNotificationService-test.pem` },
      ],
      'a forged subscription': [subscription(), { key }],
      'a subscription to another topic': [{ ...subscription(), TopicArn: `${TOPIC}-2` }],
      'a subscription elsewhere': [subscription(untrustedServer)],
    };
    for (const [name, message] of Object.entries(messages)) {
      const { status, body } = await postSnsMessage(...message);
      assert.deepEqual([status, body.code], [401, 'signature_invalid'], name);
    }
    assert.deepEqual(
      fetchedUrls.filter((url) => url !== `${urlOf(proxy)}/SimpleNotificationService-test.pem`),
      [],
    );
    // `receipts` lists the provider events stored for the mail.
    assert.deepEqual([(await stack.intent(id)).receipts, await suppressions(intent.to)], [[], []]);
  });

  test('SNS is asked to repeat a message whose certificate cannot be fetched', async () => {
    fault = 'no certificate';
    const { status, body } = await postSnsMessage(subscription());
    assert.deepEqual([status, body.code], [503, 'provider_not_reached']);
  });

  test('an event applies only to the recipients that it names', async () => {
    const to = Array.from({ length: 4 }, randomAddress);
    const [{ id }] = await attemptMails(mail({ to }));
    const messages = [
      { ...sesEvent(calls[0], 'Delivery', { recipients: [to[0], to[3]] }), SignatureVersion: '1' },
      { ...bounce(calls[0], to[1], to[2]), Subject: 'Amazon SES Email Event Notification' },
      sesEvent(calls[0], 'Complaint', { complainedRecipients: [{ emailAddress: to[3] }] }),
    ];
    for (const message of messages) assert.equal((await postSnsMessage(message)).status, 200);
    const { recipients } = await asOperator(`/v1/intents/${id}/timeline`);
    assert.deepEqual(
      recipients.map(({ state }) => state),
      ['delivered', 'bounced', 'bounced', 'complained'],
    );
    assert.deepEqual(await Promise.all(to.map(suppressions)), [[], ['bounced'], ['bounced'], ['complained']]);
  });

  test('a mail whose response is lost is unknown and not retried, until an event proves that it was sent', async () => {
    fault = 'lost';
    const [state] = await attemptMails(mail());
    fault = undefined;
    await assertNotRepeated(state);
    assert.equal((await postSnsMessage(sesEvent(calls[0], 'Send'))).status, 200);
    // The second call is another mail, which `assertNotRepeated` sent to show that sending continues.
    assert.deepEqual([(await waitUntilSent(state.id)).providerMessageId, calls.length], [calls[0].messageId, 2]);
  });
});
