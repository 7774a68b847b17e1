// `sealpost/testing/inbox` lets a test inside workerd read and control the in-memory Sealpost, which runs in Node.js
// behind a service binding. This file must therefore not import any Node.js module.
import type { EventDetails, MailEvent } from 'sealpost';
import type { ReportType, TestMail } from './index.js';

export interface TestInbox {
  /** The mails that have gone out, the oldest first. */
  mails(): Promise<TestMail[]>;
  /** Starts over with an empty Sealpost, which has no idempotency keys and no suppressed addresses. */
  reset(): Promise<void>;
  /** Advances Sealpost's clock, and sends the mails that become due. */
  advance(ms: number): Promise<void>;
  /** Simulates a provider event. Returns Sealpost's event, for the test to pass to the app's handler. */
  report<Type extends ReportType>(mail: { id: string }, type: Type, details?: EventDetails[Type]): Promise<MailEvent>;
}

interface Binding {
  fetch(url: string, init: { method: string; body: string }): Promise<{ status: number; text(): Promise<string> }>;
}

/** Only `testBinding` responds at this address; the Worker has no such route. */
export const INBOX_URL = 'https://sealpost/test-inbox';

const NOT_BOUND = "testInbox needs `miniflare: { serviceBindings: { SEALPOST: testBinding() } }` in Vitest's config.";

/** Reads and controls the Sealpost that `testBinding` has put behind `env.SEALPOST`. */
export function testInbox(binding: Binding | undefined): TestInbox {
  async function call<Result>(name: keyof TestInbox, args: object = {}): Promise<Result> {
    const response = await binding?.fetch(INBOX_URL, { method: 'POST', body: JSON.stringify({ name, ...args }) });
    if (!response || response.status === 404) throw new Error(NOT_BOUND);
    const text = await response.text();
    if (response.status !== 200) throw new Error(text);
    return JSON.parse(text).result;
  }

  async function mails(): Promise<TestMail[]> {
    const found = await call<TestMail[]>('mails');
    for (const file of found.flatMap(({ attachments }) => attachments)) {
      // JSON has no bytes, so they come as a list of numbers.
      file.content &&= Uint8Array.from(file.content);
    }
    return found;
  }

  return {
    mails,
    reset: () => call('reset'),
    advance: (ms) => call('advance', { ms }),
    report: ({ id }, type, details) => call('report', { id, type, details }),
  };
}
