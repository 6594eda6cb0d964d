//! The dispatcher listens only to an agent's newest session.

use super::Fixture;
use api::SECOND_US;
use api::dispatch::{ToAgent, ToDispatcher};

#[test]
fn a_heartbeat_of_a_replaced_session_is_refused() {
    let mut world = Fixture::new();
    world.advance(SECOND_US);
    let node = world.members.list[0].node;
    let former = world.agents[&node].session.expect("a session");
    world.register(node);
    world.advance(SECOND_US);
    let present = world.agents[&node].session.expect("a session");
    for (session, is_refused) in [(present, false), (former, true)] {
        world.heard.clear();
        world.dispatch(ToDispatcher::Heartbeat { node, session });
        let refusal = world.heard.iter().find(|message| matches!(message, ToAgent::Refused { .. }));
        assert_eq!(refusal.is_some(), is_refused, "{:?}", world.heard);
    }
}
