// What travels between computers in `cmi.suspend_data`: the progress, and one lesson's work. This
// script reads and writes the page's storage (web/page/src/storage), whose form never changes.

/** @import { Store } from "./scorm-storage.js" */
/** @typedef {{ file: string, steps: number, exam: boolean, ours: boolean }} Lesson */
/** @typedef {Record<string, number>} Progress Steps passed, by the lesson's file. */
/** @typedef {{ machine: string, text: string, key: string }} Typed */
/** @typedef {{ i?: { Text?: Typed, Key?: Typed }, o?: { text?: {} } }} Deed */
/** @typedef {{ t: number, d: Deed, s?: {}, c?: true }} Act */
/** @typedef {{ slot: string, head: string, now: string, record: string, acts: Act[] }} Work */
/** @typedef {{ progress: Progress, work?: Work }} Carried */

/** The characters that SCORM 1.2 promises to keep. */
const ROOM = 4096;
const CHUNK = 64;
const ATTACHED = "<!-- enxame-anexos ";
export const PROGRESS = "enxame.progress";

/** @param {string} slot @param {string | number} part */
const key = (slot, part) => `enxame.1/${slot}/${part}`;

/** The lesson's file of a slot, which may name a language. @param {string} slot */
export const fileOf = (slot) => slot.replace(/\.\w\w\.md$/, ".md");

/** @param {Store} store @returns {Progress} */
export function progressOf(store) {
  const lines = (store.getItem(PROGRESS) ?? "").matchAll(/^(.+) (\d+)$/gm);
  return Object.fromEntries([...lines].map(([, file, passed]) => [file, Number(passed)]));
}

/** The acts that ran something, as a text that grows with the work. @param {Work} work */
export const runs = (work) =>
  work.acts.filter((act) => act.s || !(act.d.i || act.d.o)).map((act) => act.t + " ").join("");

/** The steps that a work has passed. @param {Work} work */
export const stepsOf = (work) => Number(work.now.split(" ")[1] ?? 0);

/** The works that a lesson has here, in whatever language. @param {Store} store
 * @param {string} file @returns {Work[]} */
function worksOf(store, file) {
  const slots = Object.keys(store).flatMap((it) => /^enxame\.1\/(.+)\/head$/.exec(it)?.[1] ?? []);
  return slots.filter((slot) => fileOf(slot) === file).map((slot) => {
    const part = (/** @type {string | number} */ name) => store.getItem(key(slot, name)) ?? "";
    const acts = [];
    for (let k = 0; part(k); k++) acts.push(...JSON.parse(part(k)));
    return { slot, head: part("head"), now: part("now"), record: part("record"), acts };
  });
}

/** A lesson's work, if something was done in it. @param {Store} store @param {string} file */
export const workOf = (store, file) => worksOf(store, file).find(runs);

/** @param {Store} store @param {Work} work */
function put(store, { slot, acts, ...parts }) {
  for (const [name, text] of Object.entries(parts)) store.setItem(key(slot, name), text);
  for (let k = 0; k * CHUNK < acts.length; k++) {
    store.setItem(key(slot, k), JSON.stringify(acts.slice(k * CHUNK, (k + 1) * CHUNK)));
    store.setItem(key(slot, "last"), String(k));
  }
}

/**
 * Adds what the platform has to what this browser has. Of two works that went different ways, the
 * one with more steps goes on, and the other becomes the student's second work in that lesson.
 * @param {Store} store @param {Carried} carried
 * @returns {{ absent: number, isForked: boolean }} `absent` counts the lessons whose work is at
 *   another computer.
 */
export function take(store, { progress, work }) {
  const all = progressOf(store);
  let absent = 0;
  for (const [file, passed] of Object.entries(progress)) {
    const isHere = passed <= all[file] && workOf(store, file);
    if (!isHere && file !== fileOf(work?.slot ?? "")) absent++;
    all[file] = Math.max(passed, all[file] ?? 0);
  }
  store.setItem(PROGRESS, Object.entries(all).map((entry) => entry.join(" ") + "\n").join(""));
  const own = work && workOf(store, fileOf(work.slot));
  if (!work || own && runs(own).startsWith(runs(work))) return { absent, isForked: false };
  const isForked = !!own && !runs(work).startsWith(runs(own));
  if (isForked) {
    const second = stepsOf(own) > stepsOf(work) ? work : own;
    put(store, { ...second, slot: `${second.slot}@${second.acts.at(-1)?.t}` });
    if (second === work) return { absent, isForked };
  }
  for (const { slot } of worksOf(store, fileOf(work.slot))) {
    for (const it of Object.keys(store)) if (it.startsWith(key(slot, ""))) store.removeItem(it);
  }
  put(store, work);
  return { absent, isForked };
}

/** The number of a lesson's text, as `lesson::work::edition` has it. @param {string} text */
function edition(text) {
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

/** @param {BlobPart} data @param {GenericTransformStream} stream */
const through = (data, stream) => new Response(new Blob([data]).stream().pipeThrough(stream));

/** The text for the platform, or nothing if it has no room there. @param {Carried} carried */
export async function pack(carried) {
  const packed = through(JSON.stringify(carried), new CompressionStream("deflate"));
  const bytes = new Uint8Array(await packed.arrayBuffer());
  return bytes.length <= ROOM / 4 * 3 ? btoa(String.fromCharCode(...bytes)) : undefined;
}

/** Fails for a text that was cut or changed. @param {string} text @returns {Promise<Carried>} */
export async function unpack(text) {
  if (!text) return { progress: {} };
  const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  return through(bytes, new DecompressionStream("deflate")).json();
}
