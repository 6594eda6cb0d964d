// How web/worker.js gets a text for the simulator when the network comes and goes.
const assert = require("node:assert/strict");
const test = require("node:test");
const vm = require("node:vm");
const { script } = require("./browser.js");

test("a text that cannot be had is asked for once in each order", () => {
  const network = { isUp: false, requests: 0, response: "words" };
  class XMLHttpRequest {
    status = 200;
    response = network.response;
    open() {}
    getResponseHeader() {}
    send() {
      network.requests++;
      if (!network.isUp) throw new Error("no network");
    }
  }
  const worker = { XMLHttpRequest, addEventListener() {}, wasm_bindgen: { hear() {} } };
  vm.runInNewContext(script("transfer.js") + script("worker.js"), worker);

  assert.equal(worker.host.file("texts/en.txt"), undefined);
  assert.equal(worker.host.file("texts/en.txt"), undefined);
  assert.equal(network.requests, 1);

  network.isUp = true;
  assert.equal(worker.host.file("texts/pt.txt"), "words");
  worker.hear(new Uint8Array());
  assert.equal(worker.host.file("texts/en.txt"), "words");

  network.response = "<html>Sign in</html>";
  assert.equal(worker.host.file("texts/en.later.txt"), undefined);
});
