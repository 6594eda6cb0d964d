//! Reads the page of a release, from its archive or from the unpacked folder.

use crate::destination::protect_input;
use anyhow::{Context, Error, Result, bail};
use authoring::site::{Files, Host, LIST, Site, lacks};
use course::project::{self, VERSION};
use flate2::read::GzDecoder;
use lesson::format::bundle::Bundle;
use locale::say;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The page's name among the files of a release.
pub(super) const ARCHIVE: &str = "enxame-page.tar.gz";

/// A built page.
pub(super) struct Page {
    site: Site,
    store: Store,
}

enum Store {
    Folder(PathBuf),
    Archive(BTreeMap<PathBuf, Vec<u8>>),
}

impl Page {
    pub(super) fn open(path: &Path) -> Result<Self> {
        let file = path.display();
        if !path.exists() {
            let link = project::link(&format!("releases/download/v{VERSION}/{ARCHIVE}"));
            bail!(say!("enxame.site.no-page", file, archive = link.as_deref().unwrap_or(ARCHIVE)));
        }
        protect_input(path);
        let store = match path.is_dir() {
            true => Store::Folder(path.to_owned()),
            false => Store::unpack(path).with_context(|| say!("enxame.site.bad-archive", file))?,
        };
        Ok(Self { site: Site::read(&store.read(LIST)?).map_err(Error::msg)?, store })
    }

    pub(super) fn has_lesson(&self, file: &str) -> bool {
        self.site.files.contains(&["lessons/", file].concat())
    }

    /// All that a host gets of this page and a course.
    pub(super) fn with_course(&self, students: &Bundle, host: Host) -> Result<Files> {
        let read = |path: String| self.store.read(&path).map(|bytes| (path, bytes));
        let paths = self.site.needs_for(students, host);
        let files = paths.into_iter().map(read).collect::<Result<_>>()?;
        self.site.with_course(files, students, host).map_err(Error::msg)
    }
}

impl Store {
    /// The files of an archive, without the one folder in which they all stand.
    fn unpack(path: &Path) -> io::Result<Self> {
        let mut archive = tar::Archive::new(GzDecoder::new(File::open(path)?));
        let mut files = BTreeMap::new();
        for entry in archive.entries()? {
            let (mut entry, mut bytes) = (entry?, Vec::new());
            entry.read_to_end(&mut bytes)?;
            files.insert(entry.path()?.components().skip(1).collect(), bytes);
        }
        // The checksum stands behind the last entry.
        io::copy(&mut archive.into_inner(), &mut io::sink())?;
        Ok(Self::Archive(files))
    }

    fn read(&self, path: &str) -> Result<Vec<u8>> {
        match self {
            Self::Folder(folder) => {
                protect_input(&folder.join(path));
                fs::read(folder.join(path)).with_context(|| lacks(path))
            }
            Self::Archive(all) => all.get(Path::new(path)).cloned().with_context(|| lacks(path)),
        }
    }
}
