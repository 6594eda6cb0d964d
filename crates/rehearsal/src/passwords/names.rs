//! Which names suggest a secret, and which values cannot be one.

/// A word of a name that ends in one of these announces a secret, as in `PGPASSWORD`.
const SECRET_ENDINGS: &str = "PASSWORD PASSWD PASSPHRASE PASS PWD SECRET TOKEN APIKEY MASTERAUTH \
    SENHA CONTRASENA CONTRASEÑA";
const LOOKALIKES: &str = "BYPASS COMPASS OLDPWD";
/// These announce a secret only as a name's last word: `API_KEY`, but not `KEY_PREFIX`.
const LAST_WORDS: &str =
    "KEY ACCESSKEY SECRETKEY PRIVATEKEY MASTERKEY PSK PW SALT AUTH CREDENTIALS COOKIE CHAVE CLAVE";
/// After the secret's word, these make the name that of a setting about the secret.
const QUALIFIERS: &str = "FILE PATH DIR NAME ID URL URI ENDPOINT HOST PORT HEADER STDIN TYPE \
    METHOD MODE ALGORITHM ENCRYPTION POLICY PLUGIN PROVIDER LENGTH MIN MAX TTL TIMEOUT LIFETIME \
    EXPIRY EXPIRES EXPIRE EXPIRATION ENABLED REQUIRED USER USERNAME VERSION ARQUIVO ARCHIVO";
/// Docker's options that take the name of a secret.
const DOCKER_OPTIONS: &str = "--secret --secret-add --secret-rm";
/// Values that switch something, as in `ALLOW_EMPTY_PASSWORD=yes`.
const SWITCHES: &str = "true false yes no on off 0 1 null none ~ login plain basic";
/// A bare `key` is mostly that of a map, unless its value is this long.
const MIN_KEY_LENGTH: usize = 16;

/// Whether a word is in a list that spaces separate.
pub(super) fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

pub(super) fn is_name_char(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '-' | '.')
}

pub(super) fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// The words of `DB_PASSWORD2`, `db-password` or `dbPassword`, in upper case.
pub(super) fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut follows_lower_case = false;
    for c in name.chars() {
        if c.is_uppercase() && follows_lower_case {
            spaced.push(' ');
        }
        spaced.push(if c.is_alphabetic() { c } else { ' ' });
        follows_lower_case = c.is_lowercase();
    }
    spaced.split_whitespace().map(str::to_uppercase).collect()
}

pub(super) fn is_secret_word(word: &str) -> bool {
    SECRET_ENDINGS.split(' ').any(|ending| word.ends_with(ending)) && !is_in(LOOKALIKES, word)
}

pub(crate) fn is_secret_name(name: &str) -> bool {
    // The earlier parts of a dotted name are often the user's own, such as a router's name.
    let words = words(name.rsplit('.').next().unwrap_or(name));
    if is_in(DOCKER_OPTIONS, name) || words.iter().any(|word| word == "PUBLIC") {
        return false;
    }
    let mut unqualified = words.iter().rev().take_while(|word| !is_in(QUALIFIERS, word));
    unqualified.any(|word| is_secret_word(word))
        || words.last().is_some_and(|word| is_in(LAST_WORDS, word))
}

pub(super) fn is_secret_setting(name: &str, value: &str) -> bool {
    let is_bare_key = name.trim_start_matches('-').eq_ignore_ascii_case("key");
    is_secret_name(name)
        && !is_in(SWITCHES, &value.to_lowercase())
        && !(is_bare_key && value.len() < MIN_KEY_LENGTH)
}

/// Whether a file's name says that all of it is a secret, as `db_password.txt` does.
pub(super) fn is_secret_file(name: &str) -> bool {
    let name = name.strip_suffix(".txt").unwrap_or(name);
    is_secret_name(name) && name != "passwd" || is_in(".pgpass senhas passwords", name)
}

/// The variable and the default of `${NAME:-default}`.
pub(super) fn default_of(value: &str) -> Option<(&str, &str)> {
    let inside = value.trim_start_matches('$').strip_prefix('{')?.strip_suffix('}')?;
    let (variable, rest) = inside.split_at(inside.find([':', '-', '?'])?);
    let default = rest.strip_prefix(':').unwrap_or(rest).strip_prefix(['-', '='])?;
    variable.chars().all(is_name_char).then_some((variable, default))
}

/// Whether a value is written out, rather than taken from a variable, a command or a file.
pub(super) fn is_literal(value: &str) -> bool {
    let is_path = ["/", "./", "../", "~/"].iter().any(|start| value.starts_with(start))
        && (value.starts_with("/run/secrets/") || !value.contains(char::is_uppercase));
    let is_template = value.starts_with("{{") || value.starts_with('`');
    !value.is_empty() && !is_path && !is_template && !is_reference(value)
}

fn is_reference(value: &str) -> bool {
    let Some(rest) = value.strip_prefix("$$").or(value.strip_prefix('$')) else { return false };
    // `$ecret1` and `$apr1$…` are more likely a password and a hash than variables.
    let is_upper = rest.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_');
    let is_lower = rest.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    rest.starts_with(['{', '(']) || is_upper || is_lower
}
