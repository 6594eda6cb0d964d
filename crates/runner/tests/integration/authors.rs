//! Mistakes of authors are reported at their line with a fix, and files are read as meant.
//!
//! The inputs are in `tests/lessons/authors`. `casos.tsv` gives each command and its right result
//! in words, and `results.tsv` the exit status and the texts that show this result.

#![allow(clippy::unwrap_used, reason = "a missing input is a failed test")]

use crate::common;
use authoring::lint;
use authoring::validation::{Extent, Validator};
use lesson::Lesson;
use lesson::format::encoding;
use rayon::prelude::*;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

fn input(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/authors").join(name)
}

fn text(name: &str) -> String {
    fs::read_to_string(input(name)).unwrap()
}

fn rows(name: &str) -> Vec<Vec<String>> {
    let text = text(name);
    assert!(!text.is_empty(), "{name} has no rows");
    text.lines().map(|row| row.split('\t').map(str::to_owned).collect()).collect()
}

fn findings(text: &str) -> Vec<lesson::Diagnostic> {
    findings_within(Extent::Whole, text)
}

fn findings_within(extent: Extent, text: &str) -> Vec<lesson::Diagnostic> {
    let (lesson, found) = lint::review("", text, &|_| false);
    let is_playable = lint::is_playable(&found);
    let proven =
        if is_playable { Validator::new("", &lesson, extent).finish() } else { Vec::new() };
    lint::with_validation(&found, &proven)
}

#[test]
fn each_case_has_its_right_result() {
    let results = rows("results.tsv");
    // The page for `embed.js` needs a browser: a journey plays it.
    for case in rows("casos.tsv").iter().filter(|case| case[1].starts_with("enxame ")) {
        let wanted = results.iter().find(|result| case[0].starts_with(&result[0])).unwrap();
        let arguments = case[1].split(' ').skip(1).take_while(|word| *word != "<");
        let mut command = common::program();
        command.args(arguments).current_dir(input("")).stdin(File::open(input(&case[0])).unwrap());
        let ended = command.output().unwrap();
        let said = String::from_utf8([ended.stdout, ended.stderr].concat()).unwrap();
        assert_eq!(ended.status.code(), wanted[1].parse().ok(), "{said}");
        assert!(wanted[2..].iter().all(|words| said.contains(words)), "{wanted:?}\n{said}");
    }
    assert_eq!(Lesson::read("", &text("a11-titulo-com-cerquilha.md")).0.title, "Aula #3 de Docker");
    assert_eq!(findings(&text("c08-cabecalho-sem-fecho.md")).len(), 1);
}

/// A row: a good lesson, a line's number, its new text, the line of the finding, words of the fix.
#[test]
fn each_mistake_is_found_at_its_line_with_a_fix() {
    let missed = test_support::sweep::each(rows("mistakes.tsv")).into_par_iter().map(|row| {
        let good = text(&row[0]);
        let mut lines: Vec<&str> = good.lines().collect();
        lines[row[1].parse::<usize>().unwrap() - 1] = &row[2];
        let said = |extent| -> Vec<String> {
            findings_within(extent, &lines.join("\n")).iter().map(ToString::to_string).collect()
        };
        let right =
            |said: &String| said.starts_with(&format!(":{}:", row[3])) && said.contains(&row[4]);
        // Tricks cost much, and few mistakes need them.
        if said(Extent::WithoutTricks).iter().any(right) {
            return String::new();
        }
        let found = said(Extent::Whole);
        if found.iter().any(right) { String::new() } else { format!("{row:?}: {found:#?}\n") }
    });
    let missed: String = missed.collect();
    assert!(missed.is_empty(), "{missed}");
}

/// The text after an author has copied each line that a finding gives.
fn with_given_lines(text: &str, found: &[lesson::Diagnostic]) -> String {
    let fix = regex::Regex::new("(troque|acima|abaixo) d?esta linha[^«]*«(.*)»$").unwrap();
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    for finding in found {
        let Some(fix) = fix.captures(&finding.help) else { continue };
        let (_, [how, given]) = fix.extract();
        let line = &mut lines[finding.place.line as usize - 1];
        *line = match how {
            "acima" => format!("{given}\n{line}"),
            "abaixo" => format!("{line}\n{given}"),
            _ => given.to_owned(),
        };
    }
    lines.join("\n")
}

fn codes(found: &[lesson::Diagnostic]) -> Vec<&str> {
    found.iter().map(|finding| finding.code).collect()
}

#[test]
fn a_first_draft_passes_after_one_round_of_the_lines_that_its_findings_give() {
    let draft = text("../teacher/first-draft.md");
    let first = findings(&draft);
    assert_eq!(codes(&first), ["E119", "E113", "E103", "W415", "E104", "E107", "E102", "E111"]);

    let mended = with_given_lines(&draft, &first);
    let second = findings_within(Extent::OneDraw, &mended);
    assert_eq!(codes(&second), ["W216", "W212"], "{second:#?}");
    assert!(second[1].message.starts_with("a eleição do líder"), "{second:#?}");

    let polished = with_given_lines(&mended, &second).replace("within 60s service", "service");
    assert_eq!(findings_within(Extent::OneDraw, &polished), []);
}

#[test]
fn an_election_that_traps_a_hasty_student_is_found_and_its_fix_frees_her() {
    let works = lesson::work::all_from_text(&text("../teacher/leader-stuck.json")).unwrap();
    let steps_passed = |lesson: &Lesson| {
        lesson::playthrough::replay::replay(&works[0], lesson, &mut |_, _| {})
            .unwrap()
            .player
            .current()
    };
    let recorded = text("../teacher/leader.md");
    let mut lesson = Lesson::parse("", &recorded).unwrap();
    assert_eq!(steps_passed(&lesson), 1);
    // The later steps would cost more than these two.
    lesson.steps.truncate(2);
    let found = authoring::validation::try_tricks("", &lesson, 1);
    assert_eq!(codes(&found), ["W222"]);
    let line = recorded.lines().nth(found[0].place.line as usize - 1).unwrap();
    assert!(line.contains("swarm leader changed"), "{line}");
    assert!(found[0].help.contains("«leader != manager1»"), "{found:?}");

    let mended = recorded.replace("leader changed", "leader != manager1");
    let mended = Lesson::parse("", &mended).unwrap();
    assert_eq!(authoring::validation::try_haste("", &mended, 1), []);
    assert_eq!(steps_passed(&mended), 2);
}

#[test]
fn the_cluster_is_blamed_only_if_all_machines_have_the_other_names() {
    let lines = |cluster: &str, first: &str, second: &str| {
        let lesson = text("base.md").replace("1 manager, 1 worker", cluster);
        let lesson = lesson.replace("node1", second).replace("@wait 1s", &format!("@cut {first}"));
        let (_, found) = lint::review("", &lesson, &|_| false);
        Vec::from_iter(found.iter().map(|finding| finding.place.line))
    };
    assert_eq!(lines("3 managers", "node2", "node1"), [5]);
    assert_eq!(lines("3 managers as node", "manager2", "manager1"), [5]);
    assert_eq!(lines("3 managers", "manager2", "node1"), [39]);
}

#[test]
fn a_requirement_that_is_false_before_its_step_is_not_called_needless() {
    assert_eq!(findings(&text("requisitos.md")), []);
}

#[test]
fn a_variable_in_a_name_or_a_port_is_told_what_to_do() {
    let found = findings(&text("variaveis.md"));
    let said: Vec<_> = found.iter().map(|it| (it.place.line, it.message.as_str())).collect();
    let quotes = "um valor que junta texto e variável vai entre aspas";
    assert_eq!(said, [(13, quotes), (14, "a porta não pode vir de um «let»")]);
}

/// The ways in which editors save a text.
fn saved(text: &str) -> Vec<(&'static str, Vec<u8>)> {
    let changed = |pairs: &[(&str, &str)]| {
        pairs.iter().fold(text.to_owned(), |text, (a, b)| text.replace(a, b)).into_bytes()
    };
    let wide = |bytes: fn(u16) -> [u8; 2]| {
        [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(bytes).collect()
    };
    let escaped = |c: char| if "-=>#`[]*<_\\~+".contains(c) { format!("\\{c}") } else { c.into() };
    let curled = |line: &str| {
        let marks = ["”", "“"].iter().cycle().skip(1);
        let curled: String = line.split('"').zip(marks).flat_map(|(a, b)| [a, b]).collect();
        let condition = line.starts_with("when ") || line.contains(" as \"");
        if condition {
            curled.trim_end_matches('“').replace("->", "→") + "\n"
        } else {
            format!("{line}\n")
        }
    };
    vec![
        ("a byte-order mark", format!("\u{feff}{text}").into()),
        ("UTF-16 LE", wide(u16::to_le_bytes)),
        ("UTF-16 BE", wide(u16::to_be_bytes)),
        ("CRLF", changed(&[("\n", "\r\n")])),
        ("CR", changed(&[("\n", "\r")])),
        ("no last line end", text.trim_end().into()),
        ("blanks around the header", format!("\n{}", text.replace("---\n", "--- \n")).into()),
        ("loose accents", changed(&[("ç", "c\u{327}"), ("ã", "a\u{303}"), ("ê", "e\u{302}")])),
        ("tabs", changed(&[("step ", "step\t"), (" $ ", " $\t"), ("\nid ", "\nid\t")])),
        (
            "unbreakable spaces",
            changed(&[("$ ", "$\u{a0}"), ("## ", "##\u{a0}"), (" ==", "\u{a0}==")]),
        ),
        ("Word", text.lines().map(curled).collect::<String>().replace("---\n", "—\n").into()),
        ("Google Docs", text.chars().map(escaped).collect::<String>().replace('\n', "  \n").into()),
        ("Obsidian", changed(&[("lang: pt-BR", "tags:\n  - docker\nlang: \"pt-BR\"")])),
    ]
}

#[test]
fn lessons_are_read_as_they_were_meant() {
    let places = regex::Regex::new(r"(line|column|\bat): \d+|file_lines: .*?]").unwrap();
    let meant = |text: &str| {
        places.replace_all(&format!("{:?}", lint::review("", text, &|_| false)), "").into_owned()
    };
    for file in ["base.md", "loja.md", "queda.md"] {
        let good = text(file);
        assert_eq!(findings(&good), []);
        for (way, bytes) in saved(&good) {
            assert_eq!(meant(&encoding::decode(&bytes).unwrap()), meant(&good), "{file}: {way}");
        }
    }
}

/// The text after an author has taken the check line that each warning offers.
fn with_offered_checks(text: &str, found: &[lesson::Diagnostic]) -> String {
    let offer = regex::Regex::new("(a linha|a condição por) «(.*?)»").unwrap();
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    // Only the author knows which line of an earlier step must stay true.
    for finding in found.iter().filter(|finding| !finding.help.contains("free undo")) {
        let (_, [how, offered]) = offer.captures(&finding.help).unwrap().extract();
        let at = finding.place.line as usize - 1;
        if how == "a linha" {
            let head = lines[..at].iter_mut().rfind(|line| line.starts_with("step ")).unwrap();
            *head = format!("{head}\n{offered}");
        } else {
            offered.clone_into(&mut lines[at]);
        }
    }
    lines.join("\n") + "\n"
}

#[test]
fn the_offered_checks_correct_the_verdicts_that_a_teachers_lessons_got_wrong() {
    let attempts = text("../without-rules/wrong-verdicts.jsonl");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("offered-checks");
    fs::create_dir_all(&folder).unwrap();
    for (file, steps) in [("by-hand", 2), ("recorded", 5), ("by-model", 4)] {
        let file = format!("teacher-{file}.md");
        let written = text(&format!("../without-rules/{file}"));
        let mut lesson = Lesson::parse("", &written).unwrap();
        lesson.steps.truncate(steps);
        let found = authoring::validation::try_tricks("", &lesson, 1);
        fs::write(folder.join(file), with_offered_checks(&written, &found)).unwrap();
    }
    let is_right = |lessons: &Path, line: &str| {
        let line = [(1, line)].into_iter();
        runner::attempts::run_lines(
            &mut Vec::new(),
            false,
            runner::attempts::Search::Always,
            lessons,
            Path::new(""),
            line,
        )
        .unwrap()
    };
    for line in attempts.lines() {
        assert!(!is_right(&input("../without-rules"), line), "{line}");
        assert!(is_right(&folder, line), "{line}");
    }
}

fn tricks_of(task: &str, check: &str, solution: &str) -> Vec<lesson::Diagnostic> {
    let text = format!(
        "---\nid: x\ncluster: 1 manager, 2 workers\n---\n## A\n{task}\n\
         ```check\nstep a\n{check}\n```\n```solution\nroot@node1 $ {solution}\n```\n"
    );
    authoring::validation::try_tricks("", &Lesson::parse("", &text).unwrap(), 1)
}

#[test]
fn a_global_service_in_place_of_three_replicas_is_found() {
    let (task, check) = ("Suba três réplicas.", "within 20s service site replicas == 3/3");
    let create = "docker service create --name site --replicas 3 nginx";
    let found = tricks_of(task, &format!("{check}\nfree site, nginx"), create);
    assert_eq!(codes(&found), ["W220"]);
    assert!(found[0].message.contains("--mode=global"), "{found:?}");
    assert!(found[0].help.contains("«service site mode == replicated»"), "{found:?}");
    assert_eq!(tricks_of(task, &format!("{check}\nservice site mode == replicated"), create), []);
}

#[test]
fn a_minimum_in_the_text_needs_a_check_that_accepts_more() {
    let task = "Suba pelo menos 4 réplicas.";
    let create = "docker service create --name site --replicas 4 nginx";
    let found = tricks_of(task, "within 20s service site replicas == 4/4", create);
    assert_eq!(codes(&found), ["W221"]);
    let offered = found[0].help.split(['«', '»']).nth(1).unwrap();
    assert_eq!(tricks_of(task, offered, create), []);
    assert_eq!(codes(&tricks_of(task, &offered.replace(">= 4", ">= 3"), create)), ["W220"]);
}

#[test]
fn a_label_on_the_wrong_node_is_stopped_by_a_line_about_the_right_one() {
    let label = "docker node update --label-add zona=sul node3";
    let found = tricks_of("Rotule o node3.", "node[label.zona == sul] exists", label);
    assert!(found[0].help.contains("«node node3 "), "{found:?}");
}
