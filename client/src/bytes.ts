// Encodes the bytes of attachments and signatures as base64, in any JavaScript runtime.

/** A `Uint8Array`, a `Buffer`, any other view, or an `ArrayBuffer`. */
export type Bytes = ArrayBufferView | ArrayBufferLike;

/** The number of bytes per call of `String.fromCharCode`. It is a multiple of 3, so only the last piece is padded. */
const PIECE_BYTES = 3 * 4_096;

/** Whether a value is bytes. `instanceof` would fail for buffers from another realm, as test runners create them. */
export function isBytes(value: unknown): value is Bytes {
  return ArrayBuffer.isView(value) || Object.prototype.toString.call(value).endsWith('ArrayBuffer]');
}

export function toBase64(given: Bytes): string {
  const bytes: Uint8Array & { toBase64?(): string } = ArrayBuffer.isView(given)
    ? new Uint8Array(given.buffer, given.byteOffset, given.byteLength)
    : new Uint8Array(given);
  // Node.js 22 lacks this method. In a Worker, the loop below would use up the free plan's CPU time for a file of 2 MB.
  if (bytes.toBase64) return bytes.toBase64();
  let text = '';
  for (let at = 0; at < bytes.length; at += PIECE_BYTES)
    text += btoa(Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + PIECE_BYTES)));
  return text;
}
