//! Whether a file seems to hold a password, so that the page can warn before it is shared.

/// Words in the names of variables and keys that hold a secret.
const SECRETS: [&str; 7] = ["PASS", "SECRET", "TOKEN", "KEY", "SENHA", "PWD", "BASICAUTH.USERS"];

/// Whether a file seems to hold a password: a value beside a name such as `DB_PASSWORD`, or in an
/// address. A variable and the path of a secret are none.
#[must_use]
pub fn has_passwords(text: &str) -> bool {
    let lines = text.lines().map(|line| line.trim_matches([' ', '-', '"', '\'']));
    lines.flat_map(|line| [in_address(line), beside_name(line)]).flatten().any(is_written_out)
}

fn in_address(line: &str) -> Option<&str> {
    let (_, address) = line.split_once("://")?;
    let (account, _) = address.split_once('@')?;
    let (_, password) = account.split_once(':')?;
    Some(password)
}

fn beside_name(line: &str) -> Option<&str> {
    let (name, value) = line.split_once(['=', ':'])?;
    let name = name.to_uppercase();
    if name.ends_with("FILE") || name.contains("PASSHOST") {
        return None;
    }
    SECRETS.iter().any(|word| name.contains(word)).then_some(value)
}

fn is_written_out(value: &str) -> bool {
    let value = value.trim_matches([' ', '"', '\'']);
    !value.is_empty()
        && !value.starts_with(['$', '[', '{', '#'])
        && !value.starts_with("/run/secrets")
}

#[cfg(test)]
mod tests {
    use super::*;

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
