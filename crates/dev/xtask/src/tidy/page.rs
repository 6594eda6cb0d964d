//! The page's structure: which of its modules may import which, and that its two programs share
//! what is compiled for them.

use std::collections::BTreeSet;

use anyhow::Result;

use super::Finding;
use super::layers::Layers;
use crate::common::{WASM, cargo, output};

const LAYERS: Layers = Layers {
    folder: "web/page/src/",
    declared_in: file!(),
    modules: &[
        &["platform"],
        &["storage"],
        &["lessons", "picture"],
        &["shared"],
        &["widgets"],
        &[
            "browser",
            "certificate",
            "editing",
            "home",
            "learning",
            "map",
            "rehearsing",
            "revision",
            "teaching",
            "terminal",
            "timeline",
        ],
        &["state"],
        &["files"],
        &["bar", "effect"],
        &["app"],
        &["main", "wasm_tests"],
    ],
};

/// All rules. `names` are the files of the checkout.
pub(super) fn check(names: &[String]) -> Result<Vec<Finding>> {
    let mut findings = LAYERS.check(names)?;
    findings.extend(compiled_twice(&libraries("enxame-page")?, &libraries("enxame-simulator")?));
    Ok(findings)
}

/// What is compiled for a program: a line for each package, with its features behind a `|`.
fn libraries(package: &str) -> Result<String> {
    let mut tree = cargo();
    tree.args(["tree", "--package", package, "--target", WASM, "--edges=normal,no-proc-macro"]);
    output(tree.args(["--prefix=none", "--format={p}|{f}|"]))
}

/// Cargo builds each program by itself, and shares a library only if both want the same features.
fn compiled_twice(page: &str, simulator: &str) -> Vec<Finding> {
    fn rows(tree: &str) -> BTreeSet<(&str, &str)> {
        tree.lines().filter_map(|line| line.rsplit_once('|')?.0.split_once('|')).collect()
    }
    let (page, simulator) = (rows(page), rows(simulator));
    let differs = |(name, own): &(&str, &str)| {
        let (_, wanted) = page.iter().find(|(other, _)| other == name)?;
        let text = format!("{name} is compiled twice: the page has [{wanted}], and this [{own}]");
        Some(Finding::error("web/simulator/Cargo.toml", text))
    };
    simulator.difference(&page).filter_map(differs).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::paths::Source;

    fn said(file: &str, text: &str) -> Vec<String> {
        let findings = LAYERS.findings(&[Source::read(file, text)]);
        findings.into_iter().map(|it| format!("{} {}", it.place, it.text)).collect()
    }

    #[test]
    fn a_module_may_import_itself_and_lower_layers() {
        let text = "//! See [`crate::app`].\nuse super::Action;\nuse crate::map::layout;\n\
            use crate::{picture::{self, app}, shared::Mode,\n    widgets,\n};\n\
            pub(crate) fn a() { crate::platform::b({ state, 1 }) }\n";
        assert_eq!(said("map/pane.rs", text), [""; 0]);
        assert_eq!(said("map/mod.rs", "mod tests {\n    use super::*;\n}"), [""; 0]);
    }

    #[test]
    fn an_import_that_points_upward_or_sideways_is_refused_however_it_is_written() {
        for (file, text, other) in [
            ("map/pane.rs", "\nuse crate::state::State;", "`state`"),
            ("map/pane.rs", "\nuse crate::terminal;", "`terminal`"),
            ("map/pane.rs", "\nuse crate::{shared::{A, B},\n    app};", "`app`"),
            ("platform/dom.rs", "\nfn a() { crate::storage::b() }", "`storage`"),
            ("map/pane.rs", "\nuse super::super::state;", "`state`"),
            ("map/mod.rs", "\nuse super::state;", "`state`"),
            ("browser.rs", "mod tests {\n    use super::super::map;", "`map`"),
            ("map/pane.rs", "\npub use crate::state::State;", "`state`"),
            ("map/pane.rs", "\nuse crate::*;", "`*`"),
        ] {
            let said = said(file, text);
            let is_it = |it: &String| it.contains(&format!("{file}:2 ")) && it.contains(other);
            assert!(said.len() == 1 && is_it(&said[0]), "{text}: {said:?}");
        }
        assert!(said("new/mod.rs", "")[0].contains("not in the table"));
    }

    #[test]
    fn a_library_with_other_features_in_each_program_is_found() {
        let page = "page v1||\nindexmap v2|default,std|\nyew v1|csr|";
        let same = "simulator v1||\nindexmap v2|default,std| (*)";
        assert!(compiled_twice(page, same).is_empty());
        let found = compiled_twice(page, "simulator v1||\nindexmap v2||");
        assert!(found.len() == 1 && found[0].text.starts_with("indexmap v2 is compiled twice"));
    }
}
