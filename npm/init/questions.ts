// Prompts for the database, provider and sender when `sealpost init` runs on a terminal, unless flags supply them.
import { createInterface } from 'node:readline/promises';
import { senderFault } from '../deploy/settings.ts';
import { Failure, say } from '../lib/say.mjs';
import type { Choices } from './template.ts';

/** The first choice of each question is the default. */
const QUESTIONS = {
  database: {
    question: 'Where shall the mails be stored?',
    choices: {
      cloudflare: 'in your Cloudflare account; you can move to Turso later',
      turso: 'at Turso, for more than 10 GB or for the letterbox',
    },
  },
  provider: {
    question: 'Which provider shall send the mails?',
    choices: {
      cloudflare: 'Cloudflare Email Service; it needs Workers Paid, and your domain at Cloudflare',
      resend: 'Resend; it needs an account there',
      smtp: 'any mail server, by SMTP; it does not report deliveries or later bounces',
      ses: 'Amazon SES; it needs an AWS account',
    },
  },
};

export async function promptForChoices(given: Choices): Promise<Choices> {
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  const answers = lines[Symbol.asyncIterator]();
  const ask = async (prompt: string): Promise<string> => {
    lines.setPrompt(prompt);
    lines.prompt();
    const { done, value } = await answers.next();
    if (done) throw new Failure('Nothing was written.');
    return value.trim();
  };
  const chosen = { ...given };
  for (const name of ['database', 'provider'] as const) {
    const { question, choices } = QUESTIONS[name];
    const words = Object.keys(choices);
    if (!chosen[name])
      say(
        [
          question,
          ...Object.entries(choices).map(([word, description], index) => `  ${index + 1}. ${word}: ${description}`),
        ].join('\n'),
      );
    while (!chosen[name]) {
      const answer =
        (await ask(`${words.slice(0, -1).join(', ')} or ${words.at(-1)} [${words[0]}]: `)).toLowerCase() || '1';
      chosen[name] = words.find((word, index) => word.startsWith(answer) || answer === String(index + 1));
    }
  }
  while (chosen.from === undefined) {
    const answer = await ask('Who are they from, such as Acme <mail@acme.example>? [decide later]: ');
    const fault = answer && senderFault(answer);
    if (fault) say(`The sender ${fault}.`);
    else chosen.from = answer;
  }
  lines.close();
  return chosen;
}
