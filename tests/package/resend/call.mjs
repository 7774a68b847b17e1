// Performs a call of Resend's Node SDK that is described in JSON. Tests describe their calls this way so that the same
// cases can run in Node, in a Worker and in Python.

/**
 * `json` holds `{ method, args }`, with a method such as `emails.send`. Each `{ bytes: [...] }` in it is a file's
 * content, which the function `bytes` converts to the binary type to give the SDK.
 */
export async function call(resend, json, bytes) {
  const { method, args } = JSON.parse(json, (_, value) => (value?.bytes ? bytes(value.bytes) : value));
  const [group, name] = method.split('.');
  const { data, error } = await resend[group][name](...args);
  return { data, error };
}
