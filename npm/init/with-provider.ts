// wrangler.toml for a project whose mails go out through SMTP or Amazon SES.

/** What takes the place of Resend's variable, and of the comments on its secrets. */
const PARTS = {
  smtp: {
    variables: 'PROVIDER = "smtp"',
    secrets: '#   SMTP_URL           smtps://user:password@host:465, or smtp://user:password@host:587 for STARTTLS\n',
  },
  ses: {
    variables: `PROVIDER = "ses"
SES_REGION = "change-me"
# For SES's events. \`sealpost deploy\` prints the commands that make both.
# SES_CONFIGURATION_SET = ""
# SES_TOPIC_ARN = ""`,
    secrets: '#   AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY  key of an IAM user who may send through SES\n',
  },
};

/** Changes a configuration that is made for Resend. */
export function withProvider(text: string, provider: keyof typeof PARTS): string {
  const { variables, secrets } = PARTS[provider];
  return text
    .replace(/^PROVIDER_URL = .*$/gm, variables)
    .replace(/^# {3}RESEND_API_KEY .*\n/m, secrets)
    .replace(/^# {3}(RESEND_\w+|WEBHOOK_SECRETS) .*\n/gm, '')
    .replace(/^# Resend counts [^:]*/m, "# The provider's limit may hold for both environments together");
}
