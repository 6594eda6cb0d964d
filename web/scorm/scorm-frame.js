// Runs first in the page of a SCORM package, and gives it the student's storage (scorm-storage.js)
// in the place of the browser's, which all students at a computer would share.
{
  const lent = /** @type {{ lent?: Record<string, object> } | null} */ (frameElement)?.lent;
  // Without a database the page leaves all of its work in `localStorage` (web/shelf.js).
  for (const name of ["localStorage", "sessionStorage", "indexedDB"]) {
    Object.defineProperty(window, name, { value: lent?.[name] });
  }
  // A package has no service worker: the platform decides who gets its files.
  Object.defineProperty(navigator, "serviceWorker", { value: undefined });
  // A lesson's commands go to the platform, so the page must not promise that nothing leaves it.
  document.documentElement.toggleAttribute("data-platform", !!lent);
  // The page's forms show a name and an id that came from the platform, and do not ask for them.
  const isNamed = !!frameElement?.hasAttribute("data-named");
  document.documentElement.toggleAttribute("data-named", isNamed);
  const style = { rel: "stylesheet", href: "scorm-frame.css" };
  document.head.append(Object.assign(document.createElement("link"), style));
  // The prompt takes the focus as the lab opens. That must not scroll the platform's page, or the
  // notices and the button for the full screen would be out of sight.
  const { focus } = HTMLElement.prototype;
  HTMLElement.prototype.focus = function () { focus.call(this, { preventScroll: true }); };
  for (const firstUse of ["keydown", "pointerdown"]) {
    addEventListener(firstUse, () => { HTMLElement.prototype.focus = focus; }, { capture: true });
  }
  if (!lent) {
    const strip = Object.assign(document.createElement("p"), {
      className: "strip", role: "alert", textContent: document.currentScript?.dataset.alone,
    });
    addEventListener("DOMContentLoaded", () => document.body.prepend(strip));
  }
}
