//! Moves a change of services into the `x-` block from which they take the changed setting, where
//! that gives the shorter file.

use serde_json::Value;
use yaml::Dialect;
use yaml::edit::{line_of, rewrite};

type Path<'a> = Vec<&'a str>;

/// A file's new text.
pub(super) struct Edit {
    pub(super) text: String,
    /// A service has got its own copy of something that it took from a block.
    pub(super) has_copy: bool,
}

/// The shortest text in which the services are as in `wanted`. `old` is what `text` reads as.
pub(super) fn edit(text: &str, old: &Value, wanted: &Value, dialect: Dialect) -> Option<Edit> {
    let mut best = Edit { text: rewrite(text, wanted, dialect)?, has_copy: false };
    let mut shared = Vec::new();
    for (key, block) in old.as_object()?.iter().filter(|(key, _)| key.starts_with("x-")) {
        add_paths(block, &mut vec![key], &mut shared);
    }
    if shared.is_empty() {
        return Some(best);
    }
    let shared = Vec::from_iter(shared.into_iter().map(|path| (line_of(text, &path).1, path)));
    let (mut changes, mut wanted) = (Vec::new(), wanted.clone());
    let new = wanted["services"].clone();
    add_changes(&old["services"], &new, &mut vec!["services"], &mut changes);
    for (path, value) in changes {
        // The deepest key that exists is written on the same line as its origin.
        let (depth, line) = line_of(text, &path);
        let is_origin =
            |own: &&(u32, Path<'_>)| own.0 == line && own.1.last() == path.get(depth - 1);
        let Some((_, origin)) = shared.iter().find(is_origin) else { continue };
        let moved = with(wanted.clone(), &[origin, &path[depth..]].concat(), value);
        if moved == wanted {
            continue;
        }
        match rewrite(text, &moved, dialect).filter(|other| other.len() < best.text.len()) {
            Some(text) => (best.text, wanted) = (text, moved),
            None => best.has_copy = true,
        }
    }
    Some(best)
}

fn add_paths<'a>(value: &'a Value, path: &mut Path<'a>, all: &mut Vec<Path<'a>>) {
    all.push(path.clone());
    for (key, field) in value.as_object().into_iter().flatten() {
        path.push(key);
        add_paths(field, path, all);
        path.pop();
    }
}

/// Collects each path at which two values differ, with its new value or `None` for a removed key.
fn add_changes<'a>(
    old: &'a Value,
    new: &'a Value,
    path: &mut Path<'a>,
    all: &mut Vec<(Path<'a>, Option<&'a Value>)>,
) {
    let (Some(old_fields), Some(new_fields)) = (old.as_object(), new.as_object()) else {
        return all.extend((old != new).then(|| (path.clone(), Some(new))));
    };
    for key in old_fields.keys().filter(|key| !new_fields.contains_key(*key)) {
        all.push(([path.as_slice(), &[key]].concat(), None));
    }
    for (key, field) in new_fields {
        path.push(key);
        add_changes(&old[key], field, path, all);
        path.pop();
    }
}

fn with(mut file: Value, path: &[&str], value: Option<&Value>) -> Value {
    let Some((last, above)) = path.split_last() else { return file };
    let parent = above.iter().try_fold(&mut file, |value, key| value.get_mut(key));
    if let Some(fields) = parent.and_then(Value::as_object_mut) {
        match value {
            Some(value) => fields.insert((*last).to_owned(), value.clone()),
            None => fields.shift_remove(*last),
        };
    }
    file
}
