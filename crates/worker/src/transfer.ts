// Carries a file between R2 and the operator, as a stream. Rust has checked the request.

interface Bucket {
  get(key: string): Promise<{ body: ReadableStream } | null>;
  head(key: string): Promise<object | null>;
  put(key: string, body: ReadableStream | null): Promise<object>;
}

/** For http.rs. */
export async function transferFile(
  { FILES: bucket }: { FILES: Bucket },
  key: string,
  { method, body }: Request,
): Promise<Response> {
  const headers = {
    'content-type': 'application/octet-stream',
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
  };
  const isRead = method === 'GET' || method === 'POST';
  const object = await (method === 'PUT' ? bucket.put(key, body) : isRead ? bucket.get(key) : bucket.head(key));
  return new Response(isRead && object ? (object as { body: ReadableStream }).body : null, {
    status: object ? 200 : 404,
    headers,
  });
}
