// A worker that answers only where a platform lets workers compile WebAssembly, as the simulator's
// must. The bytes are an empty module.
new WebAssembly.Module(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0));
postMessage("");
