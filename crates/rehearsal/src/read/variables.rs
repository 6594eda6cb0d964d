//! The variables and passwords in a file's text, and the values that the lab makes up.

/// Words in the names of variables and keys that hold a secret.
const SECRETS: [&str; 7] = ["PASS", "SECRET", "TOKEN", "KEY", "SENHA", "PWD", "BASICAUTH.USERS"];

/// A name with one of these words is no folder, although it may have `ROOT` in it.
const NEVER_PATHS: [&str; 3] = ["PASS", "SECRET", "TOKEN"];

/// The variables that a text names without a default, each with a made-up value.
pub(crate) fn variables(text: &str) -> Vec<(String, String)> {
    let mut all: Vec<(String, String)> = Vec::new();
    for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
        let line = line.split(" #").next().unwrap_or_default().replace("$$", "");
        for (at, _) in line.match_indices('$') {
            let rest = &line[at + 1..];
            let inner = rest.strip_prefix('{').unwrap_or(rest);
            let end = inner.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            let (name, after) = inner.split_at(end.unwrap_or(inner.len()));
            let has_default =
                rest.starts_with('{') && after.trim_start_matches(':').starts_with(['-', '+']);
            // Names in lower case are mostly a hash with single dollar signs, which Docker empties.
            let is_name = rest.starts_with('{') || name.chars().all(|c| !c.is_lowercase());
            let is_new = all.iter().all(|(own, _)| own != name);
            if name.starts_with(|c: char| !c.is_ascii_digit()) && is_name && !has_default && is_new
            {
                all.push((name.to_owned(), made_up(name, &line[..at], after, all.len())));
            }
        }
    }
    all
}

/// The names that stand without a value under `environment` in a file.
pub(crate) fn passed_in(file: &compose::Dict) -> Vec<String> {
    let mut names = Vec::new();
    for (_, service) in compose::value::entries(file, "services") {
        let Some(written) = service.get("environment") else { continue };
        names.extend(written.as_array().into_iter().flatten().filter_map(|entry| entry.as_str()));
        let mapped = written.as_object().into_iter().flatten();
        names.extend(mapped.filter(|(_, value)| value.is_null()).map(|(name, _)| name.as_str()));
    }
    names.into_iter().filter(|name| can_be_exported(name)).map(str::to_owned).collect()
}

/// Whether the lab's shell can have this variable, and still deploy.
fn can_be_exported(name: &str) -> bool {
    let is_name = name.starts_with(|c: char| !c.is_ascii_digit())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    is_name && !name.starts_with("DOCKER_") && !matches!(name, "PATH" | "HOME")
}

/// A value that fits a variable's name and the place where it first stands.
fn made_up(name: &str, before: &str, after: &str, number: usize) -> String {
    let upper = name.to_uppercase();
    let has = |words: &[&str]| upper.split('_').any(|word| words.contains(&word));
    let key = before.trim_matches([' ', '-', '"', '\'']);
    let own = name.to_lowercase().replace('_', "-");
    match key {
        _ if key.starts_with("image:") && key.len() > "image:".len() && key.ends_with(':') => {
            "latest".into()
        }
        _ if key.starts_with("image:") => {
            if has(&["TAG", "VERSION"]) {
                "latest".into()
            } else {
                own
            }
        }
        "replicas:" | "parallelism:" | "cpus:" | "max_attempts:" | "retries:" => "1".into(),
        // Two variables for host names must not come to mean one node.
        _ if key.contains("node.hostname") => own,
        "memory:" => "1G".into(),
        "mode:" => "replicated".into(),
        _ if has(&["PORT"]) || key == "published:" || key == "target:" => {
            (8000 + number).to_string()
        }
        _ if has(&["UID", "GID", "PUID", "PGID"]) => "1000".into(),
        _ if has(&["EMAIL", "MAIL"]) => "eu@exemplo.com.br".into(),
        _ if has(&["DOMAIN", "DOMINIO", "FQDN"]) || key.ends_with("Host(`") => {
            format!("{own}.exemplo.com.br")
        }
        _ if has(&["DIR", "PATH", "ROOT", "FOLDER", "PWD", "HOME"])
            && !NEVER_PATHS.iter().any(|word| upper.contains(word)) =>
        {
            format!("/srv/{own}")
        }
        "" | "source:" | "device:" | "file:" if after.trim_start_matches('}').starts_with('/') => {
            format!("/srv/{own}")
        }
        _ if has(&["TZ", "TIMEZONE"]) => "UTC".into(),
        _ => "exemplo".into(),
    }
}

/// Whether a file seems to hold a password: a value beside a name such as `DB_PASSWORD`, or in an
/// address. A variable and the path of a secret are none.
#[must_use]
pub fn has_passwords(text: &str) -> bool {
    text.lines().any(|line| {
        let line = line.trim_matches([' ', '-', '"', '\'']);
        let in_address =
            line.split_once("://").and_then(|(_, rest)| rest.split_once('@')?.0.split_once(':'));
        let named = line.split_once(['=', ':']).filter(|(name, _)| {
            let name = name.to_uppercase();
            SECRETS.iter().any(|word| name.contains(word))
                && !name.ends_with("FILE")
                && !name.contains("PASSHOST")
        });
        in_address.into_iter().chain(named).any(|(_, value)| {
            let value = value.trim_matches([' ', '"', '\'']);
            !value.is_empty()
                && !value.starts_with(['$', '[', '{', '#'])
                && !value.starts_with("/run/secrets")
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_variables_without_a_default_are_asked_for() {
        let text = "image: nginx:${TAG}\n# ${OLD}\n- ${DATA}/a:/a\n\
         - A=${B:-1} $$C ${D:?say} $E a:$apr1$x\n";
        let names: Vec<_> =
            variables(text).into_iter().map(|(name, value)| format!("{name}={value}")).collect();
        assert_eq!(names, ["TAG=latest", "DATA=/srv/data", "D=exemplo", "E=exemplo"]);
    }

    #[test]
    fn passwords_are_told_from_their_names_and_places() {
        for line in [
            "- DB_PASSWORD=x1",
            "  N8N_ENCRYPTION_KEY: 'a'",
            "URI: postgres://u:p@db/x",
            "SENHA='a'",
        ] {
            assert!(has_passwords(line), "{line}");
        }
        for line in [
            "- DB_PASSWORD=${P}",
            "DB_PASSWORD_FILE: /a",
            "secrets:",
            "secrets: [a]",
            "URL: http://db:80/x",
            "- traefik.http.services.a.loadbalancer.passHostHeader=1",
        ] {
            assert!(!has_passwords(line), "{line}");
        }
    }
}
