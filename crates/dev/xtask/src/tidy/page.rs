//! The page's structure: which of its modules may import which, and that its two programs share
//! what is compiled for them.

use std::collections::BTreeSet;
use std::fs;

use anyhow::Result;

use super::Finding;
use crate::common::{WASM, cargo, output, root};

const SOURCES: &str = "web/page/src/";

/// The page's top-level modules, from the lowest layer up. A module may import only from lower
/// layers, so the modules of one layer do not know each other.
const LAYERS: &[&[&str]] = &[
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
        "teaching",
        "terminal",
        "timeline",
    ],
    &["state"],
    &["files"],
    &["bar", "effect"],
    &["app"],
    &["main", "wasm_tests"],
];

/// All rules. `names` are the files of the checkout.
pub(super) fn check(names: &[String]) -> Result<Vec<Finding>> {
    let mut findings = Vec::new();
    for file in names.iter().filter_map(|name| name.strip_prefix(SOURCES)) {
        imports(file, &fs::read_to_string(root().join(SOURCES).join(file))?, &mut findings);
    }
    findings.extend(compiled_twice(&libraries("enxame-page")?, &libraries("enxame-simulator")?));
    Ok(findings)
}

fn layer(module: &str) -> Option<usize> {
    LAYERS.iter().position(|layer| layer.contains(&module))
}

/// Finds each path in a file that leads to another top-level module than a lower one.
fn imports(file: &str, text: &str, findings: &mut Vec<Finding>) {
    let path: Vec<&str> =
        file.trim_end_matches(".rs").trim_end_matches("/mod").split('/').collect();
    let own = path[0];
    let Some(own_layer) = layer(own) else {
        let text =
            format!("`{own}` is not in the table of layers (crates/dev/xtask/src/tidy/page.rs)");
        return findings.push(Finding::error([SOURCES, file].concat(), text));
    };
    let code = text.lines().map(|line| if line.trim_start().starts_with("//") { "" } else { line });
    let code = code.collect::<Vec<_>>().join("\n");
    let tests = code.find("mod tests {").unwrap_or(code.len());
    for (at, _) in code.match_indices("::") {
        // Enough `super`s lead to the crate's root too.
        let up = "super::".repeat(path.len() + usize::from(at > tests));
        let (before, behind) = code.split_at(at + 2);
        if !before.ends_with("crate::") && !before.ends_with(&up) {
            continue;
        }
        for other in first_names(behind).into_iter().filter(|other| *other != own) {
            if layer(other).is_none_or(|layer| layer >= own_layer) {
                let place = format!("{SOURCES}{file}:{}", before.lines().count());
                let text = format!("`{own}` must not import `{other}`, which is in no lower layer");
                findings.push(Finding::error(place, text));
            }
        }
    }
}

/// The name with which a path begins, or those of all paths of a list in braces.
fn first_names(path: &str) -> Vec<&str> {
    fn first(path: &str) -> Option<&str> {
        let ends = |c: char| !c.is_alphanumeric() && c != '_' && c != '*';
        path.trim_start().split(ends).next().filter(|name| !name.is_empty())
    }
    let (mut names, mut depth) = (Vec::from_iter(first(path)), 0);
    for (at, c) in path.char_indices() {
        depth += i32::from(c == '{') - i32::from(c == '}');
        if depth == 0 {
            break;
        }
        if depth == 1 && matches!(c, '{' | ',') {
            names.extend(path.get(at + 1..).and_then(first));
        }
    }
    names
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

    fn said(file: &str, text: &str) -> Vec<String> {
        let mut findings = Vec::new();
        imports(file, text, &mut findings);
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
