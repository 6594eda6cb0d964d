//! Writes the sheets for Moodle, and leaves none of an earlier export beside them.

use crate::bounded::{self, MAX_TEXT_MB};
use crate::consent;
use crate::course_file::neighbours;
use crate::destination::{self, Replace};
use anyhow::{Context, Result, ensure};
use grading::MoodleSheet;
use locale::say;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// Standard output takes the first sheet, and standard error the others.
pub(super) fn print(out: &mut impl Write, sheets: &[MoodleSheet]) -> Result<()> {
    let Some((first, further)) = sheets.split_first() else { return Ok(()) };
    let mut messages = io::stderr();
    out.write_all(first.csv.as_bytes())?;
    writeln!(messages, "{}", first.advice())?;
    for sheet in further {
        let heading = say!("enxame.grade.further-sheet", advice = sheet.advice());
        write!(messages, "\n{heading}\n{}", sheet.csv.trim_start_matches('\u{feff}'))?;
    }
    Ok(())
}

/// Writes all sheets or none. `lesson` is the title of the only one that is exported.
pub(super) fn save(
    sheets: &[MoodleSheet],
    output: &Path,
    lesson: Option<&str>,
    force: bool,
) -> Result<()> {
    let name = output.file_name().unwrap_or_default().to_string_lossy();
    let names = MoodleSheet::file_names(sheets, &name);
    let files = Vec::from_iter(names.iter().map(|name| output.with_file_name(name)));
    let contents = files.iter().zip(sheets).map(|(file, sheet)| (&**file, sheet.csv.as_bytes()));
    destination::approve(&Vec::from_iter(contents), Replace::of_flag(force))?;
    let is_stale = |file: &PathBuf| {
        let own = file.file_name().unwrap_or_default().to_string_lossy();
        own.starts_with(name.trim_end_matches(".csv"))
            && names.iter().all(|new| *new != own)
            && MoodleSheet::is_of_export(&own, &text_of(file), &name, lesson)
    };
    let stale = Vec::from_iter(neighbours(output).into_iter().filter(is_stale));
    if !stale.is_empty() && !force {
        let files = Vec::from_iter(stale.iter().map(|file| file.display().to_string())).join(", ");
        let is_agreed = consent::ask(&say!("enxame.grade.remove-stale", files))?;
        ensure!(is_agreed, say!("enxame.grade.stale", files));
    }
    for (file, sheet) in files.iter().zip(sheets) {
        destination::write(file, sheet.csv.as_bytes(), Replace::Anything)?;
        writeln!(io::stderr(), "{}: {}", file.display(), sheet.advice())?;
    }
    for file in stale {
        fs::remove_file(&file).with_context(|| file.display().to_string())?;
        writeln!(io::stderr(), "{}", say!("enxame.grade.removed", file = file.display()))?;
    }
    Ok(())
}

fn text_of(file: &Path) -> String {
    let bytes = file.is_file().then(|| bounded::peek(file, MAX_TEXT_MB).ok()).flatten();
    String::from_utf8_lossy(&bytes.unwrap_or_default()).into_owned()
}
