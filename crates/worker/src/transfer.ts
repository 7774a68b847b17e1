// Streams an attachment between R2 and an operator, for a download, a backup or a restore. http.rs calls this after it
// has authorised the request.

interface Bucket {
  get(key: string): Promise<{ body: ReadableStream } | null>;
  head(key: string): Promise<object | null>;
  put(key: string, body: ReadableStream | null): Promise<object>;
}

/**
 * PUT stores the file under the R2 object key `key`. GET and POST return it; an operator's download, which is logged,
 * is a POST. Any other method only checks that the file exists.
 */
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
  if (method === 'GET' || method === 'POST') {
    const file = await bucket.get(key);
    return new Response(file?.body, { status: file ? 200 : 404, headers });
  }
  const file = await (method === 'PUT' ? bucket.put(key, body) : bucket.head(key));
  return new Response(null, { status: file ? 200 : 404, headers });
}
