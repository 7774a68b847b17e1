// The account at the SMTP servers of these tests.

export const USER = 'sender@sealpost.example';

/** With what a URL must escape. */
export const PASSWORD = 'p@ss:wörd/%41 #1';

export function smtpUrl(port: number, { scheme = 'smtp', password = PASSWORD, query = '' } = {}): string {
  return `${scheme}://${encodeURIComponent(USER)}:${encodeURIComponent(password)}@127.0.0.1:${port}${query}`;
}
