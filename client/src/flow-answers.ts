// What the flows return. A test holds these types to responses that the Worker really gave.
import type { Receipt, Status } from './answers.js';
import type { Decision } from './forms.js';
import type { FamilyName } from './intent.js';
import type { Delivery, FieldCode } from './schema.js';

export interface Mail extends Receipt {
  family: FamilyName;
}

export interface FormReceipt {
  id: string;
  duplicate: boolean;
  /** Only an app is told; a visitor's page is not. */
  mails?: Mail[];
}

export interface Decided {
  id: string;
  decision: Decision;
  mail: Mail;
}

export type InvitedColleague =
  | ({ result: 'invited' | 'already_invited'; invitationId: string } & Receipt)
  | { result: 'refused'; error: { path: string; code: FieldCode; detail: string } };

export interface Invited {
  invited: number;
  alreadyInvited: number;
  refused: number;
  /** In the order of the request. */
  colleagues: InvitedColleague[];
}

export interface MailStanding {
  id: string;
  status: Status;
  delivery: Delivery | null;
}

export interface Application {
  id: string;
  name: string;
  email: string;
  programme: string;
  message: string | null;
  receivedAt: string;
  decision: Decision | null;
  decidedAt: string | null;
  mail: MailStanding | null;
}

export interface Invitation {
  invitationId: string;
  programme: string;
  email: string;
  name: string | null;
  inviterName: string;
  invitedAt: string;
  mail: MailStanding;
}
