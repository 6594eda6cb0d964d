// A stand-in for one student's attempt in Moodle 4.5, for the scripts' tests and for the journeys.
// It has the habits of a real one that can cost a grade:
// 1. A session that finishes without a status completes the attempt.
// 2. A commit without a network answers "true", and an unchanged value is never sent again.
// 3. `completed` without a score is graded as 0.
// 4. A completed attempt opens as a review.

const STATUS = "cmi.core.lesson_status";
const SCORE = "cmi.core.score.raw";

class Moodle {
  isOnline = true;
  isInSession = false;
  /** The characters of `suspend_data` that it takes. */
  room = 64_000;

  /** `kept` holds the values that the server has, by their names in SCORM. */
  constructor(kept = {}) {
    this.kept = { ...kept };
  }

  get status() { return this.kept[STATUS] ?? "not attempted"; }

  get #hasEnded() { return ["completed", "passed"].includes(this.status); }

  /** What the gradebook shows. */
  get grade() { return this.kept[SCORE] ?? (this.#hasEnded ? 0 : null); }

  /** The API behind the button "Enter". */
  enter() { return this.#api(this.#hasEnded ? "review" : "normal"); }

  /** The API behind the button "Preview". */
  preview() { return this.#api("browse"); }

  #api(mode) {
    const values = {
      "cmi.core.student_id": "ana.silva",
      "cmi.core.student_name": "Ana Silva",
      "cmi.core.lesson_mode": mode,
      "cmi.core.credit": mode === "normal" ? "credit" : "no-credit",
      [STATUS]: this.status,
      ...this.kept,
    };
    const committed = { ...values };
    const commit = () => {
      for (const [name, value] of Object.entries(values)) {
        if (value !== committed[name] && this.isOnline) this.kept[name] = value;
        committed[name] = value;
      }
      return "true";
    };
    return {
      LMSInitialize: () => {
        this.isInSession = true;
        return "true";
      },
      LMSGetValue: (name) => values[name] ?? "",
      LMSSetValue: (name, value) => {
        if (name === "cmi.suspend_data" && value.length > this.room) return "false";
        values[name] = name === SCORE ? Number(value) : value;
        return "true";
      },
      LMSCommit: commit,
      LMSFinish: () => {
        this.isInSession = false;
        if (values[STATUS] === "not attempted") values[STATUS] = "completed";
        return commit();
      },
    };
  }
}

globalThis.Moodle = Moodle;
