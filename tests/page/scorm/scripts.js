// All that the scripts of a SCORM package export, but for those that need a document.
const { readFileSync } = require("node:fs");

// Node takes a file `.js` for a module only beside a `package.json` that says so.
function addressOf(file) {
  const source = readFileSync(`${__dirname}/../../../web/scorm/${file}`, "utf8");
  const linked = source.replace(/"\.\/([\w.-]+)";$/gm, (_, other) => `"${addressOf(other)}";`);
  return "data:text/javascript;base64," + Buffer.from(linked).toString("base64");
}

const NAMES = ["outbox", "platform", "storage", "suspend", "texts", "work"];
module.exports = Promise.all(NAMES.map((name) => import(addressOf(`scorm-${name}.js`))))
  .then((all) => Object.assign({}, ...all));
