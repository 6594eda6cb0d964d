//! Opens every menu and dialog on a laptop and on a phone, and hit-tests each of its controls.

use super::{CHEAP_PHONE, Finding, Kind, LAPTOP, Window};
use crate::Journey;
use crate::key::{CONTROL, ENTER, ESCAPE};
use anyhow::Result;
use serde_json::json;

const MORE: &str = "[data-menu=more]";
const SHARE: &str = "[data-menu=share]";

/// A menu or a dialog.
struct Popup {
    name: &'static str,
    /// What a person clicks to open it.
    clicks: &'static [&'static str],
    /// It is complete once this is on the page.
    shows: &'static str,
}

const fn menu(name: &'static str, clicks: &'static [&'static str]) -> Popup {
    Popup { name, clicks, shows: ".hang > .menu" }
}

const IN_FREE_LAB: [Popup; 9] = [
    menu("help", &["[data-menu=help]"]),
    menu("more", &[MORE]),
    menu("share", &[SHARE]),
    menu("faults", &[MORE, "[data-item=bolt]"]),
    menu("legend", &[MORE, "[data-item=legend]"]),
    menu("templates", &[MORE, "[data-item=tool]"]),
    menu("branches", &[MORE, "[data-item=clock]", "[data-ways]"]),
    Popup { name: "report", clicks: &[MORE, "[data-item=warn]"], shows: "dialog[open]" },
    Popup { name: "offline", clicks: &[".keeping summary"], shows: ".keeping[open]" },
];

const IN_OWN_LESSON: [Popup; 2] = [
    menu("share-lesson", &[SHARE]),
    Popup {
        name: "hand-out",
        clicks: &[SHARE, "[data-share=hand-out]"],
        shows: "dialog [data-link]",
    },
];

/// The buttons of the menus above. The legend's has no attribute of its own.
const LISTED_BUTTONS: &str = "[data-menu=help], [data-menu=more], [data-menu=share], \
    [data-faults], :has([href='#i-legend']), [data-models], [data-ways]";

const OWN_LESSON: &str = "---\nid: x\ntitle: X\nseed: 1\ncluster: 1 manager as node\n---\n\
    ## Um\nRode `pwd`.\n```check\nstep um\nran \"pwd\"\n```\n```solution\nroot@node1 $ pwd\n```\n";

/// The lines that give the player something to show, one after the other.
const EXPLAINED: [(&str, &str); 7] = [
    ("create", "docker service create -d --name web --replicas 6 -p 80:80 nginx:1.25; sleep 20"),
    ("request", "curl -s worker2 >/dev/null"),
    ("update", "docker service update -d --image nginx:1.26 web; sleep 60"),
    ("drain", "docker node update --availability drain WORKER; sleep 20"),
    ("healing", "desligar WORKER; sleep 40"),
    ("election", "cortar manager1; sleep 45"),
    ("quorum", "desligar manager2; sleep 30; religar manager1; sleep 150"),
];

const BUSY_WORKER: &str =
    "$(docker service ps -f desired-state=running web | grep -o 'worker.' | head -n 1)";

/// The findings at both sizes. Each menu's picture goes to `target/shots`.
pub fn menus() -> Result<Vec<Finding>> {
    let mut findings = Vec::new();
    for window in [LAPTOP, CHEAP_PHONE] {
        let journey = Journey::start()?;
        open_free_lab(&journey)?;
        findings.extend(run(&journey, &format!("findUnlisted({})", json!(LISTED_BUTTONS)))?);
        findings.extend(look_at_all(&journey, &IN_FREE_LAB, window)?);
        journey.drop_file("x.md", OWN_LESSON.as_bytes())?;
        journey.see("[data-step-state=current]")?;
        findings.extend(look_at_all(&journey, &IN_OWN_LESSON, window)?);
        findings.extend(look_at_player(&journey, window)?);
    }
    Ok(findings)
}

/// Every scene of each kind of explanation, reached by keyboard.
fn look_at_player(journey: &Journey, window: Window) -> Result<Vec<Finding>> {
    journey.goto("?cluster=3 managers, 4 workers")?;
    journey.see("[data-simulator=here]:has(.loading.off) #prompt")?;
    let mut findings = Vec::new();
    for (topic, line) in EXPLAINED {
        journey.viewport(LAPTOP.width, LAPTOP.height)?;
        let line = line.replace("WORKER", BUSY_WORKER);
        journey.type_into("#prompt", &format!("{line}; echo {topic}$((6 * 7)){ENTER}"))?;
        journey.wait_for_text("[role=log]", &format!("{topic}42"))?;
        journey.click("[data-explain]")?;
        for scene in 0.. {
            journey.see(&format!(".player [data-scene='{scene}']"))?;
            let place = format!("player-{topic}-{scene}-{}", window.width);
            journey.screenshot(&place, window.width, window.height)?;
            journey.viewport(window.width, window.height)?;
            let found = run(journey, "findInPlayer()")?;
            findings.extend(found.into_iter().map(|it| Finding { place: place.clone(), ..it }));
            if journey.has(".player [data-go=on][aria-disabled]")? {
                break;
            }
            journey.keys(&ENTER.to_string())?;
        }
        journey.keys(&ESCAPE.to_string())?;
    }
    Ok(findings)
}

/// A lab whose menus are long: it has many machines, a second branch and no offline copy.
fn open_free_lab(journey: &Journey) -> Result<()> {
    journey.reduce_motion()?;
    journey.goto("?cluster=1 manager, 15 workers")?;
    journey.see("[data-simulator=here]:has(.loading.off) #prompt")?;
    journey.type_into("#prompt", &format!("echo {}{ENTER}", "comprido-".repeat(12)))?;
    journey.see(".block[data-exit]")?;
    journey.click("[data-undo]")?;
    journey.see(".log:not(:has(.block[data-exit]))")?;
    journey.chord(&[CONTROL, 'u'])?;
    journey.type_into("#prompt", &format!("pwd{ENTER}"))?;
    journey.see("[data-ways]")?;
    let report = json!({ "lacks": ["tools", "lessons"], "percent": 40, "obstacle": "network" });
    // The published page would replace this report when its own copy is complete.
    let show = "offlineSign.show(arguments[0]); offlineSign.show = () => {}";
    journey.script(show, &json!([report])).map(drop)
}

fn look_at_all(journey: &Journey, popups: &[Popup], window: Window) -> Result<Vec<Finding>> {
    journey.viewport(window.width, window.height)?;
    journey.settle();
    let mut findings = Vec::new();
    for popup in popups {
        let place = format!("menu-{}-{}", popup.name, window.width);
        let found = look(journey, popup, window, &place).unwrap_or_else(|error| {
            let detail = format!("it does not open: {error:#}");
            vec![Finding { kind: Kind::Unreachable, detail, place: String::new() }]
        });
        findings.extend(found.into_iter().map(|it| Finding { place: place.clone(), ..it }));
        journey.keys(&ESCAPE.to_string())?;
    }
    Ok(findings)
}

fn look(journey: &Journey, popup: &Popup, window: Window, place: &str) -> Result<Vec<Finding>> {
    popup.clicks.iter().try_for_each(|css| journey.click(css))?;
    journey.see(popup.shows)?;
    let findings = run(journey, "findInPopup()")?;
    journey.screenshot(place, window.width, window.height)?;
    Ok(findings)
}

fn run(journey: &Journey, call: &str) -> Result<Vec<Finding>> {
    super::call(journey, include_str!("menus.js"), call)
}
