// Notices a table of contacts that `sealpost suppress --file` would take for a list to suppress whole. Such a table has
// a column such as "subscribed_to_emails". Whether its "true" means to send or to stop is not guessed.
import { type Field, isUnsubscriptionColumn } from './reason.ts';
import { SUBSCRIPTION_COLUMN, WORDS } from './words.ts';

export class DoubtfulColumns {
  private readonly saysWhoSubscribes = new Set<string>();
  /** The unknown columns of rows that are taken only because they are in the file. */
  private readonly ofTrustedRows = new Set<string>();
  /** The first value of each column with a telling name. All dates count as one value. */
  private readonly firstValues = new Map<string, string>();

  note(fields: Field[], isTrusted: boolean): void {
    for (const field of fields) {
      const { name, title, role, word } = field;
      if (role !== undefined || name === '') continue;
      if (isTrusted) this.ofTrustedRows.add(title);
      if (WORDS.subscription.test(word) || isUnsubscriptionColumn(field) || this.isTelling(field))
        this.saysWhoSubscribes.add(title);
    }
  }

  /** Whether a column with a telling name has a yes or a no, or sets some people apart from others. */
  private isTelling({ name, word }: Field): boolean {
    if (!SUBSCRIPTION_COLUMN.test(name)) return false;
    const value = /\d{4}/.test(word) ? 'date' : word;
    if (!this.firstValues.has(name)) this.firstValues.set(name, value);
    return this.firstValues.get(name) !== value || WORDS.yes.test(value) || WORDS.no.test(value);
  }

  /** The name of such a column, as the file has it. */
  get first(): string | undefined {
    return [...this.saysWhoSubscribes].find((title) => this.ofTrustedRows.has(title));
  }
}
