// Keeps the page for a browser without a network.
//
// `cargo xtask` writes three constants above this text: BUILD, which is another for every other
// page; FILES, all that every reader needs, the page itself first; and LANGUAGES, the further files
// of each language. A new build waits beside the old one until a person asks for it: nobody's
// laboratory is swapped while it is open.
const MINE = "enxame " + registration.scope + " ";
const KEPT = MINE + BUILD;
const isNamed = (file) => /-[0-9a-f]{16}[._]/.test(file);

async function keep() {
  const cache = await caches.open(KEPT);
  const [top, ...others] = FILES;
  await cache.put(top, await page(top));
  // One after the other, in this order: what the page itself is waiting for is not held up.
  for (const file of others) {
    // A name with a fingerprint never changes its bytes: whatever the browser has of it will do, also
    // from an installation that a bad line ended.
    if (!isNamed(file)) await cache.add(new Request(file, { cache: "no-cache" }));
    else if (!await cache.match(file)) await cache.add(file);
  }
  // A new build must open without a network in each language in which an older one did. Only the
  // later catalogue tells which those are, since every reader has two of the main ones.
  const older = (await caches.keys()).filter((name) => name.startsWith(MINE));
  for (const tag of Object.keys(LANGUAGES)) {
    const had = older.map((cacheName) => caches.match(`./texts/${tag}.later.txt`, { cacheName }));
    if ((await Promise.all(had)).some(Boolean)) await keepLanguage(tag);
  }
}

async function keepLanguage(tag) {
  const cache = await caches.open(KEPT);
  const lacking = [];
  for (const file of LANGUAGES[tag] ?? []) if (!await cache.match(file)) lacking.push(file);
  // The texts of a newer build do not fit this one's programs.
  if (lacking.length) await page(FILES[0]);
  for (const file of lacking) await cache.add(new Request(file, { cache: "no-cache" }));
}

// A host may still have the page of an older build, whose parts are gone. Then nothing is kept, and
// the browser tries again at the next visit.
async function page(address) {
  const answer = await fetch(address, { cache: "no-cache" });
  const text = await answer.clone().text();
  if (!answer.ok || !FILES.filter(isNamed).every((file) => text.includes(file))) {
    throw new Error("the page is not of this build");
  }
  return answer;
}

async function clear() {
  const old = (await caches.keys()).filter((name) => name.startsWith(MINE) && name !== KEPT);
  await Promise.all(old.map((name) => caches.delete(name)));
  await clients.claim();
}

// The page is kept once, and stands in for the page of each lesson in each language.
const LESSONS = new Set([FILES, ...Object.values(LANGUAGES)].flat());
function isLessonPage(address) {
  const name = address.slice(registration.scope.length).replace(/(\.html)?([?#].*)?$/, "");
  return LESSONS.has(`./lessons/${name}.md`) || /^index\.\w\w$/.test(name);
}

async function answer(request) {
  const cache = await caches.open(KEPT);
  // Some hosts send `/index.html` to `/`: the page is kept under one of its names.
  const address = request.url.replace(/\/index\.html(?=[?#]|$)/, "/");
  // web/article.js fetches a lesson's real page for its text.
  const isPage = request.mode === "navigate" && isLessonPage(address);
  const kept = await cache.match(isPage ? FILES[0] : address, { ignoreSearch: true });
  if (kept) return kept;
  const fetched = await fetch(request);
  // A lesson in the words of another language is named after its text, so it fits any build.
  if (fetched.ok && /\/[0-9a-f]{8}\.md$/.test(address)) await cache.put(address, fetched.clone());
  return fetched;
}

addEventListener("install", (event) => event.waitUntil(keep()));
addEventListener("activate", (event) => event.waitUntil(clear()));
addEventListener("message", (event) => {
  if (event.data === "use") skipWaiting();
  else event.waitUntil(keepLanguage(event.data.keep).then(() => event.ports[0].postMessage("")));
});
addEventListener("fetch", (event) => {
  const { method, url } = event.request;
  if (method === "GET" && url.startsWith(registration.scope)) {
    event.respondWith(answer(event.request));
  }
});
