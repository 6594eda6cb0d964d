//! Holds the top-level modules of a crate in an order, so that they import in no circle.

use std::fs;

use anyhow::Result;

use super::Finding;
use super::paths::{Path, Source};
use crate::common::root;

/// The order of one crate's modules.
pub(super) struct Layers {
    /// The crate's `src`, with a slash at its end.
    pub(super) folder: &'static str,
    /// The file that has this table.
    pub(super) declared_in: &'static str,
    /// The top-level modules, from the lowest layer up. A module may import only from lower
    /// layers, so the modules of one layer do not know each other.
    pub(super) modules: &'static [&'static [&'static str]],
}

/// A name that a `pub use` offers.
struct Export<'a> {
    /// The module in which the `pub use` stands.
    module: &'a [&'a str],
    name: &'a str,
    /// The top-level module that it points to.
    home: &'a str,
}

impl Layers {
    /// Checks the crate. `names` are the files of the checkout.
    pub(super) fn check(&self, names: &[String]) -> Result<Vec<Finding>> {
        let mut texts = Vec::new();
        for name in names.iter().filter(|name| name.ends_with(".rs")) {
            if let Some(file) = name.strip_prefix(self.folder) {
                texts.push((file, fs::read_to_string(root().join(name))?));
            }
        }
        let sources = Vec::from_iter(texts.iter().map(|(file, text)| Source::read(file, text)));
        Ok(self.findings(&sources))
    }

    /// Finds each path that leads to another top-level module than a lower one.
    pub(super) fn findings(&self, sources: &[Source<'_>]) -> Vec<Finding> {
        let exports = Vec::from_iter(sources.iter().flat_map(exports));
        let mut findings = Vec::new();
        for source in sources {
            let file = [self.folder, source.file].concat();
            let own = source.module.first();
            if let Some(own) = own.filter(|own| self.layer(own).is_none()) {
                let text = format!("`{own}` is not in the table of layers ({})", self.declared_in);
                findings.push(Finding::error(file, text));
                continue;
            }
            for path in &source.paths {
                if let Some(text) = self.wrong_way(source, path, &exports) {
                    findings.push(Finding::error(format!("{file}:{}", path.line), text));
                }
            }
        }
        findings
    }

    /// The refusal of a path that points upward or sideways. A library's root may name any module.
    fn wrong_way(
        &self,
        source: &Source<'_>,
        path: &Path<'_>,
        exports: &[Export<'_>],
    ) -> Option<String> {
        if !path.is_absolute {
            return None;
        }
        let (own, first) = (source.module.first()?, *path.names.first()?);
        let at_root =
            exports.iter().find(|export| export.module.is_empty() && export.name == first);
        let other = at_root.map_or(first, |export| export.home);
        if self.may_import(own, other) {
            return None;
        }
        Some(format!("`{own}` must not import `{other}`, which is in no lower layer"))
    }

    fn may_import(&self, own: &str, other: &str) -> bool {
        own == other || self.layer(other).is_some_and(|layer| Some(layer) < self.layer(own))
    }

    fn layer(&self, module: &str) -> Option<usize> {
        self.modules.iter().position(|layer| layer.contains(&module))
    }
}

/// The names that a file offers by a path from the crate's root.
fn exports<'a>(source: &'a Source<'a>) -> impl Iterator<Item = Export<'a>> {
    let from_root = source.paths.iter().filter(|path| path.is_absolute || source.module.is_empty());
    from_root.filter_map(|path| {
        Some(Export { module: &source.module, name: path.exported_as?, home: path.names.first()? })
    })
}
