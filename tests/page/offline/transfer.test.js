// How web/transfer.js keeps a slow line busy, and what it does when the line falls silent.
const assert = require("node:assert/strict");
const test = require("node:test");
const { setImmediate: settled } = require("node:timers/promises");
const vm = require("node:vm");
const { script } = require("./browser.js");

/** Begins to fetch two files of 100 kB. The test sends their bytes, and rings the timers. */
async function fetchingTwo() {
  const [requests, taken, timers] = [[], [], new Set()];
  const globals = {
    AbortController, ReadableStream, Response,
    setTimeout: (wake) => timers.add(wake) && wake,
    clearTimeout: (wake) => timers.delete(wake),
    fetch: async (path, { signal }) => new Response(new ReadableStream({
      start(body) {
        signal.onabort = () => body.error(signal.reason);
        requests.push({ path, body });
      },
    })),
  };
  vm.runInNewContext(script("transfer.js"), globals);
  const files = ["a", "b"].map((path) => ({ path, bytes: 100_000 }));
  globals.transfer.inTurn(files, (path, bytes) => taken.push([path, bytes.length]));
  await settled();
  async function send(number, bytes) {
    if (bytes) requests[number].body.enqueue(new Uint8Array(bytes));
    else requests[number].body.close();
    await settled();
  }
  async function ring() {
    for (const wake of [...timers]) if (timers.delete(wake)) wake();
    await settled();
  }
  return { asked: () => requests.map((request) => request.path), taken, send, ring };
}

test("the next file is asked for shortly before the end of this one", async () => {
  const { asked, taken, send } = await fetchingTwo();
  await send(0, 50_000);
  assert.deepEqual(asked(), ["a"]);
  await send(0, 40_000);
  assert.deepEqual([asked(), taken], [["a", "b"], []]);
});

test("only the request after a failure goes past the HTTP cache", async () => {
  const [statuses, modes] = [[200, 503, 200, 200, 404, 404], []];
  async function fetch(_, { cache }) {
    modes.push(cache);
    return new Response("text", { status: statuses.shift() });
  }
  const globals = { AbortController, ReadableStream, Response, fetch, setTimeout, clearTimeout };
  vm.runInNewContext(script("transfer.js"), globals);
  const open = () => globals.transfer.open("a", "default");
  await open();
  await assert.rejects(open(), /503/);
  await open();
  await open();
  await assert.rejects(open(), globals.transfer.Absent);
  assert.deepEqual(modes, ["default", "default", "reload", "default", "default", "reload"]);
});

test("a connection that falls silent is given up, and the file comes whole on another", async () => {
  const { asked, taken, send, ring } = await fetchingTwo();
  await send(0, 50_000);
  await ring();
  await ring();
  assert.deepEqual(asked(), ["a", "a"]);
  await send(1, 100_000);
  await send(1);
  assert.deepEqual(taken, [["a", 100_000]]);
});

/** The script on a host that gives these answers in turn. Its pauses take no time. */
function answering(...answers) {
  const globals = {
    AbortController, ReadableStream, Response, clearTimeout: clearImmediate,
    setTimeout: (wake) => setImmediate(wake),
    fetch: async () => answers.shift(),
  };
  vm.runInNewContext(script("transfer.js"), globals);
  return globals.transfer;
}

test("HTML in place of another file is a failed download, whatever type it claims", async () => {
  const pages = ["<!DOCTYPE html>", "\ufeff\n <html>", "<!-- proxy -->\n<script>", "<?xml ?><html>"];
  const typed = new Response("Sign in<br>", { headers: { "Content-Type": "text/html" } });
  for (const answer of [...pages.map((page) => new Response(page)), typed]) {
    await assert.rejects(answering(answer).open("texts/en.txt"), /HTML texts\/en.txt/);
  }
  const good = { "a.md": "<!-- note -->\n# A\n<html>", "x/": "<html>", "a.svg?published": "<svg>" };
  for (const [address, text] of Object.entries(good)) {
    assert.equal(await (await answering(new Response(text)).open(address)).text(), text);
  }
});

test("a lesson is asked for again after a login page or a cut, but not for ever", async () => {
  const login = () => new Response("<html>");
  const cut = new Response(new ReadableStream({
    start: (body) => body.enqueue(new Uint8Array(1000)),
    pull: (body) => body.error(new Error("cut")),
  }));
  const bytes = await answering(login(), cut, new Response("---")).whole("a.md");
  assert.equal(new TextDecoder().decode(bytes), "---");
  await assert.rejects(answering(...Array.from({ length: 9 }, login)).whole("a.md"), /HTML a.md/);
});
