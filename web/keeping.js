// Has the service worker (web/sw.js) keep the course, and tells the sign (web/sign.js) how far it is.
//
// A browser may end a service worker or empty its cache at any time. So the page keeps asking the
// worker for a report, and has it fetch whatever is missing.
//
// An older worker lets through the page of a lesson that it does not know, and would give it old
// texts. That page shows its article until the new build is whole, and then loads again. If the new
// build cannot be kept, the page removes the older worker, and the course needs a network.
//
// A link may also name a lesson that the kept build lacks. The page then keeps that address, takes
// a newer build without a question, and loads again.
const root = document.documentElement;

// The time between two questions: while the course is not ready, while only the extras or a newer
// build are open, and when nothing is.
const BUSY_MS = 1000;
const CALM_MS = 4000;
const IDLE_MS = 60_000;
// A worker that was ended gives no answer at all.
const ANSWER_MS = 10_000;

/** @type {KeepingReport} */
const NOTHING = { lacks: ["page", "simulator", "tools", "lessons"], percent: 0 };

const firstController = navigator.serviceWorker?.controller;

let pauseMs = BUSY_MS;
// This ends the pause between two questions.
let wake = () => {};

// The search for the host's present build.
const search = {
  isDone: false,
  isUnderWay: false,
  restMs: 2000,
  notBefore: 0,
  /** @type {Obstacle | undefined} */
  obstacle: undefined,
};

// A page that has loaded again for its link leaves this mark in its tab. It does not do so twice in
// a row, because a host may seem to have a newer build each time.
const RELOADED = `enxame.reloaded ${location.href}`;
const mayReloadForLink = !takeReloadMark();

/** The address of a link that this build cannot open. @type {string | undefined} */
let unmetLink;
// A student who has gone to another view no longer waits for her link.
const isLinkAwaited = () => unmetLink === location.href;

/** Removes the mark, and says whether it was there. Without a storage it may have been. */
function takeReloadMark() {
  try {
    const isMarked = sessionStorage.getItem(RELOADED) !== null;
    sessionStorage.removeItem(RELOADED);
    return isMarked;
  } catch {
    return true;
  }
}

function reloadForLink() {
  if (!isLinkAwaited() || navigator.serviceWorker.controller === firstController) return;
  sessionStorage.setItem(RELOADED, "");
  location.reload();
}

function awaitBuildForLink() {
  // A page without a worker came from the host, so it is of the newest build.
  if (!firstController || !mayReloadForLink) return;
  unmetLink = location.href;
  // A student who has run a command meanwhile is asked before her lab is swapped.
  addEventListener("keydown", ({ key }) => { if (key === "Enter") unmetLink = undefined; }, true);
  navigator.serviceWorker.addEventListener("controllerchange", reloadForLink);
  reloadForLink();
}

/** @param {boolean} isBuildComing */
function showWaitForLink(isBuildComing) {
  if (isBuildComing && isLinkAwaited()) strip("link-waits", say("script.link-waits"));
  else document.querySelector(".link-waits")?.remove();
}

/** @param {KeepingReport | undefined} report */
const isReady = (report) => report?.lacks.length === 0;

async function ownRegistration() {
  const registration = await navigator.serviceWorker.getRegistration();
  // A site in a folder above this one may have a worker too.
  return registration?.scope === new URL(".", location.href).href ? registration : undefined;
}

/** @param {ServiceWorker | null | undefined} worker @returns {Promise<KeepingReport | undefined>} */
async function ask(worker) {
  if (!worker || worker.state === "redundant") return undefined;
  const { port1, port2 } = new MessageChannel();
  const keeps = pauseMs !== IDLE_MS && worker.state !== "installing";
  /** @type {KeepingQuestion} */
  const question = { language: root.lang.split("-")[0], keeps };
  worker.postMessage(question, [port2]);
  const answered = new Promise((done) => { port1.onmessage = (event) => done(event.data); });
  // The worker of version 1.0 answers with an empty text.
  return await Promise.race([answered, transfer.pause(ANSWER_MS)]) || undefined;
}

/** Waits for the end of an installation, and says whether it worked. @param {ServiceWorker} worker */
async function installs(worker) {
  while (worker.state === "installing") await new Promise((done) => { worker.onstatechange = done; });
  return worker.state !== "redundant";
}

/** A browser reports a script that did not come as a TypeError. @param {unknown} error */
function obstacleOf(error) {
  if (!(error instanceof DOMException)) return "network";
  if (error.name === "QuotaExceededError") return "room";
  return ["SecurityError", "NotSupportedError"].includes(error.name) ? "refused" : "network";
}

/**
 * Asks the host for its service worker, and gives it if it is a new one.
 * @param {ServiceWorkerRegistration | undefined} known
 */
async function beginInstalling(known) {
  if (known?.active) {
    await known.update();
    return known.installing;
  }
  // The HTTP cache may hold an error in the place of the script that the worker imports.
  return (await navigator.serviceWorker.register("./sw.js", { updateViaCache: "none" })).installing;
}

/** @param {ServiceWorkerRegistration | undefined} known */
async function searchBuild(known) {
  if (search.isUnderWay || Date.now() < search.notBefore) return;
  search.isUnderWay = true;
  try {
    const installing = known?.installing ?? await beginInstalling(known);
    if (search.obstacle === "network") search.obstacle = undefined;
    wake();
    search.isDone = !installing || await installs(installing);
    if (search.isDone) search.obstacle = undefined;
    // The host has answered, so asking again soon would only repeat its answer.
    search.notBefore = Date.now() + search.restMs;
    search.restMs = Math.min(2 * search.restMs, 120_000);
    wake();
  } catch (error) {
    search.obstacle = obstacleOf(error);
  } finally {
    search.isUnderWay = false;
  }
}

/** @param {ServiceWorkerRegistration} registration */
function reloadInNewerBuild({ waiting }) {
  // Another tab may have taken it.
  if (!waiting) return location.reload();
  navigator.serviceWorker.addEventListener("controllerchange", () => location.reload());
  waiting.postMessage("use");
}

/** A page that came from the host is of the newer build already, so nobody needs to be asked.
 * @param {ServiceWorkerRegistration} registration */
function offerNewerBuild(registration) {
  if (article.isOfNewerBuild || !navigator.serviceWorker.controller) {
    registration.waiting?.postMessage("use");
    return;
  }
  if (isLinkAwaited()) {
    // The build that waits may be last week's, so the host is heard first.
    const isNewest = !registration.installing && (search.isDone || search.obstacle);
    if (isNewest) registration.waiting?.postMessage("use");
    return;
  }
  strip("newer", say("script.newer"), say("script.use-newer"), () => reloadInNewerBuild(registration));
}

/** No newer build is on its way, so the page settles with the kept one.
 * @param {ServiceWorkerRegistration} registration */
async function settle(registration) {
  // A forced reload leaves a page outside its worker.
  if (search.isDone && !navigator.serviceWorker.controller) registration.active?.postMessage("claim");
  const isHopeless = search.isDone || (search.obstacle ?? "network") !== "network";
  if (!article.isOfNewerBuild || !isHopeless) return;
  if (registration.active === firstController) await registration.unregister();
  location.reload();
}

// Asks the workers once, and gives the time until they should be asked again.
async function look() {
  const language = root.lang;
  const registration = await ownRegistration();
  const { active, waiting, installing } = registration ?? {};
  const [ofActive, ofWaiting, ofInstalling] = await Promise.all([active, waiting, installing].map(ask));
  if (root.lang !== language) return 0;

  // Any obstacle but the network ends an installation, and stays in view while the next one tries.
  if (ofInstalling && (ofInstalling.obstacle || search.obstacle === "network")) {
    search.obstacle = ofInstalling.obstacle;
  }
  // The waiting build takes over when the last tab closes, so the course is ready only if it is.
  const report = (isReady(ofActive) ? ofWaiting : undefined) ?? ofActive ??
    { ...NOTHING, obstacle: search.obstacle };
  offlineSign.show(report);
  showWaitForLink(Boolean(installing ?? waiting));

  if (!active || report.obstacle === "changed") search.isDone = false;
  if (!search.isDone) searchBuild(registration);
  if (registration && isReady(ofWaiting)) offerNewerBuild(registration);
  if (registration && !registration.waiting && !registration.installing) await settle(registration);

  if (!isReady(report) || installing || article.isOfNewerBuild) return BUSY_MS;
  return report.lacksExtras || !search.isDone ? CALM_MS : IDLE_MS;
}

// The student's first command gets the line and the processor first. The wait has a limit, because
// that command may be stuck without a network.
async function giveWayToFirstAnswer() {
  for (let pauses = 0; pauses < 4; pauses++) {
    await transfer.pause(BUSY_MS);
    if (!("unanswered" in root.dataset)) return;
  }
}

async function watch() {
  navigator.serviceWorker.addEventListener("controllerchange", () => wake());
  for (const kind of ["online", "offline", "focus", "visibilitychange"]) {
    addEventListener(kind, () => wake());
  }
  await giveWayToFirstAnswer();
  for (;;) {
    const woken = new Promise((done) => { wake = () => done(undefined); });
    pauseMs = await look().catch(showFailure);
    await Promise.race([woken, transfer.pause(pauseMs)]);
  }
}

/** @param {unknown} error */
function showFailure(error) {
  offlineSign.show({ ...NOTHING, obstacle: obstacleOf(error) });
  return CALM_MS;
}

/** @returns {KeepingReport | undefined} The report of a page that can have no service worker. */
function lastingReport() {
  if ("oneFile" in globalThis) return { lacks: [], percent: 100 };
  if (!isSecureContext) return { ...NOTHING, obstacle: "insecure" };
  return navigator.serviceWorker ? undefined : { ...NOTHING, obstacle: "refused" };
}

let isBegun = false;

/** @type {typeof keeping} */
const offered = {
  begin() {
    // A page for development, a live preview and a SCORM package are not kept.
    const isPublished = "published" in root.dataset || "oneFile" in globalThis;
    if (isBegun || !isPublished) return;
    isBegun = true;
    const lasting = lastingReport();
    if (lasting) wake = () => offlineSign.show(lasting);
    else watch();
    wake();
  },
  lookAgain: () => wake(),
  awaitBuildForLink,
};
Object.assign(globalThis, { keeping: offered });
