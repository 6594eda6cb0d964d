// Runs the simulator beside the page, and places the parts of its program (crates/dev/publish/src/split).
//
// The page sends the scripts to load, the list of parts, and from then on orders as bytes and the
// files that it has fetched. Bytes go back as they are; everything else that goes back is a status
// and its detail (web/boot.js).
const tell = (status, detail = "") => postMessage([status, String(detail)]);

let parts;
// What has come and is not used yet, by path: bytes of parts, and texts.
const brought = {};
// The texts that could not be had during the present order. One command may look for a text
// hundreds of times, and each request would make it wait.
const missing = new Set();
// What each placed part exports, by its number: later parts import that.
const placed = [];
// Ends the background's wait for the next part.
let onBrought;
// Milliseconds spent waiting for parts. The simulator must not take them for work of its own.
let waited = 0;

// A host that lacks a part has a newer page, which names other ones.
const failed = (error) => tell(error instanceof transfer.Absent ? "gone" : "failed", error.message);

// Asks for a file and waits: a function of the simulator cannot wait in another way.
function ask(path, type) {
  const request = new XMLHttpRequest();
  request.open("GET", path, false);
  request.responseType = type;
  request.send();
  if (request.status !== 200) throw transfer.refusal(request.status, path);
  const content = type === "text" ? request.response : new Uint8Array(request.response);
  transfer.rejectHtml(path, request.getResponseHeader("Content-Type"), content);
  return content;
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

// Waits for a part. The page is fetching it too, and the browser's cache or the service worker
// makes one download of the two.
function waitForPart(path) {
  if (!brought[path]) tell("waiting");
  for (;;) {
    try {
      return transfer.unpackAtOnce(brought[path] ?? ask(path, "arraybuffer"));
    } catch (error) {
      delete brought[path];
      failed(error);
      sleep(2000);
    }
  }
}

// Waits until the part of this number is placed, and all before it.
function need(number) {
  while (placed.length <= number) {
    const since = performance.now();
    place(new WebAssembly.Module(waitForPart(parts[placed.length].path)));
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
  isWhole: () => placed.length === parts.length,
  file(path) {
    if (missing.has(path)) return undefined;
    try { return brought[path] ?? ask(path, "text"); } catch { missing.add(path); }
  },
  wait: new Proxy({}, { get: (_, name) => { const number = Number(name); return () => need(number); } }),
};

function hear(order) {
  missing.clear();
  wasm_bindgen.hear(order);
}

function load(scripts) {
  try {
    if (!globalThis.oneFile) importScripts(...scripts);
  } catch (error) {
    // The page starts another worker, as it does when this script itself does not come.
    onmessage = null;
    tell("lost", error.message);
  }
}

function bringFirstPart() {
  let told;
  let hasAskedForMore = Boolean(globalThis.oneFile);
  const progress = {
    onPercent(percent) {
      if (percent !== told) tell("coming", told = percent);
    },
    onNearEnd() {
      if (!hasAskedForMore) tell("more");
      hasAskedForMore = true;
    },
  };
  return transfer.insist(() => transfer.program(parts[0], progress), (error) => {
    told = undefined;
    failed(error);
  });
}

async function placeLaterParts() {
  // On a slow processor this would delay the first answer, which places what it needs by itself.
  await transfer.pause(4000);
  for (let number = 1; number < parts.length; number++) {
    const { path } = parts[number];
    while (!brought[path]) await new Promise((done) => { onBrought = done; });
    if (placed.length === number) {
      const module = await WebAssembly.compile(await transfer.unpack([brought[path]]));
      // A command may have needed the part meanwhile.
      if (placed.length === number) place(module);
    }
    delete brought[path];
  }
}

async function start(plan) {
  parts = plan.parts;
  Object.assign(brought, plan.files, await globalThis.oneFile?.unpacked(parts));
  const [first] = await Promise.all([bringFirstPart(), transfer.prepare()]);
  placed.push(wasm_bindgen.initSync({ module: await WebAssembly.compile(first) }));
  tell("here");
  // A command that needs a damaged part asks for it again, and says so.
  await placeLaterParts().catch(console.warn);
}

onmessage = ({ data }) => {
  if (data instanceof Uint8Array) return hear(data);
  if (data === "memory") return tell(data, placed[0].memory.buffer.byteLength);
  if (data.scripts) return load(data.scripts);
  if (data.parts) return start(data);
  brought[data.path] = data.content;
  onBrought?.();
};
for (const kind of ["error", "unhandledrejection"]) {
  addEventListener(kind, (event) => {
    event.preventDefault();
    tell("crash", host.failure ?? event.error ?? event.reason ?? event.message);
  });
}
