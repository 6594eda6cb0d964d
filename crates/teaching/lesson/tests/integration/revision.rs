//! What a student can revise.

#![allow(clippy::unwrap_used, reason = "what is not there is a failed test")]

use lesson::format::markdown::plain_blocks;
use lesson::revision::{Collector, Notes};
use lesson::work::{Date, Head, UserInput};
use lesson::{Lesson, Playthrough, Script};

const STEPS: &str = "Introdução.
## Um
Antes da pergunta.
```ask
id palpite
O arquivo aparece?
- sim: Aparece
  when file[path == /root/a] exists
- nao: Não aparece
```
Depois da pergunta.
```console
root@node1 $ touch a
root@node1 $ cortar node1
root@node1 $ cat b
root@node1 $ docker ___
root@node1 $ touch a
```
```check
step um
answer palpite ~ \"*\"
ran \"touch a\"
done O touch cria o arquivo.
```
```solution
answer palpite = sim
root@node1 $ touch a
root@node1 $ docker ps
```
## Dois
```ask
id tamanho
Qual é o tamanho dele?
- zero: Zero
- um: Um byte
```
```check
step dois
answer tamanho == zero
```
```solution
answer tamanho = zero
```
**Para guardar.** Um arquivo pode ser vazio.

**Para pensar.** E uma pasta?
";

fn notes(header: &str, guess: &str, answers: &[&str]) -> Notes {
    let text = format!("---\nid: x\ntitle: X\nlang: pt-BR\ncluster: 1 machine\n---\n{STEPS}");
    let mut lab = Playthrough::new(&Lesson::parse("x.md", &text).unwrap(), 1);
    let answer = |id: &str, value: &str| UserInput::Answer { id: id.into(), value: value.into() };
    lab.act(answer("palpite", guess));
    lab.play(&mut Script::command("node1", "cat b"));
    lab.play(&mut Script::command("node1", "touch a"));
    for value in answers {
        lab.act(answer("tamanho", value));
    }
    let work = lab.work("x.md", Head { seed: 1, ..Head::default() });
    let (lesson, _) = Lesson::read("x.md", &text.replace("id: x\n", &format!("id: x\n{header}")));
    let Some(mut collector) = Collector::new(&work, &lesson).unwrap() else {
        return Notes::default();
    };
    std::iter::repeat_with(|| collector.step().unwrap()).flatten().next().unwrap()
}

fn asked(notes: &Notes) -> Vec<(&str, &str)> {
    notes.cards.iter().map(|card| (&*card.ask.id, &*card.right)).collect()
}

#[test]
fn only_a_missed_question_of_a_passed_step_is_asked_again() {
    assert_eq!(asked(&notes("", "sim", &["zero"])), []);
    assert_eq!(asked(&notes("", "", &["zero"])), []);
    assert_eq!(asked(&notes("", "nao", &["um"])), [("palpite", "sim")]);
    assert_eq!(asked(&notes("", "sim", &["um", "zero"])), [("tamanho", "zero")]);
}

#[test]
fn a_card_has_its_steps_text_and_the_conclusion() {
    let card = notes("", "nao", &[]).cards.remove(0);
    let (above, below) = card.context.split_at(card.ask.after);
    assert!(plain_blocks(above).starts_with("Introdução."));
    assert!(plain_blocks(above).trim().ends_with("Antes da pergunta."));
    assert!(plain_blocks(below).starts_with("Depois da pergunta."));
    assert_eq!(card.explanation, "O touch cria o arquivo.");
    assert!(card.accepts("sim") && !card.accepts("nao"));
}

#[test]
fn only_a_finished_lesson_has_a_summary_and_that_has_each_working_command_once() {
    assert_eq!(notes("", "sim", &[]).summaries, []);
    let summary = notes("", "sim", &["zero"]).summaries.remove(0);
    assert_eq!(summary.commands, ["touch a", "docker ps"]);
    assert_eq!(plain_blocks(&summary.takeaway).trim(), "Para guardar. Um arquivo pode ser vazio.");
}

#[test]
fn an_exam_and_a_homework_give_no_notes() {
    for header in ["exam: yes\n", "exam: homework\n"] {
        assert_eq!(notes(header, "nao", &["um", "zero"]), Notes::default(), "{header}");
    }
}

#[test]
fn the_oldest_card_comes_first() {
    let mut all = Notes::default();
    for ms in [Some(2), None, Some(1)] {
        let mut one = notes("", "nao", &[]);
        one.cards[0].date = ms.map(|ms| Date { ms, zone: 0 });
        all.append(one);
    }
    assert!(all.cards.iter().map(|card| card.date.map(|it| it.ms)).eq([None, Some(1), Some(2)]));
}
