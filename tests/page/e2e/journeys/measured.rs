//! The map is legible, in sight and still in a sample of lessons. `cargo xtask measure` plays all.

use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::measure::{self, Kind, LAPTOP, PHONE, Watcher};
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
    let faults: [(_, _, &[Kind]); 13] = [
        (LAPTOP, "#task { scale: .98 }", &[Kind::SmallText]),
        (LAPTOP, "li { font-size: 10px }", &[Kind::SmallText]),
        (LAPTOP, "#task { translate: 0 -6px }", &[Kind::Overlap]),
        (LAPTOP, "#task { translate: 180px }", &[Kind::Outside]),
        (LAPTOP, ".canvas { height: 200px }", &[Kind::Scrolls]),
        (PHONE, ".canvas { height: 200px }", &[]),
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
