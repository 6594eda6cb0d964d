// Plays the course's openings in a simulator that notes each function as it runs, and prints the
// numbers of those functions for each opening. `node openings.cjs PAGE FUNCTIONS`
const { readFileSync } = require("node:fs");
const { join } = require("node:path");

const [page, functions] = process.argv.slice(2);
const program = new WebAssembly.Module(readFileSync(join(__dirname, "noting.wasm")));
const bindings = readFileSync(join(__dirname, "bindings.js"), "utf8");

// The clock is no real one, so that the same source gives the same parts on every machine.
let clock = 0;
let tick;
let hasLaterTexts;
globalThis.host = {
  post() {},
  now: () => (clock += tick),
  // What waits for the whole program must not be taken for an opening.
  isWhole: () => false,
  file(path) {
    if (!hasLaterTexts && path.endsWith(".later.txt")) return undefined;
    try { return readFileSync(join(page, path), "utf8"); } catch { return undefined; }
  },
  failed: console.error,
};

// The need of an opening that tries a first command (profile.rs).
const COMMAND = 1;

const openings = [];
for (;;) {
  // Each opening gets a program of its own: what is done once only must be noted for each.
  const simulator = new Function(bindings + "\nreturn wasm_bindgen;")();
  const { memory } = simulator.initSync({ module: program });
  tick = 0.25;
  // A first answer may want a text that the line has not brought, and then runs other code too.
  hasLaterTexts = false;
  const isEntrance = openings.length < 2;
  if (isEntrance) simulator.play_opening(openings.length);
  hasLaterTexts = true;
  const need = simulator.play_opening(openings.length);
  if (need === undefined) break;
  // A slow processor stops in the middle of a command and copies the lab, which runs other code.
  tick = 60;
  if (isEntrance || need === COMMAND) simulator.play_opening(openings.length);
  const notes = new Uint8Array(memory.buffer, 0, Number(functions));
  openings.push([need, [...notes.keys()].filter((number) => notes[number])]);
}
console.log(JSON.stringify(openings));
