//! Which machines form a swarm together.

use super::{run, swarm};
use lab::{Fault, Machine};
use terminal::{Workbench, WorkbenchInput};

fn groups(workbench: &Workbench) -> Vec<Vec<u32>> {
    let swarms = workbench.lab().swarms();
    let mut stores = swarms.iter().flat_map(|swarm| &swarm.store);
    assert!(stores.any(|own| support::Rc::ptr_eq(own, workbench.view().swarm.as_ref().unwrap())));
    let mut groups = Vec::new();
    for swarm in &swarms {
        if let Some(store) = &swarm.store {
            assert!(swarm.machines.contains(&store.from));
            assert!(store.leader.is_none_or(|leader| swarm.machines.contains(&leader)));
        }
        groups.push(swarm.machines.iter().map(|Machine(index)| index + 1).collect());
    }
    groups
}

#[test]
fn a_second_init_makes_a_second_swarm() {
    let mut workbench = swarm(1, 3);
    run(&mut workbench, "ssh node2 docker swarm leave; desligar node3");
    assert_eq!(groups(&workbench), [[1, 3]]);
    run(&mut workbench, "ssh node2 docker swarm init --advertise-addr eth0");
    assert_eq!(groups(&workbench), [vec![1, 3], vec![2]]);
    assert!(workbench.lab().swarms().iter().all(|swarm| swarm.store.is_some()));
    run(&mut workbench, "desligar node2");
    assert_eq!(groups(&workbench), [vec![1, 3], vec![2]]);
    assert!(workbench.lab().swarms()[1].store.is_none());
}

#[test]
fn a_manager_that_has_missed_its_removal_is_no_swarm_of_its_own() {
    for fault in ["cortar", "desligar"] {
        let mut workbench = swarm(3, 3);
        run(
            &mut workbench,
            &format!("{fault} manager3; sleep 30; docker node demote manager3; sleep 6"),
        );
        assert_eq!(groups(&workbench), [[1, 2, 3]]);
        run(&mut workbench, "docker node rm -f manager3");
        assert_eq!(workbench.view().swarm.as_ref().unwrap().nodes.len(), 2);
        assert_eq!(groups(&workbench), [[1, 2, 3]]);
    }
}

#[test]
fn a_forced_cluster_is_a_second_swarm_only_while_the_other_managers_live() {
    const FORCE: &str = "docker swarm init --force-new-cluster --advertise-addr eth0; sleep 30";
    let mut workbench = swarm(3, 5);
    let mut recovered = workbench.clone();
    workbench.input(WorkbenchInput::Fault(Fault::Split(vec![vec![
        "manager1".into(),
        "worker1".into(),
    ]])));
    run(&mut workbench, "sleep 30");
    assert_eq!(groups(&workbench), [[1, 2, 3, 4, 5]]);
    run(&mut workbench, FORCE);
    run(&mut workbench, "sleep 60");
    assert_eq!(groups(&workbench), [vec![1, 4], vec![2, 3, 5]]);
    run(&mut recovered, &format!("desligar manager2; desligar manager3; {FORCE}"));
    assert_eq!(groups(&recovered), [[1, 2, 3, 4, 5]]);
}
