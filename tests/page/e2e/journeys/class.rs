//! A teacher hands files to the page: a lesson from Notepad, a file for a machine, a class's works.

use crate::{open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;
use serde_json::json;
use std::fs;
use std::path::Path;

const LESSON: &str = "---\nid: aula\ntitle: Três nós\ncluster: 1 manager, 2 workers\n---\n\
    ## Liste\n\n```check\nstep liste\nran \"docker node ls\" -> Liste os nós.\n```\n\
    ```solution\nroot@node1 $ docker node ls\n```\n";

fn work(seed: u64, name: &str, text: &str, line: &str) -> String {
    let act = json!({"t": 30_000_000, "d": {"i": {"Line": {"machine": "node1", "line": line}}}});
    let head = json!({"seed": seed, "text": text});
    json!({"enxame": 2, "lesson": "a.md", "head": head, "acts": [act], "now": 31_000_000,
        "name": name})
    .to_string()
}

#[test]
fn files_reach_a_machine_and_a_class_is_graded() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    let ansi: Vec<u8> = LESSON.chars().map(u8::try_from).collect::<Result<_, _>>()?;
    journey.drop_file("aula.md", &ansi)?;
    journey.wait_for_text("[data-notice]", "outra codificação")?;
    journey.drop_file("aula.md.txt", LESSON.as_bytes())?;
    journey.wait_for_text("[data-pane=lesson] h1", "Três nós")?;

    journey.drop_on("svg [data-machine=node3]", &[("daemon.json", "{}")])?;
    journey.wait_for_text("[data-notice]", "node3: /root/daemon.json")?;
    journey.drop_on("body", &[("grande.yml", &"x".repeat(100_001))])?;
    journey.wait_for_text("[data-notice]", "grande.yml (mais de 100 kB")?;
    journey.drop_file("compose.yml", b"\xef\xbb\xbfa\r\n")?;
    journey.wait_for_text("[data-notice]", "node1: /root/compose.yml")?;
    run(&journey, "wc -c compose.yml", "6 compose.yml")?;

    let ana = work(1, "Ana", LESSON, "docker node ls");
    let beto = work(2, "Beto", &LESSON.replace("node ls", "ps"), "docker ps");
    let cut = "{\"enxame\":2,\"les";
    journey.drop_on("body", &[("a.json", &ana), ("b.json", &beto), ("c.json", cut)])?;
    journey.wait_for_text(".class", "c.json: arquivo cortado")?;
    journey.wait_for_text(".class [role=status]", "Perguntas a responder: 2")?;
    journey.choose_own_lessons(&[("aula.md", LESSON)])?;
    journey.wait_for_text(".question[data-open=true]", "muda o que se confere em «Liste»")?;
    ensure!(!journey.text(".question[data-open=true]")?.contains("docker ps"), "code is shown");
    journey.press(".question[data-open=true] summary")?;
    journey.wait_for_text(".question[data-open=true] ins", "+ ran \"docker ps\"")?;
    journey.wait_for_text("[data-student=Beto]", "?")?;
    ensure!(!journey.has("[aria-pressed=true][data-choice]")?, "no question");
    journey.screenshot("grading-question", 1366, 650)?;
    journey.screenshot("grading-question-phone", 360, 640)?;
    journey.viewport(1366, 768)?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    journey.click("[data-choice=not-mine]")?;
    journey.wait_for_text(".class", "Liste: 1 de 2")?;
    journey.wait_for_text(".hurdle", "o que faltou para 1 aluno")?;
    journey.keep_downloads()?;
    journey.click("[data-class=csv]")?;
    let csv = journey.offered_text()?;
    ensure!(csv.contains("Ana;Três nós;1;1;") && csv.contains("Beto;Três nós;0;1;"), "{csv}");

    let davi = work(3, "Davi", LESSON, "docker node ls");
    let with_key = davi.replace("\"name\":\"Davi\"", "\"name\":\"Davi\",\"key\":\"26\"");
    let [own, copy] = ["Davi_1", "Eva_2"].map(|who| format!("{who}_assignsubmission_file_a.json"));
    journey.drop_on("body", &[(&own, &with_key), (&copy, &with_key)])?;
    journey.press(".question[data-open=true] [data-choice=copied]")?;
    journey.wait_for_text("[data-student=Eva]", "0,0 ✎")?;
    journey.export_for_moodle("100")?;
    journey.wait_for_text("[data-notice]", "como-importar.txt")?;
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("moodle-sheets");
    journey.unpack_offered(&folder)?;
    let sheet = fs::read_to_string(folder.join("notas-moodle-matricula.csv"))?;
    ensure!(sheet == "\u{feff}ID number,Nome,Três nós (0-100)\r\n26,Davi,100.0\r\n", "{sheet}");
    ensure!(fs::read_to_string(folder.join("como-importar.txt"))?.contains("Ana; Beto; Eva"));

    // The browser remembers the answer, though not the class.
    journey.click("[data-class=clear]")?;
    journey.choose_own_lessons(&[("aula.md", LESSON)])?;
    journey.drop_on("body", &[("b.json", &beto)])?;
    journey.wait_for_text("[data-student=Beto]", "0,0")?;
    a_grade_is_typed_and_undone(&journey)?;

    journey.click("[data-class=close]")?;
    journey.see("#prompt:focus")?;
    journey.wait_for_text("[role=log]", "6 compose.yml")
}

fn a_grade_is_typed_and_undone(journey: &Journey) -> Result<()> {
    journey.press("[data-open-work]")?;
    journey.press("[data-part=type] summary")?;
    journey.type_into("[name=mark]", &format!("7,5{ENTER}"))?;
    journey.wait_for_text(".attempts [role=alert]", "motivo")?;
    journey.type_into("[name=reason]", &format!("<b>oral{ENTER}"))?;
    journey.wait_for_text("[data-student=Beto]", "7,5 ✎")?;
    journey.wait_for_text("[data-student=Beto]", "(<b>oral)")?;
    journey.screenshot("grading-decision-phone", 360, 640)?;
    journey.screenshot("grading-decision", 1366, 650)?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    journey.script("delete window.offered", &json!([]))?;
    journey.press("[data-part=decisions] summary")?;
    journey.press("[data-class=decisions]")?;
    let saved = journey.offered_text()?;
    ensure!(saved.contains("<b>oral") && !saved.contains("Beto"), "{saved}");
    journey.press("[data-class=undo]")?;
    journey.wait_for_text("[data-student=Beto]", "0,0")?;
    journey.choose_files("decisions", &[("d.json", &saved)])?;
    journey.wait_for_text("[data-student=Beto]", "7,5 ✎")
}
