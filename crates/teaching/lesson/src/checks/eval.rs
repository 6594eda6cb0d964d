//! Judges conditions: true, false, or undecided while no manager lives to tell.

use crate::checks::capture::Words;
use crate::checks::command_effect::{is_deed, repeats_itself};
use crate::checks::condition::{
    Cmp, Condition, Kind, Loss, Object, Reference, Response, Select, Sight, Value, Where,
};
use crate::checks::environment::{Environment, Page, Reply, data_behind};
use crate::checks::errors::{self, wordings};
use crate::checks::facts::{Fact, NO_TAG, facts, files_at};
use crate::checks::hashed_answer;
use crate::checks::notes::{noted, noted_error};
use crate::checks::reference::fill;
use crate::checks::shown::may_show;
use crate::checks::stack_file::follows;
use crate::checks::trial::{Tried, printed_by, rehearsed};
use crate::checks::typed_value;
use crate::checks::visit::Sent;
use docker::MessageKind;
use lab::MachineView;
use litemap::LiteMap;
use locale::Language;
use std::borrow::Cow;
use std::collections::BTreeMap;
use support::Rc;
use terminal::Finished;

/// The object behind a variable, by id, with its fields as last seen.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Binding {
    pub(crate) kind: Kind,
    pub(crate) id: String,
    /// The id of the object that `let` found, once a namesake has taken its place.
    pub(crate) first_id: Option<String>,
    /// Whether the variable has stopped following the newest match.
    pub(crate) frozen: bool,
    /// Whether the object was gone when the present step began: the step does without it.
    pub(crate) ended: bool,
    /// Fields when it was last there.
    pub(crate) seen: BTreeMap<String, String>,
}

impl Binding {
    /// What `{var.id}` stands for. It never changes, so a lesson can tell the old from the new.
    fn identity(&self) -> &str {
        self.first_id.as_deref().unwrap_or(&self.id)
    }
}

/// A command that ended during a step, with the role its machine had.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct EndedCommand {
    pub(crate) finished: Finished,
    /// `manager`, `worker`, or empty outside a swarm.
    pub(crate) role: String,
    /// Its machine led the swarm.
    pub(crate) led: bool,
    /// How many commands of the step, up to this one, changed the swarm, a machine or a file.
    pub(crate) changes: i64,
    /// The requests that ended with it.
    pub(crate) sent: Vec<Sent>,
    /// The objects that the step's `shown` conditions ask for, and that it showed.
    pub(crate) sights: Vec<Sight>,
}

/// All that conditions are evaluated on.
#[derive(Clone, Copy)]
pub struct CheckContext<'a> {
    pub(crate) world: &'a dyn Environment,
    pub(crate) bindings: &'a LiteMap<String, Binding>,
    /// Commands of the step (after a `then`, from its start on).
    pub(crate) done: &'a [Rc<EndedCommand>],
    pub(crate) answers: &'a BTreeMap<String, String>,
    /// Attempts so far, for `after N attempts`.
    pub(crate) attempts: i64,
    /// Changes so far, for a challenge's par.
    pub changes: i64,
    /// The language of what is said.
    pub(crate) language: Language,
    /// The texts behind the placeholders of a `when` rule.
    pub(crate) words: &'a [(String, String)],
    /// What the `changed` conditions of the line saw when its turn came.
    pub(crate) was: &'a [(Condition, String)],
}

impl<'a> CheckContext<'a> {
    /// A field of a bound object (or of `swarm`), live while it exists, else as last seen.
    pub(crate) fn look_up(&self, reference: &Reference) -> Option<String> {
        let field = reference.field.as_deref();
        let value = match reference.var.as_str() {
            "swarm" => facts(Kind::Swarm, self.world)?.first()?.field(field?)?,
            "worker_token" => self.world.token(api::NodeRole::Worker)?,
            "manager_token" => self.world.token(api::NodeRole::Manager)?,
            var if field.is_none() && !self.bindings.contains_key(var) => {
                self.words.iter().find(|(name, _)| name == var)?.1.clone()
            }
            var if matches!(field, Some("id" | ".ID")) => {
                self.bindings.get(var)?.identity().to_owned()
            }
            var => {
                let binding = self.bindings.get(var)?;
                let field = field.unwrap_or("name");
                let live = facts(binding.kind, self.world)
                    .and_then(|all| all.into_iter().find(|f| f.id == binding.id))
                    .and_then(|f| f.field(field));
                live.or_else(|| binding.seen.get(field).cloned())?
            }
        };
        Some(match reference.take {
            Some(n) => value.chars().take(n as usize).collect(),
            None => value,
        })
    }

    /// Text with its references filled in.
    pub(crate) fn fill(&self, text: &str) -> String {
        fill(text, &|reference| self.look_up(reference))
    }

    pub(crate) fn value(&self, value: &Value) -> Option<String> {
        match value {
            Value::Word(word) => Some(word.clone()),
            Value::Text(text) => Some(self.fill(text)),
            Value::Ref(reference) => self.look_up(reference),
        }
    }

    /// The object that a bare `{var}` is.
    fn binding(&self, value: &Value) -> Option<&'a Binding> {
        match value {
            Value::Ref(Reference { var, field: None, .. }) => self.bindings.get(var),
            Value::Ref(_) | Value::Word(_) | Value::Text(_) => None,
        }
    }

    /// Objects that a selector picks; `None`: undecided.
    pub fn select(&self, object: &Object) -> Option<Vec<Fact<'a>>> {
        let all = self.candidates(object)?;
        let list = match &object.select {
            Select::All => all,
            Select::Name(name) => match (self.binding(name), self.value(name)) {
                (Some(bound), _) => all.into_iter().filter(|f| f.id == bound.id).collect(),
                (None, Some(name)) => all.into_iter().filter(|f| names(f, &name)).collect(),
                (None, None) => Vec::new(),
            },
            Select::Where(conditions) => {
                let mut left = all;
                for (field, cmp, value) in conditions {
                    let wanted = self.value(value);
                    left.retain(|fact| self.holds(fact, field, *cmp, value, wanted.as_deref()));
                }
                left
            }
        };
        Some(list)
    }

    /// The objects among which a selector picks. Disks are large, so a known path is followed.
    fn candidates(&self, object: &Object) -> Option<Vec<Fact<'a>>> {
        if let (Kind::File, Select::Where(conditions)) = (object.kind, &object.select)
            && let Some(workbench) = self.world.workbench()
            && let Some((_, _, path)) =
                conditions.iter().find(|(field, cmp, _)| field == "path" && *cmp == Cmp::Eq)
        {
            return Some(files_at(workbench, &self.value(path).unwrap_or_default()));
        }
        facts(object.kind, self.world)
    }

    /// What some objects have in a column; none while nothing has a value there.
    pub(crate) fn values(&self, object: &Object, field: &str) -> Option<String> {
        let list = self.select(object)?;
        list.iter().filter_map(|fact| fact.field(field)).reduce(|all, more| all + "\n" + &more)
    }

    /// `wanted` is the text of `value`, which the caller looks up once for all objects.
    pub(crate) fn holds(
        &self,
        fact: &Fact<'_>,
        field: &str,
        cmp: Cmp,
        value: &Value,
        wanted: Option<&str>,
    ) -> bool {
        let Some(actual) = fact.field(field) else { return false };
        let short = fact.short_forms(field);
        let older = if field == "error" { fact.older_error() } else { None };
        let short = short.iter().flat_map(|short| short.split(','));
        let mut forms = short.chain([actual.as_str()]).chain(older.as_deref());
        // a bare {var} in a selector is that object: its id counts as much as its name
        if let Some(binding) = self.binding(value) {
            let name = wanted.unwrap_or_default();
            let same = forms.any(|form| form == binding.identity() || form == name);
            return match cmp {
                Cmp::Eq | Cmp::Glob => same,
                Cmp::Ne => !same,
                Cmp::Lt | Cmp::Le | Cmp::Gt | Cmp::Ge => false,
            };
        }
        let Some(mut wanted) = wanted.map(Cow::from) else { return false };
        // Otherwise `tag != latest` would match an image that has lost its tag.
        if field == "tag" && actual == NO_TAG && wanted != NO_TAG {
            return false;
        }
        if field.starts_with('.')
            && actual.parse::<i64>().is_ok()
            && let Some(number) = typed_value::number_at(field, &wanted)
        {
            wanted = number.to_string().into();
        }
        if let Some(holds) = typed_value::placement(fact.kind, field, &actual, cmp, &wanted) {
            return holds;
        }
        // Recorded lessons count the containers that a student has started by the typed image.
        let is_exact = field == "image" && fact.is_container_of_task();
        if !is_exact && typed_value::is_same(field, &actual, cmp, &wanted) {
            return cmp == Cmp::Eq;
        }
        let fits = |form| compare(form, cmp, &wanted);
        if cmp == Cmp::Ne { forms.all(fits) } else { forms.any(fits) }
    }

    /// Whether a condition holds now; `None`: undecided.
    pub fn judge(&self, condition: &Condition) -> Option<bool> {
        match condition {
            Condition::Let { var, object, at_start } => {
                if *at_start || self.bindings.get(var).is_some_and(|b| b.frozen) {
                    return Some(self.bindings.contains_key(var));
                }
                self.select(object).map(|list| !list.is_empty())
            }
            Condition::Exists(object) => self.select(object).map(|list| !list.is_empty()),
            Condition::Count(object, cmp, n) => {
                let list = self.select(object)?;
                let count = i64::try_from(list.len()).unwrap_or(i64::MAX);
                Some(ordered(count, *cmp, *n))
            }
            Condition::Field { every, object, field, cmp, value } => {
                let list = self.select(object)?;
                let wanted = self.value(value);
                let mut each =
                    list.iter().map(|f| self.holds(f, field, *cmp, value, wanted.as_deref()));
                Some(if *every { !list.is_empty() && each.all(|x| x) } else { each.any(|x| x) })
            }
            Condition::Changed(object, field) => {
                let (_, was) = self.was.iter().find(|(own, _)| own == condition)?;
                self.values(object, field).map(|now| now != *was)
            }
            Condition::Ran { glob: pattern, on, failing } => {
                let pattern = self.value(pattern)?;
                Some(self.done.iter().any(|d| self.ran(d, &pattern, on.as_ref(), *failing, true)))
            }
            Condition::Output { glob: pattern, cmp, value } => {
                let (pattern, wanted) = (self.value(pattern)?, self.value(value)?);
                Some(self.done.iter().any(|d| {
                    let Finished { screen, kinds, notes, .. } = &d.finished;
                    is_deed(&d.finished, &pattern, &wanted)
                        && !(*cmp == Cmp::Glob && repeats_itself(&d.finished, &wanted))
                        && printed(screen, kinds, noted(screen, notes), *cmp, &wanted)
                }))
            }
            Condition::Visited(visit) => Some(self.has_visited(visit)),
            Condition::Shown(sight @ Sight::Object(..)) => {
                Some(self.done.iter().any(|done| done.sights.contains(sight)))
            }
            Condition::Shown(Sight::Text(value)) => {
                let wanted = self.value(value)?;
                Some(self.done.iter().map(|done| &done.finished).any(|command| {
                    may_show(command, &wanted)
                        && printed(&command.screen, &command.kinds, None, Cmp::Glob, &wanted)
                }))
            }
            Condition::Follows { stack, machine, path } => {
                Some(follows(self.world.workbench()?, &self.value(stack)?, machine, path))
            }
            Condition::Http {
                at, port, path, cmp, wanted: Response::Data(name, value), ..
            } => {
                let (workbench, wanted) = (self.world.workbench()?, self.value(value)?);
                self.holds_at(at, &|host| {
                    let held = data_behind(workbench, host, Page::new(at, *port, path), name);
                    Some(held.is_some_and(|held| compare(&held, *cmp, &wanted)))
                })
            }
            Condition::Http { at, port, path, cmp, wanted, .. } => self.holds_at(at, &|host| {
                Some(self.fits(&self.world.http(host, Page::new(at, *port, path))?, *cmp, wanted))
            }),
            Condition::Try { command, on, cmp, value } => {
                let (workbench, line) = (self.world.workbench()?, self.value(command)?);
                let wanted = self.value(value)?;
                let fits =
                    |(text, kinds): (String, Vec<_>)| printed(&text, &kinds, None, *cmp, &wanted);
                self.holds_at(on, &|machine| {
                    Some(printed_by(workbench, machine, &line).is_some_and(fits))
                })
            }
            Condition::Rehearsal { machine, path, without } => Some(
                rehearsed(self.world.workbench()?, machine, path, without)
                    == Some(Tried::Rehearsed),
            ),
            Condition::Answer { id, cmp, value, is_hashed } => {
                let Some(given) = self.answers.get(id) else { return Some(false) };
                let wanted = self.value(value)?;
                if *is_hashed {
                    return Some(hashed_answer::holds(id, given, *cmp, &wanted));
                }
                let same = *cmp == Cmp::Eq && means(given, &bare(&wanted).to_lowercase());
                Some(same || compare(&bare(given), *cmp, &bare(&wanted)))
            }
            Condition::Commands(n) => Some(self.changes <= *n),
            Condition::Error(cmp, value) => {
                let wanted = self.value(value)?;
                Some(self.done.last().is_some_and(|d| {
                    let (text, noted) = (d.finished.stderr.trim_end(), noted_error(&d.finished));
                    (!text.is_empty() || noted.is_some())
                        && printed(text, &d.finished.kinds, noted, *cmp, &wanted)
                }))
            }
            Condition::ErrorIs(name, glob) => {
                let last = self.done.last();
                Some(last.and_then(|d| self.error_is(&d.finished, name, glob.as_deref())).is_some())
            }
            Condition::After(n) => Some(self.attempts >= *n),
            Condition::Lost(Loss::Object(var)) => {
                let Some(binding) = self.bindings.get(var) else { return Some(false) };
                let all = facts(binding.kind, self.world)?;
                Some(!all.iter().any(|f| f.id == binding.id))
            }
            // what was there before, and what is still open, only the player knows
            Condition::Lost(Loss::Quorum | Loss::Leader | Loss::Needed(_))
            | Condition::Asked(_) => None,
        }
    }

    /// Whether a command has complained with an error of this kind, and what the placeholders stand
    /// for. One that only shows an old error, as `docker service ps` does, has not complained.
    pub(crate) fn error_is(
        &self,
        command: &Finished,
        name: &str,
        glob: Option<&str>,
    ) -> Option<Words> {
        let has_complained = command.failed() || !command.stderr.is_empty();
        let glob = glob.map(|glob| self.fill(glob));
        errors::is(&command.kinds, name, glob.as_deref()).filter(|_| has_complained)
    }

    /// What the words of a condition about commands stand for now. While they stay the same, so
    /// does what it says of a command. Nothing for any other condition.
    pub(crate) fn about_commands(&self, condition: &Condition) -> Option<[Option<String>; 2]> {
        match condition {
            Condition::Ran { glob, on: Some(Where::Ref(reference)), .. } => {
                Some([self.value(glob), self.look_up(reference)])
            }
            Condition::Ran { glob, .. } => Some([self.value(glob), None]),
            Condition::Output { glob, value, .. } => Some([self.value(glob), self.value(value)]),
            Condition::Shown(Sight::Text(value)) => Some([self.value(value), None]),
            // A request or an object is judged as of the command's end.
            Condition::Visited(_) | Condition::Shown(Sight::Object(..)) => Some([None, None]),
            Condition::Let { .. }
            | Condition::Exists(_)
            | Condition::Count(..)
            | Condition::Field { .. }
            | Condition::Changed(..)
            | Condition::Http { .. }
            | Condition::Try { .. }
            | Condition::Follows { .. }
            | Condition::Rehearsal { .. }
            | Condition::Answer { .. }
            | Condition::Commands(_)
            | Condition::Error(..)
            | Condition::ErrorIs(..)
            | Condition::After(_)
            | Condition::Lost(_)
            | Condition::Asked(_) => None,
        }
    }

    /// Whether a finished command is the one a `ran` names. In a `check` it must have done its
    /// work, and without `failing` its exit status must be 0. A rule speaks of whatever was typed.
    pub(crate) fn ran(
        &self,
        done: &EndedCommand,
        pattern: &str,
        on: Option<&Where>,
        failing: bool,
        checked: bool,
    ) -> bool {
        let f = &done.finished;
        let status = if failing { f.failed() } else { !checked || !f.failed() };
        let place = match on {
            None | Some(Where::Any | Where::Every) => true,
            Some(Where::Site { .. }) => false,
            Some(Where::Machine(name)) => *name == f.machine,
            Some(Where::Ref(reference)) => {
                self.look_up(reference).is_some_and(|name| name == f.machine)
            }
            Some(Where::Leader) => done.led,
            Some(Where::Manager) => done.role == "manager",
            Some(Where::Worker) => done.role == "worker",
        };
        status && place && if checked { is_deed(f, pattern, "") } else { typed(f, pattern) }
    }

    /// Whether a machine answers well, or for `every` each of them.
    fn holds_at(&self, at: &Where, is_good: &dyn Fn(&str) -> Option<bool>) -> Option<bool> {
        let (asked, all) = (self.asked(at), *at == Where::Every);
        for machine in &asked {
            let good = is_good(machine)?;
            if good != all {
                return Some(good);
            }
        }
        Some(all && !asked.is_empty())
    }

    /// Whether a reply is the one that an `http` condition wants.
    pub(crate) fn fits(&self, reply: &Reply, cmp: Cmp, wanted: &Response) -> bool {
        match (reply, wanted) {
            (Reply::Refused, Response::Refused) => cmp == Cmp::Eq,
            (Reply::Answer(got, _), Response::Status(status)) => {
                ordered(i64::from(*got), cmp, *status)
            }
            (Reply::Answer(_, body), Response::Body(value)) => {
                self.value(value).is_some_and(|wanted| compare(body.trim(), cmp, &wanted))
            }
            (Reply::Silence, Response::Refused) | (_, Response::Body(_) | Response::Data(..)) => {
                false
            }
            _ => cmp == Cmp::Ne,
        }
    }

    /// The machines that a request may go to, or its domain.
    pub(crate) fn asked<'w>(&'w self, at: &'w Where) -> Vec<&'w str> {
        if let Where::Site { host, .. } = at {
            return vec![host];
        }
        let machines = self.world.view().machines.iter();
        machines.filter(|it| self.is_asked(it, at)).map(|it| it.name.as_str()).collect()
    }

    fn is_asked(&self, machine: &MachineView, at: &Where) -> bool {
        let in_swarm = machine.node_id.is_some() || facts(Kind::Swarm, self.world).is_none();
        let on = machine.powered && in_swarm;
        match at {
            Where::Machine(name) => *name == machine.name,
            Where::Ref(reference) => {
                self.look_up(reference).is_some_and(|name| name == machine.name)
            }
            Where::Leader => machine.leads,
            Where::Manager => on && machine.role == Some(api::NodeRole::Manager),
            Where::Worker => on && machine.role == Some(api::NodeRole::Worker),
            Where::Any | Where::Every => on,
            Where::Site { .. } => false,
        }
    }
}

/// A name is the object's name, its id, or (for 4 characters and more) a prefix of its id. The id
/// of an image begins with its machine, and `image node` does not mean those of node1.
fn names(fact: &Fact<'_>, name: &str) -> bool {
    fact.name.eq_ignore_ascii_case(name)
        || fact.id == name
        || fact.short_forms("name").is_some_and(|short| short == name)
        || (name.len() >= 4 && fact.kind != Kind::Image && fact.id.starts_with(name))
}

/// A glob on the words as typed, or on the canonical line. A lab word counts in each language.
pub fn typed(finished: &Finished, pattern: &str) -> bool {
    let text = finished.text();
    let word = text.split(' ').next().unwrap_or_default();
    glob(pattern, &text)
        || terminal::spellings(word).iter().any(|it| glob(pattern, &text.replacen(word, it, 1)))
        || finished.canonical.as_deref().is_some_and(|line| glob(pattern, line))
}

pub(crate) fn ordered(a: i64, cmp: Cmp, b: i64) -> bool {
    match cmp {
        Cmp::Eq | Cmp::Glob => a == b,
        Cmp::Ne => a != b,
        Cmp::Lt => a < b,
        Cmp::Le => a <= b,
        Cmp::Gt => a > b,
        Cmp::Ge => a >= b,
    }
}

/// Like [`compare`], for what a command printed, in the words of either release of Docker.
fn printed(
    text: &str,
    kinds: &[MessageKind],
    noted: Option<String>,
    cmp: Cmp,
    wanted: &str,
) -> bool {
    let all = wordings(text, kinds).into_iter().chain(noted.map(Into::into));
    let mut each = all.map(|text| compare(&text, cmp, wanted));
    if cmp == Cmp::Ne { each.all(|holds| holds) } else { each.any(|holds| holds) }
}

/// Text without case; `<` and its kin only between whole numbers.
pub(super) fn compare(actual: &str, cmp: Cmp, wanted: &str) -> bool {
    if cmp == Cmp::Eq && actual.is_ascii() && wanted.is_ascii() {
        return actual.eq_ignore_ascii_case(wanted);
    }
    let (a, b) = (actual.to_lowercase(), wanted.to_lowercase());
    match cmp {
        Cmp::Eq => a == b,
        Cmp::Ne => a != b,
        Cmp::Glob => glob(&b, &a),
        Cmp::Lt | Cmp::Le | Cmp::Gt | Cmp::Ge => match (a.parse::<i64>(), b.parse::<i64>()) {
            (Ok(a), Ok(b)) => ordered(a, cmp, b),
            (Ok(_) | Err(_), _) => false,
        },
    }
}

/// Numbers as people write them in an answer: from 0 on, each with all its spellings.
pub const NUMBERS: [&[&str]; 7] = [
    &["zero", "nenhum", "nenhuma", "none", "cero", "ninguno", "ninguna"],
    &["um", "uma", "one", "uno", "una"],
    &["dois", "duas", "two"],
    &["três", "tres", "three"],
    &["quatro", "four", "cuatro"],
    &["cinco", "five"],
    &["seis", "six"],
];

/// Whether an answer names the wanted number or machine among other words: `só uma`, `no node 5`.
pub(super) fn means(given: &str, wanted: &str) -> bool {
    let given = given.to_ascii_lowercase();
    let words = || given.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    // In Portuguese `dos` is no number, so it is one only where the answer has no other.
    let told = |word: &str| word.parse().ok().or(NUMBERS.iter().position(|it| it.contains(&word)));
    let number = |word: &str| {
        told(word).or((word == "dos" && words().all(|it| told(it).is_none())).then_some(2))
    };
    let digits = wanted.trim_start_matches(|c: char| c.is_ascii_lowercase());
    let name = wanted.strip_suffix(digits).unwrap_or_default();
    let Ok(meant) = digits.parse::<usize>() else { return false };
    let mut whole =
        words().filter(|word| !name.is_empty() && *word != name && word.starts_with(name));
    match whole.next() {
        Some(word) => word == wanted && whole.next().is_none(),
        // a number alone may be something else's
        None if !name.is_empty() && !words().any(|word| [name, "nó", "nodo"].contains(&word)) => {
            false
        }
        None => words().filter_map(number).eq([meant]),
    }
}

/// Answers compare without accents and outer blanks too. Hashed answers and the draws of exams
/// depend on exactly these letters.
pub fn bare(text: &str) -> String {
    text.trim()
        .chars()
        .map(|c| match c {
            'á' | 'à' | 'â' | 'ã' | 'Á' | 'À' | 'Â' | 'Ã' => 'a',
            'é' | 'ê' | 'É' | 'Ê' => 'e',
            'í' | 'Í' => 'i',
            'ó' | 'ô' | 'õ' | 'Ó' | 'Ô' | 'Õ' => 'o',
            'ú' | 'ü' | 'Ú' | 'Ü' => 'u',
            'ç' | 'Ç' => 'c',
            other => other,
        })
        .collect()
}

/// Whether the whole text fits a pattern: `*` is any run of characters, `?` is one. Unlike in the
/// shell, `[` is only itself, because patterns quote JSON and selectors.
pub fn glob(pattern: &str, text: &str) -> bool {
    os::files::matches(&pattern.replace('[', "[[]"), text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_in_a_pattern_are_plain_text() {
        assert!(glob("task[a-c, ?]*", "task[a-c, x] exists"));
        assert!(glob("[[!a]]", "[[!a]]"));
        assert!(!glob("[a-c]", "b"));
    }

    #[test]
    fn answers_are_taken_as_they_are_meant() {
        for (given, wanted) in [
            ("uma", "1"),
            ("só 1", "1"),
            ("1 máquina.", "1"),
            ("nenhum", "0"),
            ("a réplica 1", "1"),
            ("node 5", "node5"),
            ("No node5", "node5"),
            ("no nó 5", "node5"),
        ] {
            assert!(means(given, wanted), "{given}");
        }
        let wrong = [
            ("2", "1"),
            ("1 ou 2", "1"),
            ("node1 e node5", "node5"),
            ("node", "node5"),
            ("11", "1"),
            ("5", "node5"),
            ("paused", "running"),
        ];
        for (given, wanted) in wrong {
            assert!(!means(given, wanted), "{given}");
        }
    }

    #[test]
    fn globs_match_the_whole_text() {
        assert!(glob("docker service create *", "docker service create -p 1:1 x/y:1"));
        assert!(glob("*:5000->*", "*:5000->5000/tcp"));
        assert!(!glob("docker ps", "docker ps -a"));
        assert!(glob("docker ps*", "docker ps"));
        assert!(glob("a?c", "abc"));
        assert!(!glob("", "x"));
        assert!(glob("*", ""));
    }

    #[test]
    fn text_compares_without_case_and_numbers_by_value() {
        assert!(compare("Running", Cmp::Eq, "running"));
        assert!(compare("10", Cmp::Gt, "9"));
        assert!(!compare("x", Cmp::Gt, "9"));
        assert_eq!(bare(" Não "), "Nao");
    }
}
