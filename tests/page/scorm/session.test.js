// What a SCORM package reports, and what Moodle makes of that.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const scripts = require("./scripts.js");
require("../e2e/src/moodle.js");

const LESSON = { file: "a.md", steps: 4 };
const EXAM = { file: "p.md", steps: 2, exam: true };
const SUSPENDED = "cmi.suspend_data";

async function open(moodle, api = moodle.enter()) {
  const { Session } = await scripts;
  return new Session(api, async () => moodle.isOnline);
}

function report(session, steps) {
  session.count([LESSON], { "a.md": steps });
  return session.report();
}

const outcome = (moodle) => [moodle.grade, moodle.status];

/** A session whose network has failed in the very commit of the last step. */
async function afterLostCommit(moodle) {
  const session = await open(moodle);
  await report(session, 3);
  session.suspend = () => {
    moodle.isOnline = false;
    return "work";
  };
  assert.equal(await report(session, 4), false);
  assert.deepEqual([session.sentScore, ...outcome(moodle)], [75, 75, "incomplete"]);
  session.suspend = () => "work";
  moodle.isOnline = true;
  return session;
}

test("the stand-in costs a careless package its grade, as Moodle does", () => {
  const previewed = new Moodle();
  previewed.preview().LMSFinish("");
  assert.deepEqual(outcome(previewed), [0, "completed"]);
  assert.equal(previewed.enter().LMSGetValue("cmi.core.lesson_mode"), "review");

  const moodle = new Moodle();
  const api = moodle.enter();
  for (const [isOnline, score] of [[false, "40"], [true, "40"], [true, "40.0"]]) {
    moodle.isOnline = isOnline;
    api.LMSSetValue("cmi.core.score.raw", score);
    assert.deepEqual([api.LMSCommit(""), moodle.grade], ["true", null]);
  }
});

test("an exam counts for the status and not for the score", async () => {
  for (const [progress, expected] of [
    [{ "a.md": 1, "p.md": 2, "x.md": 9 }, [25, "incomplete"]],
    [{ "a.md": 9 }, [100, "incomplete"]],
    [{ "a.md": 4, "p.md": 2 }, [100, "completed"]],
  ]) {
    const moodle = new Moodle();
    const session = await open(moodle);
    session.count([LESSON, EXAM], progress);
    assert.equal(await session.report(), true);
    assert.deepEqual(outcome(moodle), expected);
  }
});

test("a finished package of exams puts nothing into the gradebook", async () => {
  const moodle = new Moodle();
  const session = await open(moodle);
  session.count([EXAM], { "p.md": 2 });
  assert.equal(await session.report(), true);
  session.finish();
  assert.deepEqual(outcome(moodle), [null, "incomplete"]);
});

test("nothing is lowered where an ended attempt still counts", async () => {
  const moodle = new Moodle({
    "cmi.core.score.raw": 80, "cmi.core.lesson_status": "passed", "cmi.core.credit": "credit",
  });
  assert.equal(await report(await open(moodle), 0), true);
  assert.deepEqual(outcome(moodle), [80, "passed"]);
});

test("a refusal is noticed", async () => {
  for (const call of ["LMSInitialize", "LMSSetValue", "LMSCommit"]) {
    const moodle = new Moodle();
    const session = await open(moodle, { ...moodle.enter(), [call]: () => "false" });
    assert.equal(await report(session, 1), false, call);
  }
});

test("a first preview gives no grade, and the next entry counts", async () => {
  const moodle = new Moodle();
  const preview = await open(moodle, moodle.preview());
  assert.equal(await report(preview, 4), false);
  preview.finish();
  assert.deepEqual(outcome(moodle), [null, "browsed"]);
  await report(await open(moodle), 2);
  assert.deepEqual(outcome(moodle), [50, "incomplete"]);
});

test("a later preview and a review change nothing", async () => {
  for (const [status, button] of [["incomplete", "preview"], ["completed", "enter"]]) {
    const kept = { "cmi.core.score.raw": 50, "cmi.core.lesson_status": status };
    const moodle = new Moodle(kept);
    const session = await open(moodle, moodle[button]());
    assert.deepEqual([await report(session, 4), session.isReview], [false, button === "enter"]);
    session.finish();
    assert.deepEqual(moodle.kept, kept);
  }
});

test("a score that is earned without a network counts as sent only after the gap", async () => {
  for (const beginsOnline of [true, false]) {
    const moodle = new Moodle();
    const session = await open(moodle);
    if (beginsOnline) await report(session, 3);
    moodle.isOnline = false;
    assert.equal(await report(session, 4), false);
    assert.notEqual(session.sentScore, 100);
    moodle.isOnline = true;
    assert.equal(await report(session, 4), true);
    assert.deepEqual([session.sentScore, ...outcome(moodle)], [100, 100, "completed"]);
  }
});

test("a lost commit is made up for by the next report, or by leaving", async () => {
  for (const next of ["report", "finish"]) {
    const moodle = new Moodle();
    const session = await afterLostCommit(moodle);
    await session[next]();
    assert.deepEqual(outcome(moodle), [100, "completed"], next);
    assert.equal(moodle.kept[SUSPENDED].trim(), "work");
  }
});

test("a player without a server gets the score, and nothing is promised", async () => {
  const { Session } = await scripts;
  const moodle = new Moodle();
  assert.equal(await report(new Session(moodle.enter(), async () => false), 2), false);
  assert.equal(moodle.grade, 50);
});

test("only the package's own file counts as the server's answer", async (context) => {
  const { serverAnswers } = await scripts;
  for (const [answer, expected] of [
    [() => ({ ok: true, url: "https://school.example/1/scorm-probe.js" }), true],
    [() => ({ ok: false, url: "https://school.example/1/scorm-probe.js" }), false],
    [() => ({ ok: true, url: "https://school.example/login?to=scorm-probe.js" }), false],
    [() => Promise.reject(new TypeError()), false],
  ]) {
    const { mock } = context.mock.method(globalThis, "fetch", answer);
    assert.equal(await serverAnswers(), expected);
    mock.restore();
  }
});

test("Moodle's room is used, and the promised one where a platform refuses more", async () => {
  for (const room of [64_000, 4096]) {
    const moodle = Object.assign(new Moodle(), { room });
    const session = await open(moodle);
    session.suspend = (length) => "x".repeat(length);
    assert.equal(await report(session, 1), true);
    assert.equal(moodle.kept[SUSPENDED].length, room - 1);
  }
});

test("a platform that cuts a long text, or refuses its commit, gets a short one", async () => {
  const cuts = (api) => ({
    LMSSetValue: (name, value) => api.LMSSetValue(name, value.slice(0, 5000)),
  });
  const refuses = (api) => ({
    LMSCommit: () => api.LMSGetValue(SUSPENDED).length > 4096 ? "false" : api.LMSCommit(""),
  });
  for (const habit of [cuts, refuses]) {
    const moodle = new Moodle();
    const api = moodle.enter();
    const session = await open(moodle, { ...api, ...habit(api) });
    session.suspend = (length) => "x".repeat(length);
    for (const steps of [1, 2, 3]) await report(session, steps);
    assert.deepEqual([moodle.grade, moodle.kept[SUSPENDED].length], [75, 4095], habit.name);
  }
});

test("a name is given with the first name first", async () => {
  for (const name of ["Ana da Silva", "da Silva, Ana"]) {
    const session = await open(new Moodle({ "cmi.core.student_name": name }));
    assert.deepEqual(session.student, { name: "Ana da Silva", key: "ana.silva" });
  }
});
