// A student's session with a learning platform, through the API of SCORM 1.2.

/** @import { Lesson, Progress } from "./scorm-work.js" */
/** @typedef {"Initialize" | "GetValue" | "SetValue" | "Commit" | "Finish"} Call */
/** @typedef {Record<`LMS${Call}`, (...values: string[]) => unknown>} Api */

/** The API of a window around this one, or around the one that opened them.
 * @param {Window} own @returns {Api | undefined} */
export function findApi(own) {
  for (const first of [own, own.top?.opener]) {
    for (let at = first; at; at = at.parent === at ? null : at.parent) {
      try { if (at.API?.LMSInitialize) return at.API; } catch { /* It has another origin. */ }
    }
  }
}

/** Milliseconds as `HHHH:MM:SS`. @param {number} ms */
const timespan = (ms) =>
  String(Math.floor(ms / 3_600_000)).padStart(4, "0") + new Date(ms).toISOString().slice(13, 19);

export class Session {
  #api;
  #begun = performance.now();

  /** @param {Api | undefined} api */
  constructor(api) {
    this.#api = api;
    this.isOpen = this.#does("Initialize", "");
    this.student = this.#get("cmi.core.student_id");
    this.suspended = this.#get("cmi.suspend_data");
    this.score = Number(this.#get("cmi.core.score.raw")) || 0;
    /** A preview and a review change nothing. */
    this.counts = this.isOpen && this.#get("cmi.core.credit") !== "no-credit";
  }

  /** @param {string} name */
  #get(name) { return this.isOpen ? String(this.#api?.LMSGetValue(name) ?? "") : ""; }

  /** @param {Call} call @param {string[]} values */
  #does(call, ...values) {
    try { return String(this.#api?.[`LMS${call}`](...values)) === "true"; } catch { return false; }
  }

  /**
   * Sends status, score, time and `suspended`, and says whether the platform took them all. An exam
   * has no part in the score, because the page counts its skipped and wrong steps too.
   * @param {Lesson[]} lessons @param {Progress} progress
   */
  report(lessons, progress) {
    if (!this.counts) return false;
    const passed = (/** @type {Lesson} */ it) => Math.min(progress[it.file] ?? 0, it.steps);
    const scored = lessons.filter((it) => !it.exam);
    const steps = scored.reduce((sum, it) => sum + it.steps, 0);
    /** @type {Record<string, string | number>} */
    const core = { exit: "suspend", session_time: timespan(performance.now() - this.#begun) };
    if (steps) {
      const done = scored.reduce((sum, it) => sum + passed(it), 0);
      this.score = Math.max(this.score, Math.floor(100 * done / steps));
      Object.assign(core, { "score.min": 0, "score.max": 100, "score.raw": this.score });
    }
    if (!["completed", "passed"].includes(this.#get("cmi.core.lesson_status"))) {
      const isDone = lessons.every((it) => passed(it) === it.steps);
      core.lesson_status = isDone ? "completed" : "incomplete";
    }
    const values = Object.entries(core).map(([name, value]) => ["cmi.core." + name, String(value)]);
    values.push(["cmi.suspend_data", this.suspended]);
    const taken = values.map((value) => this.#does("SetValue", ...value));
    return this.#does("Commit", "") && taken.every(Boolean);
  }

  finish() {
    if (this.isOpen) this.#does("Finish", "");
    this.isOpen = this.counts = false;
  }
}
