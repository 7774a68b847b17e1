// Finds the addresses of the people whose data a restore must erase again. The Worker knows only their hashes, and only
// it can hash an address, so it is shown each word of the backup that may be one. See src/api/backup/erasures.rs.
import type { BackupFile } from './file.ts';
import type { Worker } from './worker.ts';

/** The columns in which `forget` looks for an address. */
const SEARCHED_COLUMNS = {
  letters: 'body',
  parking: 'body',
  letterbox: 'intent',
  leads: 'email',
  form_submissions: 'fields',
  invitations: 'email',
};

/** No address contains these. */
const SEPARATORS = /[\s"<>(),;:[\]]+/;
/** An `@`, also in full width or as an escape of JSON. */
const AT_SIGN = /[@＠]|\\u(0040|ff20)/i;
/** An address has 254 characters at most, and an escape takes six. */
const WORD_CHARS_MAX = 2_000;

interface Erasures {
  count: number;
  addresses: string[];
}

export async function erasedAddresses(worker: Worker, file: BackupFile): Promise<string[]> {
  if ((await worker.step<Erasures>('erasures')).count === 0) return [];
  const words = [...wordsWithAtSign(file)];
  const found = new Set<string>();
  while (words.length > 0) {
    const { addresses } = await worker.step<Erasures>('erasures', { words: words.splice(0, worker.batchSize.rows) });
    for (const address of addresses) found.add(address);
    worker.progress('restore', 'looking for the data of erased people');
  }
  return [...found];
}

function wordsWithAtSign(file: BackupFile): Set<string> {
  const words = new Set<string>();
  for (const [table, column] of Object.entries(SEARCHED_COLUMNS)) {
    for (const [text] of file.rows(table, [column])) {
      // The copy keeps the word from holding its whole text in memory.
      for (const word of String(text).split(SEPARATORS))
        if (word.length <= WORD_CHARS_MAX && AT_SIGN.test(word)) words.add(Buffer.from(word).toString());
    }
  }
  return words;
}
