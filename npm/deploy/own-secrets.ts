// Keeps one environment's secrets out of another's Worker, as after a `.env` was copied and sourced. Whoever has
// staging's could otherwise sign production's events, links and cookies, or use its tokens. The keys of a provider or a
// database, and ALARM_URL, may be shared.
import { Failure } from '../lib/say.mjs';
import { deployedFilePath, hasSecret } from './deployed-file.ts';
import type { Facts } from './facts.ts';
import type { SecretPlan } from './secret-plan.ts';

/** Each such secret's name at Cloudflare, in the shell and in the file. A backup needs the first two. */
const OWN_SECRETS = [
  { name: 'KEY_SECRETS', variable: 'KEY_SECRETS', key: 'keySecrets', isInBackups: true },
  { name: 'RECIPIENT_SECRET', variable: 'RECIPIENT_SECRET', key: 'recipientSecret', isInBackups: true },
  { name: 'WEBHOOK_SECRETS', variable: 'WEBHOOK_SECRETS', key: 'WEBHOOK_SECRETS' },
  { name: 'APP_WEBHOOK_SECRETS', variable: 'APP_WEBHOOK_SECRETS', key: 'APP_WEBHOOK_SECRETS' },
  { name: 'PRODUCER_TOKENS', variable: 'SEALPOST_PRODUCER_TOKEN', key: 'producerToken' },
  { name: 'OPERATOR_TOKENS', variable: 'SEALPOST_OPERATOR_TOKEN', key: 'operatorToken' },
];

/**
 * Fails if the upload has a secret that this machine has saved for another environment, unless this one was deployed with
 * it before. With `hasEarlierMails`, as for a restore, the secrets that those mails were hashed with may come along.
 */
export function checkSecretsAreOwn(facts: Facts, { upload, nextFile }: SecretPlan, hasEarlierMails: boolean): void {
  const { environment, shell, saved, othersFiles } = facts;
  const newSecrets = OWN_SECRETS.filter(({ name, key, isInBackups }) => {
    const wasDeployed = saved.workerUrl && saved[key] === nextFile[key];
    return name in upload && !wasDeployed && !(isInBackups && hasEarlierMails);
  });
  for (const { owner, file } of othersFiles) {
    const theirs = newSecrets.filter(({ key }) => hasSecret(file, key, nextFile[key]));
    if (theirs.length === 0) continue;
    const passed = theirs.flatMap(({ variable, key }) => (hasSecret(file, key, shell[variable]) ? variable : []));
    const remedy =
      passed.length > 0
        ? `Unset ${passed.join(', ')}, or pass values of its own.`
        : `They are in both ${deployedFilePath(environment)} and ${deployedFilePath(owner)}: remove the file that is a copy.`;
    const forRestore = theirs.some(({ isInBackups }) => isInBackups)
      ? ` To restore a backup of ${owner.title} into it, keep KEY_SECRETS and RECIPIENT_SECRET, and add --await-backup.`
      : '';
    throw new Failure(`${environment.title} would get these secrets of ${owner.title}: ${theirs.map(({ name }) => name).join(', ')}. Nothing was uploaded.
${remedy}${forRestore}`);
  }
}
