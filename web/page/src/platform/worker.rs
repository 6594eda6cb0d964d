//! The worker in which the simulator runs. `web/boot.js` starts it, before this program is there.

use std::cell::Cell;
use wasm_bindgen::prelude::*;
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = simulator, js_name = listen)]
    fn listen_to(answer: JsValue, status: JsValue);

    /// Gives the simulator an order.
    #[wasm_bindgen(js_namespace = simulator)]
    pub(crate) fn send(order: Vec<u8>);

    #[wasm_bindgen(js_namespace = simulator, js_name = restart)]
    fn replace_worker();
}

thread_local! {
    /// The number of the present worker.
    static HIRED: Cell<u32> = const { Cell::new(0) };
}

/// Ends the worker, whatever it is doing, and starts another one.
pub(crate) fn restart() {
    HIRED.set(HIRED.get() + 1);
    replace_worker();
}

/// Something that a worker has said. It may wait in Yew's queue until that worker is gone.
#[derive(Clone, Debug)]
pub(crate) struct Said<T> {
    worker: u32,
    content: T,
}

impl<T> Said<T> {
    pub(crate) fn now(content: T) -> Self {
        Self { worker: HIRED.get(), content }
    }

    /// The content, unless its worker has been ended since.
    pub(crate) fn of_present_worker(self) -> Option<T> {
        (self.worker == HIRED.get()).then_some(self.content)
    }
}

/// Whether the simulator is there, without which nothing runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Simulator {
    #[default]
    Here,
    /// It is on its way: percent that have come.
    Coming(u32),
    /// It waits for a part of its program that a command needs.
    Waiting,
    /// A part did not come, and is asked for again; the browser's words.
    Failed(String),
    /// The host no longer has a part, because it has a newer page.
    Gone,
}

/// Passes on all that the worker says, for as long as the page lives.
pub(crate) fn listen(answered: Callback<Vec<u8>>, changed: Callback<Simulator>) {
    let answer = Closure::<dyn Fn(Vec<u8>)>::new(move |bytes| answered.emit(bytes));
    let status = Closure::<dyn Fn(String, String)>::new(move |status: String, detail: String| {
        changed.emit(match status.as_str() {
            "here" => Simulator::Here,
            "coming" => Simulator::Coming(detail.parse().unwrap_or(0)),
            "waiting" => Simulator::Waiting,
            "gone" => Simulator::Gone,
            _ => Simulator::Failed(detail),
        });
    });
    listen_to(answer.into_js_value(), status.into_js_value());
}
