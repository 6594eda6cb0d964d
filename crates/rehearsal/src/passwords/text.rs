//! Scans a text of any format for named values, addresses with a password, and known shapes.

use super::Finder;
use super::names::{is_in, is_name_char, is_secret_name, is_secret_setting};

const QUOTES: [char; 2] = ['"', '\''];
/// How the tokens of GitHub, GitLab, Docker Hub, Slack, Stripe, OpenAI, AWS and Google begin, and
/// JSON Web Tokens.
const TOKEN_PREFIXES: &str = "ghp_ gho_ ghs_ github_pat_ glpat- dckr_pat_ xoxb- xoxp- sk_live_ \
    sk-proj- sk-ant- AKIA AIza eyJ";
const MIN_TOKEN_LENGTH: usize = 20;
/// How the hashes of `htpasswd` and `/etc/shadow` begin, after their dollar signs.
const HASH_PREFIXES: &str = "apr1$ 2a$ 2b$ 2y$ 5$ 6$ y$ argon2";
/// The directives of configuration files that only a space separates from their password.
const DIRECTIVES: &str = "password requirepass masterauth";

/// Whether a character ends a value that stands without quotes among other text.
pub(super) fn ends_value(c: char) -> bool {
    c.is_whitespace() || "\"';&,<)]}".contains(c)
}

/// Whether the rest of `Password=…` goes on with other settings, as in `x;Server=db`.
pub(super) fn is_connection_string(value: &str) -> bool {
    value.split_once(';').is_some_and(|(_, rest)| rest.contains('='))
}

impl Finder {
    pub(super) fn scan(&mut self, text: &str) {
        self.scan_private_keys(text);
        for line in text.lines() {
            self.scan_names(line);
            for word in line.split(|c: char| c.is_whitespace() || QUOTES.contains(&c)) {
                self.scan_addresses(word);
                self.scan_hashes(word);
            }
        }
    }

    fn scan_private_keys(&mut self, text: &str) {
        for block in text.split("-----BEGIN ").skip(1) {
            let Some((kind, rest)) = block.split_once("-----") else { continue };
            if kind.contains("PRIVATE KEY") {
                let body = rest.split("-----END").next().unwrap_or(rest);
                self.add(kind, body.trim_start_matches("\\n").trim_end_matches("\\n"));
            }
        }
    }

    fn scan_addresses(&mut self, word: &str) {
        let parts = word.split("://");
        for (before, rest) in parts.clone().zip(parts.skip(1)) {
            let scheme = before.rsplit(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
            let Some((login, _)) = rest.rsplit_once('@') else { continue };
            if let Some((user, password)) = account(login) {
                self.add(&[scheme, "://", user].concat(), password);
            } else if login.len() >= MIN_TOKEN_LENGTH && login.chars().all(is_name_char) {
                self.add(&[scheme, "://"].concat(), login);
            }
        }
        // Go's MySQL driver has addresses without a scheme.
        if let Some((before, _)) = word.split_once("@tcp(").filter(|_| !word.contains("://"))
            && let Some((user, password)) = account(before)
        {
            self.add(user.rsplit('=').next().unwrap_or(user), password);
        }
    }

    fn scan_hashes(&mut self, word: &str) {
        for entry in word.split([',', ']', '}']) {
            let Some((before, rest)) = entry.split_once(":$") else { continue };
            let kind = rest.trim_start_matches('$');
            if HASH_PREFIXES.split(' ').any(|prefix| kind.starts_with(prefix)) {
                let user = before.rsplit('=').next().unwrap_or(before);
                self.add(user, &entry[before.len() + 1..]);
            }
        }
    }

    fn scan_names(&mut self, line: &str) {
        let mut at = 0;
        while let Some(skipped) = line[at..].find(is_name_char) {
            let (before, rest) = line.split_at(at + skipped);
            let (name, after) =
                rest.split_at(rest.find(|c| !is_name_char(c)).unwrap_or(rest.len()));
            at = before.len() + name.len();
            if let Some(prefix) = token_prefix(name) {
                self.add(prefix, name);
            } else if let Some(value) = value_of(before, name, after) {
                self.add(name, value);
                at += value.len();
                at = line.ceil_char_boundary(at);
            }
        }
    }
}

fn token_prefix(word: &str) -> Option<&'static str> {
    let mut prefixes = TOKEN_PREFIXES.split(' ').filter(|_| word.len() >= MIN_TOKEN_LENGTH);
    prefixes.find(|prefix| word.starts_with(prefix))
}

/// The user and the password of `user:password`. The user may be `${NAME:-default}`.
pub(super) fn account(text: &str) -> Option<(&str, &str)> {
    let variable_end = text.find('}').filter(|_| text.starts_with("${")).unwrap_or(0);
    let (user, rest) = text.split_at(variable_end + text[variable_end..].find(':')?);
    let password = &rest[1..];
    // In `host:80/people/@ana` the sign belongs to the path.
    let is_port = password.split_once('/').is_some_and(|(port, _)| port.parse::<u16>().is_ok());
    (!user.contains('/') && !is_port).then_some((user, password))
}

/// The secret that a name introduces, given the rest of its line on both sides.
fn value_of<'t>(before: &str, name: &str, after: &'t str) -> Option<&'t str> {
    let previous = before.trim_end();
    if name.eq_ignore_ascii_case("by") {
        // MySQL has `IDENTIFIED BY '…'` and `IDENTIFIED WITH plugin BY '…'`.
        let mut last_words = previous.rsplit(' ').take(3);
        let is_identified = last_words.any(|word| word.eq_ignore_ascii_case("identified"));
        return quoted(after.trim_start()).filter(|_| is_identified);
    }
    if is_in("Bearer Basic", name) && previous.ends_with([':', '=', '"', '\'']) {
        let is_header = previous.trim_end_matches([':', '=', '"', '\'', ' ']).ends_with("ization");
        return is_header.then_some(unquoted(after.strip_prefix(' ')?));
    }
    if !is_secret_name(name) {
        return None;
    }
    let value = match after.strip_prefix(":-").filter(|_| before.ends_with("${")) {
        Some(default) => default.split('}').next()?,
        None => assigned(before, name, after)?,
    };
    is_secret_setting(name, value).then_some(value)
}

fn assigned<'t>(before: &str, name: &str, after: &'t str) -> Option<&'t str> {
    let is_quoted = before.ends_with(QUOTES) && after.starts_with(QUOTES);
    let rest = if is_quoted { after[1..].trim_start_matches(']') } else { after };
    let spaced = rest.trim_start();
    let opening = before.trim_start_matches([' ', '\t', '#', '-']).trim_end();
    let begins_line = opening.is_empty() || opening == "export";

    if let Some(value) = spaced.strip_prefix("=>").or(spaced.strip_prefix('=')) {
        // `A= B=1` leaves A empty, and a command may follow `A=1`.
        let value = match rest.starts_with('=') {
            true if value.starts_with(QUOTES) => value,
            true if begins_line => value.split(' ').next()?,
            true => value,
            false => value.trim_start(),
        };
        return Some(delimited(value, begins_line)).filter(|value| !value.starts_with('='));
    }
    // Without a space, a colon belongs to an image, a port or a volume.
    if let Some(value) = rest.strip_prefix(':').filter(|it| is_quoted || it.starts_with(' ')) {
        let value = value.trim_start();
        let is_yaml_syntax = value.starts_with(['[', '{', '*', '&', '|', '>', '!', '#']);
        return (!is_yaml_syntax).then(|| delimited(value, begins_line));
    }
    if let Some(element) = rest.strip_prefix('>').filter(|_| before.ends_with('<')) {
        return element.split_once("</").map(|(value, _)| value);
    }
    if is_quoted && before[..before.len() - 1].trim_end().ends_with('(') {
        // PHP has `define('DB_PASSWORD', '…')`.
        return quoted(spaced.strip_prefix(',')?.trim_start());
    }
    if is_quoted || !rest.starts_with([' ', '\t']) {
        return None;
    }
    let is_directive = is_in(DIRECTIVES, &name.to_lowercase());
    let is_alone = before.trim_start().is_empty() && !spaced.trim_end().contains(' ');
    let is_option = name.starts_with("--") && !spaced.starts_with(['-', '|', '>', '\\', '#']);
    (is_option || opening == "ENV" || is_directive && (is_alone || spaced.starts_with(QUOTES)))
        .then(|| delimited(spaced, false))
}

/// The value at the beginning of a text. A line with only one setting has it up to its comment.
fn delimited(text: &str, fills_line: bool) -> &str {
    match quoted(text) {
        Some(value) => value,
        None if fills_line && !is_followed_by_more(text) => {
            text.split(" #").next().unwrap_or(text).trim_end()
        }
        None => unquoted(text),
    }
}

/// Whether other settings or a command's options follow a value on its line.
fn is_followed_by_more(text: &str) -> bool {
    let later = text.split_once([' ', ';', '&']).map_or("", |(_, later)| later);
    later.contains('=') || later.contains(" -")
}

fn quoted(text: &str) -> Option<&str> {
    let quote = text.chars().next().filter(|c| QUOTES.contains(c))?;
    let inside = &text[1..];
    let is_escaped = |at: usize| quote == '"' && inside[..at].ends_with('\\');
    inside.match_indices(quote).find(|(at, _)| !is_escaped(*at)).map(|(at, _)| &inside[..at])
}

fn unquoted(text: &str) -> &str {
    let is_variable = text.trim_start_matches('$').starts_with('{');
    let end = match is_variable {
        true => text.split_inclusive([' ', '}']).next().map(str::len),
        false => text.find(ends_value),
    };
    // A backslash before the end escapes the quote of an outer text.
    text[..end.unwrap_or(text.len())].trim_end_matches('\\')
}
