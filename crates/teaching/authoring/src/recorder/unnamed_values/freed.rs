//! Rewrites a check line so that it leaves some of its values to the student.

use super::{Known, Offer, Term, chosen, comparison, object_of, parsed, terms, unnamed};
use crate::draft::changes::{FORCED, REPLICAS};
use crate::draft::write;
use lesson::checks::condition::{
    Cmp, Condition, End, Kind, Line, Object, Response, Sight, Value, Visit,
};
use lesson::checks::facts::BUILT_IN_NETWORKS;
use locale::say;

/// Stands in a sentence for what the student chooses.
const GAP: &str = "…";

/// A condition with its sentence.
struct Worded {
    condition: String,
    sentence: String,
}

/// An offer that is being freed of some values.
struct Freeing<'a> {
    offer: &'a Offer,
    values: &'a [String],
    known: &'a Known<'a>,
}

/// The ticked offers that ask the same without these values. Without any, the line is only
/// unticked. One of them may be among the step's offers already.
pub(in crate::recorder) fn freed(
    offer: &Offer,
    values: &[String],
    known: &Known<'_>,
) -> Vec<Offer> {
    let Some(line) = parsed(&offer.condition) else { return Vec::new() };
    let freeing = Freeing { offer, values, known };
    let Some(wider) = line.conditions.first().and_then(|condition| freeing.wider_offer(condition))
    else {
        return Vec::from_iter(freeing.line(&line));
    };
    // The wider offer may still have a name that this one has lost to an earlier click.
    let staying = unnamed(offer, known);
    let mut names = unnamed(wider, known);
    names.retain(|name| values.contains(name) || !staying.contains(name));
    if !names.is_empty() {
        return freed(wider, &names, known);
    }
    vec![Offer { is_ticked: true, ..wider.clone() }]
}

impl Freeing<'_> {
    fn is_free(&self, value: &str) -> bool {
        self.values.iter().any(|own| own == value)
    }

    fn touches(&self, term: &Term) -> bool {
        term.parts(self.known).iter().any(|part| self.is_free(part))
    }

    fn frees(&self, object: &Object, column: &str) -> bool {
        terms(object).iter().any(|own| own.column == column && self.touches(own))
    }

    /// Another offer of the step that asks the same more widely. Only the recorder could write it,
    /// since it depends on how the lab was before.
    fn wider_offer(&self, condition: &Condition) -> Option<&Offer> {
        self.known.offers.iter().find(|other| {
            first_condition(other)
                .is_some_and(|other| other != *condition && self.is_wider(&other, condition))
        })
    }

    fn is_wider(&self, other: &Condition, condition: &Condition) -> bool {
        let Some((object, theirs)) = condition.object().zip(other.object()) else { return false };
        if let Condition::Field { field, cmp: Cmp::Gt | Cmp::Ge | Cmp::Lt, .. } = other {
            let is_scaled =
                comparison(condition).is_some_and(|own| is_count(&own) && self.touches(&own));
            let is_spread =
                self.frees(object, "node") && chosen(object, "service") == chosen(theirs, "name");
            let has_free_name = terms(object).iter().all(|own| own.cmp != Cmp::Eq);
            return field == REPLICAS && is_scaled && (object == theirs || has_free_name)
                || field == FORCED && is_spread;
        }
        let Some(role) = chosen(theirs, "role") else { return false };
        object.kind == Kind::Node
            && terms(theirs).len() == 1
            && condition.binding().is_none()
            && matches!(other, Condition::Count(..))
            && comparison(condition).is_none_or(|own| own.column == "role" && own.text() == role)
    }

    fn line(&self, line: &Line) -> Option<Offer> {
        if line.is_trial() || line.mode.never {
            return None;
        }
        let all: Vec<_> =
            line.conditions.iter().map(|own| self.condition(own)).collect::<Option<_>>()?;
        let conditions = Vec::from_iter(all.iter().map(|own| own.condition.as_str()));
        let condition = modes(line) + &conditions.join(" or ");
        Some(Offer {
            condition,
            sentence: all.first()?.sentence.clone(),
            rule: None,
            is_ticked: true,
        })
    }

    fn condition(&self, condition: &Condition) -> Option<Worded> {
        if let Condition::Visited(visit) = condition {
            return self.visit(visit);
        }
        let object = object_of(condition)?;
        if matches!(object.kind, Kind::Node | Kind::Machine) && condition.binding().is_none() {
            return self.machine(object, &comparison(condition)?);
        }
        let objects = self.selector(object)?;
        let sentence = self.sentence(object);
        if let Condition::Count(_, cmp, count) = condition {
            return self.count(object, &objects, *cmp, *count);
        }
        if let Condition::Field { every, .. } = condition {
            // A wider selector would ask more of `every`.
            if *every && terms(object).iter().any(|own| self.touches(own)) {
                return None;
            }
            let objects = if *every { format!("every {objects}") } else { objects };
            return self.field(object, &objects, &comparison(condition)?);
        }
        if let Condition::Let { var, at_start, .. } = condition {
            let time = if *at_start { " at start" } else { "" };
            return Some(Worded { condition: format!("let {var} = {objects}{time}"), sentence });
        }
        if let Condition::Shown(Sight::Object(_, None)) = condition {
            return Some(Worded { condition: format!("shown {objects}"), sentence });
        }
        // A machine always has some file.
        let is_trivial = object.kind == Kind::File && self.frees(object, "name");
        (matches!(condition, Condition::Exists(_)) && !is_trivial)
            .then(|| Worded { condition: format!("{objects} exists"), sentence })
    }

    fn visit(&self, visit: &Visit) -> Option<Worded> {
        let Visit { port, path, by: None, end, .. } = visit else { return None };
        if self.is_free(&port.to_string()) {
            return None;
        }
        let path = if self.is_free(path) { "" } else { path.trim_end_matches('/') };
        let (end, sentence) = match end {
            End::Well => (String::new(), say!("draft.visit.any", port)),
            End::Failing => (" failing".to_owned(), say!("draft.visit.any-failed", port)),
            End::With(Cmp::Eq, Response::Status(status @ 400..)) => {
                (format!(" == {status}"), say!("draft.visit.any-failed", port))
            }
            End::With(..) => return None,
        };
        Some(Worded { condition: format!("visited any:{port}{path}{end}"), sentence })
    }

    /// Any machines will do, as many as the step has put into this state.
    fn machine(&self, object: &Object, wanted: &Term) -> Option<Worded> {
        let (kind, state) = (object.kind.word(), wanted.text());
        let key = wanted.column.strip_prefix("label.");
        if key.is_some_and(|key| self.is_free(key)) {
            return None;
        }
        if !self.frees(object, "name") {
            return self.field(object, &self.selector(object)?, wanted);
        }
        let term = written(&self.loosened(wanted)?);
        if wanted.is_sound() {
            let sentence = match object.kind == Kind::Node {
                true => say!("draft.every.state", state),
                false => say!("draft.every.present"),
            };
            return Some(Worded { condition: format!("every {kind} {term}"), sentence });
        }
        let conditions = self.known.offers.iter().filter_map(first_condition);
        let count =
            conditions.filter(|other| comparison(other).as_ref() == Some(wanted)).count().max(1);
        let sentence = match wanted.column.as_str() {
            "status" | "availability" => say!("draft.some.state", count, state),
            "power" | "cable" | "docker" => say!("draft.some.absent", count),
            _ => {
                let label = self.without_values(&format!("{}={state}", key?), GAP);
                say!("draft.some.label", count, label)
            }
        };
        Some(Worded { condition: format!("{kind}[{term}] count >= {count}"), sentence })
    }

    /// A wider selector finds more objects, so only a least number can stay.
    fn count(&self, object: &Object, objects: &str, cmp: Cmp, count: i64) -> Option<Worded> {
        let sign = match cmp {
            _ if self.is_free(&count.to_string()) => return None,
            Cmp::Eq | Cmp::Ge if count > 0 => ">=",
            Cmp::Gt => ">",
            Cmp::Eq | Cmp::Ge | Cmp::Ne | Cmp::Lt | Cmp::Le | Cmp::Glob => return None,
        };
        let sentence = match chosen(object, "image").zip(chosen(object, "state")) {
            Some((image, state)) if self.frees(object, "node") => {
                self.without_values(&say!("draft.some.containers", count, image, state), GAP)
            }
            Some(_) | None => self.sentence(object),
        };
        Some(Worded { condition: format!("{objects} count {sign} {count}"), sentence })
    }

    fn field(&self, object: &Object, objects: &str, wanted: &Term) -> Option<Worded> {
        let subject = self.without_values(&self.subject(object), GAP);
        if is_count(wanted) && self.touches(wanted) {
            let service = terms(object).into_iter().find(|own| own.column == "name")?;
            let mut chosen = self.widened(Kind::Task, Term { column: "service".into(), ..service });
            chosen.push("current == running".to_owned());
            let condition = format!("task[{}] exists", chosen.join(", "));
            return Some(Worded { condition, sentence: say!("draft.runs", subject) });
        }
        let sentence = match wanted.column == "ports" && self.touches(wanted) {
            true => say!("draft.some.port", subject),
            false => self.sentence(object),
        };
        Some(Worded {
            condition: format!("{objects} {}", written(&self.loosened(wanted)?)),
            sentence,
        })
    }

    fn selector(&self, object: &Object) -> Option<String> {
        // A line on the place of tasks says nothing without that place.
        if object.kind == Kind::Task && self.frees(object, "node") {
            return None;
        }
        let kind = object.kind.word();
        let all = terms(object);
        if let [only @ Term { cmp: Cmp::Eq, .. }] = all.as_slice()
            && only.column == "name"
            && !self.touches(only)
        {
            return Some(format!("{kind} {}", written_value(&only.value)));
        }
        let wider = Vec::from_iter(all.into_iter().flat_map(|own| self.widened(object.kind, own)));
        if wider.is_empty() {
            return (object.kind != Kind::Swarm).then(|| format!("{kind}[name ~ \"*\"]"));
        }
        Some(format!("{kind}[{}]", wider.join(", ")))
    }

    /// What takes a term's place in a selector. Any name will do but those of older objects.
    fn widened(&self, kind: Kind, term: Term) -> Vec<String> {
        if let Some(loose) = self.loosened(&term) {
            return vec![written(&loose)];
        }
        let column = term.column;
        let mut older = match column.as_str() {
            "name" => self.known.older_names(kind),
            "service" => self.known.older_names(Kind::Service),
            _ => return Vec::new(),
        };
        if kind == Kind::Network {
            older.extend(BUILT_IN_NETWORKS);
        }
        older.iter().map(|name| format!("{column} != {}", write::value(name))).collect()
    }

    /// A term with stars for its free parts, unless it would then say nothing.
    fn loosened(&self, term: &Term) -> Option<Term> {
        if !self.touches(term) {
            return Some(term.clone());
        }
        let (column, text) = (term.column.as_str(), term.text());
        let mut parts = term.parts(self.known);
        // A stack's name alone says nothing of a mount.
        if column == "mount" && self.known.split_stack(text).len() > 1 {
            parts.remove(0);
        }
        let is_all_free =
            parts.iter().all(|part| ["", "ro"].contains(&&**part) || self.is_free(part));
        let glob = match column {
            "ports" => format!("*->{}*", text.rsplit("->").next()?.trim_end_matches('*')),
            "secret" | "config" | "network" if is_all_free => "?*".to_owned(),
            "image" | "env" if self.is_free(parts.first()?) => return None,
            _ if is_all_free => return None,
            _ => Some(self.without_values(text, "*")).filter(|glob| glob != text)?,
        };
        Some(Term::new(column, Cmp::Glob, &Value::Text(glob)))
    }

    /// The offer's own sentence, which the teacher may have reworded, without the free values.
    fn sentence(&self, object: &Object) -> String {
        let (kind, name, node) = told(object);
        let named = subject(kind, name.as_deref(), node.as_deref());
        self.without_values(&self.offer.sentence.replacen(&named, &self.subject(object), 1), GAP)
    }

    fn subject(&self, object: &Object) -> String {
        let (kind, name, node) = told(object);
        let name = name.filter(|name| !self.is_free(name.trim_start_matches("/root/")));
        subject(kind, name.as_deref(), node.as_deref().filter(|node| !self.is_free(node)))
    }

    /// A text with a gap wherever a free value stands whole.
    fn without_values(&self, text: &str, gap: &str) -> String {
        let mut text = text.to_owned();
        for value in self.values {
            let places = Vec::from_iter(text.rmatch_indices(value.as_str()).map(|(at, _)| at));
            for at in places {
                let end = at + value.len();
                if !text[..at].ends_with(char::is_alphanumeric)
                    && !text[end..].starts_with(char::is_alphanumeric)
                {
                    text.replace_range(at..end, gap);
                }
            }
        }
        text
    }
}

fn first_condition(offer: &Offer) -> Option<Condition> {
    parsed(&offer.condition)?.conditions.into_iter().next()
}

fn is_count(term: &Term) -> bool {
    ["replicas", "running", REPLICAS].contains(&term.column.as_str())
}

/// The kind, the name and the machine of what a sentence about these objects begins with.
fn told(object: &Object) -> (Kind, Option<String>, Option<String>) {
    let is_task = object.kind == Kind::Task;
    let (kind, column) = if is_task { (Kind::Service, "service") } else { (object.kind, "name") };
    let naming = terms(object).into_iter().find(|own| own.column == column && own.cmp != Cmp::Ne);
    let name = naming.map(|own| own.text().replace('*', GAP));
    let node = chosen(object, "node").filter(|_| matches!(kind, Kind::Container | Kind::File));
    (kind, name.filter(|name| name.contains(char::is_alphanumeric)), node)
}

fn subject(kind: Kind, name: Option<&str>, node: Option<&str>) -> String {
    let subject = match (kind, name) {
        (Kind::Service | Kind::Task, Some(name)) => say!("draft.the.service", name),
        (Kind::Service | Kind::Task, None) => say!("draft.some.service"),
        (Kind::Network, Some(name)) => say!("draft.the.network", name),
        (Kind::Network, None) => say!("draft.some.network"),
        (Kind::Secret, Some(name)) => say!("draft.the.secret", name),
        (Kind::Secret, None) => say!("draft.some.secret"),
        (Kind::Config, Some(name)) => say!("draft.the.config", name),
        (Kind::Config, None) => say!("draft.some.config"),
        (Kind::Volume, Some(name)) => say!("draft.the.volume", name),
        (Kind::Volume, None) => say!("draft.some.volume"),
        (Kind::Stack, Some(name)) => say!("draft.the.stack", name),
        (Kind::Stack, None) => say!("draft.some.stack"),
        (Kind::Container, Some(name)) => say!("draft.the.container-anywhere", name),
        (Kind::Container, None) => say!("draft.some.container"),
        (Kind::File, Some(path)) => say!("draft.the.file-anywhere", path),
        (Kind::File, None) => say!("draft.some.file"),
        (Kind::Node | Kind::Machine | Kind::Image | Kind::Swarm, _) => String::new(),
    };
    let Some(node) = node else { return subject };
    say!("draft.some.on", subject, node)
}

/// The words of a line before its conditions.
fn modes(line: &Line) -> String {
    let words = [
        line.then.then(|| "then ".to_owned()),
        line.mode.keep.then(|| "keep ".to_owned()),
        line.mode.quiet.then(|| "quiet ".to_owned()),
        line.mode.within_ms.map(|ms| format!("within {}s ", ms.div_ceil(1000))),
        line.mode.stable_ms.map(|ms| format!("stable {}s ", ms.div_ceil(1000))),
    ];
    words.into_iter().flatten().collect()
}

fn written(term: &Term) -> String {
    format!("{} {} {}", term.column, term.cmp.sign(), written_value(&term.value))
}

fn written_value(value: &Value) -> String {
    match value {
        Value::Word(word) => word.clone(),
        Value::Text(text) => write::quoted(text),
        Value::Ref(reference) => {
            let field = reference.field.as_ref().map(|field| format!(".{field}"));
            let take = reference.take.map(|count| format!(":{count}"));
            format!(
                "{{{}{}{}}}",
                reference.var,
                field.unwrap_or_default(),
                take.unwrap_or_default()
            )
        }
    }
}
