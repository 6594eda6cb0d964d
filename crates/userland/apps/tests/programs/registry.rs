//! The registry's API, as the specification of distribution has it, and its passwords.

use super::Containers;
use apps::distribution::MANIFEST;

/// The SHA-256 of `{}`.
const BLOB: &str = "sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a";
const STATUS: &str = "curl -so /dev/null -w '%{http_code}' hub:5000";

fn registry(env: &str) -> Containers {
    let mut world = Containers::default();
    world.add("hub", "registry:2.7.0", env);
    world.start("hub", &["/entrypoint.sh", "/etc/docker/registry/config.yml"]);
    world
}

/// A header of the answer to a request.
fn header(world: &mut Containers, name: &str, request: &str) -> String {
    let answer = world.run("hub", &format!("curl -si {request}"));
    let value = answer.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "));
    value.unwrap_or_else(|| panic!("no {name} in {answer}")).to_owned()
}

/// Pushes `shop/web:1`, first without its blob. Gives the digest of its manifest.
fn push(world: &mut Containers) -> String {
    let manifest = format!(r#"{{"schemaVersion":2,"config":{{"digest":"{BLOB}"}},"layers":[]}}"#);
    let put =
        format!("/v2/shop/web/manifests/1 -X PUT -H 'Content-Type: {MANIFEST}' -d '{manifest}'");
    world.expect("hub", STATUS, &[(&put, "400")]);
    let place = header(world, "Location", "-X POST hub:5000/v2/shop/web/blobs/uploads/");
    world.run("hub", &format!("curl -X PUT -d '{{}}' '{place}&digest={BLOB}'"));
    let digest = header(world, "Docker-Content-Digest", &format!("hub:5000{put}"));
    let sum = world.run("hub", &format!("printf %s '{manifest}' | sha256sum"));
    assert_eq!(digest, format!("sha256:{}", &sum[..64]));
    digest
}

#[test]
fn what_is_pushed_is_listed_and_served() {
    let mut world = registry("");
    push(&mut world);
    world.expect(
        "hub",
        "curl -s hub:5000/v2/",
        &[
            ("", "{}"),
            ("_catalog", r#"{"repositories":["shop/web"]}"#),
            ("shop/web/tags/list", r#"{"name":"shop/web","tags":["1"]}"#),
            (&format!("shop/web/blobs/{BLOB}"), "{}"),
            (&format!("other/blobs/{BLOB}"), r#"{"errors":[{"code":"BLOB_UNKNOWN"…"#),
            ("shop/web/manifests/2", r#"{"errors":[{"code":"MANIFEST_UNKNOWN"…"#),
            ("other/tags/list", r#"{"errors":[{"code":"NAME_UNKNOWN"…"#),
            ("Shop/tags/list", "404 page not found"),
        ],
    );
}

#[test]
fn deleting_must_be_enabled_and_takes_a_digest() {
    for (env, deleted, after) in
        [("", "405", "200"), ("REGISTRY_STORAGE_DELETE_ENABLED=true", "202", "404")]
    {
        let mut world = registry(env);
        let digest = push(&mut world);
        world.expect(
            "hub",
            &format!("{STATUS}/v2/shop/web/manifests/"),
            &[("1 -X DELETE", "400"), (&format!("{digest} -X DELETE"), deleted), ("1", after)],
        );
    }
}

#[test]
fn users_come_from_a_file_of_bcrypt_hashes() {
    let mut world = registry("REGISTRY_AUTH_HTPASSWD_REALM=lab REGISTRY_AUTH_HTPASSWD_PATH=/users");
    // the hash of the password U*U, as the C library's crypt makes it
    world.write(
        "hub",
        "/users",
        "old:$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW\n",
    );
    world.run("hub", "htpasswd -Bbn ana pw >> /users; htpasswd -bn bia pw >> /users");
    assert_eq!(header(&mut world, "Www-Authenticate", "hub:5000/v2/"), "Basic realm=\"lab\"");
    world.expect(
        "hub",
        STATUS,
        &[
            ("/v2/ -u 'old:U*U'", "200"),
            ("/v2/ -u ana:pw", "200"),
            ("/v2/ -u ana:other", "401"),
            ("/v2/ -u bia:pw", "401"),
            ("/v2/_catalog", "401"),
        ],
    );
}
