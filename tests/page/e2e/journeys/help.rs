//! A beginner plays the guided tour with the usual mistakes. Each one gets a sign where the eyes
//! are.

use super::{go_on, in_view, open, run};
use anyhow::Result;
use e2e::Journey;
use e2e::key::{CONTROL, ENTER, F4};

/// Waits for words beside the terminal or below its last command, in view.
fn told(journey: &Journey, words: &str) -> Result<()> {
    let places = ".coach .note, .block:not(:has(~ .block)) [data-meaning]";
    journey.wait_for_text(places, words)?;
    in_view(journey, places)
}

fn answer(journey: &Journey, id: &str, value: &str) -> Result<()> {
    let field = format!("[data-ask={id}] input");
    journey.click(&field)?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.keys(&format!("{value}{ENTER}"))
}

#[test]
fn each_mistake_in_the_guided_tour_gets_a_sign() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?licao=visita-guiada")?;
    in_view(&journey, ".ticks")?;
    for (line, words) in [
        ("help", "ajuda"),
        ("docker nodes ls", "docker node"),
        ("Docker ps", "docker"),
        ("$ docker node ls", "prompt"),
        ("docker remove", "rm"),
        ("# docker node ls", "comentário"),
    ] {
        run(&journey, line, "")?;
        told(&journey, words)?;
    }
    run(&journey, "dica", "")?;
    in_view(&journey, "[data-hint]")?;
    run(&journey, "docker node ls", "Leader")?;
    journey.see("[data-check-state=met]")?;
    // No message outlives its reason. The search that the hint began may still say that it runs.
    journey.wait_until("!document.querySelector('.coach .note')")?;
    answer(&journey, "trabalhadores", "4")?;
    journey.wait_for_text("[data-ask=trabalhadores] [data-remark]", "também indica um gerente")?;
    in_view(&journey, "[data-ask=trabalhadores] [aria-invalid=true]")?;
    in_view(&journey, "[data-remark]")?;
    answer(&journey, "trabalhadores", "dois")?;
    answer(&journey, "lider", "no node 1")?;
    go_on(&journey)?;

    in_view(&journey, "[data-step=onde-rodam] h2.t")?;
    run(&journey, "docker service create 5000:5000 sposigor/app-flask-teste:1", "")?;
    told(&journey, "Ctrl+C libera o terminal")?;
    journey.chord(&[CONTROL, 'c'])?;
    journey.see("[data-busy=false]")?;
    journey.chord(&[CONTROL, 'z'])?;
    told(&journey, "Você desfez docker service create")?;
    run(&journey, "desligar node1", "")?;
    journey.see("#prompt:disabled")?;
    journey.chord(&[CONTROL, 'z'])?;
    told(&journey, "Você desfez desligar node1")?;
    run(&journey, "docker service ls", "3/3")?;
    run(&journey, "docker service ps \u{2013}-no-trunc site", "site.3")?;
    journey.click("[data-task='site.2']")?;
    journey.wait_for_text(".trace li", "O agendador pôs site.2")?;
    journey.wait_for_text(".trace li:first-child", "está rodando")?;
    in_view(&journey, ".trace li:first-child")?;
    answer(&journey, "replicas", "três")?;
    go_on(&journey)?;

    journey.click("[data-ask=p1] [value=nao]")?;
    run(&journey, "curl -s node5", "")?;
    told(&journey, "a porta padrão do curl")?;
    run(&journey, "curl -s node5:5000", "Hello")?;
    journey.wait_for_text(".result", "Aconteceu: Responde")?;
    go_on(&journey)?;

    // The container dies before the guess: the list still asks for the guess.
    journey.click("[data-task='site.2']")?;
    in_view(&journey, "[data-fault=kill]")?;
    journey.click("[data-fault=kill]")?;
    journey.wait_for_text("[data-check-state=met]", "Derrubar um contêiner")?;
    journey.wait_for_text("[data-check-state]:not([data-check-state=met])", "Dar um palpite")?;
    journey.click("[data-ask=p2] [value=ninguem]")?;
    journey.wait_for_text("[data-check-state=met]", "Dar um palpite")?;
    run(&journey, "sleep 10; docker service ps site", "non-zero exit")?;
    journey.wait_for_text(".result", "Você disse: O site fica com uma réplica a menos")?;
    journey.wait_for_text(".folded td", "(137)")?;
    in_view(&journey, ".folded tr:last-child td:last-child")?;
    journey.chord(&[F4])?;
    journey.see(".block:not(:has(~ .block)) [data-fold][aria-pressed=true]")?;
    go_on(&journey)?;
    journey.see("[aria-current=step][data-step=libere-a-tomada]")
}
