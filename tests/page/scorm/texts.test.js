// Activities whose packages have one title and one file's name, and so share a storage.
const assert = require("node:assert/strict");
const { readFileSync, readdirSync, existsSync } = require("node:fs");
const { test } = require("node:test");
const scripts = require("./scripts.js");

const FILE = "my-course--my-lesson.md";
const STEPS = 3;
const lessonOf = (text) => ({ file: FILE, steps: STEPS, text });

/** What scorm.js does before the page starts. */
async function launch(store, lesson, suspended) {
  const { sortByText, take, unpack, withText } = await scripts;
  const { progress, works } = await unpack(suspended);
  sortByText(store, [lesson], works);
  take(store, { progress, works: works.map((work) => withText(work, lesson)) });
}

async function suspend(store, lesson) {
  const outbox = new (await scripts).Outbox(store, [lesson]);
  await outbox.pack();
  return outbox.fit(64_000).text;
}

/** The page passes a step in the lesson's attempt, or begins one. Gives its seed and its steps. */
async function passStep(store, lesson, clock) {
  const { attemptsOf, key, progressOf, setProgress, stepsOf } = await scripts;
  const head = JSON.stringify({ seed: clock, text: lesson.text });
  const work = attemptsOf(store, FILE)[0] ?? { slot: FILE, head, now: "0 0", acts: [] };
  const steps = Math.min(stepsOf(work) + 1, STEPS);
  const acts = JSON.stringify([...work.acts, { t: clock, d: { i: {} }, s: {} }]);
  const parts = { head: work.head, now: `${clock} ${steps}`, 0: acts };
  for (const [part, text] of Object.entries(parts)) store.setItem(key(work.slot, part), text);
  const progress = progressOf(store);
  setProgress(store, { ...progress, [FILE]: Math.max(steps, progress[FILE] ?? 0) });
  return { seed: JSON.parse(work.head).seed, steps };
}

/** The steps of each attempt in a storage, under whatever name, by its seed. */
function stepsBySeed(store) {
  const steps = new Map();
  for (const item of Object.keys(store).filter((item) => item.endsWith("/head"))) {
    const { seed } = JSON.parse(store.getItem(item));
    const passed = Number(store.getItem(item.replace(/head$/, "now")).split(" ")[1]);
    steps.set(seed, Math.max(passed, steps.get(seed) ?? 0));
  }
  return steps;
}

test("an activity scores what was done in it, and never steps from another's text", async () => {
  const { Store, progressOf } = await scripts;
  for (let term = 1; term <= 30; term++) {
    let state = term;
    const below = (count) => (state = state * 48_271 % 2_147_483_647) % count;
    const activities = ["A", "B"].map((text) => ({ text, suspended: "", reported: 0, done: 0 }));
    const browsers = [0, 1].map(() => ({ store: new Store(), done: new Map() }));
    for (let clock = 1; clock <= 20; clock++) {
      const [activity, { store, done }] = [activities[below(2)], browsers[below(2)]];
      if (below(6) === 0) activity.text += " corrected";
      const [lesson, story] = [lessonOf(activity.text), `term ${term}, visit ${clock}`];
      await launch(store, lesson, activity.suspended);
      const scored = progressOf(store)[FILE] ?? 0;
      assert.ok(activity.reported <= scored && scored <= activity.done, story);
      for (const [seed, steps] of done) assert.ok(stepsBySeed(store).get(seed) >= steps, story);
      if (below(3)) {
        const { seed, steps } = await passStep(store, lesson, clock);
        assert.ok(steps <= activity.done + 1, story);
        done.set(seed, steps);
        activity.done = Math.max(activity.done, steps);
      }
      // A report may be lost.
      if (below(4) === 0) continue;
      activity.suspended = await suspend(store, lesson);
      activity.reported = progressOf(store)[FILE] ?? 0;
    }
  }
});

test("stored work comes back to its own package, also where the platform has lost it", async () => {
  const { Store, progressOf, workOf } = await scripts;
  const [store, first] = [new Store(), lessonOf("A")];
  for (const clock of [1, 2, 3]) await passStep(store, first, clock);
  const finished = workOf(store, FILE);
  await launch(store, lessonOf("B"), "");
  assert.deepEqual([progressOf(store), workOf(store, FILE)], [{}, undefined]);
  await launch(store, first, "");
  assert.deepEqual([progressOf(store), workOf(store, FILE)], [{ [FILE]: STEPS }, finished]);
});

test("every release's suspend_data keeps its score and work in a corrected package", async () => {
  const { Store, progressOf, workOf } = await scripts;
  const corpora = `${__dirname}/../../lessons/kept`;
  const files = readdirSync(corpora).map((it) => `${corpora}/${it}/scorm.json`).filter(existsSync);
  assert.ok(files.length >= 4);
  const lesson = { file: "dois----só---dois.md", steps: 2, text: "corrected" };
  for (const file of files) {
    const store = new Store();
    for (const _ of ["at a new computer", "again"]) {
      await launch(store, lesson, JSON.parse(readFileSync(file, "utf8")).suspend_data);
      assert.deepEqual(progressOf(store), { [lesson.file]: 1 });
      assert.match(JSON.stringify(workOf(store, lesson.file).acts), /--name site/);
      assert.equal(Object.keys(store).filter((item) => item.endsWith("/head")).length, 1);
    }
  }
});
