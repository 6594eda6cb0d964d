//! The registry of the recordings (`tests/docker/recorded`): a few images, all made of one busybox.

use api::Timestamp;
use lab::os::FileTree;
use lab::program::put;
use lab::registry::{Catalog, ImageData};
use serde::Deserialize;
use std::collections::BTreeMap;

const IMAGES: &str = include_str!("images.json");

/// A path, its permissions in octal, and its text. A folder has no text, and an empty executable
/// file stands for a tool of busybox.
type File = (String, String, Option<String>);

#[derive(Deserialize)]
struct Images {
    /// The text that the images' shells print before their first prompt.
    greeting: String,
    /// Files of every image.
    files: Vec<File>,
    images: Vec<Image>,
}

#[derive(Deserialize)]
struct Image {
    names: Vec<String>,
    /// The mark of each program, by its path.
    programs: BTreeMap<String, String>,
    files: Vec<File>,
    image: ImageData,
}

fn tree<'a>(files: impl Iterator<Item = &'a File>) -> FileTree {
    let (mut tree, at) = (FileTree::new(), Timestamp(0));
    for (path, mode, text) in files {
        if text.as_ref().is_some_and(String::is_empty) && mode == "755" {
            put(&mut tree, path, &format!("tool {}", path.rsplit('/').next().unwrap_or_default()));
            continue;
        }
        let _made = match text {
            Some(text) => tree.write(path, text.clone().into_bytes(), at),
            None => tree.mkdir_all(path, at),
        };
        let _set = tree.set_mode(path, u32::from_str_radix(mode, 8).unwrap_or(0o755), at);
    }
    tree
}

/// The registry as the recorded machines had it; Docker Hub answers for images that no recording
/// has shown.
///
/// # Panics
/// When the file in the repository is damaged.
#[must_use]
#[expect(clippy::expect_used, reason = "the file is part of the program")]
pub(crate) fn recorded() -> Catalog {
    let all: Images = serde_json::from_str(IMAGES).expect("images.json");
    let image = |one: Image| {
        let mut files = tree(all.files.iter().chain(&one.files));
        one.programs.iter().for_each(|(path, mark)| put(&mut files, path, mark));
        for shell in ["sh", "ash"] {
            put(&mut files, &format!("/bin/{shell}"), &format!("tool {shell} {}", all.greeting));
        }
        (one.names, ImageData { files, ..one.image })
    };
    Catalog::of(all.images.into_iter().map(image)).and_hub(api::Release::V20_10)
}
