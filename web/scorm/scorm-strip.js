// The strip above the lab in a SCORM package: its notices, and the button for the full screen.

const root = document.documentElement;
const catalogue = await fetch(`texts/${root.lang.split("-")[0]}.later.txt`);
if (!catalogue.ok) throw new Error(catalogue.status + " " + catalogue.url);
const texts = (await catalogue.text()).split("\n");
/** @param {string} key */
export const say = (key) =>
  texts.find((line) => line.startsWith(key + " = "))?.slice(key.length + 3) ?? key;

/** Shows one sentence on a topic, or none. @param {string} topic @param {string | false} text */
export function show(topic, text) {
  const line = document.querySelector(`[data-topic=${topic}]`) ?? document.createElement("p");
  if (!text) return line.remove();
  if (line.textContent === text) return;
  line.setAttribute("data-topic", topic);
  line.textContent = text;
  document.querySelector("[role=status]")?.append(line);
}

/**
 * Adds the button, where the platform's frame may fill the screen. This whole document fills it, so
 * that the notices stay in sight.
 * @param {HTMLIFrameElement} lab
 */
export function offerFullScreen(lab) {
  if (!document.fullscreenEnabled) return;
  const button = document.createElement("button");
  button.textContent = say("scorm.full-screen");
  button.onclick = async () => {
    await (document.fullscreenElement ? document.exitFullscreen() : root.requestFullscreen());
    lab.focus();
  };
  document.onfullscreenchange = () => {
    const isFull = !!document.fullscreenElement;
    button.textContent = isFull ? say("scorm.leave-full-screen") : say("scorm.full-screen");
  };
  lab.before(button);
}
