// Whom an environment with `ALLOWED_RECIPIENTS` mails, in words.
import type { Environment } from './environment.ts';

/** Nothing where wrangler.toml has no such list. */
export function whoGetsMail(environment: Environment): string | undefined {
  const entries = (environment.variable('ALLOWED_RECIPIENTS') ?? '').split(',').map((entry) => entry.trim());
  if (!entries.some(Boolean)) return undefined;
  const allowed = entries.filter((entry) => entry && !/\.invalid$/i.test(entry)).join(', ');
  const redirect = environment.variable('REDIRECT_TO')?.trim();
  const { title } = environment;
  if (allowed) return `${title} mails only ${allowed}; ${redirect ? `${redirect} takes the place of everybody else` : 'everybody else is left out'}`;
  return redirect ? `${title} sends all mail to ${redirect}` : `${title} mails nobody yet. ${howToAllow(environment)}`;
}

export function howToAllow(environment: Environment): string {
  const where = `under [${environment.table('vars')}] in wrangler.toml`;
  return `Name addresses or @domains in ALLOWED_RECIPIENTS ${where}, or set REDIRECT_TO there to your own address, and run \`${environment.command('deploy')}\`.`;
}
