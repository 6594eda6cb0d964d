//! First the guess, then the command, then the comparison. The learner turns the page.

use super::{go_on, in_view, open, run, teach};
use anyhow::{Result, ensure};
use e2e::Journey;

#[test]
fn a_question_stands_where_its_author_wrote_it() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?licao=conteineres")?;
    journey.wait_until(
        "(() => { const step = document.querySelector('[data-step-state=current]'); \
         const [ask, run] = ['.ask', '.cmd'].map((part) => step?.querySelector(part)); \
         return !!ask && !!run && !!(ask.compareDocumentPosition(run) & 4) })()",
    )
}

const STEPS: &str = r#"## Um

```ask
id p
Quem está ligado?
- [ ] a: O node3
  when machine node3 power == on
- [ ] b: O node4
  when machine node4 power == on
```
```console
root@node1 $ desligar node4
```
```check
step um
answer p ~ "*"
machine node4 power == off
done Uma máquina caiu.
```
## Dois

```ask
id q
E agora?
- sim: Volta
```
```console
root@node2 $ ligar node4
```
```check
step dois
answer q ~ "*"
machine node4 power == on
```
"#;

#[test]
fn a_command_waits_for_the_guess_and_the_step_for_the_learner() -> Result<()> {
    let journey = teach(STEPS)?;
    ensure!(journey.has(".now .cmd button:disabled")?, "the command does not wait");
    journey.click("[data-ask=p] [value=a]")?;
    journey.see(".now .cmd button:enabled")?;
    journey.click("[data-ask=p] [value=b]")?;
    journey.wait_until("document.querySelectorAll('[data-ask=p] :checked').length === 2")?;
    journey.click(".now .cmd code")?;
    journey.wait_until("document.querySelector('#prompt').value === 'desligar node4'")?;
    run(&journey, "desligar node4", "")?;
    journey.wait_for_text(".result", "Você disse: O node3; O node4Aconteceu: O node3Uma")?;
    ensure!(journey.has("[aria-current=step][data-step=um]")?, "the finished step is gone");
    go_on(&journey)?;
    in_view(&journey, "[aria-current=step][data-step=dois] h2")?;
    journey.see("[data-terminal-input=node2]:focus")?;

    // Only the button waits: a typed command runs, and the guess can be passed over.
    run(&journey, "ligar node4", "")?;
    journey.see("[data-check-state=met]")?;
    journey.click("[data-pass-over]")?;
    journey.see(".result")?;
    ensure!(!journey.has(".result [data-compared]")?, "a question without checks is compared");
    journey.reload()?;
    journey.see("[data-lesson-finished]")
}

#[test]
fn the_ending_asks_a_missed_guess_again_and_keeps_the_first_answer() -> Result<()> {
    let journey = teach(STEPS.split("## Dois").next().unwrap_or_default())?;
    journey.click("[data-ask=p] [value=b]")?;
    journey.see("[data-ask=p][data-answered=true]")?;
    run(&journey, "desligar node4", "")?;
    go_on(&journey)?;
    journey.wait_for_text("[data-missed] legend", "Quem está ligado?")?;
    ensure!(!journey.text("[data-missed]")?.contains("Aconteceu"), "the outcome is given away");
    ensure!(!journey.has("[data-missed] :checked")?, "the old guess is ticked");
    for (ticks, remark) in [(&["b"][..], "Aconteceu: O node3"), (&["b", "a"], "Você acertou")] {
        for value in ticks {
            journey.pick(&format!("[data-missed] [value={value}]"))?;
        }
        journey.pick("[data-missed] [type=submit]")?;
        journey.wait_for_text("[data-missed] [data-remark]", remark)?;
    }

    journey.reload()?;
    journey.see("[data-missed] [data-ask=p][data-answered=false]")?;
    journey.pick("[data-steps-done] summary")?;
    journey.wait_for_text(".old [data-compared]", "Você disse: O node4")
}
