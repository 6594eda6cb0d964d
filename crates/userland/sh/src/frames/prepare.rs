//! Which words a stage of a command expands, and what becomes of them.

use super::{Command, Compound, Env, Expander, Frame, Prepared, Thread, Word, WordGroup, test};
use crate::array::{Assignment, Element, LONGEST, bytes_of, no_memory};
use crate::syntax::{Assign, Part, Redirect, Simple};
use api::Complaint;

/// The bytes that the variables of a thread and the arguments of its calls may hold together.
const MEMORY: usize = 16 << 20;
/// A command whose words came to fewer bytes than this is not worth counting them for.
const SMALL: usize = 256;

/// Refuses a command that has `made` so many bytes when the thread's memory is full.
pub(super) fn check_memory(thread: &Thread, made: usize) -> Result<(), Complaint> {
    if made < SMALL {
        return Ok(());
    }
    let mut bytes = thread.env.bytes();
    for frame in &thread.frames {
        if let Frame::Call { args, locals } = frame {
            bytes += args.as_deref().map_or(0, bytes_of);
            bytes += locals.values().flatten().map(|var| var.value.len()).sum::<usize>();
        }
    }
    if bytes > MEMORY { Err(no_memory(made).into()) } else { Ok(()) }
}

/// Words that a stage expands, in the order of [`prepare`].
pub(super) fn words_of(command: &Command, stage: WordGroup) -> Vec<&Word> {
    match (command, stage) {
        (Command::Simple(simple), _) => {
            let values = simple.declared.iter().chain(&simple.assigns).flat_map(|it| &it.values);
            let assigns = values.flat_map(|(subscript, word)| subscript.iter().chain([word]));
            let redirects = targets(&simple.redirects);
            simple.words.iter().chain(assigns).chain(redirects).collect()
        }
        (Command::Compound { redirects, .. }, WordGroup::First) => targets(redirects).collect(),
        (Command::Compound { kind, .. }, WordGroup::Body) => match kind {
            Compound::For { words, .. } => words.iter().flatten().collect(),
            Compound::Case { word, arms } => {
                let patterns = arms.iter().flat_map(|(patterns, _)| patterns);
                [word].into_iter().chain(patterns).collect()
            }
            Compound::Arith(word) => vec![word],
            Compound::Test(words) => words.iter().collect(),
            Compound::Group(_)
            | Compound::Subshell(_)
            | Compound::While { .. }
            | Compound::If { .. } => Vec::new(),
        },
        (Command::Function { .. }, _) => Vec::new(),
    }
}

fn targets(redirects: &[Redirect]) -> impl Iterator<Item = &Word> {
    redirects.iter().filter(|it| it.process().is_none()).map(|it| &it.target)
}

/// Expands the words of a stage.
pub(super) fn prepare(
    expander: &mut Expander<'_>,
    command: &Command,
    stage: WordGroup,
) -> Result<Prepared, Complaint> {
    let mut out = Prepared::default();
    let redirects = match (command, stage) {
        (Command::Simple(simple), _) => {
            out = simple_command(expander, simple)?;
            &simple.redirects
        }
        (Command::Compound { redirects, .. }, WordGroup::First) => redirects,
        (Command::Compound { kind, .. }, WordGroup::Body) => {
            match kind {
                Compound::For { words, .. } => {
                    for field in expander.fields(words.as_deref().unwrap_or_default())? {
                        out.argv.push((field.text(), field.glob()));
                    }
                }
                Compound::Case { word, arms } => {
                    out.argv.push((expander.text(word)?, None));
                    for pattern in arms.iter().flat_map(|(patterns, _)| patterns) {
                        out.argv.push((expander.field(pattern)?.pattern(), None));
                    }
                }
                Compound::Arith(word) => out.argv.push((expander.text(word)?, None)),
                Compound::Test(words) => {
                    out.argv.extend(condition(expander, words)?.into_iter().map(|it| (it, None)));
                }
                Compound::Group(_)
                | Compound::Subshell(_)
                | Compound::While { .. }
                | Compound::If { .. } => {}
            }
            return Ok(out);
        }
        (Command::Function { .. }, _) => return Ok(out),
    };
    for redirect in redirects {
        let is_piped = redirect.process().is_some();
        let target = if is_piped { String::new() } else { expander.text(&redirect.target)? };
        out.redirects.push((redirect.fd, redirect.kind, target));
    }
    Ok(out)
}

fn simple_command(expander: &mut Expander<'_>, simple: &Simple) -> Result<Prepared, Complaint> {
    let mut out = Prepared::default();
    for word in &simple.words {
        if simple.declares() && matches!(word.0.first(), Some(Part::Text(it)) if it.contains('=')) {
            let text = expander.text(word)?;
            if text.len() > LONGEST {
                return Err(no_memory(text.len()).into());
            }
            out.argv.push((text, None));
        } else {
            let fields = expander.fields(std::slice::from_ref(word))?;
            out.argv.extend(fields.iter().map(|field| (field.text(), field.glob())));
        }
    }
    for assign in &simple.declared {
        out.declared.push(assignment(expander, assign)?);
    }
    for assign in &simple.assigns {
        let made = assignment(expander, assign)?;
        let waits = made.values.iter().any(|value| value.glob.is_some())
            || expander.env.vars.get(&made.name).is_some_and(|var| var.read_only);
        if simple.words.is_empty() && !waits {
            // later assignments of the same command see earlier ones
            expander.env.assign(made)?;
        } else {
            out.assigns.push(made);
        }
    }
    Ok(out)
}

fn assignment(expander: &mut Expander<'_>, assign: &Assign) -> Result<Assignment, Complaint> {
    let mut values = Vec::new();
    for (subscript, word) in &assign.values {
        let subscript = subscript.as_ref().map(|word| expander.text(word)).transpose()?;
        if assign.list && subscript.is_none() {
            for field in expander.fields(std::slice::from_ref(word))? {
                values.push(Element { subscript: None, text: field.text(), glob: field.glob() });
            }
        } else {
            values.push(Element { subscript, text: expander.text(word)?, glob: None });
        }
    }
    Ok(Assignment { name: assign.name.clone(), append: assign.append, list: assign.list, values })
}

/// The words of `[[ … ]]` for `test`, which knows no variables: what concerns those is done here.
fn condition(expander: &mut Expander<'_>, words: &[Word]) -> Result<Vec<String>, Complaint> {
    let (mut out, mut groups) = (Vec::<String>::new(), None);
    let mut operator = "";
    for word in words {
        let field = expander.field(word)?;
        let text = match operator {
            "=~" => {
                let expression = field.regular_expression();
                let found =
                    captures(&expression, out.iter().nth_back(1).map_or("", String::as_str));
                groups = groups.filter(|_| found.is_empty()).or(Some(found));
                expression
            }
            "-v" if is_operand(out.iter().nth_back(1)) => {
                out.pop();
                out.push("-n".into());
                expander.env.named(&field.text())?.map_or("", |_| "set").to_owned()
            }
            operator if test::takes_pattern(operator) => field.pattern(),
            _ => field.text(),
        };
        out.push(text);
        operator = word.plain().unwrap_or_default();
    }
    if let Some(groups) = groups {
        remember_match(expander.env, groups);
    }
    Ok(out)
}

/// Whether a test begins behind this word.
fn is_operand(before: Option<&String>) -> bool {
    before.is_none_or(|word| matches!(word.as_str(), "!" | "(" | "&&" | "||"))
}

/// The match of a regular expression and its groups; nothing if there is none.
fn captures(expression: &str, text: &str) -> Vec<String> {
    let regex = crate::Regex::new(expression, true, false).ok();
    let spans = regex.and_then(|it| it.find_at(text, 0, &Default::default()));
    let piece = |span: Option<(usize, usize)>| span.and_then(|(from, to)| text.get(from..to));
    spans.into_iter().flatten().map(|span| piece(span).unwrap_or_default().to_owned()).collect()
}

fn remember_match(env: &mut Env, groups: Vec<String>) {
    if env.kind == crate::Kind::Bash {
        let var = env.vars.entry("BASH_REMATCH".to_owned()).or_default();
        *var.elements(false) = crate::array::Array::of(groups);
    }
}
