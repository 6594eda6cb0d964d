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
  if (!lent) {
    const strip = Object.assign(document.createElement("p"), {
      className: "strip", role: "alert", textContent: document.currentScript?.dataset.alone,
    });
    addEventListener("DOMContentLoaded", () => document.body.prepend(strip));
  }
}
