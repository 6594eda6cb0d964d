//! The table that `docker images` prints in 29: names in their order, and what each image costs.
//!
//! Docker: `cli/command/image/tree.go`.
//!
//! **Left out:** colours, which the lab's terminal does not have; the platforms of an image that
//! were not pulled. An engine with overlay2 knows no manifests, so it shows no content or platform.

use crate::format::units;
use api::ImageSummary;

/// The columns behind the names, each as wide as its heading.
const HEADINGS: [&str; 4] = ["ID          ", "DISK USAGE", "CONTENT SIZE", "EXTRA"];
/// The row below an image's names. The client counts its bytes, not its letters.
const PLATFORM: &str = "└─ linux/amd64";
const GAP: &str = "   ";
/// Columns are dropped from the right until the names have so much room.
const LEAST_ROOM: usize = 12;

/// `joined` gives an image one row for all its names. `columns` is 0 for a pipe.
pub(super) fn text(images: &[ImageSummary], joined: bool, columns: u32) -> String {
    let mut rows: Vec<(Vec<&str>, &ImageSummary)> = Vec::new();
    for image in images {
        let mut names: Vec<&str> = image.repo_tags.iter().map(String::as_str).collect();
        names.sort_unstable();
        match names.as_slice() {
            [] => rows.push((vec!["<untagged>"], image)),
            _ if joined => rows.push((names, image)),
            _ => rows.extend(names.into_iter().map(|name| (vec![name], image))),
        }
    }
    rows.sort_by_key(|(names, image)| (image.repo_tags.is_empty(), names.first().copied()));
    let names = rows.iter().flat_map(|(names, _)| names);
    let mut width = names.map(|name| name.len()).fold("IMAGE".len(), usize::max);
    if joined && images.iter().any(|image| image.content.is_some()) {
        width = width.max(PLATFORM.len());
    }
    let (mut text, mut shown) = (String::new(), HEADINGS.len());
    if columns > 0 {
        let mut room = usize::try_from(columns.max(20)).unwrap_or(usize::MAX);
        text += &format!("{:>1$}\n", "i Info →   U  In Use", room.min(usize::from(u16::MAX)));
        shown = 0;
        for needed in HEADINGS.map(|heading| GAP.len() + heading.len()) {
            if room < LEAST_ROOM + needed {
                break;
            }
            (room, shown) = (room - needed, shown + 1);
        }
        width = width.min(room);
    }
    let line = |name: &str, cells: [&str; 4]| {
        // A name that is too long has a line of its own.
        let (above, name) =
            if name.len() > width { (format!("{name}\n"), "") } else { (String::new(), name) };
        let cells: String = cells.into_iter().take(shown).flat_map(|cell| [GAP, cell]).collect();
        format!("{above}{name:width$}{cells}\n")
    };
    text += &line("IMAGE", HEADINGS);
    for (names, image) in rows {
        let Some((last, others)) = names.split_last() else { continue };
        text.extend(others.iter().map(|name| format!("{name:width$}\n")));
        let used = match (image.containers, columns) {
            (0, _) => "     ",
            (_, 0) => "U    ",
            _ => " U   ",
        };
        let size = format!("{:>10}", units::human_size(image.size));
        let packed = format!("{:>12}", units::human_size(image.content.map_or(0, |it| it.size)));
        text += &line(last, [&image.id.short(), &size, &packed, used]);
        if let Some(content) = image.content.filter(|_| joined) {
            text += &line(PLATFORM, [&content.manifest.short(), &size, &packed, used]);
            text.push('\n');
        }
    }
    text
}
