//! Redis: kinds of keys, expiry, saving, passwords and replicas.

use super::Containers;

const CLI: &str = "redis-cli --no-raw -h db ";
const WRONG_TYPE: &str =
    "(error) WRONGTYPE Operation against a key holding the wrong kind of value";
const NO_INTEGER: &str = "(error) ERR value is not an integer or out of range";

fn redis(argv: &[&str]) -> (Containers, usize) {
    let mut world = Containers::default();
    let server = world.add("db", "redis", "").start("db", argv);
    (world, server)
}

#[test]
fn strings_and_counters() {
    redis(&["redis-server"]).0.expect(
        "db",
        CLI,
        &[
            ("get n", "(nil)"),
            ("incrby n 5", "(integer) 5"),
            ("DECRBY n -2", "(integer) 7"),
            ("append n 0", "(integer) 2"),
            ("getset n 007", "\"70\""),
            ("incr n", NO_INTEGER),
            ("set n 9223372036854775807 xx", "OK"),
            ("incr n", "(error) ERR increment or decrement would overflow"),
            ("set n 1 nx", "(nil)"),
            ("set n 1 nx xx", "(error) ERR syntax error"),
            ("mset a 1 b", "(error) ERR wrong number of arguments for 'mset' command"),
            ("set empty ''", "OK"),
            ("exists empty n other", "(integer) 2"),
            ("-n 1 exists n", "(integer) 0"),
            ("select 16", "(error) ERR DB index is out of range"),
            ("sett a", "(error) ERR unknown command 'sett', with args beginning with: 'a' "),
            ("zadd z 1 a", &format!("(error) ERR {0}\n{0}", api::not_modelled("ZADD").plain())),
        ],
    );
}

#[test]
fn collections_exist_while_they_have_items() {
    redis(&["redis-server"]).0.expect(
        "db",
        CLI,
        &[
            ("lpush l b a", "(integer) 2"),
            ("rpush l c", "(integer) 3"),
            ("lrange l -2 9", "1) \"b\"\n2) \"c\""),
            ("lindex l -4", "(nil)"),
            ("lpop l -1", "(error) ERR value is out of range, must be positive"),
            ("rpop l 9", "1) \"c\"\n2) \"b\"\n3) \"a\""),
            ("hset h a 1 b x a 2", "(integer) 2"),
            ("hincrby h a 3", "(integer) 5"),
            ("hincrby h b 3", "(error) ERR hash value is not an integer"),
            ("hdel h a b c", "(integer) 2"),
            ("sadd s a b a", "(integer) 2"),
            ("srem s a b", "(integer) 2"),
            ("smembers s", "(empty array)"),
            ("dbsize", "(integer) 0"),
        ],
    );
}

#[test]
fn a_command_takes_keys_of_its_own_kind_only() {
    let (mut world, _) = redis(&["redis-server"]);
    let kinds = [
        ("string", "set", "1", ["strlen", "get", "incr"]),
        ("list", "rpush", "1", ["llen", "lpop", "rpop"]),
        ("hash", "hset", "a 1", ["hlen", "hkeys", "hgetall"]),
        ("set", "sadd", "1", ["scard", "smembers", "scard"]),
    ];
    for (kind, make, items, _) in kinds {
        world.run("db", &format!("{CLI}{make} {kind} {items}"));
        for command in kinds.iter().filter(|other| other.0 != kind).flat_map(|other| other.3) {
            world.expect("db", CLI, &[(&format!("{command} {kind}"), WRONG_TYPE)]);
        }
        world.expect("db", CLI, &[(&format!("type {kind}"), kind)]);
    }
    world.expect(
        "db",
        CLI,
        &[
            ("scan 0 type hash", "1) \"0\"\n2) 1) \"hash\""),
            ("mget list string", "1) (nil)\n2) \"1\""),
            ("set list x get", WRONG_TYPE),
            ("set list x", "OK"),
        ],
    );
}

#[test]
fn keys_expire() {
    let (mut world, _) = redis(&["redis-server"]);
    world.run("db", "for k in a b c d e; do redis-cli set $k 1 ex 10; done");
    world.run("db", "redis-cli incr a; redis-cli set b 2; redis-cli set c 2 keepttl");
    world.wait(4);
    world.expect(
        "db",
        CLI,
        &[
            ("ttl a", "(integer) 6"),
            ("ttl b", "(integer) -1"),
            ("ttl c", "(integer) 6"),
            ("persist d", "(integer) 1"),
            ("expire e -1", "(integer) 1"),
            ("ttl e", "(integer) -2"),
            ("setex f 0 x", "(error) ERR invalid expire time in 'setex' command"),
        ],
    );
    world.wait(7);
    assert_eq!(world.run("db", "redis-cli keys '*' | sort"), "b\nd");
}

#[test]
fn keys_outlive_the_server_only_if_they_were_saved() {
    // the server's options, what is done before its end, whether it is killed, whether keys stay
    for (options, before, is_killed, stays) in [
        (&[][..], "true", false, true),
        (&[], "true", true, false),
        (&[], "redis-cli save", true, true),
        (&["--save", ""], "true", false, false),
        (&["--save", "5", "1"], "sleep 6", true, true),
        (&["--appendonly", "yes"], "true", true, true),
    ] {
        let argv = [&["redis-server"], options].concat();
        let (mut world, server) = redis(&argv);
        let make = ["set t 'a b' ex 99", "rpush l a a", "hset h f v", "-n 3 sadd s m"];
        make.iter().for_each(|command| drop(world.run("db", &format!("{CLI}{command}"))));
        world.run("db", before);
        if is_killed {
            world.kill(server)
        } else {
            world.stop(server)
        }
        world.start("db", &argv);
        let read = "for c in 'get t' 'lrange l 0 9' 'hget h f' '-n 3 smembers s' 'persist t'; \
                    do redis-cli $c; done | xargs";
        let expected = if stays { "a b a a v m 1" } else { "0" };
        assert_eq!(world.run("db", read), expected, "{options:?} {before}");
    }
}

#[test]
fn a_password_guards_every_command() {
    let wrong = "WRONGPASS invalid username-password pair or user is disabled.";
    redis(&["redis-server", "--requirepass", "pw"]).0.expect(
        "db",
        CLI,
        &[
            ("ping", "(error) NOAUTH Authentication required."),
            ("auth other", &format!("(error) {wrong}")),
            ("auth default pw", "OK"),
            ("auth nobody pw", &format!("(error) {wrong}")),
            ("--no-auth-warning -a pw ping", "PONG"),
            ("--no-auth-warning -u redis://:pw@db ping", "PONG"),
            ("--no-auth-warning -a x ping", &format!("AUTH failed: {wrong}\n(error) NOAUTH…")),
        ],
    );
}

#[test]
fn a_replica_copies_and_takes_no_writes() {
    let (mut world, _) = redis(&["redis-server"]);
    world.add("copy", "redis", "").start("copy", &["redis-server", "--replicaof", "db", "6379"]);
    world.run("db", "redis-cli set a 1; sleep 1");
    world.expect(
        "copy",
        "redis-cli ",
        &[
            ("get a", "1"),
            ("del a", "READONLY You can't write against a read only replica."),
            ("replicaof no one", "OK"),
            ("del a", "1"),
        ],
    );
}
