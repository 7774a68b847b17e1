// Values of an app's rows that are not plain JSON. tests/contract/data-values.json has, under the same names,
// what stored requests hold for each within `data`.
class Price {
  #cents = 5;
  get cents() {
    return this.#cents;
  }
}
class User {
  name = 'Ada';
}

/** A template can neither print these nor loop over them. */
export const UNUSABLE = {
  nan: Number.NaN,
  infinity: -1 / 0,
  invalidDate: new Date('soon'),
  function() {},
  symbol: Symbol('a'),
  set: new Set(['a']),
  map: new Map([['a', 'b']]),
  iterator: ['a'].values(),
  headers: new Headers({ a: 'b' }),
  blob: new Blob(['a']),
  error: new Error('a'),
  pattern: /a/,
  privateFields: new Price(),
  promise: Promise.resolve(['a']),
  // biome-ignore lint/suspicious/noThenProperty: an ORM's query that nobody has awaited
  query: { table: 'users', then() {} },
  inexactNumber: 2 ** 60,
  hugeBigint: 2n ** 64n,
};

export const ODD_VALUES = {
  ...UNUSABLE,
  bigints: [2n ** 64n - 1n, -(2n ** 63n)],
  bytes: [Uint8Array.of(7), Buffer.of(7), new ArrayBuffer(1)],
  file: { filename: 'a', content: Uint8Array.of(7) },
  instance: new User(),
  errorWithCode: Object.assign(new Error('a'), { code: 7 }),
  emptySet: new Set(),
  halfEmoji: { '\ud83d': '\ud83d' },
  nested: [{ scores: [Number.NaN, undefined, new Set('a')], absent: undefined }],
};
