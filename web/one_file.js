// The first part of the script of the one-file edition: a page opened from a disk may fetch none of
// its neighbours, so what would be files is inside. `cargo xtask dist --single-file` writes two
// constants above this text. INSIDE has the files by name, compressed and in base64, and WORKER the
// worker's script.
function handOut(files) {
  const outside = globalThis.fetch;
  // A browser writes spaces and accents of a name in its own way: both sides are compared so.
  const whole = (name) => new URL(name, globalThis.document?.baseURI ?? "file:///").href;
  const inside = new Map(Object.entries(files).map(([name, packed]) => [whole(name), packed]));

  // The document as it came, of which a teacher makes the one with her course.
  const own = globalThis.document && "<!doctype html>\n" + document.documentElement.outerHTML;

  globalThis.fetch = (what, how) => {
    const address = whole(what.url ?? what);
    const packed = inside.get(address);
    if (own && address === whole("enxame.html")) return Promise.resolve(new Response(own));
    if (packed === undefined) return outside(what, how);
    const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
    const held = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    const type = address.endsWith(".wasm") ? "application/wasm" : "text/plain;charset=utf-8";
    return Promise.resolve(new Response(held, { headers: { "Content-Type": type } }));
  };

  globalThis.oneFile = {
    // The worker unpacks at its start whatever it may need at once later: unpacking cannot wait.
    async unpacked(parts) {
      const all = {};
      for (const { path } of parts.slice(1)) {
        all[path] = new Uint8Array(await (await fetch(path)).arrayBuffer());
      }
      for (const name of Object.keys(files).filter((name) => /\.txt$|\/(comum|curso)\./.test(name))) {
        all[name] = await (await fetch(name)).text();
      }
      return all;
    },
  };
}
handOut(INSIDE);
oneFile.worker = URL.createObjectURL(
  new Blob([`(${handOut})(${JSON.stringify(INSIDE)});\n`, WORKER], { type: "text/javascript" }));
