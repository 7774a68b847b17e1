// Stored idempotency keys are hashed with `KEY_SECRETS`, and addresses with `RECIPIENT_SECRET`. With other secrets, the
// Worker would recognise neither a repeated request nor a suppressed (blocked) address.
//
// That can happen when a deleted Worker is deployed again, because its mails are still in the database at Turso. So
// if the Worker lacks one of the two secrets, `deploy` tests those that it uploads against the newest mail.
import { createHmac } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import type { Turso } from './database.ts';
import type { Facts } from './facts.ts';

const HARM =
  'With other secrets than the last Worker had, repeated requests are second mails, or suppressions do not hold';

/**
 * Fails if the secrets in `upload` do not fit the newest mail, unless the user accepts that with `--leave-mails`.
 * Returns a warning for such an accepted mismatch, or for secrets whose values cannot be tested.
 */
export function checkHashSecrets(facts: Facts, upload: Record<string, string>, turso: Turso): string[] {
  const { environment, abandonFlag } = facts;
  const mismatches = describeMismatches(upload, turso);
  if (mismatches.length > 0) {
    const fault = `newest mail in ${environment.database} was recorded with ${mismatches.join(', and with ')}`;
    if (abandonFlag === 'leave-mails') return [`the ${fault}. ${HARM}`];
    throw new Failure(`The ${fault}. ${HARM}. Nothing was uploaded.
Pass that Worker's values: this copy may be from before a rotation, or another environment's.
If they are lost, or you have retired that secret since, \`${environment.deployCommand} --leave-mails\` gives up the keys and suppressions that depend on them. No mail is deleted.`);
  }
  const untested = untestedSecrets(facts, upload, turso);
  if (untested.length === 0) return [];
  return [`the mails in ${environment.database} cannot confirm the value of ${untested.join(' and ')}. ${HARM}`];
}

/** Describes each secret with which the newest mail was recorded, and which the upload would replace. */
function describeMismatches(
  { KEY_SECRETS, RECIPIENT_SECRET }: Record<string, string>,
  { keyIds = [], recipient }: Turso,
): string[] {
  const mismatches = [];
  if (KEY_SECRETS !== undefined) {
    // KEY_SECRETS is a list of `id:secret`, and `keyIds` names the entries with which the mail was recorded.
    const entries = KEY_SECRETS.split(',');
    const missingIds = keyIds.filter((id) => !entries.some((entry) => entry.trim().startsWith(`${id}:`)));
    if (missingIds.length > 0) mismatches.push(`${missingIds.join(' and ')}, which this KEY_SECRETS lacks`);
  }
  if (RECIPIENT_SECRET && recipient && recipientHash(RECIPIENT_SECRET, recipient.address) !== recipient.hash)
    mismatches.push('another RECIPIENT_SECRET');
  return mismatches;
}

/** Lists the secrets that may be wrong although no mismatch was found. */
function untestedSecrets({ running }: Facts, upload: Record<string, string>, { recipient }: Turso): string[] {
  return ['KEY_SECRETS', 'RECIPIENT_SECRET'].filter((name) => {
    // A secret that is not uploaded cannot be read from Cloudflare. It is trusted only if a running Worker uses it.
    if (!upload[name]) return !running;
    // Of KEY_SECRETS, only the ids were compared, and the right id may come with a wrong value.
    if (name === 'KEY_SECRETS') return true;
    // RECIPIENT_SECRET is tested by hashing the mail's address again, which requires that the address is stored.
    return !recipient;
  });
}

/** Computes the same hash as `recipient_hash` in src/mail/proof/keys/. It is stored, so it can never change. */
function recipientHash(secret: string, address: string): string {
  const mac = createHmac('sha256', Buffer.from(secret, 'base64'));
  // Each text is encoded as the tag `t`, its length in four bytes, and its bytes.
  for (const text of ['sealpost/recipient/1', address])
    mac.update('t').update(Buffer.byteLength(text).toString(16).padStart(8, '0'), 'hex').update(text);
  return mac.digest('hex');
}
