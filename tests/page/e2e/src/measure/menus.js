// Measures the open menu or dialog. menus.rs opens each of them.

const POPUP = "dialog[open], .hang > .menu, .keeping[open] .menu";
const CONTROLS = "button, a[href], input, select, textarea, summary";

/** Scrolls only what a person can: a script could also scroll a box that hides its overflow. */
function scrollTo(control, popup) {
  for (const at of selfAndAncestors(control.parentElement)) {
    if (getComputedStyle(at).overflowY === "auto") at.scrollTop += box(control).top - box(at).top - 8;
    if (at === popup) return;
  }
}

async function findInPopup() {
  await until("a menu or a dialog", () => one(POPUP) && isVisible(one(POPUP)));
  const popup = one(POPUP);
  if (!popup) return;
  for (const folded of all("details", popup)) folded.open = true;
  await nextPicture();
  const frame = new DOMRect(0, 0, document.documentElement.clientWidth, visualViewport.height);
  if (!holds(frame, box(popup))) report("Unreachable", `${named(popup)} leaves the window`);
  if (popup.scrollWidth > popup.clientWidth + SLACK) report("Unreachable", "it is cut sideways");
  for (const control of all(CONTROLS, popup).filter(isVisible)) {
    scrollTo(control, popup);
    const { x, y, width, height } = box(control);
    const isHit = control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    if (!isHit || !holds(box(popup), box(control))) report("Unreachable", named(control));
  }
  popup.scrollTop = 0;
}

/** A scene is read at a glance, so nothing in it may scroll or overlap. */
async function findInPlayer() {
  await findInPopup();
  const player = one(".player");
  if (player.scrollHeight > player.clientHeight + SLACK) report("Unreachable", "the scene scrolls");
  const parts = all("#player-sentence, .talk span, .actors > li, .stepper", player).filter(isVisible);
  for (const [place, part] of parts.entries()) {
    const own = box(part);
    const overlaps = (other) => other.left < own.right - SLACK && own.left < other.right - SLACK
      && other.top < own.bottom - SLACK && own.top < other.bottom - SLACK;
    const isCut = !holds(box(player), own) || part.scrollHeight > part.clientHeight + SLACK;
    if (isCut || parts.slice(place + 1).map(box).some(overlaps)) report("Unreachable", named(part));
  }
}

/** A new menu must join the list in menus.rs. */
async function findUnlisted(listed) {
  for (const button of all(".hang > button")) {
    if (!button.matches(listed)) report("Missing", `the measure never opens ${named(button)}`);
  }
}
