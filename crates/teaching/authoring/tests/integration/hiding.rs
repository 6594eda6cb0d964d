//! Whatever a teacher hides, in any way, is left out of the student edition or stops the hand-out.

use crate::edition::{MARK, MODES, fixture, in_mode, outputs};
use authoring::lint;
use lesson::format::edition::{for_students, homework_of_release_1_4, with_homework};
use lesson::work::UserInput;
use lesson::{Diagnostic, Lesson, Mode, Playthrough, Severity};
use test_support::dice::Dice;

/// `§` is the mark, and `¶` a title. The edition removes these itself.
const REMOVED: &[&str] = &[
    "<details>\n<summary>¶</summary>\n\n§\n\n</details>",
    "<details open><summary><b>¶</b></summary>§</details>",
    "<details>\n\n§\n\n</details>",
    "<details><summary>¶ §</summary>\n\n```text\n§\n```\n\n??? note\n\n</details>",
    "<details><summary>¶</summary>\n\n<details><summary>Hint</summary>\n\n§\n\n</details>\n\n\
     §\n\n</details>",
    "<!-- §\n\n<details>\n\n§\n\n</details>\n\n§ -->",
    "Text <!-- § --> more.",
    "[//]: # (§)",
    "[text](https://example.org \"§\")",
    "<img src=\"a.png\" alt=\"§\">",
    "<?note § ?>",
    "| a |\n|---|\n| b | § |",
];

/// The hiding forms of MkDocs, Obsidian, Docusaurus, HackMD, Hugo, Jekyll, MyST, MDX, forums and
/// plain HTML.
const FOREIGN: &[&str] = &[
    "??? success \"¶\"\n\n    §",
    "???+ note\n    §",
    "!!! answer \"¶\"\n\n    §",
    "=== \"¶\"\n\n    §",
    "/// details | ¶\n§\n///",
    "::: details ¶\n§\n:::",
    ":::spoiler\n\n§\n\n:::",
    "+++ ¶\n§\n+++",
    "> [!success]- ¶\n> §",
    "> [!NOTE]- ¶\n> §",
    "> [!answer]\n> §",
    "%% § %%",
    "Text %%\n\n§\n\n%% more.",
    "% §",
    "// §",
    ".. §",
    "#+BEGIN_COMMENT\n§\n#+END_COMMENT",
    ">! §",
    "It is ||§||.",
    "It is {% comment %}§{% endcomment %}.",
    "{{< details \"¶\" >}}\n§\n{{< /details >}}",
    "Text {# § #}",
    "Text {/* § */}",
    "Text {>> § <<}",
    "§\n{: .hidden}",
    "[§]{.hidden}",
    "[spoiler]§[/spoiler]",
    "[details=\"¶\"]\n\n§\n\n[/details]",
    "```¶\n§\n```",
    "~~~Solution\n§\n~~~",
    "```{solution}\n§\n```",
    "```{r echo=FALSE}\n§\n```",
    "```bash hidden\n§\n```",
    "<div hidden>\n\n§\n\n</div>",
    "<div style=\"display:none\">\n\n§",
    "It is <span style=\"color:white\">§</span>.",
    "It is <b hidden>§</b>.",
    "<template>\n\n§\n\n</template>",
    "<Spoiler>\n\n§\n\n</Spoiler>",
    "<DETAILS><SUMMARY>¶</SUMMARY>\n\n§\n\n</DETAILS>",
    "Text <details><summary>¶</summary>§</details>",
    "Text <!-- a\n\n§ -->",
    "<!-- a --> <details><summary>¶</summary>\n\n§\n\n</details>",
    "<p></p><!-- a\n\n§ -->",
    "<p></p><!-- <details><summary>Hint</summary> § </details> -->",
];

const TITLES: &[&str] =
    &["Gabarito", "Answer", "Respuesta", "Soluções", "Show solution!", "Spoiler", "Zq", "Clique"];

/// Lines of a check, and a rule, that hold an answer or follow one.
const ANSWERS: &[(&str, &str)] = &[
    ("answer q == §", ""),
    ("answer q != \"a §\"", ""),
    ("answer q ~ \"*§*\"", ""),
    ("answer q ~ \"a?§ *b\" or answer q == c", ""),
    ("never answer q != §\ndone §", ""),
    ("answer q == a -> Not §.\n  -> Nor §.\ndone It is §,\ndone and §.", ""),
    ("answer q == {n}\ndone §", ""),
    ("answer q == a", "when answer q == § -> §"),
    ("answer q == a", "when answer q != a\n  It is §.\n\n  Yes, §."),
    ("answer q == a", "when answer q ~ \"§*\"\n  or answer q == b and after 2 attempts -> §"),
];

/// Answers that cannot be hashed, and messages with text that only seems hidden.
const REFUSED_ANSWERS: &[(&str, &str)] = &[
    ("answer q == \"§-{n}\"", ""),
    ("answer q == {one}", ""),
    ("answer q >= 2377", ""),
    ("answer q == a", "when answer q < 2377 -> More."),
    ("ran \"ls\" -> Try. <details>§</details>", ""),
    ("ran \"ls\"", "when ran \"ps\"\n  No. %% § %%"),
];

const ORDINARY: &[&str] = &[
    "Run `a %% b || c || {% d %}` on <nome do nó>, as in **§**: 50% of it (or more)... Done!!",
    "| option | § |\n|---|---|\n| --force | % |\n| != | <kbd>Ctrl</kbd>+C<br>twice |",
    "![§](https://example.org/a.png) and [[ -f a ]], {n}, {{.Name}}, ${HOME} and [/tmp].",
    "> [!NOTE]\n> §",
    "> **Note:** §\n> -- somebody",
    "1. §\n2. ./run.sh || true\n   - [ ] /etc/hosts\n   - $HOME",
    "```yaml title=\"a.yml\"\n# §\n???: '%% x %%'\n```",
    "```\n§\n```\n\n    ::: indented",
    "\\%\\% § — «quoted», ~~struck~~ and <https://example.org/a//b//c>.",
];

fn lesson(body: &str, (check, rule): (&str, &str)) -> String {
    let draw = if check.contains("{one}") { "  one: [§]\n" } else { "" };
    let text = format!(
        "---\nid: a\ncluster: 1 machine\ndraw:\n  n: 10..99\n{draw}---\n## One {{n}}\n\n{body}\n\n\
         Text.\n\n```ask\nid q\nWhich?\n```\n\n\
         ```check\nstep one\nanswer q ~ \"*\"\n{check}\n```\n\n\
         ```feedback\n{rule}\n```\n\n```solution\nanswer q = a\n```\n"
    );
    text.replace('§', MARK)
}

/// Puts a construct into up to two containers that students get.
fn nested(dice: &mut Dice, construct: &str) -> String {
    let mut text = construct.replace('¶', dice.pick(TITLES));
    for ticks in ["````", "`````"].into_iter().take(dice.index(3)) {
        text = match dice.index(4) {
            0 => format!("> {}", text.replace('\n', "\n> ")),
            1 => format!("- Item\n\n  {}", text.replace('\n', "\n  ")),
            2 => format!("<details><summary>Dica 1</summary>\n\n{text}\n\n</details>"),
            _ => format!("{ticks}hint\n{text}\n{ticks}"),
        };
    }
    text
}

fn findings(text: &str, severity: Severity) -> Vec<Diagnostic> {
    let (_, mut found) = lint::review("a.md", text, &|_| true);
    found.retain(|it| it.severity == severity);
    found
}

fn is_leaked(text: &str) -> bool {
    outputs(text).iter().any(|output| output.to_lowercase().contains(MARK))
}

#[test]
fn a_planted_mark_is_absent_or_the_hand_out_is_refused() {
    let mut refused = 0;
    for seed in test_support::sweep::sample(600, 0..5000) {
        let dice = &mut Dice::new(seed);
        let constructs = [(); 2].map(|()| dice.pick(&[REMOVED, REMOVED, FOREIGN]));
        let body = constructs.map(|constructs| {
            let construct = dice.pick(constructs);
            nested(dice, construct)
        });
        let text =
            in_mode(&lesson(&body.join("\n\nText.\n\n"), dice.pick(ANSWERS)), dice.pick(&MODES));
        let is_refused = !findings(&text, Severity::Error).is_empty();
        assert!(is_refused || !is_leaked(&text), "seed {seed}:\n{text}");
        refused += usize::from(is_refused);
    }
    assert!(refused > 0);
}

#[test]
fn known_hiding_forms_and_answers_are_removed_without_an_error() {
    let bodies = REMOVED.iter().map(|body| lesson(&body.replace('¶', "Gabarito"), ("", "")));
    for text in bodies.chain(ANSWERS.iter().map(|answer| lesson("", *answer))) {
        let text = in_mode(&text, "homework");
        assert_eq!(findings(&text, Severity::Error), [], "{text}");
        assert!(!is_leaked(&text), "{}", for_students(&text));
    }
}

#[test]
fn any_other_form_is_refused_at_its_line() {
    let bodies = FOREIGN.iter().map(|body| body.replace('¶', "gabarito"));
    let bodies = bodies.map(|body| (lesson(&body, ("", "")), body));
    let answers = REFUSED_ANSWERS.iter().map(|it| (lesson("", *it), [it.0, it.1].join("\n")));
    for (text, planted) in bodies.chain(answers) {
        let (text, planted) = (in_mode(&text, "homework"), planted.replace('§', MARK));
        let is_planted = |error: &Diagnostic| {
            let line = text.lines().nth(error.place.line as usize - 1).unwrap();
            error.code == "E128" && !line.is_empty() && planted.lines().any(|own| own == line)
        };
        let errors = findings(&text, Severity::Error);
        assert!(!errors.is_empty() && errors.iter().all(is_planted), "{planted}: {errors:?}");
    }
}

#[test]
fn ordinary_text_reaches_students_also_in_hints() {
    for (seed, body) in (0..).zip(ORDINARY.iter().cycle().take(90)) {
        let text = in_mode(&lesson(&nested(&mut Dice::new(seed), body), ("", "")), "homework");
        assert_eq!(findings(&text, Severity::Error), [], "{text}");
        assert!(for_students(&text).contains(MARK), "{text}");
    }
}

#[test]
fn every_built_in_lesson_can_be_homework() {
    for (file, text) in course::lessons() {
        let lesson = Lesson::parse(file, text).unwrap();
        let mut found = lint::review_edition(file, text, &lesson, Mode::Homework);
        found.retain(|it| it.severity == Severity::Error);
        assert_eq!(found, []);
    }
}

#[test]
fn folded_sections_are_listed_and_other_editors_forms_are_errors() {
    let text = fixture("hidden.txt");
    let lines = |severity, code| {
        let found = findings(&text, severity).into_iter().filter(|it| it.code == code);
        Vec::from_iter(found.map(|it| it.place.line))
    };
    assert_eq!(lines(Severity::Warning, "W417"), [14, 21]);
    assert_eq!(lines(Severity::Error, "E128"), [28, 32, 35, 37]);
}

#[test]
fn a_message_after_an_answer_is_read_only_by_answering() {
    let edition = for_students(&fixture("messages.md"));
    assert!(!["2376", "2377", "aft", "pax"].iter().any(|word| edition.contains(word)), "{edition}");
    let lesson = Lesson::parse("", &edition).unwrap().for_seed(1);
    assert_eq!(lesson.view().steps[0].done, "");
    assert_eq!(lesson.steps[0].check.lines[0].message, "It comes after 2376.");
    let done =
        format!("Yes, student {}: 2377 is the port, and Raft is the algorithm.", lesson.drawn[0].1);
    for right in ["It is RAFT!", "consensus"] {
        let mut student = Playthrough::new(&lesson, 1);
        for (id, value, message, done) in [
            ("port", "4789", "Nodes use that one, and managers use 2377.", ""),
            ("port", "a 2377", "", ""),
            ("algorithm", "Paxos", "Close to Raft.", ""),
            ("algorithm", right, "", &done),
        ] {
            student.act(UserInput::Answer { id: id.into(), value: value.into() });
            let view = student.player().view(student.workbench());
            assert_eq!(view.steps[0].done, done);
            assert!(message.is_empty() || view.message.unwrap().text == message, "{value}");
        }
        assert!(student.player().finished());
    }
}

/// The `.1.4.txt` files are what `enxame export --students` of that release wrote.
#[test]
fn the_homework_of_release_1_4_is_reproduced_to_the_byte() {
    for name in ["homework", "messages"] {
        let edition = homework_of_release_1_4(&fixture(&format!("{name}.md")));
        assert_eq!(edition, fixture(&format!("{name}.1.4.txt")));
    }
}

#[test]
fn the_homework_tick_changes_only_its_line() {
    for end in ["\n", "\r\n"] {
        let text = "\u{feff}---\nid: a\n---\nexam: no\n".replace('\n', end);
        let ticked = "\u{feff}---\nexam: homework\nid: a\n---\nexam: no\n".replace('\n', end);
        assert_eq!(with_homework(&text, true), ticked);
        assert_eq!(with_homework(&text.replace("id:", &format!("Exam: no{end}id:")), true), ticked);
        assert_eq!(with_homework(&ticked, false), text);
    }
}
