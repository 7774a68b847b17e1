// Whom an environment with `ALLOWED_RECIPIENTS` mails, in words.
import type { Environment } from './environment.ts';

/** Nothing where wrangler.toml sets neither that nor `REDIRECT_TO`. */
export function whoGetsMail(environment: Environment): string | undefined {
  const list = environment.variable('ALLOWED_RECIPIENTS');
  const redirect = environment.variable('REDIRECT_TO')?.trim();
  if (list === undefined && !redirect) return undefined;
  const entries = (list ?? '').split(/[,\n]/).map((entry) => entry.trim());
  const allowed = entries.filter((entry) => entry && !/\.invalid$/i.test(entry)).join(', ');
  const { title } = environment;
  if (allowed) return `${title} mails only ${allowed}; ${redirect ? `${redirect} takes the place of everybody else` : 'everybody else is left out'}`;
  return redirect ? `${title} sends all mail to ${redirect}` : `${title} mails nobody yet. ${howToAllow(environment)}`;
}

export function howToAllow(environment: Environment): string {
  const where = `under [${environment.table('vars')}] in wrangler.toml`;
  return `Name addresses or @domains in ALLOWED_RECIPIENTS ${where}, or set REDIRECT_TO there to your own address, and run \`${environment.command('deploy')}\`.`;
}
