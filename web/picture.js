// The map as a file: what is drawn, with the style that draws it. A script can do it without the
// program.
async function picture(kind) {
  const map = document.querySelector(".canvas > svg");
  if (!map) return;
  const copy = map.cloneNode(true);
  const style = document.createElementNS(map.namespaceURI, "style");
  const rules = [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]);
  style.textContent = rules.map((rule) => rule.cssText).join("\n");
  copy.prepend(style);
  copy.dataset.theme = document.documentElement.dataset.theme;
  const text = new XMLSerializer().serializeToString(copy);
  let file = new Blob([text], { type: "image/svg+xml" });
  if (kind === "png") {
    const image = new Image();
    image.src = "data:image/svg+xml," + encodeURIComponent(text);
    await image.decode();
    const canvas = document.createElement("canvas");
    canvas.width = image.width * 2;
    canvas.height = image.height * 2;
    const context = canvas.getContext("2d");
    context.fillStyle = getComputedStyle(map.closest("section")).backgroundColor;
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    file = await new Promise((done) => canvas.toBlob(done));
  }
  download(file, "enxame-mapa." + kind);
}

addEventListener("click", (event) => {
  const kind = event.target.closest?.("[data-picture]")?.dataset.picture;
  if (kind) picture(kind);
});
