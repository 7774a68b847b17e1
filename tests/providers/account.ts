// The credentials that the tests' SMTP servers accept, and a helper that builds an `SMTP_URL` from them.

export const USER = 'sender@sealpost.example';

/** Contains characters that must be escaped in a URL. */
export const PASSWORD = 'p@ss:wörd/%41 #1';

export function smtpUrl(port: number, { scheme = 'smtp', password = PASSWORD, query = '' } = {}): string {
  return `${scheme}://${encodeURIComponent(USER)}:${encodeURIComponent(password)}@127.0.0.1:${port}${query}`;
}
