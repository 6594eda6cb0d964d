// Plays the page inside a learning platform (crates/teaching/author/src/scorm.rs). The page stands in a
// frame of its own and knows nothing of SCORM: this script watches the storage that it lends it.
import { Session, findApi } from "./scorm-platform.js";
import { Store, keep } from "./scorm-storage.js";
import * as works from "./scorm-work.js";

const OPEN = "enxame.open";
const root = document.documentElement;
/** @type {{ id: string, lessons: works.Lesson[] }} */
const { id, lessons } = JSON.parse(root.dataset.plan ?? "");
const catalogue = await fetch(`texts/${root.lang.split("-")[0]}.later.txt`);
if (!catalogue.ok) throw new Error(catalogue.status + " " + catalogue.url);
const texts = (await catalogue.text()).split("\n");
/** @param {string} key */
const say = (key) => texts.find((it) => it.startsWith(key + " = "))?.slice(key.length + 3) ?? key;

/** Shows one sentence on a topic, or none. @param {string} topic @param {string | false} text */
function show(topic, text) {
  const line = document.querySelector(`[data-topic=${topic}]`) ?? document.createElement("p");
  if (!text) return line.remove();
  if (line.textContent === text) return;
  line.setAttribute("data-topic", topic);
  line.textContent = text;
  document.querySelector("[role=status]")?.append(line);
}

const api = findApi(window);
const session = new Session(api);
const store = new Store();
const frame = Object.assign(document.createElement("iframe"), {
  title: document.title, lent: { localStorage: store, sessionStorage: new Store() },
});
/** The lesson whose work travels: the last one in which something was done. */
let current = /** @type {works.Lesson | undefined} */ (undefined);

/** @param {string | null | undefined} slot */
function lessonOf(slot) {
  return lessons.find((it) => it.file === works.fileOf(slot ?? ""));
}

async function openStorage() {
  const tell = (/** @type {boolean} */ kept) => show("storage", !kept && say("scorm.no-storage"));
  // The next student at this browser would inherit what is kept under no name.
  if (!session.student) return show("storage", say("scorm.no-student"));
  const name = `${id} ${session.student}`;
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

async function resume() {
  try {
    const carried = await works.unpack(session.suspended);
    const { absent, isForked } = works.take(store, carried);
    current = lessonOf(carried.work?.slot);
    show("absent", absent > 0 && say("scorm.absent").replace("{lessons}", String(absent)));
    show("forked", isForked && say("scorm.forked"));
  } catch { show("damaged", say("scorm.damaged")); }
}

function report() {
  if (!session.counts) return;
  const isTaken = session.report(lessons, works.progressOf(store));
  const score = say("scorm.score").replace("{score}", String(session.score));
  const exam = lessons.some((it) => it.exam) ? say("scorm.exam") : "";
  show("platform", !isTaken && say("scorm.refused"));
  show("score", isTaken && lessons.some((it) => !it.exam) ? `${score} ${exam}` : exam);
}

/** Opens a lesson, or else the course's home. @param {string | undefined} file */
function go(file) {
  frame.src = "index.html" + (file ? "?licao=" + encodeURIComponent(file) : "");
}

// The page opens a work from a file beside the student's own, where no step counts. One that is
// further was brought from another computer, and takes the lesson's place.
function adopt() {
  const open = store.getItem(OPEN) ?? "";
  const [slot, beside] = open.split("@");
  const brought = beside && lessonOf(slot) ? works.workOf(store, open) : undefined;
  const own = brought && works.workOf(store, works.fileOf(slot));
  const isFurther = brought && (!own || works.stepsOf(brought) > works.stepsOf(own) ||
    works.runs(brought).startsWith(works.runs(own)));
  show("beside", !!brought && !isFurther && say("scorm.beside"));
  if (!isFurther) return;
  works.take(store, { progress: {}, work: { ...brought, slot } });
  store.setItem(OPEN, slot);
  go(slot);
}

let [saved, savedAt, saving] = ["", 0, Promise.resolve()];

// Reports when a command or a step has ended, and once a minute for the time.
async function save() {
  if (!session.counts) return;
  adopt();
  const open = lessonOf(store.getItem(OPEN));
  if (open && works.workOf(store, open.file)) current = open;
  const [progress, work] = [works.progressOf(store), works.workOf(store, current?.file ?? "")];
  const state = JSON.stringify([progress, work && works.runs(work), work?.record]);
  if (state === saved && performance.now() - savedAt < 60_000) return;
  [saved, savedAt] = [state, performance.now()];
  try {
    const short = work && current && works.shortened(work, current);
    const whole = await works.pack({ progress, work: short });
    const text = whole ?? await works.pack({ progress });
    session.suspended = text ?? session.suspended;
    show("room", !whole && (text ? say("scorm.no-room") : say("scorm.not-carried")));
  } finally { report(); }
}

// One save follows the other, so that an older one never has the last word.
function saveNext() {
  saving = saving.then(save).catch(() => show("room", say("scorm.not-carried")));
}

function leave() {
  report();
  session.finish();
}

new Promise((onmessage, onerror) => {
  Object.assign(new Worker("scorm-probe.js"), { onmessage, onerror });
}).catch(() => show("worker", say("scorm.no-worker")));
if (!api) show("platform", say("scorm.no-api"));
else if (!session.isOpen) show("platform", say("scorm.no-session"));
else if (!session.counts) show("platform", say("scorm.no-credit"));
await openStorage();
await resume();

if (!store.getItem("enxame.language")) store.setItem("enxame.language", root.lang);
const isUnfinished = current && (works.progressOf(store)[current.file] ?? 0) < current.steps;
go(lessons.length === 1 ? lessons[0].file : isUnfinished ? current?.file : undefined);
document.body.prepend(frame);
show("start", false);

store.watch((key) => key === works.PROGRESS && saveNext());
setInterval(saveNext, 2000);
saveNext();
addEventListener("pagehide", leave);
// A session that has ended cannot go on when Back brings this document to life again.
addEventListener("pageshow", (event) => event.persisted && location.reload());
