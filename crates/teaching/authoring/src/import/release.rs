//! Which Docker a page of a course was written with.

use super::script::is_compose;
use api::Release;
use lesson::checks::eval::glob;

/// Lines that 20.10 neither prints nor accepts.
const NEWER: [&str; 11] = [
    "*Since --detach=false was not specified*",
    "*verify: Service ?* converged*",
    "*docker: unknown command: docker *",
    "*Run 'docker *--help' for more information",
    "*[::]:*->*",
    "*DISK USAGE*CONTENT SIZE*",
    "*[+] Building *",
    "*[internal] load build definition*",
    "*docker buildx *",
    "*docker stack config *",
    "*docker stack deploy *--detach*",
];

/// The first Docker that is closer to 29 than to 20.10: it brought BuildKit.
const FIRST_NEWER: u32 = 23;

/// The release that the page's commands and outputs point to; 20.10 if they tell nothing.
pub(super) fn of_page(text: &str) -> Release {
    let is_newer = |line: &str| {
        NEWER.iter().any(|sign| glob(sign, line.trim_end()))
            || version(line).is_some_and(|major| major >= FIRST_NEWER)
    };
    // 20.10 deploys no Compose file without a version.
    let lacks_version =
        is_compose(text) && text.contains("stack deploy") && !text.contains("version:");
    if lacks_version || text.lines().any(is_newer) { Release::NEWEST } else { Release::V20_10 }
}

/// The major version in a line of `docker -v` or `docker info`, or in a row of `docker node ls`.
fn version(line: &str) -> Option<u32> {
    let behind = |words| Some(line.split_once(words)?.1);
    let of_node = || line.split_whitespace().last().filter(|_| glob("* Ready * Active *", line));
    let version = behind("Docker version ").or_else(|| behind("Server Version: ")).or_else(of_node);
    version?.split_once('.')?.0.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outputs_tell_the_release() {
        for (page, release) in [
            ("$ docker service scale web=2\nverify: Service web converged", Release::NEWEST),
            ("$ docker service scale web=2\nverify: Service converged", Release::V20_10),
            ("abc *   node1   Ready     Active   Leader   27.3.1", Release::NEWEST),
            ("abc *   node1   Ready     Active   Leader   20.10.17", Release::V20_10),
            ("Docker version 24.0.7, build afdd53b", Release::NEWEST),
            ("Run 'docker COMMAND --help' for more information on a command.", Release::V20_10),
            ("$ docker ps", Release::V20_10),
        ] {
            assert_eq!(of_page(page), release, "{page}");
        }
    }
}
