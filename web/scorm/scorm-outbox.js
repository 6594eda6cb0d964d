// A student's progress and works, kept packed for the platform. Packing takes a moment, so it is
// done ahead of each report, and only for the lessons that have changed.
import { fit, pack, packAtOnce } from "./scorm-suspend.js";
import * as works from "./scorm-work.js";

/** @import { Store } from "./scorm-storage.js" */

export class Outbox {
  #store;
  /** The lesson in which something was done last stands first, and is the last to lack room. */
  #lessons;
  /** The packed works that are up to date, by their lessons' files.
   * @type {Map<string, Promise<string> | undefined>} */
  #packed = new Map();
  /** @type {string[]} */
  #parts = [];
  #packedState = "";

  /** @param {Store} store @param {works.Lesson[]} lessons */
  constructor(store, lessons) {
    this.#store = store;
    this.#lessons = lessons;
    store.watch((item) => this.#packed.delete(works.fileOf(works.slotOf(item) ?? "")));
  }

  /** @param {works.Lesson} lesson */
  putFirst(lesson) {
    this.#lessons = [lesson, ...this.#lessons.filter((other) => other !== lesson)];
  }

  /** Whether a command or a step has ended since the last packing. */
  get isStale() { return this.#state() !== this.#packedState; }

  #state() {
    const work = works.workOf(this.#store, this.#lessons[0]?.file, this.#lessons[0]?.exam);
    // The page writes a step's date, the progress and the lab's clock one after the other.
    const reached = work && [works.runs(work), works.stepsOf(work), work.record];
    return JSON.stringify([works.progressOf(this.#store), reached]);
  }

  /** @param {works.Lesson} lesson */
  #shortWork(lesson) {
    const work = works.workOf(this.#store, lesson.file, lesson.exam);
    return work && works.shortened(work, lesson);
  }

  /** @param {works.Lesson} lesson */
  #packedWork(lesson) {
    if (!this.#packed.has(lesson.file)) {
      const work = this.#shortWork(lesson);
      this.#packed.set(lesson.file, work && pack({ work }));
    }
    return this.#packed.get(lesson.file);
  }

  async pack() {
    const state = this.#state();
    try {
      const packedWorks = this.#lessons.flatMap((lesson) => this.#packedWork(lesson) ?? []);
      const progress = pack({ progress: works.progressOf(this.#store) });
      this.#parts = await Promise.all([progress, ...packedWorks]);
    } finally { this.#packedState = state; }
  }

  /** Adds what has happened since the last packing, for a page that is closing. */
  packTheRest() {
    if (!this.#parts.length || !this.isStale) return;
    this.#parts.push(packAtOnce({ progress: works.progressOf(this.#store) }));
    this.#parts.push(packAtOnce({ work: this.#shortWork(this.#lessons[0]) }));
  }

  /** @param {number} room */
  fit(room) { return fit(this.#parts, room); }
}
