//! Files that a person has handed to the page.

use crate::Notice;
use lesson::format::bundle::file_name;
use lesson::format::course;
use lesson::format::encoding::decode;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Bytes of a file that goes to a machine. They become part of the work, which the browser keeps.
pub const FOR_MACHINE: usize = authoring::file_import::MAX_EACH;

/// A file that was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Read {
    /// Its name, behind those of the folders that came with it.
    pub path: String,
    #[serde(serialize_with = "write_at_once", deserialize_with = "read_at_once")]
    pub bytes: Result<Vec<u8>, String>,
}

/// Bytes that are copied at once. Serde takes those of a `Vec` one by one, which is slow.
struct AtOnce<'b> {
    bytes: &'b [u8],
}

impl Serialize for AtOnce<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_bytes(self.bytes)
    }
}

fn write_at_once<S: Serializer>(read: &Result<Vec<u8>, String>, to: S) -> Result<S::Ok, S::Error> {
    read.as_deref().map(|bytes| AtOnce { bytes }).serialize(to)
}

fn read_at_once<'m, D: Deserializer<'m>>(from: D) -> Result<Result<Vec<u8>, String>, D::Error> {
    Ok(Result::<&[u8], String>::deserialize(from)?.map(<[u8]>::to_vec))
}

impl Read {
    pub fn of_text(path: &str, text: &str) -> Self {
        Self { path: path.to_owned(), bytes: Ok(text.into()) }
    }

    pub fn is_course(&self) -> bool {
        course::is_file_name(&file_name(&self.path))
    }

    pub fn text(&self) -> Result<String, String> {
        self.bytes.as_ref().map_err(String::clone).and_then(|bytes| decode(bytes))
    }

    pub fn size(&self) -> usize {
        self.bytes.as_ref().map_or(0, Vec::len)
    }

    pub fn in_folder(&self) -> bool {
        self.path.contains('/')
    }
}

/// Finds a lesson's figures among files, by their names.
pub fn figures(files: &[Read]) -> impl Fn(&str) -> Option<Vec<u8>> {
    |figure| files.iter().find(|it| file_name(&it.path) == file_name(figure))?.bytes.clone().ok()
}

/// A notice about a file that is not taken.
pub fn refused(path: &str, why: &str) -> Notice {
    Notice::Plain([path, ": ", why, "."].concat())
}

/// The page's messages about files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Told {
    /// These paths are on this machine.
    Put(String, String),
    /// This path could not be written on this machine.
    NotPut(String, String),
    /// This lesson came together with another one, which opened.
    OneLesson(String),

    TooMany,
    /// A folder holds no file.
    Empty,
    /// A folder holds nothing for the class.
    Nothing,
}
