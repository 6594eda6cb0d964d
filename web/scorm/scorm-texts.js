// Packages with one title share a storage, and may give different lessons one name. So before the
// page starts, only work in this activity's texts stays under its lessons' names. Any other is kept
// under a name of its text, where the student finds it and its own package takes it back.
import * as works from "./scorm-work.js";

/** @import { Store } from "./scorm-storage.js" */

/** `lesson::format::bundle::kept_as` puts this into the name of each teacher's lesson. */
const COURSE_SEPARATOR = "--";

/** web/page/src/lessons/own_course.rs gives imported work this name too. @param {number} edition */
const apart = (edition) => `text-${edition}.md`;

/** @param {works.Work} work @returns {number} */
function editionOf(work) {
  const { edition, text } = JSON.parse(work.head);
  return edition ?? Number(works.edition(text ?? ""));
}

/** @param {Store} store @param {string} slot */
const itemsOf = (store, slot) => Object.keys(store).filter((item) => works.slotOf(item) === slot);

/** @param {Store} store @param {string} slot */
function clear(store, slot) {
  for (const item of itemsOf(store, slot)) store.removeItem(item);
}

/** Moves a work into an empty slot of another file.
 * @param {Store} store @param {works.Work} work @param {string} file */
function move(store, { slot, head }, file) {
  // What follows the file's name also tells whether a work is only looked at.
  let target = file + slot.slice(works.fileOf(slot).length);
  for (let number = 2; store.getItem(works.key(target, "head")); number++) {
    target = slot.match(/@.*-/) ? `${target}@${number}` : `${file}@${number}`;
  }
  clear(store, target);
  for (const item of itemsOf(store, slot)) {
    const part = item.slice(works.key(slot, "").length);
    store.setItem(works.key(target, part), store.getItem(item) ?? "");
  }
  clear(store, slot);
  store.setItem(works.key(target, "head"), head);
}

/** Whether a lesson was only opened. @param {Store} store @param {works.Work} work */
const isUntouched = (store, work) =>
  !works.runs(work) && !works.studentOf(work) && !store.getItem(works.key(work.slot, "unsaved"));

/** @param {Store} store @param {string} file @param {number[]} editions */
function sortLesson(store, file, editions) {
  const all = works.worksOf(store, file);
  const foreign = all.filter((work) => !editions.includes(editionOf(work)));
  // The slot that holds a text for the others may be about to go.
  if (foreign.length) {
    for (const { slot, head } of all) store.setItem(works.key(slot, "head"), head);
  }
  for (const work of foreign) {
    if (isUntouched(store, work)) clear(store, work.slot);
    else move(store, work, apart(editionOf(work)));
  }
  for (const edition of editions) {
    for (const work of works.worksOf(store, apart(edition))) move(store, work, file);
  }
}

/**
 * Leaves the work and the progress that belong to this activity. Its texts are those of the
 * package, and those that the platform's works name, which an earlier package of it had.
 * @param {Store} store @param {works.Lesson[]} lessons @param {works.Work[]} carried
 */
export function sortByText(store, lessons, carried) {
  const ours = Object.entries(works.progressOf(store));
  const progress = Object.fromEntries(ours.filter(([file]) => !file.includes(COURSE_SEPARATOR)));
  for (const { file, text } of lessons) {
    if (!text) continue;
    try {
      const own = Number(works.edition(text));
      const former = carried.filter((work) => works.fileOf(work.slot) === file).map(editionOf);
      sortLesson(store, file, [own, ...former]);
      const attempts = works.attemptsOf(store, file).filter((work) => editionOf(work) === own);
      const passed = Math.max(0, ...attempts.map(works.stepsOf));
      if (passed) progress[file] = passed;
    } catch { /* The page sets a damaged work aside. */ }
  }
  works.setProgress(store, progress);
}
