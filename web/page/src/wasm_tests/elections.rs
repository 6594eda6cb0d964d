//! Elections on the managers' own cards.

use super::mounted::{count, mount_frame, read, read_all, see};
use super::ordered::Lab;
use super::traffic::{called, traffic};
use lab::Fault;
use terminal::WorkbenchInput;
use wasm_bindgen_test::wasm_bindgen_test;
use wire::ToWorker;

fn is_decided(lab: &Lab) -> bool {
    lab.frame.election.as_ref().is_some_and(|election| election.is_decided)
}

#[wasm_bindgen_test]
async fn timers_run_out_a_vote_flies_and_the_star_moves_while_the_site_answers() {
    let mut lab = called("--constraint node.role==worker").await;
    assert_eq!(lab.frame.election, None);
    lab.output("worker1", "desligar manager1").await;
    lab.pass(5).await;
    mount_frame(&lab.frame).await;
    see(".vacant[data-office=manager1]").await;
    assert_eq!([count(".timer"), count(".ballot")], [2, 0]);

    lab.until("a winner", is_decided).await;
    lab.pass(2).await;
    mount_frame(&lab.frame).await;
    let winner = lab.leader().unwrap();
    see(&format!("[data-office={winner}]:not(.vacant)")).await;
    read("[data-election]", &format!("Com 2 de 3 votos, o {winner}")).await;
    read(".flag", &format!("{winner} eleito")).await;
    assert_eq!([count(".timer"), count(".ballot"), traffic(&lab).latest.lost()], [0, 1, 0]);
}

#[wasm_bindgen_test]
async fn a_split_network_and_a_lost_quorum_show_who_lacks_a_majority() {
    let mut lab = Lab::swarm().await;
    lab.order(ToWorker::Input(WorkbenchInput::Fault(Fault::Split(vec![vec!["manager1".into()]]))))
        .await;
    lab.until("a winner", is_decided).await;
    mount_frame(&lab.frame).await;
    read("[data-machine=manager1] .minority", "1 de 3").await;
    assert_eq!([count(".minority"), count(".seat.leader"), count("[data-raft=quorum]")], [1; 3]);
    // The cut-off leader's opinion of the other two is not drawn.
    read_all("[data-machine=manager2] .c-err, [data-machine=manager3] .c-err", &[]).await;

    lab.output("worker1", "desligar manager2").await;
    lab.pass(45).await;
    mount_frame(&lab.frame).await;
    read("[data-raft=lost] [data-election]", "em vão").await;
    read_all(".seat.leader, .ballot", &[]).await;
    assert_eq!(count(".minority"), 2);
}

#[wasm_bindgen_test]
async fn managers_that_come_and_followers_that_go_are_no_election() {
    let mut lab = Lab::swarm().await;
    for line in [
        "docker node demote manager2 manager3",
        "docker node promote worker1 worker2",
        "desligar worker1",
    ] {
        lab.types("manager1", &format!("{line}\n")).await;
        let begun = lab.frame.now;
        while lab.frame.now.since_us(begun) < 8_000_000 {
            lab.order(ToWorker::NextEvent).await;
            assert_eq!(lab.frame.election, None, "{line}");
        }
    }
}
