//! Revision for a test, and the guesses that it comes from.

use crate::{go_on, in_view, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;

const LESSON: &str = "---\nid: palpite\ntitle: Palpite\nlang: pt-BR\ncluster: 1 machine\n---\n\
    ## Um arquivo\n```ask\nid aparece\nO arquivo aparece?\n\
    - sim: Aparece\n  when file[path == /root/a] exists\n- nao: Não aparece\n```\n\
    ```console\nroot@node1 $ touch a; ls\n```\n\
    ```check\nstep um\nanswer aparece ~ \"*\"\nran \"ls\"\ndone O touch cria o arquivo.\n```\n\
    ```solution\nanswer aparece = sim\nroot@node1 $ touch a; ls\n```\n\
    **Para guardar.** Um arquivo pode ser vazio.\n";
const RIGHT: &str = "[data-card=aparece] [value=sim]";

fn begin(journey: &Journey) -> Result<()> {
    open(journey, "?cluster=1 machine")?;
    journey.drop_file("palpite.md", LESSON.as_bytes())?;
    journey.see("[data-simulator=here] .now [data-ask]")
}

fn revise_two_days_later(journey: &Journey) -> Result<()> {
    journey.goto("?tela=revisar")?;
    journey.see(RIGHT)?;
    let later = "globalThis.Date = class extends Date {
        constructor(...given) { super(...(given.length ? given : [Date.now()])); }
        static now() { return super.now() + 2 * 86400000; }
    }";
    journey.script(later, &json!([]))?;
    journey.click(RIGHT)?;
    journey.wait_for_text("[data-card]", "Esta pergunta sai da lista")
}

#[test]
fn a_missed_guess_is_asked_until_it_is_right_on_a_later_day() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    begin(&journey)?;
    journey.click(".now [value=nao]")?;
    run(&journey, "touch a; ls", "a")?;
    go_on(&journey)?;
    journey.click("[data-lesson-menu]")?;
    journey.type_into("[data-search]", "prova")?;
    journey.press(".unit [href$='tela=resumo']")?;
    journey.wait_for_text(".summary", "Um arquivo pode ser vazio")?;
    journey.wait_for_text(".summary .commands", "touch a; ls")?;
    journey.click("[data-other-sheet]")?;
    journey.press(RIGHT)?;
    journey.wait_for_text("[data-card]", "em outro dia")?;
    journey.wait_for_text("[data-card]", "O touch cria o arquivo")?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    journey.click("[data-to-step]")?;
    journey.see("[data-steps-done][open] [data-step=um] h3:focus")?;

    let fill = "for (let size = 1 << 22, n = 0; size; ) {
        try { localStorage.setItem('x' + n++, 'x'.repeat(size)); } catch { size >>= 1; }
    }";
    journey.script(fill, &json!([]))?;
    revise_two_days_later(&journey)?;
    journey.another_tab()?;
    journey.goto("?tela=revisar")?;
    journey.wait_for_text(".revision .lead", "Não há nada para rever")
}

#[test]
fn a_phone_takes_a_guess_above_the_terminal() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(360, 640)?;
    begin(&journey)?;
    journey.click("[data-open-tab=terminal]")?;
    in_view(&journey, ".instruction [value=nao]")?;
    journey.click(".instruction [value=nao]")?;
    journey.see("[data-tab=terminal] .instruction .cmd[data-due]")
}
