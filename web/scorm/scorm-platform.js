// A student's session with a learning platform, through the API of SCORM 1.2.

/** @import { Lesson, Progress } from "./scorm-work.js" */
/** @typedef {"Initialize" | "GetValue" | "SetValue" | "Commit" | "Finish"} Call */
/** @typedef {Record<`LMS${Call}`, (...values: string[]) => unknown>} Api */

const STATUS = "cmi.core.lesson_status";
const SCORE = "cmi.core.score.raw";
const SUSPENDED = "cmi.suspend_data";

/**
 * The characters of `suspend_data` that Moodle keeps by default, and that SCORM 1.2 promises. One
 * is left for the blank behind a text that is sent again.
 */
const ROOM = { usual: 64_000 - 1, promised: 4096 - 1 };

/** After so many refused commits in a row, a long `suspend_data` is taken for their cause. */
const MOST_REFUSALS = 2;

/** The smallest file of a package. */
export const PROBE = "scorm-probe.js";
const PATIENCE_MS = 15_000;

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

/** Whether the platform's server answers now. After a logout it answers with another page. */
export async function serverAnswers() {
  try {
    const signal = AbortSignal.timeout?.(PATIENCE_MS);
    const answer = await fetch(PROBE, { cache: "no-store", signal });
    return answer.ok && new URL(answer.url).pathname.endsWith(PROBE);
  } catch { return false; }
}

/** SCORM writes a name as "Silva, Ana". @param {string} name */
const firstNameFirst = (name) => name.replace(/^([^,]*),\s*([^,]*)$/, "$2 $1").trim();

export class Session {
  #api;
  #serverAnswers;
  #begun = performance.now();
  /** The platform had the attempt as ended, and no report takes that back. */
  #hadEnded;
  #isDone = false;
  /** A package of exams alone has no score. @type {number | undefined} */
  #score;
  #serverHasAnswered = false;
  /** The last commit may not have reached the server. */
  #isInDoubt = false;
  #refusals = 0;

  room = ROOM.usual;
  /** The last score that is known to have reached the server. @type {number | undefined} */
  sentScore;
  /** Gives the `suspend_data` for a room, if any. @type {(room: number) => string | undefined} */
  suspend = () => undefined;

  /** @param {Api | undefined} api @param {() => Promise<boolean>} serverAnswers */
  constructor(api, serverAnswers) {
    this.#api = api;
    this.#serverAnswers = serverAnswers;
    this.isOpen = this.#does("Initialize", "");
    this.student = {
      name: firstNameFirst(this.#get("cmi.core.student_name")),
      key: this.#get("cmi.core.student_id"),
    };
    this.suspended = this.#get(SUSPENDED);
    this.isReview = this.#get("cmi.core.lesson_mode") === "review";
    /** A preview and a review send neither score nor work. */
    this.counts = this.isOpen && this.#get("cmi.core.credit") !== "no-credit";
    this.#hadEnded = ["completed", "passed"].includes(this.#get(STATUS));
    if (this.isOpen && !this.counts) this.#markAsBrowsed();
  }

  /** @param {string} name */
  #get(name) { return this.isOpen ? String(this.#api?.LMSGetValue(name) ?? "") : ""; }

  /** @param {string} name @param {string | number} value */
  #set(name, value) { return this.#does("SetValue", name, String(value)); }

  /** @param {Call} call @param {string[]} values */
  #does(call, ...values) {
    try { return String(this.#api?.[`LMS${call}`](...values)) === "true"; } catch { return false; }
  }

  /** Moodle completes an attempt, with a grade of 0, when a session finishes without a status. */
  #markAsBrowsed() {
    if (!["", "not attempted"].includes(this.#get(STATUS))) return;
    this.#set(STATUS, "browsed");
    this.#does("Commit", "");
  }

  /**
   * Counts the score and the status of the next report. An exam has no part in the score, because
   * the page counts its skipped and wrong steps too.
   * @param {Lesson[]} lessons @param {Progress} progress
   */
  count(lessons, progress) {
    const passed = (/** @type {Lesson} */ { file, steps }) => Math.min(progress[file] ?? 0, steps);
    const scored = lessons.filter((lesson) => !lesson.exam);
    const steps = scored.reduce((sum, lesson) => sum + lesson.steps, 0);
    // Moodle grades `completed` without a score as 0, so exams alone stay `incomplete`.
    if (!steps) return;
    const done = scored.reduce((sum, lesson) => sum + passed(lesson), 0);
    const earlier = this.#score ?? (Number(this.#get(SCORE)) || 0);
    this.#score = Math.max(earlier, Math.floor(100 * done / steps));
    this.#isDone ||= lessons.every((lesson) => passed(lesson) === lesson.steps);
  }

  /**
   * Sends status, score, time and work, and says whether they arrived. Moodle answers "true" to a
   * commit without a network, so its server must also answer just before and just after.
   */
  async report() {
    if (!this.counts) return false;
    const answeredBefore = await this.#serverAnswers();
    // A player whose server has never answered may have none, and still gets the report.
    if (!answeredBefore && this.#serverHasAnswered) return false;
    this.#serverHasAnswered = answeredBefore;
    if (this.counts && answeredBefore && this.#isInDoubt) {
      this.#commitOtherValues();
      // Moodle may send a commit in the background, where the next one must not overtake it.
      await this.#serverAnswers();
    }
    // The student may have left meanwhile.
    if (!this.counts) return false;
    const score = this.#score;
    const hasArrived = this.#commit() && answeredBefore && await this.#serverAnswers();
    this.#isInDoubt = !hasArrived;
    if (hasArrived) this.sentScore = score;
    return hasArrived;
  }

  /**
   * Moodle never sends an unchanged value twice, even if it was lost. These values make the true
   * ones new again, and do little harm if nothing follows them.
   */
  #commitOtherValues() {
    if (this.#score) this.#set(SCORE, (this.#score - 0.01).toFixed(2));
    if (!this.#hadEnded) this.#set(STATUS, this.#isDone ? "incomplete" : "browsed");
    this.#does("Commit", "");
  }

  /** Whether the API took all values. */
  #commit() {
    const taken = [
      this.#set("cmi.core.exit", "suspend"),
      this.#set("cmi.core.session_time", timespan(performance.now() - this.#begun)),
      this.#setSuspended(),
    ];
    if (this.#score !== undefined) {
      taken.push(this.#set("cmi.core.score.min", 0), this.#set("cmi.core.score.max", 100));
      taken.push(this.#set(SCORE, this.#score));
    }
    if (!this.#hadEnded) taken.push(this.#set(STATUS, this.#isDone ? "completed" : "incomplete"));
    const isCommitted = this.#does("Commit", "");
    this.#refusals = isCommitted ? 0 : this.#refusals + 1;
    if (this.#refusals >= MOST_REFUSALS) this.room = ROOM.promised;
    return isCommitted && taken.every(Boolean);
  }

  /** Falls back to the promised room if the platform refuses or cuts a text. @returns {boolean} */
  #setSuspended() {
    const text = this.suspend(this.room);
    if (text === undefined) return true;
    // The blank makes a text that may have been lost new again.
    const blank = this.#isInDoubt && this.#get(SUSPENDED) === text ? " " : "";
    const isTaken = this.#set(SUSPENDED, text + blank);
    if (text.length <= ROOM.promised) return isTaken;
    if (isTaken && this.#get(SUSPENDED).startsWith(text)) return true;
    this.room = ROOM.promised;
    return this.#setSuspended();
  }

  /** Sends a last report, for whose arrival a closing page cannot wait, and ends the session. */
  finish() {
    if (this.counts) {
      if (this.#isInDoubt && this.#serverHasAnswered) this.#commitOtherValues();
      this.#commit();
    }
    if (this.isOpen) this.#does("Finish", "");
    this.isOpen = this.counts = false;
  }
}
