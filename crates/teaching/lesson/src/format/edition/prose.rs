//! Tells prose and code from the markup of other editors, which may hide text from a reader.
//!
//! Every list here names what is known to be harmless. Anything else is reported.

/// Signs with which a sentence may open or close, and which say nothing about markup.
const BRACKETS: &str = "()[]\"'*_~";
/// The runs of signs with which a line of prose may begin.
const LEADS: &str = "$ / . , ; : ? - + @ # & = < > { -- ... ./ ../ -> => <= >= == != ${ {{ {{. /.";
/// The signs that prose may double.
const DOUBLED: &str = ".-=/*_~()[]{}\"'&<>+:!?`";
/// GitHub shows these quotations open.
const ALERTS: &str = "note tip important warning caution";
/// Without attributes, these elements only format their text.
const FORMATTING: &str = "b strong i em u mark small sub sup code kbd samp tt var q br p hr";
/// The names of blocks whose text is code or output.
const LANGUAGES: &str = "text txt plain plaintext log output console terminal shell-session sh \
    shell bash zsh fish powershell pwsh ps1 bat cmd yaml yml json jsonc toml ini conf cfg config \
    env dotenv properties xml html css scss csv diff patch http docker dockerfile containerfile \
    compose docker-compose nginx apache haproxy caddy caddyfile systemd cron crontab make \
    makefile hcl terraform sql mysql pgsql promql graphql python py javascript js jsx typescript \
    ts tsx go rust java kotlin c cpp csharp cs php ruby rb perl lua markdown md mermaid gitignore \
    dockerignore";
/// What may follow the name of a block of code.
const CODE_OPTIONS: &str = "title filename linenums hl_lines showLineNumbers";

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed.eq_ignore_ascii_case(word))
}

/// Whether the info string of a fenced block names plain code.
pub(super) fn is_code(language: &str, rest: &str) -> bool {
    let unquoted = String::from_iter(rest.split('"').step_by(2));
    let mut options = unquoted.split(|c: char| !c.is_alphabetic() && c != '_');
    let is_file_name = rest.starts_with(':') && !rest.contains(' ');
    (language.is_empty() || is_in(LANGUAGES, language))
        && (is_file_name || options.all(|word| word.is_empty() || is_in(CODE_OPTIONS, word)))
}

/// The markup with which a line of a paragraph begins, such as `???` or `:::`.
pub(super) fn leading_markup(line: &str) -> Option<&str> {
    let line = line.trim();
    if let Some((kind, rest)) = line.strip_prefix("[!").and_then(|rest| rest.split_once(']')) {
        let is_alert = is_in(ALERTS, kind) && !rest.starts_with(['-', '+']);
        return line.split(' ').next().filter(|_| !is_alert);
    }
    let lead = &line[..line.find(|c: char| !c.is_ascii_punctuation()).unwrap_or(line.len())];
    let signs = lead.trim_matches(|c| BRACKETS.contains(c));
    (!signs.is_empty() && !is_in(LEADS, signs)).then_some(lead)
}

/// Markup within a line, such as `%%`, `||`, `{% comment %}` or `[/spoiler]`.
pub(super) fn inline_markup<'l>(line: &'l str, paragraph: &str, lesson: &str) -> Option<&'l str> {
    line.char_indices().filter(|(_, sign)| sign.is_ascii_punctuation()).find_map(|(at, sign)| {
        let rest = &line[at..];
        match sign {
            '{' => template_markup(rest).filter(|_| !line[..at].ends_with('{')),
            '[' => closing_bracket_tag(rest, lesson),
            _ if DOUBLED.contains(sign) || !rest[1..].starts_with(sign) => None,
            // One `||` is the shell's, but a comment in `%%` may end in a later paragraph.
            _ => Some(&rest[..2]).filter(|pair| sign == '%' || paragraph.matches(pair).count() > 1),
        }
    })
}

/// Braces hold our references, JSON or a Go template. After another sign they are a directive.
fn template_markup(text: &str) -> Option<&str> {
    let inside = text.trim_start_matches(['{', ' ']);
    let sign = inside.chars().next().filter(char::is_ascii_punctuation)?;
    let is_known = "\"'}$_".contains(sign) || sign == '.' && text.starts_with("{{");
    (!is_known).then(|| &text[..=text.len() - inside.len()])
}

/// The end of a forum's element, unless it is a path in brackets.
fn closing_bracket_tag<'t>(text: &'t str, lesson: &str) -> Option<&'t str> {
    let name = text.strip_prefix("[/")?.split_once(']')?.0;
    let is_name = !name.is_empty() && name.chars().all(char::is_alphabetic);
    (is_name && lesson.contains(&format!("[{name}"))).then(|| &text[..name.len() + 3])
}

/// The name of an opening HTML tag that may hide what follows it. `tag` is without its brackets,
/// and `lesson` is in lower case.
pub(super) fn hiding_element(tag: &str, lesson: &str) -> Option<String> {
    let tag = tag.to_lowercase();
    let name = tag.split(|c: char| c.is_whitespace() || c == '/').next()?;
    let has_attributes = tag.contains('=') || tag[name.len()..].contains("hidden");
    // `<nome do serviço>` in a sentence is a placeholder, and an image has no content.
    let has_content = lesson.contains(&format!("</{name}"));
    let is_harmless = name == "img" || !has_attributes && (is_in(FORMATTING, name) || !has_content);
    let is_element = name.starts_with(|c: char| c.is_ascii_alphabetic());
    (is_element && !is_harmless).then(|| name.to_owned())
}
