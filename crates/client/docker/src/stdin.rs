//! Which commands read their standard input from the beginning: the others leave a loop's lines to
//! the loop, unless they ask a question ([`Step::ReadInput`](crate::Step::ReadInput)).

use crate::canonical::{of_compose, resolve};
use crate::compose::words;

/// Whether a docker command reads lines typed at the terminal.
#[must_use]
pub fn reads_lines(argv: &[String]) -> bool {
    if let Some(words) = of_compose(argv) {
        return words::Line::taken(words).is_some_and(|line| line.reads_lines());
    }
    let Some((command, parsed)) = resolve(argv) else { return false };
    match command.path.rsplit(' ').next() {
        Some("attach") => true,
        Some("run" | "exec" | "start") => parsed.bool("interactive"),
        _ => {
            let mut words = parsed.args.iter().chain(parsed.values.iter().map(|(_, value)| value));
            words.any(|word| word == "-") || parsed.bool("password-stdin")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_commands_that_ask_for_input_read_it() {
        let reads = |line: &str| {
            reads_lines(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
        };
        for line in [
            "docker exec -i um cat",
            "docker run --rm -v a:/a --name x -it alpine sh",
            "docker container start -ai um",
            "docker secret create chave -",
            "docker stack deploy --compose-file=- pilha",
            "docker login --password-stdin",
        ] {
            assert!(reads(line), "{line}");
        }
        for line in [
            "docker exec um grep -i x /etc/hostname",
            "docker run --rm --name -i alpine echo -i",
            "docker run -dp 80:80 nginx -i",
            "docker run -e i alpine env",
            "docker node inspect node1",
            "docker",
        ] {
            assert!(!reads(line), "{line}");
        }
    }
}
