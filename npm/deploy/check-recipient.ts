// Chooses who gets the mail of `sealpost check` without `--to`, where the provider has no test address.
import { ask } from '../lib/machine.mjs';
import { parseSettings } from '../lib/parser.mjs';
import { isCi } from './ci.ts';
import type { Environment } from './environment.ts';
import { type Settings, UNREADABLE_ADDRESS } from './settings.ts';

const NO_REPLY = /(?<![a-z])(no|do[-_.]?not|dont)[-_.]?(repl|respon)[^@]*@/;

/** The address of a mailbox such as `Ada <ada@example.org>`, in lower case. */
export function addressIn(mailbox: string): string {
  return (/<([^<>]*)>\s*$/.exec(mailbox)?.[1] ?? mailbox).trim().toLowerCase();
}

/**
 * Prefers the team's address (`TEAM_MAIL`, else the reply address, else the sender). A no-reply address is skipped,
 * because a bounce harms a new account's reputation. The second choice is `REDIRECT_TO`.
 *
 * If that leaves no address, or only the sender's, the user is prompted, except in CI. Returns undefined if there is
 * still no address.
 */
export async function defaultRecipient({ config }: Environment, { team, from }: Settings): Promise<string | undefined> {
  // `UNREADABLE_ADDRESS` stands for an address that is stored as a secret, and so cannot be read.
  const canReceiveMail = team !== UNREADABLE_ADDRESS && !NO_REPLY.test(addressIn(team));
  const suggestion = canReceiveMail ? team : (parseSettings(config.vars).allowed?.redirectTo ?? undefined);
  // The sender's own address needs confirming, because it may have no mailbox.
  if ((suggestion && suggestion !== from) || isCi(process.env)) return suggestion;
  const input = await ask(
    `Who gets the mail? Give an address that you can read${suggestion ? ` [${suggestion}]` : ''}: `,
  );
  return input?.trim() || suggestion;
}
