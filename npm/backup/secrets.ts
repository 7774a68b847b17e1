// A backup is usable only with the secrets that its data was hashed with: KEY_SECRETS for idempotency keys, and
// RECIPIENT_SECRET for email addresses. This file compares those secrets between the backup, the Worker and this
// machine, by their hashes. `State` is the Worker's report on its database, and includes its hashes.
import { findEnvironment } from '../deploy/environment.ts';
import { Failure, sayPart } from '../lib/say.mjs';
import type { SecretHashes, State } from './state.ts';

const NAMES = ['KEY_SECRETS', 'RECIPIENT_SECRET'] as const;

/** A place on this machine that holds secrets. The command passes a JSON list of these as the option `secrets`. */
interface SecretPlace extends SecretHashes {
  place: string;
}

/** Returns where this machine stores the wanted secret. */
function placeOf(name: (typeof NAMES)[number], wanted: SecretHashes, placesJson = '[]'): string | undefined {
  const has = (candidate: SecretHashes): boolean =>
    name === 'KEY_SECRETS'
      ? wanted.keySecrets.every((hash) => candidate.keySecrets.includes(hash))
      : candidate.recipientSecret === wanted.recipientSecret;
  return (JSON.parse(placesJson) as SecretPlace[]).find(has)?.place;
}

/** Reports after a backup whether this machine has the secrets that a restore will need. */
export function reportSecrets(state: State, placesJson: string): void {
  const places = NAMES.map((name) => placeOf(name, state, placesJson));
  const missingNames = NAMES.filter((_, at) => !places[at]).join(' and ');
  if (missingNames)
    sayPart(
      'warning',
      `this machine lacks the Worker's ${missingNames}, which a restore needs once the Worker is gone. Cloudflare gives no secret back: see that your team has a copy.`,
    );
  else
    sayPart(
      'secrets',
      `this machine has those that a restore needs, in ${[...new Set(places)].join(' and ')}. Keep a copy elsewhere.`,
    );
}

/** Refuses to restore a backup into a Worker that has other secrets. The last parameter has the command's options. */
export function checkSecrets(
  backup: SecretHashes,
  state: State,
  { env, secrets: placesJson }: Record<string, string>,
): void {
  const sharedKeys = backup.keySecrets.filter((hash) => state.keySecrets.includes(hash));
  const matches = {
    KEY_SECRETS: sharedKeys.length > 0,
    RECIPIENT_SECRET: backup.recipientSecret === state.recipientSecret,
  };
  const mismatchedNames = NAMES.filter((name) => !matches[name]);
  // KEY_SECRETS is a list, to allow rotation. A mail's idempotency key is hashed with every entry, so one shared entry
  // is enough to recognise repeats of recent mails.
  if (matches.KEY_SECRETS && sharedKeys.length < backup.keySecrets.length)
    sayPart(
      'warning',
      "the Worker's KEY_SECRETS lacks one of the backup's. Unless you have retired it, add it: a repeated request from before a rotation could be a second email",
    );
  if (mismatchedNames.length === 0) return;
  const refusal = (advice: string): Failure =>
    new Failure(`The backup was made with other values of ${mismatchedNames.join(' and ')}, so it may be another deployment's. Here, repeated requests would be second emails, and suppressions would not hold.
${advice}`);
  // Replacing the Worker's secrets is safe only if its database is empty and no restore has begun.
  if (state.holdsData || state.phase === 'restoring')
    throw refusal(
      "Leave the Worker's secrets as they are: its own emails depend on them. Check the file and the deployment that you named.",
    );
  if (!env)
    throw refusal(
      'The database is empty, so its Worker can be given those values. Run this command with --env to see how.',
    );
  const commands = mismatchedNames.map((name) => {
    const place = placeOf(name, backup, placesJson);
    return `\n  ${findEnvironment(env).wrangler(`secret put ${name}`)}   # the value is ${place === undefined ? 'not on this machine' : `in ${place}`}`;
  });
  throw refusal(
    `The database is empty. If ${env} is to have these emails, give it the backup's values while no app sends, and keep them in place of its present ones:${commands.join('')}`,
  );
}
