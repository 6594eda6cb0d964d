//! Reads files below the folder of a course page, without following any symbolic link.

use authoring::file_import::{Handed, LEFT_OUT, MAX_EACH};
use authoring::skipped_file::Reason;
use std::fs;
use std::path::Path;

/// The folder in which this page lies.
pub(crate) fn of(page: &Path) -> authoring::Folder {
    let root = page.parent().unwrap_or(page).to_owned();
    Box::new(move |path| {
        // On Windows these characters could name a drive or a folder further up.
        if path.contains(['\\', ':']) {
            return Vec::new();
        }
        let mut parents = Path::new(path).ancestors().filter(|it| !it.as_os_str().is_empty());
        if parents.any(|parent| root.join(parent).is_symlink()) {
            return vec![Handed::new(path, Err(Reason::Link))];
        }
        files_at(&root, path)
    })
}

fn files_at(root: &Path, path: &str) -> Vec<Handed> {
    let place = root.join(path);
    let Ok(metadata) = place.symlink_metadata() else { return Vec::new() };
    let is_generated = LEFT_OUT.iter().any(|name| place.ends_with(name));
    if metadata.is_symlink() {
        return vec![Handed::new(path, Err(Reason::Link))];
    }
    let bytes = match place.read_dir() {
        Ok(_) if is_generated => Err(Reason::Generated),
        Ok(entries) => {
            let below = |entry: fs::DirEntry| format!("{path}/{}", entry.file_name().display());
            return entries.flatten().flat_map(|entry| files_at(root, &below(entry))).collect();
        }
        Err(_) if !metadata.is_file() => Err(Reason::Unreadable),
        Err(_) if metadata.len() > MAX_EACH as u64 => Err(Reason::TooLarge { most: MAX_EACH }),
        Err(_) => fs::read(&place).map_err(|_| Reason::Unreadable),
    };
    vec![Handed::new(path, bytes)]
}
