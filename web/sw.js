// Keeps the page for a browser without a network. web/sw.d.ts explains the constants that stand
// above this text, and web/keeping.js is the page's side.
//
// The cache is the only memory: a file is in it only if it is this build's, and every attempt
// begins by looking what it lacks. A new build waits beside the old one until a person asks for it,
// so nobody's laboratory is swapped while it is open.
//
// Each program is also kept unpacked if there is room, and a start gets that copy. An address that
// ends in `?published` gets the file as the build has it. Of the lessons' pages only index.html is
// kept, which answers for them all.
const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (globalThis));
const { scope } = worker.registration;
const MINE = `enxame ${scope} `;
const KEPT = MINE + BUILD;

// The document is kept under the address of its folder, since some hosts send `/index.html` there.
const DOCUMENT = "";
// This stands behind the address of a program's unpacked copy.
const UNPACKED = "?unpacked";
// A browser ends an event after five minutes. An open page then begins the next one.
const INSISTS_MS = 240_000;
// A pack is fetched when more than this share of its group is lacking.
const PACK_SHARE = 0.25;
/** @type {Record<string, string | undefined>} */
const TYPES = {
  js: "text/javascript",
  css: "text/css",
  html: "text/html",
  svg: "image/svg+xml",
  webmanifest: "application/manifest+json",
};

const FINGERPRINTS = new Map(GROUPS.flatMap((group) => Object.entries(group.files)));

/** The languages that are to be kept. @type {Set<string>} */
const languages = new Set();
/** Why the last attempt failed, until a file is kept again. @type {Obstacle | undefined} */
let obstacle;

/** @param {string} name */
const addressOf = (name) => scope + name.split("/").map(encodeURIComponent).join("/");
/** @param {string} name */
const isProgram = (name) => name.endsWith(".wasm") && FINGERPRINTS.has(name);
/** @param {Group} group */
const isNeeded = (group) => group.kind !== "extras";
/** @param {Response} answer */
const bytesOf = async (answer) => new Uint8Array(await answer.arrayBuffer());
/** @param {string} address */
const find = (address, cacheName = KEPT) => caches.match(address, { cacheName, ignoreVary: true });

/** @param {Set<string>} read */
function groupsOf(read) {
  return GROUPS.filter((group) => group.language === null || read.has(group.language));
}

async function otherBuilds() {
  return (await caches.keys()).filter((name) => name.startsWith(MINE) && name !== KEPT);
}

async function addressesIn(cacheName = KEPT) {
  if (!await caches.has(cacheName)) return new Set();
  const requests = await (await caches.open(cacheName)).keys();
  return new Set(requests.map((request) => request.url));
}

/** @param {Group} group @param {Set<string>} kept */
function lackingOf(group, kept) {
  return Object.keys(group.files).filter((name) => !kept.has(addressOf(name)));
}

/** @param {string} name @param {Bytes} bytes */
async function isOfThisBuild(name, bytes) {
  const marks = MARKS[name];
  if (marks) {
    const text = new TextDecoder().decode(bytes);
    return marks.every((mark) => text.includes(mark));
  }
  const digest = new DataView(await crypto.subtle.digest("SHA-256", bytes));
  return digest.getBigUint64(0).toString(16).padStart(16, "0") === FINGERPRINTS.get(name);
}

/**
 * Puts a file into the cache if it is this build's, and says whether it was.
 * @param {string} name @param {Response} answer
 */
async function store(name, answer) {
  const bytes = await bytesOf(answer);
  if (!await isOfThisBuild(name, bytes)) return false;
  const cache = await caches.open(KEPT);
  await cache.put(addressOf(name), new Response(bytes, { headers: answer.headers }));
  obstacle = undefined;
  return true;
}

/** @type {Map<string, { answer: Promise<Response>, kept: Promise<void> }>} */
const downloads = new Map();

/**
 * Fetches and keeps a file. The page and the simulator join a download that is under way.
 * @param {string} name
 */
function download(name) {
  const begun = downloads.get(name);
  if (begun) return begun;
  // A fingerprint tells whether the browser's own copy will do, however old it is.
  const answer = transfer.open(addressOf(name), MARKS[name] ? "no-cache" : "force-cache");
  const kept = storeOrAskAgain(name, answer).finally(() => downloads.delete(name));
  downloads.set(name, { answer, kept });
  return { answer, kept };
}

/** @param {string} name @param {Promise<Response>} answer */
async function storeOrAskAgain(name, answer) {
  if (await store(name, (await answer).clone())) return;
  const fresh = await transfer.open(addressOf(name), "reload");
  if (!await store(name, fresh)) throw new transfer.Absent(`${name} is of another build`);
}

/** @param {unknown} error @returns {undefined} */
function ignoreAbsent(error) {
  if (!(error instanceof transfer.Absent)) throw error;
}

/**
 * The texts of a pack by their names. One that is gone or damaged has none.
 * @param {string} pack @returns {Promise<Record<string, string>>}
 */
async function textsOf(pack) {
  const answer = await transfer.open(addressOf(pack), "force-cache").catch((error) => {
    // Some hosts answer with the page itself for a file that they lack.
    return error instanceof transfer.Html ? undefined : ignoreAbsent(error);
  });
  if (!answer) return {};
  const bytes = await bytesOf(answer);
  try {
    return JSON.parse(new TextDecoder().decode(await transfer.unpack([bytes])));
  } catch {
    return {};
  }
}

/** @param {string} name @param {string} text */
function storeText(name, text) {
  const type = TYPES[name.slice(name.lastIndexOf(".") + 1)] ?? "text/plain";
  return store(name, new Response(text, { headers: { "Content-Type": `${type}; charset=utf-8` } }));
}

/** @param {Group[]} groups */
async function keepGroups(groups) {
  const kept = await addressesIn();
  for (const group of groups) {
    const lacking = lackingOf(group, kept);
    const lacksMany = lacking.length > PACK_SHARE * Object.keys(group.files).length;
    const texts = group.pack && lacksMany ? await textsOf(group.pack) : {};
    for (const name of lacking) {
      if (name in texts && await storeText(name, texts[name])) continue;
      // The page may have asked for the file meanwhile.
      if (!await find(addressOf(name))) await download(name).kept;
    }
  }
}

// The copies only save time at each start, so they give way when there is no room for them.
async function keepUnpackedPrograms() {
  const [cache, kept] = [await caches.open(KEPT), await addressesIn()];
  const programs = [...FINGERPRINTS.keys()].filter(isProgram).map(addressOf);
  try {
    for (const address of programs) {
      const packed = kept.has(address + UNPACKED) ? undefined : await find(address);
      if (!packed) continue;
      const plain = await transfer.unpack([await bytesOf(packed)]);
      await cache.put(address + UNPACKED, new Response(plain));
    }
  } catch {
    for (const address of programs) await cache.delete(address + UNPACKED);
  }
}

/** @type {Promise<void> | undefined} */
let unpacking;

async function keepCourse() {
  await keepGroups(groupsOf(languages).filter(isNeeded));
  await (unpacking ??= keepUnpackedPrograms());
}

async function keepCourseAndExtras() {
  await keepCourse();
  await keepGroups(groupsOf(languages));
}

/**
 * Does some work again after each failure of the network. Any other failure ends it.
 * @param {() => Promise<void>} work @param {() => boolean} [mustYield]
 */
function insist(work, mustYield) {
  const until = Date.now() + INSISTS_MS;
  return transfer.insist(work, (error) => {
    obstacle = obstacleOf(error);
    if (obstacle !== "network" || Date.now() > until || mustYield?.()) throw error;
  });
}

/** @param {unknown} error @returns {Obstacle} */
function obstacleOf(error) {
  if (error instanceof transfer.Absent) return "changed";
  return error instanceof DOMException && error.name === "QuotaExceededError" ? "room" : "network";
}

// Takes each unchanged file from the other builds, and the languages that were read in them.
async function inherit() {
  for (const cacheName of await otherBuilds()) {
    const [theirs, ours] = [await addressesIn(cacheName), await addressesIn()];
    for (const name of FINGERPRINTS.keys()) {
      const address = addressOf(name);
      if (MARKS[name] || ours.has(address) || !theirs.has(address)) continue;
      const answer = await find(address, cacheName);
      if (answer) await store(name, answer);
    }
    // Every release keeps this catalogue behind its programs and that language's lessons.
    for (const { language } of GROUPS) {
      if (language && theirs.has(addressOf(`texts/${language}.later.txt`))) languages.add(language);
    }
  }
}

async function install() {
  await insist(inherit);
  const replacesWholeBuild = worker.registration.active && languages.size > 0;
  if (replacesWholeBuild) {
    await insist(keepCourse);
    // The extras hold no build back, and the page will ask for them again.
    await keepGroups(groupsOf(languages)).catch(() => {});
    return;
  }
  // Nothing works offline yet, so this build answers as soon as it can show its page.
  await insist(() => keepGroups(groupsOf(languages).filter((group) => group.kind === "page")));
  worker.skipWaiting();
}

/** @param {unknown} error */
async function giveUp(error) {
  // Half a build would take the room that the student's work needs.
  if (obstacle === "room") await caches.delete(KEPT);
  // The page asks each second, and can hear of the obstacle only while this worker lives.
  await transfer.pause(2000);
  throw error;
}

async function activate() {
  // A newer build may be filling its cache, and will then remove the others itself.
  if (!worker.registration.installing && !worker.registration.waiting) {
    for (const cacheName of await otherBuilds()) await caches.delete(cacheName);
  }
  await worker.clients.claim();
}

let isKeeping = false;
// A lack of room or a changed host may last, and each attempt costs a download.
const rest = { ms: 2000, until: 0 };

async function goOnKeeping() {
  if (isKeeping || Date.now() < rest.until) return;
  isKeeping = true;
  try {
    // A newer build cannot take over while an event of this one lasts.
    await insist(keepCourseAndExtras, () => Boolean(worker.registration.waiting));
  } catch {
    if (obstacle === "network") return;
    rest.ms = Math.min(2 * rest.ms, 120_000);
    rest.until = Date.now() + rest.ms;
  } finally {
    isKeeping = false;
  }
}

/** @param {string} language @returns {Promise<KeepingReport>} */
async function report(language) {
  const kept = await addressesIn();
  /** @type {Set<NeededKind>} */
  const lacks = new Set();
  let [allBytes, lackingBytes, lacksExtras] = [0, 0, false];
  for (const group of groupsOf(new Set([language]))) {
    const lacking = lackingOf(group, kept).length;
    if (group.kind === "extras") {
      lacksExtras ||= lacking > 0;
      continue;
    }
    if (lacking) lacks.add(group.kind);
    allBytes += group.bytes;
    lackingBytes += group.bytes * lacking / Object.keys(group.files).length;
  }
  const percent = Math.floor(100 * (1 - lackingBytes / allBytes));
  return { lacks: [...lacks], lacksExtras, percent, obstacle };
}

/** @param {KeepingQuestion | "use" | "claim"} message @param {MessagePort} port */
async function hear(message, port) {
  if (message === "use") return worker.skipWaiting();
  if (message === "claim") return worker.clients.claim();
  // A page of version 1.0 asks otherwise, and would take any answer for "ready".
  if (!message.language) return;
  port.postMessage(await report(message.language));
  if (!message.keeps) return;
  languages.add(message.language);
  await goOnKeeping();
}

/** Other files of the same site may have addresses that are no UTF-8. @param {string} path */
function decoded(path) {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

/**
 * The name of the file that answers a request. The document stands in for the page of each lesson,
 * except when web/article.js fetches that page for its text.
 * @param {Request} request
 */
function nameOf(request) {
  const name = decoded(request.url.slice(scope.length).replace(/[?#].*/, ""));
  const stem = name.replace(/\.html$/, "");
  const isLessonPage = FINGERPRINTS.has(`lessons/${stem}.md`) || /^index\.\w\w$/.test(stem);
  return name === "index.html" || request.mode === "navigate" && isLessonPage ? DOCUMENT : name;
}

/**
 * A file for a teacher's copy of the page, which must not mix two builds.
 * @param {string} name
 */
async function asPublished(name) {
  const answer = await find(addressOf(name)) ?? await fetch(addressOf(name), { cache: "no-cache" });
  if (!answer.ok || await isOfThisBuild(name, await bytesOf(answer.clone()))) return answer;
  return new Response("", { status: 404 });
}

/** @param {FetchEvent} event */
async function answer(event) {
  const { request } = event;
  const name = nameOf(request);
  const address = addressOf(name);
  if (request.url.endsWith("?published") && FINGERPRINTS.has(name)) return asPublished(name);
  const kept = isProgram(name) && await find(address + UNPACKED) || await find(address);
  if (kept) return kept;
  if (isProgram(name)) {
    const shared = download(name);
    event.waitUntil(shared.kept.catch(() => {}));
    const coming = await shared.answer.catch(ignoreAbsent);
    if (coming) return coming.clone();
  }
  // A lesson in the words of another language is named after its text, so it fits any build.
  if (!/\/[0-9a-f]{8}\.md$/.test(name)) return fetch(request);
  const fetched = await transfer.open(address).catch(ignoreAbsent);
  if (!fetched) return new Response("", { status: 404 });
  await (await caches.open(KEPT)).put(address, fetched.clone()).catch(() => {});
  return fetched;
}

worker.addEventListener("install", (event) => event.waitUntil(install().catch(giveUp)));
worker.addEventListener("activate", (event) => event.waitUntil(activate()));
worker.addEventListener("message", (event) => event.waitUntil(hear(event.data, event.ports[0])));
worker.addEventListener("fetch", (event) => {
  const { method, url } = event.request;
  if (method === "GET" && url.startsWith(scope)) event.respondWith(answer(event));
});
