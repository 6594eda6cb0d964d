//! Reads the page of a release, from its archive or from the unpacked folder.

use crate::destination::protect_input;
use anyhow::{Context, Error, Result, ensure};
use authoring::site::{Files, Host, LIST, Site, lacks};
use flate2::read::GzDecoder;
use lesson::format::bundle::Bundle;
use locale::say;
use std::collections::BTreeMap;
use std::env;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The page's name among the files of a release.
const ARCHIVE: &str = "enxame-page.tar.gz";

/// The folder inside that archive.
const FOLDER: &str = "enxame-page";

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
    /// Opens the named page, or else the one in the working directory or beside the program.
    pub(super) fn find(named: Option<&Path>) -> Result<Self> {
        if let Some(path) = named {
            ensure!(path.exists(), say!("enxame.error.no-path", path = path.display()));
            return Self::open(path);
        }
        // The program may be started through a link in a folder of the PATH.
        let program = env::current_exe()?;
        let program =
            fs::read_link(&program).map_or(program.clone(), |to| program.with_file_name(to));
        let places =
            [ARCHIVE.into(), program.with_file_name(ARCHIVE), program.with_file_name(FOLDER)];
        let command = || format!("cargo xtask dist --out \"{}\"", places[2].display());
        let found = places.iter().find(|path| path.exists());
        Self::open(found.with_context(|| say!("enxame.site.no-page", command = command()))?)
    }

    fn open(path: &Path) -> Result<Self> {
        let file = path.display();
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

    pub(super) fn read(&self, path: &str) -> Result<Vec<u8>> {
        self.store.read(path)
    }

    /// Like [`Self::read`], for a path from outside, which must not lead out of the page.
    pub(super) fn read_listed(&self, path: &str) -> Option<Vec<u8>> {
        self.site.files.iter().find(|listed| *listed == path).and_then(|it| self.read(it).ok())
    }

    /// All that a host gets of this page and a course.
    pub(super) fn with_course(&self, students: &Bundle, host: Host) -> Result<Files> {
        let mut files = Files::new();
        while let paths = self.site.lacking(&files, students, host)
            && !paths.is_empty()
        {
            for path in paths {
                let bytes = self.read(&path)?;
                files.push((path, bytes));
            }
        }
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
