// `sealpost/flows`: the ready-made endpoints for a site without a database of its own, and the letterbox, for an app
// that shares Sealpost's database.
import type { Page, Receipt, Standing } from './answers.js';
import type { Part } from './client.js';
import { connect, type Settings } from './connection.js';
import type { Holds, Options } from './exchange.js';
import type { Application, Decided, FormReceipt, Invitation, Invited } from './flow-answers.js';
import {
  type ApplicationForm,
  type DecisionOrder,
  type DemoRequestForm,
  type Fields,
  fieldsOf,
  type InvitationOrder,
  type PledgeForm,
  type RenewalNotice,
} from './forms.js';
import { toJson } from './json.js';
import type { Letter } from './letters.js';
import { standings } from './standings.js';
import { platform, type World } from './world.js';

export type * from './flow-answers.js';
export type {
  ApplicationForm,
  Decision,
  DecisionOrder,
  DemoRequestForm,
  Fields,
  InvitationOrder,
  PledgeForm,
  RenewalNotice,
} from './forms.js';
export { newFormId } from './forms.js';
export type { Letter } from './letters.js';
export { letterboxStatements } from './letters.js';

const FORM: Holds = { value: 'id' };
const PART: Holds = { list: 'items' };

export type Flows = ReturnType<typeof createFlows>;

/** It takes the settings of `createClient`, and its calls retry, throw and take `Options` as the client's do. */
export function createFlows(settings: Settings, world: World = platform) {
  const { ask, post } = connect(settings, world, 'createFlows');

  async function order<Answer>(path: string, holds: Holds, body: unknown, options?: Options): Promise<Answer> {
    return post(path, holds, toJson(body), options);
  }

  return {
    requestDemo: (form: DemoRequestForm | Fields, options?: Options) =>
      order<FormReceipt>('/v1/flows/demo-requests', FORM, fieldsOf(form), options),
    apply: (form: ApplicationForm | Fields, options?: Options) =>
      order<FormReceipt>('/v1/flows/applications', FORM, fieldsOf(form), options),
    pledge: (form: PledgeForm | Fields, options?: Options) =>
      order<FormReceipt>('/v1/flows/pledges', FORM, fieldsOf(form), options),

    /** Decides about an application. Where it was decided otherwise, the error's `problem.decision` says how. */
    decide(applicationId: string, decision: DecisionOrder, options?: Options): Promise<Decided> {
      const path = `/v1/flows/applications/${encodeURIComponent(applicationId)}/decision`;
      return order(path, { value: 'decision' }, decision, options);
    },

    /** Invites up to 100 colleagues. A wrong address keeps back nobody else. */
    invite: (invitations: InvitationOrder, options?: Options) =>
      order<Invited>('/v1/flows/invitations', { list: 'colleagues' }, invitations, options),

    /** Records 1 to 100 renewal notices, all or none. */
    async renewalNotices(notices: RenewalNotice[], options?: Options): Promise<Receipt[]> {
      const path = '/v1/flows/renewal-notices';
      return (await order<{ notices: Receipt[] }>(path, { list: 'notices' }, { notices }, options)).notices;
    },

    applications: (part: Part & { state?: 'open' | 'all' } = {}, options?: Options) =>
      ask<Page<Application>>('/v1/flows/applications', PART, part, options),
    application: (id: string, options?: Options) =>
      ask<Application>(`/v1/flows/applications/${encodeURIComponent(id)}`, { value: 'receivedAt' }, {}, options),
    invitations: (programmeId: string, part: Part = {}, options?: Options) =>
      ask<Page<Invitation>>('/v1/flows/invitations', PART, { programmeId, ...part }, options),
    invitation: (id: string, options?: Options) =>
      ask<Invitation>(`/v1/flows/invitations/${encodeURIComponent(id)}`, { value: 'invitationId' }, {}, options),

    /** Has Sealpost pick up committed rows of the letterbox at once, and not within a minute. */
    wake(letters: (Letter | string)[], options?: Options): Promise<Standing[]> {
      const asked = letters.map((letter) => (typeof letter === 'string' ? letter : letter.args[0]));
      return standings(asked, (ids) => order('/v1/wake', { list: 'intents' }, { ids }, options));
    },
  };
}
