// Runs the simulator beside the page, and brings the parts of its program (crates/dev/publish/src/split).
//
// The page sends what is to be brought, and from then on orders as bytes. Bytes go back as they are;
// everything else that goes back is a status and its detail (web/boot.js).
const tell = (status, detail = "") => postMessage([status, String(detail)]);

let parts;
// What has come and is not used yet, by path: bytes of parts, and texts.
let brought = {};
// The texts that could not be had during the present order. One command may look for a text
// hundreds of times, and each request would make it wait.
const missing = new Set();
// What each placed part exports, by its number: later parts import that.
const placed = [];
// Ends the download that goes on in the background.
let download;
// Milliseconds spent waiting for parts. The simulator must not take them for work of its own.
let waited = 0;

// A host that lacks a part has a newer page, which names other ones.
const failed = (error) => tell(error.message.startsWith("404") ? "gone" : "failed", error.message);

async function bring(path, progress) {
  download = new AbortController();
  const answer = await fetch(path, { signal: download.signal });
  if (!answer.ok) throw new Error(answer.status + " " + path);
  let length = 0;
  const transform = (chunk, to) => {
    to.enqueue(chunk);
    progress?.(length += chunk.length);
  };
  const body = answer.body.pipeThrough(new TransformStream({ transform }));
  return new Uint8Array(await new Response(body).arrayBuffer());
}

// Tries until it works, with pauses that grow to five seconds.
async function insist(attempt, report) {
  for (let pause = 500; ; pause = Math.min(2 * pause, 5000)) {
    try { return await attempt(); } catch (error) { report?.(error); }
    await new Promise((wake) => setTimeout(wake, pause));
  }
}

// Asks for a file and waits: a function of the simulator cannot wait in another way.
function ask(path, type) {
  const request = new XMLHttpRequest();
  request.open("GET", path, false);
  request.responseType = type;
  request.send();
  if (request.status !== 200) throw new Error(request.status + " " + path);
  return request.response;
}

function sleep(ms) {
  try {
    const memory = new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });
    Atomics.wait(new Int32Array(memory.buffer), 0, 0, ms);
  } catch {
    for (const end = Date.now() + ms; Date.now() < end;); // This browser has no other way.
  }
}

function place(module) {
  placed.push(new WebAssembly.Instance(module, { ...placed, wait: host.wait }).exports);
}

// Waits until the part of this number is placed, and all before it.
function need(number) {
  while (placed.length <= number) {
    const [{ path }, since] = [parts[placed.length], performance.now()];
    if (!brought[path]) {
      download.abort();
      tell("waiting");
    }
    while (!brought[path]) {
      try { brought[path] = new Uint8Array(ask(path, "arraybuffer")); } catch (error) {
        failed(error);
        sleep(2000);
      }
    }
    place(new WebAssembly.Module(woven(brought[path])));
    delete brought[path];
    waited += performance.now() - since;
    if (placed.length > number) tell("here");
  }
}

// What the simulator's program calls (web/simulator/src/host.rs).
globalThis.host = {
  post: (bytes) => postMessage(bytes),
  failed(words) {
    host.failure = words;
    console.error(words);
  },
  now: () => performance.now() - waited,
  file(path) {
    if (missing.has(path)) return undefined;
    try { return brought[path] ?? ask(path, "text"); } catch { missing.add(path); }
  },
  wait: new Proxy({}, { get: (_, name) => { const number = Number(name); return () => need(number); } }),
};

function hear({ data }) {
  if (data === "memory") return tell(data, placed[0].memory.buffer.byteLength);
  missing.clear();
  wasm_bindgen.hear(data);
}

async function start({ scripts, files, rules, ...plan }) {
  parts = plan.parts;
  brought = { ...files, ...await globalThis.oneFile?.unpacked(parts) };
  const [{ path, bytes }] = parts;
  let told;
  const progress = (length) => {
    const percent = Math.min(99, Math.floor(100 * length / (bytes || Infinity)));
    if (percent !== told) tell("coming", told = percent);
  };
  const first = insist(() => bring(path, progress), (error) => { told = undefined; failed(error); });
  // The coach reads its rules at the first command. If they have not come by then, it asks itself.
  fetch(rules).then(async (answer) => { if (answer.ok) brought[rules] = await answer.text(); })
    .catch(() => {});
  if (!globalThis.oneFile) await insist(() => importScripts(...scripts), failed);
  placed.push(wasm_bindgen.initSync({ module: await WebAssembly.compile(woven(await first)) }));
  onmessage = hear;
  tell("here");
  while (placed.length < parts.length) {
    await insist(async () => {
      const number = placed.length;
      const { path } = parts[number] ?? {};
      if (!path) return;
      const module = await WebAssembly.compile(woven(brought[path] ??= await bring(path)));
      // A command may have needed the part meanwhile.
      if (placed.length === number) place(module);
      delete brought[path];
    });
  }
  tell("whole");
}

onmessage = ({ data }) => start(data);
for (const kind of ["error", "unhandledrejection"]) {
  addEventListener(kind, (event) => {
    event.preventDefault();
    tell("crash", host.failure ?? event.error ?? event.reason ?? event.message);
  });
}
