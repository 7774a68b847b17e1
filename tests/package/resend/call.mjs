// One call of Resend's SDK for Node, as JSON, so that Node, a Worker and Python are given the same calls.

/** Makes the call `{ method, args }`, such as `emails.send`. `bytes` makes the SDK's form of a file from `{ bytes: [...] }`. */
export async function call(resend, json, bytes) {
  const { method, args } = JSON.parse(json, (_, value) => (value?.bytes ? bytes(value.bytes) : value));
  const [group, name] = method.split('.');
  const { data, error } = await resend[group][name](...args);
  return { data, error };
}
