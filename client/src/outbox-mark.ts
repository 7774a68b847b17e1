// Tells Sealpost with each request which mark the table has. Sealpost decides whose the table is, and production has it
// marked before it takes a row.
//
// The IO steps of marking, and what a crash right after each leaves behind:
//
// 1. Post the rows. Production records none, and names its mark. Nothing has changed.
// 2. Store that mark, unless another sweep has stored one meanwhile. The rows wait for the next sweep.
// 3. Post the rows again, with the mark that has won.
import type { Connection } from './connection.js';
import { SealpostError } from './error.js';
import type { Post, Verdicts } from './outbox-poster.js';
import type { OutboxTable } from './outbox-table.js';

export function isTableTaken(error: unknown): boolean {
  return error instanceof SealpostError && error.code === 'table_taken';
}

/** It lasts for one sweep, like its table. */
export class MarkedPost {
  /** Whether Sealpost has taken a request that named the table's mark, or its lack of one. */
  isAdmitted = false;
  /** Why the mark could not be stored. That holds no mail back. */
  warning: Error | undefined;
  private readonly table: OutboxTable;
  private readonly connection: Connection;

  constructor(table: OutboxTable, connection: Connection) {
    this.table = table;
    this.connection = connection;
  }

  /** The function that posts rows with these headers. */
  with(headers: Record<string, string>): Post {
    return async (rows, options) => {
      const body = JSON.stringify({ rows: rows.map(({ committedAt, seq, intent }) => ({ committedAt, seq, intent })) });
      const post = async (): Promise<Verdicts> => {
        const mark = this.warning ? undefined : this.table.mark;
        // A mark that was damaged by hand must not make `fetch` throw.
        const named: Record<string, string> =
          mark === undefined ? {} : { 'sealpost-mark': mark?.replace(/[^ -~]/g, '?') ?? 'none' };
        const holds = { list: 'rows', length: rows.length };
        const verdicts = await this.connection.post<Verdicts>('/v1/outbox', holds, body, options, {
          ...headers,
          ...named,
        });
        this.isAdmitted ||= mark !== undefined;
        return verdicts;
      };
      const found = this.table.mark;
      try {
        return await post();
      } catch (error) {
        if (!(error instanceof SealpostError && error.code === 'table_unmarked')) throw error;
        await this.store(String(error.problem?.mark), found);
        return post();
      }
    };
  }

  private async store(mark: string, found: string | null | undefined): Promise<void> {
    try {
      await this.table.replaceMark(found ?? '', mark);
    } catch (cause) {
      this.warning = new Error(
        "Sealpost: sealpost_outbox could not be marked as production's, so another environment could take its emails. Let the outbox's role insert rows. This error's cause says more.",
        { cause },
      );
    }
  }
}
