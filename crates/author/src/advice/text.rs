//! Slips that show in a single line of the file: marks that the page does not draw, references to
//! nothing, messages and choices that are read otherwise than meant.

use lesson::checks::claim::{Claim, Kind, Reference};
use lesson::checks::{capture, columns};
use lesson::format::ask::is_outcome;
use lesson::format::diagnostic::{Findings, Place, meant_or_all, nearest};
use lesson::format::grammar::split_message;
use lesson::format::lines::{At, FENCES, lines};
use lesson::format::token::parse_reference;
use lesson::{Lesson, Step};

/// Marks of other dialects of Markdown, each with its cure. `^` stands for the line's beginning.
const UNDRAWN: [(&str, &str); 12] = [
    ("![", "a página não mostra imagens: use um link"),
    ("[^", "escreva a nota no próprio texto"),
    ("~~", "o texto riscado sai em itálico: apague-o"),
    ("[[", "escreva o link como [texto](endereço)"),
    ("%%", "um comentário se escreve <!-- assim -->"),
    ("^> [!", "use uma citação simples: «> **Nota:** …»"),
    ("^!!! ", "use uma citação: «> **Nota:** …»"),
    ("^:::", "use uma citação: «> **Nota:** …»"),
    ("^???", "use <details><summary>…</summary>"),
    ("^=== \"", "a página não tem abas: use um título «###»"),
    ("^- [ ]", "use uma lista simples, ou um bloco ask"),
    ("^- [x]", "use uma lista simples, ou um bloco ask"),
];

pub(super) fn look(text: &str, lesson: &Lesson, found: &mut Findings) {
    let kinds = kinds(lesson);
    let lines = lines(text);
    let paragraphs = lines.split(|line| line.1 != At::Text || line.2.trim().is_empty());
    for paragraph in paragraphs {
        for mark in ["`", "**"] {
            let mut odd = paragraph
                .iter()
                .filter(|line| line.2.matches(mark).count() % 2 == 1 && line.2 != "***");
            if odd.clone().count() % 2 == 1
                && let Some(line) = odd.next()
            {
                found.warn(
                    Place::of(line.0),
                    "W408",
                    format!("«{mark}» abre e não fecha"),
                    format!("feche o trecho com {mark}"),
                );
            }
        }
    }
    let first_step = lesson.steps.first().map_or(0, |step| step.check.place.line);
    for (k, &(number, at, line)) in lines.iter().enumerate() {
        let (place, bare) = (Place::of(number), line.trim());
        let next = || lines.iter().skip(k + 1).map(|line| line.2.trim()).find(|l| !l.is_empty());
        match at {
            At::Front => header(bare, lesson, place, found),
            At::Text if bare.starts_with("<details") => {
                let both = [bare, next().filter(|l| l.starts_with("<summary")).unwrap_or("")];
                let title = both.concat();
                let title =
                    title.split("<summary>").nth(1).and_then(|t| t.split([' ', '<']).next());
                if let Some(title) = title.filter(|title| !title.eq_ignore_ascii_case("dica"))
                    && (nearest(title, ["dica"]).is_some() || ["Pista", "Ajuda"].contains(&title))
                {
                    found.warn(
                        place,
                        "W408",
                        "com este título, o trecho não conta como dica",
                        "escreva «Dica 1»",
                    );
                }
                if !both.concat().contains("</summary>") {
                    let help = "escreva <details markdown><summary>Dica 1</summary>";
                    found.warn(place, "W408", "falta <summary> ou </summary>", help);
                }
            }
            At::Text => prose(bare, place, found),
            At::Block("check") if !bare.starts_with('#') => message(bare, place, found),
            At::Block("ask") => choice(line, place, found),
            At::Block("feedback") if is_outcome(line) && bare.contains(['"', '=']) => {
                found.warn(place, "W409", "com recuo, esta regra vira texto", "tire o recuo");
            }
            At::Block("file") if line.starts_with(['\t', '\u{a0}']) && bare.contains(':') => {
                let message = "o recuo tem um tab ou um espaço que não quebra";
                found.warn(place, "W409", message, "em YAML, recue com espaços comuns");
            }
            At::Fence("setup") if number > first_step && bare.ends_with("setup") => {
                let help = "ponha o bloco no início; para uma falha no meio, peça-a ao aluno";
                found.warn(place, "W409", "todo setup roda antes do primeiro passo", help);
            }
            At::Fence(info) if !FENCES.contains(&info) && info != "markdown" => {
                let opens = lines.get(k + 1).filter(|line| matches!(line.1, At::Block(_)));
                let starts = ["root@", "docker ", "$ ", "id "];
                if opens.is_some_and(|line| starts.iter().any(|s| line.2.starts_with(s))) {
                    let help = "para um botão, use ```console e «root@MÁQUINA $ »; há também \
                                solution, wrong, setup e ask; para só mostrar, use ```text";
                    let early = lesson.steps.first().is_some_and(|step| number < step.place.line);
                    let help = [
                        if early { "para rodar antes da lição, use ```setup; " } else { "" },
                        help,
                    ]
                    .concat();
                    found.warn(place, "W401", format!("um bloco «{info}» é só texto"), help);
                }
            }
            At::Fence(_) | At::Block(_) => {}
        }
        if at == At::Block("feedback") {
            placeholders(line, &kinds, place, found);
        }
        let filled = |info| FENCES.contains(&info) && !["file", "text"].contains(&info);
        if at == At::Text || matches!(at, At::Block(info) if filled(info)) {
            references(line, lesson, &kinds, place, found);
        }
    }
}

fn header(line: &str, lesson: &Lesson, place: Place, found: &mut Findings) {
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    if line.starts_with("id:") && !lesson.id.chars().all(plain) {
        let help = "use letras sem acento, números e «-», como em «minha-licao»";
        found.warn(place, "W407", format!("o id «{}» não serve em um endereço", lesson.id), help);
    }
    if line.starts_with("lang:") && lesson.lang.split('-').next().is_some_and(|tag| tag.len() > 3) {
        let message = format!("«{}» não é um código de idioma", lesson.lang);
        found.warn(place, "W407", message, "escreva «pt-BR» ou «en»");
    }
}

fn prose(line: &str, place: Place, found: &mut Findings) {
    let outside: String = line.split('`').step_by(2).collect();
    let marked = ["^", &outside].concat();
    if let Some((mark, help)) = UNDRAWN.iter().find(|row| marked.contains(row.0)) {
        let message = format!("a página não entende «{}»", mark.trim_matches(['^', ' ']));
        found.warn(place, "W408", message, *help);
    }
    if outside.rsplit_once("](").is_some_and(|(_, rest)| !rest.contains(')'))
        || outside.contains("] (http")
        || outside.contains(")[http")
    {
        found.warn(place, "W408", "este link não funciona", "escreva [texto](endereço)");
    }
    let mut tags = outside.split('<').skip(1).filter_map(|rest| rest.split_once('>'));
    let tag = tags.find_map(|(tag, _)| {
        let name = tag.split([' ', '/']).next()?;
        let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        (is_name && name.starts_with(|c: char| c.is_ascii_alphabetic())).then_some(name)
    });
    if let Some(tag) = tag.filter(|tag| !["details", "summary"].contains(tag)) {
        let help = "do HTML só valem <details> e <summary>: use Markdown, ou ponha entre crases";
        found.warn(place, "W408", format!("a página não mostra o HTML <{tag}>"), help);
    }
}

fn message(line: &str, place: Place, found: &mut Findings) {
    let (claim, message) = split_message(line);
    let (slip, help) = if claim.len() == line.len() || line.starts_with("done ") {
        return;
    } else if message.trim().is_empty() {
        ("falta a mensagem depois de «->»", "escreva a mensagem, ou apague a seta")
    } else if message.contains(" as \"") && message.ends_with('"') {
        ("depois de «->», o aluno lê «as \"…\"» como texto", "ponha as \"…\" antes da seta")
    } else if claim.ends_with(|c: char| c.is_ascii_digit()) && !message.starts_with(' ') {
        ("fora de aspas, «->» começa a mensagem", "ponha o valor inteiro entre aspas")
    } else {
        return;
    };
    found.warn(place, "W409", slip, help);
}

fn choice(line: &str, place: Place, found: &mut Findings) {
    let bare = line.trim_start();
    let lettered = bare.get(1..3).is_some_and(|sign| [") ", ". "].contains(&sign));
    let (slip, help) = match bare.strip_prefix('-') {
        Some(rest) if rest.trim_start().starts_with('[') && !rest.starts_with(" [ ] ") => (
            "a marca vira parte do valor",
            "escreva «- [ ] valor: texto»; a resposta certa fica no check",
        ),
        Some(rest) if rest.starts_with(' ') && rest.contains(':') => return,
        None if line.starts_with("when ") => {
            ("sem recuo, esta linha vira parte da pergunta", "recue-a com dois espaços")
        }
        None if !lettered => return,
        Some(_) | None => ("esta linha não vira uma opção", "escreva «- valor: texto»"),
    };
    found.error(place, "E123", slip, help);
}

/// The variables of a lesson with the kinds of their objects.
pub(super) fn kinds(lesson: &Lesson) -> Vec<(&str, Kind)> {
    let claims = lesson.steps.iter().flat_map(|step| &step.check.lines).flat_map(|l| &l.claims);
    let bound = claims.filter_map(|claim| {
        let Claim::Let { var, object, .. } = claim else { return None };
        Some((var.as_str(), object.kind))
    });
    bound.chain([("swarm", Kind::Swarm)]).collect()
}

/// A rule with a placeholder that stands for nothing is never said.
fn placeholders(line: &str, kinds: &[(&str, Kind)], place: Place, found: &mut Findings) {
    let known = || kinds.iter().map(|row| row.0).chain(free());
    // `references` reports a misspelt name.
    for var in inside(line).filter(|r| r.field.is_none()).map(|r| r.var) {
        if nearest(&var, known()).is_none() {
            let message = format!("«{{{var}}}» não tem valor, e a regra nunca responde");
            let help =
                format!("use o mesmo nome no when e no texto: {}", capture::NAMES.join(", "));
            found.warn(place, "W409", message, help);
        }
    }
}

/// Names that need no `let`.
fn free<'a>() -> impl Iterator<Item = &'a str> {
    capture::NAMES.into_iter().chain(["machine", "worker_token", "manager_token"])
}

/// The references in a line.
fn inside(line: &str) -> impl Iterator<Item = Reference> {
    line.split('{').zip(line.split('{').skip(1)).filter_map(|(before, after)| {
        // These braces belong to the shell, to curl and to Go's templates.
        let (inner, _) = after.split_once('}').filter(|(_, rest)| !rest.starts_with('}'))?;
        parse_reference(inner).filter(|_| !before.ends_with(['$', '%']))
    })
}

/// The step and the line of a variable's first `let`.
fn binding<'a>(lesson: &'a Lesson, name: &str) -> Option<(&'a Step, u32)> {
    let binds = |claim: &Claim| matches!(claim, Claim::Let { var, .. } if var == name);
    lesson.steps.iter().find_map(|step| {
        let line = step.check.lines.iter().find(|line| line.claims.iter().any(binds))?;
        Some((step, line.place.line))
    })
}

/// The cure for a field that other kinds have: the `let` may name the wrong kind.
fn other_kinds(field: &str, line: u32) -> Option<String> {
    let has = |row: &&(&str, Kind)| columns::names(row.1).any(|name| name == field);
    let words: Vec<&str> = Kind::ALL.iter().filter(has).map(|row| row.0).collect();
    (!words.is_empty()).then(|| {
        format!("«{field}» é de {}: mude o let da linha {line}, ou o campo; ", words.join(", "))
    })
}

fn references(
    line: &str,
    lesson: &Lesson,
    kinds: &[(&str, Kind)],
    place: Place,
    found: &mut Findings,
) {
    for reference in inside(line) {
        let var = reference.var.as_str();
        let field = reference.field.as_deref().filter(|field| !field.starts_with('.'));
        let bound = binding(lesson, var);
        if let Some((step, at)) = bound
            && place.line < step.place.line
            && lesson.steps.first().is_some_and(|first| first.place != step.place)
        {
            let help = format!("traga o let da linha {at} para este passo");
            found.warn(place, "W409", format!("«{var}» ainda não tem valor aqui"), help);
        }
        match (kinds.iter().find(|(name, _)| *name == var), field) {
            (Some((_, kind)), Some(field)) => {
                let known: Vec<&str> = columns::names(*kind).collect();
                if !known.contains(&field) && !field.starts_with("label.") {
                    let message = format!("«{var}» ({}) não tem o campo «{field}»", kind.word());
                    let other = bound.and_then(|(_, at)| other_kinds(field, at));
                    let help = other.unwrap_or_default() + &meant_or_all(field, &known);
                    found.error(place, "E104", message, help);
                }
            }
            (None, _) if !free().any(|name| name == var) => {
                let help = match nearest(var, kinds.iter().map(|row| row.0).chain(free())) {
                    Some(meant) => format!("você quis dizer «{meant}»?"),
                    None if field.is_some() => {
                        let names: Vec<&str> = kinds.iter().map(|row| row.0).collect();
                        format!("há {}; ou escreva em um check «let {var} = …»", names.join(", "))
                    }
                    None => continue,
                };
                found.error(place, "E105", format!("nenhum let define «{var}»"), help);
            }
            (Some(_) | None, _) => {}
        }
    }
}
