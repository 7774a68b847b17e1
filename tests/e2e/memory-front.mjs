// A module before the built Worker that says how large the memory of its Wasm has become. That memory never shrinks.
const memories = [];

WebAssembly.Instance = class extends WebAssembly.Instance {
  constructor(module, imports) {
    super(module, imports);
    memories.push(this.exports.memory);
  }
};

const { default: Worker } = await import('./index.js');

export default class extends Worker {
  async fetch(request) {
    if (new URL(request.url).pathname !== '/__test/memory') return super.fetch(request);
    return Response.json(memories.reduce((sum, { buffer }) => sum + buffer.byteLength, 0));
  }
}
