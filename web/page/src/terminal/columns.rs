//! What the columns of docker's tables mean, for who points at their headers.
//!
//! A table's headers are all there is to go by: no row, no lesson.

use locale::{Language, Text, text};

/// A header, the table's first header where the meaning depends on it, and the meaning.
const COLUMNS: &[(&str, &str, Text)] = &[
    // nodes
    ("ID", "", text!("column.id")),
    ("HOSTNAME", "", text!("column.hostname")),
    ("STATUS", "", text!("column.status")),
    ("STATUS", "ID", text!("column.status.in-id")),
    ("STATUS", "CONTAINER ID", text!("column.status.in-container-id")),
    ("AVAILABILITY", "", text!("column.availability")),
    ("MANAGER STATUS", "", text!("column.manager-status")),
    ("ENGINE VERSION", "", text!("column.engine-version")),
    ("TLS STATUS", "", text!("column.tls-status")),
    // services and tasks
    ("NAME", "", text!("column.name")),
    ("MODE", "", text!("column.mode")),
    ("REPLICAS", "", text!("column.replicas")),
    ("IMAGE", "", text!("column.image")),
    ("IMAGE", "ID", text!("column.image.in-id")),
    ("PORTS", "", text!("column.ports")),
    ("PORTS", "ID", text!("column.ports.in-id")),
    ("NODE", "", text!("column.node")),
    ("DESIRED STATE", "", text!("column.desired-state")),
    ("CURRENT STATE", "", text!("column.current-state")),
    ("ERROR", "", text!("column.error")),
    // stacks and contexts
    ("NAME", "NAME", text!("column.name.in-name")),
    ("SERVICES", "", text!("column.services")),
    ("ORCHESTRATOR", "", text!("column.orchestrator")),
    ("NAMESPACE", "", text!("column.namespace")),
    ("DESCRIPTION", "", text!("column.description")),
    ("DOCKER ENDPOINT", "", text!("column.docker-endpoint")),
    ("KUBERNETES ENDPOINT", "", text!("column.kubernetes-endpoint")),
    ("ENABLED", "", text!("column.enabled")),
    // secrets, configs, networks, volumes
    ("DRIVER", "", text!("column.driver")),
    ("DRIVER", "ID", text!("column.driver.in-id")),
    ("DRIVER", "DRIVER", text!("column.driver.in-driver")),
    ("CREATED", "", text!("column.created")),
    ("CREATED", "ID", text!("column.created.in-id")),
    ("CREATED", "CONTAINER ID", text!("column.created.in-container-id")),
    ("CREATED AT", "", text!("column.created-at")),
    ("UPDATED", "", text!("column.updated")),
    ("LABELS", "", text!("column.labels")),
    ("NETWORK ID", "", text!("column.network-id")),
    ("NAME", "NETWORK ID", text!("column.name.in-network-id")),
    ("SCOPE", "", text!("column.scope")),
    ("IPV6", "", text!("column.ipv6")),
    ("INTERNAL", "", text!("column.internal")),
    ("VOLUME NAME", "", text!("column.volume-name")),
    ("MOUNTPOINT", "", text!("column.mountpoint")),
    ("LINKS", "", text!("column.links")),
    // images
    ("REPOSITORY", "", text!("column.repository")),
    ("TAG", "", text!("column.tag")),
    ("DIGEST", "", text!("column.digest")),
    ("IMAGE ID", "", text!("column.image-id")),
    ("SIZE", "", text!("column.size")),
    ("SIZE", "REPOSITORY", text!("column.size.in-repository")),
    ("SIZE", "CONTAINER ID", text!("column.size.in-container-id")),
    ("SIZE", "IMAGE", text!("column.size.in-image")),
    ("ID", "IMAGE", text!("column.image-id")),
    ("DISK USAGE", "", text!("column.disk-usage")),
    ("CONTENT SIZE", "", text!("column.content-size")),
    ("EXTRA", "", text!("column.extra")),
    ("SHARED SIZE", "", text!("column.shared-size")),
    ("UNIQUE SIZE", "", text!("column.unique-size")),
    ("CONTAINERS", "", text!("column.containers")),
    ("IMAGE", "IMAGE", text!("column.image.in-image")),
    ("CREATED BY", "", text!("column.created-by")),
    ("COMMENT", "", text!("column.comment")),
    // containers
    ("CONTAINER ID", "", text!("column.container-id")),
    ("CONTAINER", "", text!("column.container")),
    ("IMAGE", "CONTAINER ID", text!("column.image.in-container-id")),
    ("COMMAND", "", text!("column.command")),
    ("SERVICE", "", text!("column.service")),
    ("STATE", "", text!("column.state")),
    ("PORTS", "CONTAINER ID", text!("column.ports.in-container-id")),
    ("NAMES", "", text!("column.names")),
    ("MOUNTS", "", text!("column.mounts")),
    ("LOCAL VOLUMES", "", text!("column.local-volumes")),
    ("NETWORKS", "", text!("column.networks")),
    // their use of the machine
    ("CPU %", "", text!("column.cpu-percent")),
    ("MEM USAGE / LIMIT", "", text!("column.mem-usage-limit")),
    ("MEM %", "", text!("column.mem-percent")),
    ("NET I/O", "", text!("column.net-i-o")),
    ("BLOCK I/O", "", text!("column.block-i-o")),
    ("PIDS", "", text!("column.pids")),
    // disk
    ("TYPE", "", text!("column.type")),
    ("TOTAL", "", text!("column.total")),
    ("ACTIVE", "", text!("column.active")),
    ("RECLAIMABLE", "", text!("column.reclaimable")),
    ("CACHE ID", "", text!("column.cache-id")),
    ("CACHE TYPE", "", text!("column.cache-type")),
    ("LAST USED", "", text!("column.last-used")),
    ("USAGE", "", text!("column.usage")),
    ("SHARED", "", text!("column.shared")),
    // processes
    ("UID", "", text!("column.uid")),
    ("PID", "", text!("column.pid")),
    ("PPID", "", text!("column.ppid")),
    ("C", "", text!("column.c")),
    ("STIME", "", text!("column.stime")),
    ("TTY", "", text!("column.tty")),
    ("TIME", "", text!("column.time")),
    ("CMD", "", text!("column.cmd")),
];

/// Several tables begin with NAME, and another of their headers tells what is named.
const NAMED: [(&str, Text); 2] = [
    ("SERVICES", text!("column.name.of-stack")),
    ("DOCKER ENDPOINT", text!("column.name.of-context")),
];

/// The meaning of a column of the table that begins with the line `head`.
pub(super) fn meaning_in(header: &str, head: &str, language: Language) -> Option<&'static str> {
    match NAMED.iter().find(|(other, _)| header == "NAME" && head.contains(other)) {
        Some((_, named)) => Some(named.of(language)),
        None => meaning(header, head.trim_start().split("  ").next()?, language),
    }
}

/// The meaning of a column; `first` is the first header of its table.
fn meaning(header: &str, first: &str, language: Language) -> Option<&'static str> {
    let of = |first| COLUMNS.iter().find(|column| (column.0, column.1) == (header, first));
    of(first).or_else(|| of("")).map(|(_, _, meaning)| meaning.of(language))
}

/// The headers of a line, with their places in bytes, if the line is nothing but docker's
/// headers: at least two, all known, two or more spaces between them.
pub(crate) fn headers(line: &str) -> Vec<(usize, usize)> {
    places_of(line, |header| COLUMNS.iter().any(|(known, ..)| *known == header))
}

/// Like [`headers`], for the table of any program.
pub(super) fn headings(line: &str) -> Vec<(usize, usize)> {
    if line.is_ascii() && is_heading(line) { places_of(line, |_| true) } else { headers(line) }
}

fn places_of(line: &str, is_header: fn(&str) -> bool) -> Vec<(usize, usize)> {
    let mut places = Vec::new();
    let mut at = 0;
    for cell in line.split("  ") {
        let header = cell.trim_matches(' ');
        let start = at + cell.len() - cell.trim_start_matches(' ').len();
        at += cell.len() + 2;
        if header.is_empty() {
            continue;
        }
        if !is_header(header) {
            return Vec::new();
        }
        places.push((start, start + header.len()));
    }
    if places.len() < 2 { Vec::new() } else { places }
}

/// Whether a line heads a table of any program: it has three or more columns, all in capitals.
pub(super) fn is_heading(line: &str) -> bool {
    let cells = line.split("  ").filter(|cell| cell.bytes().any(|byte| byte.is_ascii_uppercase()));
    !line.bytes().any(|byte| byte.is_ascii_lowercase()) && cells.count() > 2
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(line: &str) -> Vec<&str> {
        headers(line).into_iter().map(|(start, end)| &line[start..end]).collect()
    }

    #[test]
    fn headers_are_found_where_they_stand() {
        let nodes = "ID                            HOSTNAME   STATUS    AVAILABILITY   \
                     MANAGER STATUS   ENGINE VERSION";
        let wanted =
            ["ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION"];
        assert_eq!(found(nodes), wanted);
        let stats = "CONTAINER ID   NAME      CPU %     MEM USAGE / LIMIT   MEM %     NET I/O   \
                     BLOCK I/O   PIDS   ";
        assert_eq!(found(stats).get(3), Some(&"MEM USAGE / LIMIT"));
        assert_eq!(headers("DRIVER    VOLUME NAME "), [(0, 6), (10, 21)]);
    }

    #[test]
    fn a_table_with_unknown_columns_has_a_heading_too() {
        assert!(is_heading("NAME      IMAGE     COMMAND   SERVICE"));
        for line in ["", "ERROR  FATAL", "1  2  3", "INFO  GET  Not found"] {
            assert!(!is_heading(line), "{line}");
        }
    }

    #[test]
    fn other_lines_have_none() {
        for line in [
            "",
            "NAME",
            "NAME STATUS",
            "ERROR  FATAL",
            "PID   USER     TIME  COMMAND",
            "9uhjgp9bnx1m   web       replicated   2/3        nginx:1.25   *:80->80/tcp",
            "é  NAME  ID",
        ] {
            assert!(headers(line).is_empty(), "{line}");
        }
    }

    #[test]
    fn a_table_of_its_own_comes_before_the_general_meaning() {
        let volume = meaning("DRIVER", "DRIVER", Language::English);
        assert!(volume.is_some_and(|text| text.starts_with("local:")));
        assert_ne!(volume, meaning("DRIVER", "NETWORK ID", Language::English));
        assert_eq!(
            meaning("DRIVER", "NETWORK ID", Language::English),
            meaning("DRIVER", "", Language::English)
        );
        assert_eq!(meaning("FATAL", "", Language::Portuguese), None);
        let name = |head| meaning_in("NAME", head, Language::English).unwrap();
        assert!(name("NAME   SERVICES").starts_with("The stack's"));
        assert!(name("ID   NAME   NODE").contains("replica"));
    }

    #[test]
    fn every_header_has_one_short_sentence_whatever_its_table() {
        for (header, first, text) in COLUMNS {
            assert!(meaning(header, "?", Language::Portuguese).is_some(), "{header}");
            let same = COLUMNS.iter().filter(|other| (other.0, other.1) == (*header, *first));
            assert_eq!(same.count(), 1, "{header} {first}");
            for text in Language::ALL.iter().map(|language| text.of(*language)) {
                assert!(text.chars().count() <= 120 && text.ends_with('.'), "{text}");
            }
        }
    }
}
