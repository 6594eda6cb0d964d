// What a SCORM package reports and carries. The journey `scorm` plays a whole one in a browser.
const assert = require("node:assert/strict");
const { randomBytes } = require("node:crypto");
const { readFileSync } = require("node:fs");
const { test } = require("node:test");

// Node takes a file `.js` for a module only beside a `package.json` that says so.
const load = (name) => import("data:text/javascript;base64," +
  readFileSync(`${__dirname}/../../../web/scorm/scorm-${name}.js`, "base64"));
const scripts = Promise.all(["platform", "storage", "work"].map(load))
  .then((all) => Object.assign({}, ...all));

const LESSONS = [{ file: "a.md", steps: 4, ours: true }, { file: "p.md", steps: 2, exam: true }];
const text = (text) => ({ i: { Text: { machine: "node1", text } } });
const key = (key) => ({ i: { Key: { machine: "node1", key } } });
const work = (times, passed) => ({
  slot: "a.md", head: "{}", now: `99 ${passed}`, record: "",
  acts: times.map((t) => ({ t, d: text("ls\n"), s: {} })),
});

async function reported(progress, known = {}, calls = {}) {
  const yes = () => "true";
  const session = new (await scripts).Session({
    LMSInitialize: yes, LMSCommit: yes, LMSGetValue: (name) => known[name] ?? "",
    LMSSetValue: (name, value) => yes(known[name] = value), ...calls,
  });
  const isTaken = session.report(LESSONS, progress);
  return [isTaken, known["cmi.core.score.raw"], known["cmi.core.lesson_status"]];
}

test("an exam counts for the status and not for the score", async () => {
  assert.deepEqual(await reported({ "a.md": 1, "p.md": 2, "x.md": 9 }), [true, "25", "incomplete"]);
  assert.deepEqual(await reported({ "a.md": 9 }), [true, "100", "incomplete"]);
  assert.deepEqual(await reported({ "a.md": 4, "p.md": 2 }), [true, "100", "completed"]);
});

test("nothing is lowered, a review writes nothing, and a refusal is noticed", async () => {
  const known = { "cmi.core.score.raw": "80", "cmi.core.lesson_status": "passed" };
  assert.deepEqual(await reported({}, known), [true, "80", "passed"]);
  const review = { "cmi.core.credit": "no-credit" };
  assert.deepEqual(await reported({ "a.md": 4 }, review), [false, undefined, undefined]);
  for (const call of ["LMSInitialize", "LMSSetValue", "LMSCommit"]) {
    assert.equal((await reported({}, {}, { [call]: () => "false" }))[0], false, call);
  }
});

test("a text comes back whole or has no room, and a cut one is refused", async () => {
  const { pack, unpack } = await scripts;
  const [small, large] = [2900, 3100].map((n) => ({ work: randomBytes(n).toString("base64") }));
  const packed = await pack(small);
  assert.ok(packed.length <= 4096);
  assert.deepEqual(await unpack(packed), small);
  assert.equal(await pack(large), undefined);
  await assert.rejects(unpack(packed.slice(0, 2000)));
});

test("the work that is further goes on, and one that went another way is kept too", async () => {
  const { Store, take, workOf, progressOf } = await scripts;
  const own = work([1, 2], 2);
  for (const [other, wins, isForked] of [
    [work([1], 1), false, false], [work([...Array(130).keys()].slice(1), 2), true, false],
    [work([5], 1), false, true], [{ ...work([5], 3), slot: "a.en.md" }, true, true],
  ]) {
    const store = new Store();
    take(store, { progress: { "a.md": 2 }, work: own });
    const told = take(store, { progress: { "a.md": 1, "b.md": 1 }, work: other });
    assert.deepEqual(told, { absent: 1, isForked });
    assert.deepEqual(workOf(store, "a.md"), wins ? other : own);
    assert.deepEqual(progressOf(store), { "a.md": 2, "b.md": 1 });
    assert.equal(Object.keys(store).filter((it) => it.endsWith("/head")).length, isForked ? 2 : 1);
  }
});

test("a shortened work keeps its seed and its language, and joins only what may be", async () => {
  const head = '{"seed":18446744073709551557,"text":"---\\nlang: es\\n---\\n"}';
  const acts = [text("l"), text("x"), key("Backspace"), text("s"), key("Enter"), text("a")]
    .map((d, t) => ({ t, d, c: true })).concat({ t: 6, d: text("b") });
  const short = (await scripts).shortened({ slot: "a.md", head, acts }, LESSONS[0]);
  assert.match(short.slot + short.head, /^a\.es\.md\{"seed":18446744073709551557,"edition":\d+\}$/);
  assert.deepEqual(short.acts, ["ls\n", "a", "b"].map((it, k) => ({ t: 4 + k, d: text(it) })));
});

test("a shortened work drops its saved texts, unless it was given back its steps", async () => {
  const { runs, shortened } = await scripts;
  const whole = { ...work([1], 1), head: '{"seed":1,"text":"x"}' };
  whole.acts.push({ t: 2, d: { o: { text: { text: "services:" } } } });
  const short = shortened(whole, LESSONS[0]);
  assert.deepEqual([short.acts.length, runs(short)], [1, runs(whole)]);
  whole.acts.push({ t: 3, d: { o: { steps: 1 } } });
  assert.deepEqual(shortened(whole, LESSONS[0]).acts, whole.acts);
});
