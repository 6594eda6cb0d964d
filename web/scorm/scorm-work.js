// What travels between computers in `cmi.suspend_data`: the progress, and the lessons' works. This
// script reads and writes the page's storage (web/page/src/storage), whose form never changes.

/** @import { Store } from "./scorm-storage.js" */
/** @typedef {{ file: string, steps: number, exam: boolean, ours: boolean, text?: string }} Lesson */
/** @typedef {Record<string, number>} Progress Steps passed, by the lesson's file. */
/** @typedef {{ machine: string, text: string, key: string }} Typed */
/** @typedef {{ i?: { Text?: Typed, Key?: Typed }, o?: { text?: {} } }} Deed */
/** @typedef {{ t: number, d: Deed, s?: {}, c?: true }} Act */
/** @typedef {{ slot: string, head: string, now: string, record: string, acts: Act[] }} Work */
/** @typedef {{ progress: Progress, works: Work[] }} Carried */
/** @typedef {{ name: string, key: string }} Student */
/** @typedef {{ standing: string, taken_up_ms: number, opened_ms: number, is_chosen: boolean }} Note */

const NAME = "enxame.name";
const KEY = "enxame.key";
const CHUNK = 64;
const ATTACHED = "<!-- enxame-anexos ";
const PROGRESS = "enxame.progress";
/** The standings of a student's own attempts (web/page/src/storage/rule/mod.rs). */
const OWN = ["UnderWay", "Left", "Brought", "Spare"];

/** @param {string} slot @param {string | number} part */
export const key = (slot, part) => `enxame.1/${slot}/${part}`;

/** The slot to which an item of the storage belongs, if any. @param {string} item */
export const slotOf = (item) => /^enxame\.1\/(.+)\/\w+$/.exec(item)?.[1];

/** A slot without the id of a further attempt. @param {string} slot */
const firstSlot = (slot) => slot.replace(/\.md@.*/, ".md");

/** The lesson's file of a slot, which may name a language. @param {string} slot */
export const fileOf = (slot) => firstSlot(slot).replace(/\.\w\w\.md$/, ".md");

/** @param {Store} store @returns {Progress} */
export function progressOf(store) {
  const lines = (store.getItem(PROGRESS) ?? "").matchAll(/^(.+) (\d+)$/gm);
  return Object.fromEntries([...lines].map(([, file, passed]) => [file, Number(passed)]));
}

/** @param {Store} store @param {Progress} progress */
export function setProgress(store, progress) {
  store.setItem(PROGRESS, Object.entries(progress).map((entry) => entry.join(" ") + "\n").join(""));
}

/** The acts that ran something, as a text that grows with the work. @param {Work} work */
export const runs = (work) =>
  work.acts.filter((act) => act.s || !(act.d.i || act.d.o)).map((act) => act.t + " ").join("");

/** The steps that a work has passed. @param {{ now: string }} work */
export const stepsOf = (work) => Number(work.now.split(" ")[1] ?? 0);

/** Tells when the progress or a lab's clock notes a step. @param {Store} store
 * @param {() => void} tell */
export function watchSteps(store, tell) {
  let steps = 0;
  store.watch((item) => {
    const before = steps;
    if (item.endsWith("/now")) steps = stepsOf({ now: store.getItem(item) ?? "" });
    if (item === PROGRESS || steps !== before) tell();
  });
}

/** @param {Store} store @param {string} slot @returns {Note} */
function noteOf(store, slot) {
  const standing = /\.md@.*-/.test(slot) ? "Unsorted" : "UnderWay";
  const unsaid = { standing, taken_up_ms: 0, opened_ms: 0, is_chosen: false };
  return JSON.parse(store.getItem(key(slot, "note")) ?? "null") ?? unsaid;
}

/** The works that a lesson has here, in whatever language, each with the text that they share.
 * @param {Store} store @param {string} file @returns {Work[]} */
export function worksOf(store, file) {
  const slots = Object.keys(store).flatMap((it) => /^enxame\.1\/(.+)\/head$/.exec(it)?.[1] ?? []);
  const works = slots.filter((slot) => fileOf(slot) === file).map((slot) => {
    const part = (/** @type {string | number} */ name) => store.getItem(key(slot, name)) ?? "";
    const acts = [];
    for (let k = 0; part(k); k++) acts.push(...JSON.parse(part(k)));
    return { slot, head: part("head"), now: part("now"), record: part("record"), acts };
  });
  const texts = works.flatMap((work) => JSON.parse(work.head).text ?? []);
  return works.map((work) => {
    const named = JSON.parse(work.head).edition;
    return withText(work, { text: texts.find((text) => named && Number(edition(text)) === named) });
  });
}

/** @param {Store} store @param {string} file */
export function attemptsOf(store, file) {
  return worksOf(store, file).filter((work) => OWN.includes(noteOf(store, work.slot).standing));
}

/** Who began an exam, or first signed a work. @param {Work} work @returns {Student | undefined} */
export const studentOf = (work) => JSON.parse(work.record || "{}").student ?? undefined;

/**
 * The attempt that counts, if one has begun: the best, and of an exam the chosen or the latest one.
 * An exam begins before its first command.
 * @param {Store} store @param {string} file
 */
export function workOf(store, file, isExam = false) {
  /** @param {Work} work */
  const worth = (work) => isExam ? Number(noteOf(store, work.slot).is_chosen) : stepsOf(work);
  /** @param {Work} work */
  const recency = (work) =>
    Math.max(noteOf(store, work.slot).taken_up_ms, JSON.parse(work.record || "{}").last?.ms ?? 0);
  const works = attemptsOf(store, file);
  works.sort((one, other) => worth(other) - worth(one) || recency(other) - recency(one));
  const counting = works.find(runs) ?? works.find(studentOf);
  return counting && { ...counting, slot: firstSlot(counting.slot) };
}

/** The name and the id under which work has begun here. An exam was drawn from them.
 * @param {Store} store @param {Lesson[]} lessons @returns {Student | undefined} */
function begunAs(store, lessons) {
  let hasBegun = false;
  for (const lesson of lessons) {
    const work = workOf(store, lesson.file, lesson.exam);
    if (!work) continue;
    if (lesson.exam && studentOf(work)) return studentOf(work);
    hasBegun = true;
  }
  const typed = { name: store.getItem(NAME) ?? "", key: store.getItem(KEY) ?? "" };
  return hasBegun && typed.name && typed.key ? typed : undefined;
}

/**
 * Tells the page who its student is, and says whether name and id are both the platform's.
 * @param {Store} store @param {Lesson[]} lessons @param {Student} ofPlatform
 */
export function nameStudent(store, lessons, ofPlatform) {
  const student = begunAs(store, lessons) ?? ofPlatform;
  if (student.name) store.setItem(NAME, student.name);
  store.setItem(KEY, student.key);
  if (!student.name || !student.key) return false;
  return student.name === ofPlatform.name && student.key === ofPlatform.key;
}

/** @param {Store} store @param {Work} work */
function put(store, { slot, acts, ...parts }) {
  for (const [name, text] of Object.entries(parts)) store.setItem(key(slot, name), text);
  for (let k = 0; k * CHUNK < acts.length; k++) {
    store.setItem(key(slot, k), JSON.stringify(acts.slice(k * CHUNK, (k + 1) * CHUNK)));
    store.setItem(key(slot, "last"), String(k));
  }
}

/**
 * Adds what the platform has to what this browser has.
 * @param {Store} store @param {Carried} carried
 * @returns {{ absent: number, isForked: boolean }} `absent` counts the lessons whose work is at
 *   another computer.
 */
export function take(store, { progress, works }) {
  const own = progressOf(store);
  const lessons = Object.entries(progress);
  // This comes first, because reading a damaged work throws.
  const best = lessons.map(([file, passed]) => [file, Math.max(passed, own[file] ?? 0)]);
  setProgress(store, { ...own, ...Object.fromEntries(best) });
  let absent = 0;
  for (const [file, passed] of lessons) {
    const isHere = passed <= own[file] && workOf(store, file);
    if (!isHere && !works.some((work) => fileOf(work.slot) === file)) absent++;
  }
  const forks = works.map((work) => takeWork(store, work));
  return { absent, isForked: forks.includes(true) };
}

/** Whether a work holds all of another one. A step may end without an act, while time passes.
 * @param {Work} work @param {Work} other */
function covers(work, other) {
  if (runs(work) === runs(other)) return stepsOf(work) >= stepsOf(other);
  return runs(work).startsWith(runs(other));
}

/**
 * Takes a work from elsewhere, and says whether it and this browser's went different ways. Then the
 * one with more steps goes on, and the other stays as a further attempt.
 * @param {Store} store @param {Work} work
 */
function takeWork(store, work) {
  const file = fileOf(work.slot);
  const attempts = attemptsOf(store, file);
  if (workOf(store, file) && attempts.some((own) => covers(own, work))) return false;
  // The slot that holds the lesson's text for the others may be about to go.
  for (const { slot, head } of worksOf(store, file)) store.setItem(key(slot, "head"), head);
  const forks = attempts.filter((own) => !covers(work, own));
  for (const { slot } of attempts) {
    for (const item of Object.keys(store)) {
      if (item.startsWith(key(slot, ""))) store.removeItem(item);
    }
  }
  const [best, ...further] = [work, ...forks].sort((one, other) => stepsOf(other) - stepsOf(one));
  const slot = firstSlot(best.slot);
  put(store, { ...best, slot });
  further.forEach((own, place) => put(store, { ...own, slot: `${firstSlot(own.slot)}@${place + 2}` }));
  store.setItem(key(slot, "note"), JSON.stringify({ ...noteOf(store, slot), opened_ms: Date.now() }));
  return forks.length > 0;
}

/** The number of a lesson's text, as `lesson::work::edition` has it. @param {string} text */
export function edition(text) {
  const lines = text.split(ATTACHED)[0].replace(/\r?\n$/, "").split(/\r?\n/);
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(lines.join("\0") + "\0")) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  }
  return hash >> 11n;
}

/** Joins keys to texts where the lab has allowed it, as `Work::to_link` does. @param {Act[]} all */
function joined(all) {
  /** @type {Act[]} */
  const acts = [];
  for (const { c: continues, ...act } of structuredClone(all)) {
    const [last, typed] = [acts.at(-1), act.d.i?.Text ?? act.d.i?.Key];
    const line = last?.d.i?.Text;
    if (continues && line?.text && line.machine === typed?.machine && !line.text.includes("\n")) {
      if (typed.key === "Backspace") line.text = [...line.text].slice(0, -1).join("");
      else line.text += typed.key === "Enter" ? "\n" : typed.text;
      acts[acts.length - 1] = { ...act, d: { i: { Text: line } } };
    } else acts.push(act);
  }
  return acts;
}

/** A work that names its lesson's text instead of holding it, as `Work::without_text` does.
 * @param {Work} work @param {Lesson} lesson @returns {Work} */
export function shortened(work, lesson) {
  const { text, edition: named } = JSON.parse(work.head);
  if (!text) return work;
  const language = lesson.ours && /^lang: (?!pt)(\w\w)/m.exec(text)?.[1];
  const slot = language ? lesson.file.replace(/md$/, language + ".md") : lesson.file;
  // The head stays a text, because a number of JavaScript would round its seed.
  const number = named ? "" : `,"edition":${edition(text)}`;
  const head = work.head.replace(`,"text":${JSON.stringify(text)}`, number);
  // The platform has little room, and an editor's keys make its texts again. That does not hold in
  // a work that has been given back its steps and files.
  const wasGivenBack = work.acts.some((act) => act.d.o && !act.d.o.text);
  const acts = wasGivenBack ? work.acts : work.acts.filter((act) => !act.d.o);
  return { ...work, slot, head, acts: joined(acts) };
}

/**
 * Gives a shortened work the text of the teacher's lesson again. The page does that only when it
 * opens the lesson, and a work that is handed in without it cannot be graded.
 * @param {Work} work @param {{ text?: string } | undefined} lesson @returns {Work}
 */
export function withText(work, lesson) {
  if (!lesson?.text || JSON.parse(work.head).text) return work;
  // The number of another edition stays, so that the page says that the text has changed.
  const head = work.head.replace(`,"edition":${edition(lesson.text)}`, "");
  return { ...work, head: `${head.slice(0, -1)},"text":${JSON.stringify(lesson.text)}}` };
}
