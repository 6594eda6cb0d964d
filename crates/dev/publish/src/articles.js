// Has the simulator write the lessons' pages into a built page. `node articles.cjs PAGE [ADDRESS]`
const { existsSync, readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");

const [page, address = ""] = process.argv.slice(2);
const read = (path) => existsSync(join(page, path)) ? readFileSync(join(page, path)) : undefined;
globalThis.host = {
  file: (path) => read(path)?.toString(),
  figure: (file) => read("lessons/" + file),
  write: (name, text) => writeFileSync(join(page, name), text),
  failed(words) { throw new Error(words); },
};

const bindings = readFileSync(join(__dirname, "bindings.js"), "utf8");
const simulator = new Function(bindings + "\nreturn wasm_bindgen;")();
simulator.initSync({ module: readFileSync(join(__dirname, "simulator.wasm")) });
simulator.write_pages(host.file("index.html"), address);
