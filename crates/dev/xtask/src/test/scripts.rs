//! The tests of the scripts that run without the program: `web/embed.js` in a course's page,
//! `web/sw.js` and `web/worker.js`. The tests are `tests/page/*/*.test.js`, and need only node.
//! TypeScript checks every script in `web`, except those that `web/tsconfig.json` excludes.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use super::Run;
use super::stage::{Done, tested};
use crate::common::{root, run};
use crate::setup;

/// Under node.
pub(super) fn test(_: &Run) -> Result<Done> {
    let node = setup::node()?;
    // A page and a service worker have different globals.
    for project in ["web/tsconfig.json", "web/tsconfig.sw.json"] {
        run(Command::new(&node)
            .arg(setup::type_checker()?)
            .arg("--project")
            .arg(root().join(project)))?;
    }
    let mut node = Command::new(node);
    // By name: what node makes of a folder differs between its releases.
    node.current_dir(root()).args(["--test", "--test-reporter=tap"]).args(files()?);
    tested(&mut node)
}

fn files() -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for folder in fs::read_dir(root().join("tests/page"))? {
        for file in fs::read_dir(folder?.path()).into_iter().flatten() {
            let path = file?.path();
            if path.to_string_lossy().ends_with(".test.js") {
                files.push(path);
            }
        }
    }
    files.sort();
    Ok(files)
}
