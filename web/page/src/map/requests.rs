//! Web requests that are made on the map, and in the small browser.

use super::{BURST, Effect, Order, and, open_mode};
use crate::state::{Burst, Mode, Shown, State, Tab};
use shell::{Browse, DeskInput};

fn ask(host: &str, port: u16) -> DeskInput {
    DeskInput::Request { host: host.to_owned(), port, path: "/".into(), from: None }
}

pub(super) fn request(state: &mut State, host: String, port: u16) -> Vec<Effect> {
    let input = ask(&host, port);
    state.burst = None;
    state.picked = None;
    state.request = Some(Shown { host, port, reply: None, picture: state.picture.clone() });
    if state.tab == Tab::Terminal {
        state.tab = Tab::Map;
    }
    and(open_mode(state, Mode::Map), Effect::Desk(Order::Input(input)))
}

pub(super) fn open_browser(state: &mut State) -> Vec<Effect> {
    (state.tab, state.picked, state.burst) = (Tab::Map, None, None);
    open_mode(state, Mode::Browser)
}

/// A page needs time to come, so a clock that stands goes on.
pub(super) fn browse(state: &mut State, how: Browse) -> Vec<Effect> {
    state.paused = false;
    and(open_browser(state), Effect::Desk(Order::Input(DeskInput::Browse(how))))
}

pub(super) fn burst(state: &mut State, host: String, port: u16) -> Vec<Effect> {
    let input = ask(&host, port);
    state.burst = Some(Burst { host, port, sent: BURST, ..Burst::default() });
    vec![Effect::Desk(Order::Repeat(BURST, input))]
}
