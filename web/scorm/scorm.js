// Plays the page inside a learning platform (crates/teaching/authoring/src/scorm). The page stands in a
// frame of its own and knows nothing of SCORM: this script watches the storage that it lends it.
import { Outbox } from "./scorm-outbox.js";
import { PROBE, Session, findApi, serverAnswers } from "./scorm-platform.js";
import { Store, keep } from "./scorm-storage.js";
import { offerFullScreen, say, show } from "./scorm-strip.js";
import { unpack } from "./scorm-suspend.js";
import { sortByText } from "./scorm-texts.js";
import * as works from "./scorm-work.js";

const OPEN = "enxame.open";
/** The pause after a report that arrived, when only the time has changed, and after a lost one. */
const PAUSE_MS = { arrived: 60_000, lost: 5000 };
const root = document.documentElement;
/** @type {{ id: string, lessons: works.Lesson[] }} */
const { id, lessons } = JSON.parse(root.dataset.plan ?? "");

const api = findApi(window);
const session = new Session(api, serverAnswers);
const store = new Store();
const frame = Object.assign(document.createElement("iframe"), {
  title: document.title, lent: { localStorage: store, sessionStorage: new Store() },
});
const outbox = new Outbox(store, lessons);
session.suspend = (/** @type {number} */ room) => outbox.fit(room).text;

/** @param {string | null | undefined} slot */
function lessonOf(slot) {
  return lessons.find((it) => it.file === works.fileOf(slot ?? ""));
}

async function openStorage() {
  const tell = (/** @type {boolean} */ kept) => show("storage", !kept && say("scorm.no-storage"));
  // The next student at this browser would inherit what is kept under no name.
  if (!session.student.key) return show("storage", say("scorm.no-student"));
  const name = `${id} ${session.student.key}`;
  try {
    // Two tabs would write into each other's work, so the older one stops.
    const tabs = new BroadcastChannel(name);
    tabs.postMessage("");
    tabs.onmessage = () => {
      leave();
      frame.remove();
      show("platform", say("scorm.other-tab"));
    };
    await keep(store, name, tell);
  } catch { tell(false); }
}

/** Takes what the platform has kept, and gives the lesson in which something was done last. */
async function resume() {
  const carried = await unpack(session.suspended).catch(() => undefined);
  sortByText(store, lessons, carried?.works ?? []);
  if (!carried) return void show("damaged", say("scorm.damaged"));
  try {
    carried.works = carried.works.map((work) => works.withText(work, lessonOf(work.slot)));
    const { absent, isForked } = works.take(store, carried);
    show("absent", absent > 0 && say("scorm.absent").replace("{lessons}", String(absent)));
    show("forked", isForked && say("scorm.forked"));
    const latestLast = carried.works.flatMap((work) => lessonOf(work.slot) ?? []).reverse();
    for (const lesson of latestLast) outbox.putFirst(lesson);
    return latestLast.at(-1);
  } catch { show("damaged", say("scorm.damaged")); }
}

function nameStudent() {
  try {
    frame.toggleAttribute("data-named", works.nameStudent(store, lessons, session.student));
  } catch { /* The page sets a damaged work aside, and asks for the name itself. */ }
}

/** Opens a lesson, or else the course's home. @param {string | undefined} file */
function go(file) {
  frame.src = "index.html" + (file ? "?licao=" + encodeURIComponent(file) : "");
}

/** @param {boolean} hasArrived */
function showReport(hasArrived) {
  const sentences = [];
  if (hasArrived && session.sentScore !== undefined) {
    sentences.push(say("scorm.score").replace("{score}", String(session.sentScore)));
  }
  if (lessons.some((lesson) => lesson.exam)) sentences.push(say("scorm.exam"));
  show("score", sentences.join(" "));
  show("platform", !hasArrived && say("scorm.not-sent"));
  const { text, leftOut } = outbox.fit(session.room);
  const noRoom = leftOut > 0 && say("scorm.no-room").replace("{lessons}", String(leftOut));
  show("room", text ? noRoom : say("scorm.not-carried"));
}

let nextReportAt = 0;
let isReporting = false;
let hasNews = false;

// News that come while a report is on its way are sent behind it.
async function report() {
  hasNews = true;
  if (isReporting) return;
  isReporting = true;
  nextReportAt = Infinity;
  let hasArrived = false;
  try {
    while (hasNews) {
      hasNews = false;
      session.count(lessons, works.progressOf(store));
      hasArrived = await session.report();
      if (session.counts) showReport(hasArrived);
    }
  } finally {
    isReporting = false;
    nextReportAt = performance.now() + (hasArrived ? PAUSE_MS.arrived : PAUSE_MS.lost);
  }
}

function followOpenLesson() {
  const open = lessonOf(store.getItem(OPEN));
  if (open && works.workOf(store, open.file)) outbox.putFirst(open);
}

// The report is not awaited, so that a slow network never holds up the next packing.
async function save() {
  if (!session.counts) return;
  followOpenLesson();
  if (!outbox.isStale && performance.now() < nextReportAt) return;
  try { await outbox.pack(); } finally { report(); }
}

let saving = Promise.resolve();

// One save follows the other, so that an older one never has the last word.
function saveNext() {
  saving = saving.then(save).catch(() => show("room", say("scorm.not-carried")));
}

function leave() {
  try {
    session.count(lessons, works.progressOf(store));
    followOpenLesson();
    outbox.packTheRest();
  } finally { session.finish(); }
}

new Promise((onmessage, onerror) => {
  Object.assign(new Worker(PROBE), { onmessage, onerror });
}).catch(() => show("worker", say("scorm.no-worker")));
if (!api) show("platform", say("scorm.no-api"));
else if (!session.isOpen) show("platform", say("scorm.no-session"));
else if (!session.counts && session.isReview) show("platform", say("scorm.review"));
else if (!session.counts) show("platform", say("scorm.no-credit"));
await openStorage();
const latest = await resume();
nameStudent();

if (!store.getItem("enxame.language")) store.setItem("enxame.language", root.lang);
const isUnfinished = latest && (works.progressOf(store)[latest.file] ?? 0) < latest.steps;
go(lessons.length === 1 ? lessons[0].file : isUnfinished ? latest.file : undefined);
document.body.append(frame);
offerFullScreen(frame);
show("start", false);

works.watchSteps(store, saveNext);
setInterval(saveNext, 2000);
saveNext();
addEventListener("pagehide", leave);
// A session that has ended cannot go on when Back brings this document to life again.
addEventListener("pageshow", (event) => event.persisted && location.reload());
