// Lets an interrupted restore go on where it stopped. The Worker stores a position with each batch of rows.
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import type { BackupFile } from './file.ts';
import { newId } from './scratch.ts';
import { type State, schemaVersionOf } from './state.ts';

export interface Position {
  /** The id that every request carries. A file that `sealpost backup` did not write gets a new one. */
  backup: string;
  /** Identifies the file's bytes and the schema. The id would not do, since an edited file keeps it. */
  digest: string;
  /** How many of the file's rows are stored, in the order of the tables. At 0, the restore has yet to begin. */
  rows: number;
}

export const formatPosition = ({ backup, digest, rows }: Position): string => `${backup} ${digest} ${rows}`;

export async function findPosition(state: State, file: BackupFile, path: string): Promise<Position> {
  const hash = createHash('sha256').update(`${schemaVersionOf(state)} `);
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  const digest = hash.digest('hex');
  const [backup = '', storedDigest, rows] = state.restorePosition?.split(' ') ?? [];
  return storedDigest === digest
    ? { backup, digest, rows: Number(rows) }
    : { backup: file.info()?.id ?? newId(), digest, rows: 0 };
}
