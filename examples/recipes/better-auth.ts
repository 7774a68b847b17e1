// The four mails of better-auth: `betterAuth({ database, ...authMails(resend) })`.
import type { BetterAuthOptions } from 'better-auth';
import { emailOTP, magicLink } from 'better-auth/plugins';
import type { Resend } from 'resend';

export function authMails(resend: Resend) {
  async function send(to: string, subject: string, text: string): Promise<void> {
    const mail = { from: 'Acme <account@acme.example>', to, subject, text, tags: [{ name: 'sealpost_family', value: 'account' }] };
    // The text has the link or the code, so a new one is a new mail. It is hashed because a link may be longer than a key.
    const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(`${to}\n${text}`));
    const attempt = () => resend.emails.send(mail, { idempotencyKey: `account/${btoa(String.fromCharCode(...new Uint8Array(hash)))}` });
    let { error } = await attempt();
    // Without an answer the mail may be recorded or not. The key makes it safe to ask again.
    if (error && (error.statusCode === null || error.statusCode >= 500)) ({ error } = await attempt());
    if (error) throw new Error(`The mail was not recorded: ${error.message}`);
  }

  return {
    emailVerification: {
      sendVerificationEmail: ({ user, url }) => send(user.email, 'Confirm your address', `Confirm your address:\n${url}`),
    },
    emailAndPassword: {
      enabled: true,
      requireEmailVerification: true,
      sendResetPassword: ({ user, url }) => send(user.email, 'Reset your password', `Choose a new password:\n${url}`),
    },
    plugins: [
      magicLink({ sendMagicLink: ({ email, url }) => send(email, 'Your sign-in link', `Sign in:\n${url}`) }),
      emailOTP({ sendVerificationOTP: ({ email, otp }) => send(email, 'Your code', `Your code is:\n${otp}`) }),
    ],
  } satisfies BetterAuthOptions;
}
