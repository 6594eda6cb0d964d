//! The names by which the coach compares and quotes commands.

/// A longer command is quoted by its name alone.
const MAX_QUOTED_BYTES: usize = 60;

/// A command without its arguments, the same in all its spellings.
pub(in crate::player::coach) fn name_of(words: &[String]) -> String {
    if let Some(parts) = docker::parts(words) {
        return format!("docker {}", docker::classic_path(parts.command));
    }
    match words {
        [program, group, ..] if program == "docker" => format!("docker {group}"),
        [program, ..] => shell::spellings(program).first().map_or(&**program, |own| own).to_owned(),
        [] => String::new(),
    }
}

pub(in crate::player::coach) fn quoted(words: &[String]) -> String {
    Some(words.join(" "))
        .filter(|line| line.len() <= MAX_QUOTED_BYTES)
        .unwrap_or_else(|| name_of(words))
}
