//! The map is legible, in sight and still in a sample of lessons. `cargo xtask measure` plays all.

use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::measure::{self, Keyboard, Kind, LAPTOP, Need, PHONE, Watcher};
use serde_json::json;
use std::collections::BTreeSet;
use std::path::Path;

/// The first visit, traffic, a stack, one server, and machines that come.
const SAMPLE: [&str; 5] = [
    "visita-guiada",
    "rolling-update",
    "primeira-stack",
    "o-app-nao-conecta-no-banco",
    "de-um-para-tres-gerentes",
];

#[test]
fn a_sample_of_lessons_has_no_finding() -> Result<()> {
    let journey = Journey::start()?;
    let findings = SAMPLE.iter().flat_map(|name| measure::lesson(&journey, name, &[]).findings);
    let lines: Vec<String> = findings.map(|finding| finding.to_string()).collect();
    ensure!(lines.is_empty(), "{}", lines.join("\n"));
    Ok(())
}

#[test]
fn the_measure_finds_each_fault_and_nothing_else() -> Result<()> {
    let journey = Journey::start()?;
    let faults: [(_, _, &[Kind]); 14] = [
        (LAPTOP, "#task { scale: .98 }", &[Kind::SmallText]),
        (LAPTOP, "li { font-size: 10px }", &[Kind::SmallText]),
        (LAPTOP, "#task { translate: 0 -6px }", &[Kind::Overlap]),
        (LAPTOP, "#task { translate: 180px }", &[Kind::Outside]),
        (LAPTOP, ".canvas { height: 200px }", &[Kind::Scrolls]),
        (PHONE, ".canvas { height: 200px }", &[]),
        (PHONE, "figure { height: 60px !important }", &[Kind::BorderMoved, Kind::HiddenMachine]),
        (PHONE, ".canvas { width: 320px }", &[Kind::Scrolls]),
        (LAPTOP, "#plate { x: 20px }", &[Kind::Covered]),
        (LAPTOP, ".stagebar { translate: 0 -100px }", &[Kind::Covered, Kind::BorderMoved]),
        (LAPTOP, "li { width: 30px }", &[Kind::ClippedChip]),
        (LAPTOP, "[data-caption] { width: 60px }", &[Kind::ClippedCaption]),
        (LAPTOP, ".mc { x: 1px }", &[Kind::MachineMoved]),
        (LAPTOP, ".log { line-height: 21px !important }", &[Kind::FewRows]),
    ];
    journey.visit(|_| Ok(Path::new(env!("CARGO_MANIFEST_DIR")).join("journeys/measured")))?;
    let restyle = "document.querySelector('style').textContent = arguments[0]";
    for (window, fault, kinds) in faults {
        let mut watcher = Watcher::new(window);
        for (style, wanted) in [("", &[][..]), (fault, kinds)] {
            journey.script(restyle, &json!([style]))?;
            let findings = watcher.look(&journey)?;
            let found: BTreeSet<Kind> = findings.iter().map(|finding| finding.kind).collect();
            ensure!(found.iter().eq(wanted), "with `{style}`: {findings:?}");
        }
    }
    Ok(())
}

#[test]
fn what_a_step_needs_is_in_sight_and_is_missed_when_it_is_not() -> Result<()> {
    let journey = crate::teach(
        "## Um\n```open\nnode1:/root/a.yml\n```\n```hint\n1. Conte.\n```\n\
         ```check\nstep um\nran \"seq 30\"\ndone Contou.\n```\n\
         ```solution\nroot@node1 $ seq 30\n```\n",
    )?;
    let restyle = "const sheet = new CSSStyleSheet(); sheet.replaceSync(arguments[0]); \
        document.adoptedStyleSheets = [sheet]";
    let try_both = |need: Need, fault: &str, kind: Kind| {
        for (style, wanted) in [(fault, Some(kind)), ("", None)] {
            journey.script(restyle, &json!([style]))?;
            let findings = need.look(&journey)?;
            let found = findings.first().map(|finding| finding.kind);
            ensure!(found == wanted, "{need:?} with `{style}`: {findings:?}");
        }
        Ok(())
    };
    try_both(Need::Hint, ".ticks { margin-top: 90vh }", Kind::HiddenHint)?;
    crate::run(&journey, "seq 30", "30")?;
    journey.see("[data-continue]")?;
    for (need, fault, kind) in [
        (Need::Conclusion, ".learnt { height: 4px; overflow: auto }", Kind::HiddenConclusion),
        (Need::Answer(Keyboard::Shrinks), ".chips { height: 140px }", Kind::FewRows),
        (Need::Answer(Keyboard::Covers), ".app { height: 100vh !important }", Kind::FewRows),
        (Need::AnswerSideways(Keyboard::Covers), ".chips { height: 99px }", Kind::FewRows),
        (Need::Editor(Keyboard::Shrinks), ".tools { height: 140px }", Kind::FewLines),
        (Need::Everything, ".result { width: 500px }", Kind::Unreachable),
    ] {
        try_both(need, fault, kind)?;
    }
    Ok(())
}

#[test]
fn a_hidden_row_column_or_due_command_is_found() -> Result<()> {
    let journey = crate::teach(
        "## Um\nLeia a coluna ENGINE VERSION:\n```check\nstep um\n\
         shown node[hostname == node3]\nran \"pwd\"\ndone Leu.\n```\n\
         ```solution\nroot@node1 $ pwd\n```\n",
    )?;
    crate::run(&journey, "docker node ls", "Leader")?;
    journey.script("document.querySelector('.now .prose p').dataset.due = ''", &json!([]))?;
    let restyle = "const sheet = new CSSStyleSheet(); sheet.replaceSync(arguments[0]); \
        document.adoptedStyleSheets = [sheet]";
    for (need, fault, kind) in [
        (Need::Due, "[data-due] { translate: 0 100vh }", Kind::HiddenDue),
        (Need::Row, ".met { translate: 0 100vh }", Kind::HiddenRow),
        (Need::Row, ".named { translate: 100vw }", Kind::HiddenColumn),
    ] {
        for (style, wanted) in [(fault, Some(kind)), ("", None)] {
            journey.script(restyle, &json!([style]))?;
            let findings = need.look(&journey)?;
            let found = findings.first().map(|finding| finding.kind);
            ensure!(found == wanted, "{need:?} with `{style}`: {findings:?}");
        }
    }
    Ok(())
}
