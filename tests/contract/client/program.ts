// A program that uses every function of the client as client/README.md shows them. The compiler checks it, and it runs
// against a Worker.
import type * as Package from 'sealpost-client';
import type { Intent, Page, Receipt, Settings, Standing } from 'sealpost-client';
import type * as Flows from 'sealpost-client/flows';
import type { FormReceipt, Letter, Mail } from 'sealpost-client/flows';

/** A month from now: what is due then waits. */
const later = new Date(Date.now() + 30 * 24 * 3_600_000);

const notice = (idempotencyKey: string, notBefore?: Date): Intent<'notice'> => ({
  family: 'notice',
  idempotencyKey,
  to: { email: `${idempotencyKey}@example.org`, name: 'Ada' },
  content: { subject: 'Welcome', text: 'Good to have you here.' },
  ...(notBefore && { notBefore }),
});

/** Uses every function once, and returns their answers. `commit` writes letters in a transaction of the app. */
export async function program(client: typeof Package & typeof Flows, settings: Settings, commit: (letters: Letter[]) => Promise<unknown>) {
  const sealpost = client.createClient(settings);
  const flows = client.createFlows(settings);
  const person = (name: string) => ({ id: client.newFormId(), name, email: `client-${name.toLowerCase()}@example.org` });

  const recordIntents: Receipt[] = await sealpost.recordIntents([notice('client-now'), notice('client-later', later)]);
  const [now, waiting] = recordIntents.map((receipt) => receipt.id) as [string, string];

  const fields = new FormData();
  for (const [name, value] of Object.entries(person('Grace'))) fields.append(name, value);
  const requestDemo: FormReceipt = await flows.requestDemo(fields);
  const pledge = await flows.pledge({ ...person('Ada'), amount: '49.90', currency: 'EUR', beneficiary: 'The library' });
  const pledgeMails: Mail[] = pledge.mails ?? [];

  const apply = await flows.apply({ ...person('Alan'), programme: 'Mentoring', message: 'I would like to learn.' });
  const decide = await flows.decide(apply.id, { decision: 'accepted', nextStepUrl: 'https://example.com/next' });
  const applications = await flows.applications({ state: 'all', limit: 1 });
  const application = await flows.application(apply.id);

  const invite = await flows.invite({
    programmeId: 'client-programme',
    programme: 'Mentoring',
    inviterName: 'Grace',
    acceptUrl: 'https://example.com/invitations/{invitation}',
    colleagues: ['client-joan@example.org', { email: 'nobody', name: 'Nobody' }],
  });
  const [invited, refused] = invite.colleagues;
  if (invited?.result !== 'invited' || refused?.result !== 'refused') throw new Error(JSON.stringify(invite));
  const invitations: Page<{ email: string }> = await flows.invitations('client-programme', { limit: 10 });
  const invitation = await flows.invitation(invited.invitationId);

  const subscriber = { email: 'client-rosa@example.org', name: 'Rosa', plan: 'Basic', amount: '9 EUR', manageUrl: 'https://example.com/plan' };
  const renewalNotices = await flows.renewalNotices([{ subscriptionId: 'client-1', periodStart: '2030-01', chargeAt: later, ...subscriber }]);

  const letters = client.letterboxStatements([notice('client-letter')]);
  await commit(letters);
  const wake: Standing[] = await flows.wake(letters);

  const status = await sealpost.status([now, ...pledgeMails.map((mail) => mail.id)], { limits: { callMs: 20_000 } });
  const intent = await sealpost.intent(waiting);
  const cancel = await sealpost.cancel(waiting, { signal: AbortSignal.timeout(20_000) });

  const ofFlows = { requestDemo, pledge, apply, decide, applications, application, invite, invitations, invitation, renewalNotices };
  const answers = { recordIntents, ...ofFlows, wake, status, intent, cancel };
  return { answers, isMoving: client.isMoving({ status: intent.status, delivery: intent.delivery }), refused: refused.error.code };
}

/** What a program reads of an error. */
export async function failure(client: typeof Package, settings: Settings) {
  const sealpost = client.createClient(settings);
  try {
    await sealpost.recordIntents([{ ...notice('client-wrong'), to: 'nobody' }]);
  } catch (error) {
    if (!(error instanceof client.SealpostError)) throw error;
    const { status, code, errors, mayHaveHappened, problem } = error;
    return { status, code, fields: errors.map((field) => [field.path, field.code, typeof field.detail]), mayHaveHappened, detail: typeof problem?.detail };
  }
  throw new Error('it was recorded');
}
