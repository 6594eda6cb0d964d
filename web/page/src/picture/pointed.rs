//! The same thing in two places: a task or machine on the map, its row in a table of a terminal.

use super::{Card, Picture, Unit};
use terminal::TerminalView;
use wire::Picked;

/// What a row of a terminal, or a mark on the map, speaks of: the first word that names a task or
/// a machine.
pub(crate) fn thing_of(picture: &Picture, text: &str) -> Option<Picked> {
    text.split_whitespace().find_map(|word| {
        let task = |(_, unit): (_, &Unit)| unit.task_id().filter(|_| is_task(unit, word));
        let machine =
            |c: &Card| (signs(c).any(|s| s == word)).then(|| Picked::Machine(c.name.clone()));
        picture
            .units()
            .find_map(task)
            .map(Picked::Task)
            .or_else(|| picture.cards.iter().find_map(machine))
    })
}

/// `docker service ps` has a task's id and name, `docker ps` the id of its container, and a name
/// that goes on with the task's id.
fn is_task(task: &Unit, word: &str) -> bool {
    let id = word.len() >= 12 && task.task_id().is_some_and(|id| id.to_string().starts_with(word));
    let container = task.container.is_some_and(|c| c.short() == word);
    let rest = word.strip_prefix(&task.name);
    id || container || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// The words that stand for a machine in docker's tables.
fn signs(card: &Card) -> impl Iterator<Item = String> {
    let node = card.node.map(|id| id.to_string());
    [card.name.clone(), card.ip.clone()].into_iter().chain(node)
}

/// Words by which a row speaks of a thing, the surest first.
pub(crate) fn signs_of(picture: &Picture, thing: &Picked) -> Vec<String> {
    match thing {
        Picked::Machine(name) => {
            let card = picture.cards.iter().find(|c| c.name == *name);
            card.into_iter().flat_map(signs).collect()
        }
        Picked::Service(name) => vec![name.clone()],
        Picked::Task(id) => {
            let Some((_, task)) = picture.task(*id) else { return Vec::new() };
            let container = task.container.map(|c| c.short());
            // Tables have the short form, `--no-trunc` the whole one.
            let ids = [id.short().to_owned(), id.to_string()];
            ids.into_iter().chain(container).chain([task.name.clone()]).collect()
        }
    }
}

/// The last command whose output speaks of a thing, and the word by which it does.
pub(crate) fn block_of<'s>(view: &TerminalView, signs: &'s [String]) -> Option<(u64, &'s str)> {
    // Whoever looks for a row has a table before them, not what was printed an hour ago.
    view.blocks.iter().rev().take(12).find_map(|block| {
        let said = |sign: &&String| block.lines.iter().any(|line| speaks(&line.text, sign));
        signs.iter().find(said).map(|sign| (block.id, sign.as_str()))
    })
}

/// Whether a row has that word; a task's container is called as the task, with more behind it.
/// A colon does not end a word here, or the service `nginx` would be found in `nginx:latest`.
pub(crate) fn speaks(line: &str, sign: &str) -> bool {
    line.match_indices(sign).any(|(at, _)| {
        let before = line.get(..at).and_then(|t| t.chars().next_back());
        let after = line.get(at + sign.len()..).and_then(|t| t.chars().next());
        before.is_none_or(char::is_whitespace)
            && after.is_none_or(|c| c == '.' || c.is_whitespace())
    })
}

/// Whether prose names a column, with any punctuation around it. STATUS is not named by
/// MANAGER STATUS, nor NAME by NAMES.
pub(crate) fn names_column(prose: &str, heading: &str) -> bool {
    prose.match_indices(heading).any(|(at, _)| {
        let (before, after) = (&prose.as_bytes()[..at], prose.as_bytes().get(at + heading.len()));
        let goes_on = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
        !before.last().is_some_and(goes_on)
            && !before.ends_with(b"MANAGER ")
            && !after.is_some_and(goes_on)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::scene::Scene;

    #[test]
    fn prose_names_a_column_whatever_the_punctuation() {
        for prose in ["na coluna STATUS:", "STATUS, e", "(STATUS)", "“STATUS”?", "em STATUS."] {
            assert!(names_column(prose, "STATUS"), "{prose}");
        }
        for prose in ["MANAGER STATUS", "EXIT_STATUS", "STATUSES", "o status"] {
            assert!(!names_column(prose, "STATUS"), "{prose}");
        }
    }

    #[test]
    fn rows_and_the_map_speak_of_the_same_things() {
        let mut scene = Scene::swarm(1, 2);
        scene.service("web", 2, 0);
        scene.pass(40);
        let picture = scene.picture();
        let task = picture.cards.iter().flat_map(|c| &c.units).find(|t| t.name == "web.2").unwrap();
        let task_id = task.task_id().unwrap();
        let thing = Picked::Task(task_id);
        let (id, container) = (task_id.short(), task.container.unwrap().short());
        for row in [
            format!("{id}   web.2     nginx:latest   node2"),
            format!("{container}   nginx   Up 2 seconds   web.2.{}", task_id),
            task_id.to_string(),
        ] {
            assert_eq!(thing_of(&picture, &row), Some(thing.clone()), "{row}");
            let signs = signs_of(&picture, &thing);
            assert!(signs.iter().any(|sign| speaks(&row, sign)), "{row}");
        }
        let node = picture.cards[1].node.unwrap();
        let row = format!("{node}     node2      Ready     Active");
        assert_eq!(thing_of(&picture, &row), Some(Picked::Machine("node2".into())));
        assert_eq!(thing_of(&picture, "CONTAINER ID   IMAGE     COMMAND"), None);
        assert!(!speaks("web.12  nginx", "web.1"));
    }
}
