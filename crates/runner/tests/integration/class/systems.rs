//! A class's ZIP as different systems write it.

use super::File;
use authoring::archive::pack;

/// The accented letters of the tests' names: each in code page 850, and decomposed.
const LETTERS: [(char, u8, &str); 5] = [
    ('ã', 0xc6, "a\u{303}"),
    ('ç', 0x87, "c\u{327}"),
    ('í', 0xa1, "i\u{301}"),
    ('õ', 0xe4, "o\u{303}"),
    ('ú', 0xa3, "u\u{301}"),
];

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum System {
    Moodle,
    Explorer,
    PowerShell,
    MacOs,
}

impl System {
    pub(crate) const ALL: [Self; 4] = [Self::Moodle, Self::Explorer, Self::PowerShell, Self::MacOs];

    pub(crate) fn pack(self, files: &[File]) -> Vec<u8> {
        let mut files = files.to_vec();
        match self {
            Self::Moodle => return pack(&files).unwrap(),
            Self::MacOs => files.extend(finders_files(&files)),
            Self::Explorer | Self::PowerShell => {}
        }
        // The packer writes only UTF-8 and slashes, so it gets stand-ins as long as the names.
        let names = Vec::from_iter(files.iter().map(|(path, _)| self.written(path)));
        for (number, (path, _)) in files.iter_mut().enumerate() {
            *path = format!("{number:x<width$}", width = names[number].len());
        }
        let mut archive = pack(&files).unwrap();
        // Each name stands before its file, and once more in the directory at the end.
        let mut rest = archive.as_mut_slice();
        for ((stand_in, _), name) in files.iter().zip(&names).cycle().take(2 * files.len()) {
            let at = rest.windows(name.len()).position(|part| part == stand_in.as_bytes()).unwrap();
            rest = &mut rest[at..];
            rest[..name.len()].copy_from_slice(name);
        }
        archive
    }

    fn written(self, path: &str) -> Vec<u8> {
        let mut bytes = Vec::new();
        for letter in path.chars() {
            match LETTERS.iter().find(|(accented, ..)| *accented == letter) {
                Some((_, byte, _)) if self == Self::Explorer => bytes.push(*byte),
                Some((.., decomposed)) if self == Self::MacOs => bytes.extend(decomposed.bytes()),
                None if self == Self::PowerShell && letter == '/' => bytes.push(b'\\'),
                Some(_) | None => bytes.extend(letter.to_string().bytes()),
            }
        }
        bytes
    }
}

fn finders_files(files: &[File]) -> Vec<File> {
    let mut added = vec![(".DS_Store".to_owned(), vec![0, 0, 0, 1])];
    for (path, _) in files {
        let (folder, name) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));
        added.push((format!("__MACOSX/{folder}._{name}"), vec![0, 5, 22, 7]));
    }
    added
}
