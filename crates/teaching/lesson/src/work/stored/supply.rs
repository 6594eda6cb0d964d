//! Stand-in images and files from GitHub as they are stored.

use super::converted;
use os::github::{Body, Download, File, Skipped, Source};
use serde::{Deserialize, Serialize};
use terminal::Supply;

#[derive(Serialize, Deserialize)]
pub(super) enum StoredSupply {
    #[serde(rename = "StandIns")]
    StandIns(Vec<String>),
    #[serde(rename = "Files")]
    Files(Box<StoredDownload>),
}

#[derive(Serialize, Deserialize)]
pub(super) struct StoredDownload {
    #[serde(rename = "source")]
    source: StoredSource,
    #[serde(rename = "files")]
    files: Vec<StoredRepositoryFile>,
    #[serde(rename = "skipped")]
    skipped: StoredSkipped,
}

#[derive(Serialize, Deserialize)]
struct StoredSource {
    #[serde(rename = "repository")]
    repository: String,
    #[serde(rename = "branch")]
    branch: String,
    #[serde(rename = "file")]
    file: Option<String>,
}

#[derive(Serialize, Deserialize)]
struct StoredRepositoryFile {
    #[serde(rename = "path")]
    path: String,
    #[serde(rename = "is_executable")]
    is_executable: bool,
    #[serde(rename = "body")]
    body: StoredBody,
}

#[derive(Serialize, Deserialize)]
enum StoredBody {
    #[serde(rename = "Text")]
    Text(String),
    #[serde(rename = "Bytes")]
    Bytes(Vec<u8>),
}

#[derive(Serialize, Deserialize)]
struct StoredSkipped {
    #[serde(rename = "named")]
    named: Vec<String>,
    #[serde(rename = "more")]
    more: u32,
}

impl From<Supply> for StoredSupply {
    fn from(supply: Supply) -> Self {
        match supply {
            Supply::StandIns(images) => Self::StandIns(images),
            Supply::Files(download) => Self::Files(Box::new((*download).into())),
        }
    }
}

impl From<StoredSupply> for Supply {
    fn from(stored: StoredSupply) -> Self {
        match stored {
            StoredSupply::StandIns(images) => Self::StandIns(images),
            StoredSupply::Files(download) => Self::Files(Box::new((*download).into())),
        }
    }
}

impl From<Download> for StoredDownload {
    fn from(download: Download) -> Self {
        let Source { repository, branch, file } = download.source;
        let Skipped { named, more } = download.skipped;
        Self {
            source: StoredSource { repository, branch, file },
            files: converted(download.files),
            skipped: StoredSkipped { named, more },
        }
    }
}

impl From<File> for StoredRepositoryFile {
    fn from(File { path, is_executable, body }: File) -> Self {
        let body = match body {
            Body::Text(text) => StoredBody::Text(text),
            Body::Bytes(bytes) => StoredBody::Bytes(bytes),
        };
        Self { path, is_executable, body }
    }
}

impl From<StoredDownload> for Download {
    fn from(download: StoredDownload) -> Self {
        let StoredSource { repository, branch, file } = download.source;
        let StoredSkipped { named, more } = download.skipped;
        Self {
            source: Source { repository, branch, file },
            files: converted(download.files),
            skipped: Skipped { named, more },
        }
    }
}

impl From<StoredRepositoryFile> for File {
    fn from(StoredRepositoryFile { path, is_executable, body }: StoredRepositoryFile) -> Self {
        let body = match body {
            StoredBody::Text(text) => Body::Text(text),
            StoredBody::Bytes(bytes) => Body::Bytes(bytes),
        };
        Self { path, is_executable, body }
    }
}
