// A row of a Durable Object ("the object") holds at most 2 MB, so the object moves long JSON strings into side tables.
// These tests check that no query notices.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { object, queryRows, seededRandom, transact } from './setup.mjs';

describe('a body over 2 MB in the object', () => {
  /** Stores the JSON body of a provider request. The parameter name `long_text` lets the object split it. */
  const insertBody = (id, body) => [
    'INSERT INTO provider_requests VALUES (:id, 1, :long_text, 1) ON CONFLICT DO NOTHING',
    { id, long_text: body },
  ];
  const execute = (sql, args, options) => transact(object, [[sql, args]], { version: 1, ...options });
  const readBody = async (id) =>
    (await queryRows(object, 'SELECT body FROM provider_requests WHERE id = :id', { id }))[0][0];
  /** A part is one long string moved out of a body. It is stored in pieces of up to 500,000 characters. */
  const countPartsAndPieces = async () => {
    const sql = 'SELECT (SELECT count(*) FROM object_parts), count(*) FROM object_pieces';
    const [[parts, pieces]] = await queryRows(object, sql);
    return { parts, pieces };
  };

  test('is read back unchanged, whichever characters it contains', async () => {
    const fragments = ['"', '\\', '\\"', '😀', 'é', '{}', '[', '":', '$&', '\0', 'a'];
    for (let seed = 1; seed <= 6; seed += 1) {
      const randomBelow = seededRandom(seed);
      const text = (repeats) =>
        Array.from({ length: 7 }, () => fragments[randomBelow(fragments.length)])
          .join('')
          .repeat(repeats);
      const mail = (repeats) => ({ subject: text(1), html: text(repeats), more: [{ text: text(repeats) }] });
      const body = JSON.stringify(seed % 2 ? mail(150_000) : [{}, ...Array.from({ length: 99 }, () => mail(1_500))]);
      assert.ok(Buffer.byteLength(body) > 2_000_000);
      await execute(...insertBody('whole', body));
      assert.ok((await readBody('whole')) === body, `seed ${seed}`);
      await execute('DELETE FROM provider_requests');
    }
    assert.deepEqual(await countPartsAndPieces(), { parts: 0, pieces: 0 });
  });

  test('keeps its parts exactly as long as a row refers to them', async () => {
    const [one, other] = ['a', 'b'].map((character) => ({ html: character.repeat(1_200_000) }));
    await execute(...insertBody('first', JSON.stringify([one, other])), { end: 'ROLLBACK' });
    assert.deepEqual(await countPartsAndPieces(), { parts: 0, pieces: 0 });
    await execute(...insertBody('first', JSON.stringify([one, other])));
    // A duplicate insert must store no further parts.
    await execute(...insertBody('first', JSON.stringify([one, other])));
    await execute(
      "INSERT INTO provider_requests SELECT 'copy', 1, json_replace(body, '$[0]', json_object()), 1 FROM provider_requests",
    );
    // Both rows share the same two parts, of three pieces each. The next two changes drop all references to `one`.
    assert.deepEqual(await countPartsAndPieces(), { parts: 2, pieces: 6 });
    await execute("UPDATE provider_requests SET body = json_replace(body, '$[0]', json_object())");
    await execute("DELETE FROM provider_requests WHERE id = 'first'");
    assert.deepEqual(await countPartsAndPieces(), { parts: 1, pieces: 3 });
    assert.ok((await readBody('copy')) === JSON.stringify([{}, other]));
    assert.ok(
      (await queryRows(object, 'SELECT substr(body, 1, 200) AS body_start FROM provider_requests'))[0][0].length <= 200,
    );
  });

  test('is refused under any parameter name but long_text', async () => {
    assert.equal((await execute('SELECT length(:text)', { text: 'é'.repeat(1_000_001) })).code, 'SQLITE_TOOBIG');
  });
});
