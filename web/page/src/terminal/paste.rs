//! Pasted commands as a person would type them: without the prompts that stand before them in a
//! terminal, a lesson or a course's page.

use super::edit::straight;

/// Pasted text for a prompt at which nothing stands yet.
pub(crate) fn commands(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    // The line that ends the here-document whose lines these are.
    let mut end: Option<String> = None;
    // A prompt was left out above: `> ` stands before what goes on below it.
    let mut below = false;
    for line in straight(text).split_inclusive('\n') {
        let more = line.strip_prefix("> ").filter(|_| below);
        let line = match (&end, more) {
            (_, Some(more)) => more,
            (Some(_), None) => line,
            (None, None) => match behind_prompt(line) {
                Some(command) => {
                    below = true;
                    command
                }
                None => {
                    below = false;
                    line
                }
            },
        };
        if let Some(wanted) = &end {
            if line.trim_start_matches('\t').trim_end() == wanted {
                end = None;
            }
        } else {
            end = document(line);
        }
        out.push_str(line);
    }
    out
}

/// What stands behind a prompt, if there is one: `$ `, `root@node1 $ `, `root@node1:~# `, the two
/// lines of Play with Docker, and `# ` before a docker command. Else it begins a comment.
fn behind_prompt(line: &str) -> Option<&str> {
    let line = line.trim_start_matches(' ');
    if let Some(command) = line.strip_prefix("$ ") {
        return Some(command);
    }
    if let Some(command) = line.strip_prefix("# ") {
        return Some(command).filter(|command| command.starts_with("docker "));
    }
    let local = line.starts_with('[') && line.contains("] (local) root@");
    let mut marks = line.match_indices(['$', '#']).map(|(at, _)| line.split_at(at));
    let Some((place, command)) = marks.find(|(_, behind)| behind.get(1..2) == Some(" ")) else {
        // The upper one of the two lines: the command stands below it.
        return local.then_some("");
    };
    let mut words = place.split_whitespace();
    let who = words.next()?.trim_start_matches('[');
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || "._-".contains(c))
    };
    let named = who.split_once('@').is_some_and(|(name, _)| is_name(name));
    (local || named && words.count() < 2).then(|| command.get(2..).unwrap_or_default())
}

/// The line that ends the here-document which a line begins.
fn document(line: &str) -> Option<String> {
    let (_, end) = line.split_once("<<").filter(|(_, end)| !end.starts_with('<'))?;
    let end = end.trim_start_matches('-').split_whitespace().next()?;
    Some(end.trim_matches(['\'', '"', '\\', ';']).to_owned())
}

#[cfg(test)]
mod tests {
    use super::commands;

    #[test]
    fn a_command_is_pasted_without_its_prompt() {
        for line in [
            "docker node ls",
            "$ docker node ls",
            "  $ docker node ls",
            "# docker node ls",
            "root@node1 $ docker node ls",
            "root@node1:~# docker node ls",
            "ana@casa:~/swarm$ docker node ls",
            "[root@node1 ~]# docker node ls",
            "[node1] (local) root@192.168.0.13 ~ $ docker node ls",
            "[node1] (local) root@192.168.0.13 ~\n$ docker node ls",
        ] {
            assert_eq!(commands(line), "docker node ls", "{line}");
        }
        assert_eq!(
            commands("$ docker ps\n$ docker ps \u{2014}all\n"),
            "docker ps\ndocker ps --all\n"
        );
    }

    #[test]
    fn what_is_no_prompt_stays() {
        for line in [
            "# cria o serviço\ndocker ps",
            "ssh root@node2 # entra",
            "echo a@b $ x",
            "curl http://ana@node1/$ x",
            "cat > f <<'EOF'\n# docker ps\n$ x\nEOF\n",
            "> arquivo",
            "echo $HOME",
        ] {
            assert_eq!(commands(line), line);
        }
    }

    #[test]
    fn a_command_of_several_lines_loses_the_mark_of_each() {
        let text = "root@node2 $ cat <<F\n> a\n> F\nroot@node2 $ docker ps \\\n>   -a\n";
        assert_eq!(commands(text), "cat <<F\na\nF\ndocker ps \\\n  -a\n");
    }
}
