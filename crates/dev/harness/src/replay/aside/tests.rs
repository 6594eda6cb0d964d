//! Each rule sets its own noise aside, and keeps a real difference that looks like it.

use super::{NOT_FOUND, Rule, Shown, Sieve, Step};
use std::sync::LazyLock;

static SIEVE: LazyLock<Sieve> = LazyLock::new(|| Sieve::new().unwrap());

fn rule_with_exit(command: &str, recorded: &str, replayed: &str, exit: i32) -> Option<Rule> {
    let step = Step { cmd: command.into(), screen: recorded.into(), ..Step::default() };
    SIEVE.rule_for(&step, &Shown { screen: replayed.into(), exit })
}

fn rule(command: &str, recorded: &str, replayed: &str) -> Option<Rule> {
    rule_with_exit(command, recorded, replayed, 0)
}

/// The test page of the task in each slot.
fn pages(slots: &str) -> String {
    let page = |slot| format!("v1 host=web-{slot}-node1 from=10.0.0.2 to=10.0.0.1{slot}");
    slots.chars().map(page).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_ring_may_have_any_order() {
    let elsewhere = pages("231231").replace("2-node1", "2-node3");
    assert_eq!(rule("curl web", &pages("321321"), &elsewhere), Some(Rule::Chance));
}

#[test]
fn a_ring_is_told_from_every_other_manner() {
    for other in ["333333", "323232", "421421", "332211", "321312", "32132", ""] {
        assert_eq!(rule("curl web", &pages("321321"), &pages(other)), None, "{other}");
        assert_eq!(rule("curl web", &pages(other), &pages("321321")), None, "{other}");
    }
}

#[test]
fn another_page_is_no_chance() {
    for (real, ours) in [("v1", "v2"), ("from=10.0.0.2", "from=10.0.0.3"), (" host=web-1", "")] {
        assert_eq!(rule("curl web", &pages("2121"), &pages("1212").replace(real, ours)), None);
    }
    assert_eq!(rule("curl web", &pages("11"), &pages("11").replace("node1", "node2")), None);
}

#[test]
fn only_a_name_is_shuffled() {
    let (real, ours) = (pages("331222"), pages("312113"));
    assert_eq!(rule("curl tasks.web", &real, &ours), Some(Rule::Chance));
    assert_eq!(rule("curl tasks.web", &real, &pages("333333")), None);
    assert_eq!(rule("curl 192.168.0.13", &real, &ours), None);
}

#[test]
fn a_lookup_may_change_its_order_but_not_its_addresses() {
    let real = "answer:\n\nanswer:\nAddress: 10.0.1.2";
    let ours = "answer:\nAddress: 10.0.1.2\n\nanswer:";
    assert_eq!(rule("nslookup web", real, ours), Some(Rule::Chance));
    assert_eq!(rule("nslookup web", real, &ours.replace("1.2", "2.9")), None);
    assert_eq!(rule("cat answers", real, ours), None);
}

#[test]
fn milliseconds_excuse_nothing_else() {
    let (real, ours) = ("port 80 after 11 ms", "port 80 after 0 ms");
    assert_eq!(rule("curl web", real, ours), Some(Rule::Milliseconds));
    assert_eq!(rule("curl web", real, "port 81 after 0 ms"), None);
    assert_eq!(rule_with_exit("curl web", real, ours, 28), None);
    let real = "0% packet loss, time 1003ms";
    assert_eq!(rule("ping web", real, "0% packet loss, time 1000ms"), Some(Rule::Milliseconds));
    assert_eq!(rule("ping web", real, "50% packet loss, time 1000ms"), None);
}

#[test]
fn the_kernel_excuses_only_its_tables_and_numbers() {
    assert_eq!(rule("iptables -S", "-N DOCKER", ""), Some(Rule::Kernel));
    assert_eq!(rule("docker info | grep iptables -i", "iptables", ""), None);
    let real = "35: eth0 inet 10.0.1.5/24";
    assert_eq!(rule("ip -o addr", real, "10: eth0 inet 10.0.1.5/24"), Some(Rule::Kernel));
    assert_eq!(rule("ip -o addr", real, "10: eth1 inet 10.0.1.5/24"), None);
}

#[test]
fn only_a_missing_instrument_is_set_aside() {
    assert_eq!(rule_with_exit("probe 1", "ok", "", NOT_FOUND), Some(Rule::Instrument));
    assert_eq!(rule("python3 a.py", "ok", "wrong"), None);
    assert_eq!(rule_with_exit("curl web", "ok", "", NOT_FOUND), None);
}
