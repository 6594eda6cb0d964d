//! Reads the line grammar of `check` and `feedback` blocks into [`crate::checks::condition`]
//! values.
//!
//! One assertion a line, so every error has a line and a column. Knows no Markdown.

mod reader;
mod rules;

pub(crate) use rules::{feedback_block, outcomes};

use crate::Position;
use crate::checks::condition::{Check, Condition, Drill, Line};
use crate::format::diagnostic::Findings;
use crate::format::token::{Fix, Slip, tokens};
use lesson_text::lines::{split_message, strip_comment};
use locale::{say, text};
use reader::Reader;

/// The line of a check block that makes its step hide causes.
pub const NO_CLUES: &str = "clues no";

/// Words that may begin a line or a condition, beside the kinds of objects.
pub const OPENERS: [&str; 28] = [
    "step",
    "done",
    "free",
    "exact",
    "clues",
    "visited",
    "shown",
    "then",
    "keep",
    "never",
    "quiet",
    "within",
    "stable",
    "let",
    "every",
    "ran",
    "output",
    "http",
    "answer",
    "commands",
    "error",
    "after",
    "lost",
    "asked",
    "during",
    "try",
    "rehearsal",
    "next",
];

/// Words that may follow a condition.
pub const FOLLOWERS: [&str; 6] = ["as", "or", "and", "on", "failing", "at"];

/// A block's lines as (line number, column where the block's text starts, text).
pub struct Lines<'a> {
    /// The number of its first line in the file.
    pub first_line: u32,
    /// The column in which its lines begin.
    pub column: u32,
    /// The lines.
    pub text: &'a str,
}

impl<'a> Lines<'a> {
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u32, &'a str)> + '_ {
        self.text.lines().zip(self.first_line..).map(|(text, line)| (line, text))
    }

    fn place(&self, line: u32, column: u32) -> Position {
        Position { line, column: self.column + column + 1 }
    }
}

/// Reads a `check` block.
pub(crate) fn check_block(lines: &Lines<'_>, found: &mut Findings) -> Check {
    let mut check = Check::default();
    let mut unread = false;
    for (number, raw) in lines.iter() {
        let trimmed = raw.trim_start();
        let indent = count(raw) - count(trimmed);
        if trimmed.is_empty() || trimmed.starts_with('#') {
            continue;
        }
        if let Some(message) = trimmed.strip_prefix("->") {
            match check.lines.last_mut() {
                Some(line) if indent > 0 => {
                    let to = match line.drill.as_mut().and_then(|it| it.stages.last_mut()) {
                        Some(stage) => &mut stage.message,
                        None => &mut line.message,
                    };
                    push_text(to, message.trim());
                }
                Some(_) | None => found.error(
                    lines.place(number, indent),
                    "E106",
                    say!("finding.check.stray-message"),
                    say!("finding.check.stray-message.help"),
                ),
            }
            continue;
        }
        if let Some(id) = trimmed.strip_prefix("step ") {
            set_id(&mut check, id.trim(), lines.place(number, indent), found);
            continue;
        }
        if let Some(done) = trimmed.strip_prefix("done ") {
            push_text(&mut check.done, done.trim());
            continue;
        }
        if let Some(values) = trimmed.strip_prefix("free ") {
            check.free.extend(listed(values));
            continue;
        }
        if let Some(words) = trimmed.strip_prefix("exact ") {
            check.exact.extend(listed(words));
            continue;
        }
        if trimmed == NO_CLUES {
            check.hides_clues = true;
            continue;
        }
        let stage = trimmed.strip_prefix("next ");
        let text = stage.unwrap_or(trimmed);
        let indent = count(raw) - count(text);
        match line(text).map_err(|slip| slip.verified(text, &read_any_line)) {
            Ok(mut parsed) => {
                parsed.place = lines.place(number, indent);
                if stage.is_none() {
                    check.lines.push(parsed);
                } else if let Err(slip) = add_stage(&mut check, parsed) {
                    slip.report(lines.place(number, indent), found);
                }
            }
            Err(mut slip) => {
                let above = check.lines.last().filter(|line| line.place.line + 1 == number);
                let speaks =
                    above.is_some_and(|line| !line.message.is_empty()) || !check.done.is_empty();
                if speaks && slip.column == 0 && matches!(slip.fix, Fix::Advice(_)) {
                    slip.fix = Fix::Advice(say!("finding.check.broken-message.help"));
                }
                unread = true;
                slip.report(lines.place(number, indent), found);
            }
        }
    }
    if check.id.is_empty() && !unread {
        // the fence: behind it the file may end
        found.error(
            lines.place(lines.first_line.max(2) - 1, 0),
            "E101",
            say!("finding.check.no-step"),
            say!("finding.check.no-step.help"),
        );
    }
    if check.id.is_empty() {
        // The step exists all the same, so the mistake is reported once.
        check.id.push('?');
    }
    check
}

/// Reads one line of a `check` block by itself.
fn read_any_line(text: &str) -> Result<(), Slip> {
    let is_setting = ["step ", "done ", "free ", "exact "].iter().any(|it| text.starts_with(it));
    if is_setting || text == NO_CLUES {
        return Ok(());
    }
    line(text.strip_prefix("next ").unwrap_or(text)).map(drop)
}

/// Whether a line can be read in a `check` block, or as a `when` line.
#[must_use]
pub fn is_readable(text: &str) -> bool {
    let text = text.trim();
    match text.strip_prefix("when ").or_else(|| text.strip_prefix("or ")) {
        Some(rule) => rules::alternatives(split_message(rule).0, true).is_ok(),
        None => read_any_line(text).is_ok(),
    }
}

/// The words of a `free` or `exact` line.
fn listed(text: &str) -> impl Iterator<Item = String> {
    let words = strip_comment(text).split([',', ' ']).filter(|word| !word.is_empty());
    words.map(str::to_owned)
}

/// Adds a `next` line to the drill of the `ran` line above it.
fn add_stage(check: &mut Check, stage: Line) -> Result<(), Slip> {
    let is_playable = match stage.conditions.as_slice() {
        _ if stage.then || stage.mode.never || stage.is_trial() => false,
        conditions if stage.mode.keep => is_request(conditions),
        [Condition::Ran { on, .. }] => on.is_some(),
        conditions => conditions.iter().all(is_of_state),
    };
    match check.lines.last_mut() {
        Some(head)
            if is_playable && matches!(head.conditions.as_slice(), [Condition::Ran { .. }]) =>
        {
            let invitation = std::mem::take(&mut head.message);
            head.drill.get_or_insert(Drill { invitation, stages: Vec::new() }).stages.push(stage);
            Ok(())
        }
        Some(_) | None => Err(Slip::syntax(0, say!("finding.check.bad-next"), String::new())),
    }
}

/// Whether the conditions are one request that is judged by its reply alone.
fn is_request(conditions: &[Condition]) -> bool {
    matches!(conditions, [condition] if condition.properties().is_judged_by_reply)
}

fn is_of_state(condition: &Condition) -> bool {
    condition.properties().is_of_state
}

fn set_id(check: &mut Check, id: &str, place: Position, found: &mut Findings) {
    let good = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    if id.is_empty() || !id.chars().all(good) {
        let help = say!("finding.check.bad-step-id.help");
        found.error(place, "E107", say!("finding.check.bad-step-id", id), help);
    }
    check.id = id.to_owned();
    check.place = place;
}

fn push_text(to: &mut String, text: &str) {
    if !to.is_empty() {
        to.push(' ');
    }
    to.push_str(text);
}

/// `[then] [mode] [during … | after …] claim {or claim} [as STRING] [-> message]`
fn line(text: &str) -> Result<Line, Slip> {
    let (source, message) = split_message(text);
    let source = strip_comment(source).trim_end();
    let tokens = tokens(source)?;
    let mut reader = Reader::new(&tokens, count(source));
    let then = reader.take_word("then");
    let mode = reader.mode()?;
    let during = reader.during()?;
    let after = reader.after()?;
    let mut conditions = vec![reader.condition(false)?];
    while reader.take_word("or") {
        conditions.push(reader.condition(false)?);
    }
    let is_timed = mode.keep || mode.never || mode.stable_ms.is_some();
    if during.is_some() && (is_timed || !is_request(&conditions)) {
        let help = say!("finding.check.bad-during.help");
        return Err(Slip::syntax(0, say!("finding.check.bad-during"), help));
    }
    if after.is_some() && (is_timed || during.is_some() || !conditions.iter().all(is_of_state)) {
        let help = say!("finding.check.bad-after.help");
        return Err(Slip::syntax(0, say!("finding.check.bad-after"), help));
    }
    let rehearses = conditions.iter().any(|condition| condition.properties().is_own_trial);
    if rehearses && (is_timed || conditions.len() > 1) {
        let help = say!("finding.check.bad-rehearsal.help");
        return Err(Slip::syntax(0, say!("finding.check.rehearsal-alone"), help));
    }
    let label = if reader.take_word("as") {
        Some(reader.text(text!("finding.check.expected-text"))?)
    } else {
        None
    };
    reader.end()?;
    Ok(Line {
        place: Position::default(),
        source: source.to_owned(),
        then,
        mode,
        during,
        after,
        drill: None,
        conditions,
        label,
        message: message.trim().to_owned(),
    })
}

fn count(text: &str) -> u32 {
    u32::try_from(text.chars().count()).unwrap_or(u32::MAX)
}

/// Longest time that a lesson may ask for: it is lived through, event by event.
const LONGEST_MS: u64 = 3_600_000;

/// `500ms`, `20s`, `2m`, `1h` in milliseconds; an hour at most.
pub(crate) fn parse_duration_ms(text: &str) -> Option<u64> {
    let digits = text.find(|c: char| !c.is_ascii_digit())?;
    let (number, unit) = text.split_at_checked(digits)?;
    let number: u64 = number.parse().ok()?;
    let factor = match unit {
        "ms" => 1,
        "s" => 1000,
        "m" => 60_000,
        "h" => 3_600_000,
        _ => return None,
    };
    number.checked_mul(factor).filter(|ms| *ms <= LONGEST_MS)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> (Check, Vec<String>) {
        let mut found = Findings::new("t.md");
        let lines = Lines { first_line: 10, column: 0, text };
        let check = check_block(&lines, &mut found);
        (check, found.finish().iter().map(ToString::to_string).collect())
    }

    #[test]
    fn every_form_of_condition_parses() {
        let text = r#"step tudo
let svc = service[ports ~ "*:5000->5000/tcp"]    -> Nenhum serviço publica a porta 5000.
service {svc} image == sposigor/app-flask-teste:1
within 30s service {svc} replicas == 1/1         -> Ainda não.
ran "docker service create *" on worker failing  -> Rode no node2.
service[ports ~ "*:5000->*"] count == 0
http GET every:5000 == 200 as "todo nó responde"
http GET {tarefa.node}:5000 == refused
answer no-da-tarefa == {tarefa.node}
keep service {svc} replicas == 1/1
then within 60s stable 5s service {svc} replicas == 3/3
never container web exists
every task[service == {svc}, desired == running] current == running
swarm quorum == ok or machine node1 power == off
commands <= 3
output "docker ps*" ~ "*flask*"
node[label.zona == sul] count >= 1 # comentário
service web mode == replicated
http GET node1:80/saude body ~ "*ok*"
during kill {svc} losing 1 http GET any:80 == 200
http GET https://padaria.com.br/cardapio == 200
try "cat /srv/pedidos" on any ~ "*broa*"
rehearsal node1:/root/stack.yml without never-starts, data-left-behind
visited {tarefa.node}:5000 failing or visited any:80/a* by other body ~ "*ok*"
shown node as "nós"
shown task[service == web] ~ "*Failed*" or shown "*broa*"
stack loja follows node1:/root/loja.yml
free 8080, nginx
done Pronto: tudo vale.
"#;
        let (check, errors) = parse(text);
        assert_eq!(errors, Vec::<String>::new());
        assert_eq!(check.id, "tudo");
        assert_eq!(check.lines.len(), 26);
        assert_eq!(check.free, ["8080", "nginx"]);
        assert_eq!(check.done, "Pronto: tudo vale.");
        assert_eq!(check.lines[0].message, "Nenhum serviço publica a porta 5000.");
    }

    #[test]
    fn next_lines_are_the_stages_of_the_ran_line_above() {
        let (check, errors) = parse(
            "step x\nran \"ls\" -> Ask.\nnext ran \"true\" on node1\n  -> Failed.\n\
             next keep http GET any:80 == 200\n",
        );
        assert_eq!((errors.len(), check.lines.len()), (0, 1));
        let drill = check.lines[0].drill.as_ref().unwrap();
        assert_eq!((drill.invitation.as_str(), drill.stages.len()), ("Ask.", 2));
        assert_eq!(drill.stages[0].message, "Failed.");
        for wrong in [
            "next node exists",
            "node exists\nnext node exists",
            "ran \"ls\"\nnext ran \"ls\"",
            "ran \"ls\"\nnext keep node exists",
        ] {
            assert_eq!(parse(&format!("step x\n{wrong}\n")).1.len(), 1, "{wrong}");
        }
    }

    #[test]
    fn errors_have_line_and_column() {
        let (_, errors) = parse(
            "step x\nservce web exists\nservice web replica == 1/1\nkeep task[node = a] exists\n",
        );
        assert_eq!(
            errors,
            [
                "t.md:11:1: E102 palavra desconhecida «servce»  ajuda: você quis dizer «service»?",
                "t.md:12:13: E104 «service» não tem a coluna «replica»  \
                 ajuda: você quis dizer «replicas»?",
                "t.md:13:16: E103 «=» só vale depois de let  ajuda: compare com «==»",
            ]
        );
    }
}
