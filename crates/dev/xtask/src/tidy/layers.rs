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
    /// Whether a `pub use` may point upward, to keep a released path alive for other crates.
    pub(super) keeps_public_paths: bool,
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
        let upward = Vec::from_iter(exports.iter().filter(|export| self.points_upward(export)));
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
                let refusal = self.wrong_way(source, path, &exports);
                if let Some(text) = refusal.or_else(|| detour(source, path, &upward)) {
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
        if !path.is_absolute || (self.keeps_public_paths && path.exported_as.is_some()) {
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

    fn points_upward(&self, export: &Export<'_>) -> bool {
        export.module.first().is_some_and(|own| !self.may_import(own, export.home))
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

/// The refusal of a path through a `pub use` that points upward, which could hide a circle.
fn detour(source: &Source<'_>, path: &Path<'_>, upward: &[&Export<'_>]) -> Option<String> {
    let Export { module, name, home } =
        upward.iter().find(|export| export.is_named(source, path))?;
    let module = module.join("::");
    Some(format!("`{module}::{name}` is kept only for other crates; the item lives in `{home}`"))
}

impl Export<'_> {
    /// Whether a path of a file names this: behind its module, within that, or after a `*` of it.
    fn is_named(&self, source: &Source<'_>, path: &Path<'_>) -> bool {
        if self.name_behind_module(path) == Some(self.name) {
            return true;
        }
        if path.is_absolute || path.names.first() != Some(&self.name) {
            return false;
        }
        source.module == self.module
            || source.paths.iter().any(|import| self.name_behind_module(import) == Some("*"))
    }

    fn name_behind_module<'p>(&self, path: &Path<'p>) -> Option<&'p str> {
        let next = path.names.get(self.module.len())?;
        path.names.starts_with(self.module).then_some(*next)
    }
}
