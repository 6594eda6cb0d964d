//! `node-generic-resources` of `daemon.json`: what a node offers to tasks besides CPUs and memory
//! (SwarmKit `api/genericresource/parse.go`).

use api::GenericResource;

/// `card=2` is an amount, and `gpu=a` with `gpu=b` are two things with names. A real daemon lists
/// the kinds in the order of a Go map; here they keep the order of the file.
pub(in crate::engine) fn parse(terms: &[String]) -> Result<Vec<GenericResource>, String> {
    let refuse = |why: String| Err(format!("could not parse GenericResource: {why}"));
    let mut kinds: Vec<(&str, Vec<&str>)> = Vec::new();
    for term in terms {
        let pair = term.split_once('=').filter(|(_, value)| !value.contains('='));
        let Some((kind, value)) = pair.map(|(kind, value)| (kind.trim(), value.trim())) else {
            return refuse(format!("incorrect term {term}, missing '=' or malformed expression"));
        };
        match kinds.iter_mut().find(|(known, _)| *known == kind) {
            Some((_, values)) => values.push(value),
            None => kinds.push((kind, vec![value])),
        }
    }
    let mut all = Vec::new();
    for (kind, values) in kinds {
        match (values.iter().find_map(|value| value.parse::<i64>().ok()), values.len()) {
            (Some(..0), 1) => return refuse(format!("cannot ask for negative resource {kind}")),
            (Some(value), 1) => all.push(GenericResource::Discrete { kind: kind.into(), value }),
            (Some(_), _) => {
                let values = values.join(" ");
                return refuse(format!(
                    "mixed discrete and named resources in expression '{kind}=[{values}]'"
                ));
            }
            (None, _) => {
                let named =
                    |value: &str| GenericResource::Named { kind: kind.into(), value: value.into() };
                all.extend(values.into_iter().map(named));
            }
        }
    }
    Ok(all)
}
