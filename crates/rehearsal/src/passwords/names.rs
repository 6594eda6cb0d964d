//! Which names suggest a secret, and which values cannot be one.

/// A word of a name that ends in one of these announces a secret, as in `PGPASSWORD`.
const SECRET_ENDINGS: &str = "PASSWORD PASSWD PASSPHRASE PASS PWD SECRET TOKEN APIKEY MASTERAUTH \
    SENHA SEGREDO CHAVE CREDENCIAL CREDENCIAIS CONTRASENA CONTRASEÑA SECRETO CLAVE LLAVE \
    CREDENCIALES";
/// Portuguese and Spanish put the secret's word first, as in `CHAVEAPI`.
const SECRET_BEGINNINGS: &str = "SENHA SEGREDO CHAVE CONTRASE CLAVE LLAVE";
const LOOKALIKES: &str = "BYPASS COMPASS OLDPWD ENCLAVE MONKEY TURKEY HOTKEY VALKEY";
/// These announce a secret only as a name's last word, as does one that ends in `KEY`:
/// `TS_AUTHKEY`, but not `KEY_PREFIX`.
const LAST_WORDS: &str = "PSK PW SALT AUTH CREDENTIAL COOKIE";
/// After the secret's word, these make the name that of a setting about the secret.
const QUALIFIERS: &str = "FILE PATH DIR NAME ID URL URI ENDPOINT HOST PORT HEADER STDIN TYPE \
    METHOD MODE ALGORITHM ENCRYPTION POLICY PLUGIN PROVIDER LENGTH MIN MAX TTL TIMEOUT LIFETIME \
    EXPIRY EXPIRES EXPIRE EXPIRATION ENABLED REQUIRED USER USERNAME VERSION ARQUIVO ARCHIVO";
/// Docker's options and keys that take the name of a secret.
const DOCKER_NAMES: &str = "--secret --secret-add --secret-rm secrets";
/// Values that switch something, as in `ALLOW_EMPTY_PASSWORD=yes`.
const SWITCHES: &str = "true false yes no on off 0 1 null none ~ login plain basic";
/// A bare `key` is mostly that of a map, unless its value is this long.
const MIN_KEY_LENGTH: usize = 16;
/// The last words of the names whose values look random without being secret.
const IDENTIFIERS: &str = "IMAGE ID DIGEST SHA CHECKSUM COMMIT FINGERPRINT";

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
    let has_ending = |ending| word.ends_with(ending) || singular(word).ends_with(ending);
    let has_beginning = SECRET_BEGINNINGS.split(' ').any(|beginning| word.starts_with(beginning));
    (has_beginning || SECRET_ENDINGS.split(' ').any(has_ending)) && !is_in(LOOKALIKES, word)
}

fn singular(word: &str) -> &str {
    word.strip_suffix('S').unwrap_or(word)
}

pub(crate) fn is_secret_name(name: &str) -> bool {
    // The earlier parts of a dotted name are often the user's own, such as a router's name.
    let words = words(name.rsplit('.').next().unwrap_or(name));
    if is_in(DOCKER_NAMES, name) || words.iter().any(|word| word.starts_with("PUBLIC")) {
        return false;
    }
    let mut unqualified = words.iter().rev().take_while(|word| !is_in(QUALIFIERS, word));
    let is_last =
        |word: &str| is_in(LAST_WORDS, word) || word.ends_with("KEY") && !is_in(LOOKALIKES, word);
    unqualified.any(|word| is_secret_word(word))
        || words.last().is_some_and(|word| is_last(singular(word)))
}

pub(super) fn is_identifier_name(name: &str) -> bool {
    words(name).iter().any(|word| word.starts_with("PUBLIC"))
        || words(name).last().is_some_and(|word| is_in(IDENTIFIERS, word))
}

/// The parts of a value that look as if a generator had made them. Base64 has slashes of its own,
/// while those of a path or an address separate its parts.
pub(super) fn random_parts(value: &str) -> Vec<&str> {
    let is_path = value.contains("://") || value.starts_with(['/', '.', '~']);
    let is_token_char =
        |c: char| c.is_ascii_alphanumeric() || "+-_".contains(c) || c == '/' && !is_path;
    value.split(|c| !is_token_char(c)).filter(|part| looks_random(part)).collect()
}

/// Words change between digits, lower and upper case far less often than random characters do.
fn looks_random(part: &str) -> bool {
    let is_change = |[before, after]: &[u8; 2]| {
        before.is_ascii_alphanumeric()
            && after.is_ascii_alphanumeric()
            && (before.is_ascii_digit() != after.is_ascii_digit()
                || before.is_ascii_lowercase() && after.is_ascii_uppercase())
    };
    let changes = part.as_bytes().array_windows().filter(|pair| is_change(pair)).count();
    part.len() >= MIN_KEY_LENGTH && changes * 4 >= part.len()
}

/// A webhook URL is a secret, because it needs no other authentication.
fn is_webhook(name: &str, value: &str) -> bool {
    let path = value.split_once("://").and_then(|(_, address)| address.split_once('/'));
    path.is_some_and(|(_, path)| !path.is_empty())
        && [name, value].concat().to_lowercase().contains("hook")
}

pub(super) fn is_secret_setting(name: &str, value: &str) -> bool {
    let is_bare_key = name.trim_start_matches('-').eq_ignore_ascii_case("key");
    // `MAX_TOKENS=4096` counts something.
    let is_count = value.parse::<u32>().is_ok() && name.to_uppercase().ends_with("TOKENS");
    (is_secret_name(name) || is_webhook(name, value))
        && !is_count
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
