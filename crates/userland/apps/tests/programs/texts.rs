//! The code names the texts that the files have, and gives their values.

use os::texts::{Texts, faults};
use std::path::Path;

fn faults_in(folder: &str, texts: Texts, words: &[&str]) -> Vec<String> {
    faults(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), texts, words).unwrap()
}

#[test]
fn of_data_servers() {
    let texts = Texts(&[
        include_str!("../../src/data/texts.txt"),
        include_str!("../../src/data/redis/texts.txt"),
        include_str!("../../src/data/postgres.txt"),
        include_str!("../../src/data/mysql.txt"),
        include_str!("../../src/data/mongo/texts.txt"),
        include_str!("../../src/data/rabbitmq.txt"),
        include_str!("../../src/data/memcached.txt"),
    ]);
    let of_all = ["v", "name", "program", "host", "space", "ms", "us"];
    let of_clients = ["peer", "port", "user", "database"];
    assert_eq!(faults_in("src/data", texts, &[&of_all[..], &of_clients].concat()), [""; 0]);
}

#[test]
fn of_languages() {
    assert_eq!(
        faults_in("src/lang", Texts(&[include_str!("../../src/lang/texts.txt")]), &[]),
        [""; 0]
    );
}
