// A published program comes with its code sorted into streams (crates/dev/publish/src/streams.rs).
// This makes a module of it again, in the page and in the worker.
globalThis.woven = (file) => {
  if (file[1] === 0x61) return file; // A plain module begins with "\0asm".
  const streams = new Uint32Array(file.buffer, 256, 6).slice();
  const sorted = file.subarray(280), module = sorted.slice();
  for (let at = streams[0], end = Math.min(streams[5], module.length), next = 0; at < end; at++) {
    const byte = module[at] = sorted[streams[next < 8 ? next : 0]++];
    next = !next ? file[byte] : next >= 8 ? next - 8 : byte < 128 ? 0 : next;
  }
  return module;
};
