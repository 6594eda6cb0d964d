// What a SCORM package carries. The journey `scorm` plays a whole one in a browser.
const assert = require("node:assert/strict");
const { randomBytes } = require("node:crypto");
const { readFileSync } = require("node:fs");
const { test } = require("node:test");
const scripts = require("./scripts.js");

const LESSONS = [{ file: "a.md", steps: 4, ours: true }, { file: "p.md", steps: 2, exam: true }];
const text = (text) => ({ i: { Text: { machine: "node1", text } } });
const key = (key) => ({ i: { Key: { machine: "node1", key } } });
const work = (times, passed) => ({
  slot: "a.md", head: "{}", now: `99 ${passed}`, record: "",
  acts: times.map((t) => ({ t, d: text("ls\n"), s: {} })),
});

/** A work that takes a little more than so many characters when it is packed. */
function workOfSize(slot, characters) {
  const noise = randomBytes(characters / 4 * 3).toString("base64");
  return { ...work([1], 1), slot, head: JSON.stringify({ noise }) };
}

/** A storage with these works, and its outbox after a packing. */
async function packed(works) {
  const { Outbox, Store, take } = await scripts;
  const store = new Store();
  const lessons = works.map(({ slot }) => ({ file: slot }));
  const outbox = new Outbox(store, lessons);
  take(store, { progress: { "a.md": 1 }, works });
  await outbox.pack();
  return { store, outbox, lessons };
}

test("each work travels whole or not at all, and the latest is the last to lack room", async () => {
  const { unpack } = await scripts;
  const all = [workOfSize("a.md", 3000), workOfSize("b.md", 50_000), workOfSize("c.md", 3000)];
  const { outbox, lessons } = await packed(all);
  for (const [room, works] of [[64_000, all], [8000, [all[0], all[2]]], [4096, [all[0]]]]) {
    const { text, leftOut } = outbox.fit(room);
    assert.ok(text.length <= room);
    assert.deepEqual(await unpack(text + " "), { progress: { "a.md": 1 }, works });
    assert.equal(leftOut, all.length - works.length);
  }
  assert.equal(outbox.fit(10).text, undefined);
  outbox.putFirst(lessons[2]);
  await outbox.pack();
  assert.deepEqual((await unpack(outbox.fit(4096).text)).works, [all[2]]);
});

test("a cut text keeps its whole parts, and is refused without its progress", async () => {
  const { unpack } = await scripts;
  const all = [workOfSize("a.md", 3000), workOfSize("b.md", 3000)];
  const { text } = (await packed(all)).outbox.fit(64_000);
  assert.deepEqual(await unpack(text.slice(0, 4096)), { progress: { "a.md": 1 }, works: [all[0]] });
  await assert.rejects(unpack(text.slice(0, 20)));
});

for (const release of ["05854816", "da558bb8", "a8b023b5", "b652779b", "e2517009"]) {
  test(`the text of the release ${release} opens`, async () => {
    const kept = readFileSync(`${__dirname}/../../lessons/kept/${release}/scorm.json`, "utf8");
    const { progress, works } = await (await scripts).unpack(JSON.parse(kept).suspend_data);
    assert.deepEqual(progress, { [works[0].slot]: 1 });
    assert.match(JSON.stringify(works[0].acts), /--name site/);
  });
}

test("the end of a step travels, even if the page closes at once", async () => {
  const { unpack, watchSteps } = await scripts;
  for (const packAgain of ["pack", "packTheRest"]) {
    const { store, outbox } = await packed([work([1], 0)]);
    let told = 0;
    watchSteps(store, () => told++);
    store.setItem("enxame.1/a.md/now", "150 0");
    assert.deepEqual([outbox.isStale, told], [false, 0]);
    store.setItem("enxame.1/a.md/now", "200 1");
    assert.deepEqual([outbox.isStale, told], [true, 1]);
    await outbox[packAgain]();
    const { works } = await unpack(outbox.fit(4096).text);
    assert.deepEqual(works, [{ ...work([1], 0), now: "200 1" }]);
  }
});

test("a new attempt has the platform's name and id, and a begun one keeps its own", async () => {
  const { Store, nameStudent, take } = await scripts;
  const ofPlatform = { name: "Ana Silva", key: "ana.silva" };
  const typed = { name: "Ana", key: "ana@example.org" };
  const drawn = { name: "Aninha", key: "" };
  const exam = (student) => ({ ...work([], 0), slot: "p.md", record: JSON.stringify({ student }) });
  for (const [works, expected] of [
    [[], ofPlatform], [[exam(ofPlatform)], ofPlatform],
    [[work([1], 1)], typed], [[work([1], 1), exam(drawn)], drawn],
  ]) {
    const store = new Store();
    store.setItem("enxame.name", typed.name);
    store.setItem("enxame.key", typed.key);
    take(store, { progress: {}, works });
    assert.equal(nameStudent(store, LESSONS, ofPlatform), expected === ofPlatform);
    const named = { name: store.getItem("enxame.name"), key: store.getItem("enxame.key") };
    assert.deepEqual(named, expected);
  }
  assert.equal(nameStudent(new Store(), LESSONS, { name: "", key: "7" }), false);
});

test("a work in a teacher's lesson gets its text back, and notes if that has changed", async () => {
  const { shortened, withText } = await scripts;
  const whole = { ...work([1], 1), head: '{"seed":18446744073709551557,"text":"echo $$"}' };
  const short = shortened(whole, { file: "a.md" });
  assert.deepEqual(withText(short, { text: "echo $$" }), whole);
  assert.match(withText(short, { text: "ls" }).head, /557,"edition":\d+,"text":"ls"\}$/);
  assert.deepEqual(withText(short, LESSONS[0]), short);
});

test("the work that is further goes on, and one that went another way is kept too", async () => {
  const { Store, take, workOf, progressOf } = await scripts;
  const own = work([1, 2], 2);
  for (const [other, wins, isForked] of [
    [work([1], 1), false, false], [work([...Array(130).keys()].slice(1), 2), true, false],
    [work([1, 2], 1), false, false], [work([1, 2], 3), true, false],
    [work([5], 1), false, true], [{ ...work([5], 3), slot: "a.en.md" }, true, true],
  ]) {
    const store = new Store();
    take(store, { progress: { "a.md": 2 }, works: [own] });
    const told = take(store, { progress: { "a.md": 1, "b.md": 1 }, works: [other] });
    assert.deepEqual(told, { absent: 1, isForked });
    assert.deepEqual(workOf(store, "a.md"), wins ? other : own);
    assert.deepEqual(progressOf(store), { "a.md": 2, "b.md": 1 });
    assert.equal(Object.keys(store).filter((it) => it.endsWith("/head")).length, isForked ? 2 : 1);
  }
});

test("the attempt that counts travels under its lesson's name, and no stranger's work", async () => {
  const { shortened, workOf } = await scripts;
  const first = { ...work([1, 2], 2), head: '{"seed":1,"text":"x"}' };
  const { store } = await packed([first]);
  const keep = (slot, steps, note) => {
    const { head, now, acts } = shortened({ ...work([7], steps), head: first.head }, LESSONS[0]);
    const parts = { head, now, 0: JSON.stringify(acts), note: JSON.stringify(note) };
    for (const [part, text] of Object.entries(parts)) store.setItem(`enxame.1/${slot}/${part}`, text);
  };
  const later = { standing: "UnderWay", taken_up_ms: 5, is_chosen: false };
  keep("a.md@1-2-3", 4, { ...later, standing: "Looked" });
  keep("a.md@2", 1, later);
  assert.deepEqual(workOf(store, "a.md"), first);
  assert.deepEqual(workOf(store, "a.md", true), { ...work([7], 1), head: first.head });
  keep("a.md@2", 3, later);
  assert.deepEqual(workOf(store, "a.md"), { ...work([7], 3), head: first.head });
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
