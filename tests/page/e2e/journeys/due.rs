//! The next thing to do is in sight: the due command or question, and on a phone also the machines.

use crate::{go_on, in_view, run, teach};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;

/// Paragraphs of one line each. A laptop's pane has room for about fourteen.
fn paragraphs(word: &str, count: usize) -> String {
    [word, "\n\n"].concat().repeat(count)
}

fn console(line: &str) -> String {
    format!("```console\nroot@node1 $ {line}\n```\n")
}

#[test]
fn the_pane_follows_the_due_part_and_skips_no_unread_words() -> Result<()> {
    let (short, long) = (paragraphs("Curto.", 9), paragraphs("Longo.", 20));
    let [one, two, three] = ["echo um", "echo dois", "echo fim"].map(console);
    let journey = teach(&format!(
        "## Antes\n{one}```check\nstep antes\nran \"echo um\"\n```\n\
         ## Depois\n{short}{one}{short}{two}{short}```ask\nid nome\nQual é o nome?\n```\n\
         **Primeira linha.**\n\n{long}{three}\
         ```check\nstep depois\nanswer nome == node1\nran \"echo fim\"\n```\n"
    ))?;
    journey.viewport(1366, 650)?;
    run(&journey, "echo um", "um")?;
    go_on(&journey)?;
    in_view(&journey, "[data-step=depois] [data-command='echo um']")?;
    in_view(&journey, "[data-step=depois] h2")?;
    run(&journey, "echo um", "um")?;
    in_view(&journey, ".now [data-command='echo dois'][data-due]")?;
    run(&journey, "echo dois", "dois")?;
    in_view(&journey, ".now [data-ask=nome][data-due]")?;

    journey.type_into("[data-ask=nome] input", &format!("node1{}", e2e::key::ENTER))?;
    journey.wait_for_text(".onward[data-due]", "echo fim")?;
    in_view(&journey, ".now .prose p b")?;
    journey.click(".onward")?;
    in_view(&journey, ".now [data-command='echo fim'][data-due]")?;
    journey.wait_until("!document.querySelector('.onward')")
}

/// Takes the command above a phone's terminal to its prompt, and runs it.
fn run_due(journey: &Journey, machine: &str, line: &str) -> Result<()> {
    let due = format!(".instruction [data-machine={machine}][data-command='{line}']");
    in_view(journey, &due)?;
    let shown = "return document.querySelectorAll('.instruction .cmd').length";
    ensure!(journey.script(shown, &json!([]))? == 1, "other commands stand beside {line}");
    journey.click(&format!("{due}[data-due] button"))?;
    journey.wait_until(&format!("document.querySelector('#prompt').value === '{line}'"))?;
    journey.click(".chips .go")
}

#[test]
fn a_phone_shows_each_due_command_and_its_effect_above_the_terminal() -> Result<()> {
    const COMMANDS: [(&str, &str); 6] = [
        ("node2", "docker ps"),
        ("node3", "docker ps"),
        ("node4", "docker node ls"),
        ("node2", "docker run -d nginx"),
        ("node1", "desligar node4"),
        ("node1", "ligar node4"),
    ];
    let lines = COMMANDS.map(|(machine, line)| ["root@", machine, " $ ", line, "\n"].concat());
    let journey = teach(&format!(
        "## Um\n{}\n```console\n{}```\n```check\nstep um\nran \"ligar node4\"\n```\n",
        "Uma frase comprida. ".repeat(20),
        lines.concat()
    ))?;
    journey.viewport(360, 640)?;
    journey.click("[data-open-tab=terminal]")?;
    for (machine, line) in &COMMANDS[..5] {
        run_due(&journey, machine, line)?;
    }
    in_view(&journey, "[data-glanced=node2] [data-serves]")?;
    ensure!(!journey.has("[data-glanced=node3] [data-serves]")?, "node3 runs nothing");
    journey.wait_for_text("[data-glanced=node4]", "desligad")?;
    run_due(&journey, "node1", "ligar node4")?;
    in_view(&journey, "[data-continue]")?;
    in_view(&journey, "[data-glanced=node4]")?;
    journey.click("[data-glance]")?;
    in_view(&journey, ".canvas [data-machine=node4]")
}
